# Second versions of libraries, with the probes and mutants of platform/base/instrument.h. Only the simulators link them.
# A source is compiled twice only if it includes that header; both versions share the other objects.

# As cohort_unite(), but keeps the instrumented sources in separate units, and lists them in `instrumented_result`.
function(cohort_unite_instrumented result instrumented_result target)
  set(instrumented)
  set(shared)
  foreach(source IN LISTS ARGN)
    if(source STREQUAL "CUT")
      list(APPEND instrumented CUT)
      list(APPEND shared CUT)
      continue()
    endif()
    file(STRINGS ${source} includes REGEX "^#include \"platform/base/instrument\\.h\"")
    if(includes OR NOT COHORT_UNITE)
      list(APPEND instrumented ${source})
    else()
      list(APPEND shared ${source})
    endif()
  endforeach()
  cohort_unite(instrumented_units ${target} ${instrumented})
  # Without this check, the first probe or mutant added to a source would silently stay disabled.
  cohort_unite(shared_units ${target}_shared ${shared} FOOTER [[
#ifdef COHORT_MUTANT
#error "a source of this unit is now instrumented: include instrument.h only from .cpp files, and run cmake again"
#endif
]])
  set(${result} ${instrumented_units} ${shared_units} PARENT_SCOPE)
  set(${instrumented_result} ${instrumented} PARENT_SCOPE)
endfunction()

# Adds cohort_NAME_instrumented. A build with a sanitizer is only used for tests, so one version serves both purposes there.
# Further arguments go to cohort_add_library().
function(cohort_add_instrumented name)
  if(COHORT_SANITIZE)
    target_compile_definitions(cohort_${name} PUBLIC COHORT_INSTRUMENTED=1)
    add_library(cohort_${name}_instrumented ALIAS cohort_${name})
    return()
  endif()
  get_target_property(sources cohort_${name} COHORT_INSTRUMENTED_SOURCES)
  if(NOT sources MATCHES "\\.cpp")
    message(FATAL_ERROR "cohort_${name} must be marked INSTRUMENTED, and have a source that includes instrument.h")
  endif()
  get_target_property(folder cohort_${name} SOURCE_DIR)
  get_target_property(layer cohort_${name} COHORT_LAYER)
  get_target_property(links cohort_${name} INTERFACE_LINK_LIBRARIES)
  get_target_property(external cohort_${name} COHORT_EXTERNAL)
  list(TRANSFORM sources PREPEND ${folder}/ REGEX "^[^/].*\\.")
  set(deps)
  foreach(link IN LISTS links)
    if(link MATCHES "^cohort_(.*)$")
      set(dep ${CMAKE_MATCH_1})
      if(TARGET cohort_${dep}_instrumented)
        set(dep ${dep}_instrumented)
      endif()
      if(NOT dep STREQUAL "options")
        list(APPEND deps ${dep})
      endif()
    endif()
  endforeach()
  cohort_add_library(${name}_instrumented LAYER ${layer} ${ARGN} SOURCES ${sources} DEPS ${deps} EXTERNAL ${external})
  target_sources(cohort_${name}_instrumented PRIVATE "$<FILTER:$<TARGET_OBJECTS:cohort_${name}>,INCLUDE,/cohort_${name}_shared_[0-9]+>")
  target_compile_definitions(cohort_${name}_instrumented PUBLIC COHORT_INSTRUMENTED=1)
endfunction()
