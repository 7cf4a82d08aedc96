#include "console/pages/common/data_table.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <algorithm>

#include "console/models/common/sorted_index_model.h"
#include "console/pages/common/cell_delegate.h"
#include "console/pages/common/column_layout.h"
#include "console/pages/common/column_widths.h"
#include "console/pages/common/label.h"
#include "console/pages/common/page.h"
#include "console/pages/common/table_header.h"
#include "console/pages/style/theme.h"
#include "sensors/export/formula_guard.h"

namespace cohort::console {

namespace {

/// Formats a row so that a spreadsheet pastes each text into one cell and computes none.
QString clipboardLine(QStringList cells, qint64& guardedCells) {
  for (QString& cell : cells) {
    cell = cell.simplified();
    bool isNumber = false;
    cell.toDouble(&isNumber);
    if (isNumber) continue;
    const QString guarded = QString::fromStdString(table::guard_formula(cell.toStdString()));
    if (guarded.size() > cell.size()) ++guardedCells;
    cell = guarded;
  }
  return cells.join(QLatin1Char('\t')) + QLatin1Char('\n');
}

}  // namespace

DataTable::DataTable(SortedIndexModel* model, const QString& spoken, QWidget* parent)
    : QTableView(parent), model_(model), delegate_(new CellDelegate(this)) {
  setAccessibleName(spoken);
  setHorizontalHeader(new TableHeader(this));
  setModel(model);
  setItemDelegate(delegate_);
  setSelectionBehavior(QAbstractItemView::SelectRows);
  setSelectionMode(QAbstractItemView::ExtendedSelection);
  setEditTriggers(QAbstractItemView::NoEditTriggers);
  setShowGrid(false);
  setWordWrap(false);
  setTabKeyNavigation(false);
  setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
  setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
  setFrameShape(QFrame::StyledPanel);
  makeHeader();
  connect(model_, &QAbstractItemModel::modelAboutToBeReset, this, &DataTable::keepPlace);
  connect(model_, &QAbstractItemModel::modelReset, this, &DataTable::restorePlace);
  connect(model_, &QAbstractItemModel::layoutAboutToBeChanged, this, &DataTable::keepTop);
  connect(model_, &QAbstractItemModel::layoutChanged, this, [this] {
    executeDelayedItemsLayout();
    if (!kept_.top.isEmpty()) verticalScrollBar()->setValue(model_->rowOf(kept_.top));
  });
  // The last signal of each change: slots of ours may assign the same model again.
  connect(model_, &SortedIndexModel::summaryChanged, this, [this] {
    changing_ = false;
    if (needed_.isEmpty() && model_->rowCount() > 0) fitColumns();
    announce();
  });
  connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
          &DataTable::selectedIdsChanged, Qt::QueuedConnection);
  connect(this, &QAbstractItemView::activated, this,
          [this](const QModelIndex& index) { emit openRequested(model_->idAt(index.row())); });
}

void DataTable::makeHeader() {
  verticalHeader()->hide();
  verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
  verticalHeader()->setDefaultSectionSize(kRowHeight);
  verticalHeader()->setMinimumSectionSize(kRowHeight);
  QHeaderView* header = horizontalHeader();
  header->setHighlightSections(false);
  header->setMinimumSectionSize(24);
  header->setSectionsMovable(true);
  header->setFixedHeight(kRowHeight + 2);
  header->setSortIndicatorShown(true);
  header->setSortIndicator(-1, Qt::AscendingOrder);
  header->setSortIndicatorClearable(true);
  header->setSectionsClickable(true);
  connect(header, &QHeaderView::sortIndicatorChanged, this,
          [this](int column, Qt::SortOrder order) {
            model_->sort(column, order);
            scrollToTop();
          });
  const auto chosen = [this] { widthsChosen_ = widthsChosen_ || !fitting_; };
  connect(header, &QHeaderView::sectionResized, this, [chosen](int, int before, int now) {
    if (before > 0 && now > 0) chosen();  // else the screen hides a column, or shows it again
  });
  connect(header, &QHeaderView::sectionMoved, this, chosen);
}

void DataTable::keepTop() {
  kept_.top = verticalScrollBar()->value() > 0 ? model_->idAt(rowAt(0)) : QString();
}

void DataTable::keepPlace() {
  kept_ = {currentId(), {}, {}};
  for (const QModelIndex& index : selectionModel()->selectedRows()) {
    kept_.selected.insert(model_->idAt(index.row()));
  }
  keepTop();
  changing_ = true;
}

void DataTable::restorePlace() {
  int top = verticalScrollBar()->value();
  QModelIndex current;
  QItemSelection selected;
  const bool known = !kept_.current.isEmpty() || !kept_.selected.isEmpty() || !kept_.top.isEmpty();
  for (int row = 0; known && row < model_->rowCount(); ++row) {
    const QString id = model_->idAt(row);
    if (id == kept_.current) current = model_->index(row, 0);
    if (id == kept_.top) top = row;
    if (kept_.selected.contains(id)) {
      selected.select(model_->index(row, 0), model_->index(row, model_->columnCount() - 1));
    }
  }
  setAutoScroll(false);  // the list stays where its reader has scrolled it
  selectionModel()->setCurrentIndex(current, QItemSelectionModel::NoUpdate);
  selectionModel()->select(selected, QItemSelectionModel::ClearAndSelect);
  setAutoScroll(true);
  executeDelayedItemsLayout();
  verticalScrollBar()->setValue(top);
}

/// Qt would select a neighbour, and the next act would hit it.
void DataTable::rowsAboutToBeRemoved(const QModelIndex& parent, int first, int last) {
  const int current = currentIndex().row();
  if (current >= first && current <= last) {
    changing_ = true;
    selectionModel()->clearCurrentIndex();
    selectionModel()->clearSelection();
  }
  QTableView::rowsAboutToBeRemoved(parent, first, last);
  const int above = std::min(last + 1, verticalScrollBar()->value()) - first;
  if (above > 0) verticalScrollBar()->setValue(verticalScrollBar()->value() - above);
}

void DataTable::setEmptyText(const QString& text) {
  if (text == emptyText_) return;
  emptyText_ = text;
  viewport()->update();
}

void DataTable::setStale(bool stale) {
  if (stale == delegate_->isStale()) return;
  delegate_->setStale(stale);
  viewport()->update();
}

void DataTable::beat() {
  viewport()->update();  // Some models compute their cells from the current time.
  if (!isVisible()) return;
  if (model_->orderIsHeld() && !viewport()->underMouse()) model_->resort();
  fitColumns();
}

void DataTable::fitAnew() {
  needed_.clear();
  fitColumns();
}

QString DataTable::currentId() const {
  return currentIndex().isValid() ? model_->idAt(currentIndex().row()) : QString();
}

qint64 DataTable::currentMoment() const {
  return currentIndex().isValid() ? model_->momentAt(currentIndex().row()) : 0;
}

bool DataTable::selectId(const QString& id) {
  const int row = model_->rowOf(id);
  if (row < 0) return false;
  setCurrentIndex(model_->index(row, 0));
  selectRow(row);
  return true;
}

QStringList DataTable::selectedIds() const {
  QModelIndexList selected = selectionModel()->selectedRows();
  std::sort(selected.begin(), selected.end());
  QStringList ids;
  for (const QModelIndex& index : std::as_const(selected)) ids += model_->idAt(index.row());
  return ids;
}

void DataTable::selectIds(const QStringList& ids) {
  selectionModel()->clear();
  for (const QString& id : ids) {
    const QModelIndex index = model_->index(model_->rowOf(id), 0);
    selectionModel()->select(index, QItemSelectionModel::Select | QItemSelectionModel::Rows);
    if (index.isValid()) scrollTo(index);
  }
}

void DataTable::selectFirstOnce() {
  if (everSelected_ || model_->rowCount() == 0) return;
  selectId(model_->idAt(0));
}

QString DataTable::chosenColumnLayout() const {
  const QString text = columnLayout(*horizontalHeader(), model_->columns());
  if (widthsChosen_) return text;
  const qsizetype sorted = text.indexOf(QLatin1Char('|'));
  return sorted < 0 ? QString() : text.mid(sorted);
}

void DataTable::setColumnLayout(const QString& text) {
  if (text.isEmpty()) return;
  fitting_ = true;
  widthsChosen_ = applyColumnLayout(*horizontalHeader(), model_->columns(), text);
  fitting_ = false;
}

void DataTable::setVisibleRows(int rows) {
  const int height = horizontalHeader()->height() + rows * kRowHeight + 2 * frameWidth();
  setMinimumHeight(height);
  setMaximumHeight(height);
}

QSize DataTable::sizeHint() const {
  const QFontMetrics metrics(numberFont());
  int width = 2 * frameWidth();
  for (const Column& column : model_->columns()) {
    width += column.characters * metrics.averageCharWidth() + 14;
  }
  return QSize(width, QTableView::sizeHint().height());
}

/// Of the title, of the texts that are seen now, and of those before.
DataTable::Need DataTable::widthNeeded(int column) const {
  const Column& one = model_->columns().at(column);
  const bool sorted = horizontalHeader()->sortIndicatorSection() == column;
  const int title = QFontMetrics(textFont()).horizontalAdvance(one.title) + (sorted ? 30 : 16);
  Need need{std::max(title, needed_.at(column).whole), std::max(title, needed_.at(column).least)};
  const int first = std::max(rowAt(0), 0);
  const int last = std::min(first + viewport()->height() / kRowHeight + 1, model_->rowCount());
  for (int row = first; row < last; ++row) {
    const QModelIndex cell = model_->index(row, column);
    const QModelIndex overflow = CellDelegate::overflowOf(*this, cell);
    const int width = delegate_->widthOf(cell);
    const int beside = overflow.isValid() ? needed_.at(overflow.column()).least : 0;
    need = {std::max(need.whole, width), std::max(need.least, width - beside)};
  }
  return need;
}

/// Columns only grow, so that they are steady.
void DataTable::fitColumns() {
  const int space = viewport()->width();
  if (widthsChosen_ || space <= 0) return;
  needed_.resize(model_->columnCount());
  QList<ColumnSizeHint> needs;
  QList<int> shown;
  // From the right, because a column's need depends on the next one's.
  for (int at = model_->columnCount() - 1; at >= 0; --at) {
    const int column = horizontalHeader()->logicalIndex(at);
    if (column < 0 || isColumnHidden(column)) continue;
    const Column& one = model_->columns().at(column);
    const Need need = needed_[column] = widthNeeded(column);
    needs.prepend(
        {need.whole, !one.numeric, one.numeric ? 0 : one.characters, need.whole - need.least});
    shown.prepend(column);
  }
  if (model_->totalCount() == 0) needed_.clear();  // the first rows are fitted as they come
  const QList<int> widths = columnWidths(needs, space);
  fitting_ = true;
  for (int at = 0; at < shown.size(); ++at) setColumnWidth(shown.at(at), widths.at(at));
  fitting_ = false;
}

void DataTable::resizeEvent(QResizeEvent* event) {
  QTableView::resizeEvent(event);
  if (event->oldSize().width() == event->size().width()) return;
  fitAnew();
}

void DataTable::currentChanged(const QModelIndex& current, const QModelIndex& previous) {
  QTableView::currentChanged(current, previous);
  everSelected_ = everSelected_ || current.isValid();
  if (!changing_) announce();
}

void DataTable::announce() {
  const QString id = currentId();
  if (id == announced_) return;
  announced_ = id;
  emit currentIdChanged(id);
}

void DataTable::paintEvent(QPaintEvent* event) {
  QTableView::paintEvent(event);
  if (model_->rowCount() > 0 || emptyText_.isEmpty()) return;
  QPainter painter(viewport());
  painter.setPen(theme().muted);
  painter.setFont(textFont());
  const QString text = model_->totalCount() > 0
                           ? tr("No rows match the filter. Press Esc to clear it.")
                           : emptyText_;
  painter.drawText(viewport()->rect().adjusted(kGap, kGap, -kGap, -kGap),
                   Qt::AlignTop | Qt::AlignLeft | Qt::TextWordWrap, text);
}

void DataTable::keyPressEvent(QKeyEvent* event) {
  if (event->matches(QKeySequence::Copy)) {
    copySelection();
    return;
  }
  QTableView::keyPressEvent(event);
}

void DataTable::copySelection() const {
  QStringList titles;
  for (const Column& column : model_->columns()) titles.append(column.title);
  qint64 guardedCells = 0;
  QString text = clipboardLine(titles, guardedCells);
  QModelIndexList selected = selectionModel()->selectedRows();
  std::sort(selected.begin(), selected.end());
  for (const QModelIndex& index : selected) {
    text += clipboardLine(model_->textsAt(index.row()), guardedCells);
  }
  QApplication::clipboard()->setText(text);
  if (guardedCells > 0) {
    showTip(mapToGlobal(rect().center()), guardedCellsText(guardedCells), viewport());
  }
}

}  // namespace cohort::console
