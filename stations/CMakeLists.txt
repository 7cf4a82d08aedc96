add_subdirectory(model)
add_subdirectory(secs)
add_subdirectory(hsms)
add_subdirectory(secs1)
add_subdirectory(hsms/adapters)
add_subdirectory(gem)
cohort_add_library(stations LAYER stations
  SOURCES simulated/bake_plate.cpp simulated/bake_plate.h bake_trace.cpp bake_trace.h
          equipment.cpp equipment.h simulated/job_json.cpp simulated/job_json.h job_plan.cpp job_plan.h simulated/json_fields.cpp simulated/json_fields.h CUT simulated/job_controller.cpp simulated/job_controller.h simulated/machine.cpp simulated/machine.h simulated/machine_commands.cpp
          job_request.h job_results.cpp job_results.h wafer_outcome.h simulated/measurement_model.cpp simulated/measurement_model.h
          host/carrier_state.cpp host/carrier_state.h host/event_count.cpp host/event_count.h CUT host/job_messages.cpp host/job_messages.h host/job_scope.cpp host/job_scope.h
          host/parameters.cpp host/parameters.h host/recipe_body.cpp host/recipe_body.h host/recipe_format.cpp host/recipe_format.h
          host/refusal.cpp host/refusal.h host/samples.cpp host/samples.h
          host/tool_events.cpp host/tool_events.h host/tool_notes.cpp host/tool_notes.h host/tool_profile.cpp host/tool_profile.h host/transfers.cpp host/transfers.h
          host/identify.cpp host/identify.h host/discarded_data.cpp host/discarded_data.h
          manual_request.cpp manual_request.h message_log.cpp message_log.h
          CUT notation/item_path.cpp notation/item_path.h notation/sml_template.cpp notation/sml_template.h notation/step.cpp notation/step.h notation/tool_value.cpp notation/tool_value.h
          CUT simulated/memory_log.cpp simulated/memory_log.h simulated/sensor_model.cpp
          outage.h simulated/sensor_model.h simulated/fleet.cpp simulated/fleet.h station_words.cpp station_words.h transfer_ids.h simulated/transfer_words.cpp simulated/transfer_words.h simulated/upkeep.cpp simulated/upkeep.h simulated/wafer_handling.cpp simulated/wafer_handling.h
  DEPS base plant_model secs gem
  EXTERNAL fmt::fmt nlohmann_json::nlohmann_json ZLIB::ZLIB)
# A library of its own, so that the plant simulator can instrument it.
cohort_add_library(tool_evidence LAYER stations INSTRUMENTED
  SOURCES host/attribution.cpp host/attribution.h host/job_ledger.cpp host/job_ledger.h
          host/job_wafers.cpp host/job_wafers.h host/result_baseline.cpp host/result_baseline.h
          host/job_values.cpp host/job_values.h host/subscription.cpp host/subscription.h
  DEPS base secs gem stations
  EXTERNAL fmt::fmt)

add_subdirectory(config)
add_subdirectory(adapters)
add_subdirectory(integration)
add_subdirectory(app)
