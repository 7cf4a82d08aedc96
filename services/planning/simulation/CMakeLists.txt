# Queues and dispatch decisions of a simulated fab.
cohort_add_library(dispatcher LAYER services HOT
  SOURCES dispatcher/batch_decisions.cpp dispatcher/changeovers.cpp dispatcher/changeovers.h dispatcher/dispatcher.cpp dispatcher/dispatcher.h dispatcher/dispatcher_days.cpp dispatcher/dispatcher_order.cpp dispatcher/plant_constraints.h dispatcher/tool_views.h
  DEPS base dispatch_rules)

cohort_add_library(simulation LAYER services HOT
  SOURCES crews.h cycle_time_histogram.cpp cycle_time_histogram.h draws.h engine.cpp engine.h engine_downtime.cpp engine_result.cpp engine_script.cpp plant_script.h engine_setup.cpp engine_shifts.cpp event_queue.h fab_lots.cpp fab_lots.h lot_ledger.h release_streams.h result.h step_plan.cpp step_plan.h summary.cpp summary.h tool_activity.h
  DEPS base dispatch_rules dispatcher
  EXTERNAL fmt::fmt)

# Inlining the small functions on the event path saves about 10 %, and dropping bounds and stack checks another 10 %.
# The checks stay on in code that reads files or runs in a live plant, and in the other presets.
if(NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  add_library(cohort_quick_events INTERFACE)
  target_compile_options(cohort_quick_events INTERFACE -O3 "$<IF:$<CXX_COMPILER_ID:GNU>,-finline-limit=1000,SHELL:-mllvm -inline-threshold=1000>"
    -U_GLIBCXX_ASSERTIONS -fno-stack-protector -fomit-frame-pointer)
  foreach(target cohort_dispatcher cohort_simulation)
    # Link the options as a library so that they come after those of cohort_options.
    target_link_libraries(${target} PRIVATE "$<$<CONFIG:RelWithDebInfo>:cohort_quick_events>")
    set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # They are built with the checks.
  endforeach()
endif()

# What-if scenarios, and the interpretation of their runs.
cohort_add_library(simulation_study LAYER services COLD
  SOURCES study/next_tool.cpp study/next_tool.h study/operating_curve.cpp study/operating_curve.h study/outcome.cpp study/outcome.h
    study/scenario.cpp study/scenario.h study/wip_trend.cpp study/wip_trend.h
  DEPS base dispatch_rules simulation
  EXTERNAL fmt::fmt)

# Tables and conclusions for the terminal, and the HTML report.
cohort_add_library(simulation_report LAYER services COLD
  SOURCES report/chart.cpp report/chart.h report/conclusions.cpp report/conclusions.h report/figures.cpp report/figures.h
    report/page.cpp report/page.h report/result_tables.cpp report/result_tables.h
  DEPS base dispatch_rules simulation simulation_study
  EXTERNAL fmt::fmt)

add_subdirectory(config)
add_subdirectory(tables)
add_subdirectory(sheets)
