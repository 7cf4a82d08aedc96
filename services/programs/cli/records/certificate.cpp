#include "services/programs/cli/records/certificate.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "services/programs/cli/words.h"
#include "stations/model/step_spec.h"

namespace cohort::cli {
namespace {

namespace dispatch = services::dispatch;
using services::catalog::Calendar;
using services::shift::Sheet;

/// Formats a limit or a measurement as the traveler does, so that a dose reads 2e+15.
std::string figure_text(double value) {
  return fmt::format("{:.12g}", value);
}

std::string range_text(std::optional<double> low, std::optional<double> high) {
  if (low && high) return figure_text(*low) + " to " + figure_text(*high);
  if (low) return "min " + figure_text(*low);
  return high ? "max " + figure_text(*high) : "";
}

std::string limits_text(const dispatch::QuantityValues& quantity) {
  if (quantity.unit == stations::kPassFailUnit) return "pass";
  std::vector<std::string> parts;
  if (quantity.low || quantity.high) parts.push_back(range_text(quantity.low, quantity.high));
  if (quantity.mean_low || quantity.mean_high)
    parts.push_back("mean " + range_text(quantity.mean_low, quantity.mean_high));
  if (quantity.max_range) parts.push_back("range max " + figure_text(*quantity.max_range));
  return parts.empty() ? "none" : fmt::format("{}", fmt::join(parts, "; "));
}

std::string values_text(const dispatch::QuantityValues& quantity,
                        const dispatch::WaferValues& wafer) {
  if (quantity.unit == stations::kPassFailUnit || wafer.sites.empty())
    return judge_wafer(quantity, wafer);
  const auto [min, max] = std::ranges::minmax(wafer.sites, {}, &dispatch::SiteValue::value);
  const std::string unit = quantity.unit.empty() ? "" : " " + quantity.unit;
  if (wafer.sites.size() == 1) return figure_text(min.value) + unit;
  double sum = 0;
  for (const dispatch::SiteValue& site : wafer.sites) sum += site.value;
  return fmt::format("{}{} ({}, {} sites)",
                     number_text(sum / static_cast<double>(wafer.sites.size())), unit,
                     range_text(min.value, max.value), wafer.sites.size());
}

Sheet::Section wafer_section(const LotRecord& record) {
  Sheet::Section section{"Wafers", {"Slot", "Wafer"}};
  for (const dispatch::Wafer& wafer : record.lot.wafers)
    section.rows.push_back({{text_of(wafer.slot), record.name_of(wafer)}});
  return section;
}

/// Lists each wafer's latest result of each operation and quantity.
Sheet::Section result_section(const std::vector<LotRecord>& records) {
  using Key = std::tuple<std::string, std::string, std::string>;  // Operation, quantity and wafer.
  std::map<Key, std::pair<std::pair<dispatch::PlantTime, std::uint32_t>, Sheet::Row>> latest;
  const std::vector<dispatch::Wafer>& own = records.front().lot.wafers;
  for (const LotRecord& record : records) {
    for (const RunStep& step : list_run_steps(record)) {
      const std::string operation = operation_of(step.record);
      const std::pair order(step.record.completed_ms, step.position);
      const auto add = [&](const std::string& quantity, const std::string& wafer, Sheet::Row row) {
        auto& known = latest[{operation, quantity, wafer}];
        row.cells.insert(row.cells.begin(), {operation, quantity, wafer});
        if (known.second.cells.empty() || known.first <= order) known = {order, std::move(row)};
      };
      for (const dispatch::QuantityValues& quantity : quantities_of(step.record)) {
        latest.erase({operation, quantity.name, "(missing)"});
        if (quantity.missing > 0)
          add(quantity.name, "(missing)",
              {{count_text(quantity.missing, "wafer", "wafers"), limits_text(quantity),
                "incomplete"},
               true});
        const auto is_in_lot = [&own](const dispatch::WaferValues& each) {
          return std::ranges::any_of(own,
                                     [&](const auto& wafer) { return wafer.is_same(each.wafer); });
        };
        // Wafers that have left the lot are listed only if they were its sample.
        const bool has_own = std::ranges::any_of(quantity.wafers, is_in_lot);
        for (const dispatch::WaferValues& each : quantity.wafers) {
          const bool is_own = is_in_lot(each);
          if (has_own && !is_own && each.wafer.lot != 0) continue;
          const std::string name = each.wafer.lot == 0 ? "(lot)"
                                                       : record.name_of(each.wafer) +
                                                             (is_own ? "" : " (not in the lot)");
          const std::string verdict = judge_wafer(quantity, each);
          add(quantity.name, name,
              {{values_text(quantity, each), limits_text(quantity), verdict}, verdict == "fail"});
        }
      }
    }
  }
  std::multimap<std::pair<dispatch::PlantTime, std::uint32_t>, Sheet::Row> ordered;
  for (auto& [key, entry] : latest) ordered.insert(std::move(entry));
  Sheet::Section section{"Results",
                         {"Operation", "Quantity", "Wafer", "Result", "Limits", "Verdict"}};
  for (auto& [order, row] : ordered) section.rows.push_back(std::move(row));
  return section;
}

/// Lists the notes of one kind, including those that the lots have inherited.
Sheet::Section note_section(const char* title, dispatch::NoteKind kind,
                            const std::vector<LotRecord>& records, const Calendar& calendar) {
  std::set<std::tuple<std::int64_t, std::string, std::string>> rows;
  for (const LotRecord& record : records) {
    for (const dispatch::LotNote& note : record.lot.notes) {
      if (note.kind != kind) continue;
      const std::string reason = note.reason.empty() ? "" : "; reason: " + note.reason;
      rows.emplace(note.details.completed_utc_ms, note.details.user,
                   calendar.with_dates(note.text) + reason);
    }
  }
  Sheet::Section section{title, {"Time", "By", "Entry"}};
  for (const auto& [utc_ms, user, text] : rows)
    section.rows.push_back({{calendar.format(from_unix_ms(utc_ms)), user, text}});
  return section;
}

Sheet::Section skip_section(const std::vector<LotRecord>& records) {
  std::set<std::tuple<std::int64_t, std::string, std::string, std::string>> rows;
  for (const LotRecord& record : records) {
    for (const dispatch::StepRecord& step : record.lot.history) {
      // Sampling and rework loops skip steps without a user.
      if (step.is_skipped() && !step.details.user.empty())
        rows.emplace(step.completed_ms, operation_of(step), step.details.user, step.skip_reason);
    }
  }
  Sheet::Section section{"Skipped steps", {"Operation", "By", "Reason"}};
  for (const auto& [at_ms, operation, user, reason] : rows)
    section.rows.push_back({{operation, user, reason}, true});
  return section;
}

std::string describe_shipment(const dispatch::Lot& lot, const Calendar& calendar) {
  const std::optional<dispatch::Shipment>& shipment = lot.facts.shipment;
  if (!shipment) return "No shipment is recorded.";
  return fmt::format("Shipped to {} at {}{}{}{}{}", shipment->recipient,
                     calendar.format(from_unix_ms(shipment->utc_ms)),
                     shipment->user.empty() ? "" : " by ", shipment->user,
                     shipment->reference.empty() ? "" : ", reference ", shipment->reference);
}

}  // namespace

Sheet make_certificate(const std::vector<LotRecord>& records, const Calendar& calendar) {
  const dispatch::Lot& lot = records.front().lot;
  Sheet sheet;
  sheet.title = "Certificate of lot " + lot.id;
  sheet.interval = describe_shipment(lot, calendar);
  const bool is_finished = lot.state == dispatch::LotState::kFinished;
  if (!is_finished)
    sheet.warnings.push_back(
        fmt::format("The lot is not finished; it is {}.", to_string(lot.state)));
  if (dispatch::is_held_after_finish(lot))
    sheet.warnings.push_back("The lot is on hold: " + dispatch::hold_text(lot));
  if (lot.facts.is_imported)
    sheet.warnings.emplace_back("The lot was imported; its earlier steps are not recorded here.");
  for (const dispatch::WaferMerge& merge : lot.genealogy.merges) {
    if (std::ranges::none_of(records, [&](const LotRecord& each) {
          return each.lot.serial == merge.source_serial;
        })) {
      sheet.warnings.push_back(fmt::format("The results of wafer {} from lot {} are not available.",
                                           records.front().name_of(merge.wafer), merge.source));
    }
  }
  const auto date = [&calendar](std::int64_t utc_ms) {
    const std::string text = calendar.format(from_unix_ms(utc_ms));
    return text.substr(0, text.find(' '));
  };
  const Sheet::Section results = result_section(records);
  const Sheet::Section skips = skip_section(records);
  sheet.figures = {
      {"Product", lot.product},
      {"Wafers", text_of(lot.wafers.size())},
      {lot.facts.is_imported ? "Imported" : "Started", date(lot.facts.started_utc_ms)},
      {"Finished", is_finished ? date(lot.facts.closed_utc_ms) : std::string(kNothing)},
      {"Results not met", text_of(std::ranges::count_if(results.rows, &Sheet::Row::is_open))},
      {"Skipped steps", text_of(skips.rows.size())}};
  if (!lot.facts.attributes.empty()) sheet.sections.push_back({"Attributes", {"Key", "Value"}});
  for (const auto& [key, value] : lot.facts.attributes)
    sheet.sections.back().rows.push_back({{key, value}});
  sheet.sections.insert(
      sheet.sections.end(),
      {wafer_section(records.front()), results, skips,
       note_section("Waivers", dispatch::NoteKind::kWaiver, records, calendar),
       note_section("Corrections", dispatch::NoteKind::kAmendment, records, calendar)});
  for (Sheet::Section& section : sheet.sections) {
    if (section.rows.empty()) section.remark = "None";
  }
  return sheet;
}

}  // namespace cohort::cli
