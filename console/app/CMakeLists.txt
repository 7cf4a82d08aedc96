cohort_add_library(console_app
  LAYER console_app
  SOURCES
    local_line.cpp
    recorder.cpp
    start_window.cpp
    tour.cpp
  DEPS console_bridge console_pages console_models base config)

cohort_add_executable(cohort-console
  LAYER console_app
  SOURCES
    log_mode.cpp
    main.cpp
    options.cpp
    ../demo/demo.qrc
  DEPS console_app config log_files
  EXTERNAL CLI11::CLI11)
set_target_properties(cohort-console PROPERTIES AUTORCC ON)
target_compile_definitions(cohort-console PRIVATE COHORT_VERSION="${PROJECT_VERSION}")
