set(sources
  agreed_cursor.cpp agreed_cursor.h client.h client_backlog.cpp client_backlog.h
  client_changes.cpp client_changes.h client_deliveries.cpp client_deliveries.h client_logs.cpp client_logs.h
  client_multicasts.cpp client_multicasts.h client_port.cpp client_port.h client_requests.cpp client_requests.h
  client_sessions.cpp client_sessions.h client_transfers.cpp client_transfers.h context.cpp context.h cut.cpp cut.h data_plane.cpp
  data_plane.h flow.cpp flow.h flow_limits.h fragments.cpp fragments.h
  CUT delivery.cpp delivery.h durable_log.cpp durable_log.h effect.h end_of_view.cpp end_of_view.h epochs.cpp epochs.h
  failure_detector.cpp failure_detector.h CUT group_table.cpp group_table.h group_tables.cpp group_tables.h held.h input.h inspector.cpp
  inspector.h log_reader.cpp log_reader.h long_answers.cpp long_answers.h multicast.cpp multicast.h CUT numbering.cpp numbering.h operator_requests.cpp operator_requests.h path_book.cpp path_book.h plant_changes.cpp plant_changes.h process_numbers.h
  protocols_process.cpp protocols_process.h quorum.cpp quorum.h
  CUT router.cpp router.h sessions.cpp sessions.h stability.cpp stability.h state_digest.h state_fields.h
  CUT state_of_sites.cpp state_of_streams.cpp stream.cpp stream.h timers.cpp timers.h traffic.h total_order.cpp
  total_order.h upcalls.h)
set(sources_of_views
  accusations.cpp accusations.h joining_sites.cpp joining_sites.h leaving_sites.cpp leaving_sites.h next_view.cpp next_view.h
  CUT site_levels.cpp site_levels.h state_of_views.cpp view_acceptor.cpp view_acceptor.h view_basis.cpp view_basis.h
  view_change.cpp view_change.h view_closing.cpp view_closing.h view_forming.cpp view_forming.h CUT view_leases.cpp view_leases.h
  view_log.cpp view_log.h view_override.cpp view_override.h view_proposer.cpp view_proposer.h view_sender.cpp view_sender.h)
cohort_add_library(core LAYER core HOT INSTRUMENTED SOURCES ${sources} ${sources_of_views} DEPS base wire)
