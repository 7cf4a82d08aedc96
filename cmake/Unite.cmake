# Reading headers is half of a compiler's work on a file of ours. So the sources of a library are compiled
# some at a time: a source of the build folder includes them. What stands in an unnamed namespace must
# therefore have a name that no other file of the library gives to something else; the compiler says so.
option(COHORT_UNITE "Compile several sources of a library as one (off: each by itself, as linters want it)" ON)
set(COHORT_UNITED_SOURCES 8)
if(COHORT_IS_PART)
  set(COHORT_UNITED_SOURCES 24)  # nobody edits them there
endif()

# The sources that CMake is to compile for `target` in place of `ARGN`, in `result`. What is no C++ source
# (headers, resources) stays as it is. Paths are relative, so that clones can share a compiler cache.
function(cohort_unite result target count)
  set(single ${ARGN})
  list(FILTER single INCLUDE REGEX "\\.cpp$")
  list(LENGTH single number)
  if(NOT COHORT_UNITE OR number LESS 2)
    set(${result} ${ARGN} PARENT_SCOPE)
    return()
  endif()
  set(others ${ARGN})
  list(FILTER others EXCLUDE REGEX "\\.cpp$")

  set(folder ${CMAKE_CURRENT_BINARY_DIR}/united)
  set(united)
  set(text)
  set(place 0)
  foreach(source IN LISTS single)
    get_filename_component(source ${source} ABSOLUTE)
    file(RELATIVE_PATH path ${folder} ${source})
    string(APPEND text "#include \"${path}\"\n")
    math(EXPR place "${place} + 1")
    math(EXPR rest "${place} % ${count}")
    if(rest EQUAL 0 OR place EQUAL number)
      list(LENGTH united part)
      set(file ${folder}/${target}_${part}.cpp)
      file(CONFIGURE OUTPUT ${file} CONTENT "${text}" @ONLY)
      list(APPEND united ${file})
      set(text)
    endif()
  endforeach()

  # moc reads the headers that belong to the sources that CMake does not see.
  if(CMAKE_AUTOMOC)
    foreach(source IN LISTS single)
      string(REGEX REPLACE "\\.cpp$" ".h" header ${source})
      if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${header})
        list(APPEND others ${header})
      endif()
    endforeach()
    list(REMOVE_DUPLICATES others)
  endif()
  set(${result} ${united} ${others} PARENT_SCOPE)
endfunction()
