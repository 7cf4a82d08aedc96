# Optimization levels by library (cmake/README.md).
#   HOT     optimized in every preset, even `quick`
#   COLD    lightly optimized in `release`: code that runs at startup, once per user action, or only in tests
# The `quick` preset leaves everything but HOT libraries unoptimized.
option(COHORT_QUICK "Optimize only the hot libraries, for a short first build" OFF)

add_library(cohort_hot_options INTERFACE)
if(COHORT_QUICK)
  target_compile_options(cohort_hot_options INTERFACE -O2)
endif()

# A hot library contains its own optimized template code, so it uses a precompiled header without code.
function(cohort_mark_hot target)
  set_target_properties(${target} PROPERTIES COHORT_HOT ON)
  if(COHORT_QUICK)
    target_link_libraries(${target} PRIVATE $<BUILD_INTERFACE:cohort_hot_options>)
    cohort_use_precompiled(${target} hot)
  else()
    cohort_use_precompiled(${target} standard)
  endif()
endfunction()

# Light optimization shortens the build. Nothing that cohortd links is cold, because the linker might
# take a template's code from there.
function(cohort_mark_cold target layer)
  if(COHORT_LAYER_${layer}_FOLDER MATCHES "^platform/" AND NOT layer STREQUAL "examples")
    message(FATAL_ERROR "${target} may not be COLD: the platform's speed is measured with all of it optimized")
  endif()
  set(options -O1)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    list(APPEND options "SHELL:-mllvm -inline-threshold=0" "SHELL:-mllvm -inlinehint-threshold=0")
  elseif(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
    list(APPEND options -munroll-only-small-loops -mvzeroupper)  # These must match the precompiled header.
  endif()
  if(NOT COHORT_QUICK)
    target_compile_options(${target} PRIVATE "$<$<CONFIG:RelWithDebInfo>:${options}>")
  endif()
endfunction()

# The linker takes a template's code from the first file that has it, so a program lists its hot libraries first.
function(cohort_link_hot_first program)
  get_target_property(uses ${program} COHORT_USES)
  foreach(library IN LISTS uses)
    get_target_property(is_hot cohort_${library} COHORT_HOT)
    if(COHORT_QUICK AND is_hot AND NOT "${library}_instrumented" IN_LIST uses)
      target_link_options(${program} PRIVATE $<TARGET_FILE:cohort_${library}>)
    endif()
  endforeach()
endfunction()
