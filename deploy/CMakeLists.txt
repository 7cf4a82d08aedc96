add_subdirectory(driver)

# `cohort` finds its scripts at the same relative path as in a package.
file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/share/cohort)
file(CREATE_LINK ${CMAKE_CURRENT_SOURCE_DIR} ${PROJECT_BINARY_DIR}/share/cohort/deploy SYMBOLIC)

# The programs that each first use needs (cmake/README.md).
function(add_program_group name)
  add_custom_target(${name})
  add_dependencies(${name} ${ARGN})
endfunction()
add_program_group(cohort-services cohortd cohort-alarms cohort-clock cohort-emulsion cohort-news cohort-operators
  cohort-processing cohort-recorder cohort-remote-execution cohort-scheduling cohort-sensors cohort-transport)
add_program_group(cohort-gateways cohort-alarm-notification cohort-history-forwarding cohort-history-gateway cohort-mes-gateway
  cohort-mqtt-gateway cohort-workstation-gateway)
add_program_group(cohort-line cohort-services cohort-charts cohort-terminal-gateway cohort)
# deploy/demo starts its lots after cohort-minifab, or after cohort-plant-first if the user names a plant.
add_program_group(cohort-minifab cohort-services cohort-station cohort-demo)
add_program_group(cohort-plant-first cohort-minifab cohort-charts cohort-terminal-gateway)
add_program_group(cohort-plant-tools cohort-check cohort-console)
add_program_group(cohort-plant cohort-plant-first cohort-plant-tools cohort-gateways cohort cohort-plan)
