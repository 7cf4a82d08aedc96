cohort_add_library(console_bridge
  LAYER console_bridge UNITE 4
  SOURCES
    audit_reading.cpp
    clock_reading.cpp
    conflation.cpp
    event_block.cpp
    fab_reading.cpp
    history_answers.cpp
    host_absences.cpp
    host_command.cpp
    host_reader.cpp
    known_lots.cpp
    forecaster.cpp
    live_session.cpp
    live_source.cpp
    lot_answers.cpp
    lot_command.cpp
    large_blocks.h lot_pages.cpp lot_pages.h lot_reading.cpp
    past_alarms.cpp
    past_news.cpp
    person_desk.cpp
    plant_reading.cpp
    plant_record.cpp
    record_reading.cpp
    recorded_source.cpp
    recording_file.cpp
    sensor_reader.cpp
    service_command.cpp
    side_file.cpp
    station_states.cpp
    timeline.cpp
    what_if_runs.cpp
  DEPS base config wire task client client_adapters tools sensors sensors_client sensors_sqlite stations stations_config services_protocols dispatch planning gate console_models
  EXTERNAL Qt6::Core)
