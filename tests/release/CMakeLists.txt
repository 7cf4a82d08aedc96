# Code and data from a release must work with every later version (docs/stability.md).
if(COHORT_SANITIZE OR COHORT_COVERAGE)
  return()
endif()
set(programs ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set(here ${CMAKE_CURRENT_SOURCE_DIR})

function(cohort_guard_release version commit)
  set(released ${here}/${commit})
  add_test(NAME release_names_${version} COMMAND ${here}/check_names ${programs} ${released})
  add_test(NAME release_programs_${version} COMMAND ${here}/check_programs ${PROJECT_BINARY_DIR} ${released})
  add_test(NAME release_plant_${version} COMMAND ${here}/check_plant ${programs} ${released} ${PROJECT_BINARY_DIR}/release/${version})
  set_tests_properties(release_names_${version} release_programs_${version} release_plant_${version} PROPERTIES LABELS release TIMEOUT 900)
  set_tests_properties(release_programs_${version} PROPERTIES COST 100 RESOURCE_LOCK build_folder)  # runs a build
  # Without network namespaces the recorded plants would compete for their ports.
  set_tests_properties(release_plant_${version} PROPERTIES RESOURCE_LOCK recorded_ports)
endfunction()
cohort_guard_release(0.1 27fe7dc)
cohort_guard_release(0.2 0a4dde65)
cohort_guard_release(0.3 3d414700)
cohort_guard_release(0.4 1b73a661)
add_test(NAME release_line_0.4 COMMAND ${here}/check_line ${programs} ${here}/1b73a661 ${PROJECT_BINARY_DIR}/release/line-0.4)
set_tests_properties(release_programs_0.1 PROPERTIES RUN_SERIAL ON)  # a recorded program has a 50 ms timeout

add_subdirectory(scheduling)
add_test(NAME release_scheduling_0.2 COMMAND ${here}/check_scheduling ${programs} ${here}/0a4dde65)
add_test(NAME release_scheduling_0.3 COMMAND ${here}/check_scheduling ${programs} ${here}/3d414700)
add_test(NAME release_scheduling_0.4 COMMAND ${here}/check_scheduling ${programs} ${here}/1b73a661)
add_test(NAME release_exceptions COMMAND ${here}/tst_exceptions)
set_tests_properties(release_scheduling_0.2 release_scheduling_0.3 release_scheduling_0.4 release_line_0.4 release_exceptions
  PROPERTIES LABELS release TIMEOUT 300)

cohort_add_test(tst_release_files LABEL release SOURCES tst_release_files.cpp
  DEPS base wire console_pages console_models)
