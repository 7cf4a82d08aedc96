cohort_add_library(commands LAYER services COLD
  SOURCES book_command.cpp book_command.h client.cpp client.h model_preview.cpp model_preview.h monitoring_senders.cpp
    plant_origin.cpp plant_origin.h reference_senders.cpp senders.h station_senders.cpp
  DEPS base wire task client tools stations calendar catalog services_protocols sensors_client charts_client
  EXTERNAL fmt::fmt)
