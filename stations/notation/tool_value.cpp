#include "stations/notation/tool_value.h"

#include <fmt/format.h>

#include <array>
#include <charconv>

#include "platform/base/rng.h"

namespace cohort::stations {

using secs::Format;
using secs::Item;

namespace {

bool is_signed_format(Format format) {
  return to_string(format).starts_with('I');
}

const Item& unwrap_single(const Item& item) {
  return item.items().size() == 1 ? unwrap_single(item.items().front()) : item;
}

/// Reads a number. An F4 value counts as its shortest decimal, which is what the tool displays.
std::optional<double> displayed_real(const Item& item, std::size_t index = 0) {
  std::optional<double> number = item.real(index);
  if (!number || item.format() != Format::kF4) return number;
  std::array<char, 32> text{};
  const auto written = std::to_chars(text.begin(), text.end(), static_cast<float>(*number));
  std::from_chars(text.begin(), written.ptr, *number);
  return number;
}

void append_scalars(const Item& item, std::vector<ToolValue>& values) {
  for (const Item& each : item.items()) append_scalars(each, values);
  const std::size_t count = item.is_list() ? 0 : item.text() ? 1 : item.size();
  for (std::size_t index = 0; index < count; ++index) {
    auto value = ToolValue::from_item(item, index);
    if (value && !value->text().empty()) values.push_back(std::move(*value));
  }
}

}  // namespace

std::optional<ToolValue> ToolValue::from_item(const Item& item, std::size_t index) {
  if (item.items().size() == 1) return from_item(unwrap_single(item), index);
  if (auto text = item.text()) {
    while (text->ends_with(' ') || text->ends_with('\0')) text->remove_suffix(1);
    while (text->starts_with(' ')) text->remove_prefix(1);
    return std::string(*text);
  }
  if (item.format() == Format::kBoolean && index < item.size()) {
    return std::string(item.truth(index) == true ? "true" : "false");
  }
  if (const auto number = item.unsigned_integer(index)) return *number;
  if (const auto number = item.integer(index)) return *number;
  if (const auto number = displayed_real(item, index)) return fmt::format("{}", *number);
  return std::nullopt;
}

std::optional<std::uint64_t> ToolValue::number() const {
  std::uint64_t value = 0;
  const char* const end = text_.data() + text_.size();
  const auto parsed = std::from_chars(text_.data(), end, value);
  return parsed.ec == std::errc() && parsed.ptr == end ? std::optional(value) : std::nullopt;
}

bool ToolValue::fits(Format format) const {
  if (!is_number_ || format == Format::kAscii) return true;
  const std::size_t bits = (8 * element_bytes(format)) - (is_signed_format(format) ? 1 : 0);
  const auto value = number();
  return value && (bits >= 64 || *value >> bits == 0);
}

Item ToolValue::to_item(Format format) const {
  const auto value = number();
  if (!is_number_ || !value || format == Format::kAscii) return Item::ascii(text_);
  if (!fits(format)) return Item::identifier(*value);
  return is_signed_format(format) ? Item::integers(format, {static_cast<std::int64_t>(*value)})
                                  : Item::unsigned_integers(format, {*value});
}

std::optional<double> number_in(const Item& item) {
  const Item& value = unwrap_single(item);
  if (value.format() == Format::kBoolean && value.size() > 0) return value.truth() == true ? 1 : 0;
  auto text = value.text();
  if (!text) return displayed_real(value);
  constexpr std::string_view kPadding(" \t\r\n\0", 5);
  while (!text->empty() && kPadding.contains(text->back())) text->remove_suffix(1);
  while (!text->empty() && kPadding.contains(text->front())) text->remove_prefix(1);
  if (text->starts_with('+') && !text->starts_with("+-")) text->remove_prefix(1);
  double number = 0;
  const char* const end = text->data() + text->size();
  const auto parsed = std::from_chars(text->data(), end, number);
  return parsed.ec == std::errc() && parsed.ptr == end ? std::optional(number) : std::nullopt;
}

bool has_several_numbers(const Item& item) {
  const Item& value = unwrap_single(item);
  return value.real(1).has_value();
}

std::vector<ToolValue> flatten(const Item& item) {
  std::vector<ToolValue> values;
  append_scalars(item, values);
  return values;
}

Item id_list(const std::vector<ToolId>& ids, Format format) {
  Item::List items;
  for (const ToolId& id : ids) items.push_back(id.to_item(format));
  return Item::list(std::move(items));
}

std::string join_values(const std::vector<ToolValue>& values) {
  std::string text;
  for (const ToolValue& each : values) (text += text.empty() ? "" : ", ") += each.text();
  return text;
}

std::uint8_t trailing_number(const std::string& text) {
  const auto number = ToolValue(text.substr(text.find_last_not_of("0123456789") + 1)).number();
  return number && *number <= UINT8_MAX ? static_cast<std::uint8_t>(*number) : 0;
}

std::uint64_t digest_item(const Item& item) {
  std::uint64_t digest = 0;
  for (const std::uint8_t byte : secs::encode(item)) digest = mix64(digest ^ byte);
  return digest;
}

}  // namespace cohort::stations
