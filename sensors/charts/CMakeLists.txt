cohort_add_library(control_charts LAYER sensors
  SOURCES chart.cpp chart.h reader.cpp reader.h statistics.cpp statistics.h
  DEPS base wire task sensors sensors_client
  EXTERNAL fmt::fmt)
