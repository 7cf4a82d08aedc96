/// Recognizes the columns whose headings are not among the usual ones, from the words in the
/// headings and from the cells. Private to this library.
#pragma once

#include <cstdint>
#include <set>
#include <span>

#include "services/planning/plant_sheets/columns.h"

namespace cohort::services::sheets {

/// What the cells of a column must look like.
enum class Content : std::uint8_t {
  kAny,
  kNames,   ///< Not numbers, and not just ticks or "yes" and "no".
  kTitles,  ///< Names in nearly every row.
  kLabels,  ///< Short texts with a digit.
  kRisingNumbers,
  kNumbers,
  kDurations,     ///< Numbers with a unit of time.
  kSettings,      ///< Texts with a value, such as "O2, 100 W".
  kLimits,        ///< Tolerances, ranges or bounds.
  kBesideLimits,  ///< Names in the same rows as the limits.
};

/// Tests the cells of `rows` in one column. Returns true if they are all empty, because nothing
/// then contradicts the heading. `found` is needed only for kBesideLimits.
bool has_content(std::span<const table::Row> rows, std::size_t index, Content content,
                 const ColumnMap& found = {});

/// Gives meanings to the columns that are not in `taken`, and adds them to `choice`.
void infer_columns(const table::Row& header, std::span<const table::Row> rows, SheetKind kind,
                   std::set<std::size_t> taken, ColumnChoice& choice);

/// Takes back the meanings that a column of process settings or labels could have received too.
/// Only a plant without an edition keeps them. `mapped` has the columns that --column names.
void drop_guesses(const table::Row& header, std::span<const table::Row> rows,
                  const std::set<std::size_t>& mapped, ColumnChoice& choice);

/// Returns true for a heading such as "Comments", whose cells make sense without it.
bool is_prose_heading(std::string_view heading);

}  // namespace cohort::services::sheets
