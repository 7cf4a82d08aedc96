cohort_add_library(retention_client LAYER services COLD
  SOURCES api.h client.cpp
  DEPS base wire task client tools sensors sensors_client services_protocols)
