#include "services/programs/cli/simulate/due_dates.h"

#include <fmt/format.h>

#include <algorithm>
#include <condition_variable>
#include <iterator>
#include <mutex>
#include <optional>
#include <set>
#include <stop_token>
#include <thread>
#include <utility>
#include <vector>

#include "services/programs/cli/simulate/live_forecast.h"

namespace cohort::cli {

namespace {

using services::planning::ForecastLot;
using services::planning::ForecastOptions;
using services::planning::PlantCut;

constexpr std::uint32_t kDryRunSeeds = 3;
constexpr std::size_t kMaxListedLateLots = 5;
/// Time limit for the simulation; short, because the user is waiting.
constexpr Duration kDryRunTimeout = seconds(3);

using LotNames = std::set<std::string>;

/// Returns the lots whose mean ETA is after their due time, and those that have no ETA.
LotNames late_lots(const ForecastRuns& futures, const LotNames& ignored) {
  LotNames late;
  for (const services::planning::LotEstimate& lot : services::planning::compute_etas(futures)) {
    if (ignored.contains(lot.lot)) continue;
    if (!lot.ready || lot.ready->mean_ms > lot.due_ms) late.insert(lot.lot);
  }
  return late;
}

/// Returns the lots that leave the WIP at once, such as a lot that the command scraps.
LotNames lots_closed_by(const services::dispatch::Command& command, const PlantCut& cut) {
  services::dispatch::PlantBook changed = cut.book;
  if (changed.apply(command, cut.now_ms).refused) return {};
  LotNames closed;
  for (const auto& [name, lot] : cut.book.book().active) {
    if (!changed.book().active.contains(name)) closed.insert(name);
  }
  return closed;
}

std::string format_lot_difference(const char* label, const LotNames& lots,
                                  const LotNames& excluded) {
  std::vector<std::string> names;
  std::ranges::set_difference(lots, excluded, std::back_inserter(names));
  if (names.empty()) return {};
  std::string text = fmt::format("; {}: ", label);
  for (std::size_t at = 0; at < std::min(names.size(), kMaxListedLateLots); ++at) {
    text += (at == 0 ? "" : ", ") + names[at];
  }
  if (names.size() > kMaxListedLateLots)
    text += fmt::format(" and {} more", names.size() - kMaxListedLateLots);
  return text;
}

/// Requests a stop after a delay. The destructor does not wait for the delay to expire.
class StopTimer {
 public:
  explicit StopTimer(Duration after)
      : thread_([stop = stop_, after](const std::stop_token& destroyed) mutable {
          std::mutex mutex;
          std::condition_variable_any never;
          std::unique_lock lock(mutex);
          never.wait_for(lock, destroyed, after, [] { return false; });
          stop.request_stop();
        }) {
    if (after <= Duration::zero()) stop_.request_stop();
  }
  std::stop_token token() const { return stop_.get_token(); }

 private:
  std::stop_source stop_;
  std::jthread thread_;
};

/// A pair of forecasts, with and without the command. Includes only the runs that finished within
/// the time limit.
struct Comparison {
  ForecastRuns without;
  ForecastRuns with_command;
  bool has_failed = false;  ///< True if the plant's state cannot be simulated.
};

Comparison compare(const PlantCut& cut, services::dispatch::Command command, Duration timeout) {
  const StopTimer timer(timeout);
  ForecastOptions without;
  without.stop = timer.token();
  ForecastOptions with_command = without;
  with_command.commands.push_back(std::move(command));
  std::vector<std::optional<Result<std::vector<ForecastLot>>>> results(std::size_t{2} *
                                                                       kDryRunSeeds);
  parallel_for(2 * kDryRunSeeds, [&](std::uint32_t at) {
    results[at] =
        services::planning::run_forecast(cut, at % 2 == 0 ? without : with_command, at / 2 + 1);
  });
  Comparison compared;
  for (std::size_t at = 0; at < results.size(); at += 2) {
    for (const std::size_t each : {at, at + 1}) {
      const auto& result = *results[each];
      if (!result && result.error().code != Errc::kClosed) compared.has_failed = true;
    }
    if (!*results[at] || !*results[at + 1]) continue;
    compared.without.push_back(std::move(**results[at]));
    compared.with_command.push_back(std::move(**results[at + 1]));
  }
  return compared;
}

}  // namespace

std::string effect_on_due_dates(const PlantCut& cut, services::dispatch::Command command,
                                Duration timeout) {
  const LotNames closed = lots_closed_by(command, cut);
  const Comparison compared = compare(cut, std::move(command), timeout);
  if (compared.has_failed) return {};
  if (compared.without.empty()) {
    return fmt::format(
        "; effect on due dates unknown: the simulation timed out after {} s (see cohort lots eta "
        "for the current forecast)",
        to_millis(timeout) / 1'000);
  }
  const LotNames late_before = late_lots(compared.without, closed);
  const LotNames late_after = late_lots(compared.with_command, closed);
  std::string text = format_lot_difference("would become late", late_after, late_before);
  text += format_lot_difference("would be back on time", late_before, late_after);
  return text.empty() ? "; no effect on due dates" : text;
}

task::Task<std::string> effect_on_due_dates(Context context, services::dispatch::Command command) {
  const auto cut = co_await fetch_plant_state(context);
  if (!cut) co_return std::string();
  co_return effect_on_due_dates(*cut, std::move(command), kDryRunTimeout);
}

}  // namespace cohort::cli
