#include "services/running/station_service/order_table.h"

#include <algorithm>
#include <span>
#include <type_traits>

#include "services/running/station_service/note_fields.h"
#include "stations/model/limits.h"

namespace cohort::services::station_service {

void fields(auto& io, wire::Of<OrderRow> auto& x) {
  io(x.order, x.coordinator, x.takeovers, wire::at_most(kStretchesPerOrder, x.behind));
  // Members of the first release say more where the order has a shorter way now.
  if constexpr (!std::is_const_v<std::remove_reference_t<decltype(x)>>) {
    x.behind = std::min(x.behind, x.order.way.size());
  }
  io(wire::Padded{x.memory_since_ns}, x.is_withdrawn, x.done);
  if (x.done) io(x.result);
}
void fields(auto& io, wire::Of<Takeover> auto& x) {
  io(x.order, x.view, x.from, x.to);
}

namespace {

/// Returns the size that counts toward OrderTable::kMaxResultBytes. Other results are small, and
/// must not count, because members of earlier releases have to forget the same orders.
std::size_t counted_bytes(const wire::Message& result) {
  return result.has("results") ? result.encode().size() : 0;
}

}  // namespace

void OrderRow::is_about(const Order& latest) {
  order = latest;
  behind = std::min(behind, order.way.size());
}

const OrderTable::StationOrders& OrderTable::orders_at(const std::string& station) const {
  static const StationOrders kNoOrders;
  const auto found = by_station_.find(station);
  return found == by_station_.end() ? kNoOrders : found->second;
}

void OrderTable::set_running(OrderRow& row, const Order& order) {
  if (row.order.station != order.station) remove_running(row);
  row.is_about(order);
  running_.try_emplace(order.key, &row);
  by_station_[order.station].running.try_emplace(order.key, &row);
}

void OrderTable::remove_running(const OrderRow& row) {
  const auto found = running_.find(row.order.key);
  if (found == running_.end() || found->second != &row) return;
  running_.erase(found);
  StationOrders& orders = by_station_.at(row.order.station);
  orders.running.erase(row.order.key);
  if (orders.running.empty() && orders.done.empty()) by_station_.erase(row.order.station);
}

void OrderTable::forget_oldest() {
  const auto row = rows_.find(done_keys_.front());
  const std::string& station = row->second.order.station;
  StationOrders& orders = by_station_.at(station);
  orders.done.pop_front();
  if (orders.running.empty() && orders.done.empty()) by_station_.erase(station);
  result_bytes_ -= counted_bytes(row->second.result);
  rows_.erase(row);
  done_keys_.pop_front();
}

Result<void> OrderTable::build_indexes() {
  for (auto& [key, row] : rows_) {
    if (!row.done) set_running(row, row.order);
  }
  std::set<const OrderRow*> listed;
  for (const std::string& key : done_keys_) {
    const OrderRow* const row = find(key);
    if (row == nullptr || !row->done || !listed.insert(row).second) {
      return make_error(Errc::kMalformed, "job table: invalid list of finished jobs");
    }
    by_station_[row->order.station].done.push_back(row);
    result_bytes_ += counted_bytes(row->result);
  }
  return {};
}

bool OrderTable::has_room_for(const Order& order) const {
  return running_.size() < max_running(order) || rows_.contains(order.key);
}

bool OrderTable::begun(const Order& order, ProcessId coordinator,
                       std::optional<std::int64_t> memory_since_ns) {
  if (!has_room_for(order)) return false;
  OrderRow& row = rows_[order.key];
  if (row.done || (row.coordinator.valid() && row.coordinator != coordinator)) return true;
  set_running(row, order);
  if (row.coordinator != coordinator) row.may_have_begun = row.memory_since_ns.has_value();
  row.coordinator = coordinator;
  if (row.memory_since_ns.value_or(0) == 0 && memory_since_ns) {
    row.memory_since_ns = memory_since_ns;
  }
  return true;
}

bool OrderTable::withdraw(const Order& order) {
  if (!has_room_for(order)) return false;
  OrderRow& row = rows_[order.key];
  if (row.done) return true;
  set_running(row, order);
  row.is_withdrawn = true;
  return true;
}

void OrderTable::came_on(const std::string& key, std::size_t behind) {
  const auto found = rows_.find(key);
  if (found == rows_.end() || found->second.done) return;
  OrderRow& row = found->second;
  row.behind = std::max(row.behind, std::min(behind, row.order.way.size()));
}

void OrderTable::set_out(std::set<std::string> stations) {
  out_ = std::move(stations);
  // Withdrawn before any member had acted for it: it does not come any more.
  for (const OrderRow* const row : running()) {
    const bool is_unclaimed = !row->coordinator.valid() && !row->memory_since_ns;
    if (!row->is_withdrawn || !is_unclaimed || !is_out(row->order.station)) continue;
    remove_running(*row);
    rows_.erase(rows_.find(row->order.key));
  }
}

Interest OrderTable::interest_in(const Order& order) const {
  if (is_out(order.station)) return Interest::kGivenUp;
  const OrderRow* const row = find(order.key);
  return row != nullptr && row->is_withdrawn ? Interest::kWithdrawn : Interest::kWanted;
}

void OrderTable::member_gone(ProcessId member) {
  for (auto& [key, row] : running_) {
    if (row->coordinator == member) row->coordinator = ProcessId{};
  }
}

bool OrderTable::done(const Order& order, const wire::Message& result) {
  OrderRow& row = rows_[order.key];
  if (row.done) return false;
  remove_running(row);
  row.is_about(order);
  row.done = true;
  row.result = result;
  if (result.process("coordinator").valid()) row.coordinator = result.process("coordinator");
  if (const auto notes = notes_.find(order.station); notes != notes_.end()) {
    notes->second.forget(order.key);
    if (notes->second.empty()) notes_.erase(notes);
  }
  ++done_count_;
  duplicates_refused_ += static_cast<std::uint64_t>(result.integer("duplicates_refused"));
  done_keys_.push_back(order.key);
  by_station_[order.station].done.push_back(&row);
  result_bytes_ += counted_bytes(result);
  while (done_keys_.size() > kDoneKept || result_bytes_ > kMaxResultBytes) forget_oldest();
  return true;
}

void OrderTable::taken_over(const Order& order, std::uint64_t view, ProcessId from, ProcessId to) {
  member_gone(from);
  begun(order, to, std::nullopt);
  const auto found = rows_.find(order.key);
  if (found != rows_.end()) ++found->second.takeovers;
  ++takeover_count_;
  takeovers_.push_back(Takeover{order, view, from, to});
  if (takeovers_.size() > kTakeoversKept) takeovers_.pop_front();
}

bool OrderTable::has_job(const std::string& station, const std::string& lot) const {
  return std::ranges::any_of(orders_at(station).running, [&](const auto& entry) {
    const std::vector<std::string>& lots = entry.second->order.lots;
    return std::ranges::find(lots, lot) != lots.end();
  });
}

bool OrderTable::has_earlier_job(const Order& order) const {
  return std::ranges::any_of(orders_at(order.station).running, [&](const auto& entry) {
    const OrderRow& row = *entry.second;
    return row.order.number < order.number && row.coordinator.valid();
  });
}

bool OrderTable::may_be_half_prepared(const Order& order) const {
  const StationOrders& orders = orders_at(order.station);
  const auto is_other_job = [&order](const OrderRow* row) { return row->order.key != order.key; };
  if (orders.running.size() > orders.running.count(order.key)) return true;
  const auto last = std::find_if(orders.done.rbegin(), orders.done.rend(), is_other_job);
  return last == orders.done.rend() || (*last)->result.text("outcome") != "completed";
}

void OrderTable::heard(const std::string& station, const stations::ToolNotes& notes) {
  if (notes_.size() >= stations::limits::kStations && !notes_.contains(station)) return;
  stations::ToolNotes& all = notes_[station];
  all.add(notes);
  for (const stations::JobNote& each : notes.jobs()) {
    const OrderRow* const row = find(each.key);
    if (row != nullptr && row->done) all.forget(each.key);
  }
  if (all.empty()) notes_.erase(station);
}

stations::ToolNotes OrderTable::notes_of(const std::string& station) const {
  const auto found = notes_.find(station);
  return found == notes_.end() ? stations::ToolNotes() : found->second;
}

bool OrderTable::claim(std::string_view phase) {
  if (drill_.empty() || drill_ != phase) return false;
  drill_.clear();
  return true;
}

const OrderRow* OrderTable::find(const std::string& key) const {
  const auto found = rows_.find(key);
  return found == rows_.end() ? nullptr : &found->second;
}

std::vector<const OrderRow*> OrderTable::running() const {
  std::vector<const OrderRow*> running;
  running.reserve(running_.size());
  for (const auto& [key, row] : running_) running.push_back(row);
  return running;
}

ProcessId OrderTable::coordinator_at(const std::string& station,
                                     const std::vector<ProcessId>& members) const {
  const auto has_member = [&members](const OrderRow* row) {
    return std::ranges::find(members, row->coordinator) != members.end();
  };
  const StationOrders& orders = orders_at(station);
  for (auto each = orders.running.rbegin(); each != orders.running.rend(); ++each) {
    if (has_member(each->second)) return each->second->coordinator;
  }
  const auto last = std::find_if(orders.done.rbegin(), orders.done.rend(), has_member);
  return last == orders.done.rend() ? ProcessId() : (*last)->coordinator;
}

std::map<std::string, std::vector<std::string>> OrderTable::blocks_needed() const {
  std::map<std::string, std::vector<std::string>> needed;
  for (const auto& [key, row] : running_) {
    if (row->order.way.empty()) continue;
    needed[key] = stations::blocks_of(std::span(row->order.way).subspan(row->behind));
  }
  return needed;
}

void OrderTable::describe(auto& io, auto& x) {
  const auto key = [](const OrderRow& row) { return row.order.key; };
  io(wire::by_key(kDoneKept + kRunningMost + 1, x.rows_, key));
  io(wire::at_most(kDoneKept, x.done_keys_), wire::at_most(kTakeoversKept, x.takeovers_));
  io(wire::at_most(stations::limits::kStations, x.out_), x.drill_);
  io(x.done_count_, x.takeover_count_, x.duplicates_refused_);
}

Bytes OrderTable::encode() const {
  wire::Encoder out;
  wire::ByteWriter io(out);
  describe(io, *this);
  // Members of the first release are not told of any, and do not know them.
  if (!carriers_.empty() || !notes_.empty()) ExpectedCarriers::describe(io, carriers_);
  std::map<std::string, wire::Message> notes;
  for (const auto& [station, each] : notes_) notes[station] = to_message(each);
  if (!notes.empty()) io(wire::at_most(stations::limits::kStations, notes));
  return out.take();
}

Result<void> OrderTable::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  wire::ByteReader io(in);
  OrderTable next;
  describe(io, next);
  if (in.left() > 0) ExpectedCarriers::describe(io, next.carriers_);
  std::map<std::string, wire::Message> notes;
  if (in.left() > 0) io(wire::at_most(stations::limits::kStations, notes));
  for (const auto& [station, each] : notes) next.heard(station, parse_notes(each));
  Result<void> finished = in.finish();
  if (finished) finished = next.build_indexes();
  if (finished) *this = std::move(next);
  return finished;
}

}  // namespace cohort::services::station_service
