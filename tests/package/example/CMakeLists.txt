# A project of your own: a service on Cohort, its program, and its test on a simulated plant.
cmake_minimum_required(VERSION 4.4)
project(greeting CXX)

find_package(cohort 0.1 REQUIRED)

add_executable(greeting main.cpp greeting.cpp greeting.h)
target_link_libraries(greeting PRIVATE cohort::tools cohort::client_adapters)

# cohort::sim has the client library and the tools in it: a test links nothing else of Cohort.
enable_testing()
add_executable(greeting-test greeting_test.cpp greeting.cpp greeting.h)
target_link_libraries(greeting-test PRIVATE cohort::sim)
add_test(NAME greeting COMMAND greeting-test)
