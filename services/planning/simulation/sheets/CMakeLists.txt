# Reads a fab from a planner's spreadsheets.
cohort_add_library(fab_sheets LAYER simulation_sheets
  SOURCES heading.cpp heading.h planner_sheets.cpp planner_sheets.h route_sheet.cpp route_sheet.h sheet.cpp sheet.h
    sheet_finder.cpp sheet_finder.h tool_sheet.cpp tool_sheet.h
  DEPS base table_reader fab_tables dispatch_rules
  EXTERNAL fmt::fmt)
