cohort_add_library(result_file LAYER result_file COLD
  SOURCES result_file.cpp result_file.h
  DEPS base catalog plant_model readings_import replies table_cells table_reader
  EXTERNAL fmt::fmt)
