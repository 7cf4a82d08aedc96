# Parses files of readings from other sources. Opens no files, so tests and fuzzers can pass any text.
cohort_add_library(readings_import LAYER import
  SOURCES import_plan.cpp import_plan.h accents.cpp reading_columns.cpp reading_columns.h reading_header.cpp reading_header.h
          reading_options.h reading_table.cpp reading_table.h remarks.cpp remarks.h repeated_hours.cpp repeated_hours.h time_columns.cpp time_columns.h
          run_columns.cpp run_columns.h run_log.cpp run_log.h
  DEPS base wire aggregate sensors table_reader time_zone
  EXTERNAL fmt::fmt)
