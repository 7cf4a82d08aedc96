#include "sensors/store/reading.h"

#include <cmath>
#include <string>
#include <string_view>

namespace cohort::sensors {

namespace {

Result<void> check_text(std::string_view what, const std::string& text, std::size_t limit) {
  if (text.empty()) {
    return make_error(Errc::kInvalidArgument,
                      "the sensor's " + std::string(what) + " must not be empty");
  }
  if (text.size() > limit) {
    return make_error(Errc::kInvalidArgument,
                      "the sensor's " + std::string(what) + " is " + std::to_string(text.size()) +
                          " bytes long; the maximum is " + std::to_string(limit));
  }
  return {};
}

}  // namespace

Result<void> check_info(const SensorInfo& info) {
  if (auto ok = check_text("name", info.name, cohort::limits::kNameBytes); !ok) return ok;
  if (auto ok = check_text("station", info.station, cohort::limits::kNameBytes); !ok) return ok;
  if (auto ok = check_text("quantity", info.quantity, cohort::limits::kNameBytes); !ok) return ok;
  if (info.unit.empty()) return {};
  return check_text("unit", info.unit, limits::kUnitBytes);
}

bool has_control_characters(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if (byte < 0x20 || byte == 0x7f) return true;
    // U+0080 to U+009F, and the ends of lines and paragraphs, U+2028 and U+2029.
    const auto next = static_cast<unsigned char>(i + 1 < text.size() ? text[i + 1] : 0);
    if (byte == 0xc2 && next >= 0x80 && next < 0xa0) return true;
    const std::string_view three = text.substr(i, 3);
    if (three == "\u2028" || three == "\u2029") return true;
  }
  return false;
}

Result<Reading> check_reading(Reading reading) {
  if (reading.time.ns < 0 || reading.time.ns > limits::kTimeNs) {
    return make_error(Errc::kInvalidArgument,
                      "invalid reading timestamp: " + std::to_string(reading.time.ns) +
                          " ns; allowed: 1970 to 2100, in ns since 1970-01-01T00:00:00Z");
  }
  if (reading.time_error_ns < 0 || reading.time_error_ns > limits::kTimeErrorNs) {
    return make_error(Errc::kInvalidArgument,
                      "invalid timestamp uncertainty: " + std::to_string(reading.time_error_ns) +
                          " ns; allowed: 0 to " + std::to_string(limits::kTimeErrorNs));
  }
  const bool no_number = !std::isfinite(reading.value) || !std::isfinite(reading.value_error) ||
                         reading.value_error < 0;
  if (no_number) reading.quality = Quality::kBad;
  if (reading.quality == Quality::kBad) {
    reading.value = 0;
    reading.value_error = 0;
  }
  return reading;
}

std::string clipped_reason(std::string text) {
  if (text.size() <= limits::kReasonBytes) return text;
  std::size_t end = limits::kReasonBytes;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xc0) == 0x80) --end;
  text.resize(end);
  return text;
}

}  // namespace cohort::sensors
