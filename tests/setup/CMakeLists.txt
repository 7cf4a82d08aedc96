# Error messages of the setup commands on unsuitable machines.
if(NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  add_test(NAME first_commands COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${PROJECT_BINARY_DIR})
  set_tests_properties(first_commands PROPERTIES LABELS examples TIMEOUT 120)
endif()

add_test(NAME build_progress COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_build_progress)
set_tests_properties(build_progress PROPERTIES LABELS tidy TIMEOUT 60)
