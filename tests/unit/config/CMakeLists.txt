cohort_add_test(tst_plant_file LABEL unit
  SOURCES tst_plant_file.cpp
  DEPS base config)
cohort_add_test(tst_version LABEL unit SOURCES tst_version.cpp DEPS config)
cohort_add_test(tst_program_flags LABEL unit SOURCES tst_program_flags.cpp DEPS config)
cohort_add_test(tst_files LABEL unit SOURCES tst_files.cpp DEPS config)
cohort_add_test(tst_key_aliases LABEL unit SOURCES tst_key_aliases.cpp DEPS config)
