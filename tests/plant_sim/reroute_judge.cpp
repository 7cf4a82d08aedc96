#include "tests/plant_sim/reroute_judge.h"

#include "platform/base/feature_table.h"
#include "services/catalog/causes.h"
#include "tests/plant_sim/litho_flow.h"
#include "tests/plant_sim/promises.h"

namespace cohort::plant_sim {

RerouteJudge::Snapshot RerouteJudge::snapshot_of(const dispatch::Lot& lot) {
  return {lot.step, lot.order == 0, lot.question.order != 0, lot.earlier.notes + lot.notes.size(),
          lot.rerouted.size()};
}

void RerouteJudge::on_command(std::uint64_t id, const dispatch::Command& command,
                              const dispatch::Book& book) {
  const auto* const change = std::get_if<dispatch::ChangeRoute>(&command);
  for (const std::string& lot : renumbered_lots(command, book)) {
    if (change == nullptr) watches_.erase(lot);
  }
  if (change == nullptr || !book.rules().has(feature::kDerivedRules)) return;
  if (!book.active.contains(change->lot)) return;
  observe(book);
  const dispatch::Lot& lot = book.active.at(change->lot);
  Watch& watch = watches_[lot.id];
  watch.route = book.route_of(lot);
  watch.before = snapshot_of(lot);
  if (change->lifts_restrictions) watch.lifting.insert(id);
  if (watch.before.is_unresolved) watch.unresolved.insert(id);
}

void RerouteJudge::on_refusal(std::uint64_t id, const Error& error) {
  for (auto& [lot, watch] : watches_) {
    watch.lifting.erase(id);
    if (watch.unresolved.erase(id) == 0) continue;
    context_.count("route changes of unresolved lots");
    if (error.cause != services::catalog::cause::kLotNotHeld) continue;
    context_.fail("confirmed", "lot {} needs `lots resolve`, but the refusal asks for a hold: {}",
                  lot, error.text);
  }
}

void RerouteJudge::observe(const dispatch::Book& book) {
  std::erase_if(watches_, [&](const auto& entry) { return !book.active.contains(entry.first); });
  for (auto& [name, watch] : watches_) {
    const dispatch::Lot& lot = book.active.at(name);
    if (lot.rerouted.size() > watch.before.reroutes) record_change(watch, book, lot);
    if (watch.route != book.route_of(lot)) watch.route = book.route_of(lot);
    watch.before = snapshot_of(lot);
    if (!watch.before.is_unresolved) watch.unresolved.clear();
  }
  std::erase_if(changes_, [&](const Change& change) { return check_change(change, book.model); });
}

std::vector<Waiver> RerouteJudge::read_waivers(const Change& change,
                                               std::span<const dispatch::LotNote> notes) {
  const Watch& watch = change.watch;
  std::vector<Waiver> waivers;
  const auto add = [&](WaiverKind kind, std::uint16_t step, std::uint16_t from_step) {
    waivers.push_back({.kind = kind, .at = change.at, .step = step, .from_step = from_step});
  };
  for (const dispatch::LotNote& note : notes) {
    const std::string& text = note.text;
    if (note.kind != dispatch::NoteKind::kWaiver || !text.ends_with(" is lifted")) continue;
    if (watch.lifting.empty())
      context_.fail("confirmed", "lot {} lacks --lift-restrictions, but {}", change.lot.id, text);
    if (text.starts_with("the rework route")) add(WaiverKind::kBypass, 0, 0);
    for (const stations::QueueLimit& limit : watch.route.queue_limits) {
      if (text.starts_with(fmt::format("the queue-time limit from step {} to step {} ",
                                       limit.from_step, limit.to_step)))
        add(WaiverKind::kLiftedLimit, limit.to_step, limit.from_step);
    }
    for (std::uint16_t step = 1; step < step_out(watch.route); ++step) {
      if (text.starts_with(fmt::format("the dedication of step {} ", step)))
        add(WaiverKind::kLiftedDedication, step, 0);
      if (!text.starts_with(fmt::format("the repetition of step {} ", step))) continue;
      add(WaiverKind::kBypass, 0, 0);
      const stations::PlantModel& model = cluster_.book().model;
      if (has_litho_flows(model))
        waivers.back().process = process_of(model.recipe_at(watch.route, step).name);
    }
  }
  return waivers;
}

void RerouteJudge::record_change(const Watch& watch, const dispatch::Book& book,
                                 const dispatch::Lot& lot) {
  if (watch.before.is_unresolved)
    return context_.fail("confirmed", "lot {} changes its route before it is resolved", lot.id);
  const bool leaves_rework = watch.before.is_idle &&
                             watch.route.rework_origin(watch.before.step) != 0 &&
                             book.route_of(lot).rework_origin(lot.step) == 0;
  changes_.push_back({watch, lot, wafer_names(book, lot), leaves_rework, context_.now()});
}

bool RerouteJudge::check_change(const Change& change, const stations::PlantModel& model) {
  const dispatch::Lot& lot = change.lot;
  const Snapshot& before = change.watch.before;
  std::vector<dispatch::LotNote> notes;
  if (lot.earlier.notes > before.notes) {
    notes = cluster_.archived_notes(lot);
    if (notes.size() < lot.earlier.notes) return false;
  }
  notes.resize(lot.earlier.notes);
  notes.insert(notes.end(), lot.notes.begin(), lot.notes.end());
  context_.count("route changes checked");
  const std::vector<Waiver> waivers =
      read_waivers(change, std::span(notes).subspan(std::min(before.notes, notes.size())));
  for (const Waiver& waiver : waivers)
    wafers_.waive(change.wafers, model, change.watch.route, waiver);
  if (!change.leaves_rework) return true;
  if (std::ranges::count(waivers, WaiverKind::kBypass, &Waiver::kind) > 0) {
    context_.count("waived rework");
  } else {
    context_.fail("rework", "lot {} leaves its rework route at step {} without a recorded waiver",
                  lot.id, before.step);
  }
  return true;
}

}  // namespace cohort::plant_sim
