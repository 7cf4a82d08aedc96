cohort_add_test(tst_store LABEL unit
  SOURCES tst_store.cpp loop.h
  DEPS base wire store store_sqlite EXTERNAL SQLite3::SQLite3)

cohort_add_test(tst_store_crash LABEL unit
  SOURCES tst_store_crash.cpp loop.h power_cut_disk.cpp power_cut_disk.h
  DEPS base wire store store_sqlite EXTERNAL SQLite3::SQLite3)

cohort_add_test(tst_space_watch LABEL unit SOURCES tst_space_watch.cpp DEPS base store)
cohort_add_test(tst_sqlite_connection LABEL unit SOURCES tst_sqlite_connection.cpp DEPS base sqlite)
cohort_move_to_second_tier(slow tst_store_crash)
