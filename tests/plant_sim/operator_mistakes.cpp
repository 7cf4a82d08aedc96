// The mistakes of the tool operators, and their corrections (tool_operators.h).
#include "services/catalog/causes.h"
#include "tests/plant_sim/tool_operators.h"

namespace cohort::plant_sim {

namespace {

/// Number of attempts per event, for the mistakes that often find the plant in a harmless state.
constexpr int kForbiddenStartsPerEvent = 5;

}  // namespace

std::vector<std::string> ToolOperators::mistake_names() {
  return {"double-scan",     "two-terminals",  "stale-screen",    "wrong-tool",
          "wrong-material",  "wrong-batch",    "forbidden-start", "mistype-value",
          "early-track-out", "late-track-out", "cancel-track-in", "unscanned-job"};
}

void ToolOperators::plan_mistake(const std::string& name) {
  planned_mistakes_[name] += name == "forbidden-start" ? kForbiddenStartsPerEvent : 1;
}

bool ToolOperators::makes(const std::string& mistake) {
  // The random delay spreads the planned mistakes over lots and commands.
  if (planned_mistakes_[mistake] == 0 || !random_.chance(0.6)) return false;
  --planned_mistakes_[mistake];
  context_.trace("mistake {}", mistake);
  context_.count("mistake " + mistake);
  return true;
}

bool ToolOperators::try_wrong_track_in(const Lot& lot, dispatch::TrackIn command) {
  const auto send_as = [&](const char* mistake) {
    send({.command = command, .mistake = mistake});
    return true;
  };
  // An edit in flight could make the wrong command right.
  if (!is_settled(lot)) return false;
  const stations::Recipe& recipe = book().recipe_of(lot);
  const stations::Station& other_tool = random_.pick(book().model.stations);
  if (other_tool.family != recipe.family && makes("wrong-tool")) {
    command.station = other_tool.name;
    return send_as("wrong-tool");
  }
  if (makes("wrong-material")) {
    if (random_.chance(0.3)) {
      command.mask = "mask-0";
    } else {
      command.materials = command.materials.empty() || random_.chance(0.5) ? "water=W1" : "";
    }
    return send_as("wrong-material");
  }
  const Lot& other = random_.pick(book().active).second;
  if (other.state != dispatch::LotState::kWaiting || &book().recipe_of(other) == &recipe ||
      !is_settled(other) || !makes("wrong-batch"))
    return false;
  const bool is_checked = command.is_traveler_checked;
  command = make_track_in(*book().station(command.station), {&lot, &other});
  command.is_traveler_checked = is_checked;
  return send_as("wrong-batch");
}

/// Tries a lot or tool that the screen does not offer. If the plant agrees, the job runs, and the
/// other checkers judge it.
bool ToolOperators::try_forbidden_start(const Lot& lot) {
  if (planned_mistakes_["forbidden-start"] == 0) return false;
  const bool is_there = book().model.has_manual_transport || waits_for_step(lot);
  std::vector<const dispatch::BookStation*> tools = free_tools(lot);
  std::erase_if(tools, [&](const auto* tool) { return is_allowed(*tool, lot); });
  if (!is_there || tools.empty() || !random_.chance(0.2) || !makes("forbidden-start")) return false;
  send_track_in(make_track_in(*random_.pick(tools), {&lot}), {&lot});
  return true;
}

/// Runs a step without its track-in, and enters it some time later.
bool ToolOperators::try_unscanned_job(Box& box, const Lot& lot) {
  int& planned = planned_mistakes_["unscanned-job"];
  if (planned == 0 || lot.state != dispatch::LotState::kWaiting || is_ahead(box, lot)) return false;
  if (!start_on_paper(box, book(), lot)) return false;
  --planned;
  context_.count("mistake unscanned-job");
  box.idle_until = context_.now() + random_.duration_ms(0, 15'000);
  return true;
}

void ToolOperators::try_second_track_in(const Lots& lots, const dispatch::TrackIn& command) {
  if (makes("double-scan")) return send_track_in(command, lots);
  for (const dispatch::BookStation* const tool : free_tools(*lots.front())) {
    if (!tool->is_manual || tool->name == command.station || !makes("two-terminals")) continue;
    return send_track_in(make_track_in(*tool, {lots.front()}), {lots.front()});
  }
}

bool ToolOperators::try_typo(Box& box, const Lot& lot, PhysicalJob& job,
                             dispatch::TrackOut command) {
  std::vector<Reading> readings = job.carriers.front().readings;
  if (readings.empty() || lot.order == 0 || job.sent_at < context_.data_lost_at) return false;
  if (!is_settled(lot) || !makes("mistype-value")) return false;
  if (random_.chance(0.4)) {
    const std::string right = command.values.substr(0, command.values.find('\n'));
    command.values.replace(0, right.size(),
                           random_.pick<std::string>({"", right + " nm", right + ","}));
    send({.command = std::move(command), .mistake = "mistype-value"});
    return true;
  }
  spoil(readings);
  command.values = format_readings(readings);
  box.wrong_track_out = WrongTrackOut{&job, book().recovery.life};
  send({std::move(command)});
  return true;
}

/// Tracks a lot out while it is still in the tool. Nothing irreversible may follow, so the lot must
/// then wait for an operator.
void ToolOperators::try_early_track_out(Box& box, const Lot& lot, PhysicalJob& job) {
  const stations::Route& route = book().route_of(lot);
  const auto next =
      static_cast<std::uint16_t>(lot.step + route.rule_at(lot.step).rework.route_steps + 1);
  if (!book().model.has_manual_transport || lot.order == 0 || next >= step_out(route)) return;
  if (route.rule_at(next).sampling_ppm != stations::kAlwaysPpm) return;
  if (!is_settled(lot) || !makes("early-track-out")) return;
  box.wrong_track_out = WrongTrackOut{&job, book().recovery.life};
  send({make_track_out(lot, &job)});
}

/// Repeats a confirmed command for a lot that has moved on, preferably to the same step again.
void ToolOperators::try_stale_screen() {
  if (planned_mistakes_["stale-screen"] == 0 || old_screens_.empty()) return;
  const auto [command, position] = random_.pick(old_screens_);
  const Lot* const lot = book().lot(scheduling::message_of(command).text("lot"));
  if (lot == nullptr || position_of(*lot) <= position || people_.is_busy_with(command)) return;
  if ((lot->step == position.second || random_.chance(0.05)) && makes("stale-screen"))
    send({.command = command, .mistake = "stale-screen"});
}

void ToolOperators::notice_undo(Box& box, const Lot& lot) {
  if (!box.wrong_track_out || !is_open(lot)) return;
  PhysicalJob& job = *box.wrong_track_out->job;
  if (lot.step != job.job.step) return;
  job.job.passes = {lot.pass};
  judge_.wafers().on_new_pass(job);
  box.wrong_track_out.reset();
}

void ToolOperators::undo(Box& box, const Lot& lot) {
  if (lot.order != 0 || lot.question.order != 0) return;
  const WrongTrackOut wrong = box.wrong_track_out.value();
  send({dispatch::UndoTrackOut{lot.id, wrong.job->job.step, "<mistake>"}},
       [this, &box, wrong](const Result<wire::Message>& answer) {
         if (answer || answer.error().cause != services::catalog::cause::kNothingToUndo) return;
         if (wrong.life != book().recovery.life)
           return give_up(box, "a recovery changed its lot before a track-out was undone");
         context_.fail("authorization", "a valid undo is refused: {}", answer.error().text);
       });
}

}  // namespace cohort::plant_sim
