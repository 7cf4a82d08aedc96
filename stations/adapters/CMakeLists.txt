# The host side of SECS/GEM. It reaches clocks and sockets only through hsms::Io.
cohort_add_library(tool_host LAYER stations_adapters INSTRUMENTED
  SOURCES carrier_watch.cpp carrier_watch.h optional_query.cpp optional_query.h reactions.cpp reactions.h
          tool_listener.cpp tool_listener.h tool_sampler.cpp tool_sampler.h unload_watch.cpp unload_watch.h
          CUT conversation.cpp conversation.h job_starter.cpp job_starter.h job_watch.cpp job_watch.h shared_query.cpp shared_query.h
          CUT held_recipes.cpp held_recipes.h large_recipe_transfer.cpp large_recipe_transfer.h recipe_loader.cpp recipe_loader.h host_options.cpp host_options.h manual_access.cpp manual_access.h
          CUT station_client.cpp station_client.h tool_link.cpp tool_link.h tool_link_session.cpp
  DEPS base secs hsms hsms_adapters gem gem_adapters stations stations_config tool_evidence time_zone
  EXTERNAL Boost::headers fmt::fmt)
cohort_add_library(stations_adapters LAYER stations_adapters
  SOURCES simulated/memory_file.cpp simulated/memory_file.h simulated/reading_variables.cpp simulated/reading_variables.h simulated/server_options.h
          simulated/station_ports.cpp simulated/station_ports.h simulated/station_server.cpp simulated/station_server.h
          simulated/station_settings.cpp simulated/station_settings.h simulated/transfer_server.cpp simulated/transfer_server.h
  DEPS base net secs hsms hsms_adapters gem gem_adapters stations tool_host
  EXTERNAL Boost::headers Threads::Threads fmt::fmt)
