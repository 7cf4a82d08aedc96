#include "sensors/config/modbus_file.h"

#include <fmt/format.h>

#include <bit>
#include <charconv>
#include <cmath>

#include "platform/config/plant_checks.h"
#include "platform/config/reader.h"
#include "sensors/store/reading.h"

namespace cohort::sensors::modbus {
namespace {

using config::TableReader;

constexpr double kValuesMost = 1e12;
constexpr int kMaxSerialUnitId = 247;
/// Unit ID of a device that is addressed directly over TCP.
constexpr int kDirectUnitId = 255;

/// The value of a key that names one of a few things.
template <typename Value>
Value named(TableReader& reader, const char* key, const char* allowed, Value fallback,
            Result<Value> (*parse)(std::string_view)) {
  if (!reader.has(key)) return fallback;
  const auto name = reader.text(key, allowed);
  if (!name) return fallback;
  const Result<Value> value = parse(*name);
  if (!value) reader.fault(key, fmt::format("'{}' is unknown", *name), allowed);
  return value.value_or(fallback);
}

double real_if_any(TableReader& reader, const char* key, double least, double fallback) {
  return reader.has(key) ? reader.real(key, least, kValuesMost).value_or(fallback) : fallback;
}

/// Parses a bit pattern such as "0xFFFFFFFFFFFFFFFF", which can exceed the range of TOML integers.
std::optional<std::uint64_t> parse_hex(std::string_view text) {
  if (!text.starts_with("0x")) return std::nullopt;
  std::uint64_t bits = 0;
  const char* const end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data() + 2, end, bits, 16);
  return parsed.ec == std::errc() && parsed.ptr == end ? std::optional(bits) : std::nullopt;
}

/// Converts a "no value" mark to a bit pattern. Returns nothing if the type cannot hold the mark.
std::optional<std::uint64_t> bits_of_mark(const toml::node& mark, Type type) {
  const std::uint64_t mask = ~std::uint64_t{0} >> (64 - 16 * words_of(type));
  if (const auto* const text = mark.as_string()) {
    const auto bits = parse_hex(text->get());
    return bits && *bits <= mask ? bits : std::nullopt;
  }
  const auto* const integer = mark.as_integer();
  const bool is_hex =
      integer != nullptr && integer->flags() == toml::value_flags::format_as_hexadecimal;
  if (!is_hex && (type == Type::kFloat32 || type == Type::kFloat64)) {
    const auto number = mark.value<double>();
    if (!number) return std::nullopt;
    if (type == Type::kFloat64) return std::bit_cast<std::uint64_t>(*number);
    const auto rounded = static_cast<float>(*number);
    if (std::isinf(rounded) && !std::isinf(*number)) return std::nullopt;
    return std::bit_cast<std::uint32_t>(rounded);
  }
  if (integer == nullptr) return std::nullopt;
  const auto bits = static_cast<std::uint64_t>(integer->get());
  const bool fits = integer->get() < 0 ? ~bits <= mask / 2 : bits <= mask;
  return fits ? std::optional(bits & mask) : std::nullopt;
}

std::vector<std::uint64_t> read_no_value(TableReader& reader, Type type) {
  const std::string rule =
      fmt::format("a raw value before scaling, such as -9999 or 0x8000, or a list of up to {}",
                  kMaxNoValueMarks);
  const toml::node& node = *reader.find("no_value", rule);
  const toml::array* const list = node.as_array();
  const std::size_t count = list != nullptr ? list->size() : 1;
  if (count > kMaxNoValueMarks) {
    reader.fault("no_value", fmt::format("has {} entries", count), rule);
    return {};
  }
  std::vector<std::uint64_t> marks;
  for (std::size_t i = 0; i < count; ++i) {
    const auto bits = bits_of_mark(list != nullptr ? (*list)[i] : node, type);
    if (!bits) {
      const std::string entry = list != nullptr ? fmt::format("entry {} ", i + 1) : "";
      reader.fault("no_value", entry + "does not fit the register's type", rule);
      return {};
    }
    marks.push_back(*bits);
  }
  return marks;
}

Register read_register(TableReader& reader, const std::string& device) {
  Register place;
  const std::string name = reader.text("sensor", config::kPlainNameRule).value_or("");
  if (!name.empty() && !config::is_plain_name(name)) {
    reader.fault("sensor", fmt::format("'{}' is not a valid name", name), config::kPlainNameRule);
  }
  place.sensor = {device + "." + name, device, name, ""};
  if (reader.has("quantity")) {
    place.sensor.quantity =
        reader.text("quantity", "\"temperature\", \"pressure\" ...").value_or(name);
  }
  place.sensor.unit = reader.text("unit", "a unit, such as \"°C\"").value_or("1");
  if (!reader.has_fault("sensor") && !reader.has_fault("unit")) {
    if (const auto sound = check_info(place.sensor); !sound) {
      reader.fault("sensor", sound.error().text, "a shorter name, quantity and unit");
    }
  }
  place.table = named(reader, "table", kTableNames, Table::kHolding, parse_table);
  place.address = static_cast<std::uint16_t>(reader.integer("address", 0, 65535).value_or(0));
  place.type = named(reader, "type", kTypeNames, Type::kInt16, parse_type);
  if (reader.has("low_word_first")) {
    place.low_word_first = reader.flag("low_word_first").value_or(false);
  }
  if (reader.has("low_byte_first")) {
    place.low_byte_first = reader.flag("low_byte_first").value_or(false);
  }
  if (reader.has("no_value")) place.no_value = read_no_value(reader, place.type);
  place.scale = real_if_any(reader, "scale", -kValuesMost, 1);
  place.offset = real_if_any(reader, "offset", -kValuesMost, 0);
  place.error = real_if_any(reader, "error", 0, 0);
  reader.finish();
  return place;
}

void read_place(TableReader& reader, Device& device) {
  constexpr const char* kRule = "an IPv4 or IPv6 address";
  device.address = reader.text("address", kRule).value_or("127.0.0.1");
  if (!config::is_address(device.address)) {
    reader.fault("address", fmt::format("'{}' is not a valid address", device.address), kRule);
  }
  if (reader.has("port")) {
    device.port = static_cast<std::uint16_t>(reader.integer("port", 1, 65535).value_or(502));
  }
  if (reader.has("unit_id")) {
    device.unit_id =
        static_cast<std::uint8_t>(reader.integer("unit_id", 0, kDirectUnitId).value_or(1));
    if (device.unit_id > kMaxSerialUnitId && device.unit_id != kDirectUnitId) {
      reader.fault("unit_id", fmt::format("{} is reserved", device.unit_id), "0 to 247, or 255");
    }
  }
  if (reader.has("period_ms")) {
    device.period = millis(reader.integer("period_ms", 50, 3'600'000).value_or(1000));
  }
}

Device read_device(TableReader& reader, const config::PlantFile& plant,
                   config::UniqueCheck& names) {
  Device device;
  device.name = reader.text("name", config::kPlainNameRule).value_or("");
  if (!device.name.empty()) {
    if (!config::is_plain_name(device.name)) {
      reader.fault("name", fmt::format("'{}' is not a valid name", device.name),
                   config::kPlainNameRule);
    }
    if (plant.station(device.name) != nullptr) {
      reader.fault("name", fmt::format("'{}' is the name of a station", device.name),
                   "a different name");
    }
    names.use(device.name, "name", reader);
  }
  read_place(reader, device);
  config::UniqueCheck sensors("sensor", "a sensor name that is unique within the device");
  const auto tables = reader.tables("registers", "one [[modbus.registers]] table for each sensor");
  for (std::size_t i = 0; i < tables.size(); ++i) {
    TableReader place =
        reader.reader_of(*tables[i], fmt::format("{}[{}]", reader.full_key("registers"), i + 1));
    device.registers.push_back(read_register(place, device.name));
    sensors.use(device.registers.back().sensor.name, "sensor", place);
  }
  if (device.registers.size() > kRegistersPerDevice) {
    reader.fault("registers", fmt::format("has {} entries", device.registers.size()),
                 fmt::format("at most {}", kRegistersPerDevice));
  }
  reader.finish();
  return device;
}

}  // namespace

std::vector<Device> read_devices(TableReader& root, const config::PlantFile& plant) {
  std::vector<Device> devices;
  if (!root.has("modbus")) return devices;
  config::UniqueCheck names("device", "a unique device name");
  const auto tables = root.tables("modbus", "one [[modbus]] table for each device");
  for (std::size_t i = 0; i < tables.size(); ++i) {
    TableReader reader = root.reader_of(*tables[i], fmt::format("modbus[{}]", i + 1));
    devices.push_back(read_device(reader, plant, names));
  }
  if (devices.size() > kDevices) {
    root.fault("modbus", fmt::format("has {} entries", devices.size()),
               fmt::format("at most {}", kDevices));
  }
  if (!devices.empty() && plant.service("sensors") == nullptr) {
    root.fault("modbus", "defines devices, but no service stores their readings",
               "a plant that runs the sensors service");
  }
  return devices;
}

Result<std::vector<Device>> read_device_file(const std::filesystem::path& path) {
  std::vector<Device> devices;
  const auto plant =
      config::read_plant_file(path, [&devices](TableReader& root, const config::PlantFile& file) {
        devices = read_devices(root, file);
      });
  if (!plant) return std::unexpected(plant.error());
  return devices;
}

}  // namespace cohort::sensors::modbus
