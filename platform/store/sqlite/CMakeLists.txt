cohort_add_library(store_sqlite LAYER store_sqlite
  SOURCES commit_mark.cpp commit_mark.h database.cpp database.h sqlite_store.cpp sqlite_store.h verification.cpp
  DEPS base sqlite wire store
  EXTERNAL Threads::Threads fmt::fmt)
