cmake_minimum_required(VERSION 4.4)
project(cohort VERSION 0.5.0 DESCRIPTION "Control suite for semiconductor plants" LANGUAGES CXX)

# A project that has this one inside it (FetchContent, add_subdirectory) gets the platform's libraries,
# builds those that it links, and needs nothing that only the rest uses.
set(COHORT_IS_PART ON)
if(PROJECT_IS_TOP_LEVEL)
  set(COHORT_IS_PART OFF)
endif()
option(COHORT_LIBRARY_ONLY "Build only the platform's libraries: no Qt, services, console or tests" ${COHORT_IS_PART})
option(COHORT_WERROR "Treat warnings as errors" ${PROJECT_IS_TOP_LEVEL})
option(COHORT_MOLD "Link programs with mold" OFF)
set(COHORT_PRESET "" CACHE STRING "The name of the preset, which --version prints")
set(COHORT_SANITIZE "" CACHE STRING "Sanitizers, as for -fsanitize= (empty: none)")
option(COHORT_FUZZ "Build the fuzzers (needs COHORT_SANITIZE with fuzzer-no-link)" OFF)
option(COHORT_COVERAGE "Count which lines and branches are reached (tests/coverage/run)" OFF)

if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
  message(FATAL_ERROR "cohort: ${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}; use GCC 16 or later")
endif()

if(COHORT_MOLD)
  string(APPEND CMAKE_EXE_LINKER_FLAGS " -fuse-ld=mold")
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # Debian 13's mold cannot read the script through which GCC links libatomic. Cohort does not need that library.
    string(APPEND CMAKE_EXE_LINKER_FLAGS " -fno-link-libatomic")
  endif()
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # There are no modules, and scanning would preprocess every source twice.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_POSITION_INDEPENDENT_CODE ON)
set(CMAKE_SKIP_INSTALL_ALL_DEPENDENCY ON)  # who installs one part need not build the others
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR}/bin)
list(APPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/cmake)

# The installed libraries. cohort::sim includes instrumented builds of core, client and tools; tests link it instead of those.
set(COHORT_COMPONENTS base wire task store client client_adapters config log tools core net sqlite store_sqlite daemon
    core_instrumented client_instrumented tools_instrumented sim_checkers sim)

include(Warnings)
include(Optimize)
include(Unite)
include(Precompile)
include(Layers)
include(Instrument)

find_package(Boost 1.81 REQUIRED CONFIG)
find_package(Threads REQUIRED)
find_package(OpenSSL REQUIRED)
find_package(SQLite3 REQUIRED)
find_package(fmt REQUIRED)
find_package(spdlog REQUIRED)
find_package(tomlplusplus REQUIRED)
find_package(CLI11 REQUIRED)
cohort_add_precompiled(standard)
if(COHORT_QUICK)
  cohort_add_precompiled(hot HEADER standard cohort_hot_options)
endif()
if(NOT COHORT_IS_PART)  # a part has too few sources of these kinds
  cohort_add_precompiled(groups EXTENDS standard)
  cohort_add_precompiled(installed EXTENDS standard HEADER cli11 CLI11::CLI11)
  cohort_add_precompiled(installed_sockets EXTENDS standard HEADER asio Boost::headers)
endif()
if(COHORT_LIBRARY_ONLY)
  add_subdirectory(platform)
  if(PROJECT_IS_TOP_LEVEL)
    include(Development)
  endif()
  return()
endif()

enable_testing()
include(Tests)
find_package(nlohmann_json REQUIRED)
find_library(COHORT_ARGON2 argon2 REQUIRED)  # Debian's package has no file for CMake
find_library(COHORT_ZINT zint REQUIRED)  # Debian 12 has no usable file for CMake
find_package(absl REQUIRED)
find_package(CURL REQUIRED)
find_package(Protobuf REQUIRED)
find_package(ZLIB REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(systemd REQUIRED IMPORTED_TARGET libsystemd)
pkg_check_modules(mosquitto REQUIRED IMPORTED_TARGET libmosquitto)
pkg_check_modules(modbus REQUIRED IMPORTED_TARGET libmodbus)
pkg_check_modules(re2 REQUIRED IMPORTED_TARGET re2)
# It asks for -pthread, which means nothing with this C library, and no precompiled header fits such a source.
set_target_properties(PkgConfig::re2 PROPERTIES INTERFACE_COMPILE_OPTIONS "")
pkg_check_modules(pqxx REQUIRED IMPORTED_TARGET libpqxx)
# Debian's versions of these libraries include <ciso646>, which has a #warning.
set_property(TARGET absl::time PkgConfig::pqxx APPEND PROPERTY INTERFACE_COMPILE_OPTIONS $<$<CXX_COMPILER_ID:GNU>:-Wno-cpp>)
pkg_check_modules(zip REQUIRED IMPORTED_TARGET libzip)
pkg_check_modules(expat REQUIRED IMPORTED_TARGET expat)
pkg_check_modules(icu REQUIRED IMPORTED_TARGET icu-i18n icu-uc)
find_package(Qt6 6.4 REQUIRED COMPONENTS Core Gui Widgets Network Test)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5)
  # Functions deprecated after Qt 6.4 must stay in use while Debian 12 lacks their replacements.
  set_property(TARGET Qt6::Core APPEND PROPERTY INTERFACE_COMPILE_DEFINITIONS QT_WARN_DEPRECATED_UP_TO=0x060400)
endif()
# Qt would tell every test the folders of its sources and its build: then no clone of the repository
# could use what another one has compiled.
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)
# Qt Test's headers check QT_NETWORK_LIB, so GCC would reject their precompiled form in tests that use the network.
set_target_properties(Qt6::Network PROPERTIES INTERFACE_COMPILE_DEFINITIONS "")

cohort_add_precompiled(common WITH_CODE)
if(TARGET cohort_templates_common)  # Unoptimized programs would spend a quarter of their time in this code.
  target_link_libraries(cohort_templates_common PRIVATE cohort_hot_options)
endif()
cohort_add_precompiled(command_line WITH_CODE EXTENDS common HEADER cli11 CLI11::CLI11)
cohort_add_precompiled(plant_model WITH_CODE EXTENDS common)
cohort_add_precompiled(equipment WITH_CODE EXTENDS plant_model)
cohort_add_precompiled(sockets WITH_CODE EXTENDS equipment HEADER asio Boost::headers)
cohort_add_precompiled(services WITH_CODE EXTENDS equipment)
cohort_add_precompiled(program WITH_CODE EXTENDS services CLI11::CLI11)

add_subdirectory(platform)
add_subdirectory(sensors)
add_subdirectory(stations)
add_subdirectory(services)
add_subdirectory(sensors/app)
add_subdirectory(platform/examples)
add_subdirectory(console)
add_subdirectory(deploy)
if(NOT COHORT_SANITIZE)
  # The busy programs of a large plant would spend a fifth of their time in the C library's malloc. cohortd keeps that
  # allocator, because it is tuned for large messages (platform/base/heap_trim.h).
  find_library(COHORT_MIMALLOC mimalloc REQUIRED)
  foreach(program alarms emulsion news processing recorder scheduling sensors station transport)
    target_link_libraries(cohort-${program} PRIVATE ${COHORT_MIMALLOC})
  endforeach()
  include(Development)
  include(Package)
endif()
add_subdirectory(tests)
