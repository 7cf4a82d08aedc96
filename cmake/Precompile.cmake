# The headers that many sources have in common are read once for each kind of source: cmake/precompiled/KIND.h. A source still
# includes what it uses; the linter compiles without these.
set(COHORT_PRECOMPILED ${CMAKE_CURRENT_LIST_DIR}/precompiled)
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # CMake would name the header's source too, by a path that ccache takes as it is: then no clone could use another one's objects.
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
endif()

# `target` compiles `header`, and others can reuse that. The header is named as in an #include <...>, because a path
# would keep clones from sharing a compiler cache.
function(cohort_precompile target header)
  target_precompile_headers(${target} PRIVATE <${header}>)
  # The result differs between clones. ccache takes this file in its place, and compares the headers that it is made of.
  file(CONFIGURE OUTPUT ${CMAKE_CURRENT_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx.pch.sum CONTENT "${header}\n")
endfunction()

# `target` finds the precompiled headers, and ours that they include. It waits for none of the libraries.
function(cohort_see_precompiled target)
  set(layers base config log wire task client client_adapters tools stations aggregate sensors services console_models)
  list(TRANSFORM layers PREPEND ${PROJECT_BINARY_DIR}/include/)
  target_include_directories(${target} PRIVATE ${COHORT_PRECOMPILED}/.. ${layers})
endfunction()

# `ARGN`: the libraries whose options and definitions the sources of that kind have.
function(cohort_add_precompiled kind)
  if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    return()
  endif()
  set(target cohort_precompiled_${kind})
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/no_code.cpp CONTENT "")
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/no_code.cpp)
  cohort_see_precompiled(${target})
  target_link_libraries(${target} PRIVATE fmt::fmt cohort_options ${ARGN})
  cohort_precompile(${target} precompiled/${kind}.h)
endfunction()

function(cohort_use_precompiled target kind)
  if(TARGET cohort_precompiled_${kind})
    target_precompile_headers(${target} REUSE_FROM cohort_precompiled_${kind})
    target_compile_options(${target} PRIVATE -fPIC)  # programs too: the header is compiled so
  endif()
endfunction()

# Chooses the kind by the libraries that a target names, ours and others: `ARGN`.
function(cohort_choose_precompiled target)
  set(kind standard)
  if("Qt6::Widgets" IN_LIST ARGN OR "console_pages" IN_LIST ARGN)
    set(kind widgets)
  elseif("Qt6::Core" IN_LIST ARGN)
    set(kind models)
  elseif("CLI11::CLI11" IN_LIST ARGN AND "services_protocols" IN_LIST ARGN)
    set(kind program)
  elseif("CLI11::CLI11" IN_LIST ARGN)
    set(kind command_line)
  elseif("Boost::headers" IN_LIST ARGN OR "net" IN_LIST ARGN)
    set(kind sockets)
  elseif("service_member" IN_LIST ARGN OR "dispatch" IN_LIST ARGN OR "services_app" IN_LIST ARGN)
    set(kind services)
  elseif("client" IN_LIST ARGN OR "client_instrumented" IN_LIST ARGN)
    set(kind groups)
  endif()
  if(NOT TARGET cohort_precompiled_${kind})
    set(kind standard)
  endif()
  cohort_use_precompiled(${target} ${kind})
endfunction()
