# Each folder uses only those before it (ARCHITECTURE.md).
add_subdirectory(catalog)
add_subdirectory(plant_book)
add_subdirectory(clients)
add_subdirectory(planning)
add_subdirectory(running)
add_subdirectory(programs)
