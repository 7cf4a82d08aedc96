cohort_add_executable(twenty-1 LAYER examples COLD SOURCES service.cpp protocol.h table.h
  DEPS client_adapters tools)
cohort_add_executable(ask-1 LAYER examples COLD SOURCES front_end.cpp protocol.h
  DEPS client_adapters tools)
