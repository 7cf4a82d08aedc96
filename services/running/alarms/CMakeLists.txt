cohort_add_library(alarms_service LAYER services INSTRUMENTED
  SOURCES alarm_table.cpp alarm_table.h news_rules.cpp condition_tracker.cpp condition_tracker.h service.cpp service.h state_watch.cpp state_watch.h
  DEPS base wire task client tools catalog sensors services_protocols service_member
  EXTERNAL fmt::fmt)
