# A linker takes a template's code from the first file that has it. Tests are not optimised, so the libraries come first: then a
# test runs the code that is shipped, up to four times as fast. Only mold is content with that order.
if(CMAKE_EXE_LINKER_FLAGS MATCHES "mold")
  string(REPLACE "<OBJECTS>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
  string(APPEND CMAKE_CXX_LINK_EXECUTABLE " <OBJECTS>")
endif()

# What the tests of a folder are linked with to be one program (cmake/Tests.cmake).
add_library(cohort_test_program STATIC program/main.cpp program/test_program.h)
target_include_directories(cohort_test_program PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(cohort_test_program PRIVATE Qt6::Test fmt::fmt cohort_options cohort_test_options)
cohort_add_precompiled(sim_test Qt6::Test cohort_test_options)
cohort_add_precompiled(test WITH_CODE Qt6::Test Boost::headers cohort_test_options)
cohort_add_precompiled(plant_test WITH_CODE Qt6::Test Boost::headers cohort_test_options)
cohort_add_precompiled(window_test WITH_CODE Qt6::Widgets Qt6::Test cohort_test_options)

# Each folder of tests has its own list. Those of the platform have its name as a second label: tests/run begins
# with them.
set(COHORT_PLATFORM_TESTS ON)
foreach(folder base config wire core task store net client client_adapters tools daemon sim)
  add_subdirectory(unit/${folder})
endforeach()
set(COHORT_PLATFORM_TESTS OFF)
foreach(folder secs hsms gem deploy dispatch simulation services gateways stations reconcile aggregate table_files clock
        sensor_codec sensors history charts cli)
  add_subdirectory(unit/${folder})
endforeach()
foreach(folder soak console sim plant_sim scenarios tidy lab drills deploy fuzz bench peers package release guides setup lint report usability)
  add_subdirectory(${folder})
endforeach()

# The programs that scripts and other plain add_test() commands run, by label.
cohort_label_needs(bench cohort-bench cohort-dispatch-bench cohort-secs-bench cohort-trace-bench)
cohort_label_needs(examples typed-programs)
cohort_label_needs(faults cohort-lab)
cohort_label_needs(fuzz cohort-fuzz-replay)
cohort_label_needs(lab cohort-lab cohort-drills)
cohort_label_needs(peers cohort-plant-first cohort cohort-secs influxql_peer table_sample)
cohort_label_needs(plants cohort-drills)
cohort_label_needs(sim cohort-sim cohort-plant-sim)
if(NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  cohort_label_needs(extended host-programs typed-programs)
  cohort_label_needs(hosts host-programs)
  cohort_label_needs(package host-programs)
  cohort_label_needs(release host-programs cohort-false-clock scheduling-log)
endif()
