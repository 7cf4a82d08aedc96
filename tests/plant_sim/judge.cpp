#include "tests/plant_sim/judge.h"

#include "services/plant_book/state/stockers.h"

namespace cohort::plant_sim {

namespace {
constexpr Duration kMaxStockerLag = seconds(60);
/// Time within which a command or a fault at a station has taken effect.
constexpr Duration kExcuseTime = seconds(60);
/// Returns true if the tool lost its job records, and had no further job before `restarted_at`.
bool had_no_records(Floor& floor, const std::string& station, Duration restarted_at) {
  return std::ranges::any_of(floor.tool(station).erased_at, [&](Duration erased_at) {
    return std::ranges::none_of(floor.jobs(), [&](const PhysicalJob& job) {
      return job.job.station == station && job.sent_at > erased_at && job.sent_at < restarted_at;
    });
  });
}

/// Adds the options that a plant with a file of release 0.3 does not require.
void add_implied_options(dispatch::Command& command) {
  if (auto* rework = std::get_if<dispatch::ReworkLot>(&command))
    rework->bypasses_rework_route = true;
  if (auto* route = std::get_if<dispatch::ChangeRoute>(&command)) route->lifts_restrictions = true;
  if (auto* model = std::get_if<dispatch::ChangeModel>(&command)) model->lifts_restrictions = true;
}

}  // namespace

Judge::Judge(Context& context, Floor& floor, Cluster& cluster)
    : context_(context),
      floor_(floor),
      cluster_(cluster),
      wafers_(context, floor),
      commands_(context) {
  floor.on_request = [this](const PhysicalJob& job) { tools_.on_request(job, cluster_.book()); };
  floor.on_start = [this](const PhysicalJob& job) {
    wafers_.on_start(job, cluster_.book());
    commands_.on_start(job);
    histories_.on_start(job, cluster_.book());
    tools_.on_start(job, cluster_.book());
  };
  floor.on_end = [this](const PhysicalJob& job) { wafers_.on_end(job); };
}

void Judge::excuse(const std::string& station) {
  excuses_[station] = {context_.now() + kExcuseTime, cluster_.book().counters.orders_created};
}

std::uint64_t Judge::on_command(const GeneratedCommand& sent) {
  GeneratedCommand generated = sent;
  if (context_.scenario.has("release3-file")) add_implied_options(generated.command);
  const dispatch::Command& command = generated.command;
  const dispatch::Book& book = cluster_.book();
  check_questions(book);
  check_log_record(command);
  if (const auto* set = std::get_if<dispatch::SetStation>(&command)) excuse(set->station);
  if (const auto* set = std::get_if<dispatch::SetVehicleLevel>(&command)) excuse(set->vehicle);
  if (const auto* resolve = std::get_if<dispatch::ResolveLot>(&command))
    resolved_orders_.insert(book.active.at(resolve->lot).question.order);
  const auto* const abort = std::get_if<dispatch::AbortStep>(&command);
  if (abort != nullptr && !abort->is_not_started) {
    doubted_steps_.emplace(abort->lot, abort->step);
    const dispatch::Lot* const lot = book.lot(abort->lot);
    const auto job = book.orders.find(lot == nullptr ? 0 : lot->order);
    // A connected tool aborts the whole batch.
    if (job != book.orders.end() && !job->second.track_in.awaits_track_out) {
      for (const std::string& id : job->second.lots) doubted_steps_.emplace(id, abort->step);
    }
  }
  if (const auto* undo = std::get_if<dispatch::UndoTrackOut>(&command))
    doubted_steps_.emplace(undo->lot, undo->step);
  const auto* const withdraw = std::get_if<dispatch::WithdrawMove>(&command);
  if (withdraw != nullptr && withdraw->by_force && book.orders.contains(withdraw->order)) {
    excuse(book.orders.at(withdraw->order).station);
  }
  const std::uint64_t id = commands_.on_command(generated, book);
  pending_.emplace(id, sent);  // An approval is for the command as it was sent.
  reroutes_.on_command(id, command, book);
  authorizations_.on_command(id, generated, book);
  wafers_.on_command(id, command, book);
  tools_.on_command(id, command, book);
  histories_.on_command(id, command, book);
  return id;
}

void Judge::on_answer(std::uint64_t id, const Result<wire::Message>& answer) {
  const auto command = pending_.extract(id);
  if (answer && !command.empty()) {
    const GeneratedCommand& generated = command.mapped();
    approvals_.on_confirmation(generated.command);
    if (const auto* const wip = std::get_if<dispatch::ImportLots>(&generated.command))
      wafers_.on_import(*wip, cluster_.book());
  }
  if (!command.empty()) authorizations_.on_answer(id, command.mapped(), answer, cluster_.book());
  wafers_.on_answer(id, answer.has_value());
  histories_.on_answer(id, answer.has_value());
  if (!answer && is_refusal(answer.error())) {
    wafers_.on_refusal(id);
    tools_.on_refusal(id);
    reroutes_.on_refusal(id, answer.error());
  }
  if (!commands_.on_answer(id, answer)) return;
  wafers_.on_confirmation(id);
  tools_.on_confirmation(id, cluster_.book());
}

void Judge::on_data_loss(Duration since) {
  context_.data_lost_at = context_.data_losses.emplace_back(context_.now());
  context_.data_lost_since = since;
  lost_jobs_.clear();
  unverified_since_.clear();
  question_restarts_.clear();
  expected_alarms_.clear();
  shelved_.clear();
  commands_.on_data_loss();
  tools_.on_data_loss();
  histories_.on_data_loss();
  reroutes_.on_data_loss();
  authorizations_.on_data_loss();
  wafers_.observe(cluster_.book());
  wafers_.on_data_loss(since);
}

void Judge::expect_file_alarm() {
  constexpr Duration kRestartAndPoll = seconds(7);
  expect_alarm("plant.file");
  model_at_file_edit_ = cluster_.book().model;
  file_alarm_due_at_ = context_.now() + kRestartAndPoll;
}

void Judge::on_alarms(const services::alarms::Alarms& alarms, Duration asked_at) {
  end_expired_shelves();
  for (const services::alarms::AlarmRow& row : alarms.alarms) {
    expected_alarms_.erase(row.alarm);
    if (row.alarm == "plant.restored") lost_jobs_.clear();
    const auto shelved = shelved_.find(row.alarm);
    if (shelved == shelved_.end() || asked_at < shelved->second.since + seconds(1)) continue;
    if (row.active && !row.shelved_until)
      context_.fail("alarm", "{} is no longer shelved", row.alarm);
  }
}

void Judge::observe_change() {
  const scheduling::SchedulingState* const state = cluster_.live_state();
  if (!state || std::exchange(observed_position_, state->position()) == state->position()) return;
  const dispatch::Book& book = state->book().book();
  floor_.fetch_materials(book);
  if (context_.scenario.has("upgrade") && book.level < context_.options.level)
    context_.upgraded_at = context_.now() + kClockTolerance;
  for (auto& [station, excuse] : excuses_) {
    if (context_.now() < excuse.until)
      excuse.last_order = std::max(excuse.last_order, book.counters.orders_created);
  }
  if (context_.now() < file_alarm_due_at_ && book.model != model_at_file_edit_ &&
      expected_alarms_.erase("plant.file") > 0) {
    context_.exempt("alarm", "a model change replaced the differing file at once", "plant.file");
  }
  if (std::exchange(life_, book.recovery.life) != book.recovery.life)
    restarted_at_ = context_.now();
  std::erase_if(unverified_since_,
                [&](const auto& entry) { return !book.recovery.unverified.contains(entry.first); });
  for (const std::string& lot : book.recovery.unverified)
    unverified_since_.try_emplace(lot, restarted_at_);
  for (const auto& [name, tool] : book.recovery.tools) {
    if (tool.check != dispatch::ToolCheck::kRecordsMissing) continue;
    floor_.install(book.model);
    if (!floor_.tool(name).is_reachable) unread_tools_.insert(name);
  }
  wafers_.observe_model(book);
  wafers_.observe_holds(book);
  reroutes_.observe(book);
  authorizations_.observe(book);
  orders_.observe(book);
  figures_.observe(book);
  tools_.observe_orders(book);
}

void Judge::check(bool is_calm) {
  const scheduling::SchedulingState* const state = cluster_.live_state();
  if (state == nullptr ||
      std::exchange(checked_position_, state->position()) == state->position()) {
    return;
  }
  const dispatch::Book& book = state->book().book();
  check_storage();
  check_questions(book);
  wafers_.observe(book);
  tools_.observe(book);
  commands_.check(book);
  approvals_.check(book);
  evidence_.check_links(book);
  if (!is_calm) return;
  const std::set<std::string> differences = stocker_differences(book);
  std::erase_if(differing_since_,
                [&](const auto& entry) { return !differences.contains(entry.first); });
  for (const std::string& difference : differences) {
    const Duration since = differing_since_.try_emplace(difference, context_.now()).first->second;
    if (context_.now() - since > kMaxStockerLag) context_.fail("stocker", "{}", difference);
  }
}

void Judge::check_storage() {
  const scheduling::SchedulingState* const state = cluster_.live_state();
  if (state == nullptr) return;
  const auto copy = dispatch::PlantBook::decode(state->book().encode());
  if (!copy) return context_.fail("storage", "the book cannot be read back: {}", copy.error().text);
  if (copy->book() != state->book().book()) {
    return context_.fail("storage", "the book changes when it is stored and read back");
  }
  for (const Program* const member : cluster_.find(scheduling::kGroup)) {
    if (member->state->position() != state->position() || !member->process->may_act()) continue;
    if (member->state->book().book() == copy->book()) continue;
    context_.fail("storage", "the member on host {} has a different book", member->site.value);
  }
}

void Judge::check_log_record(const dispatch::Command& command) {
  const auto received = scheduling::command_of(scheduling::message_of(command));
  if (!received) return;
  const auto logged = dispatch::decode_command(encode_command(*received));
  if (logged) return;
  context_.fail("storage", "{} cannot be read back from the log: {}", format_command(command),
                logged.error().text);
}

void Judge::check_questions(const dispatch::Book& book) {
  evidence_.observe(book);
  for (const auto& [id, lot] : book.active) {
    const std::string& station = lot.question.station;
    if (lot.question.order == 0 || doubted_steps_.contains({id, lot.step})) continue;
    const auto exempt = [this, job = lot.question.order](const char* reason) {
      context_.exempt("needless-hold", reason, std::to_string(job));
    };
    if (wafers_.predates_data_loss(book, lot)) {
      exempt("the lot was in the plant at a data loss");
      continue;
    }
    if (floor_.tool(station).was_manual && !book.model.has_manual_transport &&
        book.recovery.unverified.contains(id)) {
      exempt("a restart left a manual tool's step open to automatic dispatch");
      continue;
    }
    if (floor_.tool(station).is_reinstalled ||
        (excuses_.contains(station) && lot.question.order <= excuses_.at(station).last_order)) {
      exempt("a fault or a command interrupted the station");
      continue;
    }
    const auto details = book.recovery.questions.find(id);
    if (details != book.recovery.questions.end() && details->second.is_from_recovery) {
      // A lot can stay unverified, and its question open, across several restarts.
      const auto since = unverified_since_.find(id);
      const Duration doubted_at = since == unverified_since_.end() ? restarted_at_ : since->second;
      const Duration restarted_at =
          question_restarts_.try_emplace(lot.question.order, doubted_at).first->second;
      if (had_no_records(floor_, station, restarted_at)) {
        exempt("the tool has lost its job records since its last job");
        continue;
      }
      if (unread_tools_.contains(station)) {
        exempt("the tool was unreachable after a restart");
        continue;
      }
    }
    const std::string reasons = hold_text(lot);
    const auto is_lost_and_queued = [&](const PhysicalJob& job) {
      return job.sent_at < context_.data_lost_at && job.run_key.empty() &&
             reasons.contains("already has job " + job.job.key + " ");
    };
    if (std::ranges::any_of(floor_.jobs(), is_lost_and_queued)) {
      exempt("the tool still queues a job that a data loss has erased");
      continue;
    }
    if (floor_.tool(station).is_third_party) third_party_orders_.insert(lot.question.order);
    const std::string evidence = third_party_orders_.contains(lot.question.order)
                                     ? evidence_.evidence_for(lot.question.order)
                                     : "has complete job records";
    if (evidence.empty()) {
      exempt("a third-party tool left no evidence");
      continue;
    }
    context_.fail("needless-hold", "lot {} awaits `lots resolve`, but {} {}: {}", id, station,
                  evidence, hold_text(lot));
  }
}

std::set<std::string> Judge::stocker_differences(const dispatch::Book& book) {
  floor_.install(book.model);
  std::set<std::string> differences;
  for (const dispatch::BookStation& station : book.stations) {
    Tool& stocker = floor_.tool(station.name);
    if (!stocker.model.stores() || stocker.is_failed || station.decided) continue;
    const std::vector<std::string>& real = stocker.machines().front().carriers();
    const std::string& area = book.model.layout.areas[book.family_of(station).area];
    std::vector<std::string> booked;
    for (const auto& [id, lot] : book.active) {
      if (lot.area == area && waits_inside(lot)) booked.push_back(id);
    }
    for (const auto* const lots : {&real, &std::as_const(booked)}) {
      for (const std::string& lot : *lots) {
        const bool in_transit = book.active.contains(lot) && book.active.at(lot).order != 0;
        if (in_transit || contains(real, lot) == contains(booked, lot)) continue;
        differences.insert(fmt::format("lot {} is {}in {}, contrary to the book", lot,
                                       lots == &real ? "" : "not ", station.name));
      }
    }
  }
  return differences;
}

std::optional<std::pair<const char*, std::string>> Judge::unsettled() {
  if (!cluster_.is_complete()) return {{"liveness", "a service is missing a member"}};
  if (!expected_alarms_.empty())
    return {{"alarm", *expected_alarms_.begin() + " was never raised"}};
  for (const PhysicalJob* const job : lost_jobs_) {
    const Tool& tool = floor_.tool(job->job.station);
    if (!tool.is_third_party && !tool.may_lack_records)
      return {{"alarm", "plant.restored was never raised"}};
    context_.exempt("alarm", "the tool of a lost job may have no record of it", job->job.key);
  }
  const std::set<std::string> differences = stocker_differences(cluster_.book());
  if (!differences.empty()) return {{"stocker", *differences.begin()}};
  // Skip the comparison if nothing has been archived yet. Old archive contents are ignored until
  // the first new entry overwrites them.
  if (cluster_.book().archive.entries == 0) return std::nullopt;
  for (const SiteId site : cluster_.hosts()) {
    if (cluster_.files(site).archive == cluster_.files(cluster_.hosts().front()).archive) continue;
    return {{"storage", fmt::format("the archives of hosts 1 and {} differ", site.value)}};
  }
  return std::nullopt;
}

}  // namespace cohort::plant_sim
