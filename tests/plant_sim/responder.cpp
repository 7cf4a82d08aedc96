#include "tests/plant_sim/responder.h"

#include <sstream>

#include "services/clients/remote_execution/api.h"
#include "services/plant_book/rules/recovery.h"
#include "tests/plant_sim/litho_flow.h"

namespace cohort::plant_sim {

namespace {
/// Time to wait for an alarm to clear before repeating its recommended action.
constexpr Duration kResponseInterval = seconds(12);
constexpr int kMaxReapplyAttempts = 4;
constexpr const char* kAdvised = "<advised by an alarm>";
}  // namespace

void Responder::respond_to_alarms() {
  correct_mistyped_waits();
  for (const services::alarms::AlarmRow& alarm : people_.alarms()) {
    if (alarm.alarm.ends_with(".held")) {
      release(alarm.source);
      continue;
    }
    if (!is_due(alarm.text)) continue;
    if (alarm.alarm.contains(".restart-")) restart_member(alarm);
    follow_advice(alarm.text);
  }
}

bool Responder::is_due(const std::string& advice) {
  Duration& next = next_response_[advice];
  if (context_.now() < next) return false;
  next = context_.now() + kResponseInterval;
  return true;
}

void Responder::resume_paused_plant() {
  const dispatch::Book& book = cluster_.book();
  if (!book.recovery.is_paused) apply_attempts_ = 0;
  if (!book.recovery.is_paused || cluster_.live_state() == nullptr ||
      std::ranges::count(people_.alarms(), "plant.paused", &services::alarms::AlarmRow::alarm) == 0)
    return;
  const std::optional<Cluster::LostEdits>& lost = cluster_.lost_edits();
  if (!lost) return send(dispatch::ResumePlant{"", kAdvised});
  // The manual asks the engineer to keep the tools that were removed after the backup.
  dispatch::ChangeModel edit{lost->model, /*lifts_restrictions=*/apply_attempts_ > 1};
  for (const stations::Station& station : book.model.stations) {
    if (edit.model.station(station.name) == nullptr) edit.model.stations.push_back(station);
  }
  if (people_.is_busy_with(edit)) return;
  if (edit.model != book.model) {
    if (apply_attempts_ < kMaxReapplyAttempts) {
      apply_attempts_ += people_.send({.command = std::move(edit), .repeats_lost_edits = true},
                                      {++commands_sent_, "response"});
      return;
    }
    context_.count("resumes under the restored model");
  }
  std::vector<std::string> switched;
  for (const stations::Station& station : book.model.stations) {
    const std::vector<Duration>& times = floor_.tool(station.name).switched_at;
    if (!times.empty() && times.back() >= lost->since) switched.push_back(station.name);
  }
  send(dispatch::ResumePlant{services::catalog::join_list(switched), kAdvised});
}

/// Corrects only the plant file, and the lots that are on an earlier version of it.
void Responder::correct_mistyped_waits() {
  const dispatch::Book& book = cluster_.book();
  Random random(commands_sent_, "correction");
  if (std::ranges::any_of(book.model.routes, has_mistyped_wait)) {
    dispatch::ChangeModel correction{book.model};
    edit_litho_flows("change-wait", correction.model, random);
    return send(std::move(correction));
  }
  for (const auto& [id, lot] : book.active) {
    const bool is_idle = lot.order == 0 && lot.question.order == 0;
    if (lot.route == 0 || !is_idle || !has_mistyped_wait(book.route_of(lot))) continue;
    if (const Result<void> verified = dispatch::check_verified(book, lot); !verified) {
      // No alarm reports this obstacle, but the refusal of the route change says what to do.
      if (is_due(verified.error().text)) follow_advice(verified.error().text);
      continue;
    }
    GeneratedCommand change = change_to_current_route(book, lot);
    std::get<dispatch::ChangeRoute>(change.command).lifts_restrictions = true;
    people_.send(std::move(change), random);
  }
}

void Responder::send(dispatch::Command command) {
  context_.count("responses to alarms");
  people_.send({std::move(command)}, {++commands_sent_, "response"});
}

void Responder::release(const std::string& name) {
  const dispatch::Lot* const lot = cluster_.book().lot(name);
  if (lot == nullptr || lot->state != dispatch::LotState::kHeld) return;
  // Only data loss may leave a job at a tool that the plant does not know.
  if (context_.scenario.may_lose_data()) cancel_named_job(hold_text(*lot));
  if (lot->question.order != 0) return send(dispatch::ResolveLot{name, false, kAdvised});
  // Cancel lots only in upgrade scenarios, because only the previous release can leave a lot in a
  // state that cannot be processed. A split-off lot inherits the hold, which names only its parent.
  if (context_.scenario.has("upgrade") && hold_text(*lot).contains("cohort lots cancel " + name)) {
    context_.exempt("liveness", "the previous release left the lot unusable", name);
    return send(dispatch::CancelLot{name, kAdvised});
  }
  for (const dispatch::Hold& hold : lot->holds) {
    if (hold.at_step <= lot->step) return send(dispatch::ReleaseHold{name, hold.number, kAdvised});
  }
}

void Responder::cancel_named_job(const std::string& text) {
  const std::size_t end = text.find(" for the same wafers; cancel it at the tool");
  if (end == std::string::npos) return;
  const std::size_t start = text.rfind(' ', end - 1) + 1;
  floor_.cancel(text.substr(start, end - start));
}

void Responder::restart_member(const services::alarms::AlarmRow& alarm) {
  Random random(++commands_sent_, "restart");
  Program* const program = people_.terminal(random);
  if (program == nullptr) return;
  const SiteId site{static_cast<std::uint16_t>(alarm.alarm.back() - '0')};
  program->scheduler.spawn(when_done(
      services::remote_execution::start(*program->process, site, alarm.source, people_.engineer()),
      [](const auto&) {}));
}

void Responder::follow_advice(const std::string& text) {
  const std::size_t start = text.find("cohort ");
  if (start == std::string::npos) return;
  std::istringstream advice(text.substr(start, text.find_first_of(",;)`", start) - start));
  std::array<std::string, 7> words;
  for (std::string& word : words) advice >> word;
  const auto& [program, noun, verb, target, value, option, flag] = words;
  const std::string command = noun + " " + verb;
  if (command == "stations set") {
    const auto state = dispatch::parse<dispatch::EquipmentState>(value);
    if (!state || cluster_.book().station(target) == nullptr) return;
    if (state == dispatch::EquipmentState::kStandby) floor_.repair(target);
    send(dispatch::SetStation{target, *state, kAdvised});
  } else if (command == "recipes set") {
    const auto state = dispatch::parse<dispatch::RecipeState>(value);
    if (state) send(dispatch::SetRecipe{target, *state, kAdvised});
  } else if (command == "plant close-period") {
    send(dispatch::CloseLostPeriod{static_cast<std::uint32_t>(std::stoi(target)), kAdvised});
  } else if (command == "stations qualify") {
    send(dispatch::QualifyTool{target, value, true, kAdvised});
  } else if (command == "stations complete-pm") {
    send(dispatch::CompletePm{target, value, kAdvised});
  } else if (command == "lots dedicate" && value == "--step" && flag == "--clear") {
    send(
        dispatch::DedicateLot{target, static_cast<std::uint16_t>(std::stoi(option)), "", kAdvised});
  } else if (command == "lots waive-check") {
    send(dispatch::WaiveChartCheck{target, kAdvised});
  } else if (command == "transport level") {
    send(dispatch::SetVehicleLevel{target, value});
  } else if (command == "materials pass-reticle") {
    send(dispatch::DecideReticle{target, true, kAdvised});
  } else if (command == "materials add-bottle") {
    send(dispatch::AddBottle{fmt::format("NEW{}", commands_sent_), option, 4'000'000});
  } else if (command == "materials place-bottle") {
    send(dispatch::PlaceBottle{target, value});
  }
}

}  // namespace cohort::plant_sim
