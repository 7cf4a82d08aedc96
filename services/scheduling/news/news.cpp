#include "services/scheduling/news/news.h"

#include <algorithm>
#include <set>

#include "services/dispatch/rules/queue_time.h"
#include "services/dispatch/types/limits.h"
#include "services/news/api.h"
#include "services/scheduling/queries/answers.h"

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

NewsItem hold_news(const Lot& lot) {
  LotNews body = about(lot.id);
  body.reason = dispatch::hold_text(lot);
  return item_of(news::kLotHeld, body);
}

void add_order(const Book& book, const Command& command, const dispatch::Order& order,
               std::vector<NewsItem>& items) {
  const bool is_step = order.kind == dispatch::OrderKind::kStep;
  const bool is_start = std::holds_alternative<dispatch::OrderStarted>(command);
  const bool is_end = std::holds_alternative<dispatch::OrderDone>(command);
  if (!is_end && !(is_start && is_step)) return;
  OrderNews body;
  body.order = static_cast<std::int64_t>(order.id);
  body.station = order.station;
  if (is_step) body.step = order.step;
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
  for (const std::string& name : applied.held) {
    if (const Lot* const lot = book.lot(name)) items.push_back(hold_news(*lot));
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

void add_decision(const Book& book, const Command& command, std::vector<NewsItem>& items) {
  if (const auto* const rework = std::get_if<dispatch::ReworkLot>(&command)) {
    LotNews body = about(rework->lot);
    body.step = rework->to_step;
    body.reason = rework->reason;
    items.push_back(item_of(news::kLotSentBack, body));
  }
  const Lot* const lot = book.lot(decided_lot(command));
  if (lot == nullptr || lot->state == dispatch::LotState::kHeld) return;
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

std::string_view reason_of(const std::map<std::string, dispatch::Obstacle>& obstacles,
                           const dispatch::BookStation& station) {
  const auto found = obstacles.find(station.name);
  return found == obstacles.end() ? std::string_view() : found->second.reason;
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
  const auto found = book.orders.find(number);
  return found == book.orders.end() ? std::nullopt : std::optional(found->second);
}

std::vector<NewsItem> news_of(const Book& book, const Command& command,
                              const dispatch::Order* order, const dispatch::Applied& applied) {
  std::vector<NewsItem> items;
  const bool counts = order != nullptr && !applied.repeated && !applied.refused;
  if (counts) add_order(book, command, *order, items);
  add_lots(book, applied, items);
  for (const auto& warning : applied.warned) items.push_back(warning_news(book, warning, true));
  for (const auto& warning : applied.calmed) items.push_back(warning_news(book, warning, false));
  if (!applied.refused) add_decision(book, command, items);
  return items;
}

NewsItem file_refusal_news(const std::string& refusal) {
  wire::Message body;
  if (!refusal.empty()) body.set("reason", refusal);
  body.set("set", !refusal.empty());
  return {news::kPlantFileRefused, news::fitting(std::move(body))};
}

std::vector<news::Standing> standing_of(const Book& book) {
  std::vector<news::Standing> all;
  const auto add = [&all](NewsItem item) {
    all.push_back({std::move(item.subject), news::fitting(std::move(item.body))});
  };
  for (const auto& [name, lot] : book.active) {
    if (lot.state == dispatch::LotState::kHeld) add(hold_news(lot));
  }
  for (const dispatch::Warning& warning : book.warnings) add(warning_news(book, warning, true));
  return all;
}

void PostedRows::add_lot(const Book& book, const std::string& name, Rows& rows) {
  const Lot* const lot = book.lot(name);
  if (book.active.contains(name)) {
    Lot& posted = lots_[name];
    if (posted == *lot) return;
    posted = *lot;
  } else if (lots_.erase(name) == 0 || lot == nullptr) {
    return;
  }
  rows.emplace_back("changed", wire::to_message(row_of(book, *lot)));
}

void PostedRows::add_stations(const Book& book, const dispatch::ChangedRows& changed, Rows& rows) {
  std::set<std::size_t> indices;
  if (changed.all) {
    for (std::size_t index = 0; index < book.stations.size(); ++index) indices.insert(index);
  } else {
    indices.insert(changed.stations.begin(), changed.stations.end());
  }
  const bool has_new_obstacles = obstacles_ != book.obstacles;
  for (const auto* const obstacles : {&std::as_const(obstacles_), &book.obstacles}) {
    if (!has_new_obstacles) break;
    for (const auto& [name, obstacle] : *obstacles) {
      const auto entries = book.stations.named(name);
      indices.insert(entries.begin(), entries.end());
    }
  }
  stations_.resize(book.stations.size());
  for (const std::size_t index : indices) {
    const dispatch::BookStation& station = book.stations[index];
    const bool is_same = stations_[index] == station &&
                         reason_of(obstacles_, station) == reason_of(book.obstacles, station);
    if (is_same) continue;
    stations_[index] = station;
    rows.emplace_back("changed_stations", wire::to_message(row_of(book, station)));
  }
  if (has_new_obstacles) obstacles_ = book.obstacles;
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
  stations_.clear();
  const Rows rows = changed_rows(book, dispatch::ChangedRows());
  std::vector<NewsItem> items;
  std::size_t from = 0;
  do {
    wire::Message body;
    body.set("first", items.empty()).set("plant_time_ms", book.now_ms);
    take_rows(rows, from, body);
    items.push_back({news::kLotsSnapshot, std::move(body)});
  } while (from < rows.size());
  return items;
}

}  // namespace cohort::services::scheduling
