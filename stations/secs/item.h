/// The data of SECS-II messages (SEMI E5): lists of items, and arrays of one type.
///
/// An array keeps the bytes that it has on the wire, and numbers are read from them by value, for
/// peers choose any width: an integer can be read from U1 as from I8.
/// Shape: stations/secs/README.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"

namespace cohort::secs {

/// The values are those on the wire.
enum class Format : std::uint8_t {
  kList = 000,
  kBinary = 010,
  kBoolean = 011,
  kAscii = 020,
  kJis8 = 021,
  kLocalized = 022,  ///< two bytes name the encoding, then the text
  kI8 = 030,
  kI1 = 031,
  kI2 = 032,
  kI4 = 034,
  kF8 = 040,
  kF4 = 044,
  kU8 = 050,
  kU1 = 051,
  kU2 = 052,
  kU4 = 054,
};

/// As SML writes it: "L", "B", "BOOLEAN", "A", "J", "C2", "I1" ... "F8".
std::string_view to_string(Format format);
std::optional<Format> parse_format(std::string_view name);
/// Bytes of one element; of a list 0.
std::size_t element_bytes(Format format);

/// What names a variable, an event, a report, an alarm: a number of any width, or a text.
using Identifier = std::variant<std::uint64_t, std::string>;
std::string to_text(const Identifier& id);

class Item {
 public:
  using List = std::vector<Item>;

  /// An empty list.
  Item() = default;
  static Item list(List items);
  static Item ascii(std::string_view text);
  static Item binary(Bytes bytes);
  static Item boolean(bool value);
  /// Requires: a format of integers, and values that fit its width.
  static Item integers(Format format, const std::vector<std::int64_t>& values);
  static Item unsigned_integers(Format format, const std::vector<std::uint64_t>& values);
  /// Requires: kF4 or kF8. Of kF4: the nearest values.
  static Item reals(Format format, const std::vector<double>& values);
  /// Elements as they lie on the wire. Requires: whole ones, and no list.
  static Item array(Format format, Bytes elements);

  static Item u1(std::uint8_t value) { return unsigned_integers(Format::kU1, {value}); }
  static Item u2(std::uint16_t value) { return unsigned_integers(Format::kU2, {value}); }
  static Item u4(std::uint32_t value) { return unsigned_integers(Format::kU4, {value}); }
  static Item u8(std::uint64_t value) { return unsigned_integers(Format::kU8, {value}); }
  static Item byte(std::uint8_t value) { return binary({value}); }
  /// U4, or a text; U8 where the number needs it. Peers with typed messages want one format for all
  /// the ids of a kind.
  static Item identifier(const Identifier& id);

  Format format() const { return format_; }
  bool is_list() const { return format_ == Format::kList; }
  /// How many elements it has.
  std::size_t size() const;
  /// Of an array: its elements as they lie on the wire.
  ByteView bytes() const;
  /// Of a list. Empty: it has none, or is none.
  const List& items() const;
  const Item* at(std::size_t index) const;

  /// Also of B. Empty: it has no such element, or is of another kind, or the value does not fit.
  std::optional<std::int64_t> integer(std::size_t index = 0) const;
  std::optional<std::uint64_t> unsigned_integer(std::size_t index = 0) const;
  /// Integers too.
  std::optional<double> real(std::size_t index = 0) const;
  /// Also of U1 and B: any byte that is not 0 is true.
  std::optional<bool> truth(std::size_t index = 0) const;
  /// Of A and J.
  std::optional<std::string_view> text() const;
  /// Of one integer, or of a text.
  std::optional<Identifier> identifier() const;

  bool operator==(const Item&) const = default;

 private:
  Item(Format format, Bytes elements) : format_(format), elements_(std::move(elements)) {}

  Format format_ = Format::kList;
  Bytes elements_;
  List items_;
};

/// How many bytes encode() makes.
std::size_t encoded_size(const Item& item);
Bytes encode(const Item& item);
/// One item, without any bytes behind it. Errors: kMalformed (names the place), kLimit. Allocates
/// at most a small multiple of the input.
Result<Item> decode(ByteView bytes);

}  // namespace cohort::secs
