cohort_add_test(tst_control_charts LABEL unit SOURCES tst_control_charts.cpp
  DEPS control_charts base)
cohort_add_test(tst_chart_service LABEL unit SOURCES tst_chart_service.cpp
  DEPS charts_service alarms_service news_service mini_fab station_service core client tools stations sensors wire task base)
cohort_add_test(tst_chart_checks LABEL unit SOURCES tst_chart_checks.cpp
  DEPS charts_service scheduling dispatch mini_fab station_service sensors_service sensors_intake store core client tools tool_host stations sensors wire task base)
cohort_add_test(tst_capability LABEL unit SOURCES tst_capability.cpp DEPS control_charts sensors_client sensors task base)
