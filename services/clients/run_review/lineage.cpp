/// Follows a lot's wafers back through splits and merges.
#include <algorithm>

#include "services/clients/run_review/api.h"
#include "services/clients/scheduling/api.h"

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
    if (step.is_skipped()) continue;
    lineage.orders.insert(step.order);
    lineage.job_keys.insert(step.key);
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
    lineage.station = detail->station;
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

}  // namespace cohort::services::run_review
