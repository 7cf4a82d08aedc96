cohort_add_library(time_zone LAYER zone
  SOURCES time_zone.cpp time_zone.h
  DEPS base
  EXTERNAL absl::time)
