#include "tests/plant_sim/wafer_judge.h"

namespace cohort::plant_sim {

using services::scheduling::LotDetail;

bool WaferJudge::Wafer::go_to(std::uint16_t step) {
  if (step == next_step) return true;
  const auto request =
      std::ranges::find_if(requested_steps, [&](const auto& each) { return each.second == step; });
  if (request == requested_steps.end()) return false;
  requested_steps.erase(request);
  next_step = step;
  timers.clear();
  return true;
}

WaferJudge::Wafer& WaferJudge::wafer(const std::string& name) {
  const auto [entry, is_new] = wafers_.try_emplace(name);
  if (is_new) entry->second.changed_at = context_.now();
  return entry->second;
}

void WaferJudge::on_start(const PhysicalJob& job, const dispatch::Book& book) {
  if (job.is_move()) check_port(job, book);
  for (const Carrier& carrier : job.carriers) {
    for (const std::string& name : carrier.wafers) {
      Wafer& each = wafer(name);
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
  if (!each.go_to(step)) {
    context_.fail("route", "{} starts step {} of wafer {}, which needs step {}", job.job.station,
                  step, name, each.next_step);
  }
  for (const QueueTimer& timer : each.timers) {
    const bool is_late = context_.now() > timer.deadline + kClockTolerance;
    const bool applies = timer.limit.to_step == step && contains(route.queue_limits, timer.limit);
    if (applies && is_late) each.exceeded = timer;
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
  for (const Carrier& carrier : job.carriers) {
    if (completed && !job.is_move()) context_.count("lot steps");
    for (const std::string& name : carrier.wafers) {
      Wafer& each = wafer(name);
      const bool was_running = each.running == &job;
      if (was_running) each.running = nullptr;
      if (job.is_move() && was_running) each.area = completed ? job.job.to : job.job.from;
      if (job.is_move() || !completed) continue;
      each.steps.push_back(&job);
      each.next_step = job.job.step + 1;
      for (const stations::QueueLimit& limit : carrier.route.queue_limits) {
        if (limit.from_step != job.job.step) continue;
        each.timers.push_back({limit, job.ended_at, job.ended_at + true_duration(limit.limit_ms)});
      }
    }
  }
}

void WaferJudge::on_command(std::uint64_t id, const dispatch::Command& command,
                            const dispatch::Book& book) {
  observe(book);
  const auto change = [&](const std::string& lot, std::uint16_t next_step = 0) {
    if (!book.active.contains(lot)) return;
    for (const std::string& name : wafer_names(book, book.active.at(lot))) {
      Wafer& each = wafer(name);
      each.changed_at = context_.now();
      each.may_be_scrapped |= book.level < dispatch::kLevelOfGenealogy &&
                              std::holds_alternative<dispatch::ScrapWafers>(command);
      if (next_step == 0) continue;
      each.requested_steps.emplace(id, next_step);
      if (std::holds_alternative<dispatch::ChangeRoute>(command)) each.timers.clear();
    }
  };
  if (const auto* split = std::get_if<dispatch::SplitLot>(&command)) change(split->lot);
  if (const auto* scrap = std::get_if<dispatch::ScrapWafers>(&command)) change(scrap->lot);
  if (const auto* to = std::get_if<dispatch::ReworkLot>(&command)) change(to->lot, to->to_step);
  if (const auto* to = std::get_if<dispatch::ChangeRoute>(&command)) change(to->lot, to->next_step);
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
  for (auto& [name, each] : wafers_) each.requested_steps.erase(id);
}

void WaferJudge::observe(const dispatch::Book& book) {
  for (const auto& [id, lot] : book.active) {
    // Hold reasons from the command generator start with '<'.
    const bool is_held = std::ranges::any_of(
        lot.holds, [](const dispatch::Hold& hold) { return !hold.reason.starts_with('<'); });
    if (!observed_lots_.insert(id).second && !is_held) continue;
    for (const std::string& name : wafer_names(book, lot)) {
      Wafer& each = wafer(name);
      if (is_held) each.held_at = context_.now();
    }
  }
}

void WaferJudge::on_data_loss(Duration since) {
  // Records can also be missing if an operator resolves a step while the tool is still offline.
  may_lack_records_ =
      context_.scenario.may_lose_tool_records() || context_.scenario.has_event("tool-offline");
  ports_.clear();
  data_lost_at_ = context_.now();
  for (auto& [name, each] : wafers_) {
    if (each.changed_at >= since) each.is_followed = false;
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
  for (const LotDetail::Step& step :
       group == lot.wafer_groups.end() ? lot.history : group->history) {
    const bool is_excused =
        may_lack_records_ && step.station == "unknown" && shown.size() < real.size();
    const std::string& tool = is_excused ? each.steps[shown.size()]->job.station : step.station;
    shown.push_back(fmt::format("{}@{}", step.step, tool));
  }
  if (group == lot.wafer_groups.end()) shown.resize(static_cast<std::size_t>(step_count));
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
  const auto step_out = static_cast<std::uint16_t>(each.route_length + 1);
  if (!each.go_to(step_out)) {
    context_.fail("route", "lot {} is finished, but wafer {} needs step {}", lot, name,
                  each.next_step);
  }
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
