#include "tests/plant_sim/people.h"

#include "services/catalog/causes.h"
#include "services/running/gateways/mes/gateway.h"
#include "tests/plant_sim/mes_client.h"

namespace cohort::plant_sim {

namespace {

namespace alarms = services::alarms;
using services::gateways::HttpResponse;

constexpr Duration kAnswerTimeout = seconds(20);
/// WIP limit, which bounds the duration of a run.
constexpr std::size_t kMaxWip = 14;

/// Returns true if the command has list fields, which the simulated MES cannot encode.
bool has_lists(const dispatch::Command& command) {
  return std::holds_alternative<dispatch::LabelLot>(command) ||
         std::holds_alternative<dispatch::EditRoute>(command) ||
         std::holds_alternative<dispatch::ImportLots>(command);
}

/// Returns the command with the same effect that the two-person rule demands instead, if any.
dispatch::Command with_approval(const dispatch::Book& book, const dispatch::Command& command) {
  const auto* const release = std::get_if<dispatch::ReleaseHold>(&command);
  const dispatch::Lot* const lot = release == nullptr ? nullptr : book.lot(release->lot);
  if (lot == nullptr || release->hold == 0 || release->hold != lot->unresolved.hold ||
      !book.rules().has(strict::kNoSideDoors))
    return command;
  return dispatch::ResolveLot{lot->id, true, release->reason};
}

}  // namespace

std::vector<std::string> People::event_names() {
  std::vector<std::string> names = command_names();
  names.insert(names.end(), {"repeat", "experiment", "acknowledge", "shelve", "unshelve"});
  names.insert(names.end(), kToolAccessEvents.begin(), kToolAccessEvents.end());
  return names;
}

Program* People::terminal(Random& random) const {
  const std::vector<Program*> terminals = cluster_.find(kTerminal);
  return terminals.empty() ? nullptr : random.pick(terminals);
}

void People::act(const Event& event) {
  const Random random(event.choice, event.name);
  const dispatch::Book& book = cluster_.book();
  const bool adds_lots = event.name == "release" || event.name == "release-plan" ||
                         event.name == "split" || event.name == "experiment" ||
                         event.name == "import";
  if (adds_lots && book.active.size() + book.plan.size() >= kMaxWip) return;
  if (contains(command_names(), event.name)) {
    last_command_ = generate_command(context_.scenario, event.name, book, random);
    send(*last_command_, random);
  } else if (event.name == "repeat") {
    // A restore can make a stale command valid again.
    if (!last_command_ || !last_command_->mistake.empty()) return;
    context_.count("command repeat");
    send(*std::exchange(last_command_, std::nullopt), random);
  } else if (event.name == "experiment") {
    run_experiment(random);
  } else if (event.name == "abort-job") {
    abort_running_job(random);
  } else if (contains(kToolAccessEvents, event.name)) {
    send_to_tool(event, random);
  } else {
    change_alarm(event.name, random);
  }
}

/// Splits a lot, processes the resulting lots differently and merges them at a future hold. This
/// sequence is scripted because independent random commands would rarely leave both lots waiting at
/// the same location.
void People::run_experiment(Random random) {
  if (cluster_.book().active.empty()) return;
  const dispatch::Lot& lot = random.pick(cluster_.book().active).second;
  const std::string child = fmt::format("X{}", random.between(10'000, 99'999));
  const auto merge_step = static_cast<std::uint16_t>(lot.step + random.between(1, 2));
  const auto later_step = static_cast<std::uint16_t>(merge_step + 1);
  std::vector<dispatch::Command> commands = {
      dispatch::HoldLot{lot.id, "<merge>", merge_step},
      dispatch::SplitLot{lot.id, 0, child, "<experiment>", {lot.wafers.back().slot}},
      dispatch::ExpediteLot{child, dispatch::Priority::kHot, stations::kPlantMinute},
      dispatch::HoldLot{child, "<review>", later_step},
      dispatch::HoldLot{lot.id, "<review>", static_cast<std::uint16_t>(later_step + 1)}};
  const stations::PlantModel& model = cluster_.book().model;
  const stations::Route& route = cluster_.book().route_of(lot);
  if (context_.scenario.has("dedication") && merge_step <= route.steps.size()) {
    const auto tools = std::views::reverse(model.stations);
    const auto tool = std::ranges::find(tools, model.recipe_at(route, merge_step).family,
                                        &stations::Station::family);
    if (tool != tools.end())
      commands.emplace_back(dispatch::DedicateLot{child, merge_step, tool->name, "<experiment>"});
  }
  Duration delay{0};
  for (const dispatch::Command& command : commands) {
    context_.after(delay += millis(40), [=, this] { send({command}, random); });
  }
  const dispatch::MergeLot merge{child, lot.id, "<experiment>"};
  const Duration merge_delay = random.duration_ms(3'000, 15'000);
  context_.after(merge_delay, [=, this] { send({merge}, random); });
  context_.count("command experiment");
}

bool People::inspect(dispatch::ResolveLot& resolve) {
  const dispatch::Book& book = cluster_.book();
  const dispatch::Lot* const lot = book.lot(resolve.lot);
  if (!book.active.contains(resolve.lot) || lot->question.order == 0 ||
      cluster_.live_state() == nullptr)
    return false;
  if (!floor_.take_out(lot->id, cluster_.state().key_of(lot->question.order))) return false;
  resolve = {resolve.lot, false, resolve.reason};
  if (!lot->question.to.empty()) {
    resolve.at = judge_.wafers().area_of(book, *lot);
    return true;
  }
  const std::vector<std::string> wafers = wafer_names(book, *lot);
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.is_move() || job.run_key.empty()) continue;
    for (std::size_t i = 0; i < job.job.lots.size(); ++i) {
      // A restore can make a step run twice. The question is about the last run.
      if (job.job.lots[i] != lot->id || job.job.step != lot->step ||
          job.job.pass_of(i) != lot->pass)
        continue;
      // After a restore, a new lot can have the name of a lost lot that had other wafers.
      const auto was_in_job = [&](const std::string& wafer) {
        return contains(job.carriers[i].wafers, wafer);
      };
      resolve.done =
          job.state == stations::JobState::kCompleted && std::ranges::all_of(wafers, was_in_job);
    }
  }
  return true;
}

void People::preview(const std::shared_ptr<GeneratedCommand>& generated, Random random) {
  Program* const program = terminal(random);
  if (program == nullptr) return;
  const scheduling::Foresight::Question question{scheduling::message_of(generated->command)};
  program->scheduler.spawn(
      when_done(scheduling::ask<scheduling::Foresight>(*program->process, question),
                [=, this](const Result<scheduling::Foresight>& reply) {
                  context_.trace("preview of {}: {}", format_command(generated->command),
                                 reply ? reply->consequence : reply.error().text);
                  if (!reply) return;
                  context_.count("previews");
                  generated->seen = reply->seen;
                  generated->previewed = std::make_shared<dispatch::Book>(cluster_.book());
                }));
}

void People::approve(const GeneratedCommand& generated, const Error& refusal, Random random) {
  constexpr std::string_view kAdvice = "cohort approve ";
  Program* const program = terminal(random);
  if (program == nullptr || !generated.gets_approval) return;
  services::operators::AccountCommand approval{"approve"};
  approval.number = std::stoull(refusal.text.substr(refusal.text.find(kAdvice) + kAdvice.size()));
  judge_.approvals().on_approval(generated.command);
  program->scheduler.spawn(when_done(give(*program->process, approval, users_.approver),
                                     [=, this](const Result<wire::Message>& reply) {
                                       if (reply) send(generated, random);
                                     }));
}

bool People::send(GeneratedCommand generated, Random random) {
  dispatch::Command& command = generated.command;
  Program* const program = terminal(random);
  if (program == nullptr || (!generated.may_conflict && is_busy_with(command))) return false;
  if (!generated.repeats_lost_edits) {
    // An engineer edits the current plant file, never the restored model.
    const bool is_edit = std::holds_alternative<dispatch::ChangeModel>(command);
    if ((is_edit && cluster_.book().recovery.is_paused) || !may_send(command)) return false;
  }
  if (std::holds_alternative<dispatch::ChangeModel>(command))
    context_.model_edited_at = context_.now();
  // The checkers must not take an option that the plant ignores for a waiver.
  dispatch::drop_later_options(command, cluster_.book().level);
  auto* const resolve = std::get_if<dispatch::ResolveLot>(&command);
  if (resolve != nullptr && !inspect(*resolve)) return false;
  // Skipping a step that is in doubt declares that it was not done, so inspect the lot first.
  if (const auto* const skip = std::get_if<dispatch::SkipStep>(&command)) {
    const dispatch::Lot* const lot = cluster_.book().lot(skip->lot);
    dispatch::ResolveLot outcome{skip->lot, false, ""};
    if (lot != nullptr && lot->question.order != 0 && (!inspect(outcome) || outcome.done))
      return false;
  }

  const std::uint64_t id = judge_.on_command(generated);
  const std::string name = scheduling::message_of(command).text("command");
  const OnAnswer on_answer = [=, this](const Result<wire::Message>& answer) {
    judge_.on_answer(id, answer);
    if (!answer && answer.error().cause == services::catalog::cause::kApprovalRequired)
      approve(generated, answer.error(), random);
    if (!answer && is_refusal(answer.error()) && !generated.mistake.empty())
      context_.count("refused " + name);
    if (!answer) return;
    judge_.check_storage();
    context_.count("command " + name);
    if (!generated.edit.empty()) context_.count("edit " + generated.edit);
  };
  context_.after(kAnswerTimeout, [=] { on_answer(make_error(Errc::kTimedOut, "no answer")); });
  const bool uses_mes = context_.scenario.has("mes") && random.chance(0.5) &&
                        generated.seen.empty() && !has_lists(command) && generated.mistake.empty();
  const auto request =
      uses_mes ? mes_request(command, fmt::format("request-{}", id)) : std::nullopt;
  context_.trace("command {}{}: {} {}", id, request ? " (MES)" : "", format_command(command),
                 generated.edit);
  if (!request) {
    const bool needs_two = context_.scenario.has("two-person") && generated.seen.empty();
    auto answer = scheduling::command(*program->process,
                                      needs_two ? with_approval(cluster_.book(), command) : command,
                                      engineer().seeing(generated.seen));
    program->scheduler.spawn(when_done(std::move(answer), on_answer));
  } else if (random.chance(0.6)) {
    send_to_mes(*request, random, on_answer);
  } else {
    send_twice_to_mes(id, *request, random, on_answer);
  }
  return true;
}

/// Repeats the request, as an MES does when a response is lost.
void People::send_twice_to_mes(std::uint64_t id, const services::gateways::HttpRequest& request,
                               Random random, const OnAnswer& on_answer) {
  send_to_mes(request, random, [=, this](const Result<wire::Message>& first) {
    send_to_mes(request, {id, "repeat"}, [=, this](const Result<wire::Message>& second) {
      if (first && !second && second.error().code == Errc::kRefused) {
        context_.fail("confirmed", "the repeat of command {} is refused: {}", id,
                      second.error().text);
      }
      const bool first_had_no_effect = !first && first.error().code != Errc::kOutcomeUnknown;
      on_answer(second || first_had_no_effect ? second : first);
    });
  });
}

void People::send_to_mes(const services::gateways::HttpRequest& request, Random random,
                         const OnAnswer& on_answer) {
  const std::vector<Program*> gateways = cluster_.find(services::gateways::kMesGroup);
  if (gateways.empty()) return on_answer(make_error(Errc::kNotServing, "connection refused"));
  Program& program = *random.pick(gateways);
  program.scheduler.spawn(
      when_done(program.gateway->answer(request), [=, this](const HttpResponse& response) {
        if (response.status < 300) context_.count("MES requests");
        on_answer(mes_answer(response, cluster_.book()));
      }));
}

void People::change_alarm(const std::string& change, Random random) {
  Program* const program = terminal(random);
  if (program == nullptr || alarms_.empty()) return;
  const std::string alarm = random.pick(alarms_).alarm;
  alarms::AlarmChange request{change, alarm, "operator", "known"};
  request.at = context_.wall_now();
  if (change == "shelve") request.until = {request.at.ns + Duration(std::chrono::hours(8)).count()};
  if (change == "unshelve") {
    unshelved_.insert(alarm);
    judge_.on_unshelve(alarm);
  }
  program->scheduler.spawn(when_done(
      alarms::command(*program->process, request, engineer()),
      [=, this](const Result<wire::Message>& answer) {
        context_.trace("{} {}: {}", change, alarm, answer ? "confirmed" : answer.error().text);
        if (answer) context_.count("command " + change);
        if (answer && change == "shelve" && !unshelved_.contains(alarm))
          judge_.on_shelved(alarm, request.until);
      }));
}

void People::read_alarms() {
  const Duration now = context_.now();
  Random random(static_cast<std::uint64_t>(now.count()), "alarms");
  Program* const program = terminal(random);
  if (program == nullptr) return;
  program->scheduler.spawn(
      when_done(alarms::ask(*program->process), [this, now](Result<alarms::Alarms> answer) {
        if (!answer) return;
        judge_.on_alarms(*answer, now);
        std::erase_if(answer->alarms, [](const alarms::AlarmRow& row) { return !row.active; });
        for (const alarms::AlarmRow& row : answer->alarms) {
          if (std::ranges::count(alarms_, row.alarm, &alarms::AlarmRow::alarm) > 0) continue;
          context_.trace("alarm {}: {}", row.alarm, row.text);
        }
        alarms_ = std::move(answer->alarms);
      }));
}

}  // namespace cohort::plant_sim
