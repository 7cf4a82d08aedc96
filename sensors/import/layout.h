/// The layout of a tool's log: the options that describe it, and the file that stores them
/// (docs/formats/tables.md).
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "sensors/import/reading_options.h"

namespace cohort::sensors {

struct LayoutOption {
  enum class Kind : std::uint8_t {
    kText,
    kList,      ///< Several values, separated by commas on the command line.
    kRepeated,  ///< Several values, which may contain commas.
    kFlag
  };
  std::string_view name;
  Kind kind;
  std::string_view type;  ///< Placeholder for the value in the help text.
  std::string_view help;
};

/// Returns all options, in the order of the help text.
std::span<const LayoutOption> layout_options();

/// Returns an option's first value, or an empty string.
std::string layout_value(const Layout& layout, std::string_view option);
/// Returns `base`, with the options of `overrides` in place of its own.
Layout merge_layouts(Layout base, const Layout& overrides);
/// Validates and converts the options. Errors: kInvalidArgument.
Result<ReadingOptions> parse_layout(const Layout& layout);

/// Parses a layout file. Errors: kInvalidArgument, with `name` and the line of each problem.
Result<Layout> parse_layout_file(std::string_view text, const std::string& name,
                                 std::span<const LayoutOption> options = layout_options());
/// `command` is the one that takes the `options`.
std::string format_layout_file(const Layout& layout,
                               std::span<const LayoutOption> options = layout_options(),
                               std::string_view command = "history import");

}  // namespace cohort::sensors
