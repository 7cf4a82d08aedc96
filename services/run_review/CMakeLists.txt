cohort_add_library(run_review LAYER run_review
  SOURCES api.h compare.cpp lineage.cpp run_export.cpp run_statistics.cpp
  DEPS base wire task client tools table_files sensors sensors_client run_comparison services_protocols
  EXTERNAL fmt::fmt)
