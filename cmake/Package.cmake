# What the Debian packages hold: `deploy/package` builds them. The library for programs: Development.cmake.
# What a host of a plant needs (deploy/package): the daemon, every service, simulated stations, `cohort`,
# and how systemd runs them. The console is a package of its own: most hosts have no display.
set(programs cohortd cohort cohort-station cohort-secs cohort-plan cohort-sensors cohort-news cohort-alarms cohort-charts
    cohort-clock cohort-operators cohort-mes-gateway cohort-history-gateway cohort-mqtt-gateway cohort-terminal-gateway
    cohort-alarm-notification cohort-history-forwarding cohort-recorder cohort-remote-execution cohort-scheduling
    cohort-emulsion cohort-processing cohort-transport cohort-workstation-gateway cohort-demo cohort-check)
add_custom_target(host-programs DEPENDS ${programs} cohort-console development)  # cpack takes all or nothing
install(TARGETS ${programs} RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT programs)
install(TARGETS cohort-console RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR} COMPONENT console)
# Debian's C++ runtime is older than the compiler's, so each package has a private copy.
function(cohort_install_runtime component folder)
  set_target_properties(${ARGN} PROPERTIES INSTALL_RPATH $ORIGIN/../lib/${folder} BUILD_WITH_INSTALL_RPATH ON)
  foreach(library libstdc++.so.6 libgcc_s.so.1)
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=${library}
      OUTPUT_VARIABLE file OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
    set(stripped ${PROJECT_BINARY_DIR}/package/${library})
    execute_process(COMMAND ${CMAKE_STRIP} --strip-unneeded -o ${stripped} ${file} COMMAND_ERROR_IS_FATAL ANY)
    install(FILES ${stripped} DESTINATION lib/${folder} COMPONENT ${component})
  endforeach()
endfunction()
cohort_install_runtime(programs cohort ${programs})
cohort_install_runtime(console cohort-console cohort-console)
install(FILES deploy/packaging/cohort-console.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT console)
install(FILES deploy/packaging/cohort-console.svg DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps COMPONENT console)
install(FILES deploy/systemd/cohortd@.service deploy/systemd/cohort-remote-execution@.service
              deploy/systemd/cohort-station@.service deploy/systemd/cohort-plant.service
        DESTINATION lib/systemd/system COMPONENT programs)
install(FILES deploy/systemd/cohort.sysusers DESTINATION lib/sysusers.d RENAME cohort.conf COMPONENT programs)
install(FILES deploy/config/minifab.toml deploy/config/bay.toml deploy/config/fab300.toml deploy/config/one-tool.toml deploy/config/manual-line.toml deploy/config/standard-steps.toml deploy/config/etch-log.csv deploy/config/prometheus-alerts.yml DESTINATION ${CMAKE_INSTALL_DATADIR}/cohort COMPONENT programs)
install(DIRECTORY deploy/config/simulated deploy/config/diode-line DESTINATION ${CMAKE_INSTALL_DATADIR}/cohort COMPONENT programs)
install(DIRECTORY deploy/config/profiles DESTINATION ${CMAKE_INSTALL_DATADIR}/cohort COMPONENT programs)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/cohort RENAME copyright COMPONENT programs)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/cohort-console RENAME copyright COMPONENT console)
install(FILES LICENSE DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/libcohort-dev RENAME copyright COMPONENT development)
# Manual pages and completion of the programs; --all: also the scripts of deploy/ and the documents.
function(cohort_install_manual component option)
  list(TRANSFORM ARGN REPLACE "(.+)" "\"$<TARGET_FILE:\\1>\"")
  list(JOIN ARGN " " files)
  install(CODE "execute_process(COMMAND \"${PROJECT_SOURCE_DIR}/deploy/packaging/install\" ${option}
    \"\$ENV{DESTDIR}\${CMAKE_INSTALL_PREFIX}\" ${files} COMMAND_ERROR_IS_FATAL ANY)" COMPONENT ${component})
endfunction()
cohort_install_manual(programs --all ${programs})
cohort_install_manual(console "" cohort-console)
install(FILES ${PROJECT_BINARY_DIR}/package/sbom.cdx.json
        DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/cohort COMPONENT programs OPTIONAL)

set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_CONTACT "the plant's maintainers <cohort@localhost>")
set(CPACK_PACKAGING_INSTALL_PREFIX /usr)
set(CPACK_PACKAGE_DIRECTORY ${PROJECT_BINARY_DIR}/package)
set(CPACK_STRIP_FILES ON)
set(CPACK_COMPONENTS_ALL programs console development)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_NAME cohort)
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_DEPENDS "systemd, python3, sqlite3, tzdata")
# Used by cohort-hosts, cohort-accounts, cohort-certificates, the manual and email notifications.
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_RECOMMENDS "openssl, openssh-client, man-db, bash-completion, msmtp")
set(CPACK_DEBIAN_PROGRAMS_PACKAGE_CONTROL_EXTRA
    ${PROJECT_SOURCE_DIR}/deploy/systemd/postinst ${PROJECT_SOURCE_DIR}/deploy/systemd/prerm)
set(CPACK_COMPONENT_PROGRAMS_DESCRIPTION "Control suite for semiconductor plants: what a host of a plant runs")
set(CPACK_DEBIAN_CONSOLE_PACKAGE_NAME cohort-console)
# Set-up and the start window run `cohort`, and open pages for printing.
set(CPACK_DEBIAN_CONSOLE_PACKAGE_RECOMMENDS "cohort, xdg-utils")
set(CPACK_COMPONENT_CONSOLE_DESCRIPTION "Operator console of a Cohort plant")
set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_NAME libcohort-dev)
set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_SECTION libdevel)
set(CPACK_DEBIAN_DEVELOPMENT_PACKAGE_DEPENDS "libboost${Boost_VERSION_MAJOR}.${Boost_VERSION_MINOR}-dev, libssl-dev, libsqlite3-dev, libfmt-dev, libspdlog-dev, libtomlplusplus-dev, libcli11-dev")
set(CPACK_COMPONENT_DEVELOPMENT_DESCRIPTION "Libraries and headers for services on Cohort's virtually synchronous groups")
include(CPack)
