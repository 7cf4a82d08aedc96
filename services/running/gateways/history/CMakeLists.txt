cohort_add_library(history_gateway LAYER services
  SOURCES answers.cpp answers.h gateway.cpp gateway.h influxql.cpp influxql.h influxql_columns.cpp influxql_time.cpp
    influxql_reader.cpp influxql_reader.h influxql_where.cpp influxql_words.cpp influxql_words.h names.cpp names.h
    samples.cpp samples.h series.cpp series.h buckets.cpp buckets.h
  DEPS base wire task client tools aggregate sensors sensors_client service_member mes_gateway time_zone
  EXTERNAL fmt::fmt nlohmann_json::nlohmann_json PkgConfig::re2)
