#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "stations/secs/sml.h"

namespace cohort::secs {

namespace {

/// Returns the byte length of the first character if it can be printed between quotes (ASCII, or
/// UTF-8 from U+00A0 up), otherwise zero.
std::size_t readable_bytes(ByteView bytes) {
  const std::uint8_t first = bytes.front();
  if (first < 0x80) return first >= 0x20 && first != 0x7f && first != '"' ? 1 : 0;
  const std::size_t length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  constexpr std::array<std::uint32_t, 5> kMinCodePoint{0, 0, 0xa0, 0x800, 0x10000};
  if (first < 0xc0 || first >= 0xf8 || bytes.size() < length) return 0;
  std::uint32_t character = first & (0x7fU >> length);
  for (const std::uint8_t each : bytes.subspan(1, length - 1)) {
    if ((each & 0xc0) != 0x80) return 0;
    character = character << 6 | (each & 0x3fU);
  }
  const bool is_surrogate = character >= 0xd800 && character < 0xe000;
  return character < kMinCodePoint.at(length) || character > 0x10ffff || is_surrogate ? 0 : length;
}

void print_text(std::string& out, ByteView bytes) {
  bool is_quoted = false;
  while (!bytes.empty()) {
    const std::size_t readable = readable_bytes(bytes);
    if ((readable > 0) != is_quoted) {
      out += is_quoted ? "\"" : " \"";
      is_quoted = !is_quoted;
    }
    if (is_quoted) {
      for (const std::uint8_t byte : bytes.first(readable)) out += static_cast<char>(byte);
    } else {
      out += fmt::format(" 0x{:02X}", bytes.front());
    }
    bytes = bytes.subspan(std::max<std::size_t>(readable, 1));
  }
  if (is_quoted) out += '"';
}

/// Prints the two encoding bytes, then the text.
void print_localized(std::string& out, ByteView bytes) {
  const std::size_t encoding = std::min<std::size_t>(bytes.size(), 2);
  for (const std::uint8_t each : bytes.first(encoding)) out += fmt::format(" 0x{:02X}", each);
  print_text(out, bytes.subspan(encoding));
}

void print_element(std::string& out, const Item& item, std::size_t index) {
  switch (item.format()) {
    case Format::kBoolean:
      out += item.truth(index).value_or(false) ? " T" : " F";
      break;
    case Format::kBinary:
      out += fmt::format(" 0x{:02X}", item.bytes()[index]);
      break;
    case Format::kF4:
      out += fmt::format(" {}", static_cast<float>(*item.real(index)));
      break;
    case Format::kF8:
      out += fmt::format(" {}", *item.real(index));
      break;
    case Format::kU8:
      out += fmt::format(" {}", *item.unsigned_integer(index));
      break;
    default:
      out += fmt::format(" {}", item.integer(index).value_or(0));
      break;
  }
}

void print(std::string& out, const Item& item, std::size_t depth) {
  out.append(2 * depth, ' ').append("<").append(to_string(item.format()));
  if (item.is_list()) {
    out += fmt::format(" [{}]", item.size());
    if (item.size() > 0) out += '\n';
    for (const Item& each : item.items()) print(out, each, depth + 1);
    out.append(item.size() > 0 ? 2 * depth : 0, ' ').append(">\n");
    return;
  }
  if (item.text()) {
    print_text(out, item.bytes());
  } else if (item.format() == Format::kLocalized) {
    print_localized(out, item.bytes());
  } else {
    for (std::size_t i = 0; i < item.size(); ++i) print_element(out, item, i);
  }
  out += ">\n";
}

}  // namespace

std::string to_sml(const Item& item) {
  std::string out;
  print(out, item, 0);
  return out;
}

std::string to_sml(const Message& message) {
  std::string out = name_of(message) + (message.wants_reply ? " W\n" : "\n");
  if (message.item) print(out, *message.item, 0);
  return out + ".\n";
}

}  // namespace cohort::secs
