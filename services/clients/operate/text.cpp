#include "services/clients/operate/text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "services/catalog/calendar.h"
#include "services/catalog/causes.h"

namespace cohort::services::operate {

namespace {

/// Formats slots as ranges, such as "1–4, 6".
std::string slot_ranges_text(const WaferSlots& wafers) {
  std::vector<std::string> ranges;
  for (std::size_t first = 0; first < wafers.size();) {
    std::size_t last = first;
    while (last + 1 < wafers.size() && wafers[last + 1].slot == wafers[last].slot + 1) ++last;
    ranges.push_back(std::to_string(wafers[first].slot));
    if (last > first) ranges.back() += fmt::format("–{}", wafers[last].slot);
    first = last + 1;
  }
  return joined(ranges);
}

std::string job_start_text(const scheduling::RunningLot& job, const Clock& clock) {
  return "since " + clock.format(job.since_ms) + (job.user.empty() ? "" : ", by " + job.user);
}

/// Joins facts so that a line breaks only between them.
std::string join_facts(const std::vector<std::string>& facts) {
  std::string text;
  for (const std::string& fact : facts) {
    if (!text.empty()) text += "\u00a0\u00a0·\u00a0 ";
    for (const char letter : fact) text += letter == ' ' ? "\u00a0" : std::string(1, letter);
  }
  return text;
}

std::string lot_facts_text(const LotStep& lot, std::int64_t plant_ms, const Clock& clock) {
  if (lot.recipe.empty()) return clock.with_times(lot_status_text(lot));
  std::vector<std::string> facts;
  if (lot.job) {
    facts.push_back("In process on " + lot.job->station + " " + job_start_text(*lot.job, clock));
    facts.push_back("Elapsed: " + duration_text(plant_ms - lot.job->since_ms));
  } else {
    facts.push_back("Tool: " + allowed_tools_text(lot));
  }
  if (lot.planned_ms >= kMsPerMinute) facts.push_back("Planned: " + duration_text(lot.planned_ms));
  if (!lot.next_step.module.empty()) facts.push_back("Module: " + lot.next_step.module);
  facts.push_back("Product: " + lot.product);
  facts.push_back("Box: " + lot.box);
  facts.push_back("Slots: " + slot_ranges_text(lot.wafer_slots));
  if (lot.priority != "normal") facts.push_back("Priority: " + lot.priority);
  if (lot.queue_time_left_ms) facts.push_back(queue_time_text(*lot.queue_time_left_ms));
  if (lot.hold.empty()) return join_facts(facts);
  return fmt::format("{}\n{}: {}", join_facts(facts), lot.job ? "Hold after this op" : "On hold",
                     clock.with_times(lot.hold));
}

Row queued_row(const scheduling::StationQueue& station, const scheduling::QueuedLot& lot,
               const Clock& clock) {
  const bool is_held = !lot.hold.empty();
  const bool is_hot = lot.priority != "normal";
  Row row{.name = lot.lot,
          .status = is_held ? "ON HOLD" : "waiting " + duration_text(lot.wait_ms),
          .detail = position_text(position_of(lot))};
  if (is_hot) row.status.insert(0, lot.priority == "hot" ? "HOT, " : "SUPER-HOT, ");
  if (lot.queue_time_left_ms) row.note = queue_time_text(*lot.queue_time_left_ms);
  const bool is_tool_busy = lot.cause == catalog::cause::kStationBusy;
  row.is_blocked = is_held || (station.needs_track_in && !lot.can_track_in && !is_tool_busy);
  if (row.is_blocked) row.note = clock.with_times(is_held ? lot.hold : lot.refusal);
  row.is_urgent = !row.is_blocked && (is_hot || lot.queue_time_left_ms);
  return row;
}

}  // namespace

std::string Clock::with_times(std::string_view text) const {
  if (!origin_ms) return std::string(text);
  return catalog::replace_plant_times(text, [this](std::int64_t ms, bool) { return format(ms); });
}

std::string trimmed(std::string_view text) {
  constexpr std::string_view kSpaces = " \t\r\n";
  const std::size_t first = text.find_first_not_of(kSpaces);
  if (first == std::string_view::npos) return {};
  return std::string(text.substr(first, text.find_last_not_of(kSpaces) - first + 1));
}

std::string joined(const std::vector<std::string>& items, std::string_view separator) {
  return fmt::to_string(fmt::join(items, separator));
}

std::string join_sentences(const std::string& first, const std::string& second) {
  return trimmed(first + " " + second);
}

std::string as_sentence(std::string text) {
  if (text.empty()) return text;
  if (text.front() >= 'a' && text.front() <= 'z') text.front() += 'A' - 'a';
  return text.ends_with('.') ? text : text + ".";
}

std::string duration_text(std::int64_t ms) {
  const std::int64_t minutes = std::max<std::int64_t>(ms, 0) / kMsPerMinute;
  constexpr std::int64_t kMinutesPerDay = std::int64_t{24} * 60;
  if (minutes < 60) return fmt::format("{} min", minutes);
  if (minutes < 2 * kMinutesPerDay)
    return fmt::format("{:.1f} h", static_cast<double>(minutes) / 60);
  return fmt::format("{} d", minutes / kMinutesPerDay);
}

std::string queue_time_text(std::int64_t left_ms) {
  return left_ms < 0 ? "Queue time exceeded by " + duration_text(-left_ms)
                     : "Queue time left: " + duration_text(left_ms);
}

std::string step_name(const StepPosition& position) {
  return position.operation.empty() ? fmt::format("step {}", position.step)
                                    : "op " + position.operation;
}

std::string position_text(const StepPosition& position) {
  return step_name(position) + ", " + position.recipe;
}

std::string allowed_tools_text(const LotStep& lot) {
  constexpr std::size_t kMaxNamedTools = 4;
  std::vector<std::string> tools = lot.next_step.stations;
  if (tools.size() > kMaxNamedTools) {
    tools.resize(kMaxNamedTools);
    tools.back() = "others";
  }
  if (tools.size() < 2) return tools.empty() ? "no qualified tool" : tools.front();
  const std::string last = tools.back();
  tools.pop_back();
  return joined(tools) + " or " + last;
}

std::string lot_status_text(const LotStep& lot) {
  if (lot.hold.empty() || lot.job) return lot.status;
  return fmt::format("lot {} is on hold: {}", lot.lot, lot.hold);
}

std::string lots_title(const SelectedLots& lots) {
  if (lots.empty()) return {};
  const StepPosition position = position_of(lots.front());
  if (position.recipe.empty()) return lots.front().lot;
  std::vector<std::string> names;
  for (const LotStep& lot : lots) names.push_back(lot.lot);
  return joined(names, " + ") + " · " +
         (lots.size() == 1 ? position_text(position) : position.recipe);
}

std::string facts_text(const SelectedLots& lots, std::int64_t plant_ms, const Clock& clock) {
  std::vector<std::string> lines;
  for (const LotStep& lot : lots) {
    const std::string facts = lot_facts_text(lot, plant_ms, clock);
    lines.push_back(lots.size() == 1
                        ? facts
                        : fmt::format("{}, {}:  {}", lot.lot, step_name(position_of(lot)), facts));
  }
  return joined(lines, "\n");
}

std::string instructions_text(const SelectedLots& lots) {
  if (lots.empty()) return {};
  const std::string& first = lots.front().next_step.instructions;
  const auto is_same = [&first](const LotStep& lot) { return lot.next_step.instructions == first; };
  if (std::ranges::all_of(lots, is_same)) return first;
  std::vector<std::string> parts;
  for (const LotStep& lot : lots) {
    if (!lot.next_step.instructions.empty())
      parts.push_back(lot.lot + ": " + lot.next_step.instructions);
  }
  return joined(parts, "\n");
}

std::string planned_value_text(const PlannedValueRow& planned) {
  if (is_pass_fail(planned)) return planned.name;
  std::string limits = planned.unit.empty() ? "no limits" : planned.unit + ", no limits";
  if (planned.low && planned.high) {
    limits = fmt::format("{:.12g} to {:.12g} {}", *planned.low, *planned.high, planned.unit);
  } else if (planned.low) {
    limits = fmt::format("at least {:.12g} {}", *planned.low, planned.unit);
  } else if (planned.high) {
    limits = fmt::format("at most {:.12g} {}", *planned.high, planned.unit);
  }
  const std::string target = planned.target ? fmt::format(", target {:.12g}", *planned.target) : "";
  return planned.name + ": " + trimmed(limits) + target;
}

std::vector<Row> queue_rows(const scheduling::StationQueue& station, const Clock& clock) {
  std::vector<Row> rows;
  rows.reserve(station.running.size() + station.queue.size());
  for (const scheduling::RunningLot& job : station.running) {
    rows.push_back({.name = job.lot,
                    .status = "IN PROCESS",
                    .detail = position_text(position_of(job)),
                    .note = job_start_text(job, clock)});
  }
  for (const scheduling::QueuedLot& lot : station.queue)
    rows.push_back(queued_row(station, lot, clock));
  return rows;
}

std::string queue_note(const scheduling::StationQueue& station) {
  if (station.station.empty()) return {};
  std::vector<std::string> notes;
  if (!station.state_reason.empty()) notes.push_back("Tool state: " + station.state_reason);
  if (!station.needs_track_in)
    notes.emplace_back("This tool gets its jobs from automatic dispatch.");
  if (station.total == 0) notes.emplace_back("No lots are waiting for this tool.");
  if (const std::int64_t omitted = station.total - std::ssize(station.queue); omitted > 0) {
    notes.push_back(fmt::format("{} more lots are waiting; scan one to select it.", omitted));
  }
  return joined(notes, "\n");
}

}  // namespace cohort::services::operate
