cohort_add_library(client_adapters LAYER client_adapters
  SOURCES history_file.cpp history_file.h host.cpp host.h CUT lines.cpp lines.h loop.cpp
    loop.h run_application.cpp service_main.h
  DEPS base config log wire task net client
  EXTERNAL CLI11::CLI11 fmt::fmt)
