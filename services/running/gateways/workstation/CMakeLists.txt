cohort_add_library(workstation_relay LAYER services
  SOURCES limits.h rate_limiter.h relay.cpp relay.h rights.cpp rights.h
  DEPS base wire client tools sensors stations
  EXTERNAL fmt::fmt)
