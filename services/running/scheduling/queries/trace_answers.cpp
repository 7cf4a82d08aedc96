#include "services/running/scheduling/queries/trace_answers.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <limits>
#include <map>
#include <numeric>
#include <optional>
#include <set>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/similar_names.h"
#include "services/clients/scheduling/records/api.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/wafers.h"
#include "services/running/scheduling/queries/job_matcher.h"
#include "services/running/scheduling/storage/wafer_history.h"

namespace cohort::services::scheduling {
namespace {

/// Cost of one archive query, and number of measured values that cost as much as one record.
constexpr std::size_t kRecordsPerQuery = 20;
constexpr std::size_t kValuesPerRecord = 50;

struct TraceCursor {
  std::uint64_t serial = 0;            ///< The next lot to visit.
  dispatch::PlantTime started_ms = 0;  ///< Time of the first page.
};

Result<TraceCursor> parse_trace_cursor(const std::string& text) {
  TraceCursor cursor;
  const char* const end = text.data() + text.size();
  auto parsed = std::from_chars(text.data(), end, cursor.serial);
  if (parsed.ec == std::errc() && parsed.ptr != end && *parsed.ptr == '-') {
    parsed = std::from_chars(parsed.ptr + 1, end, cursor.started_ms);
    if (parsed.ec == std::errc() && parsed.ptr == end) return cursor;
  }
  return make_error(Errc::kInvalidArgument,
                    "the cursor is invalid; use the value of 'next' from the previous page");
}

/// A matching job in one lot's history.
struct JobMatch {
  std::uint32_t position = 0;  ///< Number of step records before the job.
  /// Set for an unfinished job, which can share its position with a merge or a scrap.
  std::optional<dispatch::PlantTime> noted_ms;
  Trace::Job job;
  dispatch::PlantTime earliest_start_ms = 0;  ///< The job did not start before this time.
};

/// The matching jobs of one wafer.
struct WaferMatches {
  std::int64_t count = 0;
  const Trace::Job* first = nullptr;
};

const dispatch::WaferMerge* find_merge(const dispatch::Lot& lot, const dispatch::Wafer& wafer) {
  for (const dispatch::WaferMerge& merge : lot.genealogy.merges) {
    if (merge.wafer.is_same(wafer)) return &merge;
  }
  return nullptr;
}

/// Collects the wafers of one page. After an error from the archive, it reads nothing more.
class PageTracer {
 public:
  PageTracer(const dispatch::Book& book, const LotArchive* archive, JobMatcher& matcher,
             Trace& page)
      : book_(book), archive_(archive), matcher_(matcher), page_(page) {
    for (const auto* lots : {&book.active, &book.past}) {
      for (const auto& [name, lot] : *lots) in_book_.emplace(lot.serial, &lot);
    }
  }

  const std::optional<Error>& error() const { return error_; }
  std::size_t records_read() const { return records_read_; }

  /// Returns the lowest serial number that may still be in use, starting at `serial`.
  std::uint64_t skip_unused(std::uint64_t serial, bool includes_archive) {
    const auto next = in_book_.lower_bound(serial);
    std::uint64_t used = next == in_book_.end() ? book_.counters.lots_released + 1 : next->first;
    if (includes_archive && archive_ != nullptr) {
      const std::vector<std::uint64_t> oldest = checked(archive_->serials({}, 0, 1));
      if (!oldest.empty()) used = std::min(used, oldest.front());
    }
    return std::max(serial, used);
  }

  void load_summaries(std::uint64_t first, std::uint64_t last) {
    if (archive_ != nullptr) summaries_ = checked(archive_->summaries(first, last));
    summarized_ = {first, last};
  }

  void visit(std::uint64_t serial, dispatch::PlantTime started_ms, bool includes_archive) {
    if (!in_book_.contains(serial) && (!includes_archive || !archive_may_match(serial))) return;
    const dispatch::Lot* lot = find(serial);
    if (lot == nullptr) return;
    list_wafers(*lot);
    // A merge during the trace may have moved wafers into a lot that an earlier page visited.
    for (std::size_t merges = 0; merges < kMaxTracedMerges; ++merges) {
      if (lot->into.empty() || lot->finished_ms < started_ms) return;
      lot = find_by_name(lot->into);
      if (lot == nullptr) return;
      if (lot->serial < summarized_.first) list_wafers(*lot);
    }
  }

 private:
  template <typename T>
  T checked(Result<T> result) {
    records_read_ += kRecordsPerQuery;
    if (result) return std::move(*result);
    if (!error_) error_ = result.error();
    return T();
  }

  /// Returns the lot from the book or the archive, or null.
  const dispatch::Lot* find(std::uint64_t serial) {
    if (const auto found = in_book_.find(serial); found != in_book_.end()) return found->second;
    const auto [cached, is_new] = archived_.try_emplace(serial);
    if (is_new && archive_ != nullptr && !error_) cached->second = checked(archive_->lot(serial));
    return cached->second ? &*cached->second : nullptr;
  }

  const dispatch::Lot* find_by_name(const std::string& name) {
    const dispatch::Lot* const lot = book_.lot(name);
    if (lot != nullptr || archive_ == nullptr) return lot;
    const std::optional<std::uint64_t> serial = checked(archive_->find(name));
    return serial ? find(*serial) : nullptr;
  }

  /// Returns false if the index rules out the lot's archived jobs.
  bool archive_may_match(std::uint64_t serial) {
    if (archive_ == nullptr || error_) return false;
    if (serial < summarized_.first || serial > summarized_.second) {
      summaries_.merge(checked(archive_->summaries(serial, serial)));
    }
    const auto summary = summaries_.find(serial);
    return summary == summaries_.end() || matcher_.may_match(summary->second);
  }

  void add_if_matching(const std::optional<JobView>& job, const char* outcome, JobMatch match,
                       std::vector<JobMatch>& matches) {
    if (!job || !matcher_.matches(*job)) return;
    match.job = {job->step, job->details.operation, std::string(job->station), job->details.recipe,
                 outcome,   matcher_.start_of(*job)};
    matches.push_back(std::move(match));
  }

  void match_records(const std::vector<dispatch::StepRecord>& steps,
                     const std::vector<dispatch::LotNote>& notes, std::uint32_t position,
                     std::vector<JobMatch>& matches) {
    dispatch::PlantTime last_unfinished_ms = 0;
    for (const dispatch::LotNote& note : notes) {
      std::optional<JobView> job = job_of(note);
      if (!job) continue;
      const bool follows_step =
          note.history_size > position && note.history_size - position <= steps.size();
      job->earliest_start_ms =
          follows_step ? steps[note.history_size - position - 1].started_ms : 0;
      add_if_matching(job, "unfinished", {note.history_size, note.at_ms, {}, last_unfinished_ms},
                      matches);
      last_unfinished_ms = note.at_ms;
    }
    for (const dispatch::StepRecord& step : steps) {
      add_if_matching(job_of(step), "completed", {position++, std::nullopt, {}, step.started_ms},
                      matches);
    }
  }

  /// Matches the job that is running on the lot, or whose outcome nobody has reported yet.
  void match_open_job(const dispatch::Lot& lot, std::vector<JobMatch>& matches) {
    const auto order = book_.orders.find(lot.order);
    const bool is_running = order != book_.orders.end() &&
                            order->second.kind == dispatch::OrderKind::kStep &&
                            dispatch::may_have_begun(order->second);
    const bool is_unknown = lot.question.order != 0 && lot.question.to.empty();
    if (dispatch::is_over(lot.state) || (!is_running && !is_unknown)) return;
    dispatch::StepDetails details = lot.job;
    details.completed_utc_ms = std::numeric_limits<std::int64_t>::max();
    JobView job{lot.step,
                is_running ? order->second.station : lot.question.station,
                details,
                {std::min(lot.since_ms, book_.now_ms), book_.now_ms}};
    if (!is_running) job.earliest_start_ms = dispatch::last_started_ms(lot);
    add_if_matching(
        job, is_running ? "running" : "unknown",
        {dispatch::history_size(lot), std::nullopt, {}, is_running ? job.plant_times.first_ms : 0},
        matches);
  }

  void count_records(const dispatch::ArchivedSteps& history) {
    std::size_t values = 0;
    for (const dispatch::StepRecord& step : history.steps) {
      for (const dispatch::QuantityValues& quantity : step.quantities) {
        for (const dispatch::WaferValues& wafer : quantity.wafers) values += wafer.sites.size();
      }
    }
    records_read_ += history.steps.size() + history.notes.size() + (values / kValuesPerRecord);
  }

  /// Returns the matching jobs in the lot's own history, including the part inherited at a split.
  const std::vector<JobMatch>& matches_of(const dispatch::Lot& lot) {
    const auto [cached, is_new] = matches_.try_emplace(lot.serial);
    std::vector<JobMatch>& matches = cached->second;
    if (!is_new) return matches;
    std::uint32_t archived_steps = lot.earlier.steps;
    // Below level 5, a closed lot's entry does not say how many steps precede it.
    const bool is_archived = !in_book_.contains(lot.serial);
    if (lot.facts.has_amendments) {
      // A correction may replace an archived step, which the index does not know yet.
      const dispatch::ArchivedSteps all = checked(full_history(archive_, lot));
      count_records(all);
      if (all.steps.size() < dispatch::history_size(lot))
        page_.add_warning(incomplete_archive_warning());
      match_records(all.steps, all.notes, 0, matches);
      match_open_job(lot, matches);
      return matches;
    }
    if (!error_ && (is_archived || archive_may_match(lot.serial))) {
      const dispatch::ArchivedSteps earlier = checked(archive_->earlier_history(lot.serial));
      count_records(earlier);
      if (!COHORT_MUTANT("trace_skips_archived_steps"))
        match_records(earlier.steps, earlier.notes, 0, matches);
      const auto count = static_cast<std::uint32_t>(earlier.steps.size());
      if (count < archived_steps) page_.add_warning(incomplete_archive_warning());
      archived_steps = std::max(archived_steps, count);
    }
    match_records(lot.history, lot.notes, archived_steps, matches);
    match_open_job(lot, matches);
    return matches;
  }

  /// Returns true if the wafer was in the lot during the job. A tie counts as present.
  bool was_present(const JobMatch& match, const dispatch::WaferMerge* merge,
                   const dispatch::WaferScrap* scrap) {
    if (scrap != nullptr && match.position >= scrap->history_size) {
      if (match.position > scrap->history_size || !match.noted_ms) return false;
      if (*match.noted_ms > scrap->at_ms) return false;
    }
    if (merge == nullptr || match.position > merge->history_size) return true;
    if (match.position < merge->history_size) return false;
    if (!match.noted_ms) return true;
    const dispatch::Lot* const source = find(merge->source_serial);
    return source == nullptr || source->finished_ms <= *match.noted_ms;
  }

  WaferMatches trace_wafer(const dispatch::Lot& holder, const dispatch::Wafer& wafer,
                           const dispatch::WaferScrap* scrap) {
    WaferMatches found;
    const dispatch::Lot* lot = &holder;
    for (std::size_t merges = 0; lot != nullptr && merges <= kMaxTracedMerges; ++merges) {
      const dispatch::WaferMerge* const merge = find_merge(*lot, wafer);
      for (const JobMatch& match : matches_of(*lot)) {
        // If that job was aborted, the one that repeated the step has the same position.
        const bool broke_in_job = scrap != nullptr && match.position == scrap->history_size &&
                                  match.earliest_start_ms <= scrap->at_ms &&
                                  !scrap->station.empty();
        if (!was_present(match, merge, broke_in_job ? nullptr : scrap)) continue;
        if (found.count++ == 0 || match.job.started < found.first->started) {
          found.first = &match.job;
        }
      }
      if (merge == nullptr || !source_may_match(merge->source_serial)) return found;
      lot = find(merge->source_serial);
      scrap = nullptr;
    }
    page_.add_warning({"history-incomplete",
                       "the history of some merged wafers is only partly available, so these "
                       "wafers may be missing from the list; see cohort lots show " +
                           holder.id});
    return found;
  }

  bool source_may_match(std::uint64_t serial) {
    const auto [cached, is_new] = sources_.try_emplace(serial, true);
    if (is_new && !in_book_.contains(serial)) cached->second = archive_may_match(serial);
    return cached->second;
  }

  std::string wafer_name(const dispatch::Wafer& wafer) {
    const dispatch::Lot* const origin = find(wafer.lot);
    if (origin == nullptr) return dispatch::wafer_name(book_, wafer);
    return fmt::format("{}.{:02}", origin->id, wafer.number);
  }

  void list_wafer(const dispatch::Lot& lot, const dispatch::Wafer& wafer,
                  const dispatch::WaferScrap* scrap) {
    const WaferMatches found = trace_wafer(lot, wafer, scrap);
    if (found.count == 0) return;
    Trace::Wafer& row = page_.wafers.emplace_back();
    row.wafer = lot.ids.find(wafer);
    if (row.wafer.empty()) row.wafer = wafer_name(wafer);
    row.id = id_of(wafer);
    row.lot = lot.id;
    row.slot = wafer.slot;
    row.state = dispatch::to_string(lot.state);
    row.step = scrap != nullptr ? scrap->step : lot.step;
    row.jobs = found.count;
    row.first_job = *found.first;
    if (scrap != nullptr) {
      row.status = "scrapped";
    } else if (dispatch::is_over(lot.state)) {
      row.out = lot.state == dispatch::LotState::kFinished;
      if (lot.facts.shipment) row.recipient = lot.facts.shipment->recipient;
      row.status = lot.facts.awaits_shipment ? Trace::kFinished : row.out ? "shipped" : "cancelled";
    } else {
      row.status = Trace::kWip;
      row.out = book_.is_done(lot);
      if (!row.out) row.operation = book_.route_of(lot).operation_at(lot.step);
      row.carrier = dispatch::carrier_name(lot);
      row.area = lot.area;
    }
  }

  void list_wafers(const dispatch::Lot& lot) {
    for (const dispatch::Wafer& wafer : lot.wafers) list_wafer(lot, wafer, nullptr);
    for (const auto& scrap : lot.genealogy.scraps) list_wafer(lot, scrap.wafer, &scrap);
  }

  const dispatch::Book& book_;
  const LotArchive* archive_;
  JobMatcher& matcher_;
  Trace& page_;
  std::optional<Error> error_;
  std::size_t records_read_ = 0;
  /// The page's range of serial numbers, whose summaries are loaded together.
  std::pair<std::uint64_t, std::uint64_t> summarized_;
  // These maps are keyed by serial number.
  std::map<std::uint64_t, const dispatch::Lot*> in_book_;
  std::map<std::uint64_t, std::optional<dispatch::Lot>> archived_;
  std::map<std::uint64_t, JobSummary> summaries_;
  std::map<std::uint64_t, std::vector<JobMatch>> matches_;
  std::map<std::uint64_t, bool> sources_;  ///< Results of source_may_match().
};

/// Returns a text such as " (did you mean ETC1?)", or an empty string if no name is similar.
std::string suggest_name(const auto& objects, const std::string& typed) {
  const std::string best = find_similar_name(objects, typed);
  return best.empty() ? best : fmt::format(" (did you mean {}?)", best);
}

/// Warns about a likely typo, which would otherwise look like a trace without affected wafers.
/// Material batches have no inventory, so trace_pages() drops the warning if any wafer matches.
void warn_about_unknown_names(const dispatch::Book& book, const TraceFilter& filter, Trace& page) {
  const auto contains = [](const auto& list, const std::string& name) {
    return std::ranges::any_of(list, [&name](const auto& each) { return each.name == name; });
  };
  std::vector<std::string> problems;
  const std::string& material = filter.material;
  if (!material.empty() && !book.bottles.contains(material) &&
      !book.counters.bottles_seen.contains(material) && !contains(book.reticles, material) &&
      !dispatch::is_retired_bottle_name(book, material)) {
    problems.push_back(fmt::format(
        "'{}' is no known bottle or reticle, and no matching job used a batch or mask with this ID",
        material));
  }
  if (!filter.station.empty() && book.station(filter.station) == nullptr) {
    problems.push_back(fmt::format("the plant has no station named '{}'{}", filter.station,
                                   suggest_name(book.model.stations, filter.station)));
  }
  if (!filter.recipe.empty() && !contains(book.model.recipes, filter.recipe)) {
    problems.push_back(fmt::format("the plant has no recipe named '{}'{}", filter.recipe,
                                   suggest_name(book.model.recipes, filter.recipe)));
  }
  if (problems.empty()) return;
  page.add_warning({std::string(Trace::kNameUnknown),
                    fmt::format("{}; check the spelling", fmt::join(problems, "; "))});
}

void warn_about_lost_periods(const dispatch::Book& book, const TraceFilter& filter, Trace& page) {
  std::vector<std::string> texts;
  for (const catalog::LostPeriod& period : book.recovery.lost_periods) {
    if (period.concerns_lots() && period.affects(filter.from, filter.to))
      texts.push_back(period.describe());
  }
  if (!texts.empty()) page.add_warning({"lost-period", fmt::format("{}", fmt::join(texts, "; "))});
}

void warn_about_archive(const dispatch::Book& book, const LotArchive* archive,
                        const JobMatcher& matcher, Trace& page) {
  const dispatch::ArchiveState& state = book.archive;
  if (state.entries == 0) return;
  if (archive == nullptr) return page.add_warning(incomplete_archive_warning());
  const bool lacks_lots =
      std::cmp_less(archive->count({}), state.past.finished + state.past.cancelled);
  // Lots may have been purged under an earlier, shorter retention time.
  const bool is_purged =
      lacks_lots && (state.purged_ms <= book.now_ms - state.rules.kept_ms || archive->has_purged());
  if (is_purged) matcher.add_purge_warning(page, state.purged_ms);
  if (archive->has_gap() || archive->damage() || archive->position().number < state.entries ||
      (lacks_lots && !is_purged)) {
    page.add_warning(incomplete_archive_warning());
  }
}

}  // namespace

Trace::Warning incomplete_archive_warning() {
  return {"archive-incomplete",
          "parts of the lot history are missing from the archive, so wafers may be missing from "
          "the list; see the alarm site.N.archive"};
}

void warn_about_gaps(const dispatch::Book& book, const LotArchive* archive,
                     const TraceFilter& filter, const JobMatcher& matcher, Trace& page) {
  warn_about_archive(book, archive, matcher, page);
  warn_about_lost_periods(book, filter, page);
}

Result<Trace> trace_page(const dispatch::Book& book, const LotArchive* archive,
                         const stations::PlantClock& clock, const Trace::Question& question,
                         const TracePageLimits& limits) {
  if (auto valid = check_trace_filter(question.filter); !valid) {
    return std::unexpected(valid.error());
  }
  const Result<TraceCursor> cursor =
      question.cursor.empty() ? TraceCursor{1, book.now_ms} : parse_trace_cursor(question.cursor);
  if (!cursor) return std::unexpected(cursor.error());
  Trace page;
  JobMatcher matcher(question.filter, clock, book.recovery.lost_periods);
  if (question.cursor.empty()) warn_about_unknown_names(book, question.filter, page);
  warn_about_gaps(book, archive, question.filter, matcher, page);

  PageTracer tracer(book, archive, matcher, page);
  const std::uint64_t newest = book.counters.lots_released;
  std::uint64_t serial = tracer.skip_unused(std::min(cursor->serial, newest + 1), !question.recent);
  const std::uint64_t last = std::min(newest, serial + limits.lots - 1);
  tracer.load_summaries(serial, last);
  while (serial <= last && !tracer.error()) {
    tracer.visit(serial++, cursor->started_ms, !question.recent);
    if (tracer.records_read() >= limits.records || page.wafers.size() >= limits.wafers) break;
  }
  if (tracer.error()) return std::unexpected(*tracer.error());
  matcher.add_warnings(page);
  if (serial <= newest) page.next = fmt::format("{}-{}", serial, cursor->started_ms);
  return page;
}

}  // namespace cohort::services::scheduling
