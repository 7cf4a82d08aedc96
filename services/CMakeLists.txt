# Libraries and programs of services/.
add_subdirectory(catalog)
add_subdirectory(dispatch_rules)
add_subdirectory(simulation)
add_subdirectory(dispatch)
add_subdirectory(transport)
add_subdirectory(planning)
add_subdirectory(plant_sheets)

# Who may command a service, and how people prove who they are.
add_subdirectory(gate)

# What clients of the services need: their protocols and the calls that go with them.
cohort_add_library(services_protocols LAYER services
  SOURCES restart/api.h restart/client.cpp news/api.h news/bodies.cpp news/bodies.h news/client.cpp news/standing.cpp news/standing.h emulsion/api.h processing/api.h transport/api.h
    remote_execution/api.h remote_execution/client.cpp remote_execution/drain.cpp remote_execution/placement.cpp remote_execution/placement.h station_service/protocol.h
    station_service/client.cpp scheduling/api.h scheduling/rows.h scheduling/history_rows.h scheduling/lists.h scheduling/row_follower.cpp scheduling/row_follower.h scheduling/client.cpp recipes/api.h recipes/client.cpp alarms/api.h alarms/client.cpp alarms/legacy_sight.h clock/api.h clock/client.cpp
    gate/api.h CUT gate/client.cpp gate/question.h gate/local_reads.h gate/service_call.cpp gate/service_call.h gate/roles.cpp gate/roles.h gate/trail_reading.cpp gate/trail_reading.h recorder/api.h recorder/client.cpp sites/api.h sites/client.cpp
    scheduling/model_client.cpp scheduling/model_reply.h scheduling/trace/api.h scheduling/trace_client.cpp scheduling/charts/api.h scheduling/operate/api.h scheduling/families/api.h scheduling/query_names.h
    gateways/forwarding/api.h gateways/api.h
  DEPS base wire task client tools stations catalog gate dispatch
  EXTERNAL fmt::fmt)

add_subdirectory(restart)
add_subdirectory(member)
add_subdirectory(news/service)
add_subdirectory(remote_execution)
add_subdirectory(station_service)
add_subdirectory(alarms)
add_subdirectory(charts)
add_subdirectory(charts/service)
add_subdirectory(commands)
add_subdirectory(clock)
add_subdirectory(operators)
add_subdirectory(recorder)
add_subdirectory(retention)
add_subdirectory(playback)
add_subdirectory(shift)
add_subdirectory(scheduling)
add_subdirectory(scheduling/adapters)

add_subdirectory(gateways)

add_subdirectory(app)
add_subdirectory(run_review)
add_subdirectory(cli)
