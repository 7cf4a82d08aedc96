cohort_add_library(history_forwarding LAYER services
  SOURCES couriers.h service.cpp service.h sink_table.cpp sink_table.h
  DEPS base wire task client tools sensors sensors_client forward services_protocols service_member
  EXTERNAL fmt::fmt)
