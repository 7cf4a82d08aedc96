/// Error messages shared by files.cpp and output_file.cpp. Private to this library.
#pragma once

#include <filesystem>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::config {

/// Returns a kIo error of the form "PATH: cannot ACTION: CAUSE". `error` is an errno value.
std::unexpected<Error> file_error(const std::filesystem::path& path, std::string_view action,
                                  int error);

}  // namespace cohort::config
