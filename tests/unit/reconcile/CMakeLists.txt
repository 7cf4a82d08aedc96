cohort_add_test(tst_fusion LABEL unit SOURCES tst_fusion.cpp DEPS base reconcile)
cohort_add_test(tst_estimates LABEL unit SOURCES tst_estimates.cpp DEPS base reconcile)
