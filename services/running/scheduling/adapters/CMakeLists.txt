cohort_add_library(body_folder LAYER scheduling_adapters
  SOURCES body_folder.cpp body_folder.h
  DEPS base scheduling
  EXTERNAL fmt::fmt)
cohort_add_library(lot_archive_file LAYER scheduling_adapters
  SOURCES archive_index.cpp archive_index.h lot_archive_file.cpp lot_archive_file.h
  DEPS base sqlite dispatch scheduling
  EXTERNAL fmt::fmt)
