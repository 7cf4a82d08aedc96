#include "services/running/scheduling/driver/requests.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/level4_wafer_means.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/state/stockers.h"
#include "services/plant_book/types/limits.h"
#include "stations/job_request.h"
#include "stations/model/recipe_text.h"
#include "stations/notation/tool_value.h"

namespace cohort::services::scheduling {

namespace {

/// With its wafers as the book has them.
stations::LotCarrier carrier_of(const dispatch::Book& book, const std::string& name) {
  const dispatch::Lot* const lot = book.lot(name);
  if (lot == nullptr) return {name, 0};
  stations::LotCarrier carrier{dispatch::carrier_name(*lot), 0};
  for (const dispatch::Wafer& wafer : lot->wafers) carrier.wafers |= 1U << (wafer.slot - 1);
  return carrier;
}

std::vector<stations::LotCarrier> carriers_at(const dispatch::Book& book,
                                              const dispatch::BookStation& station,
                                              const std::vector<std::string>& lots) {
  std::vector<stations::LotCarrier> carriers;
  for (const std::string& lot : lots) {
    carriers.push_back(carrier_of(book, lot));
    carriers.back().port = dispatch::port_of(station, lot);
  }
  return carriers;
}

void add_wafer_ids(const dispatch::Book& book, stations::Job& job) {
  for (std::size_t index = 0; index < job.lots.size(); ++index) {
    const dispatch::Lot* const lot = book.lot(job.lots[index]);
    if (lot == nullptr) continue;
    for (const dispatch::Wafer& wafer : lot->wafers) {
      if (const std::string_view id = lot->ids.find(wafer); !id.empty())
        job.carriers[index].wafer_ids[wafer.slot] = id;
    }
  }
}

/// "T1:2" is load port 2 of "T1"; empty: the lot has none there.
std::string port_name(const dispatch::Book& book, const std::string& tool, const std::string& lot) {
  const dispatch::BookStation* const station = tool.empty() ? nullptr : book.station(tool);
  return station == nullptr ? "" : fmt::format("{}:{}", tool, dispatch::port_of(*station, lot));
}

/// Each wafer is named, as far as there is room for reasons. Empty: none of the lot's.
std::string reason_for(const dispatch::Book& book, const dispatch::Lot& lot,
                       const std::vector<station_service::OrderResult::Suspect>& suspects) {
  constexpr std::size_t kRoomForMore = 20;
  std::string reason;
  std::size_t unnamed = 0;
  for (const auto& suspect : suspects) {
    const auto wafer = std::ranges::find(lot.wafers, suspect.slot, &dispatch::Wafer::slot);
    if (suspect.lot != lot.id || wafer == lot.wafers.end()) continue;
    const std::string named = fmt::format("{} {} ({:.1f} degC)",
                                          reason.empty() ? "suspect, baked out of tolerance:" : ",",
                                          dispatch::wafer_name(book, lot, *wafer), suspect.degrees);
    const bool fits = reason.size() + named.size() + kRoomForMore <= dispatch::limits::kReasonBytes;
    if (fits) reason += named;
    if (!fits) ++unnamed;
  }
  return unnamed == 0 ? reason : reason + fmt::format(" and {} more", unnamed);
}

/// Dates a job. The station's clock has no common origin with the plant's, so it gives only the
/// duration. Counting that from the permit keeps a late result from extending a queue time.
void set_job_times(const dispatch::Book& book, const dispatch::Order& order,
                   const station_service::OrderResult& result, dispatch::PlantTime now_ms,
                   double clock_factor, dispatch::OrderDone& done) {
  const dispatch::PlantTime took =
      std::max<dispatch::PlantTime>(0, result.completed_ms - result.started_ms);
  done.completed_ms = now_ms;
  if (order.start.state == dispatch::StartState::kUntracked ||
      COHORT_MUTANT("job_dated_when_heard")) {
    done.started_ms = std::max(order.created_ms, now_ms - took);
    return;
  }
  done.started_ms = std::max(order.created_ms, order.start.earliest_ms);
  const dispatch::PlantTime elapsed = now_ms - done.started_ms;
  if (result.completed_ms != 0) {
    done.completed_ms = done.started_ms + std::min(elapsed, took);
    return;
  }
  if (order.kind != dispatch::OrderKind::kStep) return;
  const bool is_timed = result.observed_ns && !COHORT_MUTANT("untimed_job_dated_when_heard");
  if (!is_timed && !result.end_unseen) return;
  dispatch::PlantTime duration_ms =
      std::llround(static_cast<double>(result.observed_ns.value_or(0)) * clock_factor / 1e6);
  if (result.start_unseen || result.end_unseen) {
    const stations::Recipe& recipe = book.recipe_of(book.active.at(order.lots.front()));
    duration_ms = std::max(duration_ms, recipe.process_ms);
  }
  done.completed_ms = done.started_ms + std::min(elapsed, duration_ms);
}

dispatch::HoldLot automatic_hold(const dispatch::Book& book, const dispatch::Order& order,
                                 dispatch::HoldKind kind, const std::string& lot,
                                 std::string reason) {
  dispatch::HoldLot hold{lot, std::move(reason)};
  if (book.rules().has(feature::kHoldKinds)) hold.cause = {kind, order.station};
  return hold;
}

/// Holds the lots whose wafers the tool's reports contradict.
void add_stray_wafer_holds(const dispatch::Book& book, const dispatch::Order& order,
                           const station_service::OrderResult& result,
                           std::vector<dispatch::HoldLot>& holds) {
  if (result.stray_wafers.empty() || !book.orders.contains(order.id)) return;
  std::map<std::int64_t, std::string> known;
  for (const auto& [name, lot] : book.active) {
    for (const dispatch::WaferId& wafer : lot.ids.wafers) {
      known[static_cast<std::int64_t>(stations::digest_wafer_id(wafer.id))] =
          fmt::format("{} of lot {}", wafer.id, name);
    }
  }
  for (const std::string& lot : order.lots) {
    std::set<std::string> wafers;
    for (const auto& [owner, digest] : result.stray_wafers) {
      if (!owner.empty() && owner != lot) continue;
      wafers.insert(known.contains(digest) ? known.at(digest) : "an unknown ID");
    }
    if (wafers.empty()) continue;
    const std::string reason =
        fmt::format("wrong or misplaced wafers in job {}; check the box. {} reported {}", order.id,
                    order.station, fmt::join(wafers, ", "));
    holds.push_back(automatic_hold(book, order, dispatch::HoldKind::kSuspectWafers, lot,
                                   cut_text(reason, dispatch::limits::kReasonBytes)));
  }
}

/// Adds the holds that a book without feature::kWaferValues cannot derive from the job's mean.
void add_value_holds(const dispatch::Book& book, const dispatch::Order& order,
                     const station_service::OrderResult& result,
                     std::vector<dispatch::HoldLot>& holds) {
  if (order.kind != dispatch::OrderKind::kStep || !book.orders.contains(order.id)) return;
  for (const std::string& id : order.lots) {
    const auto add = [&holds, &id](const std::string& reason) {
      if (!reason.empty()) holds.push_back({id, cut_text(reason, dispatch::limits::kReasonBytes)});
    };
    const dispatch::Lot& lot = book.active.at(id);
    const auto& measures = book.recipe_of(lot).measures;
    if (measures && result.measured && measures->is_within(*result.measured)) {
      add(dispatch::level4::out_of_limits_reason(book, lot, result.values));
    }
    add(dispatch::level4::missing_values_reason(book, lot, result.values,
                                                result.measured.has_value()));
  }
}

}  // namespace

const dispatch::BookStation* stocker_for(const dispatch::Book& book, const dispatch::Order& order) {
  const std::size_t own_area = book.family_of(*book.station(order.station)).area;
  const dispatch::BookStation* const stocker = dispatch::stocker_at(
      book,
      order.kind == dispatch::OrderKind::kStep ? book.model.layout.areas[own_area] : order.to);
  return stocker == nullptr || dispatch::is_out_of_use(book, *stocker) ? nullptr : stocker;
}

dispatch::PlantTime max_planned_time(const dispatch::Book& book, const dispatch::Order& order) {
  const dispatch::BookStation& station = *book.station(order.station);
  const stations::Family& family = book.family_of(station);
  const dispatch::PlantTime handling_ms = family.load_ms + family.unload_ms;
  if (order.kind != dispatch::OrderKind::kStep) {
    const stations::Layout& layout = book.model.layout;
    if (!layout.has(order.from) || !layout.has(order.to)) return handling_ms;
    return handling_ms + layout.travel_time(dispatch::position_of(book, station), order.from) +
           layout.travel_time(order.from, order.to);
  }
  const stations::Recipe& recipe = book.recipe_of(book.active.at(order.lots.front()));
  dispatch::PlantTime setup_ms =
      std::max({family.setup.both_ms, family.setup.recipe_ms, family.setup.product_ms});
  for (const stations::SetupChange& change : family.setup_table.changes) {
    if (change.to == recipe.setup) setup_ms = std::max(setup_ms, change.time_ms);
  }
  return handling_ms + setup_ms + recipe.process_ms + recipe.spread_ms;
}

dispatch::Command outcome_of(const dispatch::Book& book, const dispatch::Order& order,
                             const station_service::OrderResult& result, dispatch::PlantTime now_ms,
                             double clock_factor) {
  if (result.outcome != "completed") {
    dispatch::OrderFailed failed;
    failed.order = order.id;
    failed.never_started = result.outcome == "refused" && !result.done_before.value_or(false);
    failed.reason = cut_text(result.reason, dispatch::limits::kReasonBytes);
    failed.position = result.position.value_or("");
    // A separate hold would recall the order before the book learns of the refusal.
    if (result.hold && order.start.state != dispatch::StartState::kUntracked) {
      return dispatch::OrderRejected{order.id, failed.reason};
    }
    return failed;
  }
  // Many tools report the end of an aborted job like a completion.
  const auto current = book.orders.find(order.id);
  if (current != book.orders.end() && current->second.abort_requests > 0) {
    dispatch::OrderFailed failed;
    failed.order = order.id;
    failed.reason = "the tool reported a normal end after an abort was requested";
    return failed;
  }
  dispatch::OrderDone done;
  done.order = order.id;
  set_job_times(book, order, result, std::max(now_ms, book.now_ms), clock_factor, done);
  done.duplicates_refused = static_cast<std::uint32_t>(result.duplicates_refused);
  done.measured = result.measured;
  if (book.rules().has(feature::kWaferValues)) done.values = result.values;
  if (book.rules().has(feature::kNamedValues)) done.results = result.results;
  return done;
}

/// Empty if the plant has changed, and has no such recipe any more.
std::string approved_text(const dispatch::Book& book, std::string_view recipe) {
  const auto& recipes = book.model.recipes;
  const auto found = std::ranges::find(recipes, recipe, &stations::Recipe::name);
  return found == recipes.end() ? std::string()
                                : stations::recipe_text(book.model.families[found->family], *found);
}

std::vector<stations::PlannedMeasurement> planned_measurements(const dispatch::Book& book,
                                                               const dispatch::Order& order) {
  const dispatch::Lot* const lot = order.lots.empty() ? nullptr : book.lot(order.lots.front());
  if (order.kind == dispatch::OrderKind::kStep && lot != nullptr && lot->order == order.id) {
    return stations::measurement_plan(book.model, book.route_of(*lot), lot->step);
  }
  std::vector<stations::PlannedMeasurement> plan;
  const auto recipe = std::ranges::find(book.model.recipes, order.recipe, &stations::Recipe::name);
  if (recipe == book.model.recipes.end()) return plan;
  for (const stations::Measurement* const each : stations::quantities_of(*recipe)) {
    plan.push_back({.quantity = *each});
  }
  return plan;
}

station_service::Order request_of(const dispatch::Book& book, const dispatch::Order& order,
                                  std::string key) {
  const bool is_step = order.kind == dispatch::OrderKind::kStep;
  station_service::Order request;
  static_cast<stations::Job&>(request) = dispatch::job_of(book, order, std::move(key));
  if (request.lots.empty()) request.lots = order.move.stranded;
  request.number = order.id;
  request.kind = dispatch::to_string(order.kind);
  const dispatch::BookStation& station = *book.station(order.station);
  const dispatch::BookStation* const stocker = stocker_for(book, order);
  if (stocker != nullptr) request.stocker = stocker->name;
  request.at = order.move.at;
  request.way = order.move.way;
  if (is_step) {
    request.recipe_text = approved_text(book, order.recipe);
    if (book.rules().has(feature::kNamedValues)) {
      stations::request_quantities(planned_measurements(book, order), request,
                                   book.rules().has(feature::kWaferIdentity));
      const bool may_sample = book.family_of(station).kind == stations::EquipmentKind::kMetrology;
      request.wafer_check = may_sample ? stations::WaferCheck::kSample : stations::WaferCheck::kAll;
    }
    for (const dispatch::ApprovedBody& each : dispatch::bodies_of(book, order.recipe)) {
      request.bodies.push_back({each.tool, each.body});
    }
  } else if (const dispatch::Lot* const lot = book.lot(request.lots.front())) {
    request.from_port = port_name(book, lot->ports.at, lot->id);
    request.to_port = port_name(book, lot->ports.ahead, lot->id);
  }
  if (is_step || book.rules().has(feature::kMovedCarriers)) {
    request.carriers = carriers_at(book, station, request.lots);
  }
  if (is_step && book.rules().has(feature::kWaferIdentity)) add_wafer_ids(book, request);
  if (const auto& ports = order.track_in.ports; ports.size() == request.carriers.size()) {
    for (std::size_t lot = 0; lot < ports.size(); ++lot) request.carriers[lot].port = ports[lot];
  }
  request.leads_out = dispatch::leads_out(book, order);
  request.needs_permit = order.start.state != dispatch::StartState::kUntracked;
  request.tell_start = is_step && !(request.needs_permit && order.started);
  request.is_cascaded = station.next_order == order.id;
  if (!COHORT_MUTANT("restart_forgets_tool_memory")) {
    request.permit_memory_ns = order.start.memory_since_ns;
  }
  return request;
}

std::vector<station_service::ExpectedCarrier> carriers_for(const dispatch::Book& book,
                                                           const dispatch::BookStation& tool) {
  std::vector<station_service::ExpectedCarrier> carriers;
  for (const auto& [port, id] : tool.ports.taken) {
    const dispatch::Lot& lot = book.active.at(id);
    station_service::ExpectedCarrier& each = carriers.emplace_back();
    each.lot = id;
    each.carrier = carrier_of(book, id);
    each.carrier.port = port;
    const bool comes = lot.ports.ahead == tool.name;
    if (comes) each.move = lot.order != 0 ? lot.order : lot.question.order;
  }
  return carriers;
}

std::vector<dispatch::HoldLot> holds_for_suspects(const dispatch::Book& book,
                                                  const dispatch::Order& order,
                                                  const station_service::OrderResult& result) {
  std::vector<dispatch::HoldLot> holds;
  const auto& suspects = result.suspects;
  if (suspects.empty() || !book.orders.contains(order.id)) return holds;
  for (const std::string& id : order.lots) {
    const auto lot = book.active.find(id);
    std::string reason = lot == book.active.end() ? "" : reason_for(book, lot->second, suspects);
    if (reason.empty()) continue;
    holds.push_back(
        automatic_hold(book, order, dispatch::HoldKind::kSuspectWafers, id, std::move(reason)));
  }
  return holds;
}

std::vector<dispatch::HoldLot> holds_after(const dispatch::Book& book, const dispatch::Order& order,
                                           const station_service::OrderResult& result) {
  std::vector<dispatch::HoldLot> holds = holds_for_suspects(book, order, result);
  add_stray_wafer_holds(book, order, result, holds);
  if (!book.rules().has(feature::kWaferValues)) add_value_holds(book, order, result, holds);
  if (order.start.state != dispatch::StartState::kUntracked) return holds;
  if (!result.hold || !book.orders.contains(order.id)) return holds;
  const std::string reason = cut_text(result.reason, dispatch::limits::kReasonBytes);
  for (const std::string& lot : order.lots) {
    holds.push_back(automatic_hold(book, order, dispatch::HoldKind::kRecipeMismatch, lot, reason));
  }
  return holds;
}

}  // namespace cohort::services::scheduling
