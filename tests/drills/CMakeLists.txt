# Ways to hurt a running plant, each with what must hold afterwards (tests/README.md).
cohort_add_executable(cohort-drills LAYER drills COLD
  SOURCES bench.cpp bench.h disk_drills.cpp drill.h equipment_drills.cpp large_book.h main.cpp
    CUT network_drills.cpp fake_clock.cpp fake_clock.h small_disks.cpp small_disks.h own_network.cpp own_network.h plant_drills.cpp service_drills.cpp
    stored_books.cpp stored_books.h CUT tool_drills.cpp wafer_logs.cpp wafer_logs.h
  DEPS plant_driver scheduling dispatch store_sqlite stations_config
  EXTERNAL CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json)
add_dependencies(cohort-drills cohort-plant cohort-secs cohort-false-clock)
# Two parts beside each other, and nothing else: their plants wait most of the time.
function(add_drill_test name)
  add_test(NAME ${name} COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/side_by_side
    ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/cohort-drills --project ${PROJECT_SOURCE_DIR}
    --programs ${CMAKE_RUNTIME_OUTPUT_DIRECTORY} --directory ${PROJECT_BINARY_DIR}/drills ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS "lab;plants" TIMEOUT 1200 PROCESSORS 2 RUN_SERIAL ON)
endfunction()
# One drill of each kind: service, station, plant, network, disk and third-party tool.
add_drill_test(drills_sample coordinator-after-start station-forgets power-off partition full-disks tool-forgets-job)
add_drill_test(drills)
cohort_move_to_second_tier(drills drills)
