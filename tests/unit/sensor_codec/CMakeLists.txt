cohort_add_test(tst_reading_chunk LABEL unit SOURCES tst_reading_chunk.cpp DEPS base sensors)
