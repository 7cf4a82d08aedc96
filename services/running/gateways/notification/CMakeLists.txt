cohort_add_library(alarm_notification LAYER services COLD
  SOURCES messenger.h notice_table.cpp notice_table.h notice_text.cpp notice_text.h
    service.cpp service.h webhook_url.h
  DEPS base wire task client tools services_protocols service_member
  EXTERNAL fmt::fmt)
