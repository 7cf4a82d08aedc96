# Printable travelers and labels.
cohort_add_library(traveler LAYER services COLD
  SOURCES printed_page.cpp printed_page.h tool_labels.cpp tool_labels.h traveler_page.cpp traveler_page.h
  DEPS base calendar catalog dispatch services_protocols stations
  EXTERNAL fmt::fmt ${COHORT_ZINT})
