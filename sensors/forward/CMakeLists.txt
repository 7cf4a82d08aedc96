cohort_add_library(forward LAYER sensors
  SOURCES batch_splitting.cpp batch_splitting.h line_protocol.cpp sink.h sink_progress.cpp sink_progress.h
    wafer_label.cpp wafer_label.h
  DEPS base sensors
  EXTERNAL fmt::fmt)
add_subdirectory(adapters)
