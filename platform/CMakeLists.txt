foreach(folder base wire core config log task sqlite store net client client/adapters tools daemon sim)
  add_subdirectory(${folder})
endforeach()
