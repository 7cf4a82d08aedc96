# The operators service: users, permissions and the audit trail. Its client interface is services/clients/operators/api.h.
cohort_add_library(operators_service LAYER operators_service COLD
  SOURCES approval_preview.cpp approval_preview.h command_routing.cpp command_routing.h legacy_texts.cpp legacy_texts.h own_commands.cpp people.cpp people.h service.cpp service.h state.cpp state.h
    state_codec.cpp trail.cpp trail.h
  DEPS base wire task client tools sensors gate services_protocols commands service_member
  EXTERNAL fmt::fmt)
