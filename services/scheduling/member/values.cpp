#include "services/scheduling/member/values.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "platform/base/time_text.h"
#include "services/dispatch/rules/recipe_states.h"
#include "services/dispatch/rules/routes.h"
#include "services/scheduling/queries/list_answers.h"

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
    Values values = lot(command.lot);
    const auto found = book.active.find(command.lot);
    if (found != book.active.end()) values.set("route", dispatch::route_text(book, found->second));
    return values;
  }
  Values operator()(const dispatch::MergeLot& command) const {
    Values values = lot(command.lot);
    add_lot(values, book, command.into, command.into + " ");
    return values;
  }
  Values operator()(const dispatch::ReleasePlan&) const {
    return Values().set("planned lots", std::to_string(book.plan.size()));
  }
  Values operator()(const dispatch::SetPolicy&) const {
    return Values().set("policy", std::string(to_string(book.policy)));
  }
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

// ---- the model

std::string minutes(stations::PlantTime ms) {
  return fmt::format("{} min", static_cast<double>(ms) / stations::kPlantMinute);
}

// Process rules are listed only if they are set, because older members do not list them.

std::string percent_text(std::uint32_t ppm) {
  return fmt::format("{} %", 100.0 * ppm / stations::kAlwaysPpm);
}

void add_process_rules(Values& values, const std::string& name, const stations::Family& family) {
  const stations::SetupTable& setups = family.setup_table;
  for (const auto& [from, to, time_ms] : setups.changes) {
    values.set(fmt::format("{}setup {}to {}", name, from.empty() ? "" : from + " ", to),
               minutes(time_ms));
  }
  if (setups.min_run_lots != 0)
    values.set(name + "minimum run", std::to_string(setups.min_run_lots));
  if (setups.same_setup_first) values.set(name + "same setup first", "yes");
  if (family.breakdowns.has_exponential_repairs) values.set(name + "exponential repairs", "yes");
  for (const stations::PmPlan& plan : family.pm_plans) {
    const auto amount = [&plan](std::int64_t value) {
      return plan.by_wafers ? fmt::format("{} wafers", value) : minutes(value);
    };
    values.set(
        name + "PM " + plan.name,
        fmt::format("{} every {}, first after {}{}", minutes(plan.length_ms), amount(plan.period),
                    amount(plan.first), plan.needs_sign_off ? ", with sign-off" : ""));
  }
}

void add_process_rules(Values& values, const std::string& name, const stations::Recipe& recipe) {
  values.set(name + "qualified tools", fmt::format("{}", fmt::join(recipe.qualified_tools, " ")));
  values.set(name + "required setup", recipe.setup);
  if (recipe.cascade_ms != 0) values.set(name + "cascade interval", minutes(recipe.cascade_ms));
  if (recipe.spread_ms != 0) values.set(name + "time spread", minutes(recipe.spread_ms));
  if (recipe.min_batch_lots != 0)
    values.set(name + "minimum batch", std::to_string(recipe.min_batch_lots));
  if (recipe.max_batch_lots != 0)
    values.set(name + "maximum batch", std::to_string(recipe.max_batch_lots));
}

void add_process_rules(Values& values, const stations::Route& route) {
  for (const stations::QueueLimit& limit : route.counted_limits) {
    values.set(fmt::format("route {} counted time from step {} to {}", route.name, limit.from_step,
                           limit.to_step),
               minutes(limit.limit_ms));
  }
  for (const auto& [step, rule] : route.step_rules) {
    const std::string name = fmt::format("route {} step {} ", route.name, step);
    if (rule.sampling_ppm != stations::kAlwaysPpm)
      values.set(name + "sampling", percent_text(rule.sampling_ppm));
    if (rule.same_tool_as != 0)
      values.set(name + "same tool as", std::to_string(rule.same_tool_as));
    if (rule.wait_after_ms != 0) values.set(name + "wait", minutes(rule.wait_after_ms));
    if (rule.rework.to_step == 0) continue;
    const auto& [to_step, route_steps, rate_ppm, max_reworks] = rule.rework;
    values.set(name + "rework",
               fmt::format("to step {}, route steps {}, rate {}, limit {}", to_step, route_steps,
                           percent_text(rate_ppm), max_reworks));
  }
}

void add_layout(Values& values, const stations::Layout& layout) {
  values.set("areas", fmt::format("{}", fmt::join(layout.areas, " ")));
  for (const stations::Path& path : layout.paths) {
    values.set(fmt::format("path {} to {}", layout.areas[path.from], layout.areas[path.to]),
               minutes(path.travel_ms) + (path.one_way ? ", one way" : "") +
                   (path.block.empty() ? "" : ", block " + path.block));
  }
}

void add_family(Values& values, const stations::PlantModel& model, const stations::Family& family) {
  const std::string name = "family " + family.name + " ";
  values.set(name + "kind", std::string(to_string(family.kind)));
  values.set(name + "area", model.layout.areas[family.area]);
  values.set(name + "lots", std::to_string(family.lots_most));
  values.set(name + "places", std::to_string(family.places));
  values.set(name + "vehicles", std::to_string(family.vehicles));
  values.set(name + "loading", minutes(family.load_ms));
  values.set(name + "unloading", minutes(family.unload_ms));
  values.set(name + "set-up for a product", minutes(family.setup.product_ms));
  values.set(name + "set-up for a recipe", minutes(family.setup.recipe_ms));
  values.set(name + "set-up for both", minutes(family.setup.both_ms));
  for (const stations::Maintenance& each : family.maintenance) {
    values.set(name + "maintenance " + each.name,
               minutes(each.length_ms) + " every " + minutes(each.every_ms));
  }
  values.set(name + "breakdowns", minutes(family.breakdowns.repair_ms) + " every " +
                                      minutes(family.breakdowns.between_ms));
  add_process_rules(values, name, family);
}

void add_recipe(Values& values, const stations::PlantModel& model, const stations::Recipe& recipe) {
  const std::string name = "recipe " + recipe.name + " ";
  values.set(name + "family", model.families[recipe.family].name);
  values.set(name + "process", minutes(recipe.process_ms));
  values.set(name + "mixes products", recipe.mixes_products ? "yes" : "no");
  for (const stations::RecipeParameter& parameter : recipe.parameters) {
    values.set(name + parameter.name, fmt::format("{}", parameter.value));
  }
  add_process_rules(values, name, recipe);
  if (!recipe.measures) return;
  const auto& [measured, unit, low, high] = *recipe.measures;
  values.set(name + "measures", fmt::format("{} in {}, {} to {}", measured, unit, low, high));
}

void add_route(Values& values, const stations::PlantModel& model, const stations::Route& route) {
  for (std::size_t i = 0; i < route.steps.size(); ++i) {
    values.set(fmt::format("route {} step {}", route.name, i + 1),
               model.recipes[route.steps[i]].name);
  }
  for (const stations::QueueLimit& limit : route.queue_limits) {
    values.set(
        fmt::format("route {} time from step {} to {}", route.name, limit.from_step, limit.to_step),
        minutes(limit.limit_ms));
  }
  add_process_rules(values, route);
}

std::string recipes_text(const stations::PlantModel& model, const std::vector<std::size_t>& named) {
  std::string text;
  for (const std::size_t recipe : named) {
    text += (text.empty() ? "" : " ") + model.recipes[recipe].name;
  }
  return text;
}

void add_materials(Values& values, const stations::PlantModel& model) {
  for (const stations::Reticle& reticle : model.reticles) {
    const std::string name = "reticle " + reticle.name + " ";
    values.set(name + "recipes", recipes_text(model, reticle.recipes));
    values.set(name + "lots between inspections", std::to_string(reticle.lots_between_inspections));
  }
  for (const stations::Resist& resist : model.resists) {
    const std::string name = "resist " + resist.name + " ";
    values.set(name + "recipes", recipes_text(model, resist.recipes));
    values.set(name + "microlitres per wafer", std::to_string(resist.microlitres_per_wafer));
    values.set(name + "warm-up", minutes(resist.warm_up_ms));
    for (const stations::Bottle& bottle : resist.bottles) {
      values.set(name + "bottle " + bottle.name,
                 fmt::format("{} microlitres at {}", bottle.microlitres,
                             model.stations[bottle.station].name));
    }
  }
}

}  // namespace

Values values_of(const stations::PlantModel& model) {
  Values values;
  // Add the routes first, so that the most important values are kept if the audit record is
  // truncated.
  for (const stations::Route& route : model.routes) add_route(values, model, route);
  for (const stations::Product& product : model.products) {
    const std::string name = "product " + product.name + " ";
    values.set(name + "route", model.routes[product.route].name);
    values.set(name + "lots a week", std::to_string(product.weekly_lots));
    values.set(name + "cycle time", minutes(product.cycle_ms));
    values.set(name + "test wafers", product.is_test_wafers ? "yes" : "no");
  }
  for (const stations::Recipe& recipe : model.recipes) add_recipe(values, model, recipe);
  for (const stations::Station& station : model.stations) {
    values.set("station " + station.name, model.families[station.family].name);
  }
  for (const stations::Family& family : model.families) add_family(values, model, family);
  add_layout(values, model.layout);
  add_materials(values, model);
  return values;
}

Values values_of(const Book& book, const dispatch::Command& command) {
  return std::visit(Describe{book}, command);
}

wire::Message::List changes_of(const Values& before, const Book& book,
                               const dispatch::Command& command, const wire::Message& answer) {
  Values after = values_of(book, command);
  after.set("new lots", names_text(answer.list("lots")));
  return changed_values(before, after);
}

}  // namespace cohort::services::scheduling
