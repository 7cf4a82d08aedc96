#include "sensors/forward/sink.h"

#include <fmt/format.h>

#include <iterator>
#include <string_view>

namespace cohort::sensors {

namespace {

/// A backslash says that the next one of `special` is itself; before anything else it is itself.
void append_escaped(std::string_view text, std::string_view special, std::string& to) {
  for (const char c : text) {
    if (special.find(c) != std::string_view::npos) to += '\\';
    to += c;
  }
}

void append_tag(std::string_view name, std::string_view value, std::string& to) {
  if (value.empty()) return;  // the protocol has no empty ones
  to += ',';
  to += name;
  to += '=';
  append_escaped(value, ",= ", to);
  // A last backslash would escape the character behind the value, and cannot be escaped itself.
  if (value.back() == '\\') to += '_';
}

/// The lot is a field, because a tag would add series without limit. The two tags keep a job's
/// values apart in databases that store only milliseconds.
void append_wafer_line(const ForwardedReading& forwarded, std::string& lines) {
  const WaferValue& wafer = *forwarded.wafer;
  lines += "wafer_values";
  append_tag("sample", std::to_string(wafer.sample), lines);
  append_tag("sensor", forwarded.sensor->name, lines);
  if (wafer.slot != 0) append_tag("slot", std::to_string(wafer.slot), lines);
  append_tag("station", forwarded.sensor->station, lines);
  lines += ' ';
  if (forwarded.reading.usable()) lines += fmt::format("value={},", forwarded.reading.value);
  // The database keeps the old fields of a point, so a retracted value needs a mark.
  if (!forwarded.reading.usable()) lines += "void=true,";
  lines += "lot=\"";
  append_escaped(wafer.lot, "\"\\", lines);
  lines += fmt::format("\",step={}i {}\n", wafer.step, forwarded.reading.time.ns);
}

}  // namespace

void append_line(const ForwardedReading& forwarded, std::string& lines) {
  const Reading& reading = forwarded.reading;
  lines += "readings";
  append_tag("sensor", forwarded.sensor->name, lines);
  append_tag("station", forwarded.sensor->station, lines);
  lines += ' ';
  if (reading.usable()) {
    fmt::format_to(std::back_inserter(lines), "value={},value_error={},", reading.value,
                   reading.value_error);
  }
  fmt::format_to(std::back_inserter(lines), "quality={}i,time_error_ns={}i,plant_ms={}i,unit=\"",
                 static_cast<int>(reading.quality), reading.time_error_ns, reading.plant_ms);
  append_escaped(forwarded.sensor->unit, "\"\\", lines);
  fmt::format_to(std::back_inserter(lines), "\" {}\n", reading.time.ns);
  if (forwarded.wafer != nullptr) append_wafer_line(forwarded, lines);
}

}  // namespace cohort::sensors
