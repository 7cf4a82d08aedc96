# The interface's document is part of the program, which is led by it.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS openapi_base.json)
file(READ openapi_base.json openapi_text)
configure_file(openapi_text.cpp.in openapi_text.cpp @ONLY)

cohort_add_library(mes_gateway LAYER services COLD INSTRUMENTED
  SOURCES accounts.cpp accounts.h CUT api_document.cpp api_document.h command_routes.cpp command_routes.h CUT gateway.cpp gateway.h
    gateway_answers.h gateway_reads.cpp gateway_trace.cpp CUT gateway_changes.cpp gateway_metrics.cpp http_message.h metrics.cpp metrics.h openapi_text.h ${CMAKE_CURRENT_BINARY_DIR}/openapi_text.cpp
    plant_user.cpp plant_user.h problem.cpp problem.h repeats.cpp repeats.h request_rate.h
  DEPS base wire task client tools gate services_protocols service_member commands retention_client
  EXTERNAL fmt::fmt nlohmann_json::nlohmann_json)
