#include "tests/plant_sim/commands.h"

#include <limits>

#include "services/plant_book/consequence.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/limits.h"
#include "tests/plant_sim/litho_flow.h"
#include "tests/plant_sim/models.h"

namespace cohort::plant_sim {

namespace {

using dispatch::Lot;

/// Calls `visit` with a default-constructed instance of each named command type.
void for_each_command(const auto& visit) {
  const auto visit_named = [&]<typename Command>(Command command) {
    if constexpr (requires { Command::kCommand; }) visit(std::move(command));
  };
  [&]<typename... Commands>(std::type_identity<std::variant<Commands...>>) {
    (visit_named(Commands()), ...);
  }(std::type_identity<dispatch::CommandVariant>());
}

class CommandGenerator {
 public:
  CommandGenerator(const Scenario& scenario, const dispatch::Book& book, Random random)
      : scenario_(scenario), book_(book), random_(random) {}

  /// Wraps the command that fill() has completed.
  GeneratedCommand finish(dispatch::Command command) {
    return {.command = std::move(command),
            .edit = edit_,
            .seen = seen_,
            .gets_approval = random_.chance(0.75),
            .mistake = mistake_};
  }

  void fill(dispatch::ReleaseLots& command) {
    command.product = name_in(book_.model.products);
    command.priority = random_.chance(0.2) ? word<dispatch::Priority>() : command.priority;
    if (random_.chance(0.4)) {
      command.lot = new_lot_name();
    } else {
      command.count = rarely() ? random_.pick({0U, 1001U}) : random_.between<std::uint32_t>(1, 3);
    }
    if (!scenario_.has("start-options")) return;
    command.options.wafers = rarely() ? 26 : random_.pick({0U, 1U, 7U, 12U, 25U});
    command.options.due_in_ms = time_span();
    if (random_.chance(0.2)) command.options.due_in_ms *= -1;
    // The checkers need the lot's name before the reply arrives.
    if (!command.lot.empty()) command.options.step = random_.between<std::uint16_t>(0, 4);
  }
  void fill(dispatch::ReleasePlan& command) {
    // Occasionally use an invalid plan name, so that the command is rejected. Always do so if the
    // weekly start rate is low, because lot starts would be days apart.
    if (rarely() || book_.model.weekly_lots() < 200) command.plan = "month";
    command.lots_most = random_.between<std::uint32_t>(1, 2);
  }
  void fill(dispatch::HoldLot& command) {
    const Lot& target = lot([](const Lot&) { return true; });
    command = {target.id, reason()};
    if (random_.chance(0.4)) command.at_step = target.step + random_.between<std::uint16_t>(0, 3);
  }
  void fill(dispatch::ReleaseHold& command) {
    const Lot& target = lot([](const Lot& each) { return !each.holds.empty(); });
    command.lot = target.id;
    if (!target.holds.empty() && random_.chance(0.7))
      command.hold = random_.pick(target.holds).number;
    if (random_.chance(0.5)) command.reason = reason();
  }
  void fill(dispatch::CommentLot& command) {
    command.lot = lot([](const Lot&) { return true; }).id;
    command.text = rarely() ? reason() : new_name("comment ");
  }
  /// Generates only a command that must be refused. The sheet lines send the others.
  static void fill(dispatch::UpdateRoutes& command) { command = {}; }
  void fill(dispatch::CloseLostPeriod& command) { command = {1'000, reason()}; }
  void fill(dispatch::ConfirmClock& command) { command = {reason()}; }
  /// Generates only a command that must be refused. Responder resumes a paused plant.
  void fill(dispatch::ResumePlant& command) { command = {"<no such tool>", reason()}; }
  void fill(dispatch::CancelLot& command) {
    command = {resting_lot().id, reason()};
    if (!book_.plan.empty() && random_.chance(0.3)) command.lot = random_.pick(book_.plan).lot;
  }
  /// Generates a ResolveLot command. People::send() later fills in the job's actual outcome.
  void fill(dispatch::ResolveLot& command) {
    command = {lot([](const Lot& each) { return each.question.order != 0; }).id, false, reason()};
  }
  void fill(dispatch::SplitLot& command) {
    choose_wafers(command);
    if (random_.chance(0.5)) command.child = new_lot_name();
  }
  void fill(dispatch::ScrapWafers& command) { choose_wafers(command); }
  void fill(dispatch::MergeLot& command) {
    const auto fit = [](const Lot& a, const Lot& b) {
      return a.id != b.id && a.product == b.product && a.step == b.step && a.area == b.area &&
             a.order + b.order == 0 &&
             a.wafers.size() + b.wafers.size() <= dispatch::limits::kWafersPerLot;
    };
    const Lot& from = lot([&](const Lot& each) {
      return std::ranges::any_of(book_.active.all(),
                                 [&](const auto& other) { return fit(each, other.second); });
    });
    command = {from.id, lot([&](const Lot& each) { return fit(from, each); }).id, reason()};
  }
  void fill(dispatch::ReworkLot& command) {
    const Lot& target = lot([](const Lot& each) { return each.order == 0 && each.step > 1; });
    command = {target.id, random_.between<std::uint16_t>(rarely() ? 0 : 1, target.step), reason()};
    command.bypasses_rework_route = overrides();
    if (scenario_.seed < kFirstLithoSeed || !book_.active.contains(target.id)) return;
    const auto& rules = book_.route_of(target).step_rules;
    const auto loop =
        std::find_if(rules.lower_bound(target.step), rules.end(),
                     [](const auto& each) { return each.second.rework.route_steps > 0; });
    if (loop != rules.end() && random_.chance(0.4)) command.to_step = loop->first + 1;
  }
  void fill(dispatch::ExpediteLot& command) {
    command.lot = resting_lot().id;
    if (random_.chance(0.7)) command.priority = word<dispatch::Priority>();
    command.due_in_ms = time_span();
  }
  void fill(dispatch::ChangeRoute& command) {
    const Lot& target = lot([](const Lot& each) { return each.order == 0 && each.route != 0; });
    command = {target.id, random_.between<std::uint16_t>(0, 4), reason()};
    command.lifts_restrictions = overrides();
    if (!has_litho_flows(book_.model) || !book_.active.contains(target.id)) return;
    const GeneratedCommand sound = change_to_current_route(book_, target);
    command.next_step = std::get<dispatch::ChangeRoute>(sound.command).next_step;
    seen_ = sound.seen;
    // Sometimes leave an inspection behind.
    const stations::Route& route = book_.model.route_of(book_.product_of(target));
    if (route.rule_at(command.next_step).rework.to_step != 0 && random_.chance(0.5))
      command.next_step += 2;
  }
  void fill(dispatch::SetPolicy& command) {
    command.policy = rarely() ? "" : to_string(word<dispatch::Policy>());
  }
  void fill(dispatch::ChangeModel& command) {
    command.model = book_.model;
    edit_ = edit_model(scenario_, command.model, random_);
    if (command.model == book_.model) edit_.clear();
    command.lifts_restrictions = overrides();
  }
  void fill(dispatch::SetStation& command) {
    command = {name_in(book_.model.stations), word<dispatch::EquipmentState>(), reason()};
    if (const auto* const order = pending_order()) command.station = order->station;
    for (const dispatch::BookStation& station : book_.stations) {
      if (!station.decided || !random_.chance(0.4)) continue;
      command = {station.name, dispatch::EquipmentState::kStandby, reason()};
    }
  }
  void fill(dispatch::DecideReticle& command) {
    command = {name_in(book_.reticles), random_.chance(0.5), reason()};
  }
  void fill(dispatch::AddBottle& command) {
    command = {new_name("B"), name_in(book_.model.resists),
               random_.pick<std::int64_t>({0, 1, 60'000, 500'000, 1'000'000'000'000}), time_span()};
  }
  void fill(dispatch::PlaceBottle& command) {
    if (!book_.bottles.empty()) command.bottle = random_.pick(book_.bottles).first;
    if (random_.chance(0.7)) command.station = book_.stations[random_.index(3)].name;
  }
  void fill(dispatch::WithdrawMove& command) {
    command = {0, random_.chance(0.4), reason()};
    for (const auto& [id, order] : book_.orders) {
      const bool is_move = order.kind == dispatch::OrderKind::kMove;
      if (command.order == 0 || (is_move && random_.chance(0.7))) command.order = id;
    }
  }
  void fill(dispatch::SetVehicleLevel& command) {
    std::vector<stations::Station> vehicles = book_.model.stations;
    std::erase_if(vehicles, [&](const stations::Station& station) {
      return !moves_carriers(book_.model.family_of(station).kind) && !rarely();
    });
    command.vehicle = name_in(vehicles);
    command.level = random_.chance(0.5) ? "utilized" : to_string(word<dispatch::VehicleLevel>());
  }
  void fill(dispatch::SetRecipe& command) {
    command = {name_in(book_.model.recipes), word<dispatch::RecipeState>(), reason()};
    if (const auto* const order = pending_order()) command.recipe = order->recipe;
    if (book_.recipes.empty() || random_.chance(0.4)) return;
    command = {random_.pick(book_.recipes).first, dispatch::RecipeState::kReleased, reason()};
  }
  void fill(dispatch::ApproveBody& command) {
    command.recipe = name_in(book_.model.recipes);
    command.tool = new_name("model");
    command.size = random_.pick<std::uint64_t>({0, 12, dispatch::limits::kBodyBytes + 1});
    command.sha256.assign(rarely() ? 0 : dispatch::limits::kDigestDigits, 'a');
    command.reason = reason();
  }
  void fill(dispatch::SkipStep& command) {
    const Lot& target = resting_lot();
    command = {target.id, rarely() ? random_.between<std::uint16_t>(0, 9) : target.step, reason()};
  }
  void fill(dispatch::WaiveChartCheck& command) {
    command = {lot([](const Lot& each) { return awaited_check(each) != nullptr; }).id, reason()};
  }
  void fill(dispatch::DedicateLot& command) {
    const Lot& target = lot([](const Lot&) { return true; });
    command = {target.id, target.step, "", reason()};
    command.step += random_.between<std::uint16_t>(0, 2);
    if (!book_.active.contains(target.id) || random_.chance(0.25)) return;
    const stations::Route& route = book_.route_of(target);
    if (command.step <= route.steps.size())
      command.station = tool_for(book_.model.recipe_at(route, command.step));
  }
  void fill(dispatch::QualifyTool& command) {
    const stations::Recipe& recipe = random_.pick(book_.model.recipes);
    command = {tool_for(recipe), rarely() ? "unknown" : recipe.name, random_.chance(0.5), reason()};
    if (const auto* const order = pending_order())
      command = {order->station, order->recipe, false, reason()};
  }
  void fill(dispatch::CompletePm& command) {
    command = {name_in(book_.model.stations), "unknown", reason()};
    for (const dispatch::BookStation& station : book_.stations) {
      const auto& plans = book_.family_of(station).pm_plans;
      if (plans.empty() || !random_.chance(station.pm.due_plan.empty() ? 0.3 : 0.9)) continue;
      command = {station.name, name_in(plans), reason()};
    }
  }
  void fill(dispatch::LabelLot& command) {
    const Lot& target = lot([](const Lot&) { return true; });
    command.lot = target.id;
    command.clears_box = rarely();
    if (!command.clears_box) command.box = rarely() ? "BOX" : new_name("BOX");
    // The dialect tools report wafer IDs of their own making.
    if (scenario_.has("dialects") || !book_.active.contains(target.id)) return;
    const dispatch::Wafer& wafer = random_.pick(target.wafers);
    command.wafer_ids = fmt::format("{}={}{}", wafer.slot, kWaferMark, wafer_name(book_, wafer));
  }
  void fill(dispatch::EditRoute& command) {
    const Lot& target = resting_lot();
    command = {target.id, word<dispatch::RouteEditKind>(), target.step, reason()};
    command.recipes = name_in(book_.model.recipes);
    const bool goes_back = command.kind == dispatch::RouteEditKind::kRework;
    command.step = random_.between<std::uint16_t>(goes_back ? 1 : target.step,
                                                  goes_back ? target.step : target.step + 2);
    if (!has_litho_flows(book_.model)) return;
    // Only another version of the same recipe keeps a litho flow sound.
    command.kind = dispatch::RouteEditKind::kReplace;
    command.recipes.clear();
    if (!book_.active.contains(target.id) || command.step >= step_out(book_.route_of(target)))
      return;
    command.recipes =
        other_version(book_.model.recipe_at(book_.route_of(target), command.step).name);
  }
  void fill(dispatch::ImportLots& command) {
    for (int count = random_.between(1, 2); count > 0; --count) {
      dispatch::ImportedLot& row = command.rows.emplace_back();
      row.lot = new_lot_name();
      row.product = name_in(book_.model.products);
      row.step = random_.between<std::uint16_t>(1, 3);
      row.idle_ms = random_.pick({0, 5, 30, 120}) * stations::kPlantMinute;
      if (random_.chance(0.5)) row.box = new_name("BOX");
      if (random_.chance(0.3)) row.hold = "<imported on hold>";
      for (std::uint8_t slot = 1; slot <= dispatch::limits::kWafersPerLot; ++slot) {
        if (!random_.chance(0.3)) continue;
        row.wafer_slots.push_back(slot);
        if (!scenario_.has("dialects"))
          row.wafer_ids += fmt::format("{}{}.{:02}\n", kWaferMark, row.lot, slot);
      }
    }
  }

  void fill(dispatch::CorrectStep& command) {
    command.lot = recorded_lot();
    command.step = random_.between<std::uint16_t>(1, 3);
    command.materials = fmt::format("{}=F{}", kCorrectedSubstance, random_.between(10'000, 99'999));
    command.reason = reason();
  }
  void fill(dispatch::ShipLot& command) {
    command = {recorded_lot(), rarely() ? "" : new_name("customer ")};
  }
  void fill(dispatch::SetAttributes& command) { command = {recorded_lot(), new_name("project=")}; }
  void fill(dispatch::BlockMaterial& command) { command = {spare_batch(), reason()}; }
  void fill(dispatch::UnblockMaterial& command) { command = {spare_batch(), reason()}; }
  void fill(dispatch::SetMaterialExpiry& command) {
    command = {spare_batch(), book_.now_ms + (random_.between(-2, 2) * stations::kPlantHour)};
  }

  // These four name a step that the lot has left. The tool operators send the valid ones.
  void fill(dispatch::TrackIn& command) {
    const Lot& target = resting_lot();
    command.lot = target.id;
    command.steps = std::to_string(stale_step(target));
    command.passes = std::to_string(target.pass);
    command.is_traveler_checked = true;
    if (book_.active.contains(target.id) && !book_.is_done(target))
      command.station = tool_for(book_.recipe_of(target));
  }
  void fill(dispatch::TrackOut& command) {
    const Lot& target = lot([](const Lot& each) { return each.order != 0; });
    command = {target.id, stale_step(target), target.pass};
  }
  void fill(dispatch::AbortStep& command) {
    const Lot& target = lot([](const Lot& each) { return each.order != 0; });
    command = {target.id, stale_step(target), target.pass, random_.chance(0.5), reason()};
    if (command.step == 0) command.step = stations::limits::kStepsPerRoute;  // Zero means any step.
  }
  void fill(dispatch::UndoTrackOut& command) {
    mistake_ = "wrong-step";
    command = {resting_lot().id, stations::limits::kStepsPerRoute, reason()};
  }

 private:
  std::uint16_t stale_step(const Lot& target) {
    mistake_ = "wrong-step";
    return static_cast<std::uint16_t>(target.step - 1);
  }

  bool rarely() { return random_.chance(0.06); }

  /// Decides whether a command has the option that overrides a safeguard.
  bool overrides() { return random_.chance(scenario_.seed < kFirstLithoSeed ? 0.9 : 0.3); }

  template <typename Enum>
  Enum word() {
    return static_cast<Enum>(random_.index(words(Enum()).size()));
  }

  std::string name_in(const auto& parts) {
    return parts.empty() || rarely() ? random_.pick({"", "unknown"}) : random_.pick(parts).name;
  }

  std::string tool_for(const stations::Recipe& recipe) {
    std::vector<stations::Station> tools = book_.model.stations;
    if (!rarely())
      std::erase_if(tools, [&](const auto& tool) { return tool.family != recipe.family; });
    return name_in(tools);
  }

  std::string new_name(const char* prefix) {
    std::string name = fmt::format("{}{}", prefix, random_.between(10'000, 99'999));
    if (random_.chance(0.15)) name.resize(dispatch::limits::kNameBytes + random_.index(2), '_');
    return name;
  }

  std::string new_lot_name() {
    const dispatch::LotTable& used = random_.chance(0.5) ? book_.past : book_.active;
    return !used.empty() && random_.chance(0.2) ? random_.pick(used).first : new_name("L");
  }

  /// Returns a reason from a small set, so that different holds often share the same reason.
  std::string reason() {
    if (rarely()) return "";
    if (!rarely()) return random_.pick({"<particles>", "<particles>", "<customer>", "<audit>"});
    std::string longest = "<";
    for (std::size_t i = 1; i < dispatch::limits::kReasonCharacters; ++i) longest += "𠮷";
    return longest;
  }

  PlantTime time_span() {
    if (rarely()) return random_.pick<PlantTime>({-1, 1, std::numeric_limits<PlantTime>::max()});
    return random_.pick({0, 30, 60, 120}) * stations::kPlantMinute;
  }

  /// Picks a random lot that satisfies `is_suitable`. Occasionally, or if no lot qualifies, picks
  /// an arbitrary lot instead.
  const Lot& lot(const std::function<bool(const Lot&)>& is_suitable) {
    std::vector<const Lot*> suitable;
    for (const auto& [name, each] : book_.active) {
      if (is_suitable(each)) suitable.push_back(&each);
    }
    if (!suitable.empty() && !rarely()) return *random_.pick(suitable);
    const dispatch::LotTable& lots = random_.chance(0.2) ? book_.past : book_.active;
    return lots.empty() ? no_lot_ : random_.pick(lots).second;
  }

  /// Picks an active or closed lot, or a name that an archived lot probably has.
  std::string recorded_lot() {
    if (random_.chance(0.3)) {
      const int number = random_.between(1, 3);
      return fmt::format("{}-00{}", name_in(book_.model.products), number);
    }
    if (!book_.past.empty() && random_.chance(0.5)) return random_.pick(book_.past).first;
    return lot([](const Lot& each) { return history_size(each) > 0; }).id;
  }

  std::string spare_batch() { return random_.pick({"SPARE-1", "SPARE-2"}); }

  const Lot& resting_lot() {
    return lot([](const Lot& each) { return each.order == 0; });
  }

  /// Randomly picks a process order that has not started yet, so that a command can race with the
  /// job start. May return null.
  const dispatch::Order* pending_order() {
    for (const auto& [id, order] : book_.orders) {
      const bool is_pending = order.kind == dispatch::OrderKind::kStep && !order.started;
      if (is_pending && random_.chance(0.7)) return &order;
    }
    return nullptr;
  }

  void choose_wafers(auto& command) {
    const bool is_in_step = scenario_.seed >= kFirstRecordSeed && random_.chance(0.3);
    const Lot& target =
        is_in_step
            ? lot([this](const Lot& each) { return book_.manual.open_steps.contains(each.id); })
            : resting_lot();
    command.lot = target.id;
    command.reason = reason();
    if (target.wafers.empty() || random_.chance(0.6)) {
      command.wafers = random_.pick({0U, 1U, 2U, 5U, 5U, 12U, 24U, 25U, 26U});
      return;
    }
    for (int count = random_.between(1, 3); count > 0; --count) {
      command.from_slots.push_back(rarely() ? 0 : random_.pick(target.wafers).slot);
    }
  }

  const Scenario& scenario_;
  const dispatch::Book& book_;
  Random random_;
  Lot no_lot_;
  std::string edit_;
  std::string seen_;
  std::string mistake_;
};

}  // namespace

std::vector<std::string> command_names() {
  std::vector<std::string> names;
  for_each_command(
      [&]<typename Command>(const Command&) { names.emplace_back(Command::kCommand); });
  return names;
}

GeneratedCommand change_to_current_route(const dispatch::Book& book, const Lot& lot) {
  const auto matches =
      same_operations(book.model, book.route_of(lot), book.model.route_of(book.product_of(lot)));
  return {.command =
              dispatch::ChangeRoute{lot.id, matches.lower_bound(lot.step)->second, "<new route>"},
          .seen = place_of(lot)};
}

GeneratedCommand generate_command(const Scenario& scenario, std::string_view name,
                                  const dispatch::Book& book, Random random) {
  CommandGenerator generator(scenario, book, random);
  GeneratedCommand generated;
  for_each_command([&]<typename Command>(Command command) {
    if (name != Command::kCommand) return;
    generator.fill(command);
    generated = generator.finish(std::move(command));
  });
  return generated;
}

}  // namespace cohort::plant_sim
