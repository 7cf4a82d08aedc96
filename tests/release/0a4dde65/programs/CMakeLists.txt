# A project that was written for release 0.2, whose packages had the version number 0.1.0.
cmake_minimum_required(VERSION 3.25)
project(built_on_0a4dde65 CXX)

find_package(cohort 0.1 REQUIRED COMPONENTS base wire task store client client_adapters config log tools core net store_sqlite daemon sim)

# Compiles only as long as every public declaration can be used as in the release.
add_library(calls OBJECT calls.cpp)
target_link_libraries(calls PRIVATE cohort::tools cohort::client_adapters cohort::daemon)
