/// SML, the text form of SECS-II messages that engineers read and write:
///
///     S1F14
///     <L [2]
///       <B 0x00>
///       <L [2]
///         <A "TRACK1">
///         <A "1.0">
///       >
///     >
///     .
///
/// Printing has one form. Reading takes what manuals and other programs write as well
/// (stations/secs/README.md): other quotes, names and counts, remarks, signs. A text's characters
/// that cannot be printed stand between its quoted parts as 0x numbers.
#pragma once

#include <string>
#include <string_view>

#include "stations/secs/message.h"

namespace cohort::secs {

/// Ensures: parse_item(to_sml(x)) == x, but for what a NaN has in its fraction.
std::string to_sml(const Item& item);
std::string to_sml(const Message& message);

/// Errors: kMalformed, kLimit; the text names the line and the column.
Result<Item> parse_item(std::string_view sml);
Result<Message> parse_message(std::string_view sml);

}  // namespace cohort::secs
