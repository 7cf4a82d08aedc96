# The gateways also use these two libraries.
cohort_add_library(printable LAYER forward_adapters COLD
  SOURCES printable.cpp printable.h
  DEPS sensors
  EXTERNAL Boost::headers)
cohort_add_library(mqtt_connect LAYER forward_adapters COLD
  SOURCES mqtt_client.cpp mqtt_client.h mqtt_connect.cpp mqtt_connect.h
  DEPS base net
  EXTERNAL fmt::fmt PkgConfig::mosquitto Threads::Threads)

cohort_add_library(forwarder LAYER forward_adapters
  SOURCES forwarder.cpp forwarder.h
  DEPS base net sensors sensors_sqlite forward printable
  EXTERNAL Threads::Threads)

# Sparkplug's payload, as protoc writes it; not held to our warnings.
add_library(sparkplug_payload STATIC sparkplug_b.proto)
set(generated ${PROJECT_BINARY_DIR}/generated)
file(MAKE_DIRECTORY ${generated}/sensors/forward/adapters)
protobuf_generate(TARGET sparkplug_payload LANGUAGE cpp
  PROTOC_OUT_DIR ${generated}/sensors/forward/adapters)
target_include_directories(sparkplug_payload SYSTEM PUBLIC ${generated})
target_link_libraries(sparkplug_payload PUBLIC protobuf::libprotobuf-lite)

cohort_add_library(postgres_archive LAYER forward_adapters
  SOURCES postgres_archive.cpp postgres_archive.h
  DEPS base net sensors forward
  EXTERNAL fmt::fmt PkgConfig::pqxx)

cohort_add_library(sinks LAYER forward_adapters
  SOURCES influx_sink.cpp mqtt_link.cpp mqtt_link.h postgres_schema.cpp postgres_schema.h postgres_sink.cpp sinks.h
    sparkplug_metrics.cpp sparkplug_metrics.h sparkplug_sink.cpp
  DEPS base net sensors forward mqtt_connect postgres_archive
  EXTERNAL fmt::fmt CURL::libcurl PkgConfig::mosquitto PkgConfig::pqxx nlohmann_json::nlohmann_json
    sparkplug_payload)
