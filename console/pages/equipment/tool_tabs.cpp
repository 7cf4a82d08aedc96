#include "console/pages/equipment/tool_tabs.h"

#include <QPlainTextEdit>
#include <QPushButton>
#include <QStackedWidget>
#include <QTabBar>
#include <QVBoxLayout>
#include <algorithm>
#include <cstdlib>

#include "console/models/equipment/tool_rows.h"
#include "console/models/operate/tool_queue_rows.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/common/wrap_layout.h"
#include "console/pages/stations/station_pane.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr quint64 kFirstToolQueryId = 73'000'000'000;
constexpr qint64 kToolPollMs = 2'000;
constexpr QLatin1String kToolKey("tool");

bool isReticleAction(CommandAction action) {
  return action == CommandAction::kPassReticle || action == CommandAction::kQuarantineReticle;
}

bool isBottleAction(CommandAction action) {
  return action == CommandAction::kAddBottle || action == CommandAction::kPlaceBottle ||
         action == CommandAction::kDiscardBottle;
}

}  // namespace

ToolTabs::ToolTabs(StationPane* pane, MakeButton makeButton)
    : QObject(pane),
      pane_(pane),
      makeButton_(std::move(makeButton)),
      requests_([this](const HistoryQuestion& question) { emit asked(question); },
                kFirstToolQueryId),
      pmRows_(pmColumns()),
      recipeRows_(qualificationColumns()),
      materialRows_(materialColumns()),
      messageRows_(messageColumns()),
      queueRows_(toolQueueColumns()),
      bar_(new QTabBar(pane)),
      stack_(new QStackedWidget(pane)),
      tables_(1, nullptr) {
  using enum CommandAction;
  bar_->setAccessibleName(tr("Tool details"));
  bar_->setExpanding(false);
  bar_->setDrawBase(false);
  bar_->addTab(tr("Status"));
  bar_->hide();
  stack_->hide();
  pane->addHeader(bar_);
  pane->content()->addWidget(stack_, 1);
  addTab(tr("PM"), tr("PM plans"), &pmRows_, {{tr("Sign off…"), kSignOffPm}});
  addTab(tr("Recipes"), tr("Qualifications"), &recipeRows_,
         {{tr("Qualify…"), kQualify}, {tr("Disqualify…"), kDisqualify}});
  addTab(tr("Materials"), tr("Materials"), &materialRows_,
         {{tr("Pass inspection…"), kPassReticle},
          {tr("Quarantine…"), kQuarantineReticle},
          {tr("Add bottle…"), kAddBottle},
          {tr("Install here…"), kPlaceBottle},
          {tr("Discard…"), kDiscardBottle}});
  addRecallButton();
  makeMessageView();
  makeQueueView();
  connect(bar_, &QTabBar::currentChanged, this, [this](int tab) {
    pane_->setStatusVisible(tab == kStatus);
    stack_->setVisible(tab != kStatus);
    if (tab != kStatus) stack_->setCurrentIndex(tab - 1);
    error_.clear();
    polledMs_ = 0;
    poll();
    showData();
  });
}

DataTable* ToolTabs::addTab(const QString& title, const QString& tableName, RowTable* rows,
                            const QList<std::pair<QString, CommandAction>>& buttons) {
  auto* const tab = new QWidget(stack_);
  auto* const column = new QVBoxLayout(tab);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(kGap);
  auto* const row = new WrapLayout;
  column->addLayout(row);
  for (const std::pair<QString, CommandAction>& each : buttons) {
    const CommandAction action = each.second;
    QPushButton* const button = makeButton_(row, each.first, action);
    connect(button, &QPushButton::clicked, this,
            [this, action] { emit commandWanted(commandFor(action).draft); });
    buttons_.append({button, action});
  }
  auto* const table = new DataTable(rows, tableName, tab);
  table->setSelectionMode(QAbstractItemView::SingleSelection);
  table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  connect(table, &DataTable::currentIdChanged, this, &ToolTabs::updateButtons);
  column->addWidget(table, 3);
  tables_.append(table);
  stack_->addWidget(tab);
  bar_->addTab(title);
  return table;
}

void ToolTabs::addRecallButton() {
  const DataTable* const table = tables_.at(kMaterials);
  recall_ = new QPushButton(tr("Recall…"), table->parentWidget());
  recall_->setFixedHeight(kButtonHeight);
  recall_->setAutoDefault(false);
  recall_->setFocusPolicy(Qt::TabFocus);
  setTip(recall_, tr("Lists the lots that the selected material was used for, and holds them."));
  table->parentWidget()->layout()->itemAt(0)->layout()->addWidget(recall_);
  connect(recall_, &QPushButton::clicked, this,
          [this, table] { emit recallWanted({{"material", table->currentId().toStdString()}}); });
}

void ToolTabs::makeMessageView() {
  const DataTable* const table = addTab(tr("Messages"), tr("SECS messages"), &messageRows_,
                                        {{tr("Display text…"), CommandAction::kDisplayText}});
  QWidget* const tab = table->parentWidget();
  auto* const column = static_cast<QVBoxLayout*>(tab->layout());
  messageText_ = new QPlainTextEdit(tab);
  messageText_->setAccessibleName(tr("Selected message"));
  messageText_->setPlaceholderText(tr("Select a message to see it in full."));
  messageText_->setReadOnly(true);
  messageText_->setFont(numberFont());
  messageText_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  column->addWidget(messageText_, 2);
  coverage_ = new Label(tab);
  coverage_->setWordWrap(true);
  column->addWidget(coverage_);
  connect(table, &DataTable::currentIdChanged, this, &ToolTabs::showMessageText);
}

void ToolTabs::makeQueueView() {
  const DataTable* const table = addTab(tr("Queue"), tr("Queued lots"), &queueRows_, {});
  QWidget* const tab = table->parentWidget();
  queueHint_ = new Label(tab);
  queueHint_->setWordWrap(true);
  tab->layout()->addWidget(queueHint_);
  connect(table, &DataTable::openRequested, this, &ToolTabs::lotOpened);
  connect(table, &DataTable::currentIdChanged, this, &ToolTabs::showQueueHint);
}

void ToolTabs::focusTabBar() {
  bar_->setFocus(Qt::ShortcutFocusReason);
}

void ToolTabs::openQueueTab() {
  bar_->setCurrentIndex(kQueue);
}

QString ToolTabs::toolKind() const {
  const StationState* const station = findStation(*snapshot_.state, tool_);
  return station == nullptr ? QString() : station->kind;
}

bool ToolTabs::isManualTool() const {
  const QList<FabStation>& stations = snapshot_.state->plant.fab.stations;
  const auto tool = std::ranges::find(stations, tool_, &FabStation::name);
  return tool != stations.end() && tool->isManual;
}

void ToolTabs::present(const Snapshot& snapshot) {
  const bool wasLive = isLivePlant();
  snapshot_ = snapshot;
  if (tool_ != pane_->station() || wasLive != isLivePlant()) {
    tool_ = pane_->station();
    requests_.forget(kToolKey);
    details_.reset();
    log_.reset();
    queue_.reset();
    messageText_->clear();
    error_.clear();
    polledMs_ = 0;
    bar_->setVisible(!tool_.isEmpty());
    for (RowTable* const rows :
         {&pmRows_, &recipeRows_, &materialRows_, &messageRows_, &queueRows_}) {
      rows->assign({});
    }
    showData();
  }
  poll();
}

void ToolTabs::poll() {
  const int tab = bar_->currentIndex();
  if (tab == kStatus || tool_.isEmpty() || !isLivePlant()) return;
  if (snapshot_.shell != ShellState::kLive || (tab == kMessages && isManualTool())) return;
  if (tab == kMessages && log_ && tables_.at(tab)->viewport()->underMouse()) {
    return coverage_->setText(tr("Paused while the pointer is over the list."));
  }
  if (std::abs(snapshot_.nowMs - polledMs_) < kToolPollMs) return;
  polledMs_ = snapshot_.nowMs;
  if (!requests_.waiting()) requests_.forget(kToolKey);
  if (tab == kMessages) return requests_.want(kToolKey, ToolMessagesQuery{tool_});
  if (tab == kQueue) return requests_.want(kToolKey, OperateQuery{tool_, {}});
  requests_.want(kToolKey, ToolDetailsQuery{tool_});
}

void ToolTabs::take(const HistoryAnswer& answer) {
  const auto [key, question] = requests_.take(answer);
  if (key.isEmpty()) return;
  const bool isLog = std::holds_alternative<ToolMessagesQuery>(question);
  const bool isQueue = std::holds_alternative<OperateQuery>(question);
  const int tab = bar_->currentIndex();
  if (isLog == (tab == kMessages) && isQueue == (tab == kQueue)) error_ = answer.fault;
  // After an error the rows are removed, because they could be out of date.
  if (isLog) {
    const auto* const log = std::get_if<ToolMessages>(&answer.body);
    log_ = log != nullptr ? std::optional(*log) : std::nullopt;
  } else if (isQueue) {
    const auto* const data = std::get_if<scheduling::OperateView>(&answer.body);
    queue_ = data != nullptr ? data->station : std::nullopt;
  } else {
    const auto* const details = std::get_if<ToolDetails>(&answer.body);
    details_ = details != nullptr ? std::optional(*details) : std::nullopt;
  }
  showData();
}

QString ToolTabs::emptyText() const {
  const int tab = bar_->currentIndex();
  if (tab == kMessages && isManualTool()) return tr("A manual tool has no SECS link.");
  if (!isLivePlant()) return tr("Not recorded. This tab needs the live plant.");
  if (!error_.isEmpty()) return tr("Cannot read the data of %1: %2").arg(tool_, error_);
  if (tab == kQueue) return queue_ ? tr("No lots are queued.") : tr("Waiting for the plant…");
  if (tab == kMessages ? !log_ : !details_) return tr("Waiting for the plant…");
  if (tab == kMessages) return tr("No messages.");
  if (tab == kPm) return tr("This tool has no PM plan.");
  if (tab == kRecipes) return tr("This tool's family has no recipes.");
  if (toolKind() == u"scanner") return tr("The plant has no reticles.");
  if (toolKind() == u"track") return tr("The plant has no resist bottles.");
  return tr("Only scanners and tracks have reticles or resist bottles.");
}

void ToolTabs::showData() {
  const int tab = bar_->currentIndex();
  if (tab == kStatus) return;
  const PlantState& state = *snapshot_.state;
  const Zone zone = snapshot_.zone;
  DataTable* const table = tables_.at(tab);
  const bool wasEmpty = table->rows()->rowCount() == 0;
  const ToolDetails details = details_.value_or(ToolDetails());
  if (tab == kPm) pmRows_.assign(pmRows(state, details, zone));
  if (tab == kRecipes) recipeRows_.assign(qualificationRows(state, details, zone));
  if (tab == kMaterials) materialRows_.assign(materialRows(state, tool_, details, zone));
  if (tab == kQueue) showQueue();
  if (tab == kMessages) {
    const ToolMessages log = log_.value_or(ToolMessages());
    messageRows_.assign(messageRows(state, log, zone));
    messageRows_.resort();
    coverage_->setText(messageCoverageText(state, log, zone));
  } else if (wasEmpty) {
    table->selectId(table->rows()->idAt(0));
  }
  if (wasEmpty) table->fitAnew();
  table->setEmptyText(emptyText());
  updateButtons();
}

void ToolTabs::showQueue() {
  const scheduling::StationQueue tool = queue_.value_or(scheduling::StationQueue());
  queueRows_.assign(toolQueueRows(*snapshot_.state, tool, snapshot_.zone));
  tables_.at(kQueue)->beat();
  showQueueHint();
}

/// Repeats the selected lot's status, which its column may cut off.
void ToolTabs::showQueueHint() {
  const scheduling::StationQueue tool = queue_.value_or(scheduling::StationQueue());
  QStringList hints;
  const QString lot = tables_.at(kQueue)->currentId();
  if (const int row = queueRows_.rowOf(lot); row >= 0) {
    hints += tr("%1: %2").arg(lot, queueRows_.textsAt(row).last());
  }
  if (tool.total > std::ssize(tool.queue)) {
    hints += tr("Showing the first %1 of %2 lots.").arg(tool.queue.size()).arg(tool.total);
  }
  if (!tool.queue.empty()) hints += tr("Double-click a lot to open it.");
  queueHint_->setText(hints.join(u'\n'));
}

void ToolTabs::showMessageText() {
  const QList<ToolMessage> messages = log_ ? log_->messages : QList<ToolMessage>();
  const auto message =
      std::ranges::find(messages, tables_.at(kMessages)->currentId(), &ToolMessage::id);
  // A message that newer ones have pushed out of the list stays readable.
  if (message != messages.end()) messageText_->setPlainText(message->text);
}

MenuCommand ToolTabs::commandFor(CommandAction action) const {
  using enum CommandAction;
  const auto unless = [](bool holds, const QString& refusal) {
    return holds ? QString() : refusal;
  };
  if (action == kDisplayText) {
    return {draftOf(action, tool_), unless(!isManualTool(), tr("A manual tool has no SECS link."))};
  }
  if (action == kAddBottle) return {draftOf(action, {})};
  if (action == kSignOffPm) {
    const QString plan = tables_.at(kPm)->currentId();
    return {draftOf(action, tool_, {{"plan", plan.toStdString()}}),
            unless(!plan.isEmpty(), tr("Select a PM plan."))};
  }
  const ToolDetails details = details_.value_or(ToolDetails());
  if (action == kQualify || action == kDisqualify) {
    const QString recipe = tables_.at(kRecipes)->currentId();
    const auto row = std::ranges::find(details.station.qualifications, recipe.toStdString(),
                                       &scheduling::StationDetail::Qualification::recipe);
    const CommandDraft draft = draftOf(action, tool_, {{"recipe", recipe.toStdString()}});
    if (row == details.station.qualifications.end()) return {draft, tr("Select a recipe.")};
    const QString status =
        row->qualified ? tr("%1 is already qualified for %2.") : tr("%1 is not qualified for %2.");
    return {draft, unless(row->qualified == (action == kDisqualify), status.arg(tool_, recipe))};
  }
  const QString material = tables_.at(kMaterials)->currentId();
  if (material.isEmpty()) return {draftOf(action, {}), tr("Select a material.")};
  if (action != kPlaceBottle) return {draftOf(action, material)};
  const auto bottle = std::ranges::find(details.materials.bottles, material.toStdString(),
                                        &scheduling::Materials::Bottle::bottle);
  return {draftOf(action, material, {{"station", tool_.toStdString()}}),
          unless(bottle == details.materials.bottles.end() || toQString(bottle->station) != tool_,
                 tr("%1 is already installed on %2.").arg(material, tool_))};
}

void ToolTabs::updateButtons() {
  const QString kind = toolKind();
  for (const Button& button : std::as_const(buttons_)) {
    if (isReticleAction(button.action)) button.widget->setVisible(kind == u"scanner");
    if (isBottleAction(button.action)) button.widget->setVisible(kind == u"track");
    button.widget->setProperty("refused", commandFor(button.action).refusal);
  }
  recall_->setVisible(!tables_.at(kMaterials)->currentId().isEmpty());
  emit buttonsChanged();
}

}  // namespace cohort::console
