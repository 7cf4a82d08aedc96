# One program for each lesson of docs/guide/first-steps.md.
foreach(lesson first_group request_and_reply replicated_data takeover state_transfer recovery)
  cohort_add_executable(guide-${lesson} LAYER examples COLD SOURCES ${lesson}.cpp
    DEPS base task client client_adapters tools)
endforeach()
