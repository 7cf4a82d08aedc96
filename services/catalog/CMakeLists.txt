cohort_add_library(catalog LAYER catalog COLD
  SOURCES administration_commands.cpp arguments.cpp arguments.h command.cpp command.h equipment_commands.cpp lot_commands.cpp
    monitoring_commands.cpp role.h tables.h
  DEPS base
  EXTERNAL fmt::fmt)
