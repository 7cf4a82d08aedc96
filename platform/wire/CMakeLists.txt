cohort_add_library(wire LAYER wire HOT
  SOURCES client_events.cpp client_fields.h client_limits.h client_link.h client_protocol.cpp checked_reasons.h client_protocol.h codec.cpp codec.h encoded_size.h
    group_log.cpp group_log.h group_log_replay.cpp group_log_replay.h history.cpp history.h history_notes.h history_of.cpp history_of.h history_parse.cpp log_markers.cpp log_markers.h log_question.cpp log_question.h message.cpp message.h
    message_fields.h message_json.cpp packed_fields.h parts.cpp parts.h peer_frames.h peer_protocol.cpp peer_protocol.h peer_stream_frames.cpp
    peer_view_frames.cpp plant_record.cpp plant_record.h
    record_stream.h replicated_text.cpp replicated_text.h stream_batch.cpp stream_batch.h values.cpp values.h view_records.cpp view_records.h
    workstation_protocol.h
  DEPS base)
