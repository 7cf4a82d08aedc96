#include "services/running/scheduling/driver/tool_reconciler.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "services/clients/station_service/api.h"
#include "services/plant_book/rules/recovery.h"

namespace cohort::services::scheduling {
namespace {

constexpr Duration kMinRecordsRetry = millis(50);
constexpr Duration kMaxRecordsRetry = seconds(1);
constexpr Duration kMaxBaselineRetry = seconds(10);
constexpr Duration kNewToolPollInterval = millis(500);
/// If an out-of-service tool is unreachable for this long, its job records are treated as missing.
constexpr Duration kRecordsTimeout = seconds(30);

/// Returns the named tool if this member has yet to read its job records; otherwise returns null.
const dispatch::BookStation* pending_tool(const DriverContext& context, const std::string& name) {
  if (!context.is_active()) return nullptr;
  const auto& tools = context.book().recovery.tools;
  const auto found = tools.find(name);
  if (found == tools.end() || found->second.check != dispatch::ToolCheck::kPending) return nullptr;
  return context.book().station(name);
}

task::Task<void> reconcile_tool(std::shared_ptr<DriverContext> context, std::string name,
                                std::shared_ptr<std::set<std::string>> running) {
  const auto key_of = [context](std::uint64_t order) { return context->state.key_of(order); };
  MonotonicTime unreachable_since = context->now();
  for (Duration delay = kMinRecordsRetry;; delay = std::min(2 * delay, kMaxRecordsRetry)) {
    const dispatch::BookStation* tool = pending_tool(*context, name);
    if (tool == nullptr) break;
    const std::string service = station_service::owner_of(context->book().family_of(*tool).kind);
    const auto records = co_await station_service::fetch_records(context->process, service, name);
    tool = pending_tool(*context, name);
    if (tool == nullptr) break;
    // Only kRefused indicates that the tool is unreachable. Other errors may mean that the station
    // service is still starting.
    if (!records && records.error().code != Errc::kRefused) unreachable_since = context->now();
    if (records || (tool->decided && context->now() - unreachable_since >= kRecordsTimeout)) {
      dispatch::Command command = dispatch::ReconcileTool{name, records.has_value()};
      if (records && *records) {
        command = dispatch::compare_records(context->book(), name, **records, key_of);
      }
      // The next iteration checks whether the command was applied.
      static_cast<void>(co_await context->submit(std::move(command)));
    }
    co_await context->process.scheduler().sleep_for(delay);
  }
  running->erase(name);
  context->have_tools_changed = true;
}

/// Stores the start time of a tool's job records in the book. Without this baseline, a restore
/// could not distinguish a tool that was never used from one that has lost its records.
task::Task<void> record_baseline(std::shared_ptr<DriverContext> context, std::string name) {
  for (Duration delay = kMinRecordsRetry;; delay = std::min(2 * delay, kMaxBaselineRetry)) {
    if (!context->is_active() || !dispatch::needs_baseline(context->book(), name)) co_return;
    const dispatch::Book& book = context->book();
    const std::string service = station_service::owner_of(book.family_of(*book.station(name)).kind);
    const auto records = co_await station_service::fetch_records(context->process, service, name);
    if (records && context->is_active() && dispatch::needs_baseline(context->book(), name)) {
      const std::int64_t since_ns = *records ? (*records)->memory_since_ns : 0;
      if (since_ns == 0) co_return;  // The tool keeps no job records.
      dispatch::Command command = dispatch::ReconcileTool{name, false, since_ns};
      if (co_await context->submit(std::move(command))) co_return;
    }
    co_await context->process.scheduler().sleep_for(delay);
  }
}

}  // namespace

task::Task<void> reconcile_tools(std::shared_ptr<DriverContext> context) {
  constexpr Duration kDriverPollInterval = millis(100);
  task::Scheduler& scheduler = context->process.scheduler();
  while (!context->is_active() || context->needs_recovery()) {
    if (context->stopped || context->process.closed()) co_return;
    bool is_applied = false;
    if (context->is_active()) {
      dispatch::Command begin = dispatch::BeginRecovery{context->state.position().life};
      is_applied = co_await context->submit(std::move(begin));
    }
    if (!is_applied) co_await scheduler.sleep_for(kDriverPollInterval);
  }
  const auto running = std::make_shared<std::set<std::string>>();
  std::set<std::string> asked_for_baseline;
  while (!context->stopped && !context->process.closed()) {
    if (!std::exchange(context->have_tools_changed, false)) {
      co_await scheduler.sleep_for(context->state.poll_interval(kNewToolPollInterval));
      continue;
    }
    // Rebuilding the set drops removed stations, which may be added again.
    const std::set<std::string> asked_before = std::exchange(asked_for_baseline, {});
    for (const dispatch::BookStation& station : context->book().stations) {
      const std::string& name = station.name;
      if (pending_tool(*context, name) == nullptr) {
        asked_for_baseline.insert(name);
        if (!asked_before.contains(name)) scheduler.spawn(record_baseline(context, name));
      } else if (running->insert(name).second) {
        scheduler.spawn(reconcile_tool(context, name, running));
      }
    }
    co_await scheduler.sleep_for(context->state.poll_interval(kNewToolPollInterval));
  }
}

}  // namespace cohort::services::scheduling
