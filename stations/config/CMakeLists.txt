# Reads the production model from a plant file.
cohort_add_library(fab_config LAYER stations_config COLD
  SOURCES fab_file.cpp fab_file.h fab_reader.cpp fab_reader.h materials_reader.cpp process_rules_reader.cpp process_rules_reader.h
          step_spec_reader.cpp step_spec_reader.h calendar_reader.cpp calendar_reader.h
  DEPS base config plant_model time_zone
  EXTERNAL fmt::fmt)

# Reads tool profiles.
cohort_add_library(stations_config LAYER stations_config COLD
  SOURCES profile_file.cpp profile_file.h profile_reader.cpp profile_reader.h secs1_reader.cpp secs1_reader.h profile_keywords.h
          CUT event_reader.cpp event_reader.h standard_steps.cpp standard_steps.h step_checker.cpp step_checker.h
          step_reader.cpp step_reader.h value_reader.cpp value_reader.h
  DEPS base config fab_config secs stations time_zone
  EXTERNAL fmt::fmt)

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/deploy/config/standard-steps.toml)
file(READ ${PROJECT_SOURCE_DIR}/deploy/config/standard-steps.toml standard_steps)
file(CONFIGURE OUTPUT standard_steps.inc CONTENT "R\"toml(@standard_steps@)toml\"\n" @ONLY)
target_include_directories(cohort_stations_config PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
