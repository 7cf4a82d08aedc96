#include "console/bridge/history/past_news.h"

#include <algorithm>

#include "console/bridge/convert/plant_reading.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"

namespace cohort::console {

namespace {

using services::recorder::ListingQuery;

constexpr int kPagesOfSubject = 4;

/// One kind of news; its pages come newest first.
task::Task<Result<void>> readSubject(client::Process& process, ListingQuery question,
                                     PastNews& into) {
  for (int page = 0; page < kPagesOfSubject; ++page) {
    const auto answer = co_await services::recorder::ask(process, question);
    if (!answer) co_return std::unexpected(answer.error());
    const auto& [entries, before, more, expiredBefore] = *answer;
    into.expiredBeforeNs = std::max<qint64>(into.expiredBeforeNs, expiredBefore.ns);
    into.knownFromNs = std::max(into.knownFromNs, into.expiredBeforeNs);
    for (const services::recorder::Entry& entry : entries) into.rows.append(newsRowFrom(entry));
    const bool goes_on = question.before == 0 || before < question.before;
    if (!more || before == 0 || !goes_on) co_return Result<void>{};
    question.before = before;
    if (page + 1 < kPagesOfSubject || entries.empty()) continue;
    into.knownFromNs = std::max<qint64>(into.knownFromNs, entries.front().at.ns);
  }
  co_return Result<void>{};
}

std::vector<ListingQuery> questionsOf(const PastNewsQuestion& question) {
  namespace news = services::news;
  std::vector<ListingQuery> questions;
  const auto add = [&](const std::string& subject, const std::string& station) {
    ListingQuery& one = questions.emplace_back();
    one.subject = subject;
    one.station = station;
    one.from = WallTime{question.span.fromNs};
    one.to = WallTime{question.span.toNs};
  };
  for (const QString& station : question.stations) {
    add(news::kLotStepStarted, station.toStdString());
    add(news::kLotStepFinished, station.toStdString());
    add(news::kLotStepAborted, station.toStdString());
  }
  for (const char* subject : {"service.*", "command.*", "site.*", news::kLotHeld}) add(subject, "");
  return questions;
}

}  // namespace

task::Task<Result<PastNews>> readPastNews(client::Process& process, PastNewsQuestion question) {
  PastNews past;
  past.knownFromNs = question.span.fromNs;
  const std::vector<ListingQuery> questions = questionsOf(question);
  for (const ListingQuery& one : questions) {
    const Result<void> read = co_await readSubject(process, one, past);
    if (!read) co_return std::unexpected(read.error());
  }
  std::ranges::sort(past.rows, {},
                    [](const NewsRow& row) { return std::pair(row.atMs, row.number); });
  co_return past;
}

}  // namespace cohort::console
