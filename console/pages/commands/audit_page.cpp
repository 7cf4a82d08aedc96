#include "console/pages/commands/audit_page.h"

#include <QFileDialog>
#include <QPushButton>
#include <QSaveFile>
#include <QVBoxLayout>
#include <algorithm>

#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr quint64 kFirstAuditQueryId = 3'000'000'000;
constexpr qint64 kPeriodMs = 5'000;

const QString& trailKey() {
  static const QString kKey = QStringLiteral("trail");
  return kKey;
}

}  // namespace

AuditPage::AuditPage(QWidget* parent)
    : Page(tr("Audit"), true, parent),
      requests_([this](const HistoryQuestion& question) { emit asked(question); },
                kFirstAuditQueryId),
      rows_(auditColumns()) {
  auto* row = new QHBoxLayout;
  row->setSpacing(kGap);
  chain_ = new Label(this);
  row->addWidget(chain_, 1);
  auto* button = new QPushButton(tr("Export as CSV"), this);
  button->setFixedHeight(kButtonHeight);
  button->setAutoDefault(false);
  setTip(button, tr("Export the filtered rows (Ctrl+E)"));
  connect(button, &QPushButton::clicked, this, &AuditPage::exportAs);
  row->addWidget(button);
  content()->addLayout(row);
  table_ = new DataTable(&rows_, tr("User commands"), this);
  setFilteredTable(table_);
  content()->addWidget(table_, 1);
}

QList<Binding> AuditPage::keys() {
  return {{tr("Audit"), QKeySequence(QStringLiteral("Ctrl+E")), tr("Export the rows as CSV"),
           [this] { exportAs(); }}};
}

void AuditPage::open(const QString& id) {
  table_->selectId(id);
  focusMain();
}

void AuditPage::focusMain() {
  table_->setFocus();
}

void AuditPage::refresh() {
  if (state().linked && std::abs(snapshot().nowMs - askedMs_) >= kPeriodMs) {
    askedMs_ = snapshot().nowMs;
    requests_.want(trailKey(), log_.next());
    requests_.renew(trailKey());
  }
  filter_ = timedFilter(filterText_, snapshot().nowMs, snapshot().zone);
  show();
}

void AuditPage::take(const HistoryAnswer& answer) {
  if (requests_.take(answer).first != trailKey()) return;
  fault_ = answer.fault;
  if (const auto* part = std::get_if<AuditPart>(&answer.body)) log_.take(*part);
  show();
}

void AuditPage::filterChanged(const QString& text) {
  filterText_ = text;
  filter_ = timedFilter(text, snapshot().nowMs, snapshot().zone);
  show();
  Page::filterChanged(filter_.rest);
}

QList<AuditRow> AuditPage::rowsInTimeRange() const {
  const bool recorded = log_.rows().isEmpty() && state().recorded;
  QList<AuditRow> rows = recorded ? auditOf(state().commands) : log_.rows();
  const qint64 until = snapshot().past ? snapshot().past->atMs : 0;
  rows.removeIf([&](const AuditRow& row) {
    if (until != 0 && row.atMs > until) return true;
    return filter_.toMs != 0 && (row.atMs < filter_.fromMs || row.atMs > filter_.toMs);
  });
  return rows;
}

void AuditPage::show() {
  rows_.assign(auditTable(state(), rowsInTimeRange(), snapshot().zone));
  setCount(rows_.rowCount(), std::max(rows_.totalCount(), int(groupAuditRows(log_.rows()).size())));
  const QString words = !fault_.isEmpty() ? fault_ : log_.chainStatusText();
  chain_->setText(words);
  chain_->setFont(log_.isBroken() ? strongFont() : textFont());
  table_->setEmptyText(filter_.toMs != 0 ? tr("No commands in this period.")
                                         : tr("No commands yet."));
}

void AuditPage::exportTo(const QString& path) {
  const QList<AuditRow> all = rowsInTimeRange();
  QList<AuditRow> shown;
  for (const QList<AuditRow>& group : groupAuditRows(all)) {
    if (rows_.rowOf(QString::number(group.first().number)) >= 0) shown.append(group);
  }
  QSaveFile file(path);
  std::int64_t guardedCells = 0;
  const bool written = file.open(QIODevice::WriteOnly) &&
                       file.write(auditCsv(state(), shown, &guardedCells)) >= 0 && file.commit();
  showWritten(this, tr("Audit trail"), path, written ? QString() : file.errorString(),
              guardedCells);
}

void AuditPage::exportAs() {
  auto* dialog = new QFileDialog(this, tr("Export the audit trail"), QStringLiteral("audit.csv"),
                                 tr("CSV (*.csv)"));
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setAcceptMode(QFileDialog::AcceptSave);
  connect(dialog, &QFileDialog::fileSelected, this, &AuditPage::exportTo);
  dialog->open();
}

}  // namespace cohort::console
