cohort_add_library(charts_service LAYER services COLD INSTRUMENTED
  SOURCES chart_table.cpp chart_table.h excursion.cpp excursion.h monitor.cpp monitor.h service.cpp service.h
  DEPS base wire task client tools charts_client service_member
  EXTERNAL fmt::fmt)
