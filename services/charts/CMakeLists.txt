cohort_add_library(charts_client LAYER services COLD
  SOURCES api.h client.cpp
  DEPS base wire task client tools control_charts services_protocols
  EXTERNAL fmt::fmt)
cohort_add_library(charts_service LAYER services COLD
  SOURCES chart_table.cpp chart_table.h monitor.cpp monitor.h service.cpp service.h
  DEPS base wire task client tools charts_client service_member
  EXTERNAL fmt::fmt)
