# Parsers for single cells, which also serve for command-line arguments.
cohort_add_library(table_cells LAYER table
  SOURCES cell.cpp cell.h dates.cpp dates.h numbers.cpp numbers.h
  DEPS base)

# The reader for all tables that users supply. Opens no files, so tests and fuzzers can pass any bytes.
cohort_add_library(table_reader LAYER table
  SOURCES column.cpp column.h column_usage.cpp column_usage.h csv_source.cpp csv_source.h format_detector.cpp format_detector.h
          limits.h line_reader.cpp line_reader.h row_source.h table.cpp table.h table_file.cpp table_file.h CUT
          xlsx/cell_format.cpp xlsx/cell_format.h xlsx/package.cpp xlsx/package.h xlsx/sheet_source.cpp xlsx/workbook.cpp xlsx/workbook.h
  DEPS base table_cells table_files
  EXTERNAL fmt::fmt Boost::headers PkgConfig::zip PkgConfig::expat)
