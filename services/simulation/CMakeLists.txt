# Which lot goes next: for simulated fabs and for live ones.
cohort_add_library(dispatch_rules LAYER services
  SOURCES rules/indices.cpp rules/indices.h rules/learned_wait.h rules/lot_queue.h rules/passages.cpp rules/passages.h rules/queue_time_gate.cpp rules/queue_time_gate.h
    rules/admission.cpp rules/admission.h rules/fab.cpp rules/fab.h rules/fab_faults.h rules/loads.cpp rules/loads.h rules/outlook.cpp rules/outlook.h rules/rule.cpp rules/rule.h
    rules/timetable.cpp rules/timetable.h rules/value.h
  DEPS base
  EXTERNAL fmt::fmt)

# The queues of a simulated fab, in the order of those rules.
cohort_add_library(dispatcher LAYER services
  SOURCES rules/batch_decisions.cpp rules/changeovers.cpp rules/changeovers.h rules/dispatcher.cpp rules/dispatcher.h rules/dispatcher_days.cpp rules/dispatcher_order.cpp
  DEPS base dispatch_rules)

cohort_add_library(simulation LAYER services
  SOURCES crews.h draws.h engine.cpp engine.h engine_downs.cpp engine_result.cpp engine_setup.cpp event_queue.h fab_lots.cpp fab_lots.h lot_ledger.h release_streams.h result.h step_plan.cpp step_plan.h summary.cpp summary.h tool_diary.h
  DEPS base dispatch_rules dispatcher
  EXTERNAL fmt::fmt)

# An event passes through a dozen small functions: joined, they take a tenth less time. The checks of indices and
# stacks take another tenth; they stay in all that reads files or runs in a live plant, and in the other presets.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  add_library(cohort_quick_events INTERFACE)
  target_compile_options(cohort_quick_events INTERFACE -O3 "SHELL:-mllvm -inline-threshold=1000"
    -U_GLIBCXX_ASSERTIONS -fno-stack-protector -fomit-frame-pointer)
  foreach(target cohort_dispatcher cohort_simulation)
    # As a library, so that its options follow those of cohort_options.
    target_link_libraries(${target} PRIVATE "$<$<CONFIG:RelWithDebInfo>:cohort_quick_events>")
    set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # they have those checks
  endforeach()
endif()

# Fabs as other programs and people write them down.
cohort_add_library(fab_tables LAYER services
  SOURCES tables/folder.cpp tables/smt2020.cpp tables/smt2020.h tables/smt2020_downs.cpp
    tables/smt2020_downs.h tables/table.cpp tables/table.h
  DEPS base dispatch_rules
  EXTERNAL fmt::fmt)

# The plant of a plant file, as a fab.
cohort_add_library(plant_fab LAYER services
  SOURCES plant/plant_fab.cpp plant/plant_fab.h plant/plant_setups.cpp plant/plant_setups.h
  DEPS base dispatch_rules stations
  EXTERNAL fmt::fmt)

# What people read of a simulation.
cohort_add_library(simulation_report LAYER services
  SOURCES report/chart.cpp report/chart.h report/page.cpp report/page.h
  DEPS base simulation
  EXTERNAL fmt::fmt)

if(TARGET cohort_config)
  add_subdirectory(config)
endif()
if(TARGET cohort_table_files)
  add_subdirectory(sheets)
endif()
