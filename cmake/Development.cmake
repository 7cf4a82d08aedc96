# Installs the development component (`cmake --install --component development`):
#     lib/                        the platform's libraries
#     include/cohort/platform/    their headers, with the same include paths as in this tree
#     lib/cmake/cohort/           the files for find_package(cohort)
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)

set(headers_to ${CMAKE_INSTALL_INCLUDEDIR}/cohort)
set(libraries)
foreach(name IN LISTS COHORT_COMPONENTS)
  list(APPEND libraries cohort_${name})
  set_target_properties(cohort_${name} PROPERTIES EXPORT_NAME ${name})
  target_include_directories(cohort_${name} INTERFACE $<INSTALL_INTERFACE:${headers_to}>)
  install(TARGETS cohort_${name} EXPORT cohort
          ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT development)
endforeach()
add_custom_target(development DEPENDS ${libraries})

# Private headers are not installed.
file(GLOB_RECURSE headers CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR} ${PROJECT_SOURCE_DIR}/platform/*.h)
list(FILTER headers EXCLUDE REGEX "^platform/(examples|sim/(app|explore|scenario))/")
foreach(header IN LISTS headers)
  file(READ ${PROJECT_SOURCE_DIR}/${header} text LIMIT 2000)
  if(NOT text MATCHES "Private[ \n/]+to")
    get_filename_component(folder ${header} DIRECTORY)
    install(FILES ${header} DESTINATION ${headers_to}/${folder} COMPONENT development)
  endif()
endforeach()

set(package_to ${CMAKE_INSTALL_LIBDIR}/cmake/cohort)
configure_package_config_file(cmake/cohort-config.cmake.in ${PROJECT_BINARY_DIR}/package/cohort-config.cmake
                              INSTALL_DESTINATION ${package_to})
# Code and data from a release must work with every later version (docs/stability.md).
write_basic_package_version_file(${PROJECT_BINARY_DIR}/package/cohort-config-version.cmake
                                 COMPATIBILITY AnyNewerVersion)
install(EXPORT cohort NAMESPACE cohort:: DESTINATION ${package_to} COMPONENT development)
install(FILES ${PROJECT_BINARY_DIR}/package/cohort-config.cmake
              ${PROJECT_BINARY_DIR}/package/cohort-config-version.cmake
        DESTINATION ${package_to} COMPONENT development)
