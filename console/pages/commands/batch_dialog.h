/// Previews, sends and reports a batch of commands.
#pragma once

#include <QHash>
#include <optional>

#include "console/models/operations/command_batch.h"
#include "console/pages/commands/lot_list_dialog.h"

namespace cohort::console {

class BatchDialog : public LotListDialog {
  Q_OBJECT

 public:
  BatchDialog(const Snapshot& snapshot, PlantSource* source, CommandBatch batch,
              const QString& user, QWidget* parent);

  bool isFinished() const override { return run_ && run_->isFinished(); }
  /// While commands are being sent, stops the batch instead of closing the dialog.
  void reject() override;

 protected:
  void refresh() override;
  void take(const QuestionDesk::Body& query, const HistoryAnswer& answer) override;
  void confirm() override;

 private:
  void requestPreviews();
  /// Returns the item as it would be sent, or no value if a preview is missing. The remark of the
  /// result begins with the previewed effect.
  std::optional<BatchItem> previewed(BatchItem item) const;
  View previewView() const;
  View resultView() const;

  CommandBatch batch_;
  std::optional<catalog::Arguments> plannedArguments_;
  QList<BatchItem> items_;
  QHash<QString, Foresight> previews_;  ///< By actId().
  /// The state of each lot in its first preview. A lot that has moved on since then is excluded.
  QHash<QString, QString> firstSeen_;
  QString previewError_;
  QList<Lot> previewedLots_;
  qint64 previewedMs_ = 0;
  std::optional<BatchRun> run_;
};

}  // namespace cohort::console
