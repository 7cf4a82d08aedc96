# One interface target that carries the compiler's warnings, hardening, sanitizers and counters of coverage.
add_library(cohort_options INTERFACE)
target_compile_options(cohort_options INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wold-style-cast
  -Woverloaded-virtual -Wnon-virtual-dtor -fstack-protector-strong -fno-omit-frame-pointer)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  target_compile_options(cohort_options INTERFACE
    -Wshadow=local  # Plain -Wshadow also reports the enumerators of scoped enums.
    -Wno-maybe-uninitialized  # It has false positives when a std::expected is moved.
    -Wno-subobject-linkage  # In a unity build, GCC treats the included sources as headers.
    -fno-semantic-interposition  # Otherwise position-independent code cannot inline its own functions.
    -ffold-simple-inlines  # Otherwise unoptimized code instantiates and inlines every std::move and std::forward.
    --param=ggc-min-heapsize=1048576)  # Skip garbage collection in units that need less than 1 GB.
else()
  target_compile_options(cohort_options INTERFACE -Wshadow)
endif()
if(COHORT_WERROR)
  target_compile_options(cohort_options INTERFACE -Werror)
endif()
# A program carries the libraries that it uses, not all that some part of the tree may use: a client
# of a daemon needs no TLS.
target_link_options(cohort_options INTERFACE -Wl,--as-needed)
# Every function of a library is found when a program starts: not when a failure calls it for the first
# time, and nothing is left to be overwritten later.
target_link_options(cohort_options INTERFACE -Wl,-z,relro,-z,now)
target_link_options(cohort_options INTERFACE -Wl,--build-id)  # --version prints it.
target_compile_definitions(cohort_options INTERFACE _GLIBCXX_ASSERTIONS)
if(NOT COHORT_SANITIZE AND NOT CMAKE_BUILD_TYPE STREQUAL "Debug")
  # What is shipped: the C library checks the lengths that it knows, a stack cannot jump over its guard
  # page, and an indirect jump lands where the compiler meant it to. Sanitizers check the first two better.
  target_compile_options(cohort_options INTERFACE
    -U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2 -fstack-clash-protection)
  if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
    target_compile_options(cohort_options INTERFACE -fcf-protection)
  endif()
endif()
if(COHORT_SANITIZE)
  target_compile_options(cohort_options INTERFACE -fsanitize=${COHORT_SANITIZE} -fno-sanitize-recover=all)
  if(COHORT_SANITIZE MATCHES "undefined")
    # Two fifths of the build went into these, and what they find the address sanitizer finds as well, or
    # x86 forgives.
    target_compile_options(cohort_options INTERFACE -fno-sanitize=null,alignment,object-size)
  endif()
  target_link_options(cohort_options INTERFACE -fsanitize=${COHORT_SANITIZE})
endif()
if(COHORT_COVERAGE)
  # Relocated counters can live in the file itself: processes that end by _exit or an assertion (the
  # simulator's children) count as well.
  target_compile_options(cohort_options INTERFACE
    -fprofile-instr-generate -fcoverage-mapping "SHELL:-mllvm -runtime-counter-relocation")
  target_link_options(cohort_options INTERFACE -fprofile-instr-generate)
endif()
