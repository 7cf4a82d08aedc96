cohort_add_library(console_bridge
  LAYER console_bridge
  SOURCES
    audit_reading.cpp
    clock_reading.cpp
    conflation.cpp
    CUT event_block.cpp
    CUT event_block_reading.cpp
    CUT fab_reading.cpp
    history_answers.cpp
    CUT host_absences.cpp
    host_command.cpp
    host_reader.cpp
    known_lots.cpp
    CUT forecaster.cpp
    CUT live_session.cpp
    CUT live_session_scheduling.cpp
    CUT live_source.cpp
    lot_answers.cpp
    CUT lot_command.cpp
    large_blocks.h lot_pages.cpp lot_pages.h lot_reading.cpp
    past_alarms.cpp
    past_news.cpp
    CUT person_desk.cpp
    plant_reading.cpp
    CUT plant_record.cpp
    record_reading.cpp
    CUT recorded_source.cpp
    recording_file.cpp
    sensor_reader.cpp
    CUT service_command.cpp
    side_file.cpp
    station_states.cpp
    CUT timeline.cpp
    what_if_runs.cpp
  DEPS base config wire task client client_adapters tools sensors sensors_client sensors_sqlite stations stations_config services_protocols dispatch planning gate console_models
  EXTERNAL Qt6::Core)
