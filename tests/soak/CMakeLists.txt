# The long proof of the plant's clock: tests/soak/run clock. A small part of it runs in CTest.
cohort_add_library(clock_proof LAYER soak SOURCES clock_proof.cpp clock_proof.h clock_room.h DEPS base clock)
cohort_add_executable(cohort-clock-proof LAYER soak SOURCES clock_main.cpp
  DEPS clock_proof clock_adapters
  EXTERNAL CLI11::CLI11 fmt::fmt nlohmann_json::nlohmann_json)

add_test(NAME release_gate COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/tst_gate)
set_tests_properties(release_gate PROPERTIES LABELS tidy TIMEOUT 60)
