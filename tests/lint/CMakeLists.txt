# Checks that linting several sources together misses no findings.
if(NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  add_test(NAME lint_units COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_units)
  add_test(NAME ci_steps COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_ci_steps)
  add_test(NAME second_tier COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_second_tier ${PROJECT_BINARY_DIR})
  set_tests_properties(lint_units ci_steps second_tier PROPERTIES LABELS tidy TIMEOUT 120)
endif()
