cohort_add_library(config LAYER config
  SOURCES parse_toml.cpp CUT plant_file.cpp plant_file.h plant_paths.cpp plant_checks.cpp plant_checks.h reader.cpp reader.h
    help_text.cpp help_text.h program_flags.cpp program_flags.h
    retention_table.cpp retention_table.h version.cpp version.h time_zone.cpp time_zone.h workstations.cpp workstations.h CUT file_error.h files.cpp files.h output_file.cpp output_file.h
    restore_marker.cpp restore_marker.h
  DEPS base
  EXTERNAL fmt::fmt CLI11::CLI11)
target_compile_definitions(cohort_config PRIVATE COHORT_VERSION="${PROJECT_VERSION}" COHORT_PRESET="${COHORT_PRESET}")
