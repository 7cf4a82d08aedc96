/// What a model says of one cell: text and state, never a colour. Delegates ask the theme.
#pragma once

#include <QString>
#include <QVariant>

namespace cohort::console {

/// The mark in front of a cell's text.
enum class CellMark {
  kNone,
  kNotDeployed,  ///< the service has no place here
  kMember,
  kOldest,    ///< rank 0
  kStarting,  ///< commanded, not yet a member
  kDraining,  ///< commanded to stop, still a member
  kSuspected,
  kFailed,
  kStopped,  ///< deployed here, left by command
  kPriority1,
  kPriority2,
  kPriority3,
  kPriority4,
  kEvent,
  kFirstOut,
  kConsequence,  ///< caused by the row that is first-out
  kLate,         ///< a lot that cannot be ready in time, or was not
};

/// How an alarm stands, drawn as the frame of its glyph.
enum class CellFrame { kPlain, kUnacknowledged, kReturned, kSuppressed, kShelved, kOutOfService };

inline CellMark priorityMark(int priority) {
  if (priority == 1) return CellMark::kPriority1;
  if (priority >= 4) return CellMark::kPriority4;
  return priority == 2 ? CellMark::kPriority2 : CellMark::kPriority3;
}

struct Cell {
  QString text;
  QVariant sort;  ///< empty: sorts by text
  CellMark mark = CellMark::kNone;
  CellFrame frame = CellFrame::kPlain;
  bool pending = false;  ///< commanded, not yet reported
  QString spoken;        ///< for screen readers; empty: the text
  QString tip;           ///< empty: the text
  qint64 atMs = 0;       ///< the moment that it names (time_cell.h); 0: none
  bool operator==(const Cell&) const = default;
};
inline Cell cellOf(const QString& text, const QVariant& sort = {}) {
  Cell cell;
  cell.text = text;
  cell.sort = sort;
  return cell;
}
inline Cell numberCell(qlonglong value) {
  return cellOf(QString::number(value), value);
}

/// Item data roles of all models of the console.
enum CellRole {
  kMarkRole = Qt::UserRole + 1,
  kFrameRole,
  kPendingRole,
  kSortRole,
  kIdRole,
  kNumericRole,
};

}  // namespace cohort::console
