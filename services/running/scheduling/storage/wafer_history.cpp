#include "services/running/scheduling/storage/wafer_history.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace cohort::services::scheduling {
namespace {

template <typename Record>
const Record* find_wafer_record(const std::vector<Record>& records, const dispatch::Wafer& wafer) {
  const auto found = std::ranges::find_if(
      records, [&wafer](const Record& record) { return record.wafer.is_same(wafer); });
  return found == records.end() ? nullptr : &*found;
}

/// The period that a wafer spent in one lot.
struct Stay {
  const dispatch::Lot* lot = nullptr;
  std::size_t first_step = 0;  ///< Index in the lot's history.
  const dispatch::WaferScrap* scrap = nullptr;
  dispatch::PlantTime from_ms = 0;
};

/// Appends the steps and notes of a stay. A note with the same time as the merge or the scrap
/// counts as part of the stay.
void append_stay(const Stay& stay, WaferHistory& history) {
  const std::vector<dispatch::StepRecord>& steps = stay.lot->history;
  const std::size_t end = stay.scrap == nullptr
                              ? steps.size()
                              : std::min<std::size_t>(steps.size(), stay.scrap->history_size);
  const std::size_t begin = std::min(stay.first_step, end);
  const std::ptrdiff_t earlier_notes = std::ssize(history.notes);
  for (const dispatch::LotNote& note : stay.lot->notes) {
    const bool is_before = note.history_size < stay.first_step || note.at_ms < stay.from_ms;
    const bool is_after = stay.scrap != nullptr && (note.history_size > stay.scrap->history_size ||
                                                    note.at_ms > stay.scrap->at_ms);
    if (is_before || is_after) continue;
    const std::size_t position = std::clamp<std::size_t>(note.history_size, begin, end) - begin;
    dispatch::LotNote placed = note;
    placed.history_size = static_cast<std::uint32_t>(history.steps.size() + position);
    // A note from before a split is in both lots.
    const auto earlier_end = history.notes.begin() + earlier_notes;
    if (note.at_ms == stay.from_ms &&
        std::find(history.notes.begin(), earlier_end, placed) != earlier_end) {
      continue;
    }
    history.notes.push_back(std::move(placed));
  }
  for (std::size_t index = begin; index < end; ++index) history.steps.push_back(steps[index]);
}

/// Traces wafers, reading each lot at most once.
class WaferTracer {
 public:
  WaferTracer(const dispatch::Book& book, const LotArchive* archive)
      : book_(book), archive_(archive) {}

  Result<WaferHistory> trace(const dispatch::Lot& lot, const dispatch::Wafer& wafer) {
    WaferHistory history;
    std::vector<Stay> stays;  // Newest first.
    Result<const dispatch::Lot*> current = load(lot.id, lot.serial);
    while (true) {
      if (!current) return std::unexpected(current.error());
      // A source lot closes at its merge.
      if (!stays.empty() && *current != nullptr) stays.back().from_ms = (*current)->finished_ms;
      history.incomplete = *current == nullptr || history.lots.size() > kMaxTracedMerges;
      if (history.incomplete) break;
      const auto* const merge = find_wafer_record((*current)->genealogy.merges, wafer);
      stays.push_back({*current, merge == nullptr ? 0 : merge->history_size,
                       find_wafer_record((*current)->genealogy.scraps, wafer)});
      if (merge == nullptr) break;
      history.lots.push_back(merge->source);
      current = load(merge->source, merge->source_serial);
    }
    for (auto stay = stays.rbegin(); stay != stays.rend(); ++stay) append_stay(*stay, history);
    std::ranges::reverse(history.lots);
    return history;
  }

 private:
  /// Returns the lot with its full history, or null if it was purged from the archive.
  Result<const dispatch::Lot*> load(const std::string& name, std::uint64_t serial) {
    if (const auto known = lots_.find(serial); known != lots_.end()) return &known->second;
    std::optional<dispatch::Lot> lot;
    const dispatch::Lot* const in_book = book_.lot(name);
    if (in_book != nullptr && in_book->serial == serial) {
      lot = *in_book;
    } else if (archive_ != nullptr) {
      auto archived = archive_->lot(serial);
      if (!archived) return std::unexpected(archived.error());
      lot = std::move(*archived);
    }
    if (!lot) return nullptr;
    auto history = full_history(archive_, *lot);
    if (!history) return std::unexpected(history.error());
    lot->history = std::move(history->steps);
    lot->notes = std::move(history->notes);
    return &lots_.emplace(serial, std::move(*lot)).first->second;
  }

  const dispatch::Book& book_;
  const LotArchive* archive_;
  std::map<std::uint64_t, dispatch::Lot> lots_;  ///< Cached lots, keyed by serial number.
};

}  // namespace

Result<dispatch::ArchivedSteps> full_history(const LotArchive* archive, const dispatch::Lot& lot) {
  Result<dispatch::ArchivedSteps> history = dispatch::ArchivedSteps{lot.serial, {}};
  if (archive != nullptr) history = archive->earlier_history(lot.serial);
  if (!history) return history;
  history->steps.insert(history->steps.end(), lot.history.begin(), lot.history.end());
  history->notes.insert(history->notes.end(), lot.notes.begin(), lot.notes.end());
  dispatch::apply_amendments(history->steps, history->notes);
  return history;
}

void keep_newest_steps(WaferHistory& history, std::size_t count) {
  if (history.steps.size() <= count) return;
  const auto dropped = static_cast<std::uint32_t>(history.steps.size() - count);
  history.steps.erase(history.steps.begin(), history.steps.begin() + dropped);
  std::erase_if(history.notes,
                [dropped](const dispatch::LotNote& note) { return note.history_size < dropped; });
  for (dispatch::LotNote& note : history.notes) note.history_size -= dropped;
  history.incomplete = true;
}

Result<std::vector<WaferHistory>> merged_wafer_histories(const dispatch::Book& book,
                                                         const LotArchive* archive,
                                                         const dispatch::Lot& lot) {
  WaferTracer tracer(book, archive);
  std::vector<WaferHistory> groups;
  for (const dispatch::WaferMerge& merge : lot.genealogy.merges) {
    auto history = tracer.trace(lot, merge.wafer);
    if (!history) return std::unexpected(history.error());
    auto group = std::ranges::find_if(groups, [&history](const WaferHistory& each) {
      return each.lots == history->lots && each.steps == history->steps &&
             each.notes == history->notes;
    });
    if (group == groups.end()) group = groups.insert(group, std::move(*history));
    group->wafers.push_back(merge.wafer);
  }
  for (WaferHistory& group : groups) keep_newest_steps(group, kMaxTracedSteps / groups.size());
  return groups;
}

}  // namespace cohort::services::scheduling
