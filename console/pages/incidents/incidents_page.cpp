#include "console/pages/incidents/incidents_page.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPushButton>

#include "console/models/incidents/incident_actions.h"
#include "console/models/incidents/incident_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/elided_label.h"
#include "console/pages/common/fixed_width_tab_bar.h"
#include "console/pages/common/label.h"
#include "console/pages/incidents/incident_detail.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

/// First request number for this screen. Each screen uses its own range.
constexpr quint64 kFirstIncidentQueryId = 5'000'000'000;
/// Minimum window width at which the details open together with the screen.
constexpr int kDetailMinWidth = 1'200;

}  // namespace

IncidentsPage::IncidentsPage(QWidget* parent)
    : Page(tr("Incidents"), true, parent),
      requests_([this](const HistoryQuestion& question) { emit asked(question); },
                kFirstIncidentQueryId) {
  makePageHeader();
  makeList();
  makeDetail();
  addListWithDetail(list_, pane_);
}

void IncidentsPage::showEvent(QShowEvent* event) {
  Page::showEvent(event);
  revealDetail();
}

void IncidentsPage::revealDetail() {
  const bool hasRows = table_.rowCount() > 0 || countOpen(snapshot().incidents) > 0;
  if (hasRows && window()->width() >= kDetailMinWidth) showDetail();
}

void IncidentsPage::makePageHeader() {
  tabs_ = new FixedWidthTabBar(tr("Incident status"), this);
  for (const QString& name : {tr("Open"), tr("Suppressed"), tr("Closed")}) {
    tabs_->addNamed(name);
  }
  connect(tabs_, &QTabBar::currentChanged, this, [this] {
    hasChosen_ = false;
    redraw();
    revealDetail();
  });
  auto* const head = new QHBoxLayout;
  head->setSpacing(kGap);
  head->addWidget(tabs_);
  rate_ = new ElidedLabel(this);
  head->addWidget(rate_, 1);
  content()->addLayout(head);
}

void IncidentsPage::makeList() {
  list_ = new DataTable(&table_, tr("Incidents"), this);
  setFilteredTable(list_);
  list_->installEventFilter(this);
  connect(list_, &DataTable::currentIdChanged, this, &IncidentsPage::refreshDetail);
  connect(list_, &QAbstractItemView::clicked, this, [this](const QModelIndex& index) {
    if (index.column() == kFoldColumn) toggleFold();
  });
}

void IncidentsPage::makeDetail() {
  pane_ = new DetailPane(this);
  acknowledge_ =
      addCommandButton(pane_->acts(), tr("Acknowledge"), CommandAction::kAcknowledgeAlarm);
  shelve_ = addCommandButton(pane_->acts(), tr("Shelve…"), CommandAction::kShelveAlarm);
  unshelve_ = addCommandButton(pane_->acts(), tr("Unshelve…"), CommandAction::kUnshelveAlarm);
  unshelve_->hide();
  fold_ = new QPushButton(tr("Show related"), this);
  fold_->setCheckable(true);
  setTip(fold_, tr("Keys: Right, Left"));
  fold_->setFixedHeight(kButtonHeight);
  fold_->setAutoDefault(false);
  pane_->acts()->addWidget(fold_);
  connect(acknowledge_, &QPushButton::pressed, this, [this] { pressed_ = wanted(); });
  connect(acknowledge_, &QPushButton::clicked, this, [this] {
    for (const CommandDraft& draft : std::exchange(pressed_, {})) emit commandGiven(draft);
  });
  connect(shelve_, &QPushButton::clicked, this, [this] { ask(CommandAction::kShelveAlarm); });
  connect(unshelve_, &QPushButton::clicked, this, [this] { ask(CommandAction::kUnshelveAlarm); });
  connect(fold_, &QPushButton::clicked, this, &IncidentsPage::toggleFold);
  makeAdvised();
  detail_ = new IncidentDetail(pane_);
  pane_->content()->addWidget(detail_);
  connect(detail_, &IncidentDetail::sensorOpened, this,
          [this](const QString& sensor) { emit goTo(QStringLiteral("history"), sensor); });
}

void IncidentsPage::makeAdvised() {
  auto* lead = new QPushButton(tr("Go to source"), this);
  lead->setFixedHeight(kButtonHeight);
  lead->setAutoDefault(false);
  pane_->acts()->addWidget(lead);
  advised_ = {{{}, lead}};
  other_ = addCommandButton(pane_->acts(), tr("Recommended command…"), CommandAction::kStart);
  connect(other_, &QPushButton::pressed, this,
          [this] { pressedAction_ = findOtherAction(advice_); });
  connect(other_, &QPushButton::clicked, this,
          [this] { runAction(std::exchange(pressedAction_, {})); });
  const std::array words = {tr("Start…"),    tr("Log down…"),     tr("Return to production…"),
                            tr("Expedite…"), tr("Release hold…"), tr("Cancel lot…")};
  static_assert(std::tuple_size_v<decltype(words)> == kAdvisedCommands.size());
  for (std::size_t at = 0; at < words.size(); ++at) {
    const CommandAction command = kAdvisedCommands.at(at);
    advised_.append({command, addCommandButton(pane_->acts(), words.at(at), command)});
  }
  for (const auto& [command, button] : std::as_const(advised_)) {
    connect(button, &QPushButton::pressed, this,
            [this, wanted = command] { pressedAction_ = findAdvisedAction(advice_, wanted); });
    connect(button, &QPushButton::clicked, this,
            [this] { runAction(std::exchange(pressedAction_, {})); });
  }
}

QList<Binding> IncidentsPage::keys() {
  const QString group = tr("Incidents");
  return {{group, QKeySequence(QStringLiteral("A")), tr("Acknowledge the selected rows"),
           [this] { acknowledge(); }},
          {group, QKeySequence(QStringLiteral("Right")), tr("Show related incidents"), {}},
          {group, QKeySequence(QStringLiteral("Left")), tr("Hide related incidents"), {}}};
}

IncidentScope IncidentsPage::scope() const {
  return IncidentScope(tabs_->currentIndex());
}

void IncidentsPage::show(IncidentScope scope) {
  tabs_->setCurrentIndex(int(scope));
}

void IncidentsPage::focusMain() {
  // If the current tab is empty but there are open incidents, switch to the tab that lists them.
  const bool hides = !isFiltered_ && table_.rowCount() == 0;
  if (hides && countOpen(snapshot().incidents) > 0) show(IncidentScope::kOpen);
  list_->setFocus();
}

void IncidentsPage::open(const QString& id) {
  if (const Incident* incident = incidentOf(snapshot().incidents, id)) {
    const QString found = incident->id;
    if (!incident->cause.isEmpty()) unfolded_.insert(incident->cause);
    for (int tab = 0; tab < int(IncidentScope::kEarlier); ++tab) {
      if (!incidentRows({*incident}, IncidentScope(tab), {}, true).isEmpty()) {
        show(IncidentScope(tab));
        break;
      }
    }
    if (isOpen(*incident)) show(IncidentScope::kOpen);
    hasChosen_ = true;
    redraw();
    list_->selectId(found);
  }
  focusMain();
}

bool IncidentsPage::shows(const QString& id) const {
  const Incident* const incident = incidentOf(snapshot().incidents, id);
  return incident != nullptr && incident->id == selectedId();
}

bool IncidentsPage::escape() {
  if (Page::escape()) return true;
  if (unfolded_.isEmpty()) return false;
  unfolded_.clear();
  redraw();
  return true;
}

void IncidentsPage::filterChanged(const QString& text) {
  const bool was = std::exchange(isFiltered_, !text.trimmed().isEmpty());
  // Rebuild the rows, because filtering also includes collapsed rows.
  if (was != isFiltered_) redraw();
  Page::filterChanged(text);
}

void IncidentsPage::redraw() {
  isChanged_ = true;
  refresh();
}

bool IncidentsPage::eventFilter(QObject* watched, QEvent* event) {
  if (watched == list_ && event->type() == QEvent::KeyPress) {
    const int key = static_cast<QKeyEvent*>(event)->key();
    const Incident* incident = findIncident(listed(), list_->currentId());
    const bool isOpenNow =
        incident != nullptr && (unfolded_.contains(incident->id) || !incident->cause.isEmpty());
    if (key == (isOpenNow ? Qt::Key_Left : Qt::Key_Right)) {
      toggleFold();
      return true;
    }
  }
  return Page::eventFilter(watched, event);
}

void IncidentsPage::toggleFold() {
  const Incident* incident = findIncident(listed(), list_->currentId());
  if (incident == nullptr || (incident->consequences == 0 && incident->cause.isEmpty())) return;
  const QString first = incident->cause.isEmpty() ? incident->id : incident->cause;
  if (!unfolded_.remove(first)) unfolded_.insert(first);
  redraw();
  list_->selectId(first);
}

QStringList IncidentsPage::selected() const {
  QStringList ids;
  for (const QModelIndex& index : list_->selectionModel()->selectedRows()) {
    ids.append(table_.idAt(index.row()));
  }
  return ids;
}

QList<CommandDraft> IncidentsPage::wanted() const {
  QStringList folded;
  QStringList unfoldedIds;
  for (const QString& id : selected()) (unfolded_.contains(id) ? unfoldedIds : folded).append(id);
  const QList<Incident>& incidents =
      scope() == IncidentScope::kEarlier ? earlier_ : snapshot().incidents;
  return acknowledgements(state(), incidents, folded, false) +
         acknowledgements(state(), incidents, unfoldedIds, true);
}

void IncidentsPage::acknowledge() {
  if (!acknowledge_->isEnabled()) return;
  for (const CommandDraft& draft : wanted()) emit commandGiven(draft);
}

void IncidentsPage::ask(CommandAction action) {
  const Incident* incident = findIncident(snapshot().incidents, list_->currentId());
  const PlantAlarm* alarm = incident == nullptr ? nullptr : findAlarm(state(), incident->alarm);
  if (alarm != nullptr) emit commandWanted(alarmDraft(action, *alarm));
}

void IncidentsPage::runAction(const AdvisedAction& act) {
  if (act.draft) {
    emit commandWanted(*act.draft);
  } else if (!act.screen.isEmpty()) {
    emit goTo(act.screen, act.id);
  }
}

}  // namespace cohort::console
