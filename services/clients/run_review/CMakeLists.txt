cohort_add_library(run_review LAYER run_review
  SOURCES api.h compare.cpp lot_runs.cpp run_export.cpp run_statistics.cpp
  DEPS base wire task client tools table_files sensors sensors_client run_comparison
  EXTERNAL fmt::fmt)

# Queries scheduling, which work on log files does not need.
cohort_add_library(lot_lineage LAYER run_review SOURCES lineage.cpp DEPS run_review services_protocols)
