/// The postings for the Overview: everything except starts, moves, transfers and outs.
#pragma once

#include "console/models/state/plant_state.h"

namespace cohort::console {

/// Keeps the notable postings even after routine ones have pushed them out of PlantState::news.
class LatestNews {
 public:
  static constexpr int kMaxRows = 1'000;

  /// Reads the postings that are new since the last call. Returns true if rows() may have changed.
  bool update(const PlantState& state);
  /// Returns the postings, oldest first.
  const QList<NewsRow>& rows() const { return rows_; }

 private:
  QList<NewsRow> rows_;
  NewsRow lastRead_;
  quint64 firstNumber_ = 0;
  MissedEvents missed_;
};

}  // namespace cohort::console
