# The house rules that a machine can check (CONTRIBUTING.md). tst_checks shows that each check can fail;
# tst_tree runs them over the project.
cohort_unite(checks cohort_tidy_checks
  check_console_text.cpp check_coroutines.cpp check_functions.cpp check_layers.cpp check_links.cpp check_listings.cpp
  check_messages.cpp check_paper_map.cpp check_references.cpp check_registers.cpp check_symbols.cpp
  check_text.cpp checks.h public_calls.cpp public_calls.h source_text.cpp source_text.h)
add_library(cohort_tidy_checks STATIC ${checks})
target_include_directories(cohort_tidy_checks PUBLIC ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(cohort_tidy_checks PRIVATE cohort_options)
cohort_use_precompiled(cohort_tidy_checks common)

cohort_add_test(tst_checks LABEL tidy SOURCES tst_checks.cpp DEPS tidy_checks)
cohort_add_test(tst_tree LABEL tidy SOURCES tst_tree.cpp DEPS tidy_checks)
add_dependencies(tst_tree cohort_core)

# Headers that no source file of the same name includes first are compiled alone. Nothing needs the result, so this
# is no part of the build: a test does it for the library's folders, `tests/soak/run lint` for all others.
function(cohort_compile_headers target)
  set(alone)
  foreach(folder IN LISTS ARGN)
    file(GLOB_RECURSE headers CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/${folder}/*.h)
    foreach(header IN LISTS headers)
      string(REGEX REPLACE "\\.h$" ".cpp" source ${header})
      if(NOT EXISTS ${PROJECT_SOURCE_DIR}/${source})
        string(REPLACE "/" "." name ${header})
        set(unit ${CMAKE_CURRENT_BINARY_DIR}/alone/${name}.cpp)
        file(CONFIGURE OUTPUT ${unit} CONTENT "#include \"${header}\"\n#include \"${header}\"\n" @ONLY)
        list(APPEND alone ${unit})
      endif()
    endforeach()
  endforeach()
  list(REMOVE_DUPLICATES alone)
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${alone})
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tests ${PROJECT_SOURCE_DIR}/cmake)
  target_link_libraries(${target} PRIVATE Qt6::Widgets Qt6::Test fmt::fmt PkgConfig::modbus cohort_options)
  target_compile_options(${target} PRIVATE -O0 -g0)
endfunction()
cohort_compile_headers(public_header_check platform/base platform/task platform/client platform/tools)
cohort_compile_headers(header_check platform services stations sensors console deploy tests cmake)
# These contain a pragma for clang. GCC ignores it in the build, where a precompiled header is a system header.
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/alone/cmake.precompiled.cli11.h.cpp
  ${CMAKE_CURRENT_BINARY_DIR}/alone/cmake.precompiled.program.h.cpp PROPERTIES COMPILE_OPTIONS -Wno-unknown-pragmas)
add_test(NAME headers_stand_alone
         COMMAND ${CMAKE_COMMAND} --build ${PROJECT_BINARY_DIR} --target public_header_check --parallel 1)
set_tests_properties(headers_stand_alone PROPERTIES LABELS tidy TIMEOUT 1200 RESOURCE_LOCK build_folder)
cohort_move_to_second_tier(slow headers_stand_alone)
