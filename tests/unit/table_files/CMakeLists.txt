cohort_add_test(tst_table_files LABEL unit SOURCES tst_table_files.cpp DEPS base table_files)
cohort_add_test(tst_formula_guard LABEL unit SOURCES tst_formula_guard.cpp DEPS base table_files)
