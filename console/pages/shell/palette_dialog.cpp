#include "console/pages/shell/palette_dialog.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QVBoxLayout>
#include <algorithm>

#include "console/pages/common/data_table.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kPaletteWidth = 860;
constexpr int kVisiblePaletteRows = 16;

bool movesSelection(int key) {
  return key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_PageUp ||
         key == Qt::Key_PageDown;
}

}  // namespace

PaletteDialog::PaletteDialog(std::function<PaletteContext()> context, QWidget* parent)
    : QDialog(parent),
      context_(std::move(context)),
      rows_(paletteColumns()),
      box_(new QLineEdit(this)),
      table_(new DataTable(&rows_, tr("Search results"), this)) {
  setWindowTitle(tr("Command palette"));
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(kGap, kGap, kGap, kGap);
  box->setSpacing(kGap);
  box_->setPlaceholderText(
      tr("Search for a lot, tool, host, service, sensor, alarm, command, screen or time (3:10)"));
  box_->setAccessibleName(tr("Command palette"));
  box_->setFixedHeight(kButtonHeight + 4);
  box_->installEventFilter(this);
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  table_->setVisibleRows(kVisiblePaletteRows);
  table_->setEmptyText(tr("No matches."));
  box->addWidget(box_);
  box->addWidget(table_);
  setFixedWidth(kPaletteWidth);
  connect(box_, &QLineEdit::textChanged, this, &PaletteDialog::search);
  connect(table_, &DataTable::openRequested, this, &PaletteDialog::choose);
  search();
  box_->setFocus();
}

void PaletteDialog::search() {
  entries_ = findInPlant(context_(), box_->text());
  rows_.assign(paletteRows(entries_));
  rows_.resort();
  table_->fitAnew();
  if (entries_.isEmpty()) return;
  // The empty palette lists the last command first, and a stray Return must not open it again.
  if (box_->text().trimmed().isEmpty() && entries_.first().draft) {
    return table_->selectionModel()->clear();
  }
  table_->selectId(entries_.first().id());
}

bool PaletteDialog::eventFilter(QObject* watched, QEvent* event) {
  if (watched != box_ || event->type() != QEvent::KeyPress) {
    return QDialog::eventFilter(watched, event);
  }
  const auto* key = static_cast<QKeyEvent*>(event);
  if (movesSelection(key->key())) {
    QApplication::sendEvent(table_, event);
    return true;
  }
  if (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter) return false;
  choose(table_->currentId());
  return true;
}

void PaletteDialog::choose(const QString& id) {
  const auto entry = std::find_if(entries_.cbegin(), entries_.cend(),
                                  [&id](const PaletteEntry& one) { return one.id() == id; });
  if (entry == entries_.cend() || !entry->refused.isEmpty()) return;
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): accept() may change the entries
  const PaletteEntry chosenEntry = *entry;
  accept();
  emit chosen(chosenEntry);
}

}  // namespace cohort::console
