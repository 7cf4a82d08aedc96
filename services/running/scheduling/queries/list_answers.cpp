#include "services/running/scheduling/queries/list_answers.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <span>

#include "services/catalog/causes.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/moves.h"
#include "services/running/scheduling/queries/answers.h"

namespace cohort::services::scheduling {
namespace {

using dispatch::Book;

bool passes(const std::string& filter, std::string_view value) {
  return filter.empty() || filter == value;
}

/// Validates a query's filters and keeps the first error.
struct FilterCheck {
  Result<void> result;

  template <typename Range, typename Name = std::identity>
  void one_of(const char* what, const std::string& filter, const Range& known, Name name = {}) {
    if (!result || filter.empty()) return;
    constexpr std::size_t kMaxListedNames = 20;
    std::vector<std::string_view> names;
    for (const auto& each : known) {
      const std::string_view text = std::invoke(name, each);
      if (text == filter) return;
      if (names.size() < kMaxListedNames) names.push_back(text);
    }
    const std::size_t more = known.size() - names.size();
    result = make_error(
        Errc::kInvalidArgument,
        fmt::format("unknown {} '{}'; allowed: {}{}", what, filter, fmt::join(names, ", "),
                    more == 0 ? "" : fmt::format(" and {} more", more)));
  }
};

template <typename Row>
std::span<const Row> select_page(const std::vector<Row>& rows, const Page& page,
                                 std::int64_t default_limit = Page::kDefaultLimit) {
  const std::int64_t size = std::ssize(rows);
  const std::int64_t first = std::clamp<std::int64_t>(page.offset, 0, size);
  const std::int64_t limit = page.limit > 0 ? std::min(page.limit, Page::kMaxLimit) : default_limit;
  return {rows.begin() + first, rows.begin() + std::min(size, first + limit)};
}

StationDetail::Pm describe_pm(const dispatch::PmState& state, const stations::PmPlan& plan) {
  StationDetail::Pm row;
  row.plan = plan.name;
  row.needs_sign_off = plan.needs_sign_off;
  (plan.by_wafers ? row.period_wafers : row.period_ms) = plan.period;
  if (state.due_plan == plan.name) row.started_ms = state.started_ms;
  const auto counter = std::ranges::find(state.counters, plan.name, &dispatch::PmCounter::plan);
  if (counter == state.counters.end()) return row;
  if (plan.by_wafers) {
    row.wafers_left = counter->due - state.wafers;
  } else {
    row.due_ms = counter->due;
  }
  return row;
}

}  // namespace

Result<Stations> list_stations(const dispatch::PlantBook& plant,
                               const Stations::Question& question) {
  const Book& book = plant.book();
  FilterCheck check;
  check.one_of("family", question.family, book.model.families, &stations::Family::name);
  check.one_of("area", question.area, book.model.layout.areas);
  check.one_of("station state", question.state, words(dispatch::EquipmentState{}));
  if (!check.result) return std::unexpected(check.result.error());
  std::vector<std::size_t> matching;
  for (std::size_t index = 0; index < book.stations.size(); ++index) {
    const dispatch::BookStation& station = book.stations[index];
    if (passes(question.family, book.family_of(station).name) &&
        passes(question.area, dispatch::position_of(book, station)) &&
        passes(question.state, to_string(station.log.state))) {
      matching.push_back(index);
    }
  }
  Stations answer;
  answer.total = std::ssize(matching);
  const std::vector<std::size_t> lengths = dispatch::queue_lengths(plant);
  for (const std::size_t index : select_page(matching, question, std::ssize(matching))) {
    StationRow& row = answer.stations.emplace_back(row_of(book, book.stations[index]));
    row.waiting = static_cast<std::int64_t>(lengths[index]);
  }
  return answer;
}

Result<StationDetail> show_station(const dispatch::PlantBook& plant, const std::string& name) {
  Result<StationDetail> answer = describe_station(plant.book(), name);
  if (!answer) return answer;
  const std::size_t index = plant.book().stations.named(name).front();
  answer->waiting = static_cast<std::int64_t>(dispatch::queue_lengths(plant)[index]);
  return answer;
}

Result<StationDetail> describe_station(const Book& book, const std::string& name) {
  const auto entries = book.stations.named(name);
  if (entries.empty()) {
    return make_error(Errc::kInvalidArgument, fmt::format("station '{}' is unknown", name),
                      catalog::cause::kStationUnknown);
  }
  const dispatch::BookStation& station = book.stations[entries.front()];
  StationDetail answer;
  static_cast<StationRow&>(answer) = row_of(book, station);
  answer.lots_to_run = station.lots_to_run;
  for (const auto& [port, lot] : station.ports.taken) answer.load_ports.push_back({port, lot});
  for (const std::uint64_t number : {station.order, station.next_order}) {
    if (number == 0) continue;
    for (const std::string& lot : book.orders.at(number).lots) {
      const std::uint8_t port = dispatch::confirmed_port(book, book.active.at(lot));
      if (port != 0) answer.load_ports.push_back({port, lot});
    }
  }
  for (const stations::PmPlan& plan : book.family_of(station).pm_plans) {
    answer.pm.push_back(describe_pm(station.pm, plan));
  }
  for (const stations::Recipe& recipe : book.model.recipes) {
    if (recipe.family != station.family) continue;
    StationDetail::Qualification& row = answer.qualifications.emplace_back();
    row.recipe = recipe.name;
    row.qualified = dispatch::is_qualified(station, recipe);
    const auto decision = station.qualifications.find(recipe.name);
    if (decision == station.qualifications.end()) continue;
    row.since_ms = decision->second.since_ms;
    row.reason = decision->second.reason;
  }
  return answer;
}

Result<Orders> list_orders(const SchedulingState& state, const Orders::Question& question) {
  const Book& book = state.book().book();
  FilterCheck check;
  check.one_of("station", question.station, book.model.stations, &stations::Station::name);
  check.one_of("family", question.family, book.model.families, &stations::Family::name);
  check.one_of("job kind", question.kind, words(dispatch::OrderKind{}));
  if (!check.result) return std::unexpected(check.result.error());
  std::vector<const dispatch::Order*> matching;
  for (const auto& [number, order] : book.orders) {
    if (passes(question.station, order.station) && passes(question.kind, to_string(order.kind)) &&
        (question.family.empty() ||
         question.family == book.family_of(*book.station(order.station)).name)) {
      matching.push_back(&order);
    }
  }
  Orders answer;
  answer.total = std::ssize(matching);
  for (const dispatch::Order* const order : select_page(matching, question)) {
    answer.orders.push_back({static_cast<std::int64_t>(order->id), state.key_of(order->id),
                             std::string(to_string(order->kind)), order->station, order->step,
                             order->lots, order->created_ms, order->started,
                             dispatch::leads_out(book, *order)});
  }
  return answer;
}

Result<WaitingLots> list_waiting(const dispatch::PlantBook& plant,
                                 const WaitingLots::Question& question) {
  const Book& book = plant.book();
  FilterCheck check;
  check.one_of("area", question.from, book.model.layout.areas);
  check.one_of("area", question.to, book.model.layout.areas);
  if (!check.result) return std::unexpected(check.result.error());
  std::vector<const dispatch::Lot*> matching;
  for (const auto& [family, lots] : plant.queues().awaiting_move()) {
    for (const dispatch::WaitingLot& each : *lots) {
      if (passes(question.from, each.lot->area) && passes(question.to, book.next_area(*each.lot))) {
        matching.push_back(each.lot);
      }
    }
  }
  std::ranges::sort(matching, {},
                    [](const dispatch::Lot* lot) { return std::pair(lot->since_ms, lot->serial); });
  WaitingLots answer;
  answer.total = std::ssize(matching);
  for (const dispatch::Lot* const lot : select_page(matching, question)) {
    const auto deadline = dispatch::arrival_deadline(book, *lot);
    answer.waiting.push_back({lot->id, lot->area, book.next_area(*lot), lot->since_ms, deadline,
                              deadline && book.now_ms > *deadline});
  }
  return answer;
}

Result<void> check_filter(const Book& book, const WipFilter& filter) {
  FilterCheck check;
  check.one_of("product", filter.product, book.model.products, &stations::Product::name);
  check.one_of("priority", filter.priority, words(dispatch::Priority{}));
  check.one_of("area", filter.area, book.model.layout.areas);
  check.one_of("family", filter.family, book.model.families, &stations::Family::name);
  return check.result;
}

bool passes_filter(const Book& book, const dispatch::Lot& lot, const WipFilter& filter) {
  if (!passes(filter.product, lot.product) || !passes(filter.priority, to_string(lot.priority)) ||
      (!filter.area.empty() && filter.area != dispatch::reported_area(book, lot))) {
    return false;
  }
  return filter.family.empty() ||
         (!book.is_done(lot) &&
          book.model.families[book.recipe_of(lot).family].name == filter.family);
}

}  // namespace cohort::services::scheduling
