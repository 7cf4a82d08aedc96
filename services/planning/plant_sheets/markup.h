/// The LaTeX and HTML that cells keep when they are copied from a paper or a web page. Private to
/// this library.
#pragma once

#include <string>
#include <string_view>

namespace cohort::services::sheets {

/// Returns the text as it is displayed, with "^" before an exponent and "_" before an index.
/// Unknown commands, entities and tags stay as they are.
std::string decode_markup(std::string_view text);

/// Returns the first LaTeX command or HTML entity, such as "\frac" or "&amp;", or an empty string.
std::string_view find_markup(std::string_view text);

}  // namespace cohort::services::sheets
