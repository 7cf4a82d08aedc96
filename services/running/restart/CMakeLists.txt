cohort_add_library(restart LAYER services COLD SOURCES
                       hang_detector.cpp hang_detector.h
                       restart_plan.cpp restart_plan.h restart_rule.cpp restart_rule.h DEPS base
                           task client services_protocols EXTERNAL fmt::fmt)
