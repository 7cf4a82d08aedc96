foreach(name core client tools)
  cohort_add_instrumented(${name})
endforeach()

add_subdirectory(checkers)
cohort_add_library(sim LAYER sim HOT
  SOURCES
    action.cpp action.h active_faults.cpp active_faults.h actor.h client_port.cpp client_port.h clock.h crowd.cpp crowd.h decide.h digest.h disk.cpp disk.h
    durable_watch.cpp durable_watch.h
    event_queue.h faults.cpp faults.h frame_kind.cpp frame_kind.h history_tap.cpp history_tap.h host_faults.cpp compound_faults.cpp host_faults.h link_faults.cpp link_faults.h
    bounds.cpp bounds.h lease_watch.cpp lease_watch.h ledger.cpp ledger.h nemesis.cpp nemesis.h
    network.cpp network.h options.cpp options.h partitions.cpp partitions.h phases.cpp phases.h rare_paths.cpp rare_paths.h remaining_quorum.cpp remaining_quorum.h run.cpp run.h
    site.cpp site_operators.cpp site.h
    toolkit/action_part.cpp toolkit/board_part.cpp toolkit/configuration_part.cpp hold_watch.cpp hold_watch.h toolkit/gate_part.cpp toolkit/log_part.cpp toolkit/logged_member.cpp toolkit/logged_member.h toolkit/transaction_part.cpp place_watch.cpp place_watch.h restart_watch.cpp restart_watch.h toolkit/news_part.cpp test_plant.cpp test_plant.h turns.cpp turns.h
    toolkit/schedule_part.cpp toolkit/semaphore_part.cpp sim_devices.cpp sim_devices.h toolkit/tool_part.h toolkit/tool_parts.cpp
    toolkit/tool_worker.cpp toolkit/under_way.h victims.cpp victims.h worker.cpp worker.h workload.cpp workload.h world.cpp world.h
  DEPS base wire task core_instrumented client_instrumented tools_instrumented sim_checkers
  EXTERNAL fmt::fmt)
cohort_add_library(sim_scenario LAYER sim
  SOURCES
    scenario/conditions.cpp scenario/freeze.cpp scenario/freeze.h scenario/observer.cpp scenario/observer.h scenario/parse.h
    scenario/parse_action.cpp scenario/parse_condition.cpp scenario/parse_scenario.cpp
    scenario/player.cpp scenario/player.h scenario/scenario.h scenario/script_client.cpp
    scenario/script_client.h scenario/shrink.cpp scenario/shrink.h scenario/triggers.cpp scenario/words.cpp scenario/words.h
  DEPS sim
  EXTERNAL fmt::fmt)
cohort_add_library(sim_explore LAYER sim
  SOURCES explore/arena.cpp explore/arena.h explore/cold_start.cpp explore/cold_start.h explore/explorer.cpp explore/explorer.h explore/shared_search.cpp explore/shared_search.h explore/small_plant.cpp explore/small_plant.h explore/small_plant_state.cpp
  DEPS sim
  EXTERNAL fmt::fmt)
if(NOT COHORT_LIBRARY_ONLY)
  add_subdirectory(app)
endif()
