/// Building blocks for self-contained, printable HTML pages.
#pragma once

#include <string>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::services::traveler {

/// Returns a <figure> with a Code 128 barcode of `text` as inline SVG, and the caption below it.
/// Errors: kInvalidArgument if `text` is not printable ASCII, or is too long for a barcode.
Result<std::string> barcode_figure(std::string_view label, std::string_view text);

/// Escapes text for HTML, and keeps its line breaks.
std::string escape_multiline(std::string_view text);

/// Returns the style of all sheets. It applies only within their outer element.
std::string_view printed_style();

/// Returns a complete page. `sheet` is inserted as it is; `title` is escaped.
std::string printed_page(std::string_view title, std::string_view sheet);

}  // namespace cohort::services::traveler
