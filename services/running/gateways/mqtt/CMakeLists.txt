cohort_add_library(mqtt_gateway LAYER services
  SOURCES broker.h gateway.cpp gateway.h link_health.h news_tail.cpp news_tail.h plant_state.cpp plant_state.h
    protocol.h retained.h
  DEPS base wire task client tools services_protocols service_member
  EXTERNAL fmt::fmt nlohmann_json::nlohmann_json)
