#include "services/running/scheduling/queries/past_cuts.h"

#include <algorithm>

#include "services/plant_book/rules/rules.h"
#include "services/running/scheduling/queries/answers.h"

namespace cohort::services::scheduling {
namespace {

/// Returns the shortest planned cycle time of any product.
dispatch::PlantTime min_cycle_time(const stations::PlantModel& model) {
  dispatch::PlantTime shortest = stations::kPlantWeek;
  for (const stations::Product& product : model.products) {
    shortest = std::min(shortest, dispatch::planned_cycle(model, product));
  }
  return std::max(stations::kPlantHour, shortest);
}

}  // namespace

void PastCuts::update(const dispatch::Book& book) {
  if (book.now_ms < next_ms_ || book.active.empty()) return;
  next_ms_ =
      book.now_ms + 2 * min_cycle_time(book.model) / static_cast<std::int64_t>(kMaxSnapshots);
  cuts_.push_back({book.now_ms, cut_of(book).book});
  bytes_ += cuts_.back().book.size();
  while (cuts_.size() > kMaxSnapshots || bytes_ > kMaxBytes) {
    bytes_ -= cuts_.front().book.size();
    cuts_.pop_front();
  }
}

PastCut PastCuts::answer(const dispatch::Book& book, const PastCut::Question& question) const {
  PastCut answer;
  const auto number = static_cast<std::size_t>(std::max<std::int64_t>(0, question.number));
  if (number >= cuts_.size()) return answer;
  const Snapshot& snapshot = cuts_[cuts_.size() - 1 - number];
  answer.book = snapshot.book;
  answer.plant_time_ms = snapshot.at_ms;
  for (const auto& [name, lot] : book.past) {
    const bool was_there = lot.released_ms <= snapshot.at_ms && lot.finished_ms > snapshot.at_ms;
    if (lot.state != dispatch::LotState::kFinished || !was_there) continue;
    answer.finished.push_back({name, lot.finished_ms});
  }
  return answer;
}

}  // namespace cohort::services::scheduling
