# Reads and writes the [simulation] table of a plant file, and converts such a model to a live plant.
cohort_add_library(simulation_config LAYER simulation_config COLD
  SOURCES fab_fields.h fab_reader.cpp fab_reader.h fab_writer.cpp fab_writer.h only_simulated.cpp only_simulated.h
          CUT live_lots.cpp live_lots.h live_model.cpp live_model.h live_plant_writer.cpp live_plant_writer.h time_text.h
  DEPS base config dispatch_rules fab_config plant_model
  EXTERNAL fmt::fmt)
