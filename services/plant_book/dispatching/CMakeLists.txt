# Dispatch rules and their fab model, shared by the live plant and the simulation.
cohort_add_library(dispatch_rules LAYER services
  SOURCES choice.h indices.cpp indices.h learned_wait.h lot_queue.h route_occupancy.cpp route_occupancy.h queue_time_gate.cpp queue_time_gate.h
    admission.cpp admission.h fab.cpp fab.h fab_calendar.h fab_faults.h loads.cpp loads.h lookahead.cpp lookahead.h rule.cpp rule.h
    lot_starts.cpp lot_starts.h route_flow.cpp route_flow.h timetable.cpp timetable.h value.h
  DEPS base plant_model
  EXTERNAL fmt::fmt)

# Converts a plant model to the fab model.
cohort_add_library(plant_fab LAYER services
  SOURCES plant_fab.cpp plant_fab.h plant_setups.cpp plant_setups.h plant_route_rules.cpp plant_route_rules.h
    plant_omissions.cpp plant_omissions.h plant_transfers.cpp plant_transfers.h transfer_times.cpp transfer_times.h
  DEPS base dispatch_rules plant_model
  EXTERNAL fmt::fmt)
