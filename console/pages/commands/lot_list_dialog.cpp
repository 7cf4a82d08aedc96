#include "console/pages/commands/lot_list_dialog.h"

#include <QFormLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include "console/pages/commands/command_form.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr QSize kLotListDialogSize(860, 600);
constexpr int kMaxLotListTextLength = 500;

QString limitLength(const QString& text) {
  return text.size() <= kMaxLotListTextLength ? text
                                              : text.left(kMaxLotListTextLength) + QChar(0x2026);
}

}  // namespace

LotListDialog::LotListDialog(const Snapshot& snapshot, PlantSource* source, Setup setup,
                             QWidget* parent)
    : ActionDialog(parent),
      snapshot_(snapshot),
      source_(source),
      requests_([source](const HistoryQuestion& query) { source->ask(query); },
                nextDialogQueryRange()),
      draft_(setup.draft),
      user_(setup.user),
      rows_({{tr("Name"), QStringLiteral("name"), false, 10},
             {tr("Status"), QStringLiteral("status"), false, 12},
             {tr("Details"), QStringLiteral("details"), false, 80}}),
      table_(new DataTable(&rows_, tr("Preview and results"), this)),
      selectedRow_(new Label(this)),
      message_(new Label(this)),
      reason_(new QLineEdit(this)),
      confirm_(new QPushButton(this)),
      close_(new QPushButton(this)) {
  setWindowTitle(setup.title);
  auto* const heading = new Label(setup.title, this);
  heading->setFont(titleFont());
  auto* const effect = new Label(setup.effect, this);
  for (Label* const label : {effect, selectedRow_, message_}) label->setWordWrap(true);
  for (Label* const label : {selectedRow_, message_}) {
    label->setMinimumHeight(2 * label->fontMetrics().lineSpacing());
    label->setAlignment(Qt::AlignLeft | Qt::AlignTop);
  }
  message_->setFont(strongFont());
  table_->setMinimumHeight(3 * kRowHeight);
  form_ = makeForm(setup);
  auto* const buttons = new QHBoxLayout;
  buttons->addStretch(1);
  for (QPushButton* const button : {confirm_, close_}) {
    button->setAutoDefault(false);
    buttons->addWidget(button);
  }
  auto* const box = new QVBoxLayout(this);
  box->setContentsMargins(2 * kGap, 2 * kGap, 2 * kGap, 2 * kGap);
  box->setSpacing(kGap);
  for (QWidget* const widget :
       std::initializer_list<QWidget*>{heading, effect, form_, table_, selectedRow_, message_}) {
    box->addWidget(widget, widget == table_ ? 1 : 0);
  }
  box->addLayout(buttons);
  setTabOrder(reason_, table_);
  setTabOrder(table_, confirm_);
  setTabOrder(confirm_, close_);
  setConfirmButton(confirm_);
  resize(kLotListDialogSize.boundedTo(parent->size()));
  connect(confirm_, &QPushButton::clicked, this, [this] {
    close_->setFocus();
    confirm();
  });
  connect(close_, &QPushButton::clicked, this, &QDialog::reject);
  connect(table_, &DataTable::currentIdChanged, this, &LotListDialog::showSelectedRow);
  connect(source, &PlantSource::answered, this, [this](const HistoryAnswer& answer) {
    const auto [key, query] = requests_.take(answer);
    if (!key.isEmpty()) take(query, answer);
  });
  fields_->startQueries(source);
  focusFirstField();
}

QWidget* LotListDialog::makeForm(Setup& setup) {
  auto* const panel = new QWidget(this);
  auto* const layout = new QFormLayout(panel);
  layout->setContentsMargins(0, 0, 0, 0);
  layout->setSpacing(kGap);
  fields_ = new CommandForm(snapshot_.state, snapshot_.zone, std::move(setup.form), &draft_, layout,
                            panel);
  reason_->setObjectName(QStringLiteral("reason"));
  reason_->setAccessibleName(tr("Reason"));
  reason_->setPlaceholderText(tr("saved in the audit trail"));
  reason_->setMaxLength(setup.maxReasonLength);
  addFormRow(layout, tr("Reason"), reason_);
  for (QWidget* const input : fields_->mainInputs()) addField(input);
  addField(reason_);
  for (int row = 1; row < layout->rowCount(); ++row) {
    setTabOrder(layout->itemAt(row - 1, QFormLayout::FieldRole)->widget(),
                layout->itemAt(row, QFormLayout::FieldRole)->widget());
  }
  connect(fields_, &CommandForm::changed, this, [this] { refresh(); });
  connect(reason_, &QLineEdit::textChanged, this, [this] { refresh(); });
  return panel;
}

TableRow LotListDialog::makeRow(const QString& name, const QString& status, const QString& details,
                                bool needsAttention) {
  Cell statusCell = cellOf(status);
  if (needsAttention) statusCell.mark = CellMark::kPriority2;
  return {name, {cellOf(name), statusCell, cellOf(details)}};
}

void LotListDialog::present(const Snapshot& snapshot) {
  snapshot_ = snapshot;
  fields_->setState(snapshot.state);
  refresh();
}

void LotListDialog::showView(const View& view) {
  if (view.rows != rows_.items()) {
    rows_.assign(view.rows);
    rows_.resort();
    table_->fitAnew();
    if (table_->currentId().isEmpty() && rows_.rowCount() > 0) table_->selectId(rows_.idAt(0));
    showSelectedRow();
  }
  table_->setEmptyText(view.emptyText);
  message_->setText(limitLength(view.message));
  // Qt would give the focus to Cancel, where the next Return would close the dialog.
  if (!view.canConfirm && focusWidget() == confirm_) reason_->setFocus();
  form_->setEnabled(!view.isConfirmed);
  confirm_->setText(buttonText(view.confirmText));
  confirm_->setEnabled(view.canConfirm);
  confirm_->setVisible(!view.isConfirmed);
  close_->setText(view.closeText);
}

/// The table may have to elide the details, so they are repeated in full below it.
void LotListDialog::showSelectedRow() {
  const int row = rows_.rowOf(table_->currentId());
  const QString details = row < 0 ? QString() : rows_.cellAt(row, 2).text;
  selectedRow_->setText(details.isEmpty()
                            ? QString()
                            : limitLength(tr("%1: %2").arg(rows_.cellAt(row, 0).text, details)));
}

QString LotListDialog::refusal() const {
  const QString refused = commandRefused(*snapshot_.state, snapshot_.shell, draft_.action);
  return refused.isEmpty() ? fields_->missing() : refused;
}

bool LotListDialog::isFormComplete() const {
  return fields_->missing().isEmpty();
}

QString LotListDialog::reason() const {
  return reason_->text().trimmed();
}

}  // namespace cohort::console
