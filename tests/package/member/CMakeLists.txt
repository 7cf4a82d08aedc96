# A program that uses Cohort through FetchContent, add_subdirectory or find_package (docs/guide/first-steps.md).
cmake_minimum_required(VERSION 4.4)
project(member CXX)

if(FROM STREQUAL "git")
  include(FetchContent)
  FetchContent_Declare(cohort GIT_REPOSITORY ${COHORT_URL} GIT_TAG ${COHORT_COMMIT})
  FetchContent_MakeAvailable(cohort)
elseif(FROM STREQUAL "folder")
  add_subdirectory(${COHORT_FOLDER} _deps/cohort-build)
else()
  find_package(cohort 0.1 REQUIRED COMPONENTS client_adapters)
endif()

add_executable(member main.cpp)
target_link_libraries(member PRIVATE cohort::client_adapters)
