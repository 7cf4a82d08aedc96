/// The Audit screen: user commands from the plant's audit trail.
#pragma once

#include "console/models/history/question_desk.h"
#include "console/models/operations/audit_rows.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class AuditPage : public Page {
  Q_OBJECT

 public:
  explicit AuditPage(QWidget* parent = nullptr);
  /// Selects the row whose record number is `id`.
  void open(const QString& id) override;
  void focusMain() override;
  QList<Binding> keys() override;
  void take(const HistoryAnswer& answer);
  /// Exports the filtered rows and shows the result.
  void exportTo(const QString& path);

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;
  void filterChanged(const QString& text) override;

 private:
  void show();
  void exportAs();
  QList<AuditRow> rowsInTimeRange() const;

  QuestionDesk requests_;
  AuditLog log_;
  RowTable rows_;
  TimedFilter filter_;
  QString filterText_;
  QString fault_;  ///< Error from the last reply.
  qint64 askedMs_ = 0;
  DataTable* table_ = nullptr;
  Label* chain_ = nullptr;
};

}  // namespace cohort::console
