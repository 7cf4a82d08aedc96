cohort_add_test(tst_console_fold LABEL console SOURCES tst_console_fold.cpp
  DEPS console_models EXTERNAL Qt6::Core)
cohort_add_test(tst_console_models LABEL console SOURCES tst_console_models.cpp
  DEPS console_models EXTERNAL Qt6::Core)
cohort_add_test(tst_console_incidents LABEL console SOURCES tst_console_incidents.cpp
  DEPS console_bridge console_models)
cohort_add_test(tst_console_words LABEL console SOURCES tst_console_words.cpp
  DEPS console_bridge console_models)
cohort_add_test(tst_console_incidents_page LABEL console GUI SOURCES tst_console_incidents_page.cpp
  DEPS console_bridge console_pages console_models)
cohort_add_test(tst_console_timeline LABEL console SOURCES tst_console_timeline.cpp
  DEPS console_bridge console_models EXTERNAL Qt6::Core)
cohort_add_test(tst_console_bridge LABEL console SOURCES tst_console_bridge.cpp
  DEPS console_bridge)
cohort_add_test(tst_console_review LABEL console SOURCES tst_console_review.cpp
  DEPS console_bridge console_models sensors sensors_client task)
cohort_add_test(tst_console_pages LABEL console GUI SOURCES tst_console_pages.cpp
  DEPS console_bridge console_pages console_models)
cohort_add_test(tst_console_acceptance LABEL console GUI SOURCES tst_console_acceptance.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_console_consistency LABEL console GUI SOURCES tst_console_consistency.cpp
  DEPS console_pages console_models record)
cohort_add_test(tst_console_jobs_and_rules LABEL console SOURCES tst_console_jobs_and_rules.cpp
  DEPS console_bridge console_models mini_fab stations)
cohort_add_test(tst_console_hand LABEL console GUI SOURCES tst_console_hand.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_console_lots LABEL console GUI SOURCES tst_console_lots.cpp
  DEPS mini_fab console_bridge console_pages console_models stations dispatch planning)
cohort_add_test(tst_console_hosts LABEL console GUI SOURCES tst_console_hosts.cpp window_fixture.h
  DEPS console_bridge console_pages console_models)
cohort_add_test(tst_console_commands LABEL console GUI SOURCES tst_console_commands.cpp
  DEPS catalog console_pages console_models)
cohort_add_test(tst_console_shift LABEL console GUI SOURCES tst_console_shift.cpp
  DEPS console_pages console_models shift)
cohort_add_test(tst_console_clicks LABEL console GUI SOURCES tst_console_clicks.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_console_history LABEL console GUI SOURCES tst_console_history.cpp
  DEPS console_bridge console_pages console_models)
cohort_add_test(tst_console_charts LABEL console GUI SOURCES tst_console_charts.cpp window_fixture.h
  DEPS console_bridge console_pages console_models)
cohort_add_test(tst_console_layout LABEL console GUI SOURCES tst_console_layout.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_console_picture LABEL console GUI SOURCES tst_console_picture.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_console_what_if LABEL console SOURCES tst_console_what_if.cpp
  DEPS console_bridge console_models mini_fab planning dispatch stations)
cohort_add_test(tst_console_room LABEL console GUI SOURCES tst_console_room.cpp
  DEPS console_bridge console_pages console_models)
cohort_add_test(tst_console_wide LABEL console GUI SOURCES tst_console_wide.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_console_quiet LABEL console GUI SOURCES tst_console_quiet.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_console_time LABEL console GUI SOURCES tst_console_time.cpp
  DEPS console_bridge console_pages console_models)
cohort_add_test(tst_console_tour LABEL console GUI TIMEOUT 300 SOURCES tst_console_tour.cpp
  DEPS console_app)
cohort_add_test(tst_console_record LABEL console SOURCES tst_console_record.cpp
  DEPS console_bridge mini_fab recorder_service news_service station_service store core client tools stations
    EXTERNAL fmt::fmt)
cohort_add_test(tst_record_export LABEL console SOURCES tst_record_export.cpp
  DEPS base config wire console_models services_protocols record cli EXTERNAL Qt6::Core)
cohort_add_test(tst_console_operate LABEL console GUI SOURCES tst_console_operate.cpp operator_hands.h
  DEPS console_pages console_models)
cohort_add_test(tst_console_equipment LABEL console GUI SOURCES tst_console_equipment.cpp
  DEPS console_pages console_models)
cohort_add_test(tst_same_figures LABEL console SOURCES tst_same_figures.cpp
  DEPS console_bridge console_models mini_fab shift record scheduling dispatch stations wire base EXTERNAL fmt::fmt)
cohort_add_test(tst_console_logs LABEL console GUI SOURCES tst_console_logs.cpp
  DEPS console_bridge console_pages console_models sensors_sqlite)
cohort_add_test(tst_console_batches LABEL console GUI SOURCES tst_console_batches.cpp
  DEPS catalog console_pages console_models)
cohort_add_test(tst_console_shell LABEL console GUI SOURCES tst_console_shell.cpp
  DEPS console_pages console_models)
add_dependencies(tst_console_shell cohort)
cohort_add_test(tst_console_story LABEL console SOURCES tst_console_story.cpp
  DEPS console_models failure_story)
cohort_move_to_second_tier(slow tst_console_tour)
