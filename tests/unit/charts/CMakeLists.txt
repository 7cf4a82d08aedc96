cohort_add_test(tst_control_charts LABEL unit SOURCES tst_control_charts.cpp
  DEPS control_charts base)
cohort_add_test(tst_chart_service LABEL unit SOURCES tst_chart_service.cpp
  DEPS charts_service alarms_service news_service mini_fab station_service core client tools stations sensors wire task base)
