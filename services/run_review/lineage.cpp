/// Follows a lot's wafers back through splits and merges.
#include <algorithm>
#include <charconv>

#include "services/run_review/api.h"
#include "services/scheduling/api.h"

namespace cohort::services::run_review {

namespace {

using scheduling::LotDetail;

void add_lot(Lineage& lineage, const std::string& name) {
  if (name.empty() || std::ranges::find(lineage.lots, name) != lineage.lots.end()) return;
  lineage.lots.push_back(name);
}

void add_orders(Lineage& lineage, const std::vector<LotDetail::Step>& history) {
  for (const LotDetail::Step& step : history) {
    // A skipped step has order zero, which order_number() also returns for imported runs.
    if (!step.is_skipped()) lineage.orders.insert(step.order);
  }
}

}  // namespace

task::Task<Lineage> find_lineage(client::Process& process, std::string lot) {
  Lineage lineage;
  LotDetail::Question query;
  query.lot = lot;
  auto detail = co_await scheduling::ask<LotDetail>(process, query);
  if (detail) {
    add_lot(lineage, detail->parent);
    add_orders(lineage, detail->history);
    for (const LotDetail::WaferGroup& group : detail->wafer_groups) {
      for (const std::string& merged : group.lots) add_lot(lineage, merged);
      add_orders(lineage, group.history);
    }
  }
  lineage.is_unknown = !detail && detail.error().code == Errc::kRefused;
  lineage.is_complete = detail || lineage.is_unknown;
  for (std::size_t next = 0; lineage.is_complete && next < lineage.lots.size(); ++next) {
    query.lot = lineage.lots[next];
    detail = co_await scheduling::ask<LotDetail>(process, query);
    if (detail) add_lot(lineage, detail->parent);
    lineage.is_complete = detail || detail.error().code == Errc::kRefused;
  }
  std::erase(lineage.lots, lot);
  co_return lineage;
}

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
  if (lineage.lots.empty()) co_return co_await store.ask(query);
  const std::size_t limit = std::exchange(query.limit, sensors::kMaxRunsPerQuery);
  Result<sensors::RunsAnswer> all = co_await store.ask(query);
  if (!all) co_return all;
  for (const std::string& lot : lineage.lots) {
    query.lot = lot;
    Result<sensors::RunsAnswer> inherited = co_await store.ask(query);
    if (!inherited) co_return inherited;
    all->is_total_partial = all->is_total_partial || inherited->is_total_partial;
    for (const sensors::Run& run : inherited->runs) {
      if (!lineage.orders.contains(order_number(run))) continue;
      if (std::ranges::find(all->runs, run) != all->runs.end()) continue;
      all->runs.push_back(run);
      ++all->total;
    }
  }
  std::ranges::sort(all->runs, {}, &sensors::Run::to);
  const auto kept = static_cast<std::ptrdiff_t>(std::min(limit, all->runs.size()));
  all->runs.erase(all->runs.begin(), all->runs.end() - kept);
  co_return all;
}

}  // namespace cohort::services::run_review
