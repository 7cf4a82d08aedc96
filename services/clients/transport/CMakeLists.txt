cohort_add_library(transport_blocks LAYER services
  SOURCES blocks/blocks.cpp blocks/blocks.h blocks/right_of_way.cpp blocks/right_of_way.h
  DEPS base wire task client tools)
