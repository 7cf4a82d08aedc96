add_subdirectory(authorization)
add_subdirectory(transport)

# Plain data, in a layer of its own so that the console's models can use it.
add_library(cohort_replies INTERFACE scheduling/replies/api.h scheduling/replies/details.h scheduling/replies/history_rows.h
  scheduling/replies/lists.h scheduling/replies/operate.h scheduling/replies/rows.h)
set_target_properties(cohort_replies PROPERTIES COHORT_LAYER replies COHORT_USES catalog)
target_include_directories(cohort_replies INTERFACE ${PROJECT_BINARY_DIR}/include/replies)

# The services' protocols, and the calls that use them.
cohort_add_library(services_protocols LAYER services
  SOURCES restart/api.h restart/client.cpp news/api.h news/bodies.cpp news/bodies.h news/client.cpp news/standing.cpp news/standing.h
    emulsion/api.h processing/api.h transport/api.h
    remote_execution/api.h remote_execution/client.cpp remote_execution/drain.cpp remote_execution/placement.cpp remote_execution/placement.h
    station_service/api.h station_service/client.cpp station_service/connections.h station_service/messages.h station_service/order.cpp
    station_service/order.h station_service/protocol.h station_service/scheduling_address.h station_service/station_owner.h
    CUT scheduling/api.h scheduling/row_follower.cpp scheduling/row_follower.h
    scheduling/client.cpp recipes/api.h recipes/client.cpp alarms/api.h alarms/client.cpp alarms/legacy_sight.h clock/api.h clock/client.cpp
    CUT operators/api.h operators/client.cpp operators/question.h operators/local_reads.h operators/service_call.cpp operators/service_call.h
    operators/roles.cpp operators/roles.h operators/trail_reading.cpp operators/trail_reading.h sites/api.h sites/client.cpp
    scheduling/model_client.cpp scheduling/model_reply.h scheduling/trace/api.h scheduling/trace_client.cpp scheduling/records_client.cpp scheduling/records/api.h scheduling/charts/api.h
    scheduling/families/api.h scheduling/shifts/api.h gateways/forwarding/api.h gateways/api.h
    CUT recorder/api.h recorder/client.cpp recorder/limits.h recorder/moment.cpp recorder/moment.h recorder/stays.cpp recorder/stays.h
  DEPS base wire task client tools stations catalog gate dispatch
  EXTERNAL fmt::fmt)

add_subdirectory(charts)
add_subdirectory(commands)
add_subdirectory(operate)
add_subdirectory(result_file)
add_subdirectory(traveler)
add_subdirectory(retention)
add_subdirectory(playback)
add_subdirectory(shift)
add_subdirectory(run_review)
