# Several readings of one thing, some of them wrong, made one; usable alone.
cohort_add_library(reconcile LAYER reconcile
  SOURCES estimates.cpp estimates.h fusion.cpp fusion.h
    swinging_door.cpp swinging_door.h
  DEPS base
  EXTERNAL fmt::fmt)

# Separate, because Eigen takes long to compile and the services do not need it.
cohort_add_library(balances LAYER reconcile SOURCES balances.cpp balances.h DEPS reconcile EXTERNAL Eigen3::Eigen)
