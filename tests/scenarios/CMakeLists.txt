# Every folder of scenarios is one test (platform/sim/scenario.md).
foreach(folder field design cts jgroups etcd disks regress)
  file(GLOB scenarios CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR}
    ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/*.txt)
  if(scenarios)
    add_test(NAME scenarios_${folder} COMMAND cohort-sim scenario ${scenarios}
      WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR})
    set_tests_properties(scenarios_${folder} PROPERTIES LABELS sim TIMEOUT ${COHORT_SIM_TIMEOUT})
  else()
    message(FATAL_ERROR "tests/scenarios/${folder} contains no scenarios")
  endif()
endforeach()

# Deliberate bugs that few seeds find. The named scenario must switch the bug on.
set(registry ${PROJECT_SOURCE_DIR}/tests/sim/mutants.tsv)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${registry})
file(STRINGS ${registry} rows REGEX "^[a-z_]+ .* scenario ")
foreach(row IN LISTS rows)
  string(REGEX MATCH "^([a-z_]+) +([A-Z0-9]+) +scenario +(.+)$" found "${row}")
  set(line "mutant ${CMAKE_MATCH_1} violates ${CMAKE_MATCH_2}")
  file(STRINGS ${CMAKE_CURRENT_SOURCE_DIR}/${CMAKE_MATCH_3} told REGEX "^${line}$")
  if(NOT told)
    message(FATAL_ERROR "${registry}: ${CMAKE_MATCH_3} does not say '${line}'")
  endif()
endforeach()
