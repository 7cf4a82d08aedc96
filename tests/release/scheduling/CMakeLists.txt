cohort_unite(sources scheduling-log level4_commands.cpp main.cpp workload.cpp workload.h)
add_executable(scheduling-log ${sources})
target_include_directories(scheduling-log PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(scheduling-log PRIVATE cohort_dispatch cohort_stations_config Boost::headers fmt::fmt cohort_options cohort_test_options)
