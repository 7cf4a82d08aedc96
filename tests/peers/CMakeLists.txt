# Some peers come from npm and need Node.js 26. deploy/setup does not install it, so their tests are skipped without it.
find_program(COHORT_NPM npm)
set(tools etcher_300mm furnace_200mm wet_bench)
if(COHORT_NPM)
  list(APPEND tools film_gauge)
  add_test(NAME peers_secs4js COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run ${PROJECT_BINARY_DIR})
  set_tests_properties(peers_secs4js PROPERTIES LABELS peers TIMEOUT 180)
  add_test(NAME peers_duckdb COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tables ${PROJECT_BINARY_DIR})
  set_tests_properties(peers_duckdb PROPERTIES LABELS peers TIMEOUT 300)
else()
  foreach(test peers_secs4js peers_duckdb peers_film_gauge)
    cohort_skip_test(${test} peers "install Node.js 26 with npm, then run cmake --preset release")
  endforeach()
endif()
# Equipment of other makers takes lots through a plant. Skips wet_bench, and says so, without COHORT_TEST_PEERS.
add_test(NAME peers_tools COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tools ${PROJECT_BINARY_DIR} ${tools})
set_tests_properties(peers_tools PROPERTIES LABELS peers TIMEOUT 300)
add_test(NAME peers_active_tool COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/active_tool ${PROJECT_BINARY_DIR})
set_tests_properties(peers_active_tool PROPERTIES LABELS peers TIMEOUT 180 SKIP_RETURN_CODE 77)
add_executable(table_sample table_sample.cpp)
target_link_libraries(table_sample PRIVATE cohort_table_files cohort_options)

# Grafana's questions, answered by the history gateway and by Debian's InfluxDB.
add_executable(influxql_peer influxql_differences.cpp influxql_differences.h influxql_main.cpp influxql_questions.cpp
  influxql_questions.h ../lab/forwarding/servers.cpp ../lab/forwarding/servers.h)
target_include_directories(influxql_peer PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(influxql_peer PRIVATE cohort_history_gateway cohort_time_zone cohort_sensors_sqlite cohort_sinks
  cohort_task cohort_base Boost::headers Qt6::Network Qt6::Test cohort_options cohort_test_options)
cohort_use_precompiled(influxql_peer test)
add_test(NAME peers_influxql COMMAND influxql_peer --questions 200)
set_tests_properties(peers_influxql PROPERTIES LABELS peers TIMEOUT 180)

add_test(NAME peers_secs1 COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/secs1 ${PROJECT_BINARY_DIR})
add_test(NAME peers_secs1_secsgem COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/secs1 ${PROJECT_BINARY_DIR} secsgem)
set_tests_properties(peers_secs1 peers_secs1_secsgem PROPERTIES LABELS peers TIMEOUT 180 SKIP_RETURN_CODE 77)

get_directory_property(peer_tests TESTS)
cohort_move_to_second_tier(peers ${peer_tests})
