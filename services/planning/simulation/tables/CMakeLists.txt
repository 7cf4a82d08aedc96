# Reads a fab from tables: the parts shared with the planner's sheets, and the SMT2020 testbed.
cohort_add_library(fab_tables LAYER simulation_tables
  SOURCES folder.cpp folder.h input_log.cpp input_log.h model_table.cpp model_table.h smt2020.cpp smt2020.h
    smt2020_data_set.cpp smt2020_data_set.h smt2020_downtime.cpp smt2020_downtime.h smt2020_orders.cpp smt2020_orders.h
    smt2020_table.cpp smt2020_table.h
  DEPS base config table_reader dispatch_rules
  EXTERNAL fmt::fmt)
