// How a station service's replicated table changes and what is read from it.
#include <fmt/format.h>

#include <algorithm>

#include "services/clients/news/api.h"
#include "services/clients/station_service/api.h"
#include "services/running/station_service/note_fields.h"
#include "services/running/station_service/service.h"
#include "stations/model/limits.h"

namespace cohort::services::station_service {

namespace {

constexpr std::size_t kTakeoversPerAnswer = 100;
constexpr std::size_t kRunningPerAnswer = 100;

client::Message describe_takeover(const Takeover& takeover) {
  client::Message row;
  describe(takeover.order, row);
  row.set("view", takeover.view).set("from", takeover.from).set("to", takeover.to);
  row.set("from_site", int{takeover.from.site().value});
  row.set("to_site", int{takeover.to.site().value});
  return row;
}

client::Message error(std::string_view text) {
  client::Message answer;
  answer.set("ok", false).set("error", text);
  return answer;
}

}  // namespace

void StationService::apply_result(const client::Delivery& request, const client::Message& result) {
  const Result<Order> order = order_of(request.message);
  if (!order) return;
  const bool first = table_.done(*order, result);
  acting_.erase(order->key);
  rejected_.erase(order->key);
  order_changed(order->key);
  const bool mine = result.process("coordinator") == member_.process().id();
  if (first && mine && result.integer("duplicates_refused") > 0) {
    client::Message body;
    body.set("service", options_.member.service);
    describe(*order, body);
    member_.post(news::kDuplicateRefused, std::move(body));
  }
  if (table_.claim(kAfterReply) && mine && options_.drills) post_drill(kAfterReply, *order);
}

void StationService::apply_takeover(const client::Delivery& request, ProcessId failed,
                                    ProcessId successor, std::uint64_t view) {
  const Result<Order> order = order_of(request.message);
  if (!order) return;
  table_.taken_over(*order, view, failed, successor);
  moved_.notify_all();
  links_.update(order->station);
}

/// Decides from the table, not from the request: if the scheduler failed together with the
/// coordinator, the request that acts may be the new scheduler's copy, which nobody took over.
void StationService::tell_takeover(const Order& order, stations::JobState state) {
  const OrderRow* const row = table_.find(order.key);
  if (row == nullptr || row->takeovers == 0) return;
  const auto& takeovers = table_.takeovers();
  const auto last = std::find_if(takeovers.rbegin(), takeovers.rend(), [&](const Takeover& each) {
    return each.order.key == order.key && each.to == member_.process().id();
  });
  if (last == takeovers.rend()) return;
  const std::string_view station_says = stations::to_string(state);
  member_.log(fmt::format("failover of job {}: station reports state {}", order.key, station_says));
  client::Message body = describe_takeover(*last);
  body.set("service", options_.member.service).set("station_says", station_says);
  member_.post(news::kTakeover, std::move(body));
}

/// Known by every member that gets it: a plant has load ports once all its hosts know them.
void StationService::apply_carriers(const client::Message& change) {
  const std::string station = change.text("station");
  if (!directory_.accepts(station)) return;
  if (change.text("change") == "carriers") {
    table_.carriers().expect(station, parse_carriers(change), change.group("watchers"));
  } else {
    const auto port = std::clamp<std::int64_t>(change.integer("port"), 0, UINT8_MAX);
    table_.carriers().record_announcement(station, change.text("carrier"),
                                          static_cast<std::uint8_t>(port), change.flag("comes"));
  }
  announcer_.update(station);
}

client::Message StationService::apply_change(const client::Delivery& delivery) {
  const std::string change = delivery.message.text("change");
  client::Message answer;
  answer.set("ok", true);
  if (change == "begun") {
    const Result<Order> order = order_of(delivery.message);
    if (!order) return error(order.error().text);
    const bool has_room =
        table_.begun(*order, delivery.sender, delivery.message.integer("memory_since_ns"));
    if (!has_room && delivery.sender == member_.process().id()) rejected_.insert(order->key);
    moved_.notify(order->key);
    links_.update(order->station);
  } else if (change == "came-on") {
    const std::int64_t behind = std::max<std::int64_t>(0, delivery.message.integer("behind"));
    table_.came_on(delivery.message.text("key"), static_cast<std::size_t>(behind));
    order_changed(delivery.message.text("key"));
  } else if (change == "withdraw") {
    const Result<Order> order = order_of(delivery.message);
    if (!order) return error(order.error().text);
    if (!table_.withdraw(*order)) return error("too many running jobs; try again later");
    order_changed(order->key);
  } else if (change == "vehicles-out") {
    std::set<std::string> out;
    for (const client::Message& row : delivery.message.list("stations")) {
      if (out.size() == stations::limits::kStations) break;
      if (directory_.accepts(row.text("name"))) out.insert(row.text("name"));
    }
    table_.set_out(std::move(out));
    orders_changed();
  } else if (change == "carriers" || change == "carrier-told") {
    apply_carriers(delivery.message);
  } else if (change == "heard") {
    const std::string station = delivery.message.text("station");
    if (directory_.accepts(station)) table_.heard(station, parse_notes(delivery.message));
  } else if (change == "claim") {
    answer.set("granted", table_.claim(delivery.message.text("phase")));
  } else if (change == "drill") {
    const std::string phase = delivery.message.text("phase");
    if (phase != "none" && !is_phase(phase)) {
      return error(fmt::format("unknown phase '{}'; allowed: {}, {}, {}, {}, none", phase,
                               kBeforeAct, kAfterStart, kAfterCompletion, kAfterReply));
    }
    table_.arm(phase == "none" ? std::string{} : phase);
    answer.set("armed", options_.drills);
  } else {
    return error(fmt::format(
        "unknown update '{}'; allowed: drill, withdraw, vehicles-out, carriers", change));
  }
  return answer;
}

client::Message StationService::answer(const client::Message& question) const {
  const std::string what = question.text("question");
  client::Message answer;
  if (what == SummaryQuery::kQuestion) {
    answer.set("orders_running", static_cast<std::int64_t>(table_.running().size()));
    answer.set("orders_done", table_.done_count()).set("takeovers", table_.takeover_count());
    answer.set("duplicates_refused", table_.duplicates_refused());
    answer.set("drill", table_.drill().empty() ? "none" : table_.drill());
  } else if (what == RunningQuery::kQuestion) {
    client::Message::List orders;
    for (const OrderRow* const row : table_.running()) {
      if (orders.size() == kRunningPerAnswer) break;
      client::Message entry;
      describe(row->order, entry);
      entry.set("coordinator", row->coordinator);
      entry.set("coordinator_site", int{row->coordinator.site().value});
      entry.set("takeovers", std::int64_t{row->takeovers});
      orders.push_back(std::move(entry));
    }
    answer.set("orders", std::move(orders));
  } else if (what == kMessagesQuestion && options_.message_log) {
    return wire::to_message(
        options_.message_log->read(parse_message<stations::LogFilter>(question)));
  } else if (what == "profiles") {
    return profiles_.answer();
  } else if (what == BlocksQuery::kQuestion) {
    if (moves_) return moves_->describe_blocks();
    answer.set("blocks", client::Message::List());
  } else if (what == TakeoversQuery::kQuestion) {
    client::Message::List rows;
    auto at = static_cast<std::size_t>(
        std::max<std::int64_t>(0, parse_message<TakeoversQuery>(question).offset));
    for (; at < table_.takeovers().size() && rows.size() < kTakeoversPerAnswer; ++at) {
      rows.push_back(describe_takeover(table_.takeovers()[at]));
    }
    answer.set("total", static_cast<std::int64_t>(table_.takeovers().size()));
    answer.set("takeovers", std::move(rows));
  } else {
    return error(
        fmt::format("unknown query '{}'; allowed: summary, running, blocks, takeovers", what));
  }
  return answer;
}

void StationService::post_drill(std::string_view phase, const Order& order) {
  client::Message body;
  body.set("service", options_.member.service).set("phase", phase);
  body.set("unix_pid", options_.member.unix_pid);
  body.set("site", int{options_.member.site.value}).set("process", member_.process().id());
  describe(order, body);
  member_.post(news::kDrillReached, std::move(body));
  member_.log(fmt::format("drill: job {} paused at {}", order.key, phase));
}

}  // namespace cohort::services::station_service
