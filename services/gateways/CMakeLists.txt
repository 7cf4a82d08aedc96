# What connects the plant to the world outside, each a service of its own.
cohort_add_library(gateway_secrets LAYER services COLD SOURCES secrets/secret_file.cpp secrets/secret_file.h DEPS base)
add_subdirectory(forwarding)
add_subdirectory(mes)
add_subdirectory(history)
add_subdirectory(mqtt)
add_subdirectory(notification)
add_subdirectory(config)
add_subdirectory(adapters)
