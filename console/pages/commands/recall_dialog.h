/// Finds the lots that a tool, material or recipe has affected, and holds them all
/// (docs/guide/recalls.md).
#pragma once

#include <optional>

#include "console/pages/commands/lot_list_dialog.h"

class QTimer;

namespace cohort::console {

class RecallDialog : public LotListDialog {
  Q_OBJECT

 public:
  /// `filter` has the initial values; see RecallQuery::filter.
  RecallDialog(const Snapshot& snapshot, PlantSource* source, const catalog::Arguments& filter,
               const QString& user, QWidget* parent);

  bool isFinished() const override { return isConfirmed_ && (result_ || !error_.isEmpty()); }
  /// Keeps the dialog open until the holds are reported.
  void reject() override;

 protected:
  void refresh() override;
  void take(const QuestionDesk::Body& query, const HistoryAnswer& answer) override;
  void confirm() override;

 private:
  void showResult(const RecallResult& result);

  QTimer* typingPause_;  ///< A trace can take long, so it starts only after a pause in typing.
  std::optional<catalog::Arguments> filter_;  ///< Unset while the form is incomplete.
  bool isConfirmed_ = false;
  std::optional<View> result_;  ///< The rows and the summary for `filter_`.
  QString error_;
};

}  // namespace cohort::console
