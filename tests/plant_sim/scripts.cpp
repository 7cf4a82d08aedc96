#include "tests/plant_sim/scripts.h"

#include "services/plant_book/types/hold_facts.h"
#include "tests/plant_sim/litho_flow.h"

namespace cohort::plant_sim {

namespace {

using dispatch::Lot;

constexpr Duration kScriptTimeout = seconds(60);
constexpr const char* kScriptReason = "<engineering>";
/// Commands that can be sent together. The checkers need to know when a merge takes effect.
constexpr auto kLotCommands = std::to_array<const char*>(
    {"hold", "release-hold", "skip-step", "rework", "split", "scrap", "dedicate", "expedite"});

const dispatch::Hold* find_hold(const Lot& lot, const std::string& reason) {
  const auto hold = std::ranges::find(lot.holds, reason, &dispatch::Hold::reason);
  return hold == lot.holds.end() ? nullptr : &*hold;
}

}  // namespace

const std::map<std::string, Scripts::Writer>& Scripts::writers() {
  static const std::map<std::string, Writer> kWriters = {
      {"undo-rework", &Scripts::undo_rework},
      {"rework-coat", &Scripts::rework_coat},
      {"rework-bad-lot", &Scripts::rework_bad_lot},
      {"reroute-in-zone", &Scripts::reroute_in_zone},
      {"reroute-in-rework", &Scripts::reroute_in_rework},
      {"count-then-hold", &Scripts::count_then_hold},
      {"mistyped-wait", &Scripts::mistype_wait},
      {"stale-release", &Scripts::release_stale_hold},
      {"stale-merge", &Scripts::merge_after_change},
      {"conflict", &Scripts::send_conflicting_commands},
      {"preview", &Scripts::preview_command},
      {"scanners-down", &Scripts::stop_scanners},
      {"stocker-down", &Scripts::stop_stocker}};
  return kWriters;
}

std::vector<std::string> Scripts::names() {
  std::vector<std::string> names;
  for (const auto& [name, writer] : writers()) names.push_back(name);
  return names;
}

void Scripts::start(const Event& event) {
  if (!has_litho_flows(cluster_.book().model) || cluster_.book().active.empty()) return;
  Random random(event.choice, event.name);
  Actions actions = (this->*writers().at(event.name))(random);
  if (actions.empty()) return;
  context_.trace("script {}", event.name);
  running_.push_back({event.name, std::move(actions), context_.now() + kScriptTimeout});
}

void Scripts::poll() {
  std::erase_if(running_, [this](const Script& script) {
    return script.actions.empty() || context_.now() > script.deadline;
  });
  if (faults_.is_recovering()) return;
  for (Script& script : running_) {
    if (!script.actions.front()()) continue;
    script.actions.pop_front();
    if (script.actions.empty()) context_.count("script " + script.name);
  }
}

// ---- Actions

Scripts::Action Scripts::send(dispatch::Command command) {
  return [this, command = std::move(command)] {
    return people_.send({command}, {++commands_sent_, "script"});
  };
}

Scripts::Action Scripts::send_for(const std::string& lot,
                                  std::function<std::optional<GeneratedCommand>(const Lot&)> make) {
  return [this, lot, make = std::move(make)] {
    const dispatch::LotTable& lots = cluster_.book().active;
    if (!lots.contains(lot)) return true;
    const std::optional<GeneratedCommand> command = make(lots.at(lot));
    return command && people_.send(*command, {++commands_sent_, "script"});
  };
}

Scripts::Action Scripts::release(const std::string& lot, const std::string& reason) {
  return send_for(lot, [reason](const Lot& held) -> std::optional<GeneratedCommand> {
    const dispatch::Hold* const hold = find_hold(held, reason);
    if (hold == nullptr) return std::nullopt;
    return {{dispatch::ReleaseHold{held.id, hold->number}}};
  });
}

Scripts::Action Scripts::edit(const std::string& name, Random random) {
  return [=, this]() mutable {
    dispatch::ChangeModel command{cluster_.book().model};
    edit_litho_flows(name, command.model, random);
    return people_.send({std::move(command), name}, random);
  };
}

Scripts::Action Scripts::pause(Duration length) {
  return [=, this, end = std::optional<Duration>()]() mutable {
    if (!end) end = context_.now() + length;
    return context_.now() >= *end;
  };
}

// ---- Mistakes and their corrections

std::optional<Scripts::Target> Scripts::pick_exposure(Random& random) const {
  const dispatch::Book& book = cluster_.book();
  std::vector<Target> targets;
  for (const auto& [id, lot] : book.active) {
    const stations::Route& route = book.route_of(lot);
    const auto last = static_cast<std::uint16_t>(std::min(lot.step + 3, step_out(route) - 1));
    for (std::uint16_t step = lot.step + 1; step <= last; ++step) {
      if (process_of(book.model.recipe_at(route, step).name) == Process::kExpose)
        targets.push_back({id, step});
    }
  }
  return targets.empty() ? std::nullopt : std::optional(random.pick(targets));
}

Scripts::Actions Scripts::before_exposure(const Target& target, Actions actions, Random& random) {
  actions.emplace_front([=, this] {
    const Lot* const lot = cluster_.book().lot(target.lot);
    return lot != nullptr && lot->state == dispatch::LotState::kHeld && lot->step >= target.step;
  });
  actions.push_front(send(dispatch::HoldLot{target.lot, kScriptReason, target.step}));
  actions.push_back(pause(seconds(random.pick({1, 16, 16}))));
  actions.push_back(release(target.lot, kScriptReason));
  return actions;
}

Scripts::Actions Scripts::undo_rework(Random& random) {
  const std::optional<Target> target = pick_exposure(random);
  if (!target) return {};
  const auto coat = static_cast<std::uint16_t>(target->step - 1);
  // A second hold keeps the lot in place, because a rework turns the first into a future hold.
  return before_exposure(*target,
                         {send(dispatch::HoldLot{target->lot, "<mistake>"}),
                          send(dispatch::ReworkLot{target->lot, coat, "<mistake>", true}),
                          send(dispatch::SkipStep{target->lot, coat, "<correction>"}),
                          release(target->lot, "<mistake>")},
                         random);
}

Scripts::Actions Scripts::rework_coat(Random& random) {
  const std::optional<Target> target = pick_exposure(random);
  if (!target) return {};
  const auto step = static_cast<std::uint16_t>(target->step + random.pick({-1, 2}));
  return before_exposure(*target, {send(dispatch::ReworkLot{target->lot, step, "<bad coat>"})},
                         random);
}

Scripts::Actions Scripts::rework_bad_lot(Random&) {
  return {[this] {
    const dispatch::Book& book = cluster_.book();
    for (const auto& [id, lot] : book.active) {
      const auto strip = static_cast<std::uint16_t>(lot.step - 1);
      const bool is_bad = std::ranges::any_of(lot.holds, [](const dispatch::Hold& hold) {
        return hold_cause(hold).kind == dispatch::HoldKind::kOutOfSpec;
      });
      if (is_bad && book.route_of(lot).rework_origin(strip) != 0)
        return send(dispatch::ReworkLot{id, strip, "<out of limits>"})();
    }
    return book.active.empty();
  }};
}

Scripts::Actions Scripts::reroute_in_zone(Random& random) {
  const std::optional<Target> target = pick_exposure(random);
  if (!target) return {};
  const Action change_route = send_for(target->lot, [this](const Lot& lot) {
    return lot.route == 0 ? std::nullopt
                          : std::optional(change_to_current_route(cluster_.book(), lot));
  });
  const std::string name = random.chance(0.7) ? "switch-recipe" : "toggle-step";
  return before_exposure(*target, {edit(name, random), change_route}, random);
}

/// Sends a coated lot to its strip, and then tries to continue without the strip.
Scripts::Actions Scripts::reroute_in_rework(Random& random) {
  const std::optional<Target> target = pick_exposure(random);
  if (!target) return {};
  const int steps_back = random.pick({2, 2, 3});
  const auto leave_rework = [&](bool lifts_restrictions) {
    return send_for(target->lot, [=, this](const Lot& lot) -> std::optional<GeneratedCommand> {
      const dispatch::Book& book = cluster_.book();
      if (lot.route == 0 || book.route_of(lot).rework_origin(lot.step) == 0) return std::nullopt;
      GeneratedCommand generated = change_to_current_route(book, lot);
      auto& change = std::get<dispatch::ChangeRoute>(generated.command);
      change.next_step = static_cast<std::uint16_t>(change.next_step - steps_back);
      change.lifts_restrictions = lifts_restrictions;
      return generated;
    });
  };
  const auto strip = static_cast<std::uint16_t>(target->step + 2);
  return before_exposure(
      *target,
      {edit("switch-recipe", random), send(dispatch::ReworkLot{target->lot, strip, "<bad coat>"}),
       leave_rework(false), leave_rework(true)},
      random);
}

Scripts::Actions Scripts::count_then_hold(Random& random) {
  const std::optional<Target> target = pick_exposure(random);
  if (!target) return {};
  Actions actions = before_exposure(*target, {edit("hold-limit", random)}, random);
  actions.push_front(edit("count-limit", random));
  return actions;
}

Scripts::Actions Scripts::mistype_wait(Random& random) {
  return {edit("mistype-wait", random), pause(random.duration_ms(5'000, 20'000)),
          edit("change-wait", random)};
}

// ---- Previews and conflicts

/// Confirms a previewed release after another user has replaced the hold with a new one.
Scripts::Actions Scripts::release_stale_hold(Random& random) {
  const std::string lot = random.pick(cluster_.book().active).first;
  const auto stale = std::make_shared<GeneratedCommand>();
  const Action preview = [=, this] {
    const Lot* const held = cluster_.book().lot(lot);
    const dispatch::Hold* const hold = held ? find_hold(*held, "<question>") : nullptr;
    if (hold == nullptr || held->state != dispatch::LotState::kHeld) return false;
    *stale = {dispatch::ReleaseHold{lot, hold->number}};
    people_.preview(stale, random);
    return true;
  };
  return {send(dispatch::HoldLot{lot, kScriptReason}),
          send(dispatch::HoldLot{lot, "<question>"}),
          preview,
          [stale] { return stale->previewed != nullptr; },
          release(lot, "<question>"),
          send(dispatch::HoldLot{lot, "<contamination>"}),
          [=, this] { return people_.send(*stale, random); },
          release(lot, kScriptReason)};
}

/// Confirms a previewed merge after another user may have scrapped a wafer of either lot.
Scripts::Actions Scripts::merge_after_change(Random& random) {
  const Lot& picked = random.pick(cluster_.book().active).second;
  if (picked.wafers.size() < 4) return {};
  const std::string parent = picked.id;
  const std::string child = fmt::format("M{}", random.between(10'000, 99'999));
  const auto split = [child](const Lot& lot) -> std::optional<GeneratedCommand> {
    if (lot.state != dispatch::LotState::kHeld) return std::nullopt;
    return {{dispatch::SplitLot{lot.id, 2, child, kScriptReason}}};
  };
  const auto scrap = [](const Lot& lot) -> std::optional<GeneratedCommand> {
    return {{dispatch::ScrapWafers{lot.id, 1, kScriptReason}}};
  };
  const auto merge = std::make_shared<GeneratedCommand>(
      GeneratedCommand{dispatch::MergeLot{child, parent, kScriptReason}});
  const Action preview = [=, this] {
    if (people_.is_busy_with(merge->command)) return false;
    people_.preview(merge, random);
    return true;
  };
  Actions actions = {send(dispatch::HoldLot{parent, kScriptReason}), send_for(parent, split),
                     preview, pause(seconds(1))};
  if (random.chance(0.7)) actions.push_back(send_for(random.pick({parent, child}), scrap));
  actions.insert(actions.end(),
                 {[=, this] { return !merge->previewed || people_.send(*merge, random); },
                  release(parent, kScriptReason), release(child, kScriptReason)});
  return actions;
}

Scripts::Actions Scripts::preview_command(Random& random) {
  const std::string_view name = random.pick(kLotCommands);
  const auto command = std::make_shared<GeneratedCommand>(
      generate_command(context_.scenario, name, cluster_.book(), random));
  people_.preview(command, random);
  return {pause(random.duration_ms(200, 4'000)),
          [=, this] { return !command->previewed || people_.send(*command, random); }};
}

Scripts::Actions Scripts::send_conflicting_commands(Random& random) {
  return {[=, this]() mutable {
    // The generator sees only one lot, so all commands are for that lot.
    dispatch::Book book = cluster_.book();
    if (book.active.empty()) return true;
    const Lot lot = random.pick(std::as_const(book.active)).second;
    book.active = {};
    book.active.emplace(lot.id, lot);
    if (people_.is_busy_with(dispatch::ExpediteLot{lot.id, {}})) return false;
    for (int count = random.between(2, 3); count > 0; --count) {
      const Random choice(random.between<std::uint64_t>(0, 999'999), "conflict");
      GeneratedCommand command =
          generate_command(context_.scenario, random.pick(kLotCommands), book, choice);
      command.may_conflict = subjects_of(command.command).size() == 1 &&
                             subjects_of(command.command).front() == "lot " + lot.id;
      people_.send(std::move(command), choice);
    }
    return true;
  }};
}

// ---- Outages

Scripts::Actions Scripts::stop_stations(const std::vector<std::string>& names, Random& random) {
  using dispatch::EquipmentState;
  Actions actions;
  const auto state = random.pick({EquipmentState::kScheduledDown, EquipmentState::kNonScheduled});
  for (const std::string& name : names)
    actions.push_back(send(dispatch::SetStation{name, state, kScriptReason}));
  // Otherwise the stations stay down until an alarm asks for them.
  if (names.empty() || random.chance(0.3)) return actions;
  actions.push_back(pause(random.duration_ms(3'000, 20'000)));
  for (const std::string& name : names)
    actions.push_back(send(dispatch::SetStation{name, EquipmentState::kStandby, kScriptReason}));
  return actions;
}

Scripts::Actions Scripts::stop_scanners(Random& random) {
  const stations::PlantModel& model = cluster_.book().model;
  std::vector<std::string> names;
  for (const stations::Station& station : model.stations) {
    if (model.family_of(station).kind == stations::EquipmentKind::kScanner)
      names.push_back(station.name);
  }
  return stop_stations(names, random);
}

Scripts::Actions Scripts::stop_stocker(Random& random) {
  const stations::PlantModel& model = cluster_.book().model;
  std::vector<std::string> names;
  for (const stations::Station& station : model.stations) {
    if (model.family_of(station).kind == stations::EquipmentKind::kStocker)
      names.push_back(station.name);
  }
  return names.empty() ? Actions() : stop_stations({random.pick(names)}, random);
}

}  // namespace cohort::plant_sim
