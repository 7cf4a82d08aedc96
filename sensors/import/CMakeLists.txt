# Parses files of readings from other sources. Only import_files.cpp opens them, so tests and fuzzers can pass any text.
cohort_add_library(readings_import LAYER import
  SOURCES import_plan.cpp import_plan.h accents.cpp row_spool.cpp row_spool.h remarks.cpp remarks.h run_log.cpp run_log.h
          import_files.cpp import_files.h layout.cpp layout.h layout_file.cpp CUT
          column_content.cpp column_content.h reading_columns.cpp reading_columns.h reading_header.cpp reading_header.h
          header_shape.cpp header_shape.h quality_columns.cpp quality_columns.h
          reading_options.h reading_table.cpp reading_table.h repeated_hours.cpp repeated_hours.h time_columns.cpp time_columns.h
          time_formats.cpp time_formats.h time_parsing.cpp run_columns.cpp run_columns.h
  DEPS base config wire aggregate sensors table_reader time_zone
  EXTERNAL fmt::fmt absl::time)
