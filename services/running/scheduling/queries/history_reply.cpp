#include "services/running/scheduling/queries/history_reply.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "platform/base/limits.h"
#include "services/catalog/causes.h"
#include "services/plant_book/rules/wafers.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/storage/wafer_history.h"

namespace cohort::services::scheduling {
namespace {

/// Space for steps and notes. The rest of the message is left for the lot's other fields.
constexpr std::size_t kMaxHistoryBytes = cohort::limits::kPayloadBytes / 4 * 3;
/// Beyond this number of outcomes in a reply, processed wafers are only counted.
constexpr std::size_t kMaxListedOutcomes = 1'000;
static_assert(LotDetail::kMaxWaferValues >= stations::limits::kMaxValuesPerStep);

/// The space that is left in a reply.
class ByteBudget {
 public:
  explicit ByteBudget(std::size_t bytes) : left_(bytes) {}

  std::size_t left() const { return left_; }
  /// Deducts `bytes` if they fit. Returns false otherwise.
  bool try_take(std::size_t bytes) {
    if (bytes > left_) return false;
    left_ -= bytes;
    return true;
  }

 private:
  std::size_t left_;
};

std::size_t encoded_size_of(const auto& row) {
  return wire::to_message(row).encoded_size();
}

DetailsRow to_details_row(const dispatch::StepDetails& details) {
  DetailsRow row{details.operation, details.recipe, details.recipe_version, details.user};
  row.content_version = details.content_version;
  for (const dispatch::Material& material : details.materials) {
    row.materials.push_back(
        {std::string(dispatch::to_string(material.kind)), material.name, material.substance});
  }
  row.started_by = details.started_by;
  return row;
}

/// Converts the newest notes that fit, and returns them oldest first.
std::vector<NoteRow> to_note_rows(std::span<const dispatch::LotNote> notes, ByteBudget& budget) {
  std::vector<NoteRow> rows;
  for (auto note = notes.rbegin(); note != notes.rend() && rows.size() < LotDetail::kMaxNotes;
       ++note) {
    NoteRow row{.kind = std::string(dispatch::to_string(note->kind)),
                .history_size = note->history_size,
                .step = note->step,
                .at_ms = note->at_ms,
                .at_utc_ms = note->details.completed_utc_ms,
                .hold = note->hold,
                .station = note->station,
                .text = note->text,
                .reason = note->reason,
                .details = to_details_row(note->details)};
    if (!budget.try_take(encoded_size_of(row))) break;
    rows.push_back(std::move(row));
  }
  std::ranges::reverse(rows);
  return rows;
}

/// Returns "pass" or "fail" for a value of a pass/fail quantity, and otherwise an empty string.
std::string verdict_of(const dispatch::QuantityValues& quantity, double value) {
  if (quantity.unit != stations::kPassFailUnit) return {};
  return value == stations::kPass ? "pass" : "fail";
}

std::vector<dispatch::LotNote> void_notes_in(std::span<const dispatch::LotNote> notes) {
  std::vector<dispatch::LotNote> found;
  std::ranges::copy_if(notes, std::back_inserter(found), [](const dispatch::LotNote& note) {
    return note.kind == dispatch::NoteKind::kVoid;
  });
  return found;
}

const dispatch::LotNote* find_void_note(std::span<const dispatch::LotNote> notes,
                                        std::size_t position) {
  const auto found = std::ranges::find_if(notes, [position](const dispatch::LotNote& note) {
    return note.voids(static_cast<std::uint32_t>(position));
  });
  return found == notes.end() ? nullptr : &*found;
}

QuantityRow summarize_quantity(const dispatch::QuantityValues& quantity) {
  QuantityRow row{quantity.name, quantity.unit, quantity.low, quantity.high};
  row.missing = quantity.missing;
  row.mean_low = quantity.mean_low;
  row.mean_high = quantity.mean_high;
  row.max_range = quantity.max_range;
  for (const dispatch::WaferValues& wafer : quantity.wafers) {
    for (const auto& [site, value] : wafer.sites) {
      const double mean = row.mean.value_or(0);
      row.mean = mean + ((value - mean) / static_cast<double>(++row.count));
      row.min = std::min(value, row.min.value_or(value));
      row.max = std::max(value, row.max.value_or(value));
      const bool is_within = value >= row.low.value_or(value) && value <= row.high.value_or(value);
      if (!is_within) ++row.out_of_limits;
    }
  }
  if (row.min) row.verdict = verdict_of(quantity, *row.min);
  return row;
}

/// Converts a lot's wafers and steps to the rows of one reply.
class HistoryRows {
 public:
  HistoryRows(const LotSources& sources, const dispatch::Lot& lot)
      : sources_(sources), names_(sources.state.book().book(), sources.archive, lot) {}

  std::string wafer_name(const dispatch::Wafer& wafer) { return names_.of(wafer); }

  /// Converts the newest records whose basic rows fit, and then adds the details, newest first.
  /// Returns the rows oldest first.
  std::vector<StepRow> steps(std::span<const dispatch::StepRecord> records,
                             std::span<const dispatch::LotNote> void_notes, ByteBudget& budget) {
    std::vector<StepRow> rows;
    for (auto record = records.rbegin(); record != records.rend(); ++record) {
      StepRow row = basic_row(*record);
      row.is_void = find_void_note(void_notes, records.size() - 1 - rows.size()) != nullptr;
      if (!budget.try_take(encoded_size_of(row))) break;
      rows.push_back(std::move(row));
    }
    for (std::size_t age = 0; age < rows.size(); ++age) {
      StepRow full = full_row(records[records.size() - 1 - age], rows[age]);
      const std::size_t basic_size = encoded_size_of(rows[age]);
      if (budget.try_take(std::max(encoded_size_of(full), basic_size) - basic_size)) {
        rows[age] = std::move(full);
      }
    }
    std::ranges::reverse(rows);
    return rows;
  }

 private:
  /// Returns a row without details or values, which are marked as omitted.
  StepRow basic_row(const dispatch::StepRecord& done) const {
    StepRow row{done.step,
                done.station,
                static_cast<std::int64_t>(done.order),
                done.is_skipped() ? std::string() : sources_.state.key_of(done.order),
                done.started_ms,
                done.completed_ms,
                done.short_batch,
                done.pass > 0 ? std::optional<std::int64_t>(done.pass) : std::nullopt,
                done.measured};
    row.skip_reason = done.skip_reason;
    row.missing_values = done.values.missing;
    row.omitted_values = done.values.omitted + std::ssize(done.values.wafers);
    row.details_omitted = done.details != dispatch::StepDetails() || !done.quantities.empty() ||
                          !done.outcomes.empty();
    return row;
  }

  /// Completes a basic row. Values beyond LotDetail::kMaxWaferValues are only counted.
  StepRow full_row(const dispatch::StepRecord& done, StepRow row) {
    row.details_omitted = false;
    row.details = to_details_row(done.details);
    row.started_utc_ms = done.details.started_utc_ms;
    row.completed_utc_ms = done.details.completed_utc_ms;
    wafer_value_count_ += done.values.wafers.size();
    if (wafer_value_count_ <= LotDetail::kMaxWaferValues) {
      row.omitted_values = done.values.omitted;
      for (const auto& [wafer, value] : done.values.wafers) {
        row.wafer_values.push_back({wafer_name(wafer), wafer.slot, value});
      }
    }
    for (const dispatch::QuantityValues& quantity : done.quantities) {
      add_values(quantity, row.quantities.emplace_back(summarize_quantity(quantity)));
    }
    outcome_count_ += done.outcomes.size();
    for (const auto& [wafer, outcome] : done.outcomes) {
      if (outcome == stations::WaferOutcome::kProcessed && outcome_count_ > kMaxListedOutcomes) {
        ++row.omitted_outcomes;
        continue;
      }
      row.wafer_outcomes.push_back(
          {wafer_name(wafer), wafer.slot, std::string(to_string(outcome))});
    }
    return row;
  }

  void add_values(const dispatch::QuantityValues& quantity, QuantityRow& row) {
    site_value_count_ += static_cast<std::size_t>(row.count);
    if (site_value_count_ > LotDetail::kMaxWaferValues) {
      row.omitted_values = row.count;
      return;
    }
    for (const auto& [wafer, sites] : quantity.wafers) {
      const std::string name = wafer_name(wafer);
      for (const auto& [site, value] : sites) {
        row.values.push_back({name, wafer.slot, value, site, verdict_of(quantity, value)});
      }
    }
  }

  const LotSources& sources_;
  WaferNames names_;
  std::size_t wafer_value_count_ = 0;
  std::size_t site_value_count_ = 0;
  std::size_t outcome_count_ = 0;
};

LotDetail::WaferGroup to_wafer_group(WaferHistory history, HistoryRows& rows, ByteBudget budget) {
  LotDetail::WaferGroup group;
  for (const dispatch::Wafer& wafer : history.wafers) {
    group.wafers.push_back(rows.wafer_name(wafer));
  }
  ByteBudget for_notes(budget.left() / 4);
  budget.try_take(for_notes.left());
  group.history = rows.steps(history.steps, void_notes_in(history.notes), budget);
  keep_newest_steps(history, group.history.size());
  group.notes = to_note_rows(history.notes, for_notes);
  group.omitted_notes = std::ssize(history.notes) - std::ssize(group.notes);
  group.lots = std::move(history.lots);
  group.incomplete = history.incomplete;
  return group;
}

/// Keeps only the records of one job, and the notes that void them.
void keep_job(std::int64_t job, std::vector<dispatch::StepRecord>& steps,
              std::vector<dispatch::LotNote>& notes) {
  std::vector<dispatch::StepRecord> all_steps = std::exchange(steps, {});
  const std::vector<dispatch::LotNote> all_notes = std::exchange(notes, {});
  for (std::size_t position = 0; position < all_steps.size(); ++position) {
    dispatch::StepRecord& record = all_steps[position];
    if (record.is_skipped() || !std::cmp_equal(record.order, job)) continue;
    steps.push_back(std::move(record));
    if (const dispatch::LotNote* const note = find_void_note(all_notes, position)) {
      dispatch::LotNote& kept = notes.emplace_back(*note);
      kept.history_size = static_cast<std::uint32_t>(steps.size());
      kept.void_records = 1;
    }
  }
}

/// Reduces the histories to the records of one job. Returns false if none has such a record.
bool select_job(std::int64_t job, dispatch::ArchivedSteps& own, std::vector<WaferHistory>& merged) {
  keep_job(job, own.steps, own.notes);
  for (WaferHistory& history : merged) keep_job(job, history.steps, history.notes);
  std::erase_if(merged, [&own](const WaferHistory& history) {
    return history.steps.empty() || history.steps == own.steps;
  });
  return !own.steps.empty() || !merged.empty();
}

}  // namespace

Result<void> add_wafers_and_history(const LotSources& sources, const dispatch::Lot& lot,
                                    const HistoryPage& page, LotDetail& answer) {
  auto own = full_history(sources.archive, lot);
  if (!own) return std::unexpected(own.error());
  auto merged = merged_wafer_histories(sources.state.book().book(), sources.archive, lot);
  if (!merged) return std::unexpected(merged.error());
  if (page.job != 0 && !select_job(page.job, *own, *merged)) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("job {} is not in the history of lot {}", page.job, lot.id),
                      catalog::cause::kJobUnknown);
  }
  HistoryRows rows(sources, lot);
  answer.page = page;
  for (const dispatch::Wafer& wafer : lot.wafers) {
    answer.wafer_slots.push_back({wafer.slot, rows.wafer_name(wafer)});
  }
  for (const dispatch::WaferScrap& scrap : lot.genealogy.scraps) {
    answer.scraps.push_back({rows.wafer_name(scrap.wafer), scrap.wafer.slot, scrap.step,
                             scrap.history_size, scrap.at_ms, scrap.reason, scrap.station});
  }
  ByteBudget budget(kMaxHistoryBytes);
  const std::vector<dispatch::LotNote> void_notes = void_notes_in(own->notes);
  const auto skipped = std::clamp<std::int64_t>(page.note_offset, 0, std::ssize(own->notes));
  own->notes.erase(own->notes.end() - skipped, own->notes.end());
  ByteBudget for_notes(kMaxHistoryBytes / 2);  // Long comments must leave room for the steps.
  answer.notes = to_note_rows(own->notes, for_notes);
  budget.try_take((kMaxHistoryBytes / 2) - for_notes.left());
  answer.omitted_notes = std::ssize(own->notes) - std::ssize(answer.notes);
  answer.history = rows.steps(own->steps, void_notes, budget);
  if (answer.history.size() < own->steps.size()) {
    return make_error(Errc::kLimit,
                      fmt::format("the history of lot {} has {} steps, which do not fit in one "
                                  "reply; query single jobs instead",
                                  lot.id, own->steps.size()));
  }
  for (WaferHistory& history : *merged) {
    answer.wafer_groups.push_back(
        to_wafer_group(std::move(history), rows, ByteBudget(budget.left() / merged->size())));
  }
  return {};
}

}  // namespace cohort::services::scheduling
