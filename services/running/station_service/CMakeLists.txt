cohort_add_library(station_service LAYER services INSTRUMENTED
  SOURCES approved_recipe.cpp approved_recipe.h carrier_announcer.cpp carrier_announcer.h equipment_calls.cpp equipment_calls.h CUT expected_carriers.cpp expected_carriers.h
    pending_readings.cpp pending_readings.h moves.cpp moves.h note_fields.cpp note_fields.h obstacle_reports.cpp obstacle_reports.h order_results.cpp order_results.h CUT order_table.cpp order_table.h order_signals.h
    profile_comparison.cpp profile_comparison.h recipe_desk.cpp recipe_desk.h tool_access.cpp tool_access.h CUT service.cpp service.h service_state.cpp shared_notes.cpp shared_notes.h persistent_links.cpp persistent_links.h
    CUT permit_client.cpp permit_client.h record_server.cpp record_server.h start_reports.cpp start_reports.h
    CUT station_directory.cpp station_directory.h tool_relay.cpp tool_relay.h
  DEPS base wire task client tools secs hsms stations sensors services_protocols service_member transport_blocks
  EXTERNAL fmt::fmt)
