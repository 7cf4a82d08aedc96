cohort_add_library(console_models
  LAYER console_models
  SOURCES
    activity.cpp
    alarm_figures.cpp
    alarm_fold.cpp
    alarm_kind.cpp
    attention_rows.cpp
    audit_rows.cpp
    axis_ticks.cpp
    clock_text.cpp
    command_text.cpp
    earlier_fold.cpp
    event_lanes.cpp
    fab_info.cpp
    evidence.cpp
    evidence_html.cpp
    evidence_plot.cpp
    failure_fold.cpp
    failure_text.cpp
    flow_figures.cpp
    group_activity.cpp
    group_rows.cpp
    host_words.cpp
    incident.cpp
    incident_acts.cpp
    incident_advice.cpp
    incident_causes.cpp
    incident_course.cpp
    incident_parts.cpp
    incident_past.cpp
    incident_rows.cpp
    incident_text.cpp
    history_export.cpp
    host_acts.cpp
    host_rows.cpp
    late_lots.cpp
    lot_acts.cpp
    lot_course.cpp
    lot_list.cpp lot_list.h word.h lot_outlook.cpp
    lot_place.cpp
    lot_tables.cpp
    missed_text.cpp
    moment_input.cpp
    news_of_floor.cpp
    news_of_services.cpp
    news_table.cpp
    news_text.cpp
    palette.cpp
    palette_words.cpp
    person_text.cpp
    place.cpp
    plant_difference.cpp
    plant_feed.cpp
    plant_layout.cpp
    plant_picture.cpp
    plant_plan.cpp
    CUT plant_state.cpp
    plan_time.cpp
    production_course.cpp
    question_desk.cpp
    readings_export.cpp
    readings_table.cpp
    CUT recording.cpp
    CUT review.cpp
    screen_notes.cpp
    service_matrix.cpp
    services_text.cpp
    CUT shell_state.cpp
    sorted_index_model.cpp
    state_builder.cpp
    station_day.cpp
    station_plan.cpp
    station_text.cpp
    statistics.cpp
    table_filter.cpp
    time_marks.cpp
    time_text.cpp
    time_window.cpp
    trend.cpp
    value_text.cpp
    wanted_stops.cpp
    what_if.cpp
    window_source.cpp
    plant_source.h
  DEPS base table_files
  EXTERNAL Qt6::Core)
target_link_libraries(cohort_console_models PUBLIC cohort_console_options)
