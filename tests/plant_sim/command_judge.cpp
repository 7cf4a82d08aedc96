#include "tests/plant_sim/command_judge.h"

#include "platform/base/feature_table.h"
#include "services/clients/scheduling/api.h"

namespace cohort::plant_sim {

namespace {

/// Limit on failed checks. A few are tolerated, because the inspected member may lag behind the
/// member that replied.
constexpr int kMaxFailedChecks = 3;
/// Period during which an unanswered command may still take effect.
constexpr Duration kUncertainTime = seconds(60);

/// Returns subjects_of(command), plus the parts of the plant that a model edit removes or
/// reconfigures.
std::vector<std::string> affected_subjects(const dispatch::Command& command,
                                           const dispatch::Book& book) {
  std::vector<std::string> subjects = subjects_of(command);
  const auto* const edit = std::get_if<dispatch::ChangeModel>(&command);
  if (edit == nullptr) return subjects;
  for (const stations::Station& station : book.model.stations) {
    if (contains(edit->model.stations, station)) continue;
    subjects.insert(subjects.end(), {"station " + station.name, "vehicle " + station.name});
    for (const stations::Recipe& recipe : book.model.recipes)
      subjects.push_back(qualification_subject(station.name, recipe.name));
  }
  for (const stations::Recipe& recipe : book.model.recipes) {
    const auto kept = std::ranges::find(edit->model.recipes, recipe.name, &stations::Recipe::name);
    const bool is_removed = kept == edit->model.recipes.end();
    if (is_removed) subjects.push_back("recipe " + recipe.name);
    if (!is_removed && kept->qualified_tools == recipe.qualified_tools) continue;
    for (const stations::Station& station : book.model.stations)
      subjects.push_back(qualification_subject(station.name, recipe.name));
  }
  if (edit->model.stations != book.model.stations || edit->model.resists != book.model.resists) {
    for (const auto& [name, bottle] : book.bottles) subjects.push_back("bottle " + name);
  }
  return subjects;
}

}  // namespace

bool is_refusal(const Error& error) {
  return error.code == Errc::kRefused || error.code == Errc::kNotServing ||
         error.code == Errc::kUnknownGroup || error.code == Errc::kInvalidArgument;
}

bool is_decision(const Error& error) {
  return error.code == Errc::kRefused || error.code == Errc::kInvalidArgument;
}

std::string format_command(const dispatch::Command& command) {
  if (std::holds_alternative<dispatch::ChangeModel>(command))
    return dispatch::ChangeModel::kCommand;
  return services::scheduling::message_of(command).to_json();
}

bool CommandJudge::is_pending(const std::string& subject) const {
  return std::ranges::any_of(
      pending_, [&](const auto& entry) { return contains(entry.second.subjects, subject); });
}

bool CommandJudge::is_settled(const std::string& subject, Duration at) const {
  const auto uncertain = uncertain_until_.find(subject);
  return !is_pending(subject) && (uncertain == uncertain_until_.end() || uncertain->second <= at);
}

bool CommandJudge::is_start_pending(const std::string& lot) const {
  return std::ranges::any_of(pending_ | std::views::values, [&](const Pending& pending) {
    return std::holds_alternative<dispatch::ReleaseLots>(pending.command) &&
           pending.before.lot(lot) == nullptr;
  });
}

bool CommandJudge::conflicts(const dispatch::Command& command, const dispatch::Book& book) const {
  return std::ranges::any_of(affected_subjects(command, book),
                             [this](const std::string& subject) { return is_pending(subject); });
}

std::uint64_t CommandJudge::on_command(const GeneratedCommand& generated,
                                       const dispatch::Book& book) {
  const dispatch::Command& command = generated.command;
  // A user means the hold that the preview showed, even if its number now belongs to another.
  end_holds(command, generated.previewed ? *generated.previewed : book, book);
  if (const auto* merge = std::get_if<dispatch::MergeLot>(&command))
    note_merged_holds(*merge, book);
  Pending pending{command, book, affected_subjects(command, book), true, generated.previewed};
  for (const std::string& subject : pending.subjects) {
    if (uncertain_until_[subject] > context_.now()) pending.is_certain = false;
    for (auto& [id, other] : pending_) {
      if (contains(other.subjects, subject)) pending.is_certain = other.is_certain = false;
    }
  }
  pending_.emplace(++last_id_, std::move(pending));
  return last_id_;
}

bool CommandJudge::matches(const Hold& hold, const dispatch::Lot& lot,
                           const dispatch::Hold& shown) {
  // A future hold that is in effect becomes immediate when a loop or an undo sends the lot back.
  const bool may_be_converted =
      shown.at_step == 0 && (hold.may_be_immediate || lot.pass > 0 || lot.step > hold.at_step);
  return shown.reason.contains(hold.reason) && (shown.at_step == hold.at_step || may_be_converted);
}

void CommandJudge::note_merged_holds(const dispatch::MergeLot& merge, const dispatch::Book& book) {
  const dispatch::Lot* const lot = book.lot(merge.lot);
  if (lot == nullptr || lot->pass == 0) return;
  for (const std::string& wafer : wafer_names(book, *lot)) {
    for (Hold& hold : holds_) hold.may_be_immediate |= hold.wafers.contains(wafer);
  }
}

void CommandJudge::end_holds(const dispatch::Command& command, const dispatch::Book& book,
                             const dispatch::Book& current) {
  // Future holds refer to the steps of the old route.
  for (const std::string& name : renumbered_lots(command, book)) {
    if (book.lot(name) == nullptr) continue;
    for (const std::string& wafer : wafer_names(book, *book.lot(name))) {
      for (Hold& hold : holds_) {
        if (hold.at_step != 0 && hold.wafers.erase(wafer) > 0)
          context_.exempt("hold", "a route change renumbered a future hold", wafer);
      }
    }
  }
  const auto* const release = std::get_if<dispatch::ReleaseHold>(&command);
  const dispatch::Lot* const lot = release == nullptr ? nullptr : book.lot(release->lot);
  if (lot == nullptr) return;
  for (Hold& hold : holds_) {
    const auto is_released = [&](const dispatch::Hold& shown) {
      return (release->hold == 0 || release->hold == shown.number) && matches(hold, *lot, shown);
    };
    if (std::ranges::none_of(lot->holds, is_released)) continue;
    std::size_t released = 0;
    for (const std::string& wafer : wafer_names(book, *lot)) released += hold.wafers.erase(wafer);
    // A merge since the preview may have brought back wafers that share this very hold.
    if (released == 0 || !current.active.contains(lot->id)) continue;
    for (const std::string& wafer : wafer_names(current, current.active.at(lot->id)))
      hold.wafers.erase(wafer);
  }
}

bool CommandJudge::on_answer(std::uint64_t id, const Result<wire::Message>& answer) {
  const auto node = pending_.extract(id);
  if (node.empty()) return false;
  const Pending& pending = node.mapped();
  context_.trace("command {}: {}", id, answer ? "confirmed" : answer.error().text);
  if (!answer && is_refusal(answer.error())) {
    check_refusal(pending, answer.error());
    return false;
  }
  promises_.remove_if(
      [&](const auto& entry) { return contains(pending.subjects, entry.first.subject); });
  if (answer && pending.is_certain) confirm(pending, *answer);
  if (answer && !pending.is_certain)
    context_.exempt("confirmed", "the order of commands is unknown", std::to_string(id));
  if (answer) return pending.is_certain;
  for (const auto& subject : pending.subjects) {
    uncertain_until_[subject] = context_.now() + kUncertainTime;
  }
  return false;
}

/// Checks that the lot had not gone on to another step between a preview and its confirmation.
void CommandJudge::check_expectation(const Pending& pending) {
  const std::string name = services::scheduling::message_of(pending.command).text("lot");
  const dispatch::Lot* const seen = pending.previewed ? pending.previewed->lot(name) : nullptr;
  const dispatch::Lot* const lot = pending.before.lot(name);
  if (seen == nullptr || lot == nullptr || seen->pass != lot->pass) return;
  context_.count("expectations checked");
  if (lot->step <= seen->step) return;
  context_.fail("confirmed", "{} expected step {}, but was accepted at step {}",
                format_command(pending.command), seen->step, lot->step);
}

/// Checks that a previewed merge was accepted only with the wafers that both lots had then.
void CommandJudge::check_merged_wafers(const Pending& pending) {
  const auto* const merge = std::get_if<dispatch::MergeLot>(&pending.command);
  if (merge == nullptr || !pending.previewed) return;
  const dispatch::Book& previewed = *pending.previewed;
  if (!previewed.rules().has(feature::kWaferIdentity)) return;
  context_.count("previewed merges checked");
  for (const std::string& name : {merge->lot, merge->into}) {
    const dispatch::Lot* const seen = previewed.lot(name);
    const dispatch::Lot* const lot = pending.before.lot(name);
    if (seen == nullptr || lot == nullptr) continue;
    if (wafer_names(previewed, *seen) == wafer_names(pending.before, *lot)) continue;
    context_.fail("confirmed", "{} was accepted, but the wafers of {} changed after the preview",
                  format_command(pending.command), name);
  }
}

void CommandJudge::check_refusal(const Pending& pending, const Error& error) {
  const auto* const reticle = std::get_if<dispatch::DecideReticle>(&pending.command);
  const auto* const bottle = std::get_if<dispatch::PlaceBottle>(&pending.command);
  const bool takes_out = (reticle && !reticle->is_fit) || (bottle && bottle->station.empty());
  if (takes_out && error.text.contains("in use")) {
    context_.fail("start", "cannot remove a defective material: {}", error.text);
  }
}

void CommandJudge::confirm(const Pending& pending, const wire::Message& answer) {
  check_expectation(pending);
  check_merged_wafers(pending);
  Confirmation confirmation{format_command(pending.command), context_.now(), {}};
  for (const wire::Message& order : answer.list("may_start")) {
    confirmation.may_start.insert(static_cast<std::uint64_t>(order.integer("order")));
  }
  for (Promise& promise : promises_of(pending.command, pending.before, answer, context_.now())) {
    promises_.emplace_back(std::move(promise), confirmation);
  }
  if (const auto* const wip = std::get_if<dispatch::ImportLots>(&pending.command)) {
    for (const dispatch::ImportedLot& row : wip->rows) {
      if (row.hold.empty() || pending.before.lot(row.lot) != nullptr) continue;
      holds_.push_back({confirmation, row.hold, 0, {}});
      for (const std::uint8_t slot : row.wafer_slots)
        holds_.back().wafers.insert(fmt::format("{}.{:02}", row.lot, slot));
    }
  }
  const auto* const hold = std::get_if<dispatch::HoldLot>(&pending.command);
  if (hold == nullptr || !pending.before.active.contains(hold->lot)) return;
  const auto wafers = wafer_names(pending.before, pending.before.active.at(hold->lot));
  holds_.push_back({confirmation, hold->reason, hold->at_step, {wafers.begin(), wafers.end()}});
}

void CommandJudge::check_start(const Confirmation& confirmation, const PhysicalJob& job) {
  if (job.requested_at < confirmation.at)
    return context_.exempt("start", "the command overlapped the job's track-in", job.run_key);
  const bool is_retry = job.previously_sent_at > confirmation.at;
  if (confirmation.may_start.contains(job.order) && !is_retry)
    return context_.exempt("start", "the reply warned of the job", job.job.key);
  context_.fail("start", "{} starts job {} after {} was confirmed at {} ms", job.job.station,
                job.job.key, confirmation.command, to_millis(confirmation.at));
}

void CommandJudge::on_start(const PhysicalJob& job) {
  for (const auto& [promise, confirmation] : promises_) {
    if (promise.forbids && promise.forbids(job) && !is_pending(promise.subject)) {
      check_start(confirmation, job);
    }
  }
  for (const Hold& hold : holds_) {
    for (const Carrier& carrier : job.carriers) {
      const bool is_held = std::ranges::any_of(
          carrier.wafers, [&](const std::string& wafer) { return hold.wafers.contains(wafer); });
      if (is_held && job.job.step >= hold.at_step) check_start(hold.confirmation, job);
    }
  }
}

void CommandJudge::check(const dispatch::Book& book) {
  for (auto& [promise, confirmation] : promises_) {
    if (!promise.is_kept || is_pending(promise.subject) || promise.is_kept(book)) {
      confirmation.failed_checks = 0;
    } else if (++confirmation.failed_checks == kMaxFailedChecks) {
      for (const auto& [name, lot] : book.active) {
        if (promise.subject == "lot " + name)
          context_.trace("lot {} is at step {} of pass {}", name, lot.step, lot.pass);
      }
      context_.fail("confirmed", "{} was confirmed at {} ms, but is not in effect",
                    confirmation.command, to_millis(confirmation.at));
    }
  }
  check_holds(book);
}

void CommandJudge::check_holds(const dispatch::Book& book) {
  holds_.remove_if([](const Hold& hold) { return hold.wafers.empty(); });
  if (holds_.empty()) return;
  std::map<std::string, const dispatch::Lot*> lots;  // Keyed by wafer ID.
  for (const dispatch::LotTable* const table : {&book.active, &book.past}) {
    for (const auto& [id, lot] : *table) {
      if (is_over(lot.state) && lot.state != dispatch::LotState::kFinished) continue;
      for (const std::string& wafer : wafer_names(book, lot)) lots[wafer] = &lot;
    }
  }
  for (Hold& hold : holds_) {
    const auto lost = std::ranges::find_if(hold.wafers, [&](const std::string& wafer) {
      if (!lots.contains(wafer)) return false;
      return is_over(lots[wafer]->state) ||
             std::ranges::none_of(lots[wafer]->holds, [&](const dispatch::Hold& shown) {
               return matches(hold, *lots[wafer], shown);
             });
    });
    if (lost == hold.wafers.end()) {
      hold.confirmation.failed_checks = 0;
    } else if (++hold.confirmation.failed_checks == kMaxFailedChecks) {
      context_.fail("hold", "wafer {} is {} in lot {}, although {} was never released", *lost,
                    to_string(lots[*lost]->state), lots[*lost]->id, hold.confirmation.command);
    }
  }
}

void CommandJudge::on_data_loss() {
  const auto exempt = [this](const Confirmation& confirmation) {
    context_.exempt("confirmed", "the command preceded a data loss", confirmation.command);
  };
  for (const auto& [promise, confirmation] : promises_) exempt(confirmation);
  for (const Hold& hold : holds_) exempt(hold.confirmation);
  promises_.clear();
  holds_.clear();
  for (auto& [id, pending] : pending_) pending.is_certain = false;
}

}  // namespace cohort::plant_sim
