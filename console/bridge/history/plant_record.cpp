#include "console/bridge/history/plant_record.h"

#include <algorithm>
#include <array>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/history/record_conversion.h"
#include "console/models/common/keep_last.h"
#include "console/models/feed/earlier_fold.h"
#include "console/models/feed/state_builder.h"
#include "services/clients/news/api.h"

namespace cohort::console {

namespace {

namespace news = services::news;
namespace recorder = services::recorder;

constexpr std::int64_t kRecordDayNs = 24LL * 3'600 * kNsPerSecond;
/// Page limits for the initial unfiltered query and for each follow-up query, respectively. There
/// is one follow-up query per subject in kRecordKinds. A page holds a few hundred entries.
constexpr int kRecordPages = 60;
constexpr int kRecordPagesPerKind = 10;
constexpr std::array kRecordKinds = {"service.*", "site.*", news::kCommandDone, news::kLotFinished};
/// Subjects that the recorder writes itself; they never appear in the news.
constexpr std::array<std::string_view, 4> kOwnSubjects = {
    recorder::kSiteView, recorder::kServicesSnapshot, recorder::kHole, recorder::kClockSet};
constexpr std::int64_t kNewsShown = 200;
constexpr qsizetype kMaxRecordEvents = 50'000;

int countSince(const std::map<std::uint64_t, qint64>& times, qint64 fromMs) {
  return int(std::count_if(times.begin(), times.end(),
                           [fromMs](const auto& one) { return one.second >= fromMs; }));
}

}  // namespace

/// Initializes the timeline with the plant state from 24 hours ago, if available. The initial
/// membership is needed to detect the first view change of each service.
void PlantRecord::begin(const QList<PlantEvent>& then, qint64 atMs) {
  beganMs_ = then.isEmpty() ? atMs : then.first().atMs;
  const int site = process_.id().site().value;
  add({beganMs_, plant_}, 0);
  add({beganMs_, LinkChange{true, site, {}, site}}, 0);
  for (const PlantEvent& event : then) add(event, 0);
}

void PlantRecord::add(const PlantEvent& event, std::uint64_t number) {
  events_.append(event);
  numbers_.append(number);
}

void PlantRecord::take(const recorder::Entry& entry) {
  if (entry.number <= last_) return;
  const qint64 atMs = entry.at.ns / kNsPerMs;
  for (const PlantEvent& event : eventsFrom(entry)) add(event, entry.number);
  if (entry.subject == news::kLotFinished) finished_.emplace(entry.number, atMs);
  activity_.add(atMs);
  lastMs_ = atMs;
  last_ = entry.number;
}

/// Reads pages backwards from the end of the record. Returns zero if all requested entries were
/// read, otherwise the entry number at which reading stopped.
task::Task<Result<std::uint64_t>> PlantRecord::readBack(recorder::ListingQuery question,
                                                        std::uint64_t known, int pages,
                                                        Entries* into) {
  for (int page = 0; page < pages; ++page) {
    const auto answer = co_await recorder::ask(process_, question);
    if (!answer) co_return std::unexpected(answer.error());
    for (const recorder::Entry& entry : answer->entries) into->emplace(entry.number, entry);
    const bool goesOn = question.before == 0 || answer->before < question.before;
    if (!answer->more || !goesOn || answer->before <= known + 1) co_return 0;
    question.before = answer->before;
  }
  co_return question.before;
}

/// Reads the plant state at `from`. Returns no events if `from` precedes the start of the record.
task::Task<QList<PlantEvent>> PlantRecord::readBeginning(WallTime from) {
  recorder::PointInTimeQuery question;
  question.at = from;
  const auto answer = co_await recorder::ask(process_, question);
  const bool isYounger = !answer || answer->integer("number") == 0;
  if (isYounger) co_return QList<PlantEvent>();
  co_return eventsOfMoment(*answer).value_or(QList<PlantEvent>());
}

void PlantRecord::pruneOldEntries(WallTime before) {
  const qint64 ms = before.ns / kNsPerMs;
  std::erase_if(finished_, [ms](const auto& one) { return one.second < ms; });
  const qsizetype old = events_.size() - kMaxRecordEvents;
  // Rebuilding the timeline is slow, so old events are dropped in large batches.
  if (old < kMaxRecordEvents) return;
  Timeline rest(*events_.after(old));
  for (qsizetype at = old; at < events_.size(); ++at) rest.append(events_.at(at));
  events_ = std::move(rest);
  numbers_.remove(0, old);
}

task::Task<Result<void>> PlantRecord::update() {
  const std::uint64_t known = last_;
  const WallTime dayAgo{clock_().ns - kRecordDayNs};
  recorder::ListingQuery all;
  all.from = known == 0 ? dayAgo : WallTime{lastMs_ * kNsPerMs};
  QList<PlantEvent> then;
  if (events_.isEmpty()) then = co_await readBeginning(dayAgo);
  // Collect all entries before applying them, so that a failed read can be retried.
  Entries entries;
  const Result<std::uint64_t> reached = co_await readBack(all, known, kRecordPages, &entries);
  if (!reached) co_return std::unexpected(reached.error());
  for (const char* kind : kRecordKinds) {
    if (*reached == 0) break;
    recorder::ListingQuery question = all;
    question.subject = kind;
    question.before = *reached;
    const Result<std::uint64_t> read =
        co_await readBack(question, known, kRecordPagesPerKind, &entries);
    if (!read) co_return std::unexpected(read.error());
  }
  if (events_.isEmpty() && !entries.empty()) {
    begin(then, entries.begin()->second.at.ns / kNsPerMs);
  }
  for (const auto& [number, entry] : entries) {
    const bool isPosting = std::ranges::find(kOwnSubjects, entry.subject) == kOwnSubjects.end();
    if (number > last_ && number >= *reached && isPosting) news_.append(newsRowFrom(entry));
    take(entry);
  }
  keepLast(news_, kNewsKept);
  pruneOldEntries(dayAgo);
  co_return Result<void>{};
}

EarlierRead PlantRecord::earlier(qint64 awayFromMs) {
  const PlantStatePtr state = events_.after(events_.size());
  EarlierRead read;
  read.toMs = lastMs_;
  read.groups = state->groups;
  read.failures = state->failures;
  read.commands = state->commands;
  read.news = std::exchange(news_, {});
  read.activity = activity_;
  const qint64 fromMs = awayFromMs != 0 ? awayFromMs : beganMs_;
  read.missed = missedSince(*state, fromMs);
  read.missed.away = awayFromMs != 0;
  read.missed.toMs = clock_().ns / kNsPerMs;
  read.missed.finished = countSince(finished_, fromMs);
  return read;
}

task::Task<Result<std::vector<recorder::Entry>>> PlantRecord::newsBefore(std::uint64_t number) {
  recorder::ListingQuery question;
  question.before = number + 1;
  return recorder::read_entries(process_, question, kNewsShown);
}

task::Task<Result<PastPlant>> PlantRecord::at(PastPlantQuery question) {
  recorder::PointInTimeQuery asked;
  if (question.number != 0) {
    asked.number = question.number;
  } else {
    asked.at = WallTime{(question.atMs + 1) * kNsPerMs - 1};
  }
  const auto answer = co_await recorder::ask(process_, asked);
  if (!answer) co_return std::unexpected(answer.error());
  const auto moment = eventsOfMoment(*answer);
  if (!moment) co_return std::unexpected(moment.error());
  PastPlant past;
  past.moment.number = quint64(answer->integer("number"));
  past.moment.atMs = answer->integer("at_ns") / kNsPerMs;
  if (past.moment.number > last_) {
    const Result<void> read = co_await update();
    if (!read) co_return std::unexpected(read.error());
  }
  const auto entries = co_await newsBefore(past.moment.number);
  if (!entries) co_return std::unexpected(entries.error());
  const auto later = std::upper_bound(numbers_.cbegin(), numbers_.cend(), past.moment.number);
  StateBuilder builder(*events_.after(later - numbers_.cbegin()));
  for (PlantEvent event : *moment) {
    auto* const figures = std::get_if<Figures>(&event.body);
    if (figures != nullptr && figures->plantMs != 0 && !entries->empty()) {
      // The snapshot has the plant time of its last entry, so add the time elapsed since then.
      const qint64 elapsedMs =
          std::max<qint64>(past.moment.atMs - entries->back().at.ns / kNsPerMs, 0);
      figures->plantMs += qint64(double(elapsedMs) * plant_.clockFactor);
    }
    builder.apply(event);
  }
  for (const recorder::Entry& entry : *entries) {
    builder.apply({entry.at.ns / kNsPerMs, NewsItem{newsRowFrom(entry)}});
  }
  past.state = builder.publish();
  co_return past;
}

}  // namespace cohort::console
