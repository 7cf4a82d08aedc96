cohort_add_library(http_server LAYER gateways_adapters COLD
  SOURCES account_file.cpp account_file.h http_server.cpp http_server.h http_stream.h plain_stream.cpp
    CUT secure_stream.cpp CUT http_session.cpp http_session.h CUT http_target.cpp http_target.h
  DEPS base net mes_gateway
  EXTERNAL fmt::fmt Boost::headers OpenSSL::SSL)
if(Boost_VERSION VERSION_GREATER_EQUAL 1.83)
  find_package(Boost REQUIRED CONFIG COMPONENTS url)
  target_link_libraries(cohort_http_server PRIVATE Boost::url)
endif()

cohort_add_library(workstation_server LAYER gateways_adapters
  SOURCES workstation_server.cpp workstation_server.h
  DEPS base wire net workstation_relay
  EXTERNAL fmt::fmt Boost::headers OpenSSL::SSL)

cohort_add_library(mosquitto_broker LAYER gateways_adapters
  SOURCES mosquitto_broker.cpp mosquitto_broker.h
  DEPS base net mqtt_connect mqtt_gateway
  EXTERNAL fmt::fmt PkgConfig::mosquitto Threads::Threads)

cohort_add_library(world_messenger LAYER gateways_adapters COLD
  SOURCES mail_command.cpp webhook.cpp world_messenger.cpp world_messenger.h
  DEPS base net task printable gateway_secrets alarm_notification
  EXTERNAL fmt::fmt Boost::headers CURL::libcurl Threads::Threads)
