#include "sensors/modbus/device.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <utility>

#include "platform/base/assert.h"

namespace cohort::sensors::modbus {
namespace {

constexpr std::array<std::pair<std::string_view, Table>, 2> kTables{
    {{"holding", Table::kHolding}, {"input", Table::kInput}}};
constexpr std::array<std::pair<std::string_view, Type>, 8> kTypes{{{"int16", Type::kInt16},
                                                                   {"uint16", Type::kUint16},
                                                                   {"int32", Type::kInt32},
                                                                   {"uint32", Type::kUint32},
                                                                   {"float32", Type::kFloat32},
                                                                   {"int64", Type::kInt64},
                                                                   {"uint64", Type::kUint64},
                                                                   {"float64", Type::kFloat64}}};

template <typename Names>
auto parse(const Names& names, std::string_view name, const char* allowed)
    -> Result<decltype(names.front().second)> {
  for (const auto& [known, value] : names) {
    if (known == name) return value;
  }
  return make_error(Errc::kInvalidArgument,
                    "'" + std::string(name) + "' is unknown; allowed: " + allowed);
}

}  // namespace

std::size_t words_of(Type type) {
  if (type == Type::kInt64 || type == Type::kUint64 || type == Type::kFloat64) return kMaxWords;
  return type == Type::kInt16 || type == Type::kUint16 ? 1 : 2;
}

Result<Table> parse_table(std::string_view name) {
  return parse(kTables, name, kTableNames);
}
Result<Type> parse_type(std::string_view name) {
  return parse(kTypes, name, kTypeNames);
}

std::optional<double> value_of(const Register& place, std::span<const std::uint16_t> words) {
  COHORT_ASSERT(words.size() == words_of(place.type),
                "the word count must match the register type");
  std::uint64_t bits = 0;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::uint16_t word = words[place.low_word_first ? words.size() - 1 - i : i];
    bits = bits << 16 | (place.low_byte_first ? std::byteswap(word) : word);
  }
  if (std::ranges::find(place.no_value, bits) != place.no_value.end()) return std::nullopt;
  double raw = 0;
  switch (place.type) {
    case Type::kInt16:
      raw = static_cast<std::int16_t>(bits);
      break;
    case Type::kInt32:
      raw = static_cast<std::int32_t>(bits);
      break;
    case Type::kInt64:
      raw = static_cast<double>(static_cast<std::int64_t>(bits));
      break;
    case Type::kUint16:
    case Type::kUint32:
    case Type::kUint64:
      raw = static_cast<double>(bits);
      break;
    case Type::kFloat32:
      raw = std::bit_cast<float>(static_cast<std::uint32_t>(bits));
      break;
    case Type::kFloat64:
      raw = std::bit_cast<double>(bits);
      break;
  }
  const double value = place.scale * raw + place.offset;
  return std::isfinite(value) ? std::optional(value) : std::nullopt;
}

}  // namespace cohort::sensors::modbus
