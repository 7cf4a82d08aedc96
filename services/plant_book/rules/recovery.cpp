#include "services/plant_book/rules/recovery.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/permits.h"

namespace cohort::services::dispatch {
namespace {

using KeyOf = std::function<std::string(std::uint64_t)>;

/// Station name recorded in a lot's history if no tool has a record of the step.
constexpr const char* kUnknownStation = "unknown";

/// Returns the lot's first LostStep at or after its current route position, or null.
const LostStep* next_lost_step(const Book& book, const Lot& lot) {
  const std::set<LostStep>& all = book.recovery.lost_steps;
  const auto found = all.lower_bound({lot.id, lot.pass, lot.step});
  return found != all.end() && found->lot == lot.id ? &*found : nullptr;
}

bool is_next_step(const LostStep& lost, const Lot& lot) {
  return lost.pass == lot.pass && lost.step == lot.step;
}

/// Finds a tool that is in the state `check` and could have run an unverified lot's next step.
/// Returns an empty string if there is none.
std::string find_tool_for(const Book& book, const Lot& lot, ToolCheck check) {
  if (!book.recovery.unverified.contains(lot.id) || book.is_done(lot)) return {};
  std::string first;
  for (const std::size_t index : book.stations.of_family(book.recipe_of(lot).family)) {
    const auto tool = book.recovery.tools.find(book.stations[index].name);
    if (tool == book.recovery.tools.end() || tool->second.check != check) continue;
    if (first.empty() || tool->first < first) first = tool->first;
  }
  return first;
}

/// Finds a tool that could have run an unverified lot's next step without leaving a record.
/// Returns an empty string if there is none.
std::string find_tool_without_records(const Book& book, const Lot& lot) {
  std::string tool = find_tool_for(book, lot, ToolCheck::kRecordsMissing);
  const Recovery& recovery = book.recovery;
  if (!tool.empty() || !recovery.unverified.contains(lot.id) || book.is_done(lot)) return tool;
  std::set<std::string> tools = recovery.switched_tools;
  if (const auto earlier = recovery.earlier_doubts.find(lot.id);
      earlier != recovery.earlier_doubts.end())
    tools.insert(earlier->second.begin(), earlier->second.end());
  const auto found = std::ranges::find_if(tools, [&](const std::string& name) {
    const BookStation* const station = book.station(name);
    return station != nullptr && station->family == book.recipe_of(lot).family;
  });
  return found == tools.end() ? "" : *found;
}

/// Keeps the doubts of the lots that have not reached a tool with missing records yet. The next
/// check of that tool finds nothing wrong, because it starts from the tool's new records.
void keep_earlier_doubts(Book& book) {
  if (!book.rules().has(feature::kLostPeriods) || COHORT_MUTANT("second_restart_ends_doubt"))
    return;
  Recovery& recovery = book.recovery;
  std::erase_if(recovery.earlier_doubts,
                [&book](const auto& entry) { return !book.active.contains(entry.first); });
  for (const auto& [name, tool] : recovery.tools) {
    if (tool.check != ToolCheck::kRecordsMissing) continue;
    for (const std::string& id : recovery.unverified) {
      if (book.active.contains(id)) recovery.earlier_doubts[id].insert(name);
    }
  }
}

/// Returns true if a tool other than `tool` may have run the lot's next step during the lost
/// period.
bool has_other_candidate(const Book& book, const Lot& lot, const std::string& tool) {
  const Recovery& recovery = book.recovery;
  for (auto lost = recovery.lost_steps.lower_bound({lot.id, lot.pass, lot.step});
       lost != recovery.lost_steps.end() && lost->lot == lot.id && is_next_step(*lost, lot);
       ++lost) {
    if (lost->station != tool) return true;
  }
  return std::ranges::any_of(book.stations.of_family(book.recipe_of(lot).family),
                             [&](std::size_t index) {
                               const std::string& name = book.stations[index].name;
                               const auto known = recovery.tools.find(name);
                               const bool has_records = known != recovery.tools.end() &&
                                                        known->second.check == ToolCheck::kDone &&
                                                        known->second.memory_since_ns != 0;
                               return name != tool && !has_records;
                             });
}

void hold_idle_lots_in_doubt(Change& change) {
  Book& book = change.book;
  for (const std::string& id : std::set(book.recovery.unverified)) {
    if (!book.active.contains(id)) continue;
    const Lot& lot = std::as_const(book.active).at(id);
    if (lot.order == 0 && is_in_doubt(book, lot)) hold_if_in_doubt(change, book.active.at(id));
  }
}

bool has_unverified_lots(const Book& book) {
  return std::ranges::any_of(book.recovery.unverified,
                             [&book](const std::string& id) { return book.active.contains(id); });
}

std::string find_pending_tool(const Recovery& recovery) {
  for (const auto& [name, tool] : recovery.tools) {
    if (tool.check == ToolCheck::kPending) return name;
  }
  return {};
}

bool is_lost_job(const Book& book, const stations::RecordedStep& job, const KeyOf& key_of) {
  const Lot* const lot = book.lot(job.lot);
  if (lot == nullptr) return !is_retired_lot_name(book, job.lot);
  if (is_over(lot->state)) return false;
  if (std::pair(job.pass, job.step) < std::pair(lot->pass, lot->step)) return false;
  std::vector<std::uint64_t> known = lot->undone;
  if (lot->question.order != 0) known.push_back(lot->question.order);
  if (lot->order != 0 && may_have_begun(book.orders.at(lot->order))) known.push_back(lot->order);
  return std::ranges::none_of(known, [&](std::uint64_t order) { return key_of(order) == job.key; });
}

/// Returns true if an unrecorded split or merge could have caused the job to include this lot's
/// wafers.
bool may_share_wafers(const Book& book, const Lot& lot, const stations::RecordedStep& job) {
  if (job.step != lot.step || job.lot == lot.id) return false;
  if (job.product != lot.product && job.product != stations::kMixedProduct) return false;
  const Lot* const other = book.lot(job.lot);
  return other == nullptr || other->wafers.size() + lot.wafers.size() <= limits::kWafersPerLot;
}

/// Records the lost steps in the book. Returns false if their total number would exceed
/// kMaxLostSteps.
bool store_lost_steps(Book& book, const std::vector<LostStep>& steps) {
  std::set<LostStep>& all = book.recovery.lost_steps;
  if (all.size() + steps.size() > kMaxLostSteps) {
    std::erase_if(all, [&book](const LostStep& lost) { return !book.active.contains(lost.lot); });
  }
  if (all.size() + steps.size() > kMaxLostSteps) return false;
  all.insert(steps.begin(), steps.end());
  return true;
}

bool keeps_job_records(const Book& book, const BookStation& station) {
  const stations::EquipmentKind kind = book.family_of(station).kind;
  return !stations::moves_carriers(kind) && kind != stations::EquipmentKind::kStocker &&
         !station.is_manual;
}

/// Returns true if automatic dispatch could repeat, on a connected tool, a step that was done at
/// this manual tool. Elsewhere the traveler check at track-in prevents that.
bool has_dispatched_sibling(const Book& book, const BookStation& tool) {
  if (!tool.is_manual || book.model.has_manual_transport) return false;
  return std::ranges::any_of(book.stations.of_family(tool.family), [&book](std::size_t index) {
    return !book.stations[index].is_manual;
  });
}

/// Treats manual tools as tools whose records are lost, where has_dispatched_sibling() requires it.
void check_manual_tools(Change& change) {
  Book& book = change.book;
  bool has_doubts = false;
  for (const BookStation& station : book.stations) {
    if (!station.is_manual) continue;
    book.recovery.tools.erase(station.name);
    if (!has_dispatched_sibling(book, station)) continue;
    book.recovery.tools[station.name].check = ToolCheck::kRecordsMissing;
    has_doubts = true;
  }
  if (has_doubts || !book.recovery.switched_tools.empty()) hold_idle_lots_in_doubt(change);
}

/// Requests the job records of tools that were added since the restart. A tool that is missing from
/// a restored backup may already have processed the lots that are still unverified.
void check_added_tools(Book& book) {
  if (!has_unverified_lots(book) || COHORT_MUTANT("added_tool_not_reconciled")) return;
  for (const BookStation& station : book.stations) {
    if (!keeps_job_records(book, station) || book.recovery.tools.contains(station.name)) continue;
    book.recovery.tools[station.name].check = ToolCheck::kPending;
  }
}

}  // namespace

ReconcileTool compare_records(const Book& book, const std::string& tool,
                              const stations::StationRecords& records, const KeyOf& key_of) {
  const auto found = book.recovery.tools.find(tool);
  const ToolRecovery known = found == book.recovery.tools.end() ? ToolRecovery() : found->second;
  const bool is_same_memory = known.memory_since_ns == records.memory_since_ns;
  const std::uint64_t checked = is_same_memory ? known.jobs_checked : 0;
  ReconcileTool result{tool, is_same_memory || known.memory_since_ns == 0, records.memory_since_ns,
                       records.jobs_started};
  std::vector<const stations::RecordedStep*> lost;
  for (const stations::RecordedStep& job : records.steps) {
    if (job.number <= checked || !is_lost_job(book, job, key_of)) continue;
    lost.push_back(&job);
    result.lost_steps.push_back({job.lot, job.pass, job.step, {}, tool});
  }
  if (lost.empty()) return result;
  // If the tool's job list is full and even its oldest job is missing from the book, earlier jobs
  // may be missing too.
  const bool is_full = records.steps.size() == stations::kMaxRecordedSteps;
  if (is_full && lost.front() == &records.steps.front()) result.is_complete = false;
  for (const auto& [id, lot] : book.active) {
    if (!book.recovery.unverified.contains(id)) continue;
    const auto job = std::ranges::find_if(
        lost, [&](const auto* each) { return may_share_wafers(book, lot, *each); });
    if (job != lost.end()) result.lost_steps.push_back({id, lot.pass, lot.step, (*job)->lot, tool});
  }
  return result;
}

bool needs_baseline(const Book& book, const std::string& tool) {
  if (!book.rules().has(feature::kPermits)) return false;
  if (const auto found = book.recovery.tools.find(tool); found != book.recovery.tools.end()) {
    const ToolRecovery& known = found->second;
    if (known.memory_since_ns != 0 || known.check == ToolCheck::kPending) return false;
  }
  const BookStation* const station = book.station(tool);
  return station != nullptr && keeps_job_records(book, *station);
}

std::string find_awaited_tool(const Book& book, const Order& order, bool any_family) {
  const Recovery& recovery = book.recovery;
  const auto own = recovery.tools.find(order.station);
  if (own != recovery.tools.end() && own->second.check == ToolCheck::kPending) return order.station;
  for (const std::string& id : order.lots) {
    if (!recovery.unverified.contains(id)) continue;
    if (any_family) return find_pending_tool(recovery);
    if (order.kind == OrderKind::kMove) continue;
    std::string tool = find_tool_for(book, book.active.at(id), ToolCheck::kPending);
    if (!tool.empty()) return tool;
  }
  return {};
}

Result<void> carry_out(Change& change, const BeginRecovery& begin) {
  const Book& book = change.book;
  Recovery& recovery = change.book.recovery;
  if (!book.rules().has(feature::kPermits) || recovery.life == begin.life) return {};
  recovery.life = begin.life;
  if (COHORT_MUTANT("restore_not_reconciled")) return {};
  if (!has_unverified_lots(book)) recovery.switched_tools.clear();
  keep_earlier_doubts(change.book);
  recovery.unverified.clear();
  for (const auto& [id, lot] : book.active) {
    // Skip lots whose names are too long. Stations reject such names, so these lots cannot have
    // been processed.
    if (id.size() <= limits::kNameBytes) recovery.unverified.insert(id);
  }
  for (const BookStation& station : book.stations) {
    if (keeps_job_records(book, station)) recovery.tools[station.name].check = ToolCheck::kPending;
  }
  check_manual_tools(change);
  return {};
}

Result<void> carry_out(Change& change, const ReconcileTool& reconcile) {
  Book& book = change.book;
  if (needs_baseline(book, reconcile.station) && !COHORT_MUTANT("unused_tool_has_no_baseline")) {
    book.recovery.tools[reconcile.station].memory_since_ns = reconcile.memory_since_ns;
  }
  const auto found = book.recovery.tools.find(reconcile.station);
  if (found == book.recovery.tools.end() || found->second.check != ToolCheck::kPending) return {};
  ToolRecovery& tool = found->second;
  const bool is_stored = store_lost_steps(book, reconcile.lost_steps);
  tool.check = reconcile.is_complete && is_stored ? ToolCheck::kDone : ToolCheck::kRecordsMissing;
  if (reconcile.memory_since_ns != 0) {
    tool.memory_since_ns = reconcile.memory_since_ns;
    tool.jobs_checked = reconcile.jobs_started;
  }
  if (!reconcile.lost_steps.empty()) {
    book.recovery.restored_ms = book.now_ms;
    book.recovery.example = reconcile.lost_steps.front();
  }
  std::set<std::string> affected;
  if (tool.check == ToolCheck::kRecordsMissing)
    affected.insert(book.recovery.unverified.begin(), book.recovery.unverified.end());
  for (const LostStep& lost : reconcile.lost_steps) affected.insert(lost.lot);
  for (const std::string& id : affected) {
    if (!book.active.contains(id)) continue;
    const Lot& lot = std::as_const(book.active).at(id);
    if (lot.order == 0 && is_in_doubt(book, lot)) hold_if_in_doubt(change, book.active.at(id));
  }
  return {};
}

Result<void> carry_out(Change& change, const NoteDataLoss& loss) {
  Recovery& recovery = change.book.recovery;
  if (loss.restore_id != 0) recovery.restore_id = loss.restore_id;
  recovery.is_paused |= loss.pauses && !COHORT_MUTANT("restore_not_paused");
  return {};
}

Result<void> carry_out(Change& change, const ResumePlant& resume) {
  Book& book = change.book;
  if (auto valid = check_reason(book, resume.reason); !valid) return valid;
  if (!book.recovery.is_paused) {
    return refused(cause::kPlantNotPaused,
                   "the plant is not paused, so there is nothing to resume");
  }
  const std::vector<std::string> tools = catalog::split_list(resume.switched_tools);
  for (const std::string& tool : tools) {
    if (book.station(tool) != nullptr) continue;
    return refused(cause::kStationUnknown,
                   "station '{}' is unknown; first apply a plant file that lists it",
                   cut_text(tool, limits::kNameBytes));
  }
  book.recovery.is_paused = false;
  book.recovery.switched_tools.insert(tools.begin(), tools.end());
  hold_idle_lots_in_doubt(change);
  return {};
}

Result<void> check_not_paused(const Book& book) {
  if (!book.recovery.is_paused) return {};
  return refused(cause::kPlantPaused, "{}", kPausedText);
}

void update_switched_tools(Book& book, const stations::PlantModel& model) {
  std::erase_if(book.recovery.switched_tools,
                [&model](const std::string& name) { return model.station(name) == nullptr; });
  if (!book.recovery.is_paused) return;
  for (const stations::Station& station : model.stations) {
    const BookStation* const known = book.station(station.name);
    if (known != nullptr && known->is_manual != station.is_manual)
      book.recovery.switched_tools.insert(station.name);
  }
}

bool has_lost_steps(const Book& book, const std::string& lot) {
  const auto found = book.recovery.lost_steps.lower_bound({lot});
  return found != book.recovery.lost_steps.end() && found->lot == lot;
}

bool needs_records_to_resolve(const Book& book, const Lot& lot) {
  return book.rules().has(feature::kCompleteHistory) && is_unrecorded_step_in_doubt(book, lot);
}

bool is_in_doubt(const Book& book, const Lot& lot) {
  return next_lost_step(book, lot) != nullptr || !find_tool_without_records(book, lot).empty();
}

std::string recorded_tool(const Book& book, const Lot& lot) {
  const LostStep* const lost = next_lost_step(book, lot);
  if (lost == nullptr || !is_next_step(*lost, lot)) return kUnknownStation;
  // A job for another lot may not have included these wafers.
  const bool is_guess = book.rules().has(feature::kCompleteHistory) && !lost->ran_as.empty() &&
                        has_other_candidate(book, lot, lost->station);
  return is_guess && !COHORT_MUTANT("guessed_tool_recorded") ? kUnknownStation : lost->station;
}

bool is_unrecorded_step_in_doubt(const Book& book, const Lot& lot) {
  const auto details = book.recovery.questions.find(lot.id);
  if (lot.question.order == 0 || details == book.recovery.questions.end()) return false;
  const LostStep* const lost = next_lost_step(book, lot);
  return details->second.is_from_recovery && (lost == nullptr || !is_next_step(*lost, lot));
}

Result<void> check_verified(const Book& book, const Lot& lot) {
  const std::string tool = find_tool_for(book, lot, ToolCheck::kPending);
  if (tool.empty() || COHORT_MUTANT("unverified_lot_changed")) return {};
  return refused(
      cause::kRecoveryPending,
      "lot {0} cannot be changed until the job records of {1} are read after the restart; try "
      "again, or run: cohort stations set {1} unscheduled-down",
      lot.id, tool);
}

void hold_if_in_doubt(Change& change, Lot& lot) {
  Book& book = change.book;
  if (lot.question.order != 0 || !is_in_doubt(book, lot)) return;
  const LostStep* const lost = next_lost_step(book, lot);
  const std::string station =
      lost != nullptr ? lost->station : find_tool_without_records(book, lot);
  std::string reason = fmt::format("the job records of {} are missing after a restart", station);
  if (lost != nullptr) {
    reason = fmt::format("{} started step {} after the restored backup", lost->station, lost->step);
    if (!lost->ran_as.empty()) reason += " on lot " + lost->ran_as + ", possibly with these wafers";
  }
  if (lot.state == LotState::kHeld) change.applied.held.push_back(lot.id);
  if (book.is_done(lot)) {
    add_hold(book, lot, HoldCause{HoldKind::kRecordsLost, station},
             reason + "; check the rework, then run: cohort lots release-hold");
    mark_verified(book, lot.id);
  } else {
    reason += fmt::format("; check whether step {} was done, then run: cohort lots resolve {}",
                          lot.step, lot.id);
    // The ID of the lost order is unknown, so allocate a new ID for the open question.
    open_question(book, lot, {++book.counters.orders_created, station, {}}, reason,
                  {.earliest_ms = last_started_ms(lot), .is_from_recovery = true});
  }
  apply_pending_holds(change, lot);
}

void mark_verified(Book& book, const std::string& lot) {
  book.recovery.unverified.erase(lot);
  book.recovery.earlier_doubts.erase(lot);
  std::set<LostStep>& all = book.recovery.lost_steps;
  auto step = all.lower_bound({lot});
  while (step != all.end() && step->lot == lot) step = all.erase(step);
}

void note_permit(Book& book, const Order& order) {
  for (const std::string& id : order.lots) mark_verified(book, id);
  ToolRecovery& tool = book.recovery.tools[order.station];
  if (tool.memory_since_ns != order.start.memory_since_ns) tool.jobs_checked = 0;
  tool.memory_since_ns = order.start.memory_since_ns;
}

void update_recovery(Change& change, const Command& command) {
  const Book& book = change.book;
  Recovery& recovery = change.book.recovery;
  const auto inherit = [&](const std::string& from, const std::string& to) {
    if (!recovery.unverified.contains(from)) return;
    recovery.unverified.insert(to);
    if (const auto found = recovery.earlier_doubts.find(from);
        found != recovery.earlier_doubts.end())
      recovery.earlier_doubts[to].insert(found->second.begin(), found->second.end());
    std::erase_if(recovery.unverified, [&](const auto& id) { return !book.active.contains(id); });
  };
  if (const auto* split = std::get_if<SplitLot>(&command)) {
    for (const std::string& id : change.applied.released) inherit(split->lot, id);
  } else if (const auto* merge = std::get_if<MergeLot>(&command)) {
    inherit(merge->lot, merge->into);
  } else if (std::holds_alternative<ChangeModel>(command)) {
    std::erase_if(recovery.tools,
                  [&book](const auto& tool) { return book.station(tool.first) == nullptr; });
    check_added_tools(change.book);
    check_manual_tools(change);
  }
}

}  // namespace cohort::services::dispatch
