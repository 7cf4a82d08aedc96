# What a record is, and what a member keeps and answers of it.
cohort_add_library(record LAYER services
  SOURCES answers.cpp limits.h moment.cpp moment.h record_files.cpp
    record_files.h record_state.cpp record_state.h stays.cpp stays.h
  DEPS base wire task store client tools services_protocols
  EXTERNAL fmt::fmt)
cohort_add_library(recorder_service LAYER services INSTRUMENTED
  SOURCES gatherer.cpp gatherer.h note_intake.cpp note_intake.h service.cpp service.h
  DEPS base wire task store client tools services_protocols service_member gate record
  EXTERNAL fmt::fmt)
