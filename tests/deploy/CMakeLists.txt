# A plant is brought to hosts with systemd, and stays there whatever happens to them. It needs root, and says so where
# it has none.
if(NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  add_test(NAME plant_hosts COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run)
  set_tests_properties(plant_hosts PROPERTIES LABELS "hosts;extended" TIMEOUT 1200 RUN_SERIAL ON SKIP_RETURN_CODE 77)
  # The failure paths of deploy/hosts, without containers.
  add_test(NAME host_commands COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/host_commands ${PROJECT_BINARY_DIR}/bin)
  add_test(NAME live_backups COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/live_backups ${PROJECT_BINARY_DIR}/bin)
  set_tests_properties(host_commands live_backups PROPERTIES LABELS hosts TIMEOUT 300)
  add_test(NAME certificate_renewal COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/plant_years ${PROJECT_BINARY_DIR}/bin -k renewal)
  set_tests_properties(certificate_renewal PROPERTIES LABELS hosts TIMEOUT 300)
  cohort_move_to_second_tier(slow certificate_renewal)
  add_test(NAME plant_years COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/plant_years ${PROJECT_BINARY_DIR}/bin -k 12_years -k sensor_limit)
  set_tests_properties(plant_years PROPERTIES LABELS "hosts;extended" TIMEOUT 600)
endif()
