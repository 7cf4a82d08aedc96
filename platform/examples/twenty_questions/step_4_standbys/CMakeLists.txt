cohort_add_executable(twenty-4 LAYER examples COLD SOURCES service.cpp protocol.h table.h
  DEPS client_adapters tools services_protocols)
cohort_add_executable(ask-4 LAYER examples COLD SOURCES front_end.cpp protocol.h
  DEPS client_adapters tools)
