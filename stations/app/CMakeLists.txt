cohort_add_executable(cohort-station LAYER stations_app
  SOURCES station_main.cpp
  DEPS log client_adapters net stations_config stations_adapters
  EXTERNAL Boost::headers CLI11::CLI11 fmt::fmt)
cohort_add_executable(cohort-secs LAYER stations_app COLD
  SOURCES example_coater.cpp example_coater.h secs_main.cpp
  DEPS config net secs hsms hsms_adapters gem gem_adapters
  EXTERNAL Boost::headers CLI11::CLI11 fmt::fmt)
