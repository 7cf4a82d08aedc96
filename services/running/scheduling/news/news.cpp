#include "services/running/scheduling/news/news.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>

#include "platform/base/text.h"
#include "services/clients/alarms/api.h"
#include "services/clients/news/api.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/types/hold_facts.h"
#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/news/tracking_news.h"
#include "services/running/scheduling/queries/answers.h"

namespace cohort::services::scheduling {

namespace {

using dispatch::Book;
using dispatch::Command;
using dispatch::Lot;

/// Maximum size of the rows in a news item. The rest of the 8 KiB limit is reserved for other
/// fields.
constexpr std::size_t kRowsBytes = 6 * 1024;

template <typename Body>
NewsItem item_of(const char* subject, const Body& body) {
  return {subject, wire::to_message(body)};
}

LotNews about(const std::string& lot) {
  LotNews body;
  body.lot = lot;
  return body;
}

LotNews hold_news(const Lot& lot) {
  LotNews body = about(lot.id);
  body.reason = dispatch::hold_text(lot);
  const std::vector<dispatch::HoldInEffect> holds = dispatch::holds_in_effect(lot);
  body.hold = leading_hold(lot, holds);
  for (const auto& [hold, cause] : holds) {
    body.holds.push_back({hold->number, std::string(name_of(cause.kind))});
  }
  return body;
}

/// Returns as much of a finished lot as hold_news() needs, because the lot may be archived.
Lot finished_lot(const std::string& name, const std::vector<dispatch::Hold>& holds) {
  Lot lot;
  lot.id = name;
  lot.state = dispatch::LotState::kFinished;
  lot.holds = holds;
  lot.facts.awaits_shipment = true;
  return lot;
}

/// Returns the held lots, but no more than the alarm table can store. Those that have been held
/// longest are chosen, so that a new hold does not clear the alarm of an older one.
std::vector<const Lot*> lots_for_alarms(const dispatch::PlantBook& plant) {
  std::vector<const Lot*> lots;
  for (const std::string& name : plant.queues().held()) {
    lots.push_back(&plant.book().active.at(name));
  }
  if (lots.size() > alarms::kMaxAlarms) {
    std::ranges::sort(lots, {}, [](const Lot* lot) { return std::tie(lot->since_ms, lot->id); });
    lots.resize(alarms::kMaxAlarms);
  }
  return lots;
}

void add_order(const Book& book, const Command& command, const dispatch::Order& order,
               std::vector<NewsItem>& items) {
  const bool is_step = order.kind == dispatch::OrderKind::kStep;
  const bool is_start = std::holds_alternative<dispatch::OrderStarted>(command);
  const bool is_end = std::holds_alternative<dispatch::OrderDone>(command);
  if (!is_end && !(is_start && is_step)) return;
  // A job that stays open for typed values ends with the track-outs of its lots.
  if (is_end && book.orders.contains(order.id) &&
      book.orders.at(order.id).track_in.awaits_track_out)
    return;
  OrderNews body;
  body.order = static_cast<std::int64_t>(order.id);
  body.station = order.station;
  if (is_step) body.step = order.step;
  if (is_step && !order.lots.empty()) {
    const auto lot = book.active.find(order.lots.front());
    if (lot != book.active.end())
      body.operation = book.route_of(lot->second).operation_at(order.step);
  }
  body.from = order.from;
  body.to = order.to;
  body.lots = order.lots;
  body.plant_time_ms = book.now_ms;
  items.push_back(item_of(is_start  ? news::kLotStepStarted
                          : is_step ? news::kLotStepFinished
                                    : news::kLotMoveFinished,
                          body));
}

void add_lots(const Book& book, const dispatch::Applied& applied, std::vector<NewsItem>& items) {
  for (const std::string& name : applied.released) {
    LotNews body = about(name);
    if (const Lot* const lot = book.lot(name)) body.product = lot->product;
    items.push_back(item_of(news::kLotReleased, body));
  }
  for (const std::string& name : applied.finished) {
    LotNews body = about(name);
    if (const Lot* const lot = book.lot(name)) {
      body.product = lot->product;
      body.cycle_time_ms = lot->finished_ms - lot->released_ms;
      body.plant_time_ms = lot->finished_ms;
    }
    items.push_back(item_of(news::kLotFinished, body));
  }
  for (const std::string& name : applied.resumed) {
    items.push_back(item_of(news::kLotHoldReleased, about(name)));
  }
  for (const std::string& name : applied.held) {
    const Lot* const lot = book.lot(name);
    if (lot != nullptr) items.push_back(item_of(news::kLotHeld, hold_news(*lot)));
    const auto holds = book.records.finished_holds.find(name);
    if (lot == nullptr && holds != book.records.finished_holds.end())
      items.push_back(item_of(news::kLotHeld, hold_news(finished_lot(name, holds->second))));
  }
}

/// Returns the lot that the command releases from hold or closes, or an empty string.
std::string decided_lot(const Command& command) {
  return std::visit(
      []<typename Part>(const Part& part) -> std::string {
        constexpr bool kIsDecision =
            std::same_as<Part, dispatch::ReleaseHold> || std::same_as<Part, dispatch::ResolveLot> ||
            std::same_as<Part, dispatch::CancelLot> || std::same_as<Part, dispatch::ScrapWafers> ||
            std::same_as<Part, dispatch::MergeLot>;
        if constexpr (kIsDecision) return part.lot;
        return {};
      },
      command);
}

void add_decision(const Book& book, const Command& command, const dispatch::Applied& applied,
                  std::vector<NewsItem>& items) {
  if (const auto* const rework = std::get_if<dispatch::ReworkLot>(&command)) {
    LotNews body = about(rework->lot);
    body.step = rework->to_step;
    body.reason = rework->reason;
    items.push_back(item_of(news::kLotSentBack, body));
  }
  const auto* const scrap = std::get_if<dispatch::ScrapWafers>(&command);
  if (scrap != nullptr && applied.scrapped_wafers > 0) {
    LotNews body = about(scrap->lot);
    body.reason = scrap->reason;
    items.push_back(
        {news::kLotWafersScrapped, wire::to_message(body).set("wafers", applied.scrapped_wafers)});
  }
  const Lot* const lot = book.lot(decided_lot(command));
  if (lot == nullptr || lot->state == dispatch::LotState::kHeld) return;
  if (dispatch::is_held_after_finish(*lot) || std::ranges::count(applied.resumed, lot->id) > 0)
    return;
  LotNews body = about(lot->id);
  const bool is_taken_out =
      dispatch::is_over(lot->state) && lot->state != dispatch::LotState::kFinished;
  if (is_taken_out) {
    body.state = dispatch::to_string(lot->state);
    body.reason = lot->end_reason;
    items.push_back(item_of(news::kLotCancelled, body));
  } else if (!std::holds_alternative<dispatch::ScrapWafers>(command)) {
    items.push_back(item_of(news::kLotHoldReleased, body));
  }
}

NewsItem warning_news(const Book& book, const dispatch::Warning& warning, bool is_set) {
  if (warning.kind == dispatch::Warning::Kind::kSilentStation) {
    return {news::kStationSilent, wire::Message().set("station", warning.about).set("set", is_set)};
  }
  if (warning.kind == dispatch::Warning::Kind::kManyLots) {
    return {news::kPlantCrowded, wire::Message()
                                     .set("lots", book.plan.size() + book.active.size())
                                     .set("most", dispatch::limits::max_active_lots(book.level))
                                     .set("set", is_set)};
  }
  LotNews body = about(warning.about);
  body.from_step = warning.from_step;
  body.to_step = warning.to_step;
  const Lot* const lot = book.lot(warning.about);
  if (is_set && lot != nullptr) body.until_ms = dispatch::deadline_of(*lot);
  body.set = is_set;
  return item_of(news::kLotQueueTime, body);
}

/// Adds as many rows to `body` as will fit (at least one) and advances `from`.
template <typename Rows>
void take_rows(const Rows& rows, std::size_t& from, wire::Message& body) {
  std::map<std::string, wire::Message::List> lists;
  std::size_t bytes = 0;
  for (const std::size_t first = from; from < rows.size(); ++from) {
    const auto& [field, row] = rows[from];
    bytes += row.encoded_size();
    if (from != first && bytes > kRowsBytes) break;
    lists[field].push_back(row);
  }
  for (auto& [field, list] : lists) body.set(field, std::move(list));
}

}  // namespace

std::optional<dispatch::Order> order_named(const Book& book, const Command& command) {
  std::uint64_t number = 0;
  if (const auto* started = std::get_if<dispatch::OrderStarted>(&command)) number = started->order;
  if (const auto* done = std::get_if<dispatch::OrderDone>(&command)) number = done->order;
  if (const auto* failed = std::get_if<dispatch::OrderFailed>(&command)) number = failed->order;
  const Lot* lot = nullptr;
  if (const auto* out = std::get_if<dispatch::TrackOut>(&command)) lot = book.lot(out->lot);
  if (const auto* abort = std::get_if<dispatch::AbortStep>(&command)) lot = book.lot(abort->lot);
  const auto found = book.orders.find(lot == nullptr ? number : lot->order);
  return found == book.orders.end() ? std::nullopt : std::optional(found->second);
}

std::vector<NewsItem> news_of(const Book& book, const Command& command,
                              const dispatch::Order* order, const dispatch::Applied& applied) {
  std::vector<NewsItem> items;
  const bool counts = order != nullptr && !applied.repeated && !applied.refused;
  if (counts) add_order(book, command, *order, items);
  if (!applied.refused) add_tracking_news(book, command, order, applied, items);
  add_lots(book, applied, items);
  for (const auto& warning : applied.warned) items.push_back(warning_news(book, warning, true));
  for (const auto& warning : applied.calmed) items.push_back(warning_news(book, warning, false));
  if (!applied.refused) add_decision(book, command, applied, items);
  return items;
}

NewsItem file_refusal_news(const std::string& refusal) {
  wire::Message body;
  if (!refusal.empty()) body.set("reason", refusal);
  body.set("set", !refusal.empty());
  return {news::kPlantFileRefused, news::fitting(std::move(body))};
}

std::vector<news::Standing> standing_of(const dispatch::PlantBook& plant) {
  const Book& book = plant.book();
  std::vector<news::Standing> all;
  const auto add = [&all](NewsItem item) {
    all.push_back({std::move(item.subject), news::fitting(std::move(item.body))});
  };
  const auto add_held = [&add](const Lot& lot) {
    LotNews body = hold_news(lot);
    body.reason = cut_text(std::move(body.reason), alarms::kMaxTextBytes);
    add(item_of(news::kLotHeld, body));
  };
  for (const Lot* const lot : lots_for_alarms(plant)) add_held(*lot);
  for (const auto& [name, holds] : book.records.finished_holds) {
    if (all.size() < alarms::kMaxAlarms) add_held(finished_lot(name, holds));
  }
  for (const dispatch::Warning& warning : book.warnings) add(warning_news(book, warning, true));
  return all;
}

void PostedRows::add_lot(const Book& book, const std::string& name, Rows& rows) {
  const Lot* const lot = book.lot(name);
  const bool is_active = book.active.contains(name);
  if (!is_active && (lots_.erase(name) == 0 || lot == nullptr)) return;
  const LotRow row = row_of(book, *lot);
  if (is_active && std::exchange(lots_[name], row) == row) return;
  rows.emplace_back("changed", wire::to_message(row));
}

void PostedRows::add_stations(const Book& book, const dispatch::ChangedRows& changed, Rows& rows) {
  if (!has_next_part() || next_station_ > book.stations.size())
    next_station_ = book.stations.size();
  stations_.resize(book.stations.size());
  std::vector<std::size_t> indices = changed.stations;
  if (changed.all) {
    indices.resize(stations_.size());
    std::iota(indices.begin(), indices.end(), std::size_t{0});
  }
  for (const std::size_t index : indices) {
    // Readers take the first station after the start of a snapshot as the end of its lots.
    if (index >= next_station_) continue;
    const StationRow row = row_of(book, book.stations[index]);
    if (std::exchange(stations_[index], row) == row) continue;
    rows.emplace_back("changed_stations", wire::to_message(row));
  }
}

PostedRows::Rows PostedRows::changed_rows(const Book& book, const dispatch::ChangedRows& changed) {
  std::set<std::string> names(changed.lots.begin(), changed.lots.end());
  if (changed.all) {
    for (const auto& [name, lot] : lots_) names.insert(name);
    for (const auto& [name, lot] : book.active) names.insert(name);
  }
  Rows rows;
  for (const std::string& name : names) add_lot(book, name, rows);
  add_stations(book, changed, rows);
  return rows;
}

void PostedRows::add_changes(const Book& book, const dispatch::ChangedRows& changed,
                             std::vector<NewsItem>& items) {
  const Rows rows = changed_rows(book, changed);
  std::size_t from = 0;
  for (std::size_t at = 0; from < rows.size(); ++at) {
    if (at == items.size()) {
      items.push_back({news::kLotChanged, wire::Message().set("plant_time_ms", book.now_ms)});
    }
    take_rows(rows, from, items[at].body);
  }
}

std::vector<NewsItem> PostedRows::all(const Book& book) {
  lots_.clear();
  pending_lots_.clear();
  for (const auto& [name, lot] : book.active) {
    lots_.try_emplace(name);
    pending_lots_.push_back(name);
  }
  stations_.assign(book.stations.size(), {});
  next_station_ = 0;
  std::vector<NewsItem> items = next_part(book);
  items.front().body.set("first", true);
  return items;
}

std::vector<NewsItem> PostedRows::next_part(const Book& book) {
  Rows rows;
  for (; !pending_lots_.empty() && rows.size() < kRowsPerPart; pending_lots_.pop_front()) {
    const auto posted = lots_.find(pending_lots_.front());
    if (posted == lots_.end()) continue;
    posted->second = row_of(book, book.active.at(posted->first));
    rows.emplace_back("changed", wire::to_message(posted->second));
  }
  for (; next_station_ < stations_.size() && rows.size() < kRowsPerPart; ++next_station_) {
    stations_[next_station_] = row_of(book, book.stations[next_station_]);
    rows.emplace_back("changed_stations", wire::to_message(stations_[next_station_]));
  }
  std::vector<NewsItem> items;
  std::size_t from = 0;
  do {
    wire::Message body;
    body.set("first", false).set("plant_time_ms", book.now_ms);
    take_rows(rows, from, body);
    items.push_back({news::kLotsSnapshot, std::move(body)});
  } while (from < rows.size());
  return items;
}

}  // namespace cohort::services::scheduling
