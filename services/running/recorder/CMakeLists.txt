# The record's files, and the queries on them.
cohort_add_library(record LAYER services
  SOURCES answers.cpp chapter.cpp chapter.h listing.cpp memory_files.h note_archive.cpp note_archive.h
    packed_chapter.cpp packed_chapter.h packed_file.cpp packed_file.h record_files.cpp record_files.h
    record_state.cpp record_state.h shelf.h
  DEPS base wire task store client tools catalog services_protocols
  EXTERNAL fmt::fmt ZLIB::ZLIB)
cohort_add_library(recorder_service LAYER services INSTRUMENTED
  SOURCES gatherer.cpp gatherer.h keeper.cpp keeper.h note_intake.cpp note_intake.h service.cpp service.h upkeep.cpp upkeep.h
  DEPS base wire task store client tools sensors services_protocols service_member gate record
  EXTERNAL fmt::fmt)
