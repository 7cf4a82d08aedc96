#include "services/running/station_service/moves.h"

#include <fmt/format.h>

#include <span>

#include "services/clients/station_service/protocol.h"
#include "services/running/station_service/equipment_calls.h"
#include "services/running/station_service/order_results.h"

namespace cohort::services::station_service {

namespace {

constexpr Duration kAskPause = millis(100);

bool may_have_forgotten(const stations::JobStatus& status, const Order& order,
                        const OrderTable& table) {
  const OrderRow* const row = table.find(order.key);
  if (row == nullptr) return false;
  const std::int64_t memory_since_ns = row->memory_since_ns.value_or(0);
  if (memory_since_ns != 0 && memory_since_ns != status.memory_since_ns) return true;
  return status.forgets && (row->may_have_begun || order.was_sent);
}

}  // namespace

task::Task<std::optional<client::Message>> Moves::reserve_path(Order order,
                                                               stations::Equipment* vehicle) {
  if (order.at.empty() && order.way.empty()) co_return std::nullopt;  // A controller routes it.
  task::Scheduler& scheduler = parts_.member.process().scheduler();
  while (!parts_.member.process().closed() &&
         parts_.permits.interest_in(order) == Interest::kWanted) {
    const Result<stations::JobStatus> known = co_await query(scheduler, *vehicle, order.key);
    if (!known) parts_.reports.on_start_failed(order.key, known.error());
    if (known && known->state != stations::JobState::kUnknown) co_return std::nullopt;
    // A refusal would claim that the move never began. ensure_started() reports it as unknown.
    if (known && may_have_forgotten(*known, order, parts_.table)) co_return std::nullopt;
    if (known && order.at.empty()) break;  // its controller knows where its vehicles are
    const Result<std::string> area = co_await locate(scheduler, *vehicle);
    if (known && area && *area != order.at) {  // the blocks are those of another way
      client::Message outcome =
          refused_result(fmt::format("the vehicle is at {}, expected at {}", *area, order.at));
      outcome.set("position", *area);
      co_return outcome;
    }
    if (known && area) break;
    co_await scheduler.sleep_for(kAskPause);
  }
  std::function<bool()> is_wanted = [this, order] {
    return parts_.permits.interest_in(order) == Interest::kWanted;
  };
  // If it does not hold any more, the start of the vehicle finds that too.
  std::vector<std::string> blocks = stations::blocks_of(order.way);
  static_cast<void>(
      co_await parts_.blocks.take(order.key, std::move(blocks), std::move(is_wanted)));
  co_return std::nullopt;
}

task::Task<stations::JobStatus> Moves::end_of(Order order, stations::Equipment* vehicle) {
  task::OneShot<stations::JobStatus> end(parts_.member.process().scheduler());
  const std::uint64_t waiting =
      vehicle->await_completion(order.key, [end](stations::JobStatus status) mutable {
        if (!end.is_set()) end.set(std::move(status));
      });
  std::uint64_t following = 0;
  if (!stations::blocks_of(order.way).empty()) {
    following = vehicle->follow(order.key, [this, order](const std::vector<std::string>& areas) {
      report_progress(order, areas);
    });
  }
  parts_.member.process().scheduler().spawn(watch(order, vehicle, end));
  stations::JobStatus status = co_await end.wait();
  vehicle->stop_waiting(waiting);
  vehicle->stop_waiting(following);
  co_return status;
}

void Moves::report_progress(const Order& order, const std::vector<std::string>& areas) {
  const OrderRow* const row = parts_.table.find(order.key);
  const std::size_t behind = stations::stretches_behind(order.way, areas);
  if (row == nullptr || row->done || behind <= row->behind) return;
  const std::span way(order.way);
  if (stations::blocks_of(way.subspan(behind)) == stations::blocks_of(way.subspan(row->behind))) {
    return;  // it is not waited for
  }
  client::Message change;
  change.set("change", "came-on").set("key", order.key);
  change.set("behind", static_cast<std::int64_t>(behind));
  client::Destinations to;
  to.groups.push_back(parts_.member.group());
  const Result<void> told =
      parts_.member.process().multicast(client::Order::kTotal, std::move(to), kUpdateEntry, change);
  // The next area, or the end, shows it too.
  if (!told)
    parts_.member.log(fmt::format("job {}: cannot report the vehicle's position: {}", order.key,
                                  told.error().text));
}

/// Sends a withdrawal to the vehicle, and lets go of one that is taken out.
task::Task<void> Moves::watch(Order order, stations::Equipment* vehicle,
                              task::OneShot<stations::JobStatus> end) {
  client::Process& process = parts_.member.process();
  bool told = false;
  while (!process.closed() && !end.is_set()) {
    const Interest interest = parts_.permits.interest_in(order);
    if (interest == Interest::kGivenUp) {
      stations::JobStatus unknown;
      unknown.key = order.key;
      end.set(std::move(unknown));
      co_return;
    }
    if (interest == Interest::kWanted || told) {
      co_await parts_.changed.wait(order.key);
      continue;
    }
    const Result<void> heard = co_await withdraw(process.scheduler(), *vehicle, order.key);
    told = heard.has_value();
    if (!told) co_await process.scheduler().sleep_for(kAskPause);
  }
}

client::Message Moves::describe_blocks() const {
  std::map<std::uint64_t, const OrderRow*> orders;
  for (const OrderRow* const row : parts_.table.running()) {
    orders.emplace(transport::agent_of(row->order.key), row);
  }
  client::Message::List rows;
  for (const transport::BlockRow& block : parts_.blocks.rows()) {
    client::Message row;
    row.set("block", block.block);
    for (const std::uint64_t holder : block.holders) {
      const auto found = orders.find(holder);
      if (found == orders.end()) continue;
      row.set("order", found->second->order.number).set("station", found->second->order.station);
    }
    std::vector<std::string> waiting;
    for (const std::uint64_t waiter : block.waiting) {
      const auto found = orders.find(waiter);
      if (found != orders.end()) waiting.push_back(found->second->order.station);
    }
    if (!waiting.empty()) row.set("waiting", to_lots(waiting));
    rows.push_back(std::move(row));
  }
  client::Message answer;
  answer.set("blocks", std::move(rows));
  return answer;
}

}  // namespace cohort::services::station_service
