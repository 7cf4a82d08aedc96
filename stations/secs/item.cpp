#include "stations/secs/item.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <utility>

#include "platform/base/assert.h"
#include "stations/secs/limits.h"

namespace cohort::secs {

namespace {

struct FormatFacts {
  Format format;
  std::string_view name;
  std::size_t bytes;
};
constexpr std::array<FormatFacts, 16> kFormats{{{Format::kList, "L", 0},
                                                {Format::kBinary, "B", 1},
                                                {Format::kBoolean, "BOOLEAN", 1},
                                                {Format::kAscii, "A", 1},
                                                {Format::kJis8, "J", 1},
                                                {Format::kLocalized, "C2", 1},
                                                {Format::kI8, "I8", 8},
                                                {Format::kI1, "I1", 1},
                                                {Format::kI2, "I2", 2},
                                                {Format::kI4, "I4", 4},
                                                {Format::kF8, "F8", 8},
                                                {Format::kF4, "F4", 4},
                                                {Format::kU8, "U8", 8},
                                                {Format::kU1, "U1", 1},
                                                {Format::kU2, "U2", 2},
                                                {Format::kU4, "U4", 4}}};

const FormatFacts* facts_of(Format format) {
  const auto found = std::find_if(kFormats.begin(), kFormats.end(),
                                  [format](const auto& each) { return each.format == format; });
  return found == kFormats.end() ? nullptr : &*found;
}

bool is_signed(Format format) {
  return format == Format::kI1 || format == Format::kI2 || format == Format::kI4 ||
         format == Format::kI8;
}
bool is_unsigned(Format format) {
  return format == Format::kU1 || format == Format::kU2 || format == Format::kU4 ||
         format == Format::kU8;
}
/// Codes are binary with most peers, and numbers with some.
bool reads_as_unsigned(Format format) {
  return is_unsigned(format) || format == Format::kBinary;
}
bool is_text(Format format) {
  return format == Format::kAscii || format == Format::kJis8;
}

void append_big_endian(Bytes& out, std::uint64_t value, std::size_t bytes) {
  for (std::size_t i = bytes; i-- > 0;) out.push_back(static_cast<std::uint8_t>(value >> (8 * i)));
}

std::uint64_t read_big_endian(ByteView bytes) {
  std::uint64_t value = 0;
  for (const std::uint8_t byte : bytes) value = value << 8 | byte;
  return value;
}

/// The element's bits, those of a negative number carried on to 64.
std::uint64_t extended(ByteView element) {
  std::uint64_t value = read_big_endian(element);
  const std::size_t unused = 64 - 8 * element.size();
  if (unused != 0 && (element.front() & 0x80) != 0) value |= ~std::uint64_t{0} << (64 - unused);
  return value;
}

}  // namespace

std::string_view to_string(Format format) {
  const FormatFacts* const facts = facts_of(format);
  return facts == nullptr ? "?" : facts->name;
}

std::optional<Format> parse_format(std::string_view name) {
  for (const FormatFacts& each : kFormats) {
    if (each.name == name) return each.format;
  }
  return std::nullopt;
}

std::size_t element_bytes(Format format) {
  const FormatFacts* const facts = facts_of(format);
  return facts == nullptr ? 1 : facts->bytes;
}

std::string to_text(const Identifier& id) {
  if (const auto* const number = std::get_if<std::uint64_t>(&id)) return std::to_string(*number);
  return std::get<std::string>(id);
}

// ---- making items

Item Item::list(List items) {
  COHORT_ASSERT(items.size() <= limits::kItemBytes, "a list can have at most 16,777,215 elements");
  Item item;
  item.items_ = std::move(items);
  return item;
}

Item Item::array(Format format, Bytes elements) {
  const std::size_t each = element_bytes(format);
  COHORT_ASSERT(each != 0 && elements.size() % each == 0,
                "the array size must be a multiple of the element size");
  COHORT_ASSERT(elements.size() <= limits::kItemBytes,
                "an array can have at most 16,777,215 bytes");
  return {format, std::move(elements)};
}

Item Item::ascii(std::string_view text) {
  return array(Format::kAscii, Bytes(text.begin(), text.end()));
}

Item Item::binary(Bytes bytes) {
  return array(Format::kBinary, std::move(bytes));
}

Item Item::boolean(bool value) {
  return array(Format::kBoolean, {static_cast<std::uint8_t>(value ? 1 : 0)});
}

Item Item::integers(Format format, const std::vector<std::int64_t>& values) {
  const std::size_t each = element_bytes(format);
  Bytes elements;
  elements.reserve(values.size() * each);
  for (const std::int64_t value : values) {
    const std::size_t bits = 8 * each - (is_signed(format) ? 1 : 0);
    const std::int64_t rest = value >> std::min<std::size_t>(bits, 63);
    COHORT_ASSERT(rest == 0 || (rest == -1 && is_signed(format)), "the value must fit the format");
    append_big_endian(elements, static_cast<std::uint64_t>(value), each);
  }
  return array(format, std::move(elements));
}

Item Item::unsigned_integers(Format format, const std::vector<std::uint64_t>& values) {
  COHORT_ASSERT(is_unsigned(format), "the format must be an unsigned integer type");
  const std::size_t each = element_bytes(format);
  Bytes elements;
  elements.reserve(values.size() * each);
  for (const std::uint64_t value : values) {
    COHORT_ASSERT(each == 8 || value >> (8 * each) == 0, "the value must fit the format");
    append_big_endian(elements, value, each);
  }
  return array(format, std::move(elements));
}

Item Item::reals(Format format, const std::vector<double>& values) {
  COHORT_ASSERT(format == Format::kF4 || format == Format::kF8,
                "the format must be a floating-point type");
  Bytes elements;
  elements.reserve(values.size() * element_bytes(format));
  for (const double value : values) {
    const std::uint64_t bits = format == Format::kF8
                                   ? std::bit_cast<std::uint64_t>(value)
                                   : std::bit_cast<std::uint32_t>(static_cast<float>(value));
    append_big_endian(elements, bits, element_bytes(format));
  }
  return array(format, std::move(elements));
}

Item Item::identifier(const Identifier& id) {
  if (const auto* const text = std::get_if<std::string>(&id)) return ascii(*text);
  const std::uint64_t number = std::get<std::uint64_t>(id);
  return unsigned_integers(number <= UINT32_MAX ? Format::kU4 : Format::kU8, {number});
}

// ---- reading items

std::size_t Item::size() const {
  return is_list() ? items_.size() : elements_.size() / element_bytes(format_);
}

ByteView Item::bytes() const {
  return elements_;
}

const Item::List& Item::items() const {
  return items_;
}

const Item* Item::at(std::size_t index) const {
  return index < items_.size() ? &items_[index] : nullptr;
}

std::optional<std::int64_t> Item::integer(std::size_t index) const {
  if (is_list() || index >= size()) return std::nullopt;
  const std::size_t each = element_bytes(format_);
  const ByteView element = bytes().subspan(index * each, each);
  if (is_signed(format_)) return static_cast<std::int64_t>(extended(element));
  const std::uint64_t value = read_big_endian(element);
  const bool fits = value <= static_cast<std::uint64_t>(INT64_MAX);
  if (!reads_as_unsigned(format_) || !fits) return std::nullopt;
  return static_cast<std::int64_t>(value);
}

std::optional<std::uint64_t> Item::unsigned_integer(std::size_t index) const {
  if (reads_as_unsigned(format_) && index < size()) {
    const std::size_t each = element_bytes(format_);
    return read_big_endian(bytes().subspan(index * each, each));
  }
  const auto value = integer(index);
  if (!value || *value < 0) return std::nullopt;
  return static_cast<std::uint64_t>(*value);
}

std::optional<double> Item::real(std::size_t index) const {
  const bool is_real = format_ == Format::kF4 || format_ == Format::kF8;
  if (!is_real) {
    if (const auto value = integer(index)) return static_cast<double>(*value);
    const auto large = unsigned_integer(index);
    return large ? std::optional(static_cast<double>(*large)) : std::nullopt;
  }
  if (index >= size()) return std::nullopt;
  const std::size_t each = element_bytes(format_);
  const std::uint64_t bits = read_big_endian(bytes().subspan(index * each, each));
  if (format_ == Format::kF8) return std::bit_cast<double>(bits);
  return std::bit_cast<float>(static_cast<std::uint32_t>(bits));
}

std::optional<bool> Item::truth(std::size_t index) const {
  const bool has_truth =
      format_ == Format::kBoolean || format_ == Format::kBinary || format_ == Format::kU1;
  if (!has_truth || index >= size()) return std::nullopt;
  return elements_[index] != 0;
}

std::optional<std::string_view> Item::text() const {
  if (!is_text(format_)) return std::nullopt;
  return std::string_view(reinterpret_cast<const char*>(elements_.data()), elements_.size());
}

std::optional<Identifier> Item::identifier() const {
  if (const auto name = text()) return Identifier(std::string(*name));
  if (size() != 1) return std::nullopt;
  const auto number = unsigned_integer();
  return number ? std::optional(Identifier(*number)) : std::nullopt;
}

// ---- the bytes

namespace {

std::size_t length_bytes(std::size_t length) {
  return length <= 0xff ? 1 : length <= 0xffff ? 2 : 3;
}

/// Lists say how many elements follow, arrays how many bytes.
std::size_t length_of(const Item& item) {
  return item.is_list() ? item.items().size() : item.bytes().size();
}

void write(Bytes& out, const Item& item) {
  const std::size_t length = length_of(item);
  const std::size_t bytes = length_bytes(length);
  const auto code = static_cast<std::size_t>(item.format());
  out.push_back(static_cast<std::uint8_t>(code << 2 | bytes));
  append_big_endian(out, length, bytes);
  out.insert(out.end(), item.bytes().begin(), item.bytes().end());
  for (const Item& each : item.items()) write(out, each);
}

class Reader {
 public:
  explicit Reader(ByteView bytes) : all_(bytes), left_(bytes) {}

  Result<Item> read(std::size_t depth) {
    if (++items_ > limits::kItemsPerMessage) return refuse(Errc::kLimit, "too many items");
    if (depth > limits::kItemDepth) return refuse(Errc::kLimit, "lists are nested too deeply");
    if (left_.empty()) return refuse(Errc::kMalformed, "an item is missing");
    const std::uint8_t head = take(1).front();
    const auto format = static_cast<Format>(head >> 2);
    const std::size_t bytes = head & 3;
    if (facts_of(format) == nullptr) return refuse(Errc::kMalformed, "unknown item format");
    if (bytes == 0 || left_.size() < bytes) return refuse(Errc::kMalformed, "missing item length");
    const auto length = static_cast<std::size_t>(read_big_endian(take(bytes)));
    return format == Format::kList ? read_list(length, depth) : read_array(format, length);
  }
  bool is_done() const { return left_.empty(); }
  std::unexpected<Error> refuse(Errc code, std::string_view why) const {
    return make_error(code, "byte " + std::to_string(all_.size() - left_.size()) +
                                " of the message body: " + std::string(why));
  }

 private:
  ByteView take(std::size_t bytes) {
    const ByteView taken = left_.first(bytes);
    left_ = left_.subspan(bytes);
    return taken;
  }

  Result<Item> read_list(std::size_t length, std::size_t depth) {
    // Each element has two bytes at least: a list cannot promise more than there is.
    if (length > left_.size() / 2) return refuse(Errc::kMalformed, "truncated list");
    if (items_ + length > limits::kItemsPerMessage) return refuse(Errc::kLimit, "too many items");
    Item::List items;
    items.reserve(length);
    for (std::size_t i = 0; i < length; ++i) {
      auto item = read(depth + 1);
      if (!item) return item;
      items.push_back(std::move(*item));
    }
    return Item::list(std::move(items));
  }

  Result<Item> read_array(Format format, std::size_t length) {
    if (length > left_.size()) return refuse(Errc::kMalformed, "truncated item");
    if (length % element_bytes(format) != 0) {
      return refuse(Errc::kMalformed, "the array length is not a multiple of the element size");
    }
    const ByteView elements = take(length);
    return Item::array(format, Bytes(elements.begin(), elements.end()));
  }

  ByteView all_;
  ByteView left_;
  std::size_t items_ = 0;
};

}  // namespace

std::size_t encoded_size(const Item& item) {
  std::size_t size = 1 + length_bytes(length_of(item)) + item.bytes().size();
  for (const Item& each : item.items()) size += encoded_size(each);
  return size;
}

Bytes encode(const Item& item) {
  Bytes out;
  out.reserve(encoded_size(item));
  write(out, item);
  return out;
}

Result<Item> decode(ByteView bytes) {
  if (bytes.size() > limits::kMessageBytes) {
    return make_error(Errc::kLimit, "the message is longer than 16 MiB");
  }
  Reader reader(bytes);
  auto item = reader.read(1);
  if (item && !reader.is_done())
    return reader.refuse(Errc::kMalformed, "unexpected data after the item");
  return item;
}

}  // namespace cohort::secs
