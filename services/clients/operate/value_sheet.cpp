#include "services/clients/operate/value_sheet.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <cmath>

#include "services/clients/operate/text.h"

namespace cohort::services::operate {

namespace {

/// The limits for typed values. A result file can have more sites.
constexpr std::int64_t kMaxTypedSites = 100;
constexpr double kMaxTypedMagnitude = 1e100;

std::string with_decimal_point(std::string_view text) {
  std::string plain = trimmed(text);
  std::ranges::replace(plain, ',', '.');
  return plain;
}

}  // namespace

bool is_pass_fail(const PlannedValueRow& planned) {
  return planned.unit == "pass/fail";
}

std::optional<double> parse_typed_number(std::string_view text) {
  const std::string plain = with_decimal_point(text);
  const std::size_t start = plain.starts_with('+') && !plain.starts_with("+-") ? 1 : 0;
  const char* const end = plain.data() + plain.size();
  double value = 0;
  const auto parsed = std::from_chars(plain.data() + start, end, value);
  const bool is_number = parsed.ec == std::errc() && parsed.ptr == end;
  return is_number && std::abs(value) <= kMaxTypedMagnitude ? std::optional(value) : std::nullopt;
}

void ValueSheet::set_plan(const std::vector<PlannedValueRow>& plan, const WaferSlots& wafers) {
  plan_ = plan;
  wafers_ = wafers;
}

const PlannedValueRow* ValueSheet::find_planned(const std::string& quantity) const {
  const auto planned = std::ranges::find(plan_, quantity, &PlannedValueRow::name);
  return planned == plan_.end() ? nullptr : &*planned;
}

WaferSlots ValueSheet::measured_wafers(const PlannedValueRow& planned) const {
  WaferSlots wafers = wafers_;
  if (!is_sampled(planned)) return wafers;
  std::erase_if(wafers, [&](const LotStep::Wafer& wafer) {
    return std::ranges::count(chosen_, ValueCell{planned.name, wafer.slot}) == 0;
  });
  return wafers;
}

void ValueSheet::toggle_wafer(const std::string& quantity, std::int64_t slot) {
  const ValueCell first{quantity, slot};
  if (std::erase(chosen_, first) == 0) chosen_.push_back(first);
}

void ValueSheet::choose_wafer(const std::string& quantity, std::int64_t slot) {
  if (std::ranges::count(chosen_, ValueCell{quantity, slot}) == 0) toggle_wafer(quantity, slot);
}

std::string ValueSheet::text(const ValueCell& cell) const {
  const auto found = texts_.find(cell);
  return found == texts_.end() ? std::string() : found->second;
}

void ValueSheet::set_text(const ValueCell& cell, const std::string& text) {
  texts_[cell] = text;
  if (text.empty()) texts_.erase(cell);
}

std::int64_t ValueSheet::last_filled_site(const std::string& quantity, std::int64_t slot) const {
  std::int64_t last = 0;
  const auto end = texts_.lower_bound({quantity, slot + 1, 0});
  for (auto entry = texts_.lower_bound({quantity, slot, 0}); entry != end; ++entry) {
    if (!trimmed(entry->second).empty()) last = entry->first.site;
  }
  return last;
}

std::int64_t ValueSheet::site_count(const PlannedValueRow& planned, std::int64_t slot) const {
  if (planned.sites > 0) return planned.sites;
  const std::int64_t last = last_filled_site(planned.name, slot);
  const std::int64_t lines = (last / kSitesPerLine) + 1;
  return std::max(last,
                  is_pass_fail(planned) ? 1 : std::min(lines * kSitesPerLine, kMaxTypedSites));
}

std::vector<ValueCell> ValueSheet::required_cells(const PlannedValueRow& planned,
                                                  std::int64_t slot) const {
  const std::int64_t count = planned.sites > 0
                                 ? planned.sites
                                 : std::max<std::int64_t>(last_filled_site(planned.name, slot), 1);
  std::vector<ValueCell> cells;
  for (std::int64_t site = 1; site <= count; ++site) cells.push_back({planned.name, slot, site});
  return cells;
}

std::vector<ValueCell> ValueSheet::required_cells() const {
  std::vector<ValueCell> cells;
  for (const PlannedValueRow& planned : plan_) {
    for (const LotStep::Wafer& wafer : measured_wafers(planned)) {
      std::ranges::move(required_cells(planned, wafer.slot), std::back_inserter(cells));
    }
  }
  return cells;
}

void ValueSheet::pass_remaining(const std::string& quantity) {
  for (const ValueCell& cell : required_cells()) {
    if (cell.quantity == quantity && text(cell).empty()) set_verdict(cell, true);
  }
}

ValueStatus ValueSheet::status(const ValueCell& cell) const {
  const PlannedValueRow* const planned = find_planned(cell.quantity);
  const std::string typed = trimmed(text(cell));
  if (typed.empty() || planned == nullptr) return ValueStatus::kEmpty;
  if (is_pass_fail(*planned)) {
    if (typed == "pass") return ValueStatus::kWithinLimits;
    return typed == "fail" ? ValueStatus::kFailed : ValueStatus::kInvalid;
  }
  const std::optional<double> value = parse_typed_number(typed);
  if (!value) return ValueStatus::kInvalid;
  if (*value < planned->low.value_or(*value)) return ValueStatus::kTooLow;
  if (*value > planned->high.value_or(*value)) return ValueStatus::kTooHigh;
  return ValueStatus::kWithinLimits;
}

int ValueSheet::count_violations() const {
  return static_cast<int>(std::ranges::count_if(required_cells(), [this](const ValueCell& cell) {
    return status(cell) > ValueStatus::kWithinLimits;
  }));
}

void ValueSheet::restore(const std::vector<LotStep::Value>& values) {
  for (const LotStep::Value& value : values) {
    const PlannedValueRow* const planned = find_planned(value.name);
    if (planned == nullptr) continue;  // A connected tool reported this quantity.
    const ValueCell cell{value.name, value.slot, value.site};
    choose_wafer(value.name, value.slot);
    if (is_pass_fail(*planned)) {
      set_verdict(cell, value.value != 0);
    } else {
      set_text(cell, fmt::format("{:.15g}", value.value));
    }
  }
}

Result<void> ValueSheet::load(const std::vector<WaferValues>& results) {
  const auto is_in_file = [&results](const ValueCell& cell) {
    return std::ranges::count(results, cell.quantity, &WaferValues::quantity) > 0;
  };
  ValueSheet loaded = *this;
  std::erase_if(loaded.chosen_, is_in_file);
  std::erase_if(loaded.texts_, [&](const auto& entry) { return is_in_file(entry.first); });
  for (const WaferValues& wafer : results) {
    if (auto placed = loaded.load_wafer(wafer, *this); !placed) return placed;
  }
  *this = std::move(loaded);
  return {};
}

Result<void> ValueSheet::load_wafer(const WaferValues& wafer, const ValueSheet& before) {
  const auto refuse = [](std::string text) {
    return make_error(Errc::kInvalidArgument, std::move(text));
  };
  const PlannedValueRow* const planned = find_planned(wafer.quantity);
  if (planned == nullptr) return refuse("this op does not measure " + wafer.quantity);
  std::int64_t slot = wafer.slot;
  if (slot == 0) {
    const WaferSlots measured = before.measured_wafers(*planned);
    if (measured.size() != 1) {
      return refuse(fmt::format(
          "the file does not name its wafer; tap the one slot on which you measured {}, or add a "
          "Slot column to the file",
          wafer.quantity));
    }
    slot = measured.front().slot;
  }
  if (planned->sites > 0 && std::ssize(wafer.values) != planned->sites) {
    return refuse(fmt::format("the file has {} values of {} for slot {}, but the op needs {}",
                              wafer.values.size(), wafer.quantity, slot, planned->sites));
  }
  choose_wafer(wafer.quantity, slot);
  for (std::int64_t site = 1; const std::string& value : wafer.values) {
    set_text({wafer.quantity, slot, site++}, value);
  }
  return {};
}

std::vector<ValueCell> ValueSheet::incomplete_cells() const {
  std::vector<ValueCell> cells = required_cells();
  std::erase_if(cells,
                [this](const ValueCell& cell) { return status(cell) > ValueStatus::kInvalid; });
  return cells;
}

std::string ValueSheet::place_text(const ValueCell& cell) const {
  const PlannedValueRow* const planned = find_planned(cell.quantity);
  const std::string place = fmt::format("{} for slot {}", cell.quantity, cell.slot);
  const bool has_sites = planned != nullptr && site_count(*planned, cell.slot) > 1;
  return has_sites ? fmt::format("{}, site {}", place, cell.site) : place;
}

std::string ValueSheet::missing(const std::optional<ValueCell>& cursor) const {
  const std::vector<ValueCell> cells = incomplete_cells();
  if (cursor && !cells.empty())
    return fmt::format("Type {}, then press Enter.", place_text(*cursor));
  for (const PlannedValueRow& planned : plan_) {
    const std::int64_t chosen = std::ssize(measured_wafers(planned));
    if (planned.wafers - chosen > 1) {
      return fmt::format("Tap the slots of the {} wafers on which you measured {}.", planned.wafers,
                         planned.name);
    }
    if (chosen < planned.wafers) {
      return fmt::format("Tap {} on which you measured {}.",
                         chosen == 0 ? "the slot of the wafer" : "one more slot", planned.name);
    }
    if (cells.empty() || cells.front().quantity != planned.name) continue;
    const ValueCell& cell = cells.front();
    if (is_pass_fail(planned)) return fmt::format("Tap Pass or Fail: {}.", place_text(cell));
    return status(cell) == ValueStatus::kEmpty
               ? fmt::format("Tap the cell of {}, and type its value.", place_text(cell))
               : fmt::format("Correct {}: \"{}\" is not a number.", place_text(cell), text(cell));
  }
  return {};
}

std::vector<std::string> ValueSheet::items() const {
  std::vector<std::string> items;
  for (const PlannedValueRow& planned : plan_) {
    for (const LotStep::Wafer& wafer : measured_wafers(planned)) {
      std::vector<std::string> values;
      for (const ValueCell& cell : required_cells(planned, wafer.slot)) {
        values.push_back(with_decimal_point(text(cell)));
      }
      items.push_back(fmt::format("{}@{}={}", planned.name, wafer.slot, fmt::join(values, ",")));
    }
  }
  return items;
}

}  // namespace cohort::services::operate
