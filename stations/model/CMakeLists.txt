# The production model: tools, routes and recipes. Sheet conversion and simulation use it without SECS/GEM.
cohort_add_library(plant_model LAYER plant_model
  SOURCES breakdown_calendar.h check.cpp check.h check_manual_line.cpp check_materials.cpp check_process_rules.cpp
    equipment_kind.cpp equipment_kind.h equipment_tables.cpp equipment_tables.h fault_text.h level5_step_matching.cpp limits.h lot_draws.h
    materials.h model_differences.cpp model_differences.h model_settings.cpp model_settings.h model_size.cpp moved_rules.cpp
    moved_rules.h passage.cpp passage.h plant_clock.h plant_model.cpp plant_model.h plant_time.h ports.h process_rules.h
    recipe_text.cpp recipe_text.h rule_limits.h station_model.cpp station_model.h step_matching.cpp
    step_matching.h way.cpp way.h
    CUT staffing.cpp staffing.h work_calendar.cpp work_calendar.h working_hours.h
  DEPS base
  EXTERNAL fmt::fmt)
