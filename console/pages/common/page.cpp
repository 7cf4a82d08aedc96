#include "console/pages/common/page.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QStyleOptionButton>
#include <QTabBar>
#include <QVBoxLayout>
#include <algorithm>
#include <cstdlib>

#include "console/models/common/sorted_index_model.h"
#include "console/models/common/translate.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/hidden_space.h"
#include "console/pages/common/label.h"
#include "console/pages/common/list_with_detail.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kFilterWidth = 260;
constexpr int kCountWidth = 110;
constexpr qint64 kBeatMs = 1'000;

/// A screen's filter box. Return and Down go to the first listed row.
class FilterEdit : public QLineEdit {
 public:
  explicit FilterEdit(Page* page) : QLineEdit(page), page_(page) {}

 protected:
  void keyPressEvent(QKeyEvent* event) override {
    const int key = event->key();
    if (key != Qt::Key_Return && key != Qt::Key_Enter && key != Qt::Key_Down) {
      return QLineEdit::keyPressEvent(event);
    }
    page_->focusMain();
    auto* const table = qobject_cast<DataTable*>(page_->focusWidget());
    if (table == nullptr) return;
    if (table->rows()->rowCount() == 0) return setFocus();
    table->selectId(table->rows()->idAt(0));
  }

 private:
  Page* page_;
};

}  // namespace

Page::Page(const QString& title, bool filtered, QWidget* parent)
    : QWidget(parent),
      title_(title),
      content_(new QVBoxLayout(this)),
      header_(new QHBoxLayout),
      headerSlot_(new QHBoxLayout),
      count_(new Label(this)),
      fault_(new ElidedLabel(this)) {
  setAccessibleName(title);
  content_->setContentsMargins(kGap, kGap, kGap, kGap);
  content_->setSpacing(kGap);
  header_->setSpacing(kGap);
  auto* name = new Label(title, this);
  name->setFont(titleFont());
  name->setFixedHeight(kButtonHeight);
  header_->addWidget(name);
  header_->addSpacing(kGap);
  header_->addLayout(headerSlot_);
  header_->addWidget(fault_, 1);
  count_->setFont(numberFont());
  count_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
  count_->setMinimumWidth(kCountWidth);
  header_->addWidget(count_);
  if (filtered) {
    filter_ = new FilterEdit(this);
    filter_->setPlaceholderText(tr("Filter   /"));
    filter_->setAccessibleName(tr("Filter for %1").arg(title));
    setTip(filter_,
           tr("All words must match. Use -word to exclude, column:word to search one column."));
    filter_->setClearButtonEnabled(true);
    filter_->setTextMargins(4, 0, 4, 0);
    filter_->setFixedSize(kFilterWidth, kButtonHeight);
    connect(filter_, &QLineEdit::textChanged, this, &Page::filterChanged);
    header_->addWidget(filter_);
  }
  content_->addLayout(header_);
  connect(qApp, &QApplication::focusChanged, this, [this](QWidget*, QWidget* now) {
    auto* table = qobject_cast<DataTable*>(now);
    if (table != nullptr && isAncestorOf(table)) lastTable_ = table;
  });
}

void Page::setTabs(const QList<std::pair<QString, QString>>& pages) {
  auto* const tabs = new QTabBar(this);
  tabs->setAccessibleName(tr("Pages of this screen"));
  tabs->setFont(strongFont());
  tabs->setDrawBase(false);
  tabs->setUsesScrollButtons(false);
  tabs->setFocusPolicy(Qt::NoFocus);
  for (const auto& [id, title] : pages) {
    tabs->addTab(title);
    if (title == title_) tabs->setCurrentIndex(tabs->count() - 1);
  }
  tabs->setFixedSize(tabs->sizeHint().width(), kButtonHeight);
  connect(tabs, &QTabBar::currentChanged, this,
          [this, tabs, pages, own = tabs->currentIndex()](int index) {
            if (index == own) return;
            tabs->setCurrentIndex(own);
            emit goTo(pages.at(index).first, {});
          });
  delete header_->itemAt(0)->widget();
  header_->insertWidget(0, tabs);
}

void Page::present(const Snapshot& snapshot) {
  snapshot_ = snapshot;
  for (DataTable* table : tables()) table->setStale(stale());
  refresh();
  updateCommandButtons();
  // The time of a past moment stands still, that of a recording may go back.
  const bool isSoon = std::abs(snapshot.nowMs - lastBeatMs_) < kBeatMs;
  if (isSoon && !snapshot.past) return;
  lastBeatMs_ = snapshot.nowMs;
  for (DataTable* table : tables()) table->beat();
}

void Page::open(const QString&) {
  focusMain();
}

void Page::focusFilter() {
  if (filter_ == nullptr) return;
  filter_->setFocus(Qt::ShortcutFocusReason);
  filter_->selectAll();
}

QString Page::filterText() const {
  return filter_ == nullptr ? QString() : filter_->text();
}

void Page::setFilterText(const QString& text) {
  if (filter_ != nullptr) filter_->setText(text);
}

QString Page::selectedId() const {
  return filteredTable_ == nullptr ? QString() : filteredTable_->currentId();
}

void Page::addListWithDetail(QWidget* list, DetailPane* detail) {
  listWithDetail_ = new ListWithDetail(list, detail, this);
  content_->addWidget(listWithDetail_, 1);
  const auto addButton = [this](const QString& text) {
    auto* button = new QPushButton(text, this);
    button->setAutoDefault(false);
    button->setFixedHeight(kButtonHeight);
    header_->addWidget(button);
    return button;
  };
  evidence_ = addButton(tr("Evidence…"));
  setTip(evidence_, tr("Export a report on the selected row (Ctrl+E)"));
  keepSpaceWhenHidden(evidence_);
  connect(evidence_, &QPushButton::clicked, this, &Page::evidenceWanted);
  QPushButton* const button = addButton(tr("Details"));
  button->setCheckable(true);
  setTip(button, tr("Show or hide details of the selected row (Return, Esc)"));
  connect(button, &QPushButton::clicked, listWithDetail_, &ListWithDetail::openDetail);
  connect(listWithDetail_, &ListWithDetail::detailOpened, button, &QPushButton::setChecked);
  QList<DataTable*> rows = list->findChildren<DataTable*>();
  if (auto* table = qobject_cast<DataTable*>(list)) rows.append(table);
  for (const DataTable* table : std::as_const(rows)) {
    connect(table, &DataTable::openRequested, this, &Page::showDetail);
  }
}

void Page::showDetail() {
  if (listWithDetail_ != nullptr) listWithDetail_->openDetail(true);
}

bool Page::escape() {
  if (listWithDetail_ != nullptr && !listWithDetail_->isWide() && listWithDetail_->isDetailOpen()) {
    listWithDetail_->openDetail(false);
    focusMain();
    return true;
  }
  if (filter_ == nullptr || filter_->text().isEmpty()) return false;
  filter_->clear();
  focusMain();
  return true;
}

void Page::returnFocus() {
  if (lastTable_ != nullptr && lastTable_->isVisible()) {
    lastTable_->setFocus();
  } else {
    focusMain();
  }
}

void Page::focusNextPane() {
  QList<DataTable*> panes;
  for (DataTable* table : tables()) {
    if (table->isVisible()) panes.append(table);
  }
  if (panes.isEmpty()) return;
  qsizetype at = 0;
  while (at < panes.size() && !panes.at(at)->hasFocus()) ++at;
  panes.at((at + 1) % panes.size())->setFocus(Qt::ShortcutFocusReason);
}

void Page::setFilteredTable(DataTable* table) {
  filteredTable_ = table;
  connect(table->rows(), &SortedIndexModel::summaryChanged, this,
          [this, table] { setCount(table->rows()->rowCount(), table->rows()->totalCount()); });
}

void Page::filterChanged(const QString& text) {
  if (filteredTable_ != nullptr) setFilterFault(filteredTable_->rows()->setFilter(text));
}

void Page::setCount(int shown, int all) {
  count_->setText(shown == all ? tr("%1").arg(all) : tr("%1 of %2").arg(shown).arg(all));
}

void Page::setFilterFault(const QString& fault) {
  fault_->setText(fault);
  QPalette palette = fault_->palette();
  palette.setColor(QPalette::WindowText, theme().high.asText);
  fault_->setPalette(palette);
}

QPushButton* Page::addCommandButton(QLayout* row, const QString& text, CommandAction action) {
  auto* button = new QPushButton(text, this);
  button->setFixedHeight(kButtonHeight);
  button->setAutoDefault(false);
  button->setFocusPolicy(Qt::TabFocus);
  row->addWidget(button);
  commandButtons_.append({action, button});
  return button;
}

void Page::setCommandAction(const QPushButton* button, CommandAction action) {
  for (auto& entry : commandButtons_) {
    if (entry.second == button) entry.first = action;
  }
}

QPushButton* Page::addMoreButton(QLayout* row, std::function<QList<MenuCommand>()> commands) {
  auto* const button = new QPushButton(tr("More"), this);
  button->setFixedHeight(kButtonHeight);
  button->setAutoDefault(false);
  button->setFocusPolicy(Qt::TabFocus);
  auto* const menu = new QMenu(button);
  menu->setToolTipsVisible(true);
  connect(menu, &QMenu::aboutToShow, this, [this, menu, list = std::move(commands)] {
    menu->clear();
    for (const MenuCommand& command : list()) {
      const CommandDraft& draft = command.draft;
      const auto hasAction = [&draft](const auto& one) { return one.first == draft.action; };
      if (std::ranges::any_of(commandButtons_, hasAction)) continue;
      QString refusal = commandRefused(state(), snapshot_.shell, draft.action);
      if (refusal.isEmpty()) refusal = command.refusal;
      const catalog::Command& description = commandOf(draft.action);
      QAction* const item = menu->addAction(tr("%1…").arg(commandLabel(description)), this,
                                            [this, draft] { requestCommand(draft); });
      item->setEnabled(refusal.isEmpty());
      setTip(item, refusal.isEmpty() ? toQString(description.summary) : refusal);
    }
  });
  button->setMenu(menu);
  row->addWidget(button);
  return button;
}

void Page::setApplicable(QPushButton* button, bool isApplicable) {
  if (!isApplicable && button->hasFocus()) returnFocus();
  button->setVisible(isApplicable);
}

void Page::updateCommandButtons() {
  if (evidence_ != nullptr) setApplicable(evidence_, !selectedId().isEmpty());
  for (const auto& [action, button] : std::as_const(commandButtons_)) {
    const QString refused = commandRefused(state(), snapshot_.shell, action);
    const QVariant own = button->property("refused");
    const QString reason = refused.isEmpty() ? own.toString() : refused;
    // Qt would give the focus to the next button, which does something else.
    if (!reason.isEmpty() && button->hasFocus()) returnFocus();
    button->setEnabled(reason.isEmpty());
    const QString tip = reason.isEmpty() ? targetOf(*button) : reason;
    setTip(button, tip);
    button->setAccessibleDescription(tip);
  }
}

Label* Page::makeHeading(const QString& text) {
  auto* label = new Label(text, this);
  label->setFont(strongFont());
  return label;
}

void keepSpaceWhenHidden(QPushButton* button, bool keepsSpace) {
  QSizePolicy policy = button->sizePolicy();
  policy.setRetainSizeWhenHidden(keepsSpace);
  button->setSizePolicy(policy);
}

void fixWidth(QPushButton* button, const QStringList& texts) {
  QStyleOptionButton option;
  option.initFrom(button);
  int width = 0;
  for (const QString& text : texts) {
    option.text = text;
    const QSize inner = button->fontMetrics().size(Qt::TextShowMnemonic, text);
    width = std::max(
        width,
        button->style()->sizeFromContents(QStyle::CT_PushButton, &option, inner, button).width());
  }
  button->setFixedWidth(width);
}

QString guardedCellsText(qint64 count) {
  return tr("Added a leading apostrophe to %1 that a spreadsheet would treat as a formula.")
      .arg(count == 1 ? tr("1 cell") : tr("%1 cells").arg(count));
}

void showWritten(QWidget* window, const QString& title, const QString& path, const QString& fault,
                 qint64 guardedCells, const QStringList& caveats) {
  if (!fault.isEmpty())
    return showMessage(window, title, tr("Cannot write %1: %2").arg(path, fault), {}, true);
  const QString text = caveats.isEmpty() ? tr("Saved to %1").arg(path)
                                         : tr("Saved to %1. The file may be incomplete:\n%2")
                                               .arg(path, caveats.join(QLatin1Char('\n')));
  showMessage(window, title, text, guardedCells > 0 ? guardedCellsText(guardedCells) : QString(),
              false);
}

QStringList Page::openLostPeriods() const {
  QStringList texts;
  for (const PlantAlarm& alarm : state().alarms.alarms) {
    if (alarm.clearedMs == 0 && alarm.name.startsWith(QStringLiteral("plant.lost-period-")))
      texts += alarm.text;
  }
  return texts;
}

QList<DataTable*> Page::tables() const {
  return findChildren<DataTable*>();
}

}  // namespace cohort::console
