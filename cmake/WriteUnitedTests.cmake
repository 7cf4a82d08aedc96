# Writes one source that includes several tests. The build runs it when one of them has changed:
#   cmake -D UNITED=FILE -D "TESTS=FILE;FILE..." -P WriteUnitedTests.cmake
# Tests give the same names to different things, so each stands in a namespace of its own.
# Their headers come before, outside of these namespaces.
get_filename_component(folder ${UNITED} DIRECTORY)
set(headers)
set(bodies)
foreach(test IN LISTS TESTS)
  get_filename_component(name ${test} NAME_WE)
  get_filename_component(beside ${test} DIRECTORY)
  file(STRINGS ${test} lines REGEX "^#include (<.*>|\".*\\.h\")")
  foreach(line IN LISTS lines)
    string(REGEX MATCH "\"(.*\\.h)\"" quoted "${line}")
    if(quoted AND EXISTS ${beside}/${CMAKE_MATCH_1})
      file(RELATIVE_PATH path ${folder} ${beside}/${CMAKE_MATCH_1})
      set(line "#include \"${path}\"")
    endif()
    string(APPEND headers "${line}\n")
  endforeach()
  file(RELATIVE_PATH path ${folder} ${test})
  string(APPEND bodies "namespace ${name} {\n#include \"${path}\"\n}\n")
endforeach()
file(WRITE ${UNITED} "${headers}${bodies}")
