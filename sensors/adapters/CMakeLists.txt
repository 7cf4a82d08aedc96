cohort_add_library(sensors_sqlite LAYER sensors_adapters HOT
  SOURCES catalogue.cpp catalogue.h change.cpp change.h database.cpp database.h format3_store.cpp format3_store.h shared_state.h
          sqlite_store.cpp sqlite_store.h store_chunks.cpp store_conversion.cpp store_expiry.cpp store_reader.cpp store_reader.h
          store_repair.cpp store_writer.cpp store_writer.h tail.cpp tail.h taken_log.cpp taken_log.h temporary_store.cpp temporary_store.h
          volume.cpp volume.h volume_events.cpp volume_list.cpp volume_list.h volume_set.cpp volume_set.h
  DEPS base sqlite wire sensors
  EXTERNAL fmt::fmt Threads::Threads)
