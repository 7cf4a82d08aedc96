#include "services/running/scheduling/queries/row_log.h"

#include <algorithm>
#include <set>
#include <utility>

#include "services/plant_book/report.h"
#include "services/running/scheduling/queries/answers.h"

namespace cohort::services::scheduling {
namespace {

std::size_t row_count(const dispatch::ChangedRows& changed) {
  return changed.lots.size() + changed.stations.size();
}

/// Adds a page of the active and the closed lots. Paging by name cannot miss a lot when others
/// leave the book between two pages.
void add_lot_page(const dispatch::Book& book, const std::string& after, RowUpdate& update) {
  auto active = book.active.all().upper_bound(after);
  auto past = book.past.all().upper_bound(after);
  while (active != book.active.end() || past != book.past.end()) {
    if (std::ssize(update.lots) == Lots::kMaxLots) {
      update.last_lot = update.lots.back().lot;
      return;
    }
    const bool is_active =
        past == book.past.end() || (active != book.active.end() && active->first < past->first);
    update.lots.push_back(row_of(book, (is_active ? active++ : past++)->second));
  }
}

void add_queue_lengths(const dispatch::PlantBook& plant, RowUpdate& update) {
  const std::vector<std::size_t> lengths = dispatch::queue_lengths(plant);
  for (std::size_t index = 0; index < lengths.size(); ++index) {
    if (index > 0 && lengths[index] == lengths[index - 1]) continue;
    update.queues.push_back({index, static_cast<std::int64_t>(lengths[index])});
  }
}

}  // namespace

void RowLog::record(RowCursor now, dispatch::ChangedRows changed) {
  const bool has_gap = std::exchange(end_, now) != RowCursor{now.life, now.position - 1};
  if (changed.all || has_gap) {
    entries_.clear();
    change_count_ = 0;
    start_ = now.position;
  } else if (row_count(changed) > 0) {
    change_count_ += row_count(changed);
    entries_.push_back({now.position, std::move(changed)});
  }
  while (change_count_ > kMaxChanges) {
    start_ = entries_.front().position;
    change_count_ -= row_count(entries_.front().changed);
    entries_.pop_front();
  }
}

RowUpdate RowLog::answer(const dispatch::PlantBook& plant, RowCursor now,
                         const RowUpdate::Question& question) const {
  const dispatch::Book& book = plant.book();
  RowUpdate update;
  update.cursor = now;
  const std::optional<RowCursor>& since = question.since;
  update.is_snapshot = !since || end_ != now || since->life != now.life ||
                       since->position < start_ || since->position > now.position;
  if (update.is_snapshot) {
    if (!question.stations_only) add_lot_page(book, question.after_lot, update);
    if (!question.after_lot.empty()) return update;
    for (const dispatch::BookStation& station : book.stations) {
      update.stations.push_back({update.stations.size(), row_of(book, station)});
    }
  } else {
    add_changes(book, question, update);
  }
  const bool is_unchanged =
      update.lots.empty() && update.removed_lots.empty() && update.stations.empty();
  if (!is_unchanged && !question.stations_only) add_queue_lengths(plant, update);
  return update;
}

void RowLog::add_changes(const dispatch::Book& book, const RowUpdate::Question& question,
                         RowUpdate& update) const {
  std::set<std::string_view> names;
  std::set<std::size_t> indices;
  for (auto entry =
           std::ranges::upper_bound(entries_, question.since->position, {}, &Entry::position);
       entry != entries_.end(); ++entry) {
    const dispatch::ChangedRows& changed = entry->changed;
    if (!question.stations_only) names.insert(changed.lots.begin(), changed.lots.end());
    indices.insert(changed.stations.begin(), changed.stations.end());
  }
  for (const std::string_view name : names) {
    if (const dispatch::Lot* const lot = book.lot(name)) {
      update.lots.push_back(row_of(book, *lot));
    } else {
      update.removed_lots.emplace_back(name);
    }
  }
  for (const std::size_t index : indices) {
    update.stations.push_back({index, row_of(book, book.stations[index])});
  }
}

}  // namespace cohort::services::scheduling
