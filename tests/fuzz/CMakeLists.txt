# Bytes from strangers into every decoder (tests/README.md). The normal build replays the corpus; the
# preset fuzz builds the same targets with libFuzzer.
cohort_unite(targets cohort_fuzz_targets target.cpp target.h wire_targets.cpp net_targets.cpp core_targets.cpp CUT tool_targets.cpp
  text_targets.cpp service_targets.cpp CUT equipment_targets.cpp secs_targets.cpp profile_targets.cpp CUT gateway_targets.cpp CUT fab_targets.cpp CUT table_targets.cpp)
add_library(cohort_fuzz_targets STATIC ${targets})
target_include_directories(cohort_fuzz_targets PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(cohort_fuzz_targets
  PUBLIC cohort_base
  PRIVATE cohort_wire cohort_net cohort_core cohort_client cohort_tools cohort_config cohort_stations cohort_secs cohort_hsms cohort_secs1 cohort_gem cohort_fab_sheets cohort_plant_sheets cohort_workstation_relay
    cohort_sensors cohort_sensors_intake cohort_stations_config cohort_mini_fab cohort_dispatch cohort_scheduling cohort_station_service cohort_news_service cohort_alarms_service cohort_clock_service cohort_record cohort_operators_service cohort_mes_gateway cohort_http_server cohort_alarm_notification cohort_gateways_config cohort_history_forwarding cohort_forward cohort_history_gateway cohort_sensors_config cohort_table_files cohort_readings_import cohort_wip_sheet cohort_result_file cohort_options cohort_test_options)

add_executable(cohort-fuzz-replay replay_main.cpp)
target_link_libraries(cohort-fuzz-replay PRIVATE cohort_fuzz_targets fmt::fmt cohort_options)
add_test(NAME fuzz_corpus COMMAND cohort-fuzz-replay ${CMAKE_CURRENT_SOURCE_DIR}/corpus)
set_tests_properties(fuzz_corpus PROPERTIES LABELS fuzz TIMEOUT 120)

if(COHORT_FUZZ)
  add_executable(cohort-fuzz fuzz_main.cpp)
  target_link_libraries(cohort-fuzz PRIVATE cohort_fuzz_targets cohort_options)
  target_link_options(cohort-fuzz PRIVATE -fsanitize=fuzzer)
endif()
