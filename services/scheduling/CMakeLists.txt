cohort_add_library(scheduling LAYER services
  SOURCES answers.cpp answers.h archive_keeper.cpp archive_keeper.h CUT assembly.cpp body_keeper.cpp body_keeper.h body_shelf.h carrier_notices.cpp carrier_notices.h driver.cpp driver.h CUT journal.cpp journal.h
    log_comparison.cpp log_comparison.h lot_answers.cpp lot_answers.h lot_archive.h news.cpp news.h
    obstacle_watch.cpp obstacle_watch.h past_cuts.cpp past_cuts.h CUT requests.cpp requests.h
    legacy_journal.cpp legacy_journal.h log_records.cpp log_records.h
    restart_info.cpp restart_info.h resume.cpp
    service.cpp service.h CUT state.cpp state.h steady_time.cpp steady_time.h values.cpp values.h vehicle_notices.cpp vehicle_notices.h station_owner.h
    stall_watch.cpp stall_watch.h wafer_history.cpp wafer_history.h
    CUT driver_context.h order_alarms.cpp order_alarms.h permit_server.cpp permit_server.h stocker_sync.cpp stocker_sync.h tool_reconciler.cpp tool_reconciler.h
    attachments.cpp attachments.h
  DEPS base wire task store client tools stations sensors dispatch services_protocols service_member
    station_service
  EXTERNAL fmt::fmt)
