# Shift reports, for the console and for `cohort shift`.
cohort_add_library(shift LAYER services
  SOURCES host_tracker.cpp host_tracker.h lot_tracker.cpp lot_tracker.h reader.cpp reader.h report.h
    report_builder.cpp report_builder.h sheet.cpp sheet.h sheet_html.cpp station_tracker.cpp station_tracker.h
    tool_tracker.cpp tool_tracker.h
  DEPS base wire task client tools services_protocols catalog
  EXTERNAL fmt::fmt)
