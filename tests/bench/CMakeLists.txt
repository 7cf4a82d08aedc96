# Load generators for measuring: ours, and one for the daemon that we are compared with, which is
# built only where its library (libcpg-dev) is installed. tests/bench/run starts them.
cohort_add_library(bench_report LAYER bench SOURCES payload.cpp payload.h report.cpp report.h)
cohort_add_executable(cohort-bench LAYER bench
  SOURCES boards.cpp clusters.cpp core_bench.cpp core_bench.h core_plant.cpp core_plant.h durable.cpp floor.cpp floor.h keeper.cpp keeper.h latency.cpp main.cpp member.cpp
          member.h membership.cpp scale.cpp scale.h standstill.cpp
          standstill.h stream.cpp transactions.cpp
  DEPS base config wire core task client client_adapters tools bench_report
  EXTERNAL fmt::fmt CLI11::CLI11)

cohort_add_executable(cohort-secs-bench LAYER bench SOURCES secs_bench.cpp
  DEPS base net secs hsms hsms_adapters gem gem_adapters stations bench_report
  EXTERNAL CLI11::CLI11)

cohort_add_executable(cohort-chart-bench LAYER bench COLD SOURCES chart_bench.cpp
  DEPS base task control_charts sensors_sqlite
  EXTERNAL fmt::fmt CLI11::CLI11)

cohort_add_executable(cohort-trace-bench LAYER bench COLD SOURCES trace_bench.cpp
  DEPS base wire stations dispatch scheduling lot_archive_file
  EXTERNAL fmt::fmt CLI11::CLI11)

# tests/bench/lot-records runs it.
cohort_add_executable(cohort-records-bench LAYER bench COLD SOURCES records_bench.cpp
  DEPS base wire stations dispatch scheduling lot_archive_file lot_reports
  EXTERNAL fmt::fmt CLI11::CLI11)
target_include_directories(cohort-records-bench PRIVATE ${PROJECT_SOURCE_DIR}/tests)

# tests/bench/history runs it.
cohort_add_executable(cohort-history-bench LAYER bench SOURCES history_bench.cpp
  DEPS base aggregate sensors sensors_sqlite
  EXTERNAL fmt::fmt CLI11::CLI11)

# tests/bench/simulation runs it.
cohort_add_executable(cohort-dispatch-bench LAYER bench SOURCES dispatch_bench.cpp
  DEPS base stations dispatch
  EXTERNAL fmt::fmt CLI11::CLI11)

cohort_add_executable(cohort-agreement-bench LAYER bench COLD SOURCES agreement_bench.cpp
  DEPS base config stations dispatch dispatch_rules plant_fab planning simulation simulation_config fab_tables
  EXTERNAL fmt::fmt CLI11::CLI11)

# Built like the console's tests, because it shares their fixtures.
add_executable(cohort-console-bench console_bench.cpp)
target_include_directories(cohort-console-bench PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(cohort-console-bench PRIVATE cohort_console_bridge cohort_console_pages cohort_console_models
  Qt6::Widgets Qt6::Test cohort_test_paths cohort_options cohort_test_options)
cohort_use_precompiled(cohort-console-bench window_test)

# Runs the example's plant with the fixture of tst_twenty_questions.
add_executable(cohort-twenty-bench twenty_bench.cpp ../lab/examples/example_plant.cpp ../lab/examples/rate.cpp ../lab/examples/rate.h
  ../lab/process_plant.cpp)
target_include_directories(cohort-twenty-bench PRIVATE ${PROJECT_SOURCE_DIR}/tests ${PROJECT_BINARY_DIR}/include/examples)
target_link_libraries(cohort-twenty-bench PRIVATE cohort_client_adapters cohort_tools fmt::fmt Qt6::Test cohort_test_paths cohort_options)
add_dependencies(cohort-twenty-bench twenty-5 cohortd cohort cohort-remote-execution)

find_library(COHORT_CPG_LIBRARY cpg)
find_path(COHORT_CPG_INCLUDE corosync/cpg.h)
if(COHORT_CPG_LIBRARY AND COHORT_CPG_INCLUDE)
  cohort_add_executable(cpg-bench LAYER bench SOURCES cpg_bench.cpp DEPS bench_report
    EXTERNAL ${COHORT_CPG_LIBRARY} CLI11::CLI11)
else()
  message(STATUS "cpg-bench is not built: libcpg-dev is not installed (tests/bench/run installs it)")
endif()

# That they still run: their plant in memory takes what the protocols ask of a daemon.
add_test(NAME bench_core COMMAND cohort-bench core --order abcast --count 1000)
add_test(NAME bench_scale COMMAND cohort-bench scale --sites 4 --groups 4)
add_test(NAME bench_secs COMMAND cohort-secs-bench --items 1000 --trips 1000 --links 4)
add_test(NAME bench_dispatch COMMAND cohort-dispatch-bench --decisions 200)
add_test(NAME bench_agreement COMMAND cohort-agreement-bench ${CMAKE_CURRENT_SOURCE_DIR}/small-fab.toml --days 10)
add_test(NAME bench_agreement_delayed COMMAND cohort-agreement-bench ${CMAKE_CURRENT_SOURCE_DIR}/small-fab.toml --days 3 --delay 1800)
set_tests_properties(bench_agreement_delayed PROPERTIES PASS_REGULAR_EXPRESSION "out of tolerance")
add_test(NAME bench_trace COMMAND cohort-trace-bench ${CMAKE_CURRENT_BINARY_DIR} --lots 160)
add_test(NAME large_plant_audit COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/live/test_live_audit.py)
set_tests_properties(large_plant_audit bench_core bench_scale bench_secs bench_dispatch bench_agreement bench_agreement_delayed bench_trace
  PROPERTIES TIMEOUT 120)
cohort_move_to_second_tier(bench large_plant_audit bench_core bench_scale bench_secs bench_dispatch bench_agreement bench_agreement_delayed
  bench_trace)
if(NOT COHORT_SANITIZE)
  add_test(NAME large_plant COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/large-plant --programs ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}
    --factor 3600 --kill-every 3 --kill-stations --idle-seconds 0.5)
  set_tests_properties(large_plant PROPERTIES LABELS lab TIMEOUT 600)
endif()

cohort_add_test(tst_payload LABEL unit SOURCES tst_payload.cpp DEPS bench_report)
