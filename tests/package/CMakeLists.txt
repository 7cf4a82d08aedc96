# What is installed can be used. The sanitizers' builds would need their flags in the other project too.
if(NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  add_test(NAME package COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${PROJECT_BINARY_DIR})
  set_tests_properties(package PROPERTIES LABELS "package;extended" TIMEOUT 900 COST 300)  # the longest begins first
  # The Debian packages, but for apt and systemd.
  add_test(NAME installed COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/installed ${PROJECT_BINARY_DIR})
  set_tests_properties(installed PROPERTIES LABELS "package;extended" TIMEOUT 900)
endif()

# The manual's pages are right for who has no checkout too.
add_test(NAME installed_pages COMMAND ${PROJECT_SOURCE_DIR}/deploy/packaging/install --check)
set_tests_properties(installed_pages PROPERTIES LABELS tidy TIMEOUT 30)

# The reference of the headers can be written, without a warning.
find_program(COHORT_DOXYGEN doxygen)
if(COHORT_DOXYGEN)
  add_test(NAME reference COMMAND ${PROJECT_SOURCE_DIR}/docs/reference/run ${PROJECT_BINARY_DIR}/reference)
  set_tests_properties(reference PROPERTIES LABELS tidy TIMEOUT 120)
else()
  cohort_skip_test(reference tidy "install doxygen, then run cmake --preset release")
endif()
