#include "services/running/scheduling/queries/command_basis.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "platform/base/text.h"
#include "services/catalog/causes.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/storage/wafer_history.h"

namespace cohort::services::scheduling {
namespace {

using dispatch::ArchivedSteps;
using dispatch::CorrectStep;
using dispatch::Lot;
using dispatch::RecordBasis;
using dispatch::StepRecord;

/// Returns a closed lot whose steps and notes all count as archived.
Lot without_history(Lot lot, const ArchivedSteps& history) {
  lot.earlier.steps = static_cast<std::uint32_t>(history.steps.size());
  lot.earlier.notes = static_cast<std::uint32_t>(history.notes.size());
  lot.history.clear();
  lot.notes.clear();
  return lot;
}

Error unrecorded_step(const Lot& lot, const ArchivedSteps& history, const CorrectStep& correction) {
  constexpr std::size_t kMaxListed = 20;
  std::vector<std::string> recent;
  for (auto step = history.steps.rbegin();
       step != history.steps.rend() && recent.size() < kMaxListed; ++step) {
    const std::string& label = step->details.operation;
    const std::string name = label.empty() ? fmt::format("step {}", step->step) : "op " + label;
    if (!step->is_skipped() && std::ranges::count(recent, name) == 0)
      recent.insert(recent.begin(), name);
  }
  return {
      Errc::kInvalidArgument,
      fmt::format("lot {} has no record of {}{}; {}", lot.id,
                  correction.operation.empty()
                      ? fmt::format("step {}", correction.step)
                      : "op " + cut_text(correction.operation, dispatch::limits::kNameBytes),
                  correction.pass ? fmt::format(" in pass {}", *correction.pass) : "",
                  recent.empty() ? "it has not completed any step"
                                 : fmt::format("its latest steps are {}", fmt::join(recent, ", "))),
      std::string(catalog::cause::kStepInvalid)};
}

std::optional<std::uint32_t> find_record(const ArchivedSteps& history,
                                         const CorrectStep& correction) {
  const std::vector<bool> is_void =
      dispatch::find_void_records(history.steps.size(), history.notes);
  for (std::size_t position = history.steps.size(); position-- > 0;) {
    const StepRecord& record = history.steps[position];
    const bool is_named = correction.operation.empty()
                              ? record.step == correction.step
                              : record.details.operation == correction.operation;
    if (is_named && !is_void[position] && !record.is_skipped() &&
        correction.pass.value_or(record.pass) == record.pass)
      return static_cast<std::uint32_t>(position);
  }
  return std::nullopt;
}

std::vector<dispatch::StepTimes> list_step_times(const ArchivedSteps& history) {
  const std::vector<bool> is_void =
      dispatch::find_void_records(history.steps.size(), history.notes);
  std::vector<dispatch::StepTimes> times;
  for (std::uint32_t position = 0; position < history.steps.size(); ++position) {
    const StepRecord& step = history.steps[position];
    if (is_void[position] || step.is_skipped()) continue;
    times.push_back({position, step.step, step.details.operation, step.station, step.started_ms,
                     step.completed_ms});
  }
  return times;
}

/// Finds the lots that share a step record through splits, or have received its wafers by merges.
class RelativeSearch {
 public:
  RelativeSearch(const dispatch::Book& book, const LotArchive* archive, RecordBasis& basis,
                 bool lists_steps)
      : book_(book), archive_(archive), basis_(basis), lists_steps_(lists_steps) {}

  Result<void> run(const std::string& first) {
    pending_ = {first};
    for (std::size_t next = 0; next < pending_.size(); ++next) {
      if (next == dispatch::limits::kMaxRelatedLots) {
        return make_error(Errc::kLimit,
                          fmt::format("the step concerns more than {} lots, so it cannot be "
                                      "corrected; add a comment instead",
                                      next),
                          catalog::cause::kLimitExceeded);
      }
      const Result<Lot> lot = find_lot(book_, archive_, pending_[next]);
      if (!lot && lot.error().cause == catalog::cause::kLotUnknown) continue;  // It was purged.
      const auto history = lot ? full_history(archive_, *lot) : std::unexpected(lot.error());
      if (!history) return std::unexpected(history.error());
      const std::size_t known = basis_.relatives.size();
      visit(*lot, *history);
      if (basis_.relatives.size() == known)
        unrelated_.emplace_back(without_history(*lot, *history));
      add_receivers();
    }
    return {};
  }

 private:
  void add(const std::string& name) {
    if (!name.empty() && std::ranges::count(pending_, name) == 0) pending_.push_back(name);
  }

  void visit(const Lot& lot, const ArchivedSteps& history) {
    const std::uint32_t position = basis_.position;
    const bool has_record =
        position < history.steps.size() && history.steps[position] == basis_.record;
    // Wafers that a merge has brought in can leave again with any later split.
    bool has_wafers = has_record;
    bool is_inherited = false;
    for (const dispatch::LotNote& note : history.notes) {
      has_wafers = has_wafers || note.kind == dispatch::NoteKind::kMerge;
      const dispatch::SplitLots split = dispatch::lots_of_split(note);
      if (split.child.empty() || !has_wafers || note.history_size <= (has_record ? position : 0))
        continue;
      is_inherited = is_inherited || split.child == lot.id;
      add(split.child);
      if (has_record) add(split.parent);
    }
    if (has_record && !is_inherited) basis_.original_lot = lot.id;
    if (!has_record) return;
    add_relative(without_history(lot, history), true);
    if (lists_steps_) basis_.relatives.back().steps = list_step_times(history);
  }

  void add_relative(Lot lot, bool has_record) {
    add(lot.into);
    basis_.relatives.push_back({lot.id, has_record});
    if (book_.lot(lot.id) == nullptr) basis_.closed_lots.push_back(std::move(lot));
  }

  /// Adds the lots that have wafers from a relative. A lot may be read before its source.
  void add_receivers() {
    const auto has_received = [this](const Lot& lot) {
      return std::ranges::any_of(lot.genealogy.merges, [this](const auto& merge) {
        return std::ranges::count(basis_.relatives, merge.source, &RecordBasis::Relative::lot) > 0;
      });
    };
    for (auto lot = std::ranges::find_if(unrelated_, has_received); lot != unrelated_.end();
         lot = std::ranges::find_if(unrelated_, has_received)) {
      add_relative(std::move(*lot), false);
      unrelated_.erase(lot);
    }
  }

  const dispatch::Book& book_;
  const LotArchive* archive_;
  RecordBasis& basis_;
  bool lists_steps_;
  std::vector<std::string> pending_;
  std::vector<Lot> unrelated_;
};

}  // namespace

bool basis_needs_archive(const dispatch::Book& book, const wire::Message& change) {
  return book.rules().has(feature::kLotRecords) && may_need_basis(change) &&
         (change.text("command") == CorrectStep::kCommand ||
          book.lot(change.text("lot")) == nullptr);
}

Result<CommandBasis> read_basis(const dispatch::Book& book, const LotArchive* archive,
                                const wire::Message& change) {
  if (!basis_needs_archive(book, change)) return {};
  const Result<dispatch::Command> command = command_of(change, book.level);
  const auto* const correction = command ? std::get_if<CorrectStep>(&*command) : nullptr;
  const Result<Lot> lot = find_lot(book, archive, change.text("lot"));
  // The command itself reports an unknown lot, so that the refusal is in the audit trail.
  if (!lot && correction == nullptr && lot.error().cause == catalog::cause::kLotUnknown) return {};
  const auto history = lot ? full_history(archive, *lot) : std::unexpected(lot.error());
  if (!history) return std::unexpected(history.error());
  RecordBasis basis{.revision = book.records.revision};
  if (correction == nullptr) {
    if (book.lot(lot->id) != nullptr) return {};
    basis.closed_lots.push_back(without_history(*lot, *history));
    return CommandBasis{dispatch::encode_basis(basis), lot->id};
  }
  if (history->steps.size() < dispatch::history_size(*lot)) {
    return make_error(Errc::kRefused,
                      fmt::format("part of the history of lot {} is missing from the archive; see "
                                  "the alarm site.N.archive",
                                  lot->id));
  }
  const std::optional<std::uint32_t> position = find_record(*history, *correction);
  if (!position) return std::unexpected(unrecorded_step(*lot, *history, *correction));
  basis.position = *position;
  basis.record = history->steps[*position];
  basis.original_lot = lot->id;
  const bool lists_steps =
      !correction->station.empty() || correction->started_ms || correction->ended_ms;
  if (auto found = RelativeSearch(book, archive, basis, lists_steps).run(lot->id); !found)
    return std::unexpected(found.error());
  return CommandBasis{dispatch::encode_basis(basis), lot->id};
}

}  // namespace cohort::services::scheduling
