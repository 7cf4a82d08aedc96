# The harness for tests that run a plant of real processes.
add_library(cohort_lab_plant STATIC process_plant.cpp process_plant.h service_plant.cpp service_plant.h site_tables.h)
target_include_directories(cohort_lab_plant PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(cohort_lab_plant PUBLIC Qt6::Core PRIVATE Qt6::Test cohort_test_paths cohort_base fmt::fmt cohort_options cohort_test_options)
cohort_use_precompiled(cohort_lab_plant test)

# Real processes, real clocks: what only those can show.
cohort_add_test(tst_three_sites LABEL lab SOURCES tst_three_sites.cpp
  DEPS base lab_plant config task client client_adapters TIMEOUT 180)
add_dependencies(tst_three_sites cohortd cohort)
cohort_add_test(tst_station_link LABEL lab SOURCES tst_station_link.cpp
  DEPS base mini_fab net stations stations_adapters TIMEOUT 60)
cohort_add_test(tst_tool_client LABEL lab SOURCES tst_tool_client.cpp
  DEPS base net secs hsms hsms_adapters gem gem_adapters stations stations_adapters
  EXTERNAL Boost::headers TIMEOUT 120)
cohort_add_test(tst_scripted_tool LABEL lab SOURCES tst_scripted_tool.cpp
  DEPS base net secs hsms hsms_adapters stations stations_adapters EXTERNAL Boost::headers TIMEOUT 120)
cohort_add_test(tst_transfer_equipment LABEL lab SOURCES tst_transfer_equipment.cpp
  DEPS base net stations stations_adapters gem secs EXTERNAL Boost::headers TIMEOUT 240)
add_dependencies(tst_transfer_equipment cohort-station)

cohort_add_test(tst_tool_command LABEL lab SOURCES tst_tool_command.cpp
  DEPS base net secs hsms hsms_adapters EXTERNAL Boost::headers TIMEOUT 240)
add_dependencies(tst_tool_command cohort cohort-secs cohort-station)

cohort_add_test(tst_simulate_command LABEL lab SOURCES tst_simulate_command.cpp TIMEOUT 240)
add_dependencies(tst_simulate_command cohort cohort-plan)

cohort_add_test(tst_cli_guidance LABEL lab SOURCES tst_cli_guidance.cpp DEPS lab_plant TIMEOUT 240)
add_dependencies(tst_cli_guidance cohort cohortd cohort-scheduling cohort-sensors cohort-check)

# Plants in network namespaces of their own, and what breaks them (tests/README.md).
function(cohort_add_lab_program name)
  cohort_unite(sources ${name} ${ARGN})
  add_executable(${name} ${sources})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(${name} PRIVATE cohort_base fmt::fmt cohort_options)
  cohort_use_precompiled(${name} command_line)
endfunction()
cohort_add_lab_program(cohort-fault-proxy proxy/fault_proxy.cpp proxy/fault_proxy.h proxy/main.cpp
  proxy/proxy_connection.cpp proxy/proxy_connection.h)
target_link_libraries(cohort-fault-proxy PRIVATE Boost::headers Threads::Threads)
# The state that the simulator's processes replicate, in a process of the real world.
cohort_add_lab_program(cohort-lab-client client/lab_client.cpp
  ${PROJECT_SOURCE_DIR}/platform/sim/ledger.cpp)
target_include_directories(cohort-lab-client PRIVATE ${PROJECT_BINARY_DIR}/include/sim)
target_link_libraries(cohort-lab-client PRIVATE cohort_client_adapters cohort_tools)
add_library(cohort-false-clock SHARED false_clock/false_clock.cpp)
target_link_libraries(cohort-false-clock PRIVATE cohort_options)
set_target_properties(cohort-false-clock PROPERTIES
  LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
cohort_add_lab_program(cohort-lab driver/audit.cpp driver/audit.h driver/child.cpp driver/child.h
  driver/client_status.cpp driver/client_status.h driver/control.cpp driver/control.h
  driver/host_scenarios.cpp CUT driver/main.cpp driver/network.cpp driver/network.h
  CUT driver/network_scenarios.cpp driver/plant.cpp driver/plant.h driver/process_scenarios.cpp
  driver/proxy_scenarios.cpp driver/scenario.cpp driver/scenario.h driver/start_scenarios.cpp)
target_link_libraries(cohort-lab PRIVATE nlohmann_json::nlohmann_json Threads::Threads)
add_dependencies(cohort-lab cohortd cohort-sim cohort-fault-proxy cohort-lab-client
  cohort-false-clock)
add_test(NAME lab_faults COMMAND cohort-lab --directory ${PROJECT_BINARY_DIR}/lab)
set_tests_properties(lab_faults PROPERTIES TIMEOUT 1200 PROCESSORS 2 RUN_SERIAL ON)
cohort_move_to_second_tier(faults lab_faults)
cohort_add_test(tst_large_state LABEL lab SOURCES tst_large_state.cpp
  DEPS base lab_plant config task wire client client_adapters tools TIMEOUT 180)
add_dependencies(tst_large_state cohortd)
cohort_add_test(tst_embedded_site LABEL lab SOURCES tst_embedded_site.cpp
  DEPS base config log task wire net client client_adapters daemon TIMEOUT 120)

# The examples, each step on a plant of its own.
cohort_add_test(tst_twenty_questions LABEL examples SOURCES tst_twenty_questions.cpp
  examples/example_plant.cpp examples/example_plant.h
  DEPS base lab_plant config task client client_adapters tools TIMEOUT 400)
target_include_directories(tests-lab PRIVATE ${PROJECT_BINARY_DIR}/include/examples)
set(example_programs)
foreach(step RANGE 1 7)
  list(APPEND example_programs twenty-${step} ask-${step})
endforeach()
add_dependencies(tst_twenty_questions ${example_programs} cohortd cohort cohort-remote-execution cohort-sim)

# The guide's lessons, as a reader runs them.
cohort_add_test(tst_guide LABEL examples SOURCES tst_guide.cpp TIMEOUT 200)
add_dependencies(tst_guide cohortd guide-first_group guide-request_and_reply guide-replicated_data
  guide-takeover guide-state_transfer guide-recovery)
cohort_move_to_second_tier(tutorial tst_twenty_questions tst_guide)

# The sensor store's members and their files.
cohort_add_test(tst_sensor_members LABEL lab SOURCES tst_sensor_members.cpp DEPS base lab_plant
  EXTERNAL fmt::fmt Boost::headers Qt6::Network nlohmann_json::nlohmann_json TIMEOUT 300)
add_dependencies(tst_sensor_members cohortd cohort cohort-news cohort-sensors cohort-station)

# The gateways and their peers.
cohort_add_test(tst_gateways LABEL lab SOURCES gateways/tst_gateways.cpp DEPS base lab_plant
  EXTERNAL fmt::fmt Boost::headers Qt6::Network nlohmann_json::nlohmann_json PkgConfig::modbus PkgConfig::mosquitto TIMEOUT 300)
add_dependencies(tst_gateways cohortd cohort cohort-news cohort-scheduling cohort-alarms
  cohort-mes-gateway cohort-mqtt-gateway cohort-alarm-notification cohort-sensors cohort-history-forwarding)

# Its hosts make runs of a simulation.
cohort_add_test(tst_simulation_hosts LABEL lab SOURCES gateways/tst_simulation_hosts.cpp DEPS base lab_plant
  EXTERNAL fmt::fmt TIMEOUT 300)
add_dependencies(tst_simulation_hosts cohortd cohort cohort-remote-execution)
# Other hosts compute at the lowest priority, so the test is slow beside others.
set_tests_properties(tst_simulation_hosts PROPERTIES RUN_SERIAL ON)

# A device that several processes could read.
cohort_add_test(tst_modbus_takeover LABEL lab SOURCES gateways/tst_modbus_takeover.cpp DEPS base lab_plant
  EXTERNAL fmt::fmt PkgConfig::modbus Threads::Threads TIMEOUT 200)
add_dependencies(tst_modbus_takeover cohortd cohort cohort-news cohort-scheduling cohort-alarms cohort-sensors)

# The console on a plant with users.
cohort_add_test(tst_console_live LABEL lab SOURCES console/tst_console_live.cpp
  DEPS base catalog config console_bridge console_models lab_plant TIMEOUT 200)
add_dependencies(tst_console_live cohortd cohort cohort-news cohort-scheduling cohort-alarms cohort-operators)
# Its window on the demo's plant, which kills the console's site.
cohort_add_test(tst_console_past LABEL lab GUI SOURCES console/tst_console_past.cpp
  DEPS config console_bridge console_pages console_models TIMEOUT 400)
# Its window under clicks and keys, while hosts and services fail.
add_library(cohort_lab_desk STATIC console/comparison.cpp console/comparison.h console/console_driver.cpp
  console/console_driver.h console/live_console.h console/live_plant.cpp console/live_plant.h ../drills/own_network.cpp)
target_include_directories(cohort_lab_desk PUBLIC ${PROJECT_SOURCE_DIR}/tests ${PROJECT_BINARY_DIR}/include/drills)
target_link_libraries(cohort_lab_desk PUBLIC cohort_config cohort_console_bridge cohort_console_pages
  cohort_console_models cohort_plant_driver cohort_deploy_driver PRIVATE Qt6::Test cohort_options cohort_test_options)
cohort_use_precompiled(cohort_lab_desk window_test)
cohort_add_test(tst_console_acts LABEL lab GUI SOURCES console/tst_console_acts.cpp
  DEPS config console_bridge console_pages console_models plant_driver deploy_driver lab_desk TIMEOUT 400)
add_dependencies(tst_console_acts cohort-plant)
cohort_add_test(tst_console_runs LABEL lab GUI SOURCES console/tst_console_runs.cpp
  DEPS config console_bridge console_pages console_models plant_driver deploy_driver lab_desk TIMEOUT 200)
add_dependencies(tst_console_runs cohort-plant)
cohort_add_test(tst_console_jobs LABEL lab GUI SOURCES console/tst_console_jobs.cpp
  DEPS config console_bridge console_pages console_models plant_driver deploy_driver lab_desk TIMEOUT 400)
add_dependencies(tst_console_jobs cohort-plant)

# The systems that readings are handed on to.
cohort_add_test(tst_forwarding LABEL lab SOURCES forwarding/servers.cpp forwarding/servers.h forwarding/old_broker.h
  forwarding/sparkplug_host.cpp forwarding/sparkplug_host.h forwarding/tst_forwarding.cpp
  DEPS base net sensors sensors_sqlite forward forwarder postgres_archive sinks http_server
  EXTERNAL fmt::fmt Boost::headers Qt6::Network nlohmann_json::nlohmann_json TIMEOUT 300)
# The plant's clock, its programs and its pages.
cohort_add_test(tst_plant_clock LABEL lab SOURCES tst_plant_clock.cpp
  DEPS base lab_plant clock clock_adapters EXTERNAL Boost::headers TIMEOUT 400)
add_dependencies(tst_plant_clock cohortd cohort cohort-clock cohort-false-clock)
# A plant with a transfer controller and a stocker.
cohort_add_test(tst_transfer_plant LABEL lab SOURCES gateways/tst_transfer_plant.cpp DEPS base lab_plant stations deploy_driver
  EXTERNAL fmt::fmt Boost::headers nlohmann_json::nlohmann_json TIMEOUT 300)
add_dependencies(tst_transfer_plant cohortd cohort cohort-news cohort-scheduling cohort-alarms
  cohort-processing cohort-transport cohort-station cohort-secs)

# Remote clients.
cohort_add_test(tst_workstations LABEL lab SOURCES workstations/tst_workstations.cpp
  DEPS base config net client client_adapters tools services_protocols workstation_relay lab_plant EXTERNAL fmt::fmt Boost::headers TIMEOUT 200)
cohort_add_test(tst_console_remote LABEL lab GUI SOURCES workstations/tst_console_remote.cpp
  DEPS config console_bridge console_pages console_models lab_desk lab_plant EXTERNAL fmt::fmt TIMEOUT 200)
foreach(test tst_workstations tst_console_remote)
  add_dependencies(${test} cohortd cohort cohort-news cohort-scheduling cohort-alarms cohort-operators cohort-recorder cohort-workstation-gateway)
endforeach()

# deploy/demo and cohort-demo, run as a user runs them.
add_test(NAME demo_arguments COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/demo/tst_arguments)
add_test(NAME demo_run COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/demo/tst_run)
set_tests_properties(demo_arguments demo_run PROPERTIES LABELS lab TIMEOUT 400
  ENVIRONMENT COHORT_PROGRAMS=${CMAKE_RUNTIME_OUTPUT_DIRECTORY})

# The Operate screen on a manual line.
cohort_add_test(tst_console_operator LABEL lab GUI SOURCES console/tst_console_operator.cpp
  DEPS config console_bridge console_pages console_models lab_plant TIMEOUT 300)
add_dependencies(tst_console_operator cohortd cohort cohort-news cohort-scheduling cohort-alarms cohort-operators)

# One table of operator's jobs, in the console and in a browser.
cohort_add_test(tst_console_scenarios LABEL lab GUI SOURCES terminal/tst_console_scenarios.cpp
  DEPS config console_bridge console_pages console_models lab_plant TIMEOUT 300)
add_dependencies(tst_console_scenarios cohort-line cohort-false-clock)
add_test(NAME browser_terminal COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/terminal/test_terminal.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(browser_terminal PROPERTIES LABELS lab TIMEOUT 600)

# A scripted operator on the example line.
add_test(NAME pilot_line COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_pilot_line.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
add_test(NAME lot_records COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/test_lot_records.py ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
set_tests_properties(pilot_line lot_records PROPERTIES LABELS lab TIMEOUT 400)

# Twelve everyday jobs on a remote console.
cohort_add_test(tst_console_workplace LABEL lab GUI SOURCES workstations/tst_console_workplace.cpp
  DEPS config console_bridge console_pages console_models lab_desk lab_plant EXTERNAL fmt::fmt TIMEOUT 400)
add_dependencies(tst_console_workplace cohortd cohort cohort-news cohort-scheduling cohort-alarms cohort-operators cohort-recorder
  cohort-sensors cohort-charts cohort-workstation-gateway)
cohort_move_to_second_tier(slow tst_console_past tst_plant_clock)
