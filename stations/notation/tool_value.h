/// Scalars in a tool profile: IDs, states and acknowledge codes.
#pragma once

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "stations/secs/item.h"

namespace cohort::stations {

/// An integer or a text. Values are compared by their spelling, so 7 matches <U1 7>, <I4 7> and
/// <A "7">.
class ToolValue {
 public:
  ToolValue() : ToolValue(0) {}
  ToolValue(std::integral auto number) : text_(std::to_string(number)), is_number_(true) {}
  ToolValue(std::string text) : text_(std::move(text)) {}

  /// Converts an element of an array, or a text without its padding. Booleans become the texts
  /// "true" and "false". A list of one element stands for that element. Returns nullopt for any
  /// other list or a missing element.
  static std::optional<ToolValue> from_item(const secs::Item& item, std::size_t index = 0);

  const std::string& text() const { return text_; }
  bool is_number() const { return is_number_; }
  /// Returns the unsigned integer that the value spells, if any.
  std::optional<std::uint64_t> number() const;
  /// Returns true unless the value is a number that `format` cannot hold.
  bool fits(secs::Format format) const;
  /// Encodes an ID. A text is always ASCII, and a number that does not fit `format` is widened.
  secs::Item to_item(secs::Format format) const;

  bool operator==(const ToolValue& other) const { return text_ == other.text_; }
  /// Sorts unsigned numbers by value.
  std::strong_ordering operator<=>(const ToolValue& other) const {
    if (text_.size() != other.text_.size()) return text_.size() <=> other.text_.size();
    return text_ <=> other.text_;
  }

 private:
  std::string text_;
  bool is_number_ = false;
};

/// The ID of a variable, event, report or alarm.
using ToolId = ToolValue;

/// Returns the number in `item`: a numeric value, a decimal text, or a boolean as 0 or 1, possibly
/// inside lists of one element. Takes the first element of an array. May return infinity or NaN.
std::optional<double> number_in(const secs::Item& item);
/// Returns true if number_in() ignores further elements of an array.
bool has_several_numbers(const secs::Item& item);
/// Returns all scalars in `item`, at any depth, except empty texts.
std::vector<ToolValue> flatten(const secs::Item& item);
/// Encodes IDs as a list.
secs::Item id_list(const std::vector<ToolId>& ids, secs::Format format);
/// Formats values as "1, 2, IDLE".
std::string join_values(const std::vector<ToolValue>& values);
/// Parses a port or slot number, which may follow a prefix as in "LP2". Returns zero on failure.
std::uint8_t trailing_number(const std::string& text);
/// Returns a hash of the item's encoding that is the same on all hosts.
std::uint64_t digest_item(const secs::Item& item);
/// Returns the hash by which the host remembers a reported wafer ID.
inline std::uint64_t digest_wafer_id(const std::string& id) {
  return digest_item(secs::Item::ascii(id));
}

}  // namespace cohort::stations
