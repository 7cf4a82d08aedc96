cohort_add_test(tst_daemon LABEL unit SOURCES tst_daemon.cpp DEPS base config log wire net daemon)
cohort_add_test(tst_store_marks LABEL unit SOURCES tst_store_marks.cpp DEPS base config log sqlite daemon store_sqlite)
cohort_add_test(tst_site_files LABEL unit SOURCES tst_site_files.cpp DEPS base daemon)
