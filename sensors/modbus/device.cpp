#include "sensors/modbus/device.h"

#include <array>
#include <bit>
#include <utility>

#include "platform/base/assert.h"

namespace cohort::sensors::modbus {
namespace {

constexpr std::array<std::pair<std::string_view, Table>, 2> kTables{
    {{"holding", Table::kHolding}, {"input", Table::kInput}}};
constexpr std::array<std::pair<std::string_view, Type>, 5> kTypes{{{"int16", Type::kInt16},
                                                                   {"uint16", Type::kUint16},
                                                                   {"int32", Type::kInt32},
                                                                   {"uint32", Type::kUint32},
                                                                   {"float32", Type::kFloat32}}};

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
  return type == Type::kInt16 || type == Type::kUint16 ? 1 : 2;
}

Result<Table> parse_table(std::string_view name) {
  return parse(kTables, name, kTableNames);
}
Result<Type> parse_type(std::string_view name) {
  return parse(kTypes, name, kTypeNames);
}

double value_of(const Register& place, std::span<const std::uint16_t> words) {
  COHORT_ASSERT(words.size() == words_of(place.type),
                "the word count must match the register type");
  std::uint32_t bits = words.front();
  if (words.size() == 2) {
    const std::uint32_t high = place.low_word_first ? words[1] : words[0];
    const std::uint32_t low = place.low_word_first ? words[0] : words[1];
    bits = high << 16 | low;
  }
  double raw = 0;
  switch (place.type) {
    case Type::kInt16:
      raw = static_cast<std::int16_t>(bits);
      break;
    case Type::kInt32:
      raw = static_cast<std::int32_t>(bits);
      break;
    case Type::kUint16:
    case Type::kUint32:
      raw = bits;
      break;
    case Type::kFloat32:
      raw = std::bit_cast<float>(bits);
      break;
  }
  return place.scale * raw + place.offset;
}

}  // namespace cohort::sensors::modbus
