# The list of omitted tests at the end of tests/run.
add_test(NAME skipped_report COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_skipped)
set_tests_properties(skipped_report PROPERTIES LABELS tidy TIMEOUT 60)
