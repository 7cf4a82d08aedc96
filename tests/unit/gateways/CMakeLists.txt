cohort_add_test(tst_mes_gateway LABEL unit
  SOURCES tst_mes_gateway.cpp mes_gateway_fixture.h ../services/service_plant.h
  DEPS mini_fab mes_gateway operators_service scheduling station_service store core client tools stations wire task base)
cohort_add_test(tst_mes_operations LABEL unit
  SOURCES tst_mes_operations.cpp mes_gateway_fixture.h ../services/service_plant.h
  DEPS mini_fab mes_gateway operators_service scheduling station_service store core client tools stations wire task base)
cohort_add_test(tst_http_server LABEL unit
  SOURCES tst_http_server.cpp
  DEPS http_server net base
  EXTERNAL Boost::headers OpenSSL::SSL)
cohort_add_test(tst_gateway_file LABEL unit CUT
  SOURCES tst_gateway_file.cpp
  DEPS gateways_config config base)
cohort_add_test(tst_mqtt_gateway LABEL unit
  SOURCES tst_mqtt_gateway.cpp
  DEPS mqtt_gateway tools wire base)
cohort_add_test(tst_alarm_notification LABEL unit
  SOURCES tst_alarm_notification.cpp
  DEPS alarm_notification world_messenger http_server net task base
  EXTERNAL Qt6::Network OpenSSL::Crypto)
cohort_add_test(tst_mosquitto_broker LABEL unit
  SOURCES tst_mosquitto_broker.cpp
  DEPS mosquitto_broker mqtt_gateway net base
  EXTERNAL Qt6::Network OpenSSL::Crypto)
cohort_add_test(tst_history_gateway LABEL unit
  SOURCES tst_history_gateway.cpp
  DEPS history_gateway time_zone base
  EXTERNAL nlohmann_json::nlohmann_json)
cohort_add_test(tst_history_answers LABEL unit
  SOURCES tst_history_answers.cpp
  DEPS history_gateway time_zone sensors task base
  EXTERNAL nlohmann_json::nlohmann_json)
cohort_add_test(tst_workstation_relay LABEL unit
  SOURCES tst_workstation_relay.cpp
  DEPS workstation_relay client wire base)
cohort_add_test(tst_time_zones LABEL unit
  SOURCES tst_time_zones.cpp
  DEPS history_gateway time_zone base)
cohort_add_test(tst_metrics LABEL unit
  SOURCES tst_metrics.cpp
  DEPS mes_gateway wire base)
# Times labelled UTC must not depend on the host's time zone.
set_property(TEST tst_alarm_notification tst_history_gateway APPEND PROPERTY ENVIRONMENT TZ=JST-9)
cohort_add_test(tst_operate LABEL unit SOURCES tst_operate.cpp DEPS base wire gate operate)
