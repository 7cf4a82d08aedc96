# The link to one station, apart so that it can be tested against a socket.
cohort_add_library(sensors_feed LAYER sensors_app
  SOURCES station_feed.cpp station_feed.h
  DEPS base config net secs hsms hsms_adapters gem gem_adapters stations tool_evidence tool_host
  EXTERNAL Boost::headers)

# The link to one Modbus device.
cohort_add_library(modbus_feed LAYER sensors_app
  SOURCES modbus_feed.cpp modbus_feed.h
  DEPS base net sensors clock clock_adapters
  EXTERNAL PkgConfig::modbus Threads::Threads)

# A member of the group, apart so that it can run in a plant in memory.
cohort_add_library(sensors_service LAYER sensors_app
  SOURCES catch_up.cpp catch_up.h copy_pages.cpp copy_pages.h legacy_pages.cpp legacy_pages.h member_requests.cpp run_summarizer.cpp run_summarizer.h
          drop_alarms.cpp drop_alarms.h query_service.cpp query_service.h sensor_capacity.cpp sensor_service.cpp sensor_service.h silence_watch.cpp silence_watch.h
          retention_watch.cpp retention_watch.h value_retractor.cpp value_retractor.h
  DEPS base wire task client tools sensors sensors_client sensors_catalogue sensors_intake service_member gate
  EXTERNAL fmt::fmt)

cohort_add_executable(cohort-sensors LAYER sensors_app
  SOURCES collector.cpp collector.h sensors_main.cpp
  DEPS base config wire task net client client_adapters tools sensors sensors_intake sensors_config sensors_sqlite sensors_feed modbus_feed
       sensors_service service_member services_app store_sqlite catalog stations stations_config
  EXTERNAL fmt::fmt CLI11::CLI11)
