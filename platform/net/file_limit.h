/// The limit on open files, for programs that hold a connection to every station.
#pragma once

#include <sys/resource.h>

namespace cohort::net {

/// Raises the process's soft limit, which is often 1,024, to its hard limit. A failure is ignored,
/// because any file or socket that exceeds the limit reports its own error.
inline void raise_open_file_limit() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
}

}  // namespace cohort::net
