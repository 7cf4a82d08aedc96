# Several readings of one thing, some of them wrong, made one; usable alone.
cohort_add_library(reconcile LAYER reconcile
  SOURCES estimates.cpp estimates.h fusion.cpp fusion.h
    swinging_door.cpp swinging_door.h
  DEPS base
  EXTERNAL fmt::fmt)
