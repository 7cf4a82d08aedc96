cohort_add_library(planning LAYER services
  SOURCES agenda.h forecast.cpp forecast.h backtest.cpp backtest.h book_forecast.cpp forecast_methods.h offline_plant.cpp offline_plant.h
    omissions.cpp plant_cut.cpp simulated_operators.cpp simulated_operators.h
    CUT engine/engine_forecast.cpp engine/forecast_fab.cpp engine/forecast_fab.h engine/lot_script.cpp engine/lot_script.h
    engine/tool_states.cpp engine/tool_states.h engine/upstream_lots.h engine/vehicle_positions.cpp engine/vehicle_positions.h
  DEPS base tools stations dispatch transport_blocks dispatch_rules plant_fab simulation
  EXTERNAL fmt::fmt)
