cohort_add_library(commands LAYER services COLD
  SOURCES client.cpp client.h
  DEPS base wire task client tools catalog services_protocols sensors_client charts_client
  EXTERNAL fmt::fmt)
