#include "console/models/news/latest_news.h"

#include <algorithm>

#include "console/models/common/keep_last.h"
#include "console/models/news/news_text.h"

namespace cohort::console {

namespace {

bool isRoutineMove(const NewsRow& row) {
  if (row.subject == u"lot.changed") return stoppedStationsOf(row).isEmpty();
  return row.subject == u"lot.step-started" || row.subject == u"lot.step-finished" ||
         row.subject == u"lot.move-finished" || row.subject == u"lot.released" ||
         row.subject == u"lot.finished" || isTrackingCommand(row);
}

/// Returns true for the postings that every start-up or lost host repeats for each service or tool.
bool isStartUpNews(const NewsRow& row) {
  if (row.subject == u"service.view") {
    return fieldOf(row, "departed").isEmpty() || fieldOf(row, "reason") == u"site failed";
  }
  return row.subject == u"program.started" ||
         (row.subject == u"clock.state" && fieldOf(row, "before") == u"unknown") ||
         (row.subject == u"station.condition" && fieldOf(row, "condition") == u"up");
}

bool isNotable(const NewsRow& row) {
  // Alarms have their own list above the news, and `alarm.changed` mostly repeats another posting.
  return row.gapTo == 0 && row.subject != u"alarm.changed" && !isRoutineMove(row) &&
         !isStartUpNews(row) && isDisplayable(row);
}

}  // namespace

bool LatestNews::update(const PlantState& state) {
  const QList<NewsRow>& news = state.news;
  const quint64 firstNumber = news.isEmpty() ? 0 : news.first().number;
  auto next = std::find(news.crbegin(), news.crend(), lastRead_).base();
  // Start again if another time is shown, or postings were loaded from the plant's record.
  const bool restarts =
      next == news.cbegin() || firstNumber < firstNumber_ || !(state.missed == missed_);
  if (restarts) {
    rows_.clear();
    next = news.cbegin();
  }
  const qsizetype known = rows_.size();
  for (; next != news.cend(); ++next) {
    if (isNotable(*next)) rows_.append(*next);
  }
  const bool hasChanged = restarts || rows_.size() > known;
  keepLast(rows_, kMaxRows);
  lastRead_ = news.isEmpty() ? NewsRow() : news.last();
  firstNumber_ = firstNumber;
  missed_ = state.missed;
  return hasChanged;
}

}  // namespace cohort::console
