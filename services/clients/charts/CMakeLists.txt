cohort_add_library(charts_client LAYER services COLD
  SOURCES api.h client.cpp
  DEPS base wire task client tools control_charts services_protocols
  EXTERNAL fmt::fmt)
