#include "services/running/scheduling/queries/record_answers.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <sstream>
#include <utility>

#include "platform/base/text.h"
#include "services/plant_book/rules/attributes.h"
#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/queries/job_matcher.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/queries/trace_answers.h"

namespace cohort::services::scheduling {
namespace {

using dispatch::Lot;
using dispatch::LotNote;
using dispatch::StepRecord;

constexpr std::uint64_t kMaxLotsPerPage = 5'000;
constexpr std::size_t kMaxNamedLots = 1'000;
/// Approximate encoded sizes.
constexpr std::size_t kEntryBytes = 200;
constexpr std::size_t kValueBytes = 12;

/// The next lot, and the numbers of its steps and notes that earlier pages have had.
struct RecordCursor {
  std::uint64_t serial = 1;
  std::size_t steps = 0;
  std::size_t notes = 0;
};

Result<RecordCursor> parse_record_cursor(const std::string& text) {
  RecordCursor cursor;
  if (text.empty() || std::istringstream(text) >> cursor.serial >> cursor.steps >> cursor.notes)
    return cursor;
  return make_error(Errc::kInvalidArgument,
                    "the cursor is invalid; use the value of 'next' from the previous page");
}

std::size_t estimate_size(const StepRecord& step) {
  std::size_t values = step.values.wafers.size() + step.outcomes.size();
  for (const dispatch::QuantityValues& quantity : step.quantities) {
    for (const dispatch::WaferValues& wafer : quantity.wafers) values += 1 + wafer.sites.size();
  }
  return kEntryBytes + (values * kValueBytes);
}

std::size_t estimate_size(const LotNote& note) {
  return kEntryBytes + note.text.size() + note.reason.size() +
         (note.amended.empty() ? 0 : estimate_size(note.amended.front()));
}

/// Counts the wafers with which a lot started, for a record from below feature::kLotRecords.
std::uint8_t count_started_wafers(const Lot& lot) {
  auto count = std::ssize(lot.wafers) + std::ssize(lot.genealogy.scraps);
  for (const LotNote& note : lot.notes) {
    // The text starts with a list of slots, and lot names have no commas.
    const auto listed = 1 + std::ranges::count(note.text, ',');
    if (note.kind == dispatch::NoteKind::kSplit) count += listed;
    if (note.kind == dispatch::NoteKind::kMerge) count -= listed;
  }
  return static_cast<std::uint8_t>(std::clamp<std::ptrdiff_t>(count, 0, UINT8_MAX));
}

class PageWriter {
 public:
  PageWriter(const dispatch::Book& book, const LotArchive* archive, const RecordFilter& filter,
             JobMatcher& matcher, std::size_t bytes)
      : book_(book), archive_(archive), filter_(filter), matcher_(matcher), max_bytes_(bytes) {
    for (const auto* lots : {&book.active, &book.past}) {
      for (const auto& [name, lot] : *lots) in_book_.emplace(lot.serial, &lot);
    }
    // A hold that lasts has no entry in the period.
    for (const auto& [name, holds] : book.records.finished_holds) {
      if (archive != nullptr) held_.insert(archive->find(name).value_or(std::nullopt).value_or(0));
    }
  }

  bool is_full() const { return bytes_ >= max_bytes_; }

  /// Adds the lot at the cursor if it matches, and advances the cursor.
  Result<void> add(RecordCursor& cursor, const JobSummary* summary, RecordPage& page) {
    Result<std::optional<Lot>> lot = load(cursor.serial, summary);
    if (!lot) return std::unexpected(lot.error());
    if (*lot) page.parts.push_back(take_part(std::move(**lot), cursor));
    if (!*lot || !page.parts.back().continues) cursor = {cursor.serial + 1};
    return {};
  }

  /// Returns the period that the page's lots have spent in the plant.
  TraceFilter covered_period() const {
    if (covered_.empty()) return {};
    return {.from = WallTime{millis(covered_.first_ms).count()},
            .to = WallTime{millis(covered_.last_ms + 1).count()}};
  }
  bool lacks_steps() const { return lacks_steps_; }

 private:
  Result<std::optional<Lot>> load(std::uint64_t serial, const JobSummary* summary) {
    Result<std::optional<Lot>> found = std::nullopt;
    if (const auto own = in_book_.find(serial); own != in_book_.end()) {
      found = *own->second;
    } else if (archive_ != nullptr &&
               (summary == nullptr || held_.contains(serial) || matcher_.may_match(*summary))) {
      found = archive_->lot(serial);
    }
    if (!found || !*found) return found;
    Lot& lot = **found;
    bytes_ += kEntryBytes * (1 + lot.history.size());
    if ((!filter_.product.empty() && lot.product != filter_.product) ||
        !dispatch::has_attributes(lot.facts.attributes, filter_.attributes))
      return std::nullopt;
    if (filter_.detail == RecordFilter::kNoHistory) {
      lot.history.clear();
      lot.notes.clear();
      return found;
    }
    if (archive_ != nullptr) {
      Result<dispatch::ArchivedSteps> earlier = archive_->earlier_history(serial);
      if (!earlier) return std::unexpected(earlier.error());
      lacks_steps_ = lacks_steps_ || earlier->steps.size() < lot.earlier.steps;
      bytes_ += kEntryBytes * earlier->steps.size();
      std::ranges::move(lot.history, std::back_inserter(earlier->steps));
      std::ranges::move(lot.notes, std::back_inserter(earlier->notes));
      lot.history = std::move(earlier->steps);
      lot.notes = std::move(earlier->notes);
    }
    lot.earlier = {};
    if (lot.facts.started_wafers == 0 && lot.parent.empty())
      lot.facts.started_wafers = count_started_wafers(lot);
    const TimeSpan span = complete_dates(lot);
    if (!matcher_.overlaps(span)) return std::nullopt;
    covered_.extend(span);
    return found;
  }

  /// Sets all UTC times of a lot, and returns their span.
  TimeSpan complete_dates(Lot& lot) const {
    TimeSpan span;
    const auto date = [&](std::int64_t& utc_ms, dispatch::PlantTime plant_ms) {
      utc_ms = matcher_.date_of(utc_ms, plant_ms);
      span.extend({utc_ms, utc_ms});
    };
    const auto date_step = [&](StepRecord& step) {
      date(step.details.started_utc_ms, step.started_ms);
      date(step.details.completed_utc_ms, step.completed_ms);
      if (filter_.detail == RecordFilter::kAll) return;
      step.values = {};
      for (dispatch::QuantityValues& quantity : step.quantities) quantity.wafers.clear();
    };
    date(lot.facts.started_utc_ms, lot.released_ms);
    std::int64_t now_utc_ms = 0;
    dispatch::is_over(lot.state) ? date(lot.facts.closed_utc_ms, dispatch::out_time(lot))
                                 : date(now_utc_ms, book_.now_ms);
    if (dispatch::is_held_after_finish(lot)) date(now_utc_ms, book_.now_ms);
    if (lot.facts.shipment) date(lot.facts.shipment->utc_ms, lot.facts.shipment->at_ms);
    std::ranges::for_each(lot.history, date_step);
    for (LotNote& note : lot.notes) {
      date(note.details.completed_utc_ms, note.at_ms);
      std::ranges::for_each(note.amended, date_step);
    }
    return span;
  }

  /// Keeps the entries from `done` on that fit, but at least one. Returns true if more follow.
  template <typename Entry>
  bool keep_fitting(std::vector<Entry>& entries, std::size_t& done, std::size_t& bytes) const {
    const std::size_t first = std::min(done, entries.size());
    for (done = first; done < entries.size() && bytes < max_bytes_; ++done)
      bytes += estimate_size(entries[done]);
    const bool has_more = done < entries.size();
    entries.resize(done);
    entries.erase(entries.begin(), entries.begin() + static_cast<std::ptrdiff_t>(first));
    return has_more;
  }

  RecordPage::Part take_part(Lot lot, RecordCursor& cursor) {
    RecordPage::Part part;
    std::size_t bytes = 0;
    part.continues = keep_fitting(lot.history, cursor.steps, bytes);
    part.continues = keep_fitting(lot.notes, cursor.notes, bytes) || part.continues;
    bytes_ += bytes;
    WaferNames names(book_, archive_, lot);
    std::set<std::uint64_t> named;
    const auto name = [&](const dispatch::Wafer& wafer) {
      if (wafer.lot != 0 && named.insert(id_of(wafer)).second)
        part.wafers.push_back({id_of(wafer), names.of(wafer)});
    };
    const auto name_measured = [&](const StepRecord& step) {
      for (const dispatch::MeasuredWafer& each : step.values.wafers) name(each.wafer);
      for (const dispatch::QuantityValues& quantity : step.quantities) {
        for (const dispatch::WaferValues& each : quantity.wafers) name(each.wafer);
      }
    };
    std::ranges::for_each(lot.wafers, name);
    for (const dispatch::WaferScrap& scrap : lot.genealogy.scraps) name(scrap.wafer);
    std::ranges::for_each(lot.history, name_measured);
    for (const LotNote& note : lot.notes) std::ranges::for_each(note.amended, name_measured);
    part.lot = dispatch::encode_content(dispatch::ArchivedLot{std::move(lot)});
    return part;
  }

  const dispatch::Book& book_;
  const LotArchive* archive_;
  const RecordFilter& filter_;
  JobMatcher& matcher_;
  std::size_t max_bytes_;
  std::size_t bytes_ = 0;  ///< Counts what was read as well as what is sent.
  bool lacks_steps_ = false;
  TimeSpan covered_;
  std::map<std::uint64_t, const Lot*> in_book_;
  std::set<std::uint64_t> held_;
};

Result<std::set<std::uint64_t>> find_named_lots(const dispatch::Book& book,
                                                const LotArchive* archive,
                                                const RecordFilter& filter) {
  const std::vector<std::string> names = catalog::split_list(filter.lots);
  if (names.size() > kMaxNamedLots)
    return make_error(Errc::kLimit, fmt::format("select at most {} lots by name", kMaxNamedLots));
  std::set<std::uint64_t> serials;
  for (const std::string& name : names) {
    const Result<Lot> lot = find_lot(book, archive, name);
    if (!lot) return std::unexpected(lot.error());
    serials.insert(lot->serial);
  }
  return serials;
}

}  // namespace

Result<RecordPage> read_record_page(const dispatch::Book& book, const LotArchive* archive,
                                    const stations::PlantClock& clock,
                                    const RecordPage::Question& question, std::size_t page_bytes) {
  const RecordFilter& filter = question.filter;
  if (filter.from && filter.to && *filter.from >= *filter.to)
    return make_error(Errc::kInvalidArgument, "the period is empty: 'from' must be before 'to'");
  if (auto valid = dispatch::with_attributes({}, filter.attributes); !valid)
    return std::unexpected(valid.error());
  Result<RecordCursor> cursor = parse_record_cursor(question.cursor);
  if (!cursor) return std::unexpected(cursor.error());
  const auto named = find_named_lots(book, archive, filter);
  if (!named) return std::unexpected(named.error());
  const TraceFilter period{.from = filter.from, .to = filter.to};
  JobMatcher matcher(period, clock, book.recovery.lost_periods);
  const std::uint64_t newest = named->empty() ? book.counters.lots_released : *named->rbegin();
  cursor->serial = std::min(cursor->serial, newest + 1);
  const std::uint64_t last = std::min(newest, cursor->serial + kMaxLotsPerPage);
  Result<std::map<std::uint64_t, JobSummary>> summaries;
  if (archive != nullptr && named->empty() && (filter.from || filter.to))
    summaries = archive->summaries(cursor->serial, last);
  if (!summaries) return std::unexpected(summaries.error());

  RecordPage page;
  PageWriter writer(book, archive, filter, matcher, page_bytes);
  while (cursor->serial <= last && !writer.is_full()) {
    if (!named->empty()) cursor->serial = *named->lower_bound(cursor->serial);
    const auto summary = summaries->find(cursor->serial);
    const auto added =
        writer.add(*cursor, summary == summaries->end() ? nullptr : &summary->second, page);
    if (!added) return std::unexpected(added.error());
  }
  Trace gaps;
  warn_about_gaps(book, archive, named->empty() ? period : writer.covered_period(), matcher, gaps);
  if (!named->empty())
    std::erase_if(gaps.warnings, [](const auto& each) { return each.kind == "archive-purged"; });
  if (writer.lacks_steps()) gaps.add_warning(incomplete_archive_warning());
  if (!filter.product.empty() && book.model.product(filter.product) == nullptr) {
    gaps.add_warning({std::string(Trace::kNameUnknown),
                      fmt::format("the plant now has no product named '{}'; check the spelling",
                                  cut_text(filter.product, dispatch::limits::kNameBytes))});
  }
  page.warnings = std::move(gaps.warnings);
  if (cursor->serial <= newest)
    page.next = fmt::format("{} {} {}", cursor->serial, cursor->steps, cursor->notes);
  page.progress =
      page.next.empty() ? 1 : static_cast<double>(cursor->serial - 1) / static_cast<double>(newest);
  page.clock_factor = clock.factor();
  page.now = WallTime{millis(matcher.date_of(0, book.now_ms)).count()};
  return page;
}

}  // namespace cohort::services::scheduling
