# The whole-plant simulator (tests/plant_sim/README.md).
# In dependency order, so that each library links the instrumented versions of the earlier ones.
cohort_add_instrumented(dispatch COLD HOT)  # Unoptimized, the plant book is seven times slower.
set(libraries service_member station_service scheduling alarms_service charts_service recorder_service remote_execution mes_gateway tool_evidence tool_host)
foreach(name IN LISTS libraries)
  cohort_add_instrumented(${name} COLD)
endforeach()
list(PREPEND libraries dispatch)
list(TRANSFORM libraries APPEND _instrumented)
cohort_add_library(plant_sim LAYER plant_sim COLD
  SOURCES cluster.cpp cluster.h context.h floor.cpp floor.h host_files.cpp host_files.h programs.cpp tool_link.cpp tool_link.h
    CUT calendars.cpp calendars.h commands.cpp commands.h models.cpp models.h random.h scenario.cpp scenario.h
    CUT command_judge.cpp command_judge.h judge.cpp judge.h promises.cpp promises.h approval_judge.h
        order_judge.cpp order_judge.h figure_judge.cpp figure_judge.h
    CUT process_judge.cpp process_judge.h tracked_wafer.h wafer_judge.cpp wafer_judge.h wafer_state.cpp wafer_state.h
        queue_time_judge.cpp queue_time_judge.h
    CUT faults.cpp faults.h people.cpp people.h responder.cpp responder.h run.cpp run.h
    CUT campaign.cpp campaign.h mes_client.cpp mes_client.h tool_access.cpp
    CUT history_judge.cpp history_judge.h litho_flow.cpp litho_flow.h scripts.cpp scripts.h users.cpp users.h
    CUT chart_judge.cpp chart_judge.h chart_wait_judge.cpp chart_wait_judge.h record_judge.cpp record_judge.h
    CUT dedications.h route_position.cpp route_position.h rule_generator.cpp rule_generator.h
        tool_judge.cpp tool_judge.h
    CUT reroute_judge.cpp reroute_judge.h trace_judge.cpp trace_judge.h authorization_judge.cpp authorization_judge.h
    CUT manual_line.cpp manual_line.h operator_mistakes.cpp tool_operators.cpp tool_operators.h travelers.cpp
    CUT clock_faults.cpp dialect_faults.cpp session_faults.cpp evidence_judge.cpp evidence_judge.h
    CUT dialects/dialect.cpp dialects/dialect.h dialects/dialect_requests.cpp dialects/dialect_tool.cpp dialects/dialect_tool.h
        dialects/dialect_tools.cpp dialects/dialect_tools.h dialects/gem_port.cpp dialects/gem_port.h dialects/gem_session.cpp dialects/network.cpp dialects/network.h
    CUT sheets/expected_lot.cpp sheets/expected_lot.h sheets/flows.cpp sheets/flows.h sheets/sheet_line.cpp sheets/sheet_line.h
        sheets/sheet_operators.cpp
  DEPS sim ${libraries} plant_sheets store stations sensors news_service operators_service secs hsms hsms_adapters stations_config
  EXTERNAL fmt::fmt nlohmann_json::nlohmann_json)
cohort_add_executable(cohort-plant-sim LAYER plant_sim COLD SOURCES main.cpp DEPS config plant_sim EXTERNAL CLI11::CLI11)

cohort_add_test(tst_plant_scenario LABEL unit SOURCES tst_plant_scenario.cpp DEPS plant_sim)

# Each scenario in `folder` shows a fault of the release with `level`. Its first line names the checker that must report it.
function(add_release_scenarios folder level)
  file(GLOB scenarios CONFIGURE_DEPENDS ${folder}/*.scenario)
  foreach(scenario IN LISTS scenarios)
    get_filename_component(name ${scenario} NAME_WE)
    file(STRINGS ${scenario} first_line LIMIT_COUNT 1)
    string(REGEX MATCH "[a-z-]+:" checker "${first_line}")
    add_test(NAME plant_sim_finds_${name} COMMAND cohort-plant-sim replay --level ${level} ${scenario})
    set_tests_properties(plant_sim_finds_${name} PROPERTIES LABELS sim TIMEOUT ${COHORT_SIM_TIMEOUT} PASS_REGULAR_EXPRESSION "failed: ${checker}")
    cohort_move_to_second_tier(plant-mutants plant_sim_finds_${name})  # Like a mutant, it tests a checker.
    if(ARGN STREQUAL "ALSO_FIXED")
      add_test(NAME plant_sim_fixed_${name} COMMAND cohort-plant-sim replay ${scenario})
      set_tests_properties(plant_sim_fixed_${name} PROPERTIES LABELS sim TIMEOUT ${COHORT_SIM_TIMEOUT})
    endif()
  endforeach()
endfunction()
add_release_scenarios(release-0.2 3)
add_release_scenarios(release-0.3 4 ALSO_FIXED)

# Each scenario in `valid` shows correct behaviour that a checker could mistake for a fault.
file(GLOB valid_scenarios CONFIGURE_DEPENDS valid/*.scenario)
foreach(scenario IN LISTS valid_scenarios)
  get_filename_component(name ${scenario} NAME_WE)
  add_test(NAME plant_sim_accepts_${name} COMMAND cohort-plant-sim replay ${scenario})
  set_tests_properties(plant_sim_accepts_${name} PROPERTIES LABELS sim TIMEOUT ${COHORT_SIM_TIMEOUT})
endforeach()

add_test(NAME plant_sim_seeds COMMAND cohort-plant-sim run --count 150 --keep-going --coverage)
add_test(NAME plant_sim_dialects COMMAND cohort-plant-sim run --with dialects --count 30 --keep-going --coverage)
add_test(NAME plant_sim_sessions COMMAND cohort-plant-sim run --with panel-offline converter-restart --count 6 --keep-going)
add_test(NAME plant_sim_charts COMMAND cohort-plant-sim run --with charts --count 10 --keep-going)
add_test(NAME plant_sim_records COMMAND cohort-plant-sim run --with records --count 10 --keep-going)
add_test(NAME plant_sim_rules COMMAND cohort-plant-sim run --seed 5000001 --count 20 --keep-going --coverage)
add_test(NAME plant_sim_litho COMMAND cohort-plant-sim run --seed 6000001 --count 10 --keep-going --coverage)
add_test(NAME plant_sim_batched COMMAND cohort-plant-sim run --with batched-updates --count 10 --keep-going)
add_test(NAME plant_sim_upgrades COMMAND cohort-plant-sim run --with upgrade --seed 5300001 --count 8 --keep-going)
add_test(NAME plant_sim_manual COMMAND cohort-plant-sim run --seed 20000001 --count 12 --keep-going --coverage)
add_test(NAME plant_sim_wafers COMMAND cohort-plant-sim run --with wafer-faults --seed 31000001 --count 6 --keep-going)
add_test(NAME plant_sim_tool_access COMMAND cohort-plant-sim run --seed 30000001 --count 4 --with dialects abort-job --keep-going)
add_test(NAME plant_sim_editions COMMAND cohort-plant-sim run --seed 50000001 --count 12 --keep-going)
add_test(NAME plant_sim_mixed COMMAND cohort-plant-sim run --seed 50500009 --count 8 --keep-going)
add_test(NAME plant_sim_one_host COMMAND cohort-plant-sim run --seed 60000009 --count 12 --keep-going)
add_test(NAME plant_sim_sheets COMMAND cohort-plant-sim run --with sheets --count 150 --keep-going --coverage)
add_test(NAME plant_sim_corrections COMMAND cohort-plant-sim run --with correct --count 12 --keep-going)
add_test(NAME plant_sim_calendars COMMAND cohort-plant-sim run --with calendar --count 12 --keep-going)
set(seed_tests calendars corrections one_host mixed editions wafers sessions manual tool_access seeds upgrades batched rules litho dialects charts records)
list(TRANSFORM seed_tests PREPEND plant_sim_)
# Seeds from 60,500,001 draw from all features (scenario.h).
add_test(NAME plant_sim_sample COMMAND cohort-plant-sim run --seed 60500001 --count 8 --keep-going)
set_tests_properties(${seed_tests} plant_sim_sample plant_sim_sheets PROPERTIES LABELS sim TIMEOUT ${COHORT_SIM_TIMEOUT} PROCESSORS 2)
cohort_move_to_second_tier(plant-seeds ${seed_tests})

# A mutant's seed, scenario or unit test must pass without the mutant, and fail with it.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS mutants.tsv)
file(STRINGS mutants.tsv rows REGEX "^[^#]")
set(mutant_names "")
foreach(row IN LISTS rows)
  string(REGEX MATCH "^[^\t]*" mutant "${row}")
  string(APPEND mutant_names "\"${mutant}\",")
  if(row MATCHES "^[^\t]+\t(tst_[a-z0-9_]+)\t([A-Za-z0-9_]+)$")
    cohort_add_unit_mutant(${mutant} ${CMAKE_MATCH_1} FUNCTION ${CMAKE_MATCH_2} DEPS ${libraries})
  elseif(row MATCHES "^[^\t]+\t([0-9]+|scenario)\t([a-z][a-z-]*)(\t|$)")
    set(checker ${CMAKE_MATCH_2})
    set(input --seed=${CMAKE_MATCH_1})
    if(CMAKE_MATCH_1 STREQUAL "scenario")
      set(input ${CMAKE_CURRENT_SOURCE_DIR}/mutants/${mutant}.scenario)
    endif()
    add_test(NAME plant_sim_mutant_${mutant}_${checker}
      COMMAND cohort-plant-sim detect ${input} --mutant ${mutant} --checker ${checker})
    set_tests_properties(plant_sim_mutant_${mutant}_${checker} PROPERTIES LABELS sim TIMEOUT ${COHORT_SIM_TIMEOUT})
    cohort_move_to_second_tier(plant-mutants plant_sim_mutant_${mutant}_${checker})
  else()
    # A failing test, not a configuration error, because finding a seed needs a simulator that builds.
    add_test(NAME mutant_${mutant}_is_unchecked
      COMMAND sh -c "echo 'tests/plant_sim/mutants.tsv: ${mutant} has no seed, scenario or unit test' && false")
    set_tests_properties(mutant_${mutant}_is_unchecked PROPERTIES LABELS tidy)
  endif()
endforeach()
target_compile_definitions(cohort-plant-sim PRIVATE "COHORT_PLANT_MUTANTS=${mutant_names}")
