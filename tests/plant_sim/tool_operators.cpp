#include "tests/plant_sim/tool_operators.h"

#include "services/catalog/causes.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "services/plant_book/rules/track_out.h"

namespace cohort::plant_sim {

namespace {

constexpr Duration kAttemptTimeout = seconds(3);
/// Age from which a track-in is cancelled, because its recorded time would be too early.
constexpr Duration kMaxTrackInAge = millis(1'500);
/// Delay from which a track-out gives the real end of the job.
constexpr Duration kMaxTrackOutDelay = millis(500);
/// Time for which the inspected member may lag behind the one that confirmed a track-in.
constexpr Duration kMaxScreenLag = seconds(3);
constexpr Duration kOutageBeforePaper = seconds(1);
constexpr std::size_t kMaxOldScreens = 30;
constexpr const char* kLateReason = "<entered late>";

}  // namespace

ToolOperators::ToolOperators(Context& context, Floor& floor, Cluster& cluster, Judge& judge,
                             People& people, const Faults& faults)
    : context_(context),
      floor_(floor),
      cluster_(cluster),
      judge_(judge),
      people_(people),
      faults_(faults) {
  people.may_send = [this](const dispatch::Command& command) { return permits(command); };
}

PlantTime ToolOperators::plant_time(Duration at) const {
  return cluster_.state().clock().at(context_.wall_now()) -
         (to_millis(context_.now() - at) * kClockFactor);
}

bool ToolOperators::is_settled(const Lot& lot) const {
  // During an outage, nobody can find out what became of an unanswered command.
  return judge_.commands().is_settled("lot " + lot.id, last_served_at_) &&
         judge_.commands().is_settled("plant model", last_served_at_);
}

void ToolOperators::poll() {
  if (!context_.scenario.has("manual-tools") && !context_.scenario.has("manual-transport")) return;
  if (std::exchange(known_data_loss_, context_.data_lost_at) != context_.data_lost_at)
    on_data_loss();
  const bool is_served = cluster_.live_state() != nullptr;
  if (is_served) last_served_at_ = context_.now();
  if (faults_.is_recovering()) return;
  if (!is_served && context_.now() < last_served_at_ + kOutageBeforePaper) return;
  floor_.install(book().model);
  for (const auto& [name, lot] : book().active)
    is_served ? attend(boxes_[name], lot) : work_in_outage(boxes_[name], lot);
  if (!is_served) return;
  try_stale_screen();
  log_dead_tools();
}

void ToolOperators::attend(Box& box, const Lot& lot) {
  if (box.permission && use_permission(box, lot)) return;
  if (context_.now() < box.idle_until || people_.is_busy_with(dispatch::CommentLot{lot.id, ""}))
    return;
  box.idle_until = context_.now() + random_.duration_ms(0, 400);
  notice_undo(box, lot);
  if (box.wrong_track_out) return undo(box, lot);
  Entry* const entry = find_entry(box, lot);
  if (is_open(lot)) return attend_open_step(box, lot, entry);
  if (lot.order != 0 || lot.question.order != 0 || book().is_done(lot)) return;
  const bool is_in_tool = floor_.is_in_tool(lot.id);
  // After a restore, an operator relies on the screen until the plant asks for the traveler.
  if (entry != nullptr && (entry->is_on_paper || box.is_traveler_open || is_in_tool))
    return enter_late(box, lot, *entry->job);
  if (is_in_tool || try_forbidden_start(lot)) return;
  if (entry == nullptr && try_unscanned_job(box, lot)) return;
  track_in(lot);
}

/// Starts the job of a confirmed track-in. Returns false if the permission has lapsed.
bool ToolOperators::use_permission(Box& box, const Lot& lot) {
  Permission& permission = box.permission.value();
  const bool is_current = permission.position == position_of(lot) && lot.question.order == 0;
  if (is_current && !is_open(lot)) {
    if (!permission.missing_since) permission.missing_since = context_.now();
    if (context_.now() > *permission.missing_since + kMaxScreenLag)
      context_.fail("authorization", "the confirmed track-in of lot {} is not in effect", lot.id);
    return true;
  }
  const Duration requested_at = permission.requested_at;
  box.permission.reset();
  if (!is_current) return false;
  const dispatch::OpenStep& open = book().manual.open_steps.at(lot.id);
  if (open.started_ms < plant_time(context_.now() - kMaxTrackInAge) || makes("cancel-track-in"))
    return false;
  start_job(box, book(), lot, open.station, requested_at);
  return true;
}

void ToolOperators::start_job(Box& box, const dispatch::Book& screen, const Lot& lot,
                              const std::string& station, Duration requested_at) {
  const std::vector<std::string> listed = wafer_names(book(), lot);
  if (box.may_be_sorted) box.wafers = listed;
  box.may_be_sorted = !is_settled(lot);
  if (box.wafers != listed)
    context_.fail("location", "the box of lot {} has other wafers than the book lists", lot.id);
  PhysicalJob& job = floor_.start_by_hand(screen, lot, station, requested_at);
  box.traveler.push_back({&job, lot.order == 0, random_.chance(0.25)});
  if (makes("late-track-out"))
    box.traveler.back().track_out_delay = random_.duration_ms(1'000, 15'000);
}

void ToolOperators::attend_open_step(Box& box, const Lot& lot, Entry* entry) {
  const dispatch::OpenStep& open = book().manual.open_steps.at(lot.id);
  const bool is_unresolved = lot.order == 0;
  if (entry == nullptr || entry->job->job.station != open.station) {
    if (is_unresolved) return;
    if (!open.ended_ms) return abort(lot, true);
    return track_out(box, lot, floor_.find_job(cluster_.state().key_of(lot.order)));
  }
  PhysicalJob& job = *entry->job;
  if (job.state == stations::JobState::kRunning) return try_early_track_out(box, lot, job);
  if (job.state == stations::JobState::kAborted) return is_unresolved ? void() : abort(lot, false);
  if (is_unresolved && entry->leaves_to_engineer) return;
  if (context_.now() >= job.ended_at + entry->track_out_delay) track_out(box, lot, &job);
}

// ---- Track-in

std::vector<const dispatch::BookStation*> ToolOperators::free_tools(const Lot& lot) {
  std::vector<const dispatch::BookStation*> tools;
  for (const std::size_t index : book().stations.of_family(book().recipe_of(lot).family)) {
    const dispatch::BookStation& tool = book().stations[index];
    if (!needs_track_in(book(), tool) || tool.order != 0) continue;
    if (tool.paused_until_ms > plant_time(context_.now())) continue;
    if (tool.is_manual && (floor_.tool(tool.name).is_failed || floor_.is_busy(tool.name))) continue;
    tools.push_back(&tool);
  }
  return tools;
}

bool ToolOperators::is_allowed(const dispatch::BookStation& tool, const Lot& lot) const {
  return is_plainly_valid(book(), tool, lot) || check_track_in(book(), tool, lot).has_value();
}

ToolOperators::Lots ToolOperators::choose_batch(const dispatch::BookStation& tool,
                                                const Lot& first) {
  const stations::Recipe& recipe = book().recipe_of(first);
  std::size_t capacity =
      recipe.max_batch_lots != 0 ? recipe.max_batch_lots : book().family_of(tool).lots_most;
  if (tool.ports.count != 0) capacity = std::min<std::size_t>(capacity, tool.ports.count);
  const auto spec_of = [this](const Lot& lot) -> const stations::StepSpec& {
    return book().route_of(lot).spec_at(lot.step);
  };
  Lots lots = {&first};
  if (!tool.is_manual && !spec_of(first).measures.empty()) return lots;
  for (const auto& [name, lot] : book().active) {
    if (lots.size() >= capacity || &lot == &first || lot.state != dispatch::LotState::kWaiting)
      continue;
    if (&book().recipe_of(lot) != &recipe || spec_of(lot).mask != spec_of(first).mask) continue;
    if (!tool.is_manual && (lot.step != first.step || !spec_of(lot).measures.empty())) continue;
    const Box& box = boxes_[name];
    if (box.permission || box.wrong_track_out || is_ahead(box, lot) || floor_.is_in_tool(name))
      continue;
    if (people_.is_busy_with(dispatch::CommentLot{name, ""}) || !is_allowed(tool, lot)) continue;
    if (lot.product == first.product || recipe.mixes_products || random_.chance(0.2))
      lots.push_back(&lot);
  }
  // A refused batch must not be chosen again and again.
  if (random_.chance(0.2)) lots.resize(1);
  return lots;
}

dispatch::TrackIn ToolOperators::make_track_in(const dispatch::BookStation& tool,
                                               const Lots& lots) {
  const Lot& first = *lots.front();
  dispatch::TrackIn command{.lot = first.id, .station = tool.name, .is_traveler_checked = true};
  const auto append = [](std::string& list, const auto& item) {
    list += fmt::format("{}{}", list.empty() ? "" : "\n", item);
  };
  std::map<std::string, std::string> batches;
  int port = 0;
  for (const Lot* const lot : lots) {
    if (lot != &first) append(command.more_lots, lot->id);
    append(command.steps, lot->step);
    append(command.passes, lot->pass);
    if (!tool.is_manual && tool.ports.count != 0) append(command.ports, ++port);
    batches.merge(batches_for(book(), *lot));
    command.is_traveler_checked &= boxes_[lot->id].is_traveler_open;
  }
  for (const auto& [material, id] : batches) append(command.materials, material + "=" + id);
  if (random_.chance(0.5)) command.mask = book().route_of(first).spec_at(first.step).mask;
  return command;
}

void ToolOperators::track_in(const Lot& lot) {
  if (lot.state != dispatch::LotState::kWaiting) return;
  std::vector<const dispatch::BookStation*> tools = free_tools(lot);
  std::erase_if(tools, [&](const auto* tool) { return !is_allowed(*tool, lot); });
  if (tools.empty()) return;
  const dispatch::BookStation& tool = *random_.pick(tools);
  const Lots lots = choose_batch(tool, lot);
  const dispatch::TrackIn command = make_track_in(tool, lots);
  if (lots.size() == 1 && try_wrong_track_in(lot, command)) return;
  send_track_in(command, lots);
  if (tool.is_manual) try_second_track_in(lots, command);
}

void ToolOperators::send_track_in(const dispatch::TrackIn& command, const Lots& lots) {
  std::map<std::string, Permission> permissions;
  for (const Lot* const lot : lots) permissions[lot->id] = {position_of(*lot), context_.now()};
  const auto is_at_other_step = [&](const Lot* lot) { return lot->step != lots.front()->step; };
  const bool mixes_steps = std::ranges::any_of(lots, is_at_other_step);
  send({command}, [=, this](const Result<wire::Message>& answer) {
    const bool asks_for_traveler =
        !answer && answer.error().cause == services::catalog::cause::kTravelerCheckRequired;
    if (asks_for_traveler) context_.count("traveler checks");
    const stations::Station* const tool = book().model.station(command.station);
    const bool is_manual = tool != nullptr && tool->is_manual;
    for (const auto& [lot, permission] : permissions) {
      Box& box = boxes_[lot];
      if (answer || asks_for_traveler) box.is_traveler_open = asks_for_traveler;
      if (answer && is_manual) box.permission = permission;
    }
    if (!answer) return;
    if (mixes_steps) context_.count("batches of different steps");
    if (!is_manual) context_.count("hand-loaded jobs");
    old_screens_.emplace_back(command, permissions.at(command.lot).position);
  });
}

// ---- Track-out

dispatch::TrackOut ToolOperators::make_track_out(const Lot& lot, PhysicalJob* job) {
  const auto plan = values_to_enter(book(), lot);
  std::vector<Reading> readings = measure(context_.scenario.seed, lot, plan);
  if (job != nullptr && job->is_manual && job->sent_at > context_.data_lost_at &&
      job->sent_at - kClockTolerance <= context_.model_edited_at) {
    // Nobody measures a quantity that an engineer has removed during the step.
    std::erase_if(job->carriers.front().readings, [&plan](const Reading& reading) {
      return std::ranges::none_of(
          plan, [&](const auto& each) { return each.quantity.name == reading.quantity.name; });
    });
  }
  const auto& scraps = lot.genealogy.scraps;
  if (job != nullptr && !scraps.empty() && scraps.back().step == lot.step) {
    for (Carrier& carrier : job->carriers) {
      if (carrier.lot != lot.id || carrier.wafers.size() <= lot.wafers.size()) continue;
      // The remaining wafers stand in for those that broke during the step.
      copy_values(carrier.readings, readings);
      carrier.readings = readings;
    }
  }
  // The traveler has the values of the original pass, unless a restore has changed the plan.
  if (job != nullptr && job->is_manual) {
    const std::vector<Reading>& noted = job->carriers.front().readings;
    if (std::ranges::equal(noted, readings, {}, &Reading::quantity, &Reading::quantity) &&
        job->carriers.front().wafers == wafer_names(book(), lot))
      readings = noted;
  }
  return {lot.id, lot.step, lot.pass, format_readings(readings)};
}

/// Reports a completed job. `job` is null if a restore has left a tool's result without its job.
void ToolOperators::track_out(Box& box, const Lot& lot, PhysicalJob* job) {
  dispatch::TrackOut command = make_track_out(lot, job);
  std::optional<PlantTime> end_ms;
  if (job != nullptr && job->is_manual) {
    end_ms = std::max(plant_time(job->ended_at), book().manual.open_steps.at(lot.id).started_ms);
    if (lot.order == 0 || context_.now() > job->ended_at + kMaxTrackOutDelay) {
      command.at_ms = end_ms;
      command.reason = kLateReason;
    }
    command.resolves = lot.order == 0 && lot.serial % 2 == 0 && context_.scenario.has("edition") &&
                       !context_.scenario.has("two-person");
    if (try_typo(box, lot, *job, command)) return;
  }
  const OnAnswer on_answer = [=, this, position = position_of(lot)](const auto& answer) {
    if (!answer) return;
    if (job != nullptr) note_record(*job, command.at_ms.has_value());
    old_screens_.emplace_back(command, position);
  };
  send({command}, on_answer, end_ms);
  if (makes("double-scan")) send({command}, on_answer, end_ms);
}

/// Links a job to the record of its confirmed track-out.
void ToolOperators::note_record(PhysicalJob& job, bool has_end_time) {
  if (!job.is_manual) {
    job.awaits_entry = false;
    context_.count("values typed at connected tools");
    return;
  }
  const Lot* const lot = book().lot(job.job.lots.front());
  if (lot == nullptr) return;
  std::uint64_t run = 0;
  PlantTime end_ms = 0;
  const auto point = book().manual.undo_points.find(lot->id);
  if (point != book().manual.undo_points.end() && point->second.step == job.job.step) {
    run = point->second.run;
    end_ms = point->second.open_step.ended_ms.value_or(0);
  }
  for (const dispatch::StepRecord& record : lot->history) {
    if (record.step != job.job.step || record.pass != job.job.pass_of(0)) continue;
    run = record.order;
    end_ms = record.completed_ms;
  }
  if (run == 0 || job.sent_at < context_.data_lost_at) return;
  job.job.key = cluster_.state().key_of(run);
  job.run_id = run;
  job.awaits_entry = false;
  // Queue times run from the track-out, which a failover can delay after the operator has sent it.
  const Duration delay = true_duration(end_ms - plant_time(job.ended_at));
  if (has_end_time || delay < kClockTolerance / 2) return;
  context_.exempt("queue-time", "a fault delayed a prompt track-out", job.job.key);
  job.ended_at += delay;
}

void ToolOperators::abort(const Lot& lot, bool is_not_started) {
  send({dispatch::AbortStep{lot.id, lot.step, lot.pass, is_not_started, "<operator>"}});
}

void ToolOperators::log_dead_tools() {
  for (const dispatch::BookStation& tool : book().stations) {
    if (!tool.is_manual || tool.decided || !floor_.tool(tool.name).awaits_technician) continue;
    people_.send(
        {dispatch::SetStation{tool.name, dispatch::EquipmentState::kUnscheduledDown, "<dead>"}},
        {random_.between<std::uint64_t>(0, 999'999), "dead tool"});
  }
}

// ---- Terminals

void ToolOperators::send(GeneratedCommand generated, OnAnswer on_answer,
                         std::optional<PlantTime> real_end_ms) {
  const std::uint64_t id = judge_.on_command(generated);
  context_.trace("command {} (operator): {} {}", id, format_command(generated.command),
                 generated.mistake);
  attempt(std::make_shared<Request>(Request{id, std::move(generated.command), std::move(on_answer),
                                            context_.now(), real_end_ms}));
}

void ToolOperators::attempt(const std::shared_ptr<Request>& request) {
  if (request->is_answered) return;
  if (faults_.is_recovering() || request->sent_at < context_.data_lost_at)
    return finish(*request, make_error(Errc::kTimedOut, "given up after a data loss"));
  const int number = ++request->attempt;
  auto* const out = std::get_if<dispatch::TrackOut>(&request->command);
  if (number > 1 && out != nullptr && request->real_end_ms) {
    out->at_ms = request->real_end_ms;
    out->reason = kLateReason;
  }
  if (number == 2) context_.count("repeated requests");
  context_.after(kAttemptTimeout, [=, this] { attempt(request); });
  Program* const terminal = people_.terminal(random_);
  if (terminal == nullptr) return;
  auto reply = scheduling::command(*terminal->process, request->command, people_.engineer(),
                                   static_cast<std::int64_t>(request->id));
  terminal->scheduler.spawn(
      when_done(std::move(reply), [=, this](const Result<wire::Message>& answer) {
        // An outage says nothing about the earlier attempts.
        const bool is_final = answer || is_decision(answer.error()) ||
                              (request->attempt == 1 && is_refusal(answer.error()));
        if (is_final && !request->is_answered) finish(*request, answer);
      }));
}

void ToolOperators::finish(Request& request, const Result<wire::Message>& answer) {
  request.is_answered = true;
  judge_.on_answer(request.id, answer);
  if (answer) {
    const wire::Message message = scheduling::message_of(request.command);
    context_.count(
        fmt::format("command {}{}", message.text("command"), message.has("at_ms") ? " --at" : ""));
  }
  if (request.on_answer && !faults_.is_recovering()) request.on_answer(answer);
  if (old_screens_.size() > kMaxOldScreens) old_screens_.pop_front();
}

}  // namespace cohort::plant_sim
