/// Records which rows the latest commands changed, to answer RowFollower. Every member keeps its
/// own log in memory, and the log is not part of the replicated state.
#pragma once

#include <deque>
#include <optional>

#include "services/clients/scheduling/row_follower.h"
#include "services/plant_book/plant_book.h"

namespace cohort::services::scheduling {

class RowLog {
 public:
  /// Maximum number of row changes in the log. A follower that is further behind gets a snapshot.
  static constexpr std::size_t kMaxChanges = 10'000;

  /// Records the command that led to `now`.
  void record(RowCursor now, dispatch::ChangedRows changed);
  /// Answers a query from the book, which is at `now`.
  RowUpdate answer(const dispatch::PlantBook& plant, RowCursor now,
                   const RowUpdate::Question& question) const;

 private:
  struct Entry {
    std::uint64_t position = 0;
    dispatch::ChangedRows changed;
  };
  void add_changes(const dispatch::Book& book, const RowUpdate::Question& question,
                   RowUpdate& update) const;

  std::deque<Entry> entries_;
  std::size_t change_count_ = 0;
  std::uint64_t start_ = 0;  ///< The log has every change after this position, up to `end_`.
  std::optional<RowCursor> end_;
};

}  // namespace cohort::services::scheduling
