cohort_add_library(gateways_config LAYER gateways_config COLD
  SOURCES forwarding_reader.cpp gateway_file.cpp gateway_file.h mes_reader.cpp mqtt_reader.cpp notification_reader.cpp
    readers.h terminal_reader.cpp certificate_uses.cpp certificate_uses.h url_problem.h
  DEPS base config wire net gateway_secrets sensors forward services_protocols
  EXTERNAL fmt::fmt)
