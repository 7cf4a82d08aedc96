#include "tests/plant_sim/history_judge.h"

#include <sstream>

#include "platform/base/feature_table.h"
#include "services/plant_book/types/hold_facts.h"
#include "tests/plant_sim/commands.h"
#include "tests/plant_sim/users.h"

namespace cohort::plant_sim {

namespace {

using dispatch::NoteKind;
using services::scheduling::LotDetail;

/// Describes the details of a stored record, or of a row in a reply.
std::string describe_details(const auto& details) {
  std::string text = fmt::format("{} {} {} {}", details.operation, details.recipe,
                                 details.recipe_version, details.user);
  for (const auto& material : details.materials) {
    if (material.substance != kCorrectedSubstance) text += " " + material.name;
  }
  return text;
}

std::string describe_step_entry(const auto& step) {
  return fmt::format("step {} at {} from {} to {} ms: {} {} {}", step.step, step.station,
                     step.started_ms, step.completed_ms, step.measured.value_or(0),
                     step.skip_reason, describe_details(step.details));
}

std::string describe_note_entry(std::string_view kind, const auto& note) {
  return fmt::format("{} {} after {} steps at {} ms: {} {} {}", kind, note.hold, note.history_size,
                     note.at_ms, note.text, note.reason, describe_details(note.details));
}

bool has_complete_history(const Context& context, Duration at) {
  return FeatureSet(context.options.level).has(feature::kCompleteHistory) &&
         at > context.upgraded_at;
}

void check_typed_values(Context& context, const Carrier& carrier, const LotDetail::Step& record) {
  for (const auto& quantity : record.quantities) {
    std::multiset<std::pair<std::int64_t, double>> measured;
    for (const Reading& reading : carrier.readings) {
      if (reading.quantity.name != quantity.name) continue;
      for (const double value : reading.sites) measured.emplace(reading.slot, value);
    }
    if (measured.empty() || quantity.omitted_values > 0) continue;
    std::multiset<std::pair<std::int64_t, double>> recorded;
    for (const auto& row : quantity.values) recorded.emplace(row.slot, row.value);
    context.count("typed values checked");
    if (recorded == measured) continue;
    context.fail("values", "lot {} measured {} as {} at step {}, but its record shows {}",
                 carrier.lot, quantity.name, measured, record.step, recorded);
  }
}

/// Checks that each corrected batch is in the record, unless a later correction has replaced it.
void check_corrections(Context& context, const LotDetail& lot) {
  std::set<std::string> expected;
  for (const LotDetail::Note& note : lot.notes) {
    std::string id;
    std::string old;
    if (note.kind != "amendment") continue;
    std::istringstream(note.text.substr(note.text.find('>') + 1)) >> id >> old >> old;
    expected.erase(old.substr(0, old.size() - 1));
    expected.insert(id);
    context.count("corrections checked");
  }
  std::set<std::string> recorded;
  for (const LotDetail::Step& step : lot.history) {
    for (const auto& material : step.details.materials) {
      if (material.substance == kCorrectedSubstance) recorded.insert(material.name);
    }
  }
  if (recorded != expected)
    context.fail("history", "lot {} was corrected to {}, but shows {}", lot.lot, expected,
                 recorded);
}

}  // namespace

void HistoryJudge::on_start(const PhysicalJob& job, const dispatch::Book& book) {
  if (!book.orders.contains(job.order) || !has_complete_history(context_, job.sent_at)) return;
  const dispatch::Order& order = book.orders.at(job.order);
  for (const std::string& name : order.lots) {
    const dispatch::Lot& lot = book.active.at(name);
    for (std::size_t i = 0; i < lot.history.size(); ++i)
      steps_[name].try_emplace(lot.earlier.steps + i, describe_step_entry(lot.history[i]));
    for (std::size_t i = 0; i < lot.notes.size() && lot.notes[i].at_ms < order.created_ms; ++i) {
      notes_[name].try_emplace(lot.earlier.notes + i,
                               describe_note_entry(to_string(lot.notes[i].kind), lot.notes[i]));
    }
  }
}

void HistoryJudge::on_command(std::uint64_t id, const dispatch::Command& command,
                              const dispatch::Book& book) {
  if (!has_complete_history(context_, context_.now())) return;
  const auto expect = [&](ExpectedNote note) {
    if (context_.scenario.has("two-person")) note.user = Users::kEngineerName;
    pending_.emplace(id, std::move(note));
  };
  if (const auto* comment = std::get_if<dispatch::CommentLot>(&command))
    expect({comment->lot, NoteKind::kComment, comment->text});
  if (const auto* hold = std::get_if<dispatch::HoldLot>(&command))
    expect({hold->lot, NoteKind::kHold, hold->reason});
  if (const auto* fix = std::get_if<dispatch::CorrectStep>(&command))
    expect({fix->lot, NoteKind::kAmendment, fix->materials.substr(fix->materials.find('=') + 1)});
  if (const auto* ship = std::get_if<dispatch::ShipLot>(&command))
    expect({ship->lot, NoteKind::kShipment, ship->recipient});
  if (const auto* set = std::get_if<dispatch::SetAttributes>(&command))
    expect({set->lot, NoteKind::kComment, set->attributes});
  const auto* const skip = std::get_if<dispatch::SkipStep>(&command);
  if (skip != nullptr && book.active.contains(skip->lot) &&
      book.route_of(book.active.at(skip->lot)).rework_origin(skip->step) != 0) {
    expect({skip->lot, NoteKind::kWaiver, fmt::format("step {} of the rework route", skip->step)});
  }
  const auto* const release = std::get_if<dispatch::ReleaseHold>(&command);
  if (release == nullptr || !book.active.contains(release->lot)) return;
  for (const dispatch::Hold& hold : book.active.at(release->lot).holds) {
    if (hold.number != release->hold) continue;
    const bool is_waiver = is_quality_hold(hold_cause(hold).kind);
    expect({release->lot, is_waiver ? NoteKind::kWaiver : NoteKind::kRelease, {}, hold.number});
  }
}

void HistoryJudge::on_answer(std::uint64_t id, bool is_confirmed) {
  const auto note = pending_.extract(id);
  if (is_confirmed && !note.empty()) expected_.push_back(note.mapped());
}

void HistoryJudge::on_data_loss() {
  for (const auto& [lot, steps] : std::exchange(steps_, {}))
    context_.exempt("append-only", "the entries preceded a data loss", lot);
  notes_.clear();
  pending_.clear();
  expected_.clear();
}

void HistoryJudge::expect_unfinished_jobs() {
  for (const PhysicalJob& job : floor_.jobs()) {
    if (job.is_move() || job.state != stations::JobState::kAborted || job.run_key.empty()) continue;
    if (!has_complete_history(context_, job.sent_at) || job.sent_at < context_.data_lost_at)
      continue;
    for (const std::string& lot : job.job.lots) {
      // The operator finds the step done, so the aborted job is recorded as that step.
      const auto is_lost_run = [&](const PhysicalJob& other) {
        return !other.is_move() && other.state == stations::JobState::kCompleted &&
               other.sent_at < context_.data_lost_at && other.job.step == job.job.step &&
               std::ranges::count(other.job.lots, lot) > 0;
      };
      if (std::ranges::any_of(floor_.jobs(), is_lost_run)) {
        context_.exempt("history", "the aborted job repeated a step that a data loss had erased",
                        lot);
        continue;
      }
      expected_.push_back(
          {.lot = lot, .kind = NoteKind::kUnfinishedJob, .station = job.job.station});
    }
  }
}

void HistoryJudge::check_entries(const std::string& lot, const Entries& earlier,
                                 const Entries& now) {
  for (const auto& [position, text] : earlier) {
    context_.count("history entries checked");
    if (now.contains(position) && now.at(position) == text) continue;
    context_.fail("append-only", "lot {} had the entry '{}', which is now '{}'", lot, text,
                  now.contains(position) ? now.at(position) : "missing");
  }
}

void HistoryJudge::check_histories(const std::vector<LotDetail>& lots) {
  for (const LotDetail& lot : lots) {
    Entries steps;
    Entries notes;
    for (const LotDetail::Step& step : lot.history)
      steps.emplace(steps.size(), describe_step_entry(step));
    for (const LotDetail::Note& note : lot.notes)
      notes.emplace(notes.size(), describe_note_entry(note.kind, note));
    check_entries(lot.lot, steps_[lot.lot], steps);
    check_entries(lot.lot, notes_[lot.lot], notes);
    check_corrections(context_, lot);
    if (lot.shipment && !lot.holds.empty())
      context_.fail("hold", "lot {} was shipped on hold", lot.lot);
  }
  expect_unfinished_jobs();
  for (const ExpectedNote& expected : expected_) {
    const auto is_match = [&](const LotDetail::Note& note) {
      return note.kind == to_string(expected.kind) && note.text.contains(expected.text) &&
             (expected.hold == 0 || note.hold == expected.hold) &&
             (expected.station.empty() || note.station == expected.station) &&
             (expected.user.empty() || note.details.user == expected.user);
    };
    const auto lot = std::ranges::find(lots, expected.lot, &LotDetail::lot);
    context_.count("notes in histories checked");
    if (lot != lots.end() && std::ranges::any_of(lot->notes, is_match)) continue;
    context_.fail("history", "lot {} lacks the {} note '{}' (hold {}, station '{}', user '{}')",
                  expected.lot, to_string(expected.kind), expected.text, expected.hold,
                  expected.station, expected.user);
  }
}

void check_step_details(Context& context, const TrackedWafer& wafer, const PhysicalJob& job,
                        const LotDetail::Step& record) {
  if (!has_complete_history(context, job.sent_at - kClockTolerance)) return;
  const Carrier& carrier = job.carrier_with(wafer.name);
  check_typed_values(context, carrier, record);
  if (record.key != job.job.key && job.sent_at < context.data_lost_at)
    return context.exempt("history", "the details of a step were lost with the data", wafer.name);
  const std::set<std::string> used = job.materials_of(carrier);
  std::set<std::string> recorded;
  for (const auto& material : record.details.materials) {
    if (material.substance != kCorrectedSubstance) recorded.insert(material.name);
  }
  if (!used.empty()) context.count("materials checked");
  if (recorded != used || record.details.recipe != job.job.recipe) {
    context.fail("history", "wafer {} ran {} with {} at step {}, but its record shows {} with {}",
                 wafer.name, job.job.recipe, used, record.step, record.details.recipe, recorded);
  }
  if (carrier.route.operation_at(job.job.step) == record.details.operation) return;
  if (job.order <= wafer.last_order_before_edit)
    return context.exempt("history", "an operation may have been renamed", wafer.name);
  context.fail("history", "wafer {} ran operation '{}', but its record shows '{}'", wafer.name,
               carrier.route.operation_at(job.job.step), record.details.operation);
}

}  // namespace cohort::plant_sim
