/// Error reporting for the file arguments of cohort-sim and cohort-check.
#pragma once

#include <fmt/format.h>

#include "platform/base/result.h"

namespace cohort::sim::app {

/// Prints the error and returns the exit code for an invalid argument.
inline int report_file_error(const Error& error) {
  fmt::print(stderr, "{}\n", error.text);
  return 2;
}

}  // namespace cohort::sim::app
