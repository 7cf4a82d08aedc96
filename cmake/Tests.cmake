# cohort_add_test(NAME LABEL label SOURCES ... DEPS our libraries... [EXTERNAL ...] [GUI] [ALONE] [CUT] [TIMEOUT s])
# A Qt Test class in a source called NAME.cpp, with QTEST_GUILESS_MAIN (QTEST_MAIN with GUI), run headless by
# CTest. The tests of a folder are linked into one program (tests/program/test_program.h), and bin/NAME is a
# link to it. ALONE: a program of its own, because it has definitions of its own; so has one with GUI, for which Qt
# Test has more in its headers. CUT: the test begins a new unit (cmake/Unite.cmake).
function(cohort_add_test name)
  cmake_parse_arguments(ARG "GUI;ALONE;CUT" "LABEL;TIMEOUT" "SOURCES;DEPS;EXTERNAL" ${ARGN})
  list(TRANSFORM ARG_DEPS PREPEND cohort_)
  if(ARG_GUI)
    list(APPEND ARG_EXTERNAL Qt6::Widgets)
  endif()
  if(ARG_ALONE OR ARG_GUI)
    add_executable(${name})
    _cohort_add_mocs(${name} ${ARG_SOURCES})
    target_sources(${name} PRIVATE ${ARG_SOURCES})
    _cohort_prepare_test_program(${name} ${ARG_DEPS} ${ARG_EXTERNAL})
    _cohort_choose_test_precompiled(${name})
  else()
    _cohort_join_test(${name})
  endif()
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 120)
  endif()
  if(COHORT_SANITIZE)  # instrumented code runs up to ten times slower
    math(EXPR ARG_TIMEOUT "10 * ${ARG_TIMEOUT}")
  endif()
  add_test(NAME ${name} COMMAND ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name})
  cohort_label_needs(${ARG_LABEL} ${name})
  if(COHORT_PLATFORM_TESTS AND ARG_LABEL STREQUAL "unit")
    list(APPEND ARG_LABEL platform)
    cohort_label_needs(platform ${name})
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${ARG_LABEL}" TIMEOUT ${ARG_TIMEOUT}
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;XDG_RUNTIME_DIR=${PROJECT_BINARY_DIR}/xdg")
endfunction()

# Adds the targets in `ARGN` to LABEL-tests, which builds what the tests with that label run.
function(cohort_label_needs label)
  if(NOT TARGET ${label}-tests)
    add_custom_target(${label}-tests)
  endif()
  add_dependencies(${label}-tests ${ARGN})
endfunction()

# Registers a placeholder for a test whose prerequisite is missing, so that tests/run lists it with `remedy`.
function(cohort_skip_test name label remedy)
  add_test(NAME ${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: ${name}: ${remedy}")
  set_tests_properties(${name} PROPERTIES LABELS ${label} SKIP_REGULAR_EXPRESSION "^skipped")
endfunction()

# The sources that include their own moc file get it. moc needs none of their headers for it, and would take
# longer to read these than the compiler to compile the test.
function(_cohort_add_mocs program)
  foreach(source IN LISTS ARGN)
    get_filename_component(name ${source} NAME_WE)
    if(name MATCHES "^tst_")
      set(moc ${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.moc)
      add_custom_command(OUTPUT ${moc} COMMAND Qt6::moc ${CMAKE_CURRENT_SOURCE_DIR}/${source} -o ${moc}
        DEPENDS ${source} VERBATIM)
      target_sources(${program} PRIVATE ${moc})
    endif()
  endforeach()
endfunction()

function(_cohort_prepare_test_program program)
  target_include_directories(${program} PRIVATE ${PROJECT_SOURCE_DIR}/tests ${CMAKE_CURRENT_BINARY_DIR}/moc)
  target_link_libraries(${program} PRIVATE ${ARGN} Qt6::Test cohort_options cohort_test_options)
endfunction()

function(_cohort_choose_test_precompiled program)
  get_target_property(libraries ${program} LINK_LIBRARIES)
  set(kind test)
  if(libraries MATCHES "_instrumented|cohort_sim(_|;)")
    set(kind sim_test)
  elseif("Qt6::Widgets" IN_LIST libraries OR "cohort_console_models" IN_LIST libraries)
    set(kind window_test)
  elseif("cohort_mini_fab" IN_LIST libraries OR "cohort_dispatch" IN_LIST libraries)
    set(kind plant_test)
  endif()
  cohort_use_precompiled(${program} ${kind})
  # The fixtures in the precompiled header refer to the core. Only with WITH_CODE does the linker drop them if they are unused.
  if(NOT COHORT_PRECOMPILED_CODE AND NOT kind STREQUAL "sim_test")
    target_link_libraries(${program} PRIVATE $<LINK_ONLY:cohort_core>)
  endif()
endfunction()

# A test's own code runs once, and optimising it takes a third of its build. What it tests is optimised.
add_library(cohort_test_options INTERFACE)
if(NOT COHORT_FUZZ)
  target_compile_options(cohort_test_options INTERFACE -O0)
endif()

# Adds a test to the program of its folder, which the folder's first one begins.
macro(_cohort_join_test name)
  file(RELATIVE_PATH program ${PROJECT_SOURCE_DIR}/tests ${CMAKE_CURRENT_SOURCE_DIR})
  string(REPLACE "/" "-" program "tests-${program}")
  if(NOT TARGET ${program})
    add_executable(${program})
    _cohort_prepare_test_program(${program} cohort_test_program fmt::fmt)
    target_compile_options(${program} PRIVATE "SHELL:-include program/test_program.h")
    cmake_language(EVAL CODE "cmake_language(DEFER CALL _cohort_unite_tests ${program})")
  endif()
  _cohort_add_mocs(${program} ${ARG_SOURCES})
  if(ARG_CUT)
    set_property(TARGET ${program} APPEND PROPERTY COHORT_SOURCES CUT)
  endif()
  set_property(TARGET ${program} APPEND PROPERTY COHORT_SOURCES ${ARG_SOURCES})
  target_link_libraries(${program} PRIVATE ${ARG_DEPS} ${ARG_EXTERNAL})
  add_custom_target(${name} DEPENDS ${program})
  file(CREATE_LINK ${program} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name} SYMBOLIC)
endmacro()

# Once a folder has named all its tests, they are compiled some at a time: they read the same headers and instantiate the
# same templates. One that opens a namespace of the product cannot stand in another one, and is compiled by itself.
set(COHORT_UNITED_TESTS 6)
function(_cohort_unite_tests program)
  _cohort_choose_test_precompiled(${program})
  get_target_property(sources ${program} COHORT_SOURCES)
  set(tests)
  foreach(source IN LISTS sources)
    if(source STREQUAL "CUT")
      list(APPEND tests CUT)
      continue()
    endif()
    file(STRINGS ${source} opened REGEX "^namespace [a-z_:]+ {")
    if(COHORT_UNITE AND source MATCHES "(^|/)tst_[^/]*\\.cpp$" AND NOT opened)
      list(APPEND tests ${CMAKE_CURRENT_SOURCE_DIR}/${source})
    else()
      target_sources(${program} PRIVATE ${source})
    endif()
  endforeach()
  cohort_units(units ${COHORT_UNITED_TESTS} ${tests})
  set(script ${PROJECT_SOURCE_DIR}/cmake/WriteUnitedTests.cmake)
  set(part 0)
  foreach(unit IN LISTS units)
    string(REPLACE "|" ";" some "${unit}")
    set(united ${CMAKE_CURRENT_BINARY_DIR}/united/${program}_${part}.cpp)
    add_custom_command(OUTPUT ${united} COMMAND ${CMAKE_COMMAND} -D QT_VERSION=${Qt6_VERSION} -D UNITED=${united} "-DTESTS=${some}" -P ${script}
      DEPENDS ${some} ${script} VERBATIM)
    target_sources(${program} PRIVATE ${united})
    math(EXPR part "${part} + 1")
  endforeach()
endfunction()

# cohort_add_unit_mutants(DEPS our instrumented libraries... [SUPPORT headers...])
# Deliberate bugs that no simulated seed finds soon: rows of tests/sim/mutants.tsv with the profile "unit".
# The test that a row names has to fail with its bug; a folder takes the rows of its own tests.
set(COHORT_MUTANT_REGISTRY ${PROJECT_SOURCE_DIR}/tests/sim/mutants.tsv)
function(cohort_add_unit_mutants)
  cmake_parse_arguments(ARG "" "" "DEPS;SUPPORT" ${ARGN})
  file(STRINGS ${COHORT_MUTANT_REGISTRY} rows REGEX " unit$")
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${COHORT_MUTANT_REGISTRY})
  foreach(row IN LISTS rows)
    string(REGEX MATCH "^([a-z_]+) +(tst_[a-z_]+)" found "${row}")
    set(mutant ${CMAKE_MATCH_1})
    set(test ${CMAKE_MATCH_2})
    if(NOT EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${test}.cpp)
      continue()
    endif()
    cohort_add_test(
      mutant_${mutant} LABEL mutants
      SOURCES ${test}.cpp ${PROJECT_SOURCE_DIR}/tests/unit/mutant_of_environment.cpp ${ARG_SUPPORT}
      DEPS ${ARG_DEPS}
      EXTERNAL fmt::fmt ALONE)
    target_compile_definitions(mutant_${mutant} PRIVATE COHORT_INSTRUMENTED=1)
    set_tests_properties(mutant_${mutant} PROPERTIES PASS_REGULAR_EXPRESSION "FAIL!")
    set_property(TEST mutant_${mutant} APPEND PROPERTY ENVIRONMENT COHORT_MUTANT=${mutant})
  endforeach()
endfunction()

# Fails if no folder has added the test of a "unit" row. Call after adding all test folders.
function(cohort_check_unit_mutants)
  file(STRINGS ${COHORT_MUTANT_REGISTRY} rows REGEX " unit$")
  foreach(row IN LISTS rows)
    string(REGEX MATCH "^[^ ]+" mutant "${row}")
    if(NOT TARGET mutant_${mutant})
      message(FATAL_ERROR "${COHORT_MUTANT_REGISTRY}: no test was added for '${mutant}'; "
                          "check the test's name, and that its folder calls cohort_add_unit_mutants()")
    endif()
  endforeach()
endfunction()

file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/xdg ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
file(CHMOD ${PROJECT_BINARY_DIR}/xdg PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
