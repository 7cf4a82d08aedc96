cohort_add_library(daemon LAYER daemon
  SOURCES embedded_site.cpp embedded_site.h restart_throttle.cpp restart_throttle.h lock_file.cpp lock_file.h restart.cpp restart.h site_daemon.cpp site_daemon.h
    site_addresses.cpp site_addresses.h site_files.cpp site_files.h site_store.cpp site_store.h
    space_keeper.cpp space_keeper.h trace_ring.cpp trace_ring.h
  DEPS base config log wire core store store_sqlite net
  EXTERNAL fmt::fmt)

if(COHORT_LIBRARY_ONLY)
  return()
endif()
cohort_add_executable(cohortd LAYER daemon
  SOURCES main.cpp service_manager.cpp service_manager.h
  DEPS base config log net daemon
  EXTERNAL CLI11::CLI11 fmt::fmt PkgConfig::systemd)
