# The whole-plant simulator (docs/plant-simulator.md).
cohort_add_library(plant_sim LAYER plant_sim COLD
  SOURCES cluster.cpp cluster.h context.h floor.cpp floor.h host_files.cpp host_files.h programs.cpp tool_link.cpp tool_link.h
    CUT commands.cpp commands.h models.cpp models.h random.h scenario.cpp scenario.h
    CUT command_judge.cpp command_judge.h judge.cpp judge.h promises.cpp promises.h wafer_judge.cpp wafer_judge.h
    CUT faults.cpp faults.h people.cpp people.h responder.cpp responder.h run.cpp run.h
    CUT campaign.cpp campaign.h mes_client.cpp mes_client.h
  DEPS sim store stations sensors dispatch scheduling station_service alarms_service remote_execution mes_gateway news_service operators_service
  EXTERNAL fmt::fmt nlohmann_json::nlohmann_json)
cohort_add_executable(cohort-plant-sim LAYER plant_sim COLD SOURCES main.cpp DEPS config plant_sim EXTERNAL CLI11::CLI11)

cohort_add_test(tst_plant_scenario LABEL unit ALONE SOURCES tst_plant_scenario.cpp DEPS plant_sim)

# Each of these scenarios shows a fault of release 0.2. Its first line names the checker that must report it.
file(GLOB scenarios CONFIGURE_DEPENDS release-0.2/*.scenario)
foreach(scenario IN LISTS scenarios)
  get_filename_component(name ${scenario} NAME_WE)
  file(STRINGS ${scenario} first_line LIMIT_COUNT 1)
  string(REGEX MATCH "[a-z-]+:" checker "${first_line}")
  add_test(NAME plant_sim_finds_${name} COMMAND cohort-plant-sim replay --level 3 ${scenario})
  set_tests_properties(plant_sim_finds_${name} PROPERTIES LABELS sim TIMEOUT 120 PASS_REGULAR_EXPRESSION "failed: ${checker}")
endforeach()

# These seeds meet none of those faults, so the judge must accept them. Seed 75 runs twice.
foreach(seed 14 17 18 20 24 26 43 47 52 57 59 72 74 75)
  add_test(NAME plant_sim_seed_${seed} COMMAND cohort-plant-sim run --seed ${seed} --count 1)
  set_tests_properties(plant_sim_seed_${seed} PROPERTIES LABELS sim TIMEOUT 120)
endforeach()
