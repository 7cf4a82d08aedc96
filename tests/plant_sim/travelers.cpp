// What the tool operators do when a traveler and the screen disagree (tool_operators.h).
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/track_in_checks.h"
#include "tests/plant_sim/tool_operators.h"

namespace cohort::plant_sim {

namespace {

template <typename... Commands>
bool is_one_of(const dispatch::Command& command) {
  return (std::holds_alternative<Commands>(command) || ...);
}

}  // namespace

ToolOperators::Entry* ToolOperators::find_entry(Box& box, const Lot& lot) {
  const auto entries = std::views::reverse(box.traveler);
  const auto found = std::ranges::find(entries, position_of(lot), &Entry::position);
  return found == entries.end() ? nullptr : &*found;
}

bool ToolOperators::is_ahead(const Box& box, const Lot& lot) const {
  return std::ranges::any_of(box.traveler, [&](const Entry& entry) {
    return entry.position() > position_of(lot) ||
           (entry.position() == position_of(lot) && !is_open(lot));
  });
}

bool ToolOperators::permits(const dispatch::Command& command) {
  using namespace dispatch;
  const bool is_edit = is_one_of<ChangeModel>(command);
  const bool sorts = is_one_of<SplitLot, MergeLot, ScrapWafers>(command);
  const bool depends_on_step =
      is_edit || sorts ||
      is_one_of<ReworkLot, SkipStep, ChangeRoute, EditRoute, CancelLot>(command);
  const std::vector<std::string> subjects = subjects_of(command);
  for (auto& [name, box] : boxes_) {
    if (!book().active.contains(name) || (!is_edit && !contains(subjects, "lot " + name))) continue;
    const Lot& lot = book().active.at(name);
    if (!people_.is_busy_with(CommentLot{name, ""})) notice_undo(box, lot);
    if (box.wrong_track_out && !is_one_of<ResolveLot>(command)) return false;
    if (depends_on_step && is_ahead(box, lot)) return false;
    box.may_be_sorted |= sorts;
  }
  return true;
}

bool ToolOperators::start_on_paper(Box& box, const dispatch::Book& screen, const Lot& lot) {
  const stations::Recipe& recipe = screen.recipe_of(lot);
  if (!is_hand_operated(screen.model, recipe.family) || !is_settled(lot)) return false;
  // An operator's screen shows a lot only when its start is durable.
  if (judge_.commands().is_start_pending(lot.id)) return false;
  for (const dispatch::BookStation* const tool : free_tools(lot)) {
    if (!tool->is_manual || !check_track_in(screen, *tool, lot)) continue;
    const auto supplies = supplies_for(screen, *tool, recipe, lot.wafers.size());
    if (!supplies || *supplies != dispatch::Supplies()) continue;
    context_.count("jobs on paper");
    start_job(box, screen, lot, tool->name, context_.now());
    return true;
  }
  return false;
}

/// Returns true if the printed traveler alone shows that the lot may run its next step.
bool ToolOperators::may_continue_on_paper(const Lot& lot, const PhysicalJob& job) const {
  const stations::Route& route = book().route_of(lot);
  const auto next = static_cast<std::uint16_t>(lot.step + 1);
  const auto ends_here = [&](const stations::QueueLimit& limit) {
    return limit.to_step == lot.step;
  };
  return book().model.has_manual_transport && job.state == stations::JobState::kCompleted &&
         !job.measures() && book().charts.empty() && lot.holds.empty() && next < step_out(route) &&
         route.rework_origin(lot.step) == 0 && route.rule_at(lot.step) == stations::StepRule() &&
         route.rule_at(next).sampling_ppm == stations::kAlwaysPpm &&
         std::ranges::none_of(route.queue_limits, ends_here);
}

/// Runs the step that the last screen offered, or the one after the job that it showed.
void ToolOperators::work_in_outage(Box& box, const Lot& lot) {
  if (box.permission || box.wrong_track_out || is_ahead(box, lot) || floor_.is_in_tool(lot.id))
    return;
  if (!random_.chance(0.2)) return;
  // No screen has shown a lot whose start was still unconfirmed when the plant went down.
  if (lot.released_ms > plant_time(last_served_at_ - kClockTolerance)) return;
  const Entry* const entry = find_entry(box, lot);
  if (lot.state == dispatch::LotState::kWaiting) start_on_paper(box, book(), lot);
  if (entry == nullptr || lot.order == 0 || !may_continue_on_paper(lot, *entry->job)) return;
  dispatch::Book screen = book();
  Lot& next = screen.active.at(lot.id);
  ++next.step;
  next.order = 0;
  next.state = dispatch::LotState::kWaiting;
  start_on_paper(box, screen, next);
}

void ToolOperators::enter_late(Box& box, const Lot& lot, const PhysicalJob& job) {
  const dispatch::BookStation* const tool = book().station(job.job.station);
  if (tool == nullptr || !needs_track_in(book(), *tool) ||
      tool->family != book().recipe_of(lot).family) {
    if (job.sent_at < context_.data_lost_at)
      return give_up(box, "its lost step cannot be entered, because a model edit was lost too");
    return context_.fail("history", "lot {} cannot enter its job at {}", lot.id, job.job.station);
  }
  PlantTime earliest_ms = lot.released_ms;
  for (const dispatch::WaferGroup& group : lot.groups) {
    for (const dispatch::Visit& visit : group.past.visits)
      earliest_ms = std::max(earliest_ms, visit.completed_ms);
  }
  dispatch::TrackIn command = make_track_in(*tool, {&lot});
  command.ports.clear();
  command.is_traveler_checked = box.is_traveler_open = true;
  command.at_ms = std::max(earliest_ms, plant_time(job.sent_at));
  command.reason = "<from the traveler>";
  send({std::move(command)});
}

void ToolOperators::on_data_loss() {
  old_screens_.clear();
  const auto is_followed = [this](const std::string& name) {
    const TrackedWafer* const wafer = judge_.wafers().find(name);
    return wafer != nullptr && wafer->is_followed;
  };
  for (auto& [name, box] : boxes_) {
    if (box.wrong_track_out) give_up(box, "a data loss interrupted the undo of its track-out");
    box.permission.reset();
    box.may_be_sorted = true;
    box.is_traveler_open = false;
    // The lots to which these jobs belong may no longer exist in the same form.
    std::erase_if(box.traveler, [&](const Entry& entry) {
      return std::ranges::none_of(entry.job->carriers.front().wafers, is_followed);
    });
    for (Entry& entry : box.traveler) entry.is_on_paper &= entry.job->awaits_entry;
  }
}

void ToolOperators::give_up(Box& box, const char* reason) {
  for (const std::string& wafer : box.wafers) judge_.wafers().stop_following(wafer, reason);
  box.traveler.clear();
  box.wrong_track_out.reset();
}

}  // namespace cohort::plant_sim
