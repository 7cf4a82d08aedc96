/// The invariants of book.h, checked for books from outside.
#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <set>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/model_change.h"
#include "services/plant_book/state/wafer_groups.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/check.h"

namespace cohort::services::dispatch {
namespace {

template <typename... Args>
std::unexpected<Error> corrupt(fmt::format_string<Args...> text, Args&&... args) {
  return make_error(Errc::kCorrupt,
                    "plant book: " + fmt::format(text, std::forward<Args>(args)...));
}

bool has_valid_flow(const stations::Route& route, const LotFlow& flow) {
  const auto exists = [&route](std::size_t step) {
    return step >= 1 && step <= route.steps.size();
  };
  const auto key = [](const auto& entry) { return entry.first; };
  return std::ranges::all_of(flow.dedications, exists, key) &&
         std::ranges::all_of(flow.reworks, exists, key) &&
         std::ranges::all_of(flow.counted_timers, exists, &QueueTimer::from_step) &&
         std::ranges::all_of(flow.counted_timers, exists, &QueueTimer::to_step);
}

Result<void> check_active(const Book& book, const Lot& lot) {
  const bool has_route = book.model.product(lot.product) != nullptr &&
                         (lot.route == 0 || book.earlier_routes.contains(lot.route));
  if (!has_route || !book.model.layout.has(lot.area) || lot.step < 1 ||
      lot.step > stations::step_out(book.route_of(lot))) {
    return corrupt("lot {}: product {}, area {} or step {} is not in the model", lot.id,
                   lot.product, lot.area, lot.step);
  }
  if (lot.route != 0) {
    const std::uint16_t exit = stations::step_out(book.model.route_of(book.product_of(lot)));
    const stations::StepMatches& matches = book.earlier_routes.at(lot.route).matches;
    if (!matches.empty() && (std::ranges::max(matches) != exit || matches.back() != exit))
      return corrupt("lot {}: its route version does not match the current one", lot.id);
  }
  if (!has_valid_flow(book.route_of(lot), lot.flow)) {
    return corrupt("lot {}: a dedication, rework count or timer has an invalid step", lot.id);
  }
  if (is_over(lot.state)) return corrupt("lot {} is closed but listed as active", lot.id);
  if (book.past.contains(lot.id))
    return corrupt("lot {} is listed as both active and closed", lot.id);
  if (is_ordered(lot.state) != (lot.order != 0)) {
    return corrupt("lot {}: state {} conflicts with job {}", lot.id, to_string(lot.state),
                   lot.order);
  }
  if (lot.state == LotState::kHeld && lot.held_in != LotState::kWaiting &&
      lot.held_in != LotState::kAwaitingMove) {
    return corrupt("lot {} was held while {}", lot.id, to_string(lot.held_in));
  }
  if (!is_ordered(lot.state) && (lot.state == LotState::kHeld) != must_hold(lot)) {
    return corrupt("lot {} is {} with {} holds", lot.id, to_string(lot.state), lot.holds.size());
  }
  if (lot.question.order != 0 && lot.state != LotState::kHeld) {
    return corrupt("lot {} has an unresolved job but its state is {}", lot.id,
                   to_string(lot.state));
  }
  const bool is_in_slots = std::ranges::is_sorted(lot.wafers, std::less_equal(), &Wafer::slot);
  if (lot.wafers.empty() || !is_in_slots || lot.wafers.front().slot < 1 ||
      lot.wafers.back().slot > limits::kWafersPerLot) {
    return corrupt("lot {}: invalid slot map ({} wafers)", lot.id, lot.wafers.size());
  }
  if (!has_valid_groups(book.route_of(lot), lot)) {
    return corrupt("lot {}: the summary of its wafers' past is invalid", lot.id);
  }
  if (waits_for_step(lot) && book.is_done(lot))
    return corrupt("lot {} is queued beyond its last step", lot.id);
  if (lot.order != 0) {
    const auto order = book.orders.find(lot.order);
    if (order == book.orders.end())
      return corrupt("lot {}: job {} does not exist", lot.id, lot.order);
    if (std::find(order->second.lots.begin(), order->second.lots.end(), lot.id) ==
        order->second.lots.end()) {
      return corrupt("lot {} refers to job {}, which does not include it", lot.id, lot.order);
    }
  }
  return check_history(lot);
}

Result<void> check_order(const Book& book, const Order& order) {
  const auto has_it = [&](std::size_t index) {
    return book.stations[index].order == order.id || book.stations[index].next_order == order.id;
  };
  if (std::ranges::count_if(book.stations.named(order.station), has_it) != 1) {
    return corrupt("job {} is not assigned to station {}", order.id, order.station);
  }
  if (order.lots.empty() && order.move.stranded.empty()) {
    return corrupt("job {} has no lots", order.id);
  }
  for (const std::string& id : order.lots) {
    const auto lot = book.active.find(id);
    if (lot == book.active.end() || lot->second.order != order.id ||
        (lot->second.step != order.step && !order.track_in.awaits_track_out)) {
      return corrupt("job {} is not the current job of lot {}", order.id, id);
    }
    const bool moving = lot->second.state == LotState::kMoving;
    if (moving != (order.kind == OrderKind::kMove)) {
      return corrupt("job {}: lot {} has the unexpected state {}", order.id, id,
                     to_string(lot->second.state));
    }
  }
  if (order.id > book.counters.orders_created) return corrupt("job {} was never issued", order.id);
  return {};
}

Result<void> check_stations(const Book& book) {
  if (auto sound = stations::check_model(book.model); !sound) {
    return corrupt("{}", sound.error().text);
  }
  const auto same = [](const BookStation& entry, const BookStation& wanted) {
    return entry.name == wanted.name && entry.family == wanted.family;
  };
  if (!std::ranges::equal(book.stations, stations_for(book.model, book.stations), same)) {
    return corrupt("the stations do not match the model");
  }
  for (const BookStation& station : book.stations) {
    if (station.order != 0 && !book.orders.contains(station.order)) {
      return corrupt("station {}: job {} does not exist", station.name, station.order);
    }
    const bool has_first = station.order != 0 && station.order != station.next_order;
    if (station.next_order != 0 && (!has_first || !book.orders.contains(station.next_order))) {
      return corrupt("station {}: invalid second job {}", station.name, station.next_order);
    }
  }
  return {};
}

/// Its references lead somewhere: to what a sound model has.
Result<void> check_earlier_routes(const Book& book) {
  for (const auto& [number, earlier] : book.earlier_routes) {
    const auto& [name, steps, queue_limits, counted_limits, step_rules, operations, step_specs] =
        earlier.route;
    const bool has_recipes = std::ranges::all_of(
        steps, [&book](std::size_t recipe) { return recipe < book.model.recipes.size(); });
    const bool has_steps =
        std::ranges::all_of(queue_limits, [&steps](const stations::QueueLimit& limit) {
          return limit.from_step >= 1 && limit.from_step < limit.to_step &&
                 limit.to_step <= steps.size();
        });
    const bool has_valid_copies = std::ranges::all_of(earlier.copies, [&steps](const auto& copy) {
      return copy.second.original >= 1 &&
             std::max(copy.first, copy.second.original) <= steps.size();
    });
    const bool has_valid_matches = earlier.matches.empty()
                                       ? earlier.copies.empty() && earlier.kept_recipe_step == 0
                                       : earlier.matches.size() == steps.size() + 2;
    if (number == 0 || steps.empty() || !has_valid_copies || !has_valid_matches || !has_recipes ||
        !has_steps || !stations::has_valid_rules(earlier.route)) {
      return corrupt("version {} of route {} has invalid steps or queue-time limits", number, name);
    }
  }
  return {};
}

/// Each carrier holds one lot, or none.
Result<void> check_carriers(const Book& book) {
  std::set<std::uint32_t> known = book.empty_carriers;
  for (const auto& [id, lot] : book.active) {
    if (!known.insert(lot.carrier).second) {
      return corrupt("lot {}: carrier {} is assigned to another lot or listed as empty", id,
                     lot.carrier);
    }
  }
  const bool all_there =
      known.size() == book.counters.carriers &&
      (known.empty() || (*known.begin() == 1 && *known.rbegin() == book.counters.carriers));
  return all_there ? Result<void>() : corrupt("carriers are missing");
}

Result<void> check_materials(const Book& book) {
  if (!std::ranges::equal(book.reticles, book.model.reticles, {}, &BookReticle::name,
                          &stations::Reticle::name)) {
    return corrupt("the reticles do not match the model");
  }
  for (const auto& [name, bottle] : book.bottles) {
    if (name == bottle.name && bottle.left_microlitres >= 0) continue;
    return corrupt("bottle {}: invalid record ({} microlitres left)", name,
                   bottle.left_microlitres);
  }
  return {};
}

Result<void> check_recipes(const Book& book) {
  for (const auto& [name, decision] : book.recipes) {
    const bool is_known = std::ranges::find(book.model.recipes, name, &stations::Recipe::name) !=
                          book.model.recipes.end();
    if (is_known && decision.state != RecipeState::kReleased) continue;
    return corrupt("recipe {}: unknown recipe or invalid stored state {}", name,
                   to_string(decision.state));
  }
  for (const auto& [name, bodies] : book.bodies) {
    const bool is_known = std::ranges::find(book.model.recipes, name, &stations::Recipe::name) !=
                          book.model.recipes.end();
    const bool is_in_order = std::ranges::is_sorted(bodies, std::less_equal(), &ApprovedBody::tool);
    if (is_known && is_in_order && !bodies.empty()) continue;
    return corrupt("recipe {}: unknown recipe or invalid list of approved bodies", name);
  }
  return {};
}

/// Requires: the lots and orders have been checked.
Result<void> check_manual_state(const Book& book) {
  const ManualState& manual = book.manual;
  std::size_t open_steps = 0;
  for (const auto& [id, lot] : book.active) {
    const bool is_open = manual.open_steps.contains(id);
    const bool is_in_tool = lot.order != 0 && book.orders.at(lot.order).track_in.awaits_track_out;
    const bool is_unresolved = lot.question.order != 0 && !book.is_done(lot);
    if (is_in_tool != is_open && !(is_open && is_unresolved)) {
      return corrupt("lot {}: its track-in does not match its job", id);
    }
    open_steps += is_open ? 1 : 0;
  }
  if (open_steps != manual.open_steps.size()) return corrupt("a closed lot is tracked in");
  for (const auto& [id, point] : manual.undo_points) {
    if (!book.active.contains(id)) return corrupt("closed lot {} has an undo record", id);
    Lot lot = book.active.at(id);
    if (point.history_size != history_size(lot) || point.pass != lot.pass) continue;
    lot.groups = point.groups;
    const stations::Route& route = book.route_of(lot);
    if (point.step < 1 || point.step > route.steps.size() || point.record >= point.history_size ||
        !has_valid_groups(route, lot)) {
      return corrupt("lot {}: the record for undoing its track-out is invalid", id);
    }
  }
  return {};
}

}  // namespace

Result<void> check_invariants(const Book& book) {
  if (auto sound = check_recipes(book); !sound) return sound;
  if (auto sound = check_carriers(book); !sound) return sound;
  if (auto sound = check_materials(book); !sound) return sound;
  if (auto sound = check_stations(book); !sound) return sound;
  if (auto sound = check_earlier_routes(book); !sound) return sound;
  const std::size_t waits = book.waits.of_families.size();
  if (waits != 0 && waits != book.model.families.size())
    return corrupt("the number of queue-time estimates ({}) does not match the tool families",
                   waits);
  const std::size_t usual = book.waits.usual_ms.size();
  if (usual != 0 && usual != waits)
    return corrupt("the number of mean queue times ({}) does not match the tool families", usual);
  for (const auto& [id, lot] : book.active) {
    if (auto sound = check_active(book, lot); !sound) return sound;
  }
  for (const auto& [id, lot] : book.past) {
    if (!is_over(lot.state))
      return corrupt("lot {} is {} but listed as closed", id, to_string(lot.state));
    if (auto sound = check_history(lot); !sound) return sound;
  }
  for (const auto& [id, order] : book.orders) {
    if (auto sound = check_order(book, order); !sound) return sound;
  }
  if (auto sound = check_ports(book); !sound) return sound;
  if (auto sound = check_manual_state(book); !sound) return sound;
  std::set<std::string> planned_names;
  for (const PlannedLot& planned : book.plan) {
    if (book.model.product(planned.product) == nullptr) {
      return corrupt("planned lot {}: unknown product {}", planned.lot, planned.product);
    }
    if (book.lot(planned.lot) != nullptr || !planned_names.insert(planned.lot).second) {
      return corrupt("planned lot {}: duplicate name", planned.lot);
    }
  }
  return {};
}

}  // namespace cohort::services::dispatch
