# A linker takes a template's code from the first file that has it. Tests are not optimised, so the libraries come first: then a
# test runs the code that is shipped, up to four times as fast. Only mold is content with that order.
if(COHORT_MOLD)
  string(REPLACE "<OBJECTS>" "" CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
  string(APPEND CMAKE_CXX_LINK_EXECUTABLE " <OBJECTS>")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
  # The QTRY macros of Debian 13's Qt narrow their timeout, and GCC reports that at each use.
  target_compile_options(cohort_test_options INTERFACE -Wno-conversion)
endif()

add_library(cohort_test_paths STATIC program/paths.cpp program/paths.h)
target_include_directories(cohort_test_paths PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_compile_definitions(cohort_test_paths PRIVATE COHORT_SOURCE_DIR="${PROJECT_SOURCE_DIR}" COHORT_BUILD_DIR="${PROJECT_BINARY_DIR}")
target_link_libraries(cohort_test_paths PRIVATE cohort_options)

# What the tests of a folder are linked with to be one program (cmake/Tests.cmake).
add_library(cohort_test_program STATIC program/main.cpp program/test_program.h)
target_include_directories(cohort_test_program PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(cohort_test_program PRIVATE Qt6::Test fmt::fmt cohort_options cohort_test_options)
# Tests are never optimized, so their headers extend the product's only where that is not optimized either.
function(add_test_precompiled kind parent)
  if(NOT COHORT_QUICK)
    set(parent)
  endif()
  cohort_add_precompiled(${kind} EXTENDS ${parent} ${ARGN} Qt6::Test cohort_test_options)
endfunction()
add_test_precompiled(test common WITH_CODE Boost::headers)
add_test_precompiled(plant_test services WITH_CODE Boost::headers)
# The console's headers are precompiled with QT_NO_CAST_FROM_ASCII, which does not apply to tests.
add_test_precompiled(window_test services WITH_CODE Qt6::Widgets)

# tests/run runs the tests with the label sim at idle priority, so even a short one may wait for minutes.
set(COHORT_SIM_TIMEOUT 1800)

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
cohort_label_needs(bench cohort-agreement-bench cohort-bench cohort-dispatch-bench cohort-secs-bench cohort-trace-bench)
cohort_label_needs(drills cohort-drills)
cohort_label_needs(examples typed-programs)
cohort_label_needs(faults cohort-lab)
cohort_label_needs(fuzz cohort-fuzz-replay)
cohort_label_needs(lab cohort-drills cohort-logs cohort-models cohort-sim)
cohort_label_needs(peers cohort-plant-first cohort cohort-secs influxql_peer table_sample)
cohort_label_needs(plants cohort-drills)
cohort_label_needs(plant-mutants cohort-plant-sim)
cohort_label_needs(plant-seeds cohort-plant-sim)
cohort_label_needs(seeds cohort-sim)
cohort_label_needs(sim cohort-sim cohort-plant-sim)
cohort_label_needs(tutorial tst_guide tst_twenty_questions)
if(NOT COHORT_SANITIZE AND NOT COHORT_COVERAGE)
  cohort_label_needs(extended host-programs typed-programs)
  cohort_label_needs(hosts host-programs cohort-history-bench)
  cohort_label_needs(package host-programs)
  cohort_label_needs(release host-programs cohort-false-clock scheduling-log)
  cohort_label_needs(first-tier console-tests first-guide-programs fuzz-tests hosts-tests lab-tests release-tests sim-tests tidy-tests unit-tests)
  cohort_label_needs(slow first-tier-tests)
endif()
