# First use and common mistakes, tested on the real programs.
if(COHORT_SANITIZE)
  return()
endif()
foreach(test control_charts dates file_arguments first_use log_files logger_import own_sheets plant_run run_import silent_loss starter_plant tool_access tracking wip_import
    certificate_tool link_passwords)
  add_test(NAME ${test} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_${test}.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
  set_tests_properties(${test} PROPERTIES LABELS lab TIMEOUT 600)
endforeach()
