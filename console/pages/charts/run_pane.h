/// The selected run of a control chart: its result and notes, the lots that it concerns, and the
/// tools that may be the cause.
#pragma once

#include <optional>

#include "console/models/disposition/disposition.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class RunPane : public DetailPane {
  Q_OBJECT

 public:
  explicit RunPane(QWidget* parent = nullptr);

  /// Shows a run. When the run changes, its own lots and the charted tool become selected.
  void present(const Snapshot& snapshot, const std::optional<RunReview>& review);

  /// These functions return the rows for the buttons that act on the selected lots and tool.
  QLayout* lotActions() const { return lotActions_; }
  QLayout* toolActions() const { return toolActions_; }
  QStringList selectedLots() const;
  /// Returns a tool without a name if none is selected.
  SuspectTool selectedTool() const;

 signals:
  void selectionChanged();
  void lotOpened(const QString& lot);
  void toolOpened(const QString& tool);

 private:
  void showTools(const PlantState& state, const RunReview& review);
  void selectDefaults(const RunReview& review);

  QString shownRun_;  ///< The sensor and the name of the run.
  QList<SuspectTool> suspects_;
  RowTable lots_;
  RowTable tools_;
  Label* result_;
  Label* notes_;
  Label* lotsHeading_;
  Label* caveat_;
  DataTable* lotTable_;
  DataTable* toolTable_;
  QLayout* lotActions_;
  QLayout* toolActions_;
};

}  // namespace cohort::console
