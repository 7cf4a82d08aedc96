cohort_add_test(tst_table_files LABEL unit SOURCES tst_table_files.cpp DEPS base table_files)
cohort_add_test(tst_table_reader LABEL unit SOURCES sample_workbook.h tst_table_reader.cpp DEPS base table_files table_reader)
cohort_add_test(tst_formula_guard LABEL unit SOURCES tst_formula_guard.cpp DEPS base table_files)
