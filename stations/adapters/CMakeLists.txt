cohort_add_library(stations_adapters LAYER stations_adapters
  SOURCES carrier_watch.cpp carrier_watch.h job_watch.cpp job_watch.h CUT tool_link.cpp tool_link.h tool_listener.cpp tool_listener.h
          memory_file.cpp memory_file.h held_recipes.cpp held_recipes.h CUT large_recipe_talk.cpp large_recipe_talk.h reading_variables.cpp reading_variables.h recipe_loader.cpp recipe_loader.h
          station_client.cpp station_client.h server_options.h CUT station_ports.cpp station_ports.h station_server.cpp station_server.h
          station_settings.cpp station_settings.h transfer_server.cpp transfer_server.h unload_watch.cpp unload_watch.h
  DEPS base net secs hsms hsms_adapters gem gem_adapters stations
  EXTERNAL Boost::headers Threads::Threads fmt::fmt)
