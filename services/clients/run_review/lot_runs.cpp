/// Finds the runs of a lot and of its lineage.
#include <algorithm>
#include <charconv>

#include "platform/wire/values.h"
#include "services/clients/run_review/api.h"

namespace cohort::services::run_review {

namespace {

/// Drops a loss that ended before the lot's first step.
void drop_earlier_loss(sensors::RunsAnswer& answer) {
  if (!answer.loss || answer.runs.empty()) return;
  const sensors::Run& first = answer.runs.front();
  if (first.route_step == 1 && answer.loss->to < first.from) answer.loss.reset();
}

}  // namespace

std::int64_t order_number(const sensors::Run& run) {
  if (run.route_step == 0) return 0;
  // A job key has the form PREFIX-ORDER.
  const std::string digits = run.name.substr(run.name.rfind('-') + 1);
  std::int64_t number = 0;
  std::from_chars(digits.data(), digits.data() + digits.size(), number);
  return number;
}

task::Task<Result<sensors::RunsAnswer>> find_runs(sensors::Client store, sensors::RunsQuery query,
                                                  Lineage lineage) {
  const std::size_t limit = query.limit;
  if (!lineage.lots.empty()) query.limit = sensors::kMaxRunsPerQuery;
  Result<sensors::RunsAnswer> all = co_await store.ask(query);
  if (!all || query.lot.empty()) co_return all;
  for (const std::string& lot : lineage.lots) {
    query.lot = lot;
    Result<sensors::RunsAnswer> inherited = co_await store.ask(query);
    if (!inherited) co_return inherited;
    all->is_total_partial = all->is_total_partial || inherited->is_total_partial;
    all->loss = sensors::combine(all->loss, inherited->loss);
    for (const sensors::Run& run : inherited->runs) {
      if (!lineage.orders.contains(order_number(run))) continue;
      if (std::ranges::find(all->runs, run) != all->runs.end()) continue;
      all->runs.push_back(run);
      ++all->total;
    }
  }
  if (!lineage.lots.empty()) std::ranges::sort(all->runs, {}, &sensors::Run::to);
  drop_earlier_loss(*all);
  const auto kept = static_cast<std::ptrdiff_t>(std::min(limit, all->runs.size()));
  all->runs.erase(all->runs.begin(), all->runs.end() - kept);
  co_return all;
}

std::string NameReuse::describe(const std::string& lot) const {
  constexpr std::int64_t kMillisecondNs = 1'000'000;
  const std::string time = wire::format_timestamp({until.ns - (until.ns % kMillisecondNs)});
  if (!is_confirmed) {
    return "the route of '" + lot + "' starts again after " + time +
           ": the lot was reworked, or its name was used for a new lot";
  }
  return "the steps up to " + time + " are not in the history of the current lot '" + lot +
         "': an earlier lot had the same name, or the plant was restored from a backup";
}

std::optional<NameReuse> find_name_reuse(const std::vector<sensors::Run>& runs,
                                         const Lineage& lineage) {
  const bool is_known = lineage.is_complete && !lineage.is_unknown;
  std::optional<NameReuse> reuse;
  const sensors::Run* previous = nullptr;
  for (const sensors::Run& run : runs) {
    if (run.route_step == 0 || run.is_void) continue;
    if (is_known) {
      // A run is stored just before its step enters the lot's history.
      const bool is_ending = &run == &runs.back() && run.station == lineage.station;
      if (is_ending || lineage.job_keys.contains(run.name)) break;
      reuse = NameReuse{run.to, true};
    } else if (previous != nullptr && previous->route_step > 1 && run.route_step == 1) {
      reuse = NameReuse{previous->to, false};
    }
    previous = &run;
  }
  return reuse;
}

}  // namespace cohort::services::run_review
