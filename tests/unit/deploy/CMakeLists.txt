cohort_add_test(tst_deploy LABEL unit SOURCES tst_deploy.cpp DEPS plant_driver deploy_driver
  EXTERNAL nlohmann_json::nlohmann_json)
add_dependencies(tst_deploy cohort-check)
