cohort_add_library(clock_service LAYER services
  SOURCES ntp.cpp ntp.h packet.cpp packet.h service.cpp service.h time_servers.cpp time_servers.h
  DEPS base wire task client tools clock services_protocols service_member
  EXTERNAL fmt::fmt)
