cohort_add_library(remote_execution LAYER services COLD INSTRUMENTED
  SOURCES computing.cpp computing.h disk_watch.cpp disk_watch.h path_watch.cpp path_watch.h program_runner.h service.cpp service.h
    backup_watch.cpp backup_watch.h certificate_watch.cpp certificate_watch.h watchdog.cpp watchdog.h
  DEPS base wire store task client tools services_protocols service_member
  EXTERNAL fmt::fmt)
