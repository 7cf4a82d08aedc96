# A project that was written for release 0.4.
cmake_minimum_required(VERSION 3.25)
project(built_on_1b73a661 CXX)

find_package(cohort 0.4 REQUIRED COMPONENTS base wire task store client client_adapters config log tools core net store_sqlite daemon sim)

# Compiles only as long as every public declaration can be used as in the release.
add_library(calls OBJECT calls.cpp)
target_link_libraries(calls PRIVATE cohort::tools cohort::client_adapters cohort::daemon)
