cohort_add_library(forward LAYER sensors
  SOURCES batch_splitting.cpp batch_splitting.h line_protocol.cpp sink.h sink_progress.cpp sink_progress.h
  DEPS base sensors
  EXTERNAL fmt::fmt)
add_subdirectory(adapters)
