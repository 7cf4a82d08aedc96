cohort_add_library(scheduling LAYER services INSTRUMENTED
  SOURCES queries/answers.cpp queries/answers.h storage/archive_replicator.cpp storage/archive_replicator.h CUT member/assembly.cpp storage/body_replicator.cpp storage/body_replicator.h storage/body_store.h driver/carrier_notices.cpp driver/carrier_notices.h driver/driver.cpp driver/driver.h CUT state/journal.cpp state/journal.h
    state/log_comparison.cpp state/log_comparison.h queries/lot_answers.cpp queries/lot_answers.h storage/lot_archive.h news/news.cpp news/news.h
    news/obstacle_watch.cpp news/obstacle_watch.h queries/past_cuts.cpp queries/past_cuts.h CUT driver/requests.cpp driver/requests.h
    state/legacy_journal.cpp state/legacy_journal.h state/log_records.cpp state/log_records.h
    state/restart_info.cpp state/restart_info.h member/resume.cpp member/plant_file.cpp
    member/service.cpp member/service.h CUT state/state.cpp state/state.h driver/steady_time.cpp driver/steady_time.h member/values.cpp member/values.h driver/vehicle_notices.cpp driver/vehicle_notices.h
    news/stall_watch.cpp news/stall_watch.h storage/wafer_history.cpp storage/wafer_history.h
    queries/history_reply.cpp queries/history_reply.h
    queries/row_log.cpp queries/row_log.h queries/list_answers.cpp queries/list_answers.h queries/operation_labels.cpp queries/operation_labels.h
    CUT driver/driver_context.h driver/order_alarms.cpp driver/order_alarms.h driver/permit_server.cpp driver/permit_server.h driver/stocker_sync.cpp driver/stocker_sync.h driver/tool_reconciler.cpp driver/tool_reconciler.h
    member/chart_messages.cpp member/chart_messages.h news/chart_wait_watch.cpp news/chart_wait_watch.h
    member/attachments.cpp member/attachments.h driver/measurement_feed.cpp driver/measurement_feed.h
    CUT news/event_backup.cpp news/event_backup.h news/publisher.cpp news/publisher.h driver/command_sender.cpp driver/command_sender.h
    news/tracking_news.cpp news/tracking_news.h driver/manual_run_sender.cpp driver/manual_run_sender.h
    CUT queries/job_matcher.cpp queries/job_matcher.h queries/lot_lookup.cpp queries/lot_lookup.h queries/trace_answers.cpp queries/trace_answers.h storage/job_summary.cpp storage/job_summary.h
    queries/command_basis.cpp queries/command_basis.h queries/record_answers.cpp queries/record_answers.h
    CUT queries/operate_answers.cpp queries/operate_answers.h queries/family_answers.cpp queries/family_answers.h
  DEPS base wire task store client tools stations sensors dispatch services_protocols service_member
    station_service
  EXTERNAL fmt::fmt)
