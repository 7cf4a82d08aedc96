# Converts the plant's record to console events, for the console and for `cohort record export`.
cohort_add_library(playback LAYER services
  SOURCES events.cpp events.h
  DEPS base wire task client dispatch services_protocols)
