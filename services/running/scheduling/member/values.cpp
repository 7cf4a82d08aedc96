#include "services/running/scheduling/member/values.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "platform/base/time_text.h"
#include "services/catalog/scanned_id.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/routes.h"
#include "services/running/scheduling/queries/list_answers.h"
#include "stations/model/model_settings.h"

namespace cohort::services::scheduling {

namespace {

using dispatch::Book;
using dispatch::Lot;
using wire::Values;

std::string holds_text(const Lot& lot) {
  std::string text;
  for (const dispatch::Hold& hold : lot.holds) {
    text +=
        fmt::format("{}{}{}: {}", text.empty() ? "" : "; ", hold.number,
                    hold.at_step == 0 ? "" : fmt::format(" at step {}", hold.at_step), hold.reason);
  }
  return text;
}

/// Adds a lot's audited values. `prefix` keeps the labels unique if a command involves two lots.
void add_lot(Values& values, const Book& book, const std::string& id, const std::string& prefix) {
  const Lot* const lot = book.lot(id);
  if (lot == nullptr) return;
  std::vector<int> slots;
  slots.reserve(lot->wafers.size());
  for (const dispatch::Wafer& wafer : lot->wafers) slots.push_back(wafer.slot);
  values.set(prefix + "state", std::string(to_string(lot->state)));
  values.set(prefix + "step", std::to_string(lot->step));
  values.set(prefix + "times sent back", std::to_string(lot->pass));
  values.set(prefix + "priority", std::string(to_string(lot->priority)));
  values.set(prefix + "due", format_plant_time(lot->due_ms, /*with_seconds=*/true))
      .set(prefix + "area", lot->area);
  values.set(prefix + "wafers in slots", fmt::format("{}", fmt::join(slots, " ")));
  values.set(prefix + "holds", holds_text(*lot)).set(prefix + "end", lot->end_reason);
  if (const auto order = book.orders.find(lot->order);
      order != book.orders.end() && order->second.track_in.is_tracked_in) {
    values.set(prefix + "tracked in at", order->second.station);
  }
  if (const dispatch::PendingCheck* const check = dispatch::awaited_check(*lot)) {
    values.set(prefix + "waits for chart", check->chart);
  }
  for (const auto& [key, value] : lot->facts.attributes)
    values.set(prefix + "attribute " + key, value);
  if (lot->facts.shipment)
    values.set(prefix + "shipped to", lot->facts.shipment->recipient)
        .set(prefix + "reference", lot->facts.shipment->reference);
  for (const auto& [step, tool] : lot->flow.dedications) {
    values.set(fmt::format("{}tool for step {}", prefix, step), tool);
  }
}

/// A visitor for all commands. A user command that names no lot needs its own overload, or else the
/// visitor does not compile.
struct Describe {
  const Book& book;

  Values lot(const std::string& id) const {
    Values values;
    add_lot(values, book, id, "");
    return values;
  }
  template <typename LotCommand>
    requires requires(LotCommand command) {
      LotCommand::kCommand;
      command.lot;
    }
  Values operator()(const LotCommand& command) const {
    return lot(command.lot);
  }
  Values operator()(const dispatch::QualifyTool& command) const {
    Values values;
    const StationDetail tool = describe_station(book, command.station).value_or(StationDetail());
    for (const StationDetail::Qualification& each : tool.qualifications) {
      if (each.recipe != command.recipe) continue;
      values.set("qualified", each.qualified ? "yes" : "no").set("reason", each.reason);
    }
    return values;
  }
  Values operator()(const dispatch::CompletePm& command) const {
    Values values;
    const StationDetail tool = describe_station(book, command.station).value_or(StationDetail());
    for (const StationDetail::Pm& pm : tool.pm) {
      if (pm.plan != command.plan) continue;
      if (pm.due_ms) values.set("PM due", format_plant_time(*pm.due_ms, /*with_seconds=*/true));
      if (pm.wafers_left) values.set("wafers until PM", std::to_string(*pm.wafers_left));
    }
    return values.set("state", tool.state);
  }
  Values operator()(const dispatch::ChangeRoute& command) const {
    return lot_and_route(command.lot);
  }
  Values operator()(const dispatch::EditRoute& command) const { return lot_and_route(command.lot); }
  Values operator()(const dispatch::UpdateRoutes&) const {
    std::vector<std::string> lots;
    for (const auto& [id, each] : book.active) {
      if (each.route != 0) lots.push_back(id);
    }
    return Values().set("on earlier route versions",
                        lots.empty() ? "none" : dispatch::lots_text(lots));
  }
  Values lot_and_route(const std::string& id) const {
    Values values = lot(id);
    const auto found = book.active.find(id);
    if (found != book.active.end()) values.set("route", dispatch::route_text(book, found->second));
    return values;
  }
  Values operator()(const dispatch::TrackIn& command) const {
    Values values = lot(command.lot);
    std::vector<std::string> others = catalog::split_list(command.more_lots);
    others.resize(std::min(others.size(), stations::limits::kLotsPerJob));
    for (const std::string& id : others) add_lot(values, book, id, id + " ");
    return values;
  }
  Values operator()(const dispatch::MergeLot& command) const {
    Values values = lot(command.lot);
    add_lot(values, book, command.into, command.into + " ");
    return values;
  }
  Values operator()(const dispatch::LabelLot& command) const {
    Values values;
    const Lot* const labeled = book.lot(command.lot);
    if (labeled == nullptr) return values;
    values.set("box", labeled->ids.box);
    for (const dispatch::Wafer& wafer : labeled->wafers) {
      values.set(fmt::format("wafer ID in slot {}", wafer.slot),
                 std::string(labeled->ids.find(wafer)));
    }
    return values;
  }
  template <typename MaterialCommand>
    requires requires(MaterialCommand command) { command.material; }
  Values operator()(const MaterialCommand& command) const {
    const auto rule = book.records.materials.find(catalog::normalize_id(command.material));
    if (rule == book.records.materials.end()) return {};
    const auto& expires_ms = rule->second.expires_ms;
    return Values()
        .set("blocked", rule->second.reason)
        .set("expires", expires_ms ? format_plant_time(*expires_ms, /*with_seconds=*/true) : "");
  }
  Values operator()(const dispatch::ImportLots&) const { return {}; }  // See changes_of().
  Values operator()(const dispatch::ReleasePlan&) const {
    return Values().set("planned lots", std::to_string(book.plan.size()));
  }
  Values operator()(const dispatch::SetPolicy&) const {
    return Values().set("policy", std::string(to_string(book.policy)));
  }
  Values operator()(const dispatch::ResumePlant&) const {
    return Values().set("paused", book.recovery.is_paused ? "yes" : "no");
  }
  Values operator()(const dispatch::CloseLostPeriod& command) const {
    const auto& periods = book.recovery.lost_periods;
    const auto period = std::ranges::find(periods, command.period, &catalog::LostPeriod::number);
    if (period == periods.end()) return {};
    return Values().set(
        fmt::format("period from {} to {}", catalog::format_utc_seconds(period->from),
                    catalog::format_utc_seconds(period->until)),
        period->is_open() ? "open" : "closed");
  }
  Values operator()(const dispatch::ConfirmClock&) const { return {}; }
  Values operator()(const dispatch::ChangeModel&) const { return values_of(book.model); }
  Values operator()(const dispatch::SetStation& command) const {
    Values values;
    const dispatch::BookStation* const station = book.station(command.station);
    if (station == nullptr) return values;
    values.set("state", std::string(to_string(station->log.state)));
    if (station->decided) values.set("set to", std::string(to_string(*station->decided)));
    return values.set("reason", station->decided_reason);
  }
  Values operator()(const dispatch::SetVehicleLevel& command) const {
    const dispatch::BookStation* const vehicle = book.station(command.vehicle);
    if (vehicle == nullptr) return {};
    return Values().set("level", std::string(to_string(vehicle->level)));
  }
  Values operator()(const dispatch::DecideReticle& command) const {
    const auto found =
        std::ranges::find(book.reticles, command.reticle, &dispatch::BookReticle::name);
    if (found == book.reticles.end()) return {};
    Values values;
    values.set("state", std::string(to_string(found->state))).set("reason", found->reason);
    return values.set("lots since its inspection", std::to_string(found->lots));
  }
  Values bottle(const std::string& name) const {
    const auto found = book.bottles.find(name);
    if (found == book.bottles.end()) return {};
    const dispatch::BookBottle& bottle = found->second;
    Values values;
    values.set("resist", bottle.resist);
    values.set("place", bottle.station.empty() ? "in stock" : bottle.station);
    values.set("ml", fmt::format("{}", static_cast<double>(bottle.left_microlitres) / 1000));
    if (bottle.expires_ms > 0)
      values.set("expires", format_plant_time(bottle.expires_ms, /*with_seconds=*/true));
    return values;
  }
  Values operator()(const dispatch::AddBottle& command) const { return bottle(command.bottle); }
  Values operator()(const dispatch::PlaceBottle& command) const { return bottle(command.bottle); }
  Values operator()(const dispatch::WithdrawMove& command) const {
    const auto found = book.orders.find(command.order);
    if (found == book.orders.end()) return {};
    const dispatch::Order& order = found->second;
    Values values;
    values.set("move", "ordered").set("withdrawn", order.move.withdrawal);
    values.set("lots", fmt::format("{}", fmt::join(order.lots, " ")));
    return values.set("stranded", fmt::format("{}", fmt::join(order.move.stranded, " ")));
  }
  Values operator()(const dispatch::SetRecipe& command) const {
    const auto found =
        std::ranges::find(book.model.recipes, command.recipe, &stations::Recipe::name);
    if (found == book.model.recipes.end()) return {};
    const dispatch::RecipeDecision* const decision = dispatch::decision_on(book, *found);
    if (decision == nullptr) return Values().set("state", "released");
    Values values;
    values.set("state", std::string(to_string(decision->state)));
    return values.set("reason", decision->reason);
  }
  Values operator()(const dispatch::ApproveBody& command) const {
    Values values;
    for (const dispatch::ApprovedBody& each : dispatch::bodies_of(book, command.recipe)) {
      if (each.tool != command.tool) continue;
      values.set("body for " + each.tool, dispatch::to_text(each.body)).set("reason", each.reason);
    }
    return values;
  }

  template <typename InternalCommand>
    requires(!requires { InternalCommand::kCommand; })
  Values operator()(const InternalCommand&) const {
    return {};
  }
};

/// Formats lot names, collapsing consecutive numbers into ranges: "A-001 to A-100 B-7".
std::string names_text(const wire::Message::List& lots) {
  std::string text;
  std::string first;
  std::string last;
  const auto close = [&] {
    if (!first.empty()) text += (text.empty() ? "" : " ") + first;
    if (last != first) text += " to " + last;
  };
  for (const wire::Message& lot : lots) {
    const std::string name = lot.text("name");
    const std::size_t digits = last.find_last_not_of("0123456789") + 1;
    const std::string number = last.substr(digits);
    const bool is_counted = !number.empty() && number.size() <= 9;
    const std::string next = is_counted ? fmt::format("{}{:0{}}", last.substr(0, digits),
                                                      std::stoul(number) + 1, number.size())
                                        : "";
    if (name != next) {
      close();
      first = name;
    }
    last = name;
  }
  close();
  return text;
}

}  // namespace

Values values_of(const stations::PlantModel& model) {
  Values values;
  for (const auto& [part, label, value, is_default] : stations::list_audit_settings(model)) {
    values.set(part.empty() || label.empty() ? part + label : part + " " + label, value);
  }
  return values;
}

Values values_of(const Book& book, const dispatch::Command& command) {
  return std::visit(Describe{book}, command);
}

wire::Message::List changes_of(const Values& before, const Book& book,
                               const dispatch::Command& command, const wire::Message& answer) {
  Values after = values_of(book, command);
  after.set("corrected", answer.text("corrected"));
  after.set("new lots", names_text(answer.list("lots")));
  return changed_values(before, after);
}

}  // namespace cohort::services::scheduling
