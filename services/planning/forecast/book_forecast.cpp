/// Runs a small forecast on the plant book.
#include <algorithm>
#include <map>
#include <utility>

#include "services/planning/forecast/forecast_methods.h"

namespace cohort::services::planning {
namespace {

using stations::kPlantWeek;
using stations::PlantTime;

Result<void> apply_or_fail(OfflinePlant& plant, const dispatch::Command& command) {
  const auto applied = plant.command(command);
  if (!applied) return std::unexpected(applied.error());
  if (applied->refused) return std::unexpected(*applied->refused);
  return {};
}

/// Plans lot starts one week ahead, so that batching can take them into account.
Result<void> plan_next_week(OfflinePlant& plant, std::uint64_t seed) {
  const dispatch::Book& book = plant.book().book();
  const std::int64_t weekly = book.model.weekly_lots();
  if (weekly == 0) return {};
  if (!book.plan.empty() && book.plan.back().at_ms > plant.now_ms() + kPlantWeek) return {};
  return apply_or_fail(plant, next_week(book.model, book.plan, plant.now_ms(), seed));
}

Result<void> begin(OfflinePlant& plant, const ForecastOptions& options) {
  for (const StationDown& down : options.downs) {
    if (auto taken = plant.take_down(down.station, down.length_ms); !taken) return taken;
  }
  for (const dispatch::Command& command : options.commands) {
    if (auto applied = apply_or_fail(plant, command); !applied) return applied;
  }
  return {};
}

std::vector<dispatch::StepRecord> steps_after(PlantTime begin, const dispatch::Lot& lot) {
  const auto first = std::ranges::find_if(
      lot.history, [begin](const auto& step) { return step.completed_ms > begin; });
  std::vector<dispatch::StepRecord> steps(first, lot.history.end());
  std::erase_if(steps, [](const auto& step) { return step.is_skipped(); });
  return steps;
}

/// Adds up the time that each lot spends in queues and on tools, until `end_ms`.
class LotStateTimes {
 public:
  explicit LotStateTimes(PlantTime end_ms) : end_ms_(end_ms) {}

  void update(const dispatch::Book& book, const dispatch::ChangedRows& changed, PlantTime now_ms) {
    now_ms = std::min(now_ms, end_ms_);
    for (const std::string& id : changed.lots) {
      if (const dispatch::Lot* const lot = book.lot(id)) update(*lot, now_ms);
    }
    if (!changed.all) return;
    for (const auto& [id, lot] : book.active) update(lot, now_ms);
  }
  void copy_to(ForecastLot& lot) {
    lot.queued_ms = lots_[lot.lot].queued_ms;
    lot.on_tool_ms = lots_[lot.lot].on_tool_ms;
  }

 private:
  struct Times {
    PlantTime queued_ms = 0;
    PlantTime on_tool_ms = 0;
    PlantTime since_ms = 0;
    bool is_queued = false;
    bool is_on_tool = false;
  };

  void update(const dispatch::Lot& lot, PlantTime now_ms) {
    Times& times = lots_[lot.id];
    if (times.is_queued) times.queued_ms += now_ms - times.since_ms;
    if (times.is_on_tool) times.on_tool_ms += now_ms - times.since_ms;
    times.since_ms = now_ms;
    times.is_queued = lot.state == dispatch::LotState::kWaiting && lot.flow.wait_until_ms <= now_ms;
    times.is_on_tool = lot.state == dispatch::LotState::kProcessing;
  }

  PlantTime end_ms_;
  std::map<std::string, Times> lots_;
};

/// Tracks whether the initial WIP has finished.
class InitialWip {
 public:
  explicit InitialWip(const dispatch::Book& book) : over_(book.past.size()) {
    for (const auto& [id, lot] : book.active) inside_.push_back(id);
  }
  bool is_finished(const dispatch::Book& book) {
    if (book.past.size() == over_ && !inside_.empty()) return false;
    over_ = book.past.size();
    std::erase_if(inside_, [&book](const std::string& id) { return !book.active.contains(id); });
    return inside_.empty();
  }

 private:
  std::size_t over_;
  std::vector<std::string> inside_;
};

std::vector<ForecastLot> lots_of(const dispatch::Book& book, PlantTime begin, PlantTime end,
                                 LotStateTimes& times) {
  std::map<std::string, ForecastLot> lots;
  for (const auto* const part : {&book.active, &book.past}) {
    for (const auto& [id, lot] : *part) {
      const bool is_out = lot.state == dispatch::LotState::kFinished && lot.finished_ms <= end;
      lots.emplace(
          id, ForecastLot{.lot = id,
                          .product = lot.product,
                          .released_ms = lot.released_ms,
                          .due_ms = lot.due_ms,
                          .finished_ms = is_out ? std::optional(lot.finished_ms) : std::nullopt,
                          .steps = steps_after(begin, lot)});
    }
  }
  std::vector<ForecastLot> all;
  all.reserve(lots.size());
  for (auto& [id, lot] : lots) {
    lot.moves = static_cast<std::uint32_t>(std::ranges::count_if(
        lot.steps, [end](const auto& step) { return step.completed_ms <= end; }));
    times.copy_to(lot);
    all.push_back(std::move(lot));
  }
  return all;
}

}  // namespace

Result<std::vector<ForecastLot>> forecast_with_book(const PlantCut& cut,
                                                    const ForecastOptions& options,
                                                    std::uint64_t seed) {
  auto plant = OfflinePlant::go_on(cut, seed);
  if (!plant) return std::unexpected(plant.error());
  if (auto begun = begin(*plant, options); !begun) return std::unexpected(begun.error());
  const PlantTime end = cut.now_ms + horizon_of(options);
  LotStateTimes times(end);
  times.update(plant->book().book(), {}, cut.now_ms);
  plant->watch([&times](const dispatch::PlantBook& book, const dispatch::Applied& applied) {
    times.update(book.book(), applied.changed, book.book().now_ms);
  });
  std::span starts(options.starts);
  InitialWip present(plant->book().book());
  while (plant->now_ms() < end && (!starts.empty() || !plant->stands())) {
    if (options.stop.stop_requested())
      return make_error(Errc::kClosed, "the simulation was cancelled");
    if (options.current_wip_only && present.is_finished(plant->book().book())) break;
    for (; !starts.empty() && starts.front().at_ms <= plant->now_ms(); starts = starts.subspan(1)) {
      if (auto started = apply_or_fail(*plant, starts.front().command); !started) {
        return std::unexpected(started.error());
      }
    }
    if (options.continue_starts) {
      if (auto planned = plan_next_week(*plant, seed); !planned)
        return std::unexpected(planned.error());
    } else if (plant->book().empty() && starts.empty()) {
      break;
    }
    const auto went_on =
        plant->next(starts.empty() ? std::nullopt : std::optional(starts.front().at_ms));
    if (!went_on) return std::unexpected(went_on.error());
    if (!*went_on) break;
  }
  times.update(plant->book().book(), {}, options.length_ms > 0 ? end : plant->now_ms());
  return lots_of(plant->book().book(), cut.now_ms, end, times);
}

}  // namespace cohort::services::planning
