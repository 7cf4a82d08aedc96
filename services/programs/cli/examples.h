/// The examples in the help of `cohort`.
#pragma once

#include <string_view>
#include <vector>

namespace cohort::cli {

/// Returns the first few examples of a command, such as "cohort lots", and of its subcommands.
std::vector<std::string_view> find_examples(std::string_view path);

}  // namespace cohort::cli
