// Paths of the checkout and its build. They are not macros, so that clones share compiled tests.
#pragma once

#include <string_view>

namespace cohort::tests {

/// Returns the absolute path of `relative` in the checkout. The text lives as long as the process.
const char* source_path(std::string_view relative = {});
/// Does the same for the build folder, as in build_path("bin/cohort").
const char* build_path(std::string_view relative = {});

}  // namespace cohort::tests
