cohort_add_library(console_bridge
  LAYER console_bridge COLD
  SOURCES
    commands/host_command.cpp commands/person_desk.cpp commands/service_command.cpp
    convert/fab_conversion.cpp convert/family_conversion.cpp convert/family_conversion.h convert/lot_conversion.cpp convert/plant_reading.cpp
    history/audit_query.cpp history/chart_query.cpp history/history_answers.cpp history/lot_query.cpp history/past_alarms.cpp
    history/object_lists.cpp history/past_news.cpp history/plant_record.cpp history/record_conversion.cpp history/run_answers.cpp history/shift_report.cpp
    history/station_states.cpp history/tool_answers.cpp history/what_if_runs.cpp history/log_answers.cpp
    live/clock_query.cpp live/conflation.cpp live/forecaster.cpp live/host_absences.cpp live/host_reader.cpp live/live_session.cpp
    live/live_session_scheduling.cpp live/live_source.cpp live/model_follower.cpp live/model_follower.h live/lot_cache.cpp live/sensor_reader.cpp
    polling/polling.h
    recording/recorded_source.cpp recording/recording_file.cpp
    timeline/event_block.cpp timeline/event_block_decoding.cpp timeline/large_blocks.h timeline/lot_pages.cpp timeline/lot_pages.h
    timeline/spill_file.cpp timeline/timeline.cpp
    CUT history/batch_answers.cpp
  DEPS base config wire task client client_adapters tools sensors sensors_client sensors_sqlite stations stations_config services_protocols dispatch planning playback shift retention_client run_review lot_lineage gate charts_client catalog commands console_models
  EXTERNAL Qt6::Core fmt::fmt)
