# The driver behind deploy/demo.
cohort_add_library(deploy_driver LAYER deploy_driver COLD
  SOURCES child_process.cpp child_process.h interrupt.cpp interrupt.h ports.cpp ports.h
    run_directory.cpp run_directory.h CUT run_record.cpp run_record.h options.cpp options.h
    station_audit.cpp station_audit.h terminal.cpp terminal.h
    CUT text_report.cpp text_report.h
  DEPS base config stations stations_config
  EXTERNAL CLI11::CLI11 fmt::fmt)

# Runs a plant as child processes, injects failures and checks the results.
cohort_add_library(plant_driver LAYER deploy_driver COLD
  SOURCES afterwards.cpp afterwards.h disturbances.cpp disturbances.h CUT observer.cpp observer.h
    plant_runner.cpp plant_runner.h startup.cpp startup.h
  DEPS deploy_driver client_adapters tools services_protocols planning
  EXTERNAL fmt::fmt)
cohort_add_executable(cohort-demo LAYER deploy_driver COLD
  SOURCES main.cpp preflight.cpp preflight.h script.cpp script.h
  DEPS plant_driver)
