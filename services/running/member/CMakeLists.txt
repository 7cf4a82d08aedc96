cohort_add_library(service_member LAYER services INSTRUMENTED
  SOURCES news_follower.cpp news_follower.h service_member.cpp service_member.h
    heartbeat.cpp heartbeat.h
  DEPS base task client tools services_protocols restart
  EXTERNAL fmt::fmt)
