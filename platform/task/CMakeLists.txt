cohort_add_library(task LAYER task HOT
  SOURCES event.h gate.h one_shot.h scheduler.cpp scheduler.h task.h timeout.h
  DEPS base)
