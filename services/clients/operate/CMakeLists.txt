# The rules of the Operate screen, which the console and the browser terminal share.
cohort_add_library(operate LAYER operate COLD
  SOURCES commands.cpp entries.cpp entries.h form.cpp form.h guidance.cpp panels.cpp scans.cpp screen.h session.cpp session.h
    state.h text.cpp text.h value_sheet.cpp value_sheet.h
  DEPS base calendar catalog replies
  EXTERNAL fmt::fmt)
