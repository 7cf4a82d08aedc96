cohort_add_library(client LAYER client INSTRUMENTED
  SOURCES calls.cpp calls.h direct.cpp direct.h entries.cpp entries.h group_book.cpp group_book.h inbox.cpp inbox.h
    lease.cpp lease.h listeners.h outbox.cpp outbox.h parts.cpp parts.h payload.cpp payload.h process.cpp process.h
    CUT receiver.cpp receiver.h recorder.cpp recorder.h sender.cpp sender.h session.h tooling.cpp tooling.h
  DEPS base wire task)
