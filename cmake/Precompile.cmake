# Precompiled headers, one for each kind of source: cmake/precompiled/KIND.h (cmake/README.md). Sources must still include
# what they use, because the linter compiles without them.
set(COHORT_PRECOMPILED ${CMAKE_CURRENT_LIST_DIR}/precompiled)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # By default CMake also passes the header's absolute path, which prevents clones from sharing ccache results.
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
else()
  # Without this option, ccache would not see the headers inside a precompiled header, and would return outdated objects.
  # GCC crashes if the option is given without -MD.
  string(PREPEND CMAKE_DEPFILE_FLAGS_CXX "-fpch-deps ")
endif()

# A header's code may refer to libraries that a program does not link. mold drops the unused functions before it checks
# their references. Coverage counters would keep them.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND COHORT_MOLD AND NOT COHORT_COVERAGE)
  set(COHORT_PRECOMPILED_CODE ON)
  set(COHORT_PRECOMPILED_LINK_OPTIONS -Wl,--gc-sections)
  if(COHORT_SANITIZE)  # The sanitizers' tables keep some unused functions. The other presets check these references.
    list(APPEND COHORT_PRECOMPILED_LINK_OPTIONS -Wl,--unresolved-symbols=ignore-all)
  endif()
endif()

# cohort_add_precompiled(KIND [WITH_CODE] [EXTENDS kind] [HEADER name] libraries that supply options and definitions...)
# WITH_CODE also compiles the header's inline functions and template instantiations, once, into an object that programs
# link. Installed libraries cannot use it, because their users do not have the object.
# EXTENDS reuses another kind's parsed headers and code. Both kinds must have the same optimization level.
# HEADER precompiles NAME.h instead of KIND.h.
# GCC supports neither WITH_CODE nor EXTENDS, and precompiling Cohort's own headers saves it no time. So with GCC, all kinds
# with the same libraries use the header of the first of them.
function(cohort_add_precompiled kind)
  if(CMAKE_DISABLE_PRECOMPILE_HEADERS)
    return()
  endif()
  cmake_parse_arguments(ARG "WITH_CODE" "EXTENDS;HEADER" "" ${ARGN})
  set(target cohort_precompiled_${kind})
  set(extension pch)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    get_property(first GLOBAL PROPERTY "COHORT_PRECOMPILED_FOR_${ARG_UNPARSED_ARGUMENTS}")
    if(first)
      add_library(${target} ALIAS ${first})
      return()
    endif()
    set_property(GLOBAL PROPERTY "COHORT_PRECOMPILED_FOR_${ARG_UNPARSED_ARGUMENTS}" ${target})
    set(extension gch)
    unset(ARG_EXTENDS)
  endif()
  if(NOT ARG_HEADER)
    set(ARG_HEADER ${kind})
  endif()
  set(folder ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir)
  set(file ${folder}/cmake_pch.hxx.${extension})
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/no_code.cpp CONTENT "")
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/no_code.cpp)
  # Use plain include paths, so that this target does not wait for our libraries.
  target_include_directories(${target} PRIVATE ${COHORT_PRECOMPILED}/.. ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(${target} PRIVATE fmt::fmt cohort_options ${ARG_UNPARSED_ARGUMENTS})
  # Use the <...> form, because an absolute path would prevent clones from sharing a compiler cache.
  target_precompile_headers(${target} PRIVATE <precompiled/${ARG_HEADER}.h>)
  set(name precompiled/${ARG_HEADER}.h)
  set(code)
  if(ARG_EXTENDS)
    set(parent cohort_precompiled_${ARG_EXTENDS})
    get_target_property(parent_file ${parent} COHORT_FILE)
    get_target_property(parent_name ${parent} COHORT_NAME)
    get_target_property(code ${parent} COHORT_CODE)
    set_source_files_properties(${folder}/cmake_pch.hxx.cxx PROPERTIES
      COMPILE_FLAGS "-Xclang -include-pch -Xclang \"${parent_file}\"" OBJECT_DEPENDS ${parent_file})
    string(PREPEND name "${parent_name}, ")
  endif()
  if(ARG_WITH_CODE AND COHORT_PRECOMPILED_CODE)
    target_compile_options(${target} PRIVATE -fpch-codegen)
    _cohort_add_precompiled_code(cohort_templates_${kind} ${file} ${ARG_UNPARSED_ARGUMENTS})
    list(APPEND code $<TARGET_OBJECTS:cohort_templates_${kind}>)
    string(APPEND name " with code")
  endif()
  set_target_properties(${target} PROPERTIES COHORT_FILE ${file} COHORT_NAME "${name}" COHORT_CODE "${code}")
  # The precompiled header differs between clones, so ccache hashes this file and the included headers instead.
  file(CONFIGURE OUTPUT ${file}.sum CONTENT "${name}\n")
endfunction()

# Compiles the precompiled header `file` as a source, which emits its own code but not that of the headers it extends.
function(_cohort_add_precompiled_code target file)
  set(source ${CMAKE_CURRENT_BINARY_DIR}/${target}.pch)  # CMake accepts only the output of a custom command.
  add_custom_command(OUTPUT ${source} COMMAND ${CMAKE_COMMAND} -E create_symlink ${file} ${source} DEPENDS ${file} VERBATIM)
  set_source_files_properties(${source} PROPERTIES LANGUAGE CXX COMPILE_FLAGS "-x ast")
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${source})
  target_link_libraries(${target} PRIVATE cohort_options ${ARGN})
  target_compile_options(${target} PRIVATE -ffunction-sections -fdata-sections -Wno-unused-command-line-argument)
  # Here a constructor or destructor would be called through a weak alias, which LLVM never inlines. That would slow down
  # every program, because they take their template code from this object.
  if(NOT COHORT_QUICK)
    target_compile_options(${target} PRIVATE "SHELL:-Xclang -mno-constructor-aliases")
  endif()
endfunction()

# Uses the kind `standard` if this build does not have `kind`.
function(cohort_use_precompiled target kind)
  if(CMAKE_DISABLE_PRECOMPILE_HEADERS)
    return()
  endif()
  set(header cohort_precompiled_${kind})
  if(NOT TARGET ${header})
    set(header cohort_precompiled_standard)
  endif()
  get_target_property(header ${header} NAME)  # Resolves an alias.
  target_precompile_headers(${target} REUSE_FROM ${header})
  target_compile_options(${target} PRIVATE -fPIC)  # must match the precompiled header, even for executables
  # GCC rejects a precompiled header unless the source is compiled with the same macros.
  target_compile_definitions(${target} PRIVATE $<TARGET_PROPERTY:${header},COMPILE_DEFINITIONS>)
  get_target_property(code ${header} COHORT_CODE)
  if(code)
    # A test's own kind is not optimized, so it is linked with the test's objects: last (tests/CMakeLists.txt).
    get_target_property(type ${target} TYPE)
    if(type STREQUAL "EXECUTABLE" AND kind MATCHES "test$")
      list(POP_BACK code own)
      target_sources(${target} PRIVATE ${own})
    endif()
    target_link_libraries(${target} PRIVATE ${code} ${COHORT_PRECOMPILED_LINK_OPTIONS})
  endif()
endfunction()

# Selects the precompiled header from all libraries that the target uses, and from its direct dependencies in `ARGN`.
function(cohort_choose_precompiled target)
  list(TRANSFORM ARGN REPLACE "_instrumented$" "")
  get_target_property(uses ${target} COHORT_USES)
  list(TRANSFORM uses REPLACE "_instrumented$" "")
  set(has_options OFF)
  set(has_sockets OFF)
  if("CLI11::CLI11" IN_LIST ARGN)
    set(has_options ON)
  elseif("Boost::headers" IN_LIST ARGN OR "net" IN_LIST ARGN)
    set(has_sockets ON)
  endif()
  string(REGEX REPLACE "^cohort_" "" name ${target})
  # The optimized daemon keeps the template code of its own libraries, with which its speed is measured.
  if(name IN_LIST COHORT_COMPONENTS OR (name STREQUAL "cohortd" AND NOT COHORT_QUICK))
    set(kind standard)
    if(has_options)
      set(kind installed)
    elseif(has_sockets)
      set(kind installed_sockets)
    elseif("client" IN_LIST ARGN)
      set(kind groups)
    endif()
  elseif("Qt6::Widgets" IN_LIST ARGN OR "console_pages" IN_LIST ARGN)
    set(kind widgets)
  elseif("Qt6::Core" IN_LIST ARGN AND NOT "dispatch" IN_LIST uses)
    set(kind models)
  elseif("dispatch" IN_LIST uses OR name MATCHES "^dispatch(_instrumented)?$")
    set(kind services)
    if(has_options)
      set(kind program)
    endif()
  elseif(has_options)
    set(kind command_line)
  elseif(has_sockets AND "net" IN_LIST uses)
    set(kind sockets)
  elseif("secs" IN_LIST uses)
    set(kind equipment)
  elseif("plant_model" IN_LIST uses OR name STREQUAL "plant_model")
    set(kind plant_model)
  else()
    set(kind common)
  endif()
  cohort_use_precompiled(${target} ${kind})
endfunction()
