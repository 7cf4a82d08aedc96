#include "services/clients/operate/entries.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/assert.h"
#include "services/catalog/calendar.h"

namespace cohort::services::operate {

namespace {

void set_list_argument(Command& target, const char* field, const std::vector<std::string>& items) {
  if (!items.empty()) target.arguments[field] = catalog::join_list(items);
}

}  // namespace

const catalog::Command& Command::description() const {
  const catalog::Command* const found = catalog::find_command(name);
  COHORT_ASSERT(found != nullptr, "the Operate screen sends only commands of the catalog");
  return *found;
}

Command command_at(std::string_view name, const std::string& lot, const StepPosition& position) {
  return {std::string(name),
          {{"lot", lot},
           {"step", std::to_string(position.step)},
           {"pass", std::to_string(position.pass)}}};
}

std::vector<std::string> materials_of(const SelectedLots& lots) {
  std::vector<std::string> materials;
  for (const LotStep& lot : lots) {
    for (const std::string& material : lot.next_step.materials) {
      if (std::ranges::count(materials, material) == 0) materials.push_back(material);
    }
  }
  return materials;
}

std::string last_batch_of(const SelectedLots& lots, const std::string& material) {
  for (const LotStep& lot : lots) {
    const auto batch = std::ranges::find(lot.last_batches, material, &LotStep::Batch::material);
    if (batch != lot.last_batches.end()) return batch->id;
  }
  return {};
}

std::vector<std::string> TrackInEntries::materials_with_new_batch(const SelectedLots& lots) const {
  std::vector<std::string> materials = materials_of(lots);
  std::erase_if(materials, [&](const std::string& material) {
    return !batches.contains(material) || batches.at(material) == last_batch_of(lots, material);
  });
  return materials;
}

std::string TrackInEntries::missing(const scheduling::StationQueue& station,
                                    const SelectedLots& lots) const {
  if (const LotStep& lot = lots.front(); has_wrong_mask(lot)) {
    return fmt::format(
        "Wrong mask: {}. Track-in is blocked. Scan {}, the mask for {}, or tap Clear.", mask,
        lot.next_step.mask, step_name(position_of(lot)));
  }
  for (const std::string& material : materials_of(lots)) {
    if (typed_batches.contains(material))
      return fmt::format("Finish the batch of {} with Enter.", material);
    if (!batches.contains(material)) return fmt::format("Scan the batch of {}.", material);
  }
  for (const LotStep& lot : lots) {
    if (station.load_ports > 0 && !ports.contains(lot.lot)) {
      return fmt::format("Put lot {} on a load port, and tap the port's number.", lot.lot);
    }
    if (lot.needs_traveler_check && std::ranges::count(checked_travelers, lot.lot) == 0) {
      return fmt::format(
          "The plant has restarted. Compare lot {} with its traveler, and confirm below.", lot.lot);
    }
  }
  return {};
}

Command TrackInEntries::to_command(const scheduling::StationQueue& station,
                                   const SelectedLots& lots) const {
  Command track_in{std::string(command::kTrackIn),
                   {{"lot", lots.front().lot}, {"station", station.station}}};
  std::vector<std::string> other_lots;
  std::vector<std::string> steps;
  std::vector<std::string> passes;
  std::vector<std::string> port_numbers;
  for (const LotStep& lot : lots) {
    if (!steps.empty()) other_lots.push_back(lot.lot);
    steps.push_back(std::to_string(lot.step));
    passes.push_back(std::to_string(lot.pass));
    if (station.load_ports > 0) port_numbers.push_back(catalog::text_of(ports, lot.lot));
    if (lot.needs_traveler_check) track_in.arguments["traveler_checked"] = catalog::kTrue;
  }
  std::vector<std::string> materials = materials_of(lots);
  for (std::string& material : materials) material += "=" + catalog::text_of(batches, material);
  set_list_argument(track_in, "more_lots", other_lots);
  set_list_argument(track_in, "steps", steps);
  set_list_argument(track_in, "passes", passes);
  set_list_argument(track_in, "ports", port_numbers);
  set_list_argument(track_in, "materials", materials);
  if (!mask.empty()) track_in.arguments["mask"] = mask;
  return track_in;
}

StepEnd TrackOutEntries::end(const LotStep& step, const Clock& clock) const {
  if (!clock.origin_ms) return {};
  const std::string typed = trimmed(typed_time);
  if (typed.empty() && !minutes_ago) {
    if (step.missed_plan_ms) {
      return {.problem =
                  fmt::format("This op is planned for {}, and was tracked in at {}. If it "
                              "is complete, tap when it ended.",
                              duration_text(*step.missed_plan_ms), clock.format(step.started_ms))};
    }
    // After an abort, the plant does not know when the step ended.
    return {.problem = step.job || step.ended_ms ? "" : "Tap when the op ended."};
  }
  if (minutes_ago == 0 && step.job && !step.ended_ms && !step.missed_plan_ms) return {};
  std::int64_t end_ms = clock.now_ms - (minutes_ago.value_or(0) * kMsPerMinute);
  if (!typed.empty()) {
    const std::optional<std::int64_t> parsed = clock.parse(typed);
    if (!parsed || !typed.contains(':')) {
      return {.problem = "Type the end time as 14:30, or as 2027-01-15 14:30."};
    }
    end_ms = *parsed;
  }
  const std::int64_t start_ms = *clock.origin_ms + step.started_ms;
  if (end_ms > clock.now_ms || end_ms + kMsPerMinute <= start_ms) {
    return {.problem = fmt::format("The end time must be between the track-in, at {}, and now.",
                                   clock.format(step.started_ms))};
  }
  // A time without seconds may fall just before the track-in, and the plant rounds to seconds.
  constexpr std::int64_t kRoundingMarginMs = 2'000;
  return {.utc_ms = std::max(end_ms, start_ms + kRoundingMarginMs)};
}

Command TrackOutEntries::to_command(const LotStep& step, const StepEnd& step_end) const {
  Command track_out = command_at(command::kTrackOut, lot, position);
  catalog::Arguments& arguments = track_out.arguments;
  set_list_argument(track_out, "values", values.items());
  if (!source.empty()) arguments["source"] = source;
  if (const std::string text = trimmed(comment); !text.empty()) arguments["comment"] = text;
  if (step.track_out_resolves) arguments["resolve"] = catalog::kTrue;
  if (step_end.utc_ms) {
    arguments["at"] = catalog::format_utc(WallTime{*step_end.utc_ms * 1'000'000});
    const bool confirms_duration = minutes_ago == 0 && step.job && step.missed_plan_ms;
    arguments["reason"] = confirms_duration ? "Unusual duration confirmed; planned: " +
                                                  duration_text(step.missed_plan_ms.value_or(0))
                                            : "End time entered on the Operate screen";
  } else if (step.track_out_resolves && !step.ended_ms) {
    arguments["reason"] = "Confirmed on the Operate screen";
  }
  return track_out;
}

}  // namespace cohort::services::operate
