# What was built and stored with a released version goes on working (docs/stability.md).
if(COHORT_SANITIZE OR COHORT_COVERAGE OR NOT TARGET cohort-console)
  return()
endif()
set(programs ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set(released ${CMAKE_CURRENT_SOURCE_DIR}/27fe7dc)
add_test(NAME release_names COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_names ${programs} ${released})
add_test(NAME release_programs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_programs ${PROJECT_BINARY_DIR} ${released})
add_test(NAME release_plant
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/check_plant ${programs} ${released} ${PROJECT_BINARY_DIR}/release/recorded)
set_tests_properties(release_names release_programs release_plant PROPERTIES LABELS release TIMEOUT 900)
set_tests_properties(release_programs PROPERTIES COST 100 RESOURCE_LOCK build_folder)  # it builds there

cohort_add_test(tst_release_files LABEL release SOURCES tst_release_files.cpp
  DEPS base wire console_pages console_models)
target_compile_definitions(tests-release PRIVATE COHORT_RELEASED="${released}")
