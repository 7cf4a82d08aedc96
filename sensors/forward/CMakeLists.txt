cohort_add_library(forward LAYER sensors
  SOURCES line_protocol.cpp sink.h sink_progress.cpp sink_progress.h
  DEPS base sensors
  EXTERNAL fmt::fmt)
add_subdirectory(adapters)
