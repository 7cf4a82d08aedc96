# Tables of values as files that other programs read; usable alone.
cohort_add_library(table_files LAYER export
  SOURCES formula_guard.cpp formula_guard.h parquet.cpp table_writer.cpp table_writer.h
  DEPS base
  EXTERNAL fmt::fmt)
