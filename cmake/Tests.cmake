# cohort_add_test(NAME LABEL label SOURCES ... DEPS our libraries... [EXTERNAL ...] [GUI] [CUT] [TIMEOUT s])
# Adds a Qt Test class from the source NAME.cpp, which ends with QTEST_GUILESS_MAIN (QTEST_MAIN with GUI). CTest runs it
# headless. The tests of a folder are linked into one program (tests/program/test_program.h), and bin/NAME is a link to it.
# Tests of the console have a second program, because Qt Test's headers differ with widgets.
# CUT: with COHORT_INCREMENTAL, the test begins a new unit (cmake/Unite.cmake).
function(cohort_add_test name)
  cmake_parse_arguments(ARG "GUI;CUT" "LABEL;TIMEOUT" "SOURCES;DEPS;EXTERNAL" ${ARGN})
  list(TRANSFORM ARG_DEPS PREPEND cohort_)
  file(RELATIVE_PATH program ${PROJECT_SOURCE_DIR}/tests ${CMAKE_CURRENT_SOURCE_DIR})
  string(REPLACE "/" "-" program "tests-${program}")
  if(ARG_GUI OR ARG_DEPS MATCHES "cohort_console_")
    list(APPEND ARG_EXTERNAL Qt6::Widgets)
    string(APPEND program -widgets)
  endif()
  _cohort_join_test(${name})
  if(NOT ARG_TIMEOUT)
    set(ARG_TIMEOUT 120)
  endif()
  if(COHORT_SANITIZE)  # instrumented code runs up to ten times slower
    math(EXPR ARG_TIMEOUT "10 * ${ARG_TIMEOUT}")
  elseif(COHORT_QUICK)
    math(EXPR ARG_TIMEOUT "3 * ${ARG_TIMEOUT}")
  endif()
  add_test(NAME ${name} COMMAND ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name})
  cohort_label_needs(${ARG_LABEL} ${name})
  if(COHORT_PLATFORM_TESTS AND ARG_LABEL STREQUAL "unit")
    list(APPEND ARG_LABEL platform)
    cohort_label_needs(platform ${name})
  endif()
  # By default, Qt Test aborts a function after 300 s, whatever CTest allows. It should fire first, because it prints the stack.
  math(EXPR function_timeout_ms "950 * ${ARG_TIMEOUT}")
  set_tests_properties(${name} PROPERTIES LABELS "${ARG_LABEL}" TIMEOUT ${ARG_TIMEOUT}
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;XDG_RUNTIME_DIR=${PROJECT_BINARY_DIR}/xdg;QTEST_FUNCTION_TIMEOUT=${function_timeout_ms}")
endfunction()

# Adds the targets in `ARGN` to LABEL-tests, which builds what the tests with that label run.
function(cohort_label_needs label)
  if(NOT TARGET ${label}-tests)
    add_custom_target(${label}-tests)
  endif()
  add_dependencies(${label}-tests ${ARGN})
endfunction()

# Moves the tests in `ARGN` to the second tier, as part of `group`, which tests/second-tier must list.
function(cohort_move_to_second_tier group)
  set_property(TEST ${ARGN} APPEND PROPERTY LABELS second ${group})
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

function(_cohort_choose_test_precompiled program)
  get_target_property(libraries ${program} LINK_LIBRARIES)
  set(kind test)
  if("Qt6::Widgets" IN_LIST libraries)
    set(kind window_test)
  elseif("cohort_mini_fab" IN_LIST libraries OR "cohort_dispatch" IN_LIST libraries)
    set(kind plant_test)
  endif()
  cohort_use_precompiled(${program} ${kind})
  # The fixtures in the precompiled header refer to the core. Only with WITH_CODE does the linker drop them if they are unused.
  if(NOT COHORT_PRECOMPILED_CODE AND NOT libraries MATCHES "_instrumented|cohort_sim(_|;)")
    target_link_libraries(${program} PRIVATE $<LINK_ONLY:cohort_core>)
  endif()
endfunction()

# A test's own code runs once, and optimising it takes a third of its build. What it tests is optimised.
add_library(cohort_test_options INTERFACE)
target_compile_options(cohort_test_options INTERFACE -UQT_NO_CAST_FROM_ASCII)  # The console's rule does not apply to tests.
if(NOT COHORT_FUZZ)
  target_compile_options(cohort_test_options INTERFACE -O0)
endif()

# Adds a test to `program`, which the first test creates.
macro(_cohort_join_test name)
  if(NOT TARGET ${program})
    add_executable(${program})
    target_include_directories(${program} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/moc)
    target_link_libraries(${program} PRIVATE cohort_test_program cohort_test_paths fmt::fmt Qt6::Test cohort_options cohort_test_options)
    if(CMAKE_DISABLE_PRECOMPILE_HEADERS)  # Otherwise it is in the precompiled header, which GCC must see first.
      target_compile_options(${program} PRIVATE "SHELL:-include program/test_program.h")
    endif()
    cmake_language(EVAL CODE "cmake_language(DEFER CALL _cohort_unite_tests ${program})")
  endif()
  _cohort_add_mocs(${program} ${ARG_SOURCES})
  if(ARG_CUT)
    set_property(TARGET ${program} APPEND PROPERTY COHORT_SOURCES CUT)
  endif()
  set_property(TARGET ${program} APPEND PROPERTY COHORT_SOURCES ${ARG_SOURCES})
  target_link_libraries(${program} PRIVATE ${ARG_DEPS} ${ARG_EXTERNAL})
  add_custom_target(${name} DEPENDS ${program})
  set_property(TARGET ${name} PROPERTY COHORT_PROGRAM ${program})
  file(CREATE_LINK ${program} ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/${name} SYMBOLIC)
endmacro()

# In the quick build, makes `program` use the plant simulator's optimized copy of the plant book, whose mutants are off.
function(cohort_use_optimized_book program)
  if(COHORT_QUICK)
    target_link_libraries(${program} PRIVATE $<LINK_ONLY:cohort_dispatch_instrumented>)
    target_link_options(${program} PRIVATE $<TARGET_FILE:cohort_dispatch_instrumented>)
  endif()
endfunction()

# Does for a test program what cohort_link_hot_first() does for the product.
function(_cohort_link_hot_first_in_tests program)
  get_target_property(libraries ${program} LINK_LIBRARIES)
  set(uses)
  foreach(library IN LISTS libraries)
    if(TARGET ${library} AND library MATCHES "^cohort_(.*)")
      get_property(indirect TARGET ${library} PROPERTY COHORT_USES)
      if(indirect)
        list(APPEND uses ${CMAKE_MATCH_1} ${indirect})
      endif()
    endif()
  endforeach()
  list(REMOVE_DUPLICATES uses)
  set_target_properties(${program} PROPERTIES COHORT_USES "${uses}")
  cohort_link_hot_first(${program})
endfunction()

# Once a folder has named all its tests, they are compiled some at a time: they read the same headers and instantiate the
# same templates. One that opens a namespace of the product cannot stand in another one, and is compiled by itself.
function(_cohort_unite_tests program)
  _cohort_choose_test_precompiled(${program})
  _cohort_link_hot_first_in_tests(${program})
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

# cohort_add_unit_mutant(MUTANT TEST [FUNCTION name] DEPS our instrumented libraries...)
# Adds the test mutant_MUTANT, which checks that the unit test TEST passes without the mutant and fails with it.
# Call it after TEST's folder has been added.
function(cohort_add_unit_mutant mutant test)
  cmake_parse_arguments(ARG "" "FUNCTION" "DEPS" ${ARGN})
  if(NOT TARGET ${test})
    message(FATAL_ERROR "mutant ${mutant}: there is no test '${test}'")
  endif()
  get_target_property(program ${test} COHORT_PROGRAM)
  set(folder ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/instrumented)
  file(MAKE_DIRECTORY ${folder})
  file(CREATE_LINK ${program} ${folder}/${test} SYMBOLIC)
  if(NOT TARGET ${program}-instrumented)
    _cohort_link_instrumented(${program} ${folder} ${ARG_DEPS})
  endif()
  add_test(NAME mutant_${mutant} COMMAND ${PROJECT_SOURCE_DIR}/tests/unit/detect_mutant ${mutant} ${folder}/${test} ${ARG_FUNCTION})
  set_tests_properties(mutant_${mutant} PROPERTIES TIMEOUT 1200
    ENVIRONMENT "QT_QPA_PLATFORM=offscreen;XDG_RUNTIME_DIR=${PROJECT_BINARY_DIR}/xdg")
  cohort_move_to_second_tier(mutants mutant_${mutant})
endfunction()

# Links a test program's objects a second time, into `folder`. The instrumented libraries in `ARGN` come first, so the
# linker prefers them to their normal versions.
function(_cohort_link_instrumented program folder)
  set(instrumented ${ARGN})
  list(TRANSFORM instrumented PREPEND cohort_)
  get_target_property(libraries ${program} LINK_LIBRARIES)
  get_target_property(precompiled_code ${program} SOURCES)
  list(FILTER precompiled_code INCLUDE REGEX "TARGET_OBJECTS")
  set(target ${program}-instrumented)
  add_executable(${target} ${PROJECT_SOURCE_DIR}/tests/unit/mutant_of_environment.cpp $<TARGET_OBJECTS:${program}> ${precompiled_code})
  target_link_libraries(${target} PRIVATE ${instrumented} ${libraries})
  target_link_options(${target} PRIVATE -Wl,--gc-sections)
  set_target_properties(${target} PROPERTIES OUTPUT_NAME ${program} RUNTIME_OUTPUT_DIRECTORY ${folder})
  cohort_label_needs(mutants ${target})
endfunction()

file(MAKE_DIRECTORY ${PROJECT_BINARY_DIR}/xdg ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
file(CHMOD ${PROJECT_BINARY_DIR}/xdg PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE)
