#include "sensors/forward/wafer_label.h"

#include <charconv>
#include <map>
#include <string_view>

#include "sensors/protocol/measurements.h"

namespace cohort::sensors {
namespace {

bool skip_prefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

/// Removes a number from the start of the text. Returns zero if there is none.
std::uint16_t take_number(std::string_view& text) {
  std::uint16_t number = 0;
  const auto parsed = std::from_chars(text.data(), text.data() + text.size(), number);
  text.remove_prefix(static_cast<std::size_t>(parsed.ptr - text.data()));
  return number;
}

/// Returns each value's slot, or only zeros if the list does not describe `count` values.
std::vector<int> parse_slots(std::string_view text, std::size_t count) {
  std::vector<int> of_values;
  while (of_values.size() <= count && skip_prefix(text, " ")) {
    const int slot = skip_prefix(text, "?") ? 0 : take_number(text);
    const std::size_t repeats = skip_prefix(text, "x") ? take_number(text) : std::size_t{1};
    of_values.insert(of_values.end(), repeats, slot);
  }
  if (!text.empty() || of_values.size() != count) of_values.assign(count, 0);
  return of_values;
}

}  // namespace

std::optional<WaferLabel> WaferLabel::parse(const Event& annotation) {
  constexpr std::string_view kStepField = ", step ";
  constexpr std::string_view kSlotsField = ", slots";
  const std::string_view label = annotation.text;
  // A lot's name can contain anything, so search from the end.
  const std::size_t step_at = label.rfind(kStepField);
  const std::size_t slots_at = label.rfind(kSlotsField);
  const std::int64_t last = (annotation.to.ns - annotation.from.ns) / Measurements::kValueSpacingNs;
  if (annotation.who != "scheduling" || slots_at == label.npos || step_at > slots_at || last < 0 ||
      last >= std::int64_t{Measurements::kMaxValues}) {
    return std::nullopt;
  }
  WaferLabel parsed;
  parsed.from_ = annotation.from;
  parsed.to_ = annotation.to;
  if (std::string_view lot = label.substr(0, step_at); skip_prefix(lot, "lot ")) parsed.lot_ = lot;
  std::string_view step = label.substr(step_at + kStepField.size());
  parsed.step_ = take_number(step);
  const std::size_t count = static_cast<std::size_t>(last) + 1;
  std::map<int, int> counts;
  parsed.samples_.reserve(count);
  for (const int slot : parse_slots(label.substr(slots_at + kSlotsField.size()), count)) {
    parsed.samples_.push_back({slot, ++counts[slot]});
  }
  return parsed;
}

WaferValue WaferLabel::value_at(WallTime time) const {
  const auto index = static_cast<std::size_t>((time.ns - from_.ns) / Measurements::kValueSpacingNs);
  return {lot_, step_, samples_.at(index).slot, samples_.at(index).number};
}

}  // namespace cohort::sensors
