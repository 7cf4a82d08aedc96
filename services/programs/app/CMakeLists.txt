# The services' programs, one of each a site.
cohort_add_library(services_app LAYER services_app
  SOURCES member_main.h member_options.cpp member_options.h
    process_activity.cpp process_activity.h
  DEPS base config client client_adapters stations service_member remote_execution
  EXTERNAL CLI11::CLI11 fmt::fmt)

cohort_add_executable(cohort-news LAYER services_app COLD
  SOURCES news_main.cpp
  DEPS services_app news_service)

cohort_add_executable(cohort-alarms LAYER services_app COLD
  SOURCES alarms_main.cpp
  DEPS services_app alarms_service)

cohort_add_executable(cohort-charts LAYER services_app COLD
  SOURCES charts_main.cpp
  DEPS services_app charts_service)

cohort_add_executable(cohort-clock LAYER services_app COLD
  SOURCES clock_main.cpp clock_ports.h
  DEPS services_app clock_service sensors_config net clock_adapters
  EXTERNAL OpenSSL::Crypto Boost::headers)

cohort_add_library(audit_files LAYER services_app COLD
  SOURCES audit_files.cpp audit_files.h
  DEPS base operators_service
  EXTERNAL fmt::fmt)
cohort_add_executable(cohort-operators LAYER services_app COLD
  SOURCES operators_main.cpp
  DEPS services_app audit_files operators_service)
cohort_add_executable(cohort-mes-gateway LAYER services_app COLD
  SOURCES mes_gateway_main.cpp
  DEPS services_app mes_gateway http_server gateways_config)

cohort_add_executable(cohort-terminal-gateway LAYER services_app COLD
  SOURCES terminal_gateway_main.cpp
  DEPS services_app terminal http_server gateways_config
  EXTERNAL Threads::Threads)

cohort_add_executable(cohort-history-gateway LAYER services_app COLD
  SOURCES history_gateway_main.cpp
  DEPS services_app history_gateway http_server gateways_config time_zone)

cohort_add_executable(cohort-workstation-gateway LAYER services_app
  SOURCES workstation_gateway_main.cpp
  DEPS services_app workstation_server)

cohort_add_executable(cohort-mqtt-gateway LAYER services_app COLD
  SOURCES mqtt_gateway_main.cpp
  DEPS services_app mqtt_gateway mosquitto_broker gateways_config)

cohort_add_executable(cohort-alarm-notification LAYER services_app COLD
  SOURCES alarm_notification_main.cpp
  DEPS services_app alarm_notification world_messenger gateways_config)

cohort_add_executable(cohort-history-forwarding LAYER services_app COLD
  SOURCES history_forwarding_main.cpp
  DEPS services_app history_forwarding sensors_config forwarder sinks gateways_config)

cohort_add_library(record_shelf LAYER services_app
  SOURCES record_shelf.cpp record_shelf.h
  DEPS base store store_sqlite record
  EXTERNAL Threads::Threads fmt::fmt)
cohort_add_executable(cohort-recorder LAYER services_app
  SOURCES recorder_main.cpp
  DEPS services_app recorder_service record_shelf)

cohort_add_executable(cohort-remote-execution LAYER services_app COLD
  SOURCES posix_runner.cpp posix_runner.h remote_execution_main.cpp
  DEPS services_app remote_execution net gateways_config)

cohort_add_executable(cohort-scheduling LAYER services_app
  SOURCES scheduling_main.cpp
  DEPS services_app body_folder lot_archive_file scheduling stations_config store_sqlite)

cohort_add_library(station_service_main LAYER services_app
  SOURCES station_service_main.cpp station_service_main.h
  DEPS services_app station_service hsms_adapters stations_config stations_adapters)
foreach(service emulsion processing transport)
  cohort_add_executable(cohort-${service} LAYER services_app
    SOURCES ${service}_main.cpp
    DEPS station_service_main services_protocols)
endforeach()

cohort_add_executable(cohort-plan LAYER services_app COLD
  SOURCES plan_main.cpp
  DEPS planning stations_config
  EXTERNAL fmt::fmt CLI11::CLI11 nlohmann_json::nlohmann_json)
