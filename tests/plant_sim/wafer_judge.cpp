#include "tests/plant_sim/wafer_judge.h"

#include "platform/base/feature_table.h"
#include "services/plant_book/types/hold_facts.h"
#include "tests/plant_sim/history_judge.h"
#include "tests/plant_sim/litho_flow.h"
#include "tests/plant_sim/promises.h"

namespace cohort::plant_sim {

using services::scheduling::LotDetail;

namespace {

/// Period during which an unanswered release may still take effect.
constexpr Duration kMaxReleaseDelay = seconds(60);
/// Time of a waiver whose command is in flight, and may thus take effect after a job that starts
/// now.
constexpr Duration kUnanswered = Duration::max();

std::optional<WaiverKind> waiver_for(const dispatch::Hold& hold) {
  using enum dispatch::HoldKind;
  static const std::map<dispatch::HoldKind, WaiverKind> kWaivers = {
      {kQueueTime, WaiverKind::kQueueTime},
      {kOutOfSpec, WaiverKind::kBadResult},
      {kMissingValues, WaiverKind::kMissingResult},
      {kWaferResults, WaiverKind::kWaferResult},
      {kResultOwed, WaiverKind::kOwedResult}};
  const auto found = kWaivers.find(hold_cause(hold).kind);
  return found == kWaivers.end() ? std::nullopt : std::optional(found->second);
}

/// Returns the effect of the first step that a lot on a rework route does not repeat, if it goes
/// straight back to `to_step`.
Process omitted_process(const dispatch::Book& book, const dispatch::Lot& lot,
                        std::uint16_t to_step) {
  const stations::Route& route = book.route_of(lot);
  const std::uint16_t inspection = route.rework_origin(lot.step);
  const std::uint16_t target = route.rule_at(inspection).rework.to_step;
  if (inspection == 0 || to_step <= target || to_step > inspection) return Process::kOther;
  return process_of(book.model.recipe_at(route, target).name);
}

/// Returns the steps that the wafer has run, and the measurements that it has passed.
std::set<std::uint16_t> repeated_steps(const TrackedWafer& each,
                                       const stations::PlantModel& model) {
  std::set<std::uint16_t> steps;
  for (const auto& entry : each.runs) steps.insert(entry.first);
  if (steps.empty()) return steps;
  const std::uint16_t end = std::min(*steps.rbegin(), step_out(each.route));
  for (std::uint16_t step = 1; step < end; ++step) {
    if (stations::is_measuring_step(model, each.route, step)) steps.insert(step);
  }
  return steps;
}

void renumber(Waiver& waiver, const std::map<std::uint16_t, std::uint16_t>& matches) {
  for (std::uint16_t* const step : {&waiver.step, &waiver.from_step})
    *step = matches.contains(*step) ? matches.at(*step) : 0;
}

/// Returns a wafer's own history if it differs from its lot's, or else the lot's first steps.
std::vector<LotDetail::Step> find_wafer_history(const LotDetail& lot, const std::string& name,
                                                std::int64_t step_count) {
  for (const auto& group : lot.wafer_groups) {
    if (contains(group.wafers, name)) return group.history;
  }
  std::vector<LotDetail::Step> history = lot.history;
  history.resize(static_cast<std::size_t>(step_count));
  return history;
}

}  // namespace

TrackedWafer& WaferJudge::wafer(const std::string& name) {
  const auto [entry, is_new] = wafers_.try_emplace(name);
  TrackedWafer& each = entry->second;
  if (!is_new) return each;
  each.name = name;
  each.first_seen_at = each.changed_at = context_.now();
  each.position.origin = each.position.last.lot = name.substr(0, name.rfind('.'));
  for (const auto& [id, start] : start_steps_) {
    if (start.lot != each.position.last.lot) continue;
    each.position.requests[id] = {start};
    each.first_step = std::max(each.first_step, start.step);
  }
  return each;
}

void WaferJudge::stop_following(TrackedWafer& each, const char* reason) {
  if (std::exchange(each.is_followed, false))
    context_.exempt("all wafer checkers", reason, each.name);
}

void WaferJudge::observe_route(TrackedWafer& each, const stations::Route& route,
                               const dispatch::Book& book) {
  if (each.route == route) return;
  if (!each.route.steps.empty()) {
    if (each.route.steps != route.steps) renumber_steps(each, route, book.model);
    each.route_edited_at = context_.now();
    each.last_order_before_edit = book.counters.orders_created;
  }
  each.route = route;
  std::vector<stations::Route>& routes = each.position.routes;
  if (!routes.empty() && routes.back().step_rules == route.step_rules) return;
  routes.push_back(route);
  if (routes.size() == 1) return;
  each.has_route_changed = true;
  each.changed_at = context_.now();
  if (each.is_recovering) stop_following(each, "its rules were edited during a recovery");
}

void WaferJudge::renumber_steps(TrackedWafer& each, const stations::Route& route,
                                const stations::PlantModel& model) {
  const auto matches = same_operations(model, each.route, route);
  if (matches.empty() && !each.runs.empty())
    context_.exempt("queue-time, dedication, result", "it changed to another random route",
                    each.name);
  for (const auto& [step, run] : std::exchange(each.runs, {})) {
    if (matches.contains(step)) each.runs[matches.at(step)] = run;
  }
  for (Waiver& waiver : each.waivers) renumber(waiver, matches);
  each.dedications.renumber(matches);
}

std::vector<RoutePath> WaferJudge::go_to(TrackedWafer& each, std::uint16_t step,
                                         const std::string& place) {
  RoutePosition& position = each.position;
  const std::vector<const PhysicalJob*>& jobs = each.state.jobs;
  const bool spans_upgrade = each.first_seen_at <= context_.upgraded_at;
  position.samples_by_origin = FeatureSet(context_.options.level).has(feature::kDerivedRules);
  position.samples_by_pass = !position.samples_by_origin || spans_upgrade;
  position.may_owe_results =
      each.has_route_changed || each.has_extra_reworks || each.first_step > 1 || spans_upgrade;
  position.repeated_steps = repeated_steps(each, observed_model_);
  NextSteps next = position.next_steps();
  std::set<std::uint16_t> valid;
  for (const RoutePath& path : next.paths) valid.insert(path.step);
  std::erase_if(next.paths, [=](const RoutePath& path) { return path.step != step; });
  if (next.paths.empty()) {
    context_.fail("route", "wafer {} reaches step {} at {}, but needs step {}", each.name, step,
                  place, fmt::join(valid, " or "));
    return {};
  }
  if (position.routes.size() > 1 && valid.size() > 1)
    context_.exempt("route", "either version of edited rules may apply", each.name);
  const std::uint16_t last = position.last.step;
  const bool may_be_at_limit =
      each.has_route_changed || each.has_extra_reworks ||
      each.run_count(last) > position.routes.back().rule_at(last).rework.max_reworks;
  if (!may_be_at_limit || jobs.empty() || each.rework_limit_held_at < jobs.back()->sent_at)
    std::erase_if(next.paths, std::mem_fn(&RoutePath::omits_rework));
  if (next.paths.empty()) {
    context_.fail(
        "rework",
        "wafer {} failed inspection step {}, but was neither reworked nor held at the limit",
        each.name, last);
    return {};
  }
  const RoutePath path = std::ranges::min(
      next.paths, {}, [](const RoutePath& candidate) { return candidate.requests.size(); });
  if (path.requests.empty() && step <= last) context_.count("wafers reworked by rule");
  for (const std::uint64_t id : path.requests) position.requests.erase(id);
  position.open_step = step;
  // A step of a rework route has no lasting effect once the wafer has passed the inspection.
  std::erase_if(each.runs, [&](const auto& entry) {
    return each.route.rework_origin(entry.first) != 0 && next.skipped.contains(entry.first);
  });
  return next.paths;
}

void WaferJudge::start_step(TrackedWafer& each, const PhysicalJob& job) {
  process_.on_start(each, job);
  check_wait(each, job, go_to(each, job.job.step, job.job.station));
  check_dedication(each, job);
  check_rework_limit(each, job.job.step);
  each.position.routes.erase(each.position.routes.begin(), each.position.routes.end() - 1);
  each.is_recovering = false;
}

void WaferJudge::check_wait(const TrackedWafer& each, const PhysicalJob& job,
                            const std::vector<RoutePath>& paths) {
  if (paths.empty() || each.state.jobs.empty()) return;
  const auto shortest_wait = [&](const stations::Route& route) {
    return std::ranges::min(std::views::transform(paths, [&](const RoutePath& path) {
      PlantTime wait_ms = 0;
      for (const std::uint16_t step : path.passed) wait_ms += route.rule_at(step).wait_after_ms;
      return wait_ms;
    }));
  };
  const PlantTime wait_ms = shortest_wait(each.route);
  if (wait_ms == 0) return;
  context_.count("timed waits checked");
  const PhysicalJob& last = *each.state.jobs.back();
  const Duration until = last.ended_at + true_duration(wait_ms);
  if (context_.now() + kClockTolerance >= until) return;
  if (job.order <= each.last_order_before_edit)
    return context_.exempt("timed-wait", "the order may precede an edit", each.name);
  context_.fail("timed-wait", "wafer {} starts step {}, but must wait until {} ms", each.name,
                job.job.step, to_millis(until));
}

void WaferJudge::check_dedication(const TrackedWafer& each, const PhysicalJob& job) {
  const std::uint16_t step = job.job.step;
  const std::string& station = job.job.station;
  const PhysicalJob* const source = each.last_run(each.route.rule_at(step).same_tool_as);
  const std::optional<std::string> decided = each.dedications.decided_tool(step);
  const std::string tool = decided.value_or(source == nullptr ? "" : source->job.station);
  if (tool.empty()) return;
  context_.count("dedications checked");
  if (tool == station) return;
  const auto exempt = [&](const char* reason) { context_.exempt("dedication", reason, each.name); };
  if (each.dedications.is_requested(step, station))
    return exempt("a command with an unknown effect allows the tool");
  if (!each.dedications.are_known()) return exempt("a dedicated step has no counterpart");
  if (!decided && job.order <= each.last_order_before_edit)
    return exempt("the order may precede an edit");
  if (each.is_lifted(WaiverKind::kLiftedDedication, 0, step,
                     decided ? Duration(0) : source->sent_at))
    return context_.count("waived dedication");
  context_.fail("dedication", "{} starts step {} of wafer {}, which is dedicated to {}", station,
                step, each.name, tool);
}

void WaferJudge::check_rework_limit(const TrackedWafer& each, std::uint16_t step) {
  bool is_end_of_loop = false;
  int max_returns = 0;  // Enclosing loops also repeat the step.
  for (const auto& [inspection, rule] : each.route.step_rules) {
    if (rule.rework.to_step == 0 || step < rule.rework.to_step || inspection < step) continue;
    is_end_of_loop = is_end_of_loop || step == rule.rework.to_step || step == inspection;
    max_returns += rule.rework.max_reworks;
  }
  if (each.remeasurements.contains(step)) max_returns += each.remeasurements.at(step);
  if (!is_end_of_loop || each.run_count(step) <= max_returns) return;
  if (each.has_route_changed) return context_.exempt("rework", "its route was edited", each.name);
  context_.fail("rework", "wafer {} returns to step {} more than {} times", each.name, step,
                max_returns);
}

void WaferJudge::on_start(const PhysicalJob& job, const dispatch::Book& book) {
  observe_model(book);
  if (job.is_move()) check_port(job, book);
  for (const Carrier& carrier : job.carriers) {
    for (const std::string& name : carrier.wafers) {
      TrackedWafer& each = wafer(name);
      if (!carrier.route.steps.empty()) observe_route(each, carrier.route, book);
      if (!each.is_followed) continue;
      if (each.running != nullptr) {
        context_.fail("location", "{} starts with wafer {}, which is still in {}", job.job.station,
                      name, each.running->job.station);
      }
      if (book.model.has_manual_transport) each.area.clear();
      if (!each.area.empty() && each.area != carrier.area) {
        context_.fail("location", "wafer {} is in {}, but the book has it in {}", name, each.area,
                      carrier.area);
      }
      each.running = &job;
      if (!job.is_move()) start_step(each, job);
    }
  }
}

void WaferJudge::check_port(const PhysicalJob& move, const dispatch::Book& book) {
  for (const std::string& lot : move.job.lots) ports_.erase(lot);
  for (const auto& [lot, port] : ports_) {
    if (port != move.job.to_port || !book.active.contains(lot)) continue;
    context_.fail("location", "lot {} is sent to port {}, where lot {} stands",
                  move.job.lots.front(), port, lot);
  }
}

void WaferJudge::on_end(const PhysicalJob& job) {
  const bool completed = job.state == stations::JobState::kCompleted;
  if (completed && !job.job.to_port.empty() && job.sent_at > context_.data_lost_at)
    ports_[job.job.lots.front()] = job.job.to_port;
  for (std::size_t carrier = 0; carrier < job.carriers.size(); ++carrier) {
    if (completed && !job.is_move()) context_.count("lot steps");
    for (const std::string& name : job.carriers[carrier].wafers) {
      TrackedWafer& each = wafer(name);
      const bool was_running = each.running == &job;
      if (was_running) each.running = nullptr;
      if (job.is_move() && was_running) each.area = completed ? job.job.to : job.job.from;
      if (!job.is_move() && completed) complete_step(each, job, carrier);
    }
  }
}

void WaferJudge::complete_step(TrackedWafer& each, const PhysicalJob& job, std::size_t index) {
  const Carrier& carrier = job.carriers[index];
  const std::uint16_t step = job.job.step;
  const auto place = std::ranges::find(carrier.wafers, each.name) - carrier.wafers.begin();
  each.state.apply(job, static_cast<std::size_t>(place));
  process_.on_completion(each);
  queue_times_.on_completion(each, job, carrier.lot);
  each.runs[step] = {&job, carrier.route.rework_origin(step) != 0};
  each.position.last = {carrier.lot, job.job.pass_of(index), step};
  each.position.open_step = 0;
  each.dedications.on_step(each.route, step);
}

void WaferJudge::record_lot_command(std::uint64_t id, const dispatch::Command& command,
                                    const dispatch::Book& book, const std::string& lot) {
  if (!book.active.contains(lot)) return;
  const dispatch::Lot& before = book.active.at(lot);
  const Duration now = context_.now();
  for (const std::string& name : wafer_names(book, before)) {
    TrackedWafer& each = wafer(name);
    each.changed_at = now;
    if (const auto* skip = std::get_if<dispatch::SkipStep>(&command)) {
      const stations::Route& route = book.route_of(before);
      if (skip->step == 0 || skip->step >= step_out(route)) continue;
      each.position.requests[id] = {{lot, before.pass, skip->step}, true};
      each.waivers.push_back({id, WaiverKind::kSkip, kUnanswered, skip->step,
                              process_of(book.model.recipe_at(route, skip->step).name)});
    } else if (const auto* rework = std::get_if<dispatch::ReworkLot>(&command)) {
      each.position.requests[id] = {{.step = rework->to_step}};
      each.has_extra_reworks = true;
      for (const std::uint16_t step : remeasured_steps(book, before, rework->to_step))
        ++each.remeasurements[step];
      if (!rework->bypasses_rework_route) continue;
      each.waivers.push_back({id, WaiverKind::kBypass, kUnanswered, 0,
                              omitted_process(book, before, rework->to_step)});
    } else if (const auto* reroute = std::get_if<dispatch::ChangeRoute>(&command)) {
      if (reroute->next_step == 0) continue;
      each.position.requests[id] = {{.step = reroute->next_step}};
      each.has_route_changed |= before.route != 0;
      const stations::Route& route = book.model.route_of(book.product_of(before));
      if (reroute->next_step == step_out(route))
        changes_to_exit_.try_emplace(id, book.route_of(before), route);
    } else if (const auto* edit = std::get_if<dispatch::EditRoute>(&command)) {
      each.has_route_changed = true;
      if (edit->kind == dispatch::RouteEditKind::kRework)
        each.position.requests[id] = {{.step = edit->step}};
    } else if (const auto* dedicate = std::get_if<dispatch::DedicateLot>(&command)) {
      each.dedications.on_command(id, *dedicate);
    } else if (std::holds_alternative<dispatch::MergeLot>(command)) {
      each.has_extra_reworks = true;
    } else if (std::holds_alternative<dispatch::ScrapWafers>(command)) {
      each.may_be_scrapped |= !book.rules().has(feature::kGenealogy);
    }
  }
}

void WaferJudge::record_merge(std::uint64_t id, const dispatch::MergeLot& merge,
                              const dispatch::Book& book) {
  std::vector<TrackedWafer*> merged;
  Dedications all;
  for (const std::string& lot : {merge.lot, merge.into}) {
    if (!book.active.contains(lot)) return;
    for (const std::string& name : wafer_names(book, book.active.at(lot)))
      all.share(merged.emplace_back(&wafer(name))->dedications);
  }
  for (TrackedWafer* const each : merged) each->dedications.share(all);
  if (renumbered_lots(merge, book).empty()) return;
  // The wafers may continue on the other lot's route.
  const dispatch::Lot& into = book.active.at(merge.into);
  const dispatch::Lot& from = book.active.at(merge.lot);
  for (TrackedWafer* const each : merged) {
    each->has_route_changed = true;
    const bool is_from = contains(wafer_names(book, from), each->name);
    if (from.step != into.step)
      each->position.requests[id] = {{.step = (is_from ? into : from).step}};
  }
}

void WaferJudge::on_command(std::uint64_t id, const dispatch::Command& command,
                            const dispatch::Book& book) {
  observe(book);
  const auto change = [&](const std::string& lot) { record_lot_command(id, command, book, lot); };
  if (const auto* split = std::get_if<dispatch::SplitLot>(&command)) change(split->lot);
  if (const auto* scrap = std::get_if<dispatch::ScrapWafers>(&command)) change(scrap->lot);
  if (const auto* rework = std::get_if<dispatch::ReworkLot>(&command)) change(rework->lot);
  if (const auto* reroute = std::get_if<dispatch::ChangeRoute>(&command)) change(reroute->lot);
  if (const auto* skip = std::get_if<dispatch::SkipStep>(&command)) change(skip->lot);
  if (const auto* edit = std::get_if<dispatch::EditRoute>(&command)) change(edit->lot);
  if (const auto* dedicate = std::get_if<dispatch::DedicateLot>(&command)) change(dedicate->lot);
  if (const auto* undo = std::get_if<dispatch::UndoTrackOut>(&command)) change(undo->lot);
  const auto* const track_in = std::get_if<dispatch::TrackIn>(&command);
  if (track_in != nullptr && track_in->at_ms && book.active.contains(track_in->lot)) {
    // An operator puts the box where the late entry says it is.
    ports_.erase(track_in->lot);
    for (const std::string& name : wafer_names(book, book.active.at(track_in->lot)))
      wafer(name).area.clear();
  }
  if (const auto* start = std::get_if<dispatch::ReleaseLots>(&command)) {
    if (start->options.step != 0)
      start_steps_.emplace(id, LotStep{start->lot, 0, start->options.step});
  }
  if (const auto* wip = std::get_if<dispatch::ImportLots>(&command)) {
    for (const dispatch::ImportedLot& row : wip->rows)
      start_steps_.emplace(id, LotStep{row.lot, 0, row.step});
  }
  if (const auto* resolve = std::get_if<dispatch::ResolveLot>(&command)) {
    ports_.erase(resolve->lot);
    // When an operator resolves a step as not done, the lot starts a new pass, just as it does for
    // rework.
    if (!resolve->done) change(resolve->lot);
  }
  if (const auto* merge = std::get_if<dispatch::MergeLot>(&command)) {
    change(merge->lot);
    change(merge->into);
    record_merge(id, *merge, book);
  }
  if (const auto* release = std::get_if<dispatch::ReleaseHold>(&command)) {
    releases_[id] = {*release, context_.now() + kMaxReleaseDelay};
    observe_holds(book);
  }
  if (const auto* edit = std::get_if<dispatch::ChangeModel>(&command)) {
    // Operators remove carriers from the load ports when stations are reconfigured.
    if (edit->model.stations != book.model.stations ||
        edit->model.families != book.model.families) {
      for (const auto& [lot, port] : std::exchange(ports_, {}))
        context_.exempt("location", "stations were edited while the lot was on a port", lot);
    }
    for (auto& [name, each] : wafers_) {
      if (edit->lifts_restrictions && each.state.coat != nullptr)
        each.waivers.push_back({id, WaiverKind::kModelLift, context_.now()});
    }
  }
}

void WaferJudge::waive(const std::vector<std::string>& names, const stations::PlantModel& model,
                       const stations::Route& route, const Waiver& waiver) {
  for (const std::string& name : names) {
    TrackedWafer& each = wafer(name);
    renumber(each.waivers.emplace_back(waiver), same_operations(model, route, each.route));
  }
}

void WaferJudge::on_answer(std::uint64_t id, bool is_confirmed) {
  if (is_confirmed) releases_.erase(id);
  for (auto& [name, each] : wafers_) {
    for (Waiver& waiver : each.waivers) {
      if (waiver.command == id && waiver.at == kUnanswered) waiver.at = context_.now();
    }
  }
}

void WaferJudge::on_refusal(std::uint64_t id) {
  start_steps_.erase(id);
  releases_.erase(id);
  for (auto& [name, each] : wafers_) {
    each.position.requests.erase(id);
    each.dedications.on_refusal(id);
    std::erase_if(each.waivers, [id](const Waiver& waiver) { return waiver.command == id; });
  }
}

void WaferJudge::on_confirmation(std::uint64_t id) {
  for (auto& [name, each] : wafers_) each.dedications.on_confirmation(id);
}

void WaferJudge::on_import(const dispatch::ImportLots& command, const dispatch::Book& book) {
  for (const dispatch::ImportedLot& row : command.rows) {
    if (row.idle_ms == 0 || row.step < 2 || !book.active.contains(row.lot)) continue;
    const dispatch::Lot& lot = book.active.at(row.lot);
    const auto previous = static_cast<std::uint16_t>(row.step - 1);
    if (history_size(lot) + lot.pass > 0 || book.route_of(lot).rework_origin(previous) != 0)
      continue;
    PhysicalJob& run = imported_runs_.emplace_back();
    run.ended_at = context_.now() - true_duration(row.idle_ms);
    for (const std::string& name : wafer_names(book, lot))
      wafer(name).runs.try_emplace(previous, TrackedWafer::Run{&run});
  }
}

void WaferJudge::observe_holds(const dispatch::Book& book) {
  for (const auto& [id, lot] : book.active) {
    const bool is_at_limit = std::ranges::any_of(lot.holds, [](const dispatch::Hold& hold) {
      return hold.cause ? hold.cause->kind == dispatch::HoldKind::kReworkLimit
                        : hold.reason.contains("rework limit");
    });
    if (!is_at_limit) continue;
    for (const std::string& name : wafer_names(book, lot))
      wafer(name).rework_limit_held_at = context_.now();
  }
  std::erase_if(releases_,
                [this](const auto& entry) { return context_.now() > entry.second.until; });
  for (const auto& [id, release] : releases_) {
    const auto lot = book.active.find(release.command.lot);
    if (lot == book.active.end()) continue;
    for (const dispatch::Hold& hold : lot->second.holds) {
      if (release.command.hold != 0 && release.command.hold != hold.number) continue;
      const std::optional<WaiverKind> kind = waiver_for(hold);
      if (!kind) continue;
      for (const std::string& name : wafer_names(book, lot->second)) {
        std::vector<Waiver>& waivers = wafer(name).waivers;
        const auto is_same = [&](const Waiver& waiver) {
          return waiver.command == id && waiver.kind == kind;
        };
        if (std::ranges::none_of(waivers, is_same)) waivers.push_back({id, *kind, context_.now()});
      }
    }
  }
}

void WaferJudge::observe(const dispatch::Book& book) {
  for (const auto& [id, lot] : book.active) {
    const stations::Route& route = book.route_of(lot);
    if (has_litho_flows(book.model)) observe_resist_limit(book, lot);
    if (std::exchange(observed_routes_[id], route) == route && lot.holds.empty()) continue;
    for (const std::string& name : wafer_names(book, lot)) {
      TrackedWafer& each = wafer(name);
      // The lot may have started just before a model edit.
      const stations::Product* const product = observed_model_.product(lot.product);
      if (each.position.routes.empty() && product != nullptr)
        observe_route(each, observed_model_.route_of(*product), book);
      observe_route(each, route, book);
    }
  }
  observed_life_ = book.recovery.life;
  if (observed_model_ == book.model) return;
  observed_model_ = book.model;
  for (const stations::Product& product : book.model.products)
    product_routes_.emplace(product.name, book.model.route_of(product));
}

void WaferJudge::observe_model(const dispatch::Book& book) {
  if (observed_model_ != book.model) observe(book);
}

void WaferJudge::assume_route(TrackedWafer& each, const std::string& product) {
  for (const auto& [name, route] : product_routes_) {
    if (name != product) continue;
    each.route = route;
    each.position.routes = {route};
    const std::vector<RoutePath> paths = each.position.next_steps().paths;
    if (std::ranges::count(paths, step_out(route), &RoutePath::step) > 0) return;
  }
}

void WaferJudge::follow_change_to_exit(TrackedWafer& each) {
  for (const auto& [id, routes] : changes_to_exit_) {
    const auto& [from, to] = routes;
    if (!each.position.requests.contains(id) || each.route != from) continue;
    renumber_steps(each, to, observed_model_);
    each.route = to;
    return;
  }
}

void WaferJudge::observe_resist_limit(const dispatch::Book& book, const dispatch::Lot& lot) {
  const bool is_in_zone =
      !book.is_done(lot) && process_of(book.recipe_of(lot).name) == Process::kExpose;
  const std::vector<stations::QueueLimit>& limits = book.route_of(lot).queue_limits;
  const auto limit = std::ranges::find(limits, lot.step, &stations::QueueLimit::to_step);
  for (const std::string& name : wafer_names(book, lot)) {
    TrackedWafer& each = wafer(name);
    // A limit that is gone after a restart came from an edit that was neither logged nor confirmed.
    const bool was_lost =
        book.recovery.life != observed_life_ &&
        std::ranges::count(each.route.queue_limits, lot.step, &stations::QueueLimit::to_step) > 0;
    const bool applies = is_in_zone && !each.state.is_exposed;
    if (!applies || was_lost) each.resist_limit_ms.reset();
    if (!applies || limit == limits.end()) continue;
    if (!each.resist_limit_ms) each.resist_limit_since = context_.now();
    each.resist_limit_ms = limit->limit_ms;
  }
}

void WaferJudge::on_data_loss(Duration since) {
  ports_.clear();
  queue_times_.on_data_loss();
  for (auto& [name, each] : wafers_) {
    if (each.changed_at >= since) stop_following(each, "a command for it may have been lost");
    each.is_recovering = true;
    if (each.resist_limit_since >= since) each.resist_limit_ms.reset();  // Its edit is lost.
    // The plant does not read the vehicles' job histories, so operators return carriers to their
    // recorded locations.
    each.area.clear();
    if (each.running != nullptr && each.running->is_move()) each.running = nullptr;
  }
  for (const PhysicalJob& job : floor_.jobs()) {
    const bool is_recent = job.state == stations::JobState::kRunning || job.ended_at >= since;
    if (!is_recent) continue;
    if (job.is_manual || !floor_.tool(job.job.station).is_third_party) continue;
    for (const Carrier& carrier : job.carriers) {
      for (const std::string& name : carrier.wafers)
        stop_following(wafer(name), "a lost step ran at a tool without job records");
    }
  }
}

void WaferJudge::on_new_pass(const PhysicalJob& job) {
  for (const std::string& name : job.carriers.front().wafers) {
    TrackedWafer& each = wafer(name);
    if (!each.state.jobs.empty() && each.state.jobs.back() == &job)
      each.position.last.pass = job.job.pass_of(0);
  }
}

bool WaferJudge::predates_data_loss(const dispatch::Book& book, const dispatch::Lot& lot) {
  return std::ranges::any_of(wafer_names(book, lot), [this](const std::string& name) {
    return wafer(name).first_seen_at <= context_.data_lost_at;
  });
}

void WaferJudge::forget_runs() {
  for (auto& [name, each] : wafers_) {
    if (!std::exchange(each.runs, {}).empty())
      context_.exempt("queue-time, dedication, result", "the step ran on release 0.2", name);
  }
}

std::string WaferJudge::area_of(const dispatch::Book& book, const dispatch::Lot& lot) {
  return wafer(wafer_names(book, lot).front()).area;
}

void WaferJudge::check_skips(const TrackedWafer& each, History history) {
  std::int64_t next = each.first_step;
  for (const LotDetail::Step& step : history) {
    if (step.step > next && each.has_route_changed) {
      context_.exempt("history", "a route change may explain a gap", each.name);
    } else if (step.step > next) {
      context_.fail("history", "wafer {} skipped step {} without a record", each.name, next);
    }
    if (step.station.empty() == step.skip_reason.empty())
      context_.fail("history", "step {} of wafer {} needs either a tool or a skip reason",
                    step.step, each.name);
    if (step.station.empty()) context_.count("skipped steps checked");
    next = step.step + 1;
  }
}

void WaferJudge::check_steps(TrackedWafer& each, const LotDetail& lot, std::int64_t step_count,
                             bool is_shipped) {
  if (!each.is_followed) return;
  const std::vector<const PhysicalJob*>& jobs = each.state.jobs;
  auto history = find_wafer_history(lot, each.name, step_count);
  check_skips(each, history);
  std::erase_if(history, [](const auto& step) { return step.is_skipped() || step.is_void; });
  std::vector<std::string> real;
  std::vector<std::string> shown;
  for (std::size_t n = 0; n < std::max(jobs.size(), history.size()); ++n) {
    if (n < jobs.size())
      real.push_back(fmt::format("{}@{}", jobs[n]->job.step, jobs[n]->job.station));
    if (n >= history.size()) continue;
    std::string tool = history[n].station;
    if (tool == "unknown" && n < jobs.size() && jobs[n]->sent_at < context_.data_lost_at &&
        floor_.tool(jobs[n]->job.station).may_lack_records) {
      context_.exempt("history", "neither the plant nor the tool has a record", each.name);
      tool = jobs[n]->job.station;
    }
    shown.push_back(fmt::format("{}@{}", history[n].step, tool));
  }
  if (real != shown) {
    return context_.fail("history", "wafer {} had the steps [{}], but lot {} shows [{}]", each.name,
                         fmt::join(real, " "), lot.lot, fmt::join(shown, " "));
  }
  for (std::size_t n = 0; n < jobs.size(); ++n) {
    if (history[n].key == jobs[n]->job.key) each.recorded_jobs.insert(jobs[n]);
    check_step_details(context_, each, *jobs[n], history[n]);
    process_.check_record(each, n, history[n], is_shipped);
  }
  context_.count("wafers checked");
}

void WaferJudge::check_histories(const std::vector<LotDetail>& lots) {
  std::set<std::string> listed;
  for (const LotDetail& lot : lots) {
    const auto check = [&](const std::string& name, std::int64_t step_count, bool is_shipped) {
      if (!listed.insert(name).second) context_.fail("history", "wafer {} is in two lots", name);
      TrackedWafer& each = wafer(name);
      check_steps(each, lot, step_count, is_shipped);
      if (!is_shipped || !each.is_followed) return;
      if (each.position.routes.empty()) assume_route(each, lot.product);
      follow_change_to_exit(each);
      go_to(each, step_out(each.route), "the exit in lot " + lot.lot);
      process_.check_shipment(each, observed_model_);
    };
    for (const LotDetail::Scrap& scrap : lot.scraps) {
      // The scrap itself records the step during which it happened. If the wafer broke before the
      // job started, its last job may be an earlier pass of that step, which has its own record.
      std::vector<const PhysicalJob*>& jobs = wafer(scrap.wafer).state.jobs;
      const auto history = find_wafer_history(lot, scrap.wafer, scrap.history_size);
      if (!jobs.empty() && jobs.back()->job.step == scrap.step &&
          jobs.back()->job.station == scrap.station &&
          std::ranges::count(history, jobs.back()->job.key, &LotDetail::Step::key) == 0)
        jobs.pop_back();
      check(scrap.wafer, scrap.history_size, false);
    }
    for (const LotDetail::Slot& slot : lot.wafer_slots)
      check(slot.wafer, std::ssize(lot.history), lot.state == "finished" || lot.awaits_shipment);
  }
  for (const auto& [name, each] : wafers_) {
    if (each.state.jobs.empty() || !each.is_followed || listed.contains(name)) continue;
    if (!each.may_be_scrapped) context_.fail("history", "wafer {} is in no lot", name);
    context_.exempt("history", "release 0.2 does not record scrapped wafers", name);
  }
}

}  // namespace cohort::plant_sim
