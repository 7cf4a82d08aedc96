cohort_add_library(console_bridge
  LAYER console_bridge
  SOURCES
    history/audit_query.cpp
    live/clock_query.cpp
    live/conflation.cpp
    CUT timeline/event_block.cpp
    CUT timeline/event_block_decoding.cpp
    CUT convert/fab_conversion.cpp
    history/history_answers.cpp
    CUT live/host_absences.cpp
    commands/host_command.cpp
    live/host_reader.cpp
    live/lot_cache.cpp
    CUT history/chart_query.cpp
    CUT live/forecaster.cpp
    CUT live/live_session.cpp
    CUT live/live_session_scheduling.cpp
    CUT live/live_source.cpp
    history/lot_query.cpp
    CUT commands/lot_command.cpp
    timeline/large_blocks.h timeline/lot_pages.cpp timeline/lot_pages.h convert/lot_conversion.cpp
    history/past_alarms.cpp
    history/past_news.cpp
    history/shift_report.cpp
    CUT commands/person_desk.cpp
    convert/plant_reading.cpp
    CUT history/plant_record.cpp
    history/record_conversion.cpp
    CUT recording/recorded_source.cpp
    recording/recording_file.cpp
    polling/polling.h live/sensor_reader.cpp
    CUT commands/service_command.cpp
    timeline/spill_file.cpp
    history/station_states.cpp
    CUT timeline/timeline.cpp
    history/what_if_runs.cpp
    CUT history/run_answers.cpp
  DEPS base config wire task client client_adapters tools sensors sensors_client sensors_sqlite stations stations_config services_protocols dispatch planning playback shift run_review gate charts_client console_models
  EXTERNAL Qt6::Core)
