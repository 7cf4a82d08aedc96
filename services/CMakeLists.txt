# Libraries and programs of services/.
foreach(folder simulation dispatch transport planning)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()

# Who may command a service, and how people prove who they are.
add_subdirectory(operators/gate)

# What clients of the services need: their protocols and the calls that go with them.
cohort_add_library(services_protocols LAYER services
  SOURCES restart/api.h restart/client.cpp news/api.h news/bodies.cpp news/bodies.h news/client.cpp news/standing.cpp news/standing.h emulsion/protocol.h processing/protocol.h transport/protocol.h
    remote_execution/api.h remote_execution/client.cpp remote_execution/drain.cpp remote_execution/drain.h remote_execution/placement.cpp remote_execution/placement.h station_service/protocol.h
    station_service/client.cpp scheduling/api.h scheduling/rows.h scheduling/client.cpp recipes/api.h recipes/client.cpp alarms/api.h alarms/client.cpp clock/api.h clock/client.cpp
    operators/api.h CUT operators/client.cpp operators/question.h operators/service_call.cpp operators/service_call.h operators/roles.cpp operators/roles.h operators/trail_reading.cpp operators/trail_reading.h recorder/api.h recorder/client.cpp sites/api.h sites/client.cpp
    gateways/forwarding/protocol.h gateways/notices.h
  DEPS base wire task client tools stations gate dispatch
  EXTERNAL fmt::fmt)

add_subdirectory(restart)
add_subdirectory(member)
add_subdirectory(news/service)
add_subdirectory(remote_execution)
add_subdirectory(station_service)
add_subdirectory(alarms)
add_subdirectory(clock)
add_subdirectory(operators/service)
if(TARGET cohort_store)
  add_subdirectory(recorder)
endif()
if(TARGET cohort_dispatch AND TARGET cohort_store)
  add_subdirectory(scheduling)
  if(TARGET cohort_store_sqlite)
    add_subdirectory(scheduling/adapters)
  endif()
endif()

add_subdirectory(gateways)

foreach(folder app cli)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
  endif()
endforeach()
