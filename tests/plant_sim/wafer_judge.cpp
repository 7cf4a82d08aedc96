#include "tests/plant_sim/wafer_judge.h"

#include "platform/base/feature_table.h"

namespace cohort::plant_sim {

using services::scheduling::LotDetail;

std::ptrdiff_t WaferJudge::Wafer::run_count(std::uint16_t step) const {
  return std::ranges::count(steps, step, [](const PhysicalJob* job) { return job->job.step; });
}

WaferJudge::Wafer& WaferJudge::wafer(const std::string& name) {
  const auto [entry, is_new] = wafers_.try_emplace(name);
  Wafer& each = entry->second;
  if (!is_new) return each;
  each.changed_at = context_.now();
  each.position.last.lot = name.substr(0, name.rfind('.'));
  for (const auto& [id, start] : start_steps_) {
    if (start.lot != each.position.last.lot) continue;
    each.position.requests[id] = {start};
    each.first_step = std::max(each.first_step, start.step);
  }
  return each;
}

void WaferJudge::observe_route(Wafer& each, const stations::Route& route) {
  std::vector<stations::Route>& routes = each.position.routes;
  if (!routes.empty() && routes.back().step_rules == route.step_rules) return;
  routes.push_back(route);
  if (routes.size() == 1) return;
  each.has_route_changed = true;
  each.changed_at = context_.now();
  each.dedications.forget_all();
  if (each.is_recovering) each.is_followed = false;
}

PlantTime WaferJudge::go_to(const std::string& name, std::uint16_t step, const std::string& place) {
  Wafer& each = wafer(name);
  RoutePosition& position = each.position;
  NextSteps next = position.next_steps();
  std::set<std::uint16_t> valid;
  for (const RoutePath& path : next.paths) valid.insert(path.step);
  std::erase_if(next.paths, [=](const RoutePath& path) { return path.step != step; });
  if (next.paths.empty()) {
    context_.fail("route", "wafer {} reaches step {} at {}, but needs step {}", name, step, place,
                  fmt::join(valid, " or "));
    return 0;
  }
  const std::uint16_t last = position.last.step;
  const bool may_be_at_limit =
      each.has_route_changed || each.has_extra_reworks ||
      each.run_count(last) > position.routes.back().rule_at(last).rework.max_reworks;
  if (!may_be_at_limit || each.steps.empty() || each.held_at < each.steps.back()->sent_at)
    std::erase_if(next.paths, std::mem_fn(&RoutePath::omits_rework));
  if (next.paths.empty()) {
    context_.fail(
        "rework",
        "wafer {} failed inspection step {}, but was neither reworked nor held at the limit", name,
        last);
    return 0;
  }
  const RoutePath path = std::ranges::min(
      next.paths, {}, [](const RoutePath& candidate) { return candidate.requests.size(); });
  if (path.requests.empty() && step <= last) context_.count("wafers reworked by rule");
  for (const std::uint64_t id : path.requests) position.requests.erase(id);
  position.open_step = step;
  const std::uint16_t min_step = std::ranges::min(next.paths, {}, &RoutePath::min_step).min_step;
  std::erase_if(each.timers, [&](const QueueTimer& timer) {
    return path.is_redirected || timer.limit.from_step >= min_step ||
           next.skipped.contains(timer.limit.to_step);
  });
  for (const std::uint16_t skipped : next.skipped)
    each.dedications.on_step(position.routes.back(), skipped, "");
  position.routes.erase(position.routes.begin(), position.routes.end() - 1);
  return std::ranges::min(next.paths, {}, &RoutePath::wait_ms).wait_ms;
}

void WaferJudge::check_rules(const std::string& name, const stations::Job& job,
                             const stations::Route& route, PlantTime wait_ms) {
  const Wafer& each = wafer(name);
  if (wait_ms > 0 && !each.steps.empty()) {
    context_.count("timed waits checked");
    const Duration until = each.steps.back()->ended_at + true_duration(wait_ms);
    if (context_.now() + kClockTolerance < until) {
      context_.fail("timed-wait", "wafer {} starts step {}, but must wait until {} ms", name,
                    job.step, to_millis(until));
    }
  }
  if (const std::string tool = each.dedications.tool_for(job.step); !tool.empty()) {
    context_.count("dedications checked");
    if (tool != job.station && !each.dedications.is_requested(job.step, job.station)) {
      context_.fail("dedication", "{} starts step {} of wafer {}, which is dedicated to {}",
                    job.station, job.step, name, tool);
    }
  }
  if (route.rule_at(job.step).rework.to_step == 0 || each.has_route_changed) return;
  int max_returns = 0;  // Enclosing loops also repeat the step.
  for (const auto& [inspection, rule] : route.step_rules) {
    if (rule.rework.to_step <= job.step && job.step <= inspection)
      max_returns += rule.rework.max_reworks;
  }
  if (each.run_count(job.step) <= max_returns) return;
  context_.fail("rework", "wafer {} returns to step {} more than {} times", name, job.step,
                max_returns);
}

void WaferJudge::on_start(const PhysicalJob& job, const dispatch::Book& book) {
  if (observed_model_ != book.model) observe(book);
  if (job.is_move()) check_port(job, book);
  for (const Carrier& carrier : job.carriers) {
    for (const std::string& name : carrier.wafers) {
      Wafer& each = wafer(name);
      if (!carrier.route.steps.empty()) observe_route(each, carrier.route);
      if (!each.is_followed) continue;
      if (each.running != nullptr) {
        context_.fail("location", "{} starts with wafer {}, which is still in {}", job.job.station,
                      name, each.running->job.station);
      }
      if (!each.area.empty() && each.area != carrier.area) {
        context_.fail("location", "wafer {} is in {}, but the book has it in {}", name, each.area,
                      carrier.area);
      }
      each.running = &job;
      each.route_length = carrier.route.steps.size();
      check_held(name);
      if (!job.is_move()) start_step(name, job, carrier.route);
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

void WaferJudge::start_step(const std::string& name, const PhysicalJob& job,
                            const stations::Route& route) {
  Wafer& each = wafer(name);
  const std::uint16_t step = job.job.step;
  check_rules(name, job.job, route, go_to(name, step, job.job.station));
  each.is_recovering = each.is_late = false;
  for (const QueueTimer& timer : each.timers) {
    const bool is_late = context_.now() > timer.deadline + kClockTolerance;
    if (!is_late || timer.limit.to_step != step) continue;
    if (contains(route.queue_limits, timer.limit)) each.exceeded = timer;
    if (contains(route.counted_limits, timer.limit)) each.is_late = true;
  }
  std::erase_if(each.timers, [&](const QueueTimer& timer) { return timer.limit.to_step == step; });
}

void WaferJudge::check_held(const std::string& name) {
  const auto exceeded = std::exchange(wafer(name).exceeded, std::nullopt);
  if (!exceeded || wafer(name).held_at >= exceeded->started_at) return;
  context_.fail("queue-time", "wafer {} started step {} after its deadline ({} ms) without a hold",
                name, exceeded->limit.to_step, to_millis(exceeded->deadline));
}

void WaferJudge::on_end(const PhysicalJob& job) {
  const bool completed = job.state == stations::JobState::kCompleted;
  if (completed && !job.job.to_port.empty() && job.sent_at > data_lost_at_)
    ports_[job.job.lots.front()] = job.job.to_port;
  for (std::size_t carrier = 0; carrier < job.carriers.size(); ++carrier) {
    if (completed && !job.is_move()) context_.count("lot steps");
    for (const std::string& name : job.carriers[carrier].wafers) {
      Wafer& each = wafer(name);
      const bool was_running = each.running == &job;
      if (was_running) each.running = nullptr;
      if (job.is_move() && was_running) each.area = completed ? job.job.to : job.job.from;
      if (!job.is_move() && completed) complete_step(each, job, carrier);
    }
  }
}

void WaferJudge::complete_step(Wafer& each, const PhysicalJob& job, std::size_t carrier) {
  const std::string& lot = job.carriers[carrier].lot;
  const stations::Route& route = job.carriers[carrier].route;
  each.steps.push_back(&job);
  each.position.last = {lot, job.job.pass_of(carrier), job.job.step};
  each.position.open_step = 0;
  if (each.position.routes.size() == 1)
    each.dedications.on_step(route, job.job.step, job.job.station);
  if (each.is_late) counted_violations_.emplace(job.job.key, lot);
  for (const auto* const limits : {&route.queue_limits, &route.counted_limits}) {
    for (const stations::QueueLimit& limit : *limits) {
      if (limit.from_step != job.job.step) continue;
      each.timers.push_back({limit, job.ended_at, job.ended_at + true_duration(limit.limit_ms)});
    }
  }
}

void WaferJudge::record_lot_command(std::uint64_t id, const dispatch::Command& command,
                                    const dispatch::Book& book, const std::string& lot) {
  if (!book.active.contains(lot)) return;
  const dispatch::Lot& before = book.active.at(lot);
  for (const std::string& name : wafer_names(book, before)) {
    Wafer& each = wafer(name);
    each.changed_at = context_.now();
    if (const auto* skip = std::get_if<dispatch::SkipStep>(&command)) {
      each.position.requests[id] = {{lot, before.pass, skip->step}, true};
    } else if (const auto* rework = std::get_if<dispatch::ReworkLot>(&command)) {
      each.position.requests[id] = {{.step = rework->to_step}};
      each.has_extra_reworks = true;
    } else if (const auto* reroute = std::get_if<dispatch::ChangeRoute>(&command)) {
      if (reroute->next_step == 0) continue;
      each.position.requests[id] = {{.step = reroute->next_step}};
      each.timers.clear();
      if (before.route == 0) continue;
      each.has_route_changed = true;
      each.dedications.forget_all();
    } else if (const auto* dedicate = std::get_if<dispatch::DedicateLot>(&command)) {
      const std::uint16_t source = book.route_of(before).rule_at(dedicate->step).same_tool_as;
      each.dedications.on_command(id, *dedicate, before.step <= source);
    } else if (std::holds_alternative<dispatch::MergeLot>(command)) {
      each.has_extra_reworks = true;
      each.dedications.forget_before(before.step);
    } else if (std::holds_alternative<dispatch::ScrapWafers>(command)) {
      each.may_be_scrapped |= !book.rules().has(feature::kGenealogy);
    }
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
  if (const auto* dedicate = std::get_if<dispatch::DedicateLot>(&command)) change(dedicate->lot);
  if (const auto* start = std::get_if<dispatch::ReleaseLots>(&command)) {
    if (start->options.step != 0) start_steps_[id] = {start->lot, 0, start->options.step};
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
  }
  if (const auto* edit = std::get_if<dispatch::ChangeModel>(&command)) {
    // Operators remove carriers from the load ports when stations are reconfigured.
    if (edit->model.stations != book.model.stations ||
        edit->model.families != book.model.families) {
      ports_.clear();
    }
  }
}

void WaferJudge::on_refusal(std::uint64_t id) {
  start_steps_.erase(id);
  for (auto& [name, each] : wafers_) {
    each.position.requests.erase(id);
    each.dedications.on_refusal(id);
  }
}

void WaferJudge::on_confirmation(std::uint64_t id) {
  for (auto& [name, each] : wafers_) each.dedications.on_confirmation(id);
}

void WaferJudge::observe_holds(const dispatch::Book& book) {
  // Hold reasons from the command generator start with '<'.
  const auto is_generated = [](const dispatch::Hold& hold) { return hold.reason.starts_with('<'); };
  for (const auto& [id, lot] : book.active) {
    if (std::ranges::all_of(lot.holds, is_generated)) continue;
    for (const std::string& name : wafer_names(book, lot)) wafer(name).held_at = context_.now();
  }
}

void WaferJudge::observe(const dispatch::Book& book) {
  observe_holds(book);
  for (const auto& [id, lot] : book.active) {
    const stations::Route& route = book.route_of(lot);
    if (std::exchange(observed_routes_[id], route) == route && lot.holds.empty()) continue;
    for (const std::string& name : wafer_names(book, lot)) {
      Wafer& each = wafer(name);
      // The lot may have started just before a model edit.
      const stations::Product* const product = observed_model_.product(lot.product);
      if (each.position.routes.empty() && product != nullptr)
        observe_route(each, observed_model_.route_of(*product));
      observe_route(each, route);
    }
  }
  if (observed_model_ != book.model) observed_model_ = book.model;
}

void WaferJudge::on_data_loss(Duration since) {
  // Records can also be missing if an operator resolves a step while the tool is still offline.
  may_lack_records_ =
      context_.scenario.may_lose_tool_records() || context_.scenario.has_event("tool-offline");
  ports_.clear();
  data_lost_at_ = context_.now();
  for (auto& [name, each] : wafers_) {
    if (each.changed_at >= since) each.is_followed = false;
    each.is_recovering = true;
    // The plant does not read the vehicles' job histories, so operators return carriers to their
    // recorded locations.
    each.area.clear();
    if (each.running != nullptr && each.running->is_move()) each.running = nullptr;
  }
}

void WaferJudge::forget_timers() {
  for (auto& [name, each] : wafers_) {
    each.timers.clear();
    each.exceeded.reset();
  }
}

std::string WaferJudge::area_of(const dispatch::Book& book, const dispatch::Lot& lot) {
  return wafer(wafer_names(book, lot).front()).area;
}

void WaferJudge::check_skips(const std::string& name, std::span<const LotDetail::Step> history) {
  const Wafer& each = wafer(name);
  std::int64_t next = each.first_step;
  for (const LotDetail::Step& step : history) {
    if (step.step > next && !each.has_route_changed)
      context_.fail("history", "wafer {} skipped step {} without a record", name, next);
    if (step.station.empty() == step.skip_reason.empty())
      context_.fail("history", "step {} of wafer {} needs either a tool or a skip reason",
                    step.step, name);
    if (step.station.empty()) context_.count("skipped steps checked");
    next = step.step + 1;
  }
}

void WaferJudge::check_steps(const std::string& name, const LotDetail& lot,
                             std::int64_t step_count) {
  const Wafer& each = wafer(name);
  if (!each.is_followed) return;
  std::vector<std::string> real;
  std::vector<std::string> shown;
  real.reserve(each.steps.size());
  shown.reserve(lot.history.size());
  for (const PhysicalJob* const job : each.steps) {
    real.push_back(fmt::format("{}@{}", job->job.step, job->job.station));
  }
  const auto group = std::ranges::find_if(
      lot.wafer_groups, [&](const auto& candidate) { return contains(candidate.wafers, name); });
  auto history = group == lot.wafer_groups.end() ? lot.history : group->history;
  if (group == lot.wafer_groups.end()) history.resize(static_cast<std::size_t>(step_count));
  check_skips(name, history);
  for (const LotDetail::Step& step : history) {
    if (step.station.empty()) continue;
    const bool is_excused =
        may_lack_records_ && step.station == "unknown" && shown.size() < real.size();
    const std::string& tool = is_excused ? each.steps[shown.size()]->job.station : step.station;
    shown.push_back(fmt::format("{}@{}", step.step, tool));
  }
  if (real != shown) {
    context_.fail("history", "wafer {} had the steps [{}], but lot {} shows [{}]", name,
                  fmt::join(real, " "), lot.lot, fmt::join(shown, " "));
  }
  context_.count("wafers checked");
}

void WaferJudge::check_finished(const std::string& name, const std::string& lot) {
  Wafer& each = wafer(name);
  if (!each.is_followed) return;
  check_held(name);
  go_to(name, static_cast<std::uint16_t>(each.route_length + 1), "the exit in lot " + lot);
}

void WaferJudge::check_violation_count(std::uint64_t reported) {
  if (context_.scenario.may_lose_data()) return;
  if (!counted_violations_.empty()) context_.count("counted limits checked");
  if (reported >= counted_violations_.size()) return;
  context_.fail("queue-time", "{} steps violated a counted limit, but the plant reports {}",
                counted_violations_.size(), reported);
}

void WaferJudge::check_histories(const std::vector<LotDetail>& lots) {
  std::set<std::string> listed;
  for (const LotDetail& lot : lots) {
    const auto check = [&](const std::string& name, std::int64_t step_count) {
      if (!listed.insert(name).second) context_.fail("history", "wafer {} is in two lots", name);
      check_steps(name, lot, step_count);
    };
    for (const LotDetail::Scrap& scrap : lot.scraps) check(scrap.wafer, scrap.history_size);
    for (const LotDetail::Slot& slot : lot.wafer_slots) {
      check(slot.wafer, std::ssize(lot.history));
      if (lot.state == "finished") check_finished(slot.wafer, lot.lot);
    }
  }
  for (const auto& [name, each] : wafers_) {
    if (each.steps.empty() || !each.is_followed || each.may_be_scrapped) continue;
    if (!listed.contains(name)) context_.fail("history", "wafer {} is in no lot", name);
  }
}

}  // namespace cohort::plant_sim
