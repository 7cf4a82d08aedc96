cohort_add_test(tst_history_model LABEL unit
  SOURCES history_model.cpp history_model.h history_plant.cpp history_plant.h scratch_folder.h tst_history_model.cpp
  DEPS sensors_service sensors_sqlite sensors service_member station_service mini_fab core client tools wire task sqlite base
  TIMEOUT 300)
cohort_add_test(tst_history_members LABEL unit SOURCES tst_history_members.cpp DEPS sensors_service sensors_sqlite sensors base)
cohort_add_test(tst_store_conversion LABEL unit
  SOURCES legacy_store.cpp legacy_store.h tst_store_conversion.cpp
  DEPS base wire sqlite sensors sensors_sqlite)
cohort_add_test(tst_store_retention LABEL unit SOURCES tst_store_retention.cpp DEPS base sqlite sensors sensors_sqlite)
cohort_move_to_second_tier(slow tst_history_model)
