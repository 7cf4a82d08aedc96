cohort_add_library(operators_service LAYER operators_service COLD
  SOURCES carrier.cpp carrier.h own_commands.cpp people.cpp people.h service.cpp service.h state.cpp state.h
    state_codec.cpp trail.cpp trail.h
  DEPS base wire task client tools sensors gate services_protocols service_member
  EXTERNAL fmt::fmt)
