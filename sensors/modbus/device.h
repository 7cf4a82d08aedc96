/// Equipment that only has Modbus registers (chillers, gas cabinets, hot plates), and what they
/// mean. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "sensors/store/reading.h"

namespace cohort::sensors::modbus {

inline constexpr std::size_t kDevices = 64;
inline constexpr std::size_t kRegistersPerDevice = 100;
inline constexpr std::size_t kMaxWords = 4;
inline constexpr std::size_t kMaxNoValueMarks = 16;

enum class Table : std::uint8_t {
  kHolding,  ///< function 3
  kInput,    ///< function 4
};

enum class Type : std::uint8_t {
  kInt16,
  kUint16,
  kInt32,
  kUint32,
  kFloat32,
  kInt64,
  kUint64,
  kFloat64
};
/// Registers of 16 bits that one value takes.
std::size_t words_of(Type type);

/// Parses a name from kTableNames or kTypeNames. Errors: kInvalidArgument.
Result<Table> parse_table(std::string_view name);
Result<Type> parse_type(std::string_view name);
inline constexpr const char* kTableNames = "holding, input";
inline constexpr const char* kTypeNames =
    "int16, uint16, int32, uint32, float32, int64, uint64, float64";

/// One sensor of a device, at one place of its registers.
struct Register {
  SensorInfo sensor;
  Table table = Table::kHolding;
  std::uint16_t address = 0;  ///< of the first one, as on the wire: from 0
  Type type = Type::kInt16;
  bool low_word_first = false;  ///< True if the first register is the least significant.
  bool low_byte_first = false;  ///< True if the two bytes of each register are swapped.
  double scale = 1;             ///< the value is scale * register + offset
  double offset = 0;
  double error = 0;  ///< of the value, >= 0
  /// Bit patterns, after reordering, with which the device reports that it has no value.
  std::vector<std::uint64_t> no_value = {};
};

struct Device {
  std::string name;  ///< the station of its sensors
  std::string address;
  std::uint16_t port = 502;
  std::uint8_t unit_id = 1;  ///< behind a gateway to a serial line, which one
  Duration period = seconds(1);
  std::vector<Register> registers;
};

/// Decodes and scales a value. Returns nothing for a "no value" mark, NaN or infinity.
/// Requires: words_of(type) words.
std::optional<double> value_of(const Register& place, std::span<const std::uint16_t> words);

}  // namespace cohort::sensors::modbus
