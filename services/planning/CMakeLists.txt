add_subdirectory(simulation)
add_subdirectory(forecast)
add_subdirectory(plant_sheets)
