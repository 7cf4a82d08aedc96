#include "services/plant_book/rules/level4_wafer_means.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "services/plant_book/rules/holds.h"

namespace cohort::services::dispatch::level4 {
namespace {

constexpr std::size_t kMaxValuesInReason = 5;

/// Returns the lot's own values, followed by those that may belong to any lot of the batch.
std::vector<const LotValues*> applicable_values(const Lot& lot, const std::vector<LotValues>& all) {
  std::vector<const LotValues*> found;
  for (const std::string& name : {lot.id, std::string()}) {
    const auto group = std::ranges::find(all, name, &LotValues::lot);
    if (group != all.end()) found.push_back(&*group);
  }
  return found;
}

std::string limits_reason(const stations::Measurement& measures, const std::string& values,
                          bool is_plural) {
  return fmt::format("{} {} {} not within {:.6g} to {:.6g}", measures.name, values,
                     is_plural ? "are" : "is", measures.low, measures.high);
}

std::string format_slot_value(const SlotValue& each, const std::string& unit, bool is_lot_known) {
  std::string text = fmt::format("{:.6g} {}", each.value, unit);
  if (each.slot != 0) text += fmt::format(" in slot {}", each.slot);
  return is_lot_known ? text : text + " (lot unknown)";
}

}  // namespace

void store_values(const Lot& lot, const std::vector<LotValues>& all, StepRecord& record) {
  std::uint32_t received = 0;
  double mean = 0;
  for (const LotValues* const group : applicable_values(lot, all)) {
    if (group->received == 0) continue;
    received += group->received;
    mean += (group->mean - mean) * (static_cast<double>(group->received) / received);
    for (const SlotValue& each : group->values) {
      const auto wafer = std::ranges::find(lot.wafers, each.slot, &Wafer::slot);
      const bool is_known = !group->lot.empty() && wafer != lot.wafers.end();
      record.values.wafers.push_back({is_known ? *wafer : Wafer{0, 0, each.slot}, each.value});
    }
  }
  const auto stored = static_cast<std::uint32_t>(record.values.wafers.size());
  record.values.omitted = received - std::min(received, stored);
  record.measured = received > 0 ? std::optional(mean) : std::nullopt;
}

std::string out_of_limits_reason(const Book& book, const Lot& lot,
                                 const std::vector<LotValues>& values) {
  const auto& measures = book.recipe_of(lot).measures;
  if (!measures) return {};
  std::vector<std::string> named;
  std::size_t count = 0;
  for (const LotValues* const group : applicable_values(lot, values)) {
    for (const SlotValue& each : group->values) {
      if (measures->is_within(each.value)) continue;
      if (++count > kMaxValuesInReason) continue;
      named.push_back(format_slot_value(each, measures->unit, !group->lot.empty()));
    }
  }
  if (count == 0) return {};
  std::string list = fmt::format("{}", fmt::join(named, ", "));
  if (count > named.size()) list += fmt::format(" and {} more", count - named.size());
  return limits_reason(*measures, list, count > 1);
}

std::string missing_values_reason(const Book& book, const Lot& lot,
                                  const std::vector<LotValues>& values, bool has_values) {
  const auto own = std::ranges::find(values, lot.id, &LotValues::lot);
  if (own == values.end() || own->missing == 0) return {};
  if (!has_values && !book.recipe_of(lot).measures) return {};
  return fmt::format(
      "measurements missing at step {}: {} of {}; check the results at the tool, or measure again "
      "with cohort lots rework; if the tool measures only a sample, set job.measured_wafers in its "
      "profile",
      lot.step, own->missing, own->missing + own->received);
}

void record_wafer_means(const Book& book, Lot& lot, const OrderDone& done) {
  StepRecord& record = lot.history.back();
  record.measured = done.measured;
  std::string outside;
  std::string missing;
  if (book.rules().has(feature::kWaferValues) && !done.values.empty()) {
    store_values(lot, done.values, record);
    outside = out_of_limits_reason(book, lot, done.values);
    missing = missing_values_reason(book, lot, done.values, done.measured.has_value());
  }
  const auto& measures = book.recipe_of(lot).measures;
  if (outside.empty() && measures && record.measured && !measures->is_within(*record.measured)) {
    outside =
        limits_reason(*measures, fmt::format("{:.6g} {}", *record.measured, measures->unit), false);
  }
  if (!outside.empty())
    add_hold(book, lot, HoldCause{HoldKind::kOutOfSpec, record.station}, outside);
  if (missing.empty()) return;
  record.values.missing = std::ranges::find(done.values, lot.id, &LotValues::lot)->missing;
  add_hold(book, lot, HoldCause{HoldKind::kMissingValues, record.station}, missing);
}

}  // namespace cohort::services::dispatch::level4
