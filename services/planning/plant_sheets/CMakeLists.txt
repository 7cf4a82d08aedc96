# Matches the spellings of names, also for the commands that read log files.
cohort_add_library(sheet_names LAYER plant_sheets COLD
  SOURCES conversion_log.cpp conversion_log.h names.cpp names.h romanize.cpp romanize.h
  DEPS base plant_model table_reader
  EXTERNAL fmt::fmt PkgConfig::icu)

# Converts a pilot line's spreadsheets to a plant file. Opens no files, so tests and fuzzers can pass any bytes.
cohort_add_library(plant_sheets LAYER plant_sheets COLD
  SOURCES column_inference.cpp column_inference.h spec_text.cpp spec_text.h spec_words.cpp spec_words.h
          limit_reader.cpp limit_reader.h markup.cpp markup.h stored_options.cpp stored_options.h
          columns.cpp columns.h converter.cpp converter.h durations.cpp durations.h flow.h flow_reader.cpp flow_reader.h
          flow_sheet.cpp flow_sheet.h measurement_reader.cpp measurement_reader.h plant_tables.cpp plant_tables.h
          plant_template.cpp plant_template.h plant_text.cpp plant_text.h recipes.cpp recipes.h route_reader.cpp route_reader.h sheet_finder.cpp sheet_finder.h
          calendar_sheet.cpp calendar_sheet.h
          sheet_options.h tool_list.cpp tool_list.h
  DEPS base sheet_names table_reader plant_model fab_config
  EXTERNAL fmt::fmt)
