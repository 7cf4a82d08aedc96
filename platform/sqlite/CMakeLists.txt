cohort_add_library(sqlite LAYER sqlite
  SOURCES connection.cpp connection.h
  DEPS base
  EXTERNAL SQLite3::SQLite3)
