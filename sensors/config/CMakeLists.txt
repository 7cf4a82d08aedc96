cohort_add_library(sensors_config LAYER sensors_config COLD
  SOURCES modbus_file.cpp modbus_file.h store_file.h store_limits.cpp store_limits.h time_server_file.cpp time_server_file.h
  DEPS base config sensors
  EXTERNAL fmt::fmt)
