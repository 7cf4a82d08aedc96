#include "console/pages/stations/station_page.h"

#include <QLayout>
#include <QMenu>
#include <QPushButton>
#include <algorithm>

#include "console/models/state/plant_plan.h"
#include "console/models/stations/station_text.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/label.h"
#include "console/pages/stations/station_pane.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

bool canResume(const PlantState& state, const StationState& station) {
  if (station.state != u"productive") return station.state != u"standby";
  // Returning a productive station cancels a pending change of state.
  // Releases without family figures do not report such a change.
  return !station.nextState.isEmpty() || state.figures.families.isEmpty();
}

}  // namespace

StationPage::StationPage(const QString& title, quint64 firstQueryId, QWidget* parent)
    : Page(title, true, parent), pane_(new StationPane(firstQueryId, this)) {
  connect(pane_, &StationPane::asked, this, &StationPage::asked);
  connect(pane_, &StationPane::goTo, this, &Page::goTo);
  makeActions();
}

QString StationPage::selectedId() const {
  return pane_->station();
}

void StationPage::take(const HistoryAnswer& answer) {
  pane_->take(answer);
}

QPushButton* StationPage::addScreenButton(const QString& text, const QString& screen) {
  auto* const button = new QPushButton(text, this);
  button->setFixedHeight(kButtonHeight);
  button->setAutoDefault(false);
  connect(button, &QPushButton::clicked, this,
          [this, screen] { emit goTo(screen, pane_->station()); });
  pane_->acts()->addWidget(button);
  return button;
}

QPushButton* StationPage::addStationButton(const QString& text, CommandAction action) {
  QPushButton* const button = addCommandButton(pane_->acts(), text, action);
  connect(button, &QPushButton::clicked, this,
          [this, action] { emit commandWanted(draftOf(action, pane_->station())); });
  return button;
}

void StationPage::addWhatIfButton() {
  whatIf_ = new QPushButton(tr("Simulate downtime"), this);
  whatIf_->setFixedHeight(kButtonHeight);
  whatIf_->setAutoDefault(false);
  auto* const lengths = new QMenu(whatIf_);
  const QList<std::pair<int, QString>> choices = {
      {1, tr("1 hour")}, {4, tr("4 hours")}, {8, tr("8 hours (one shift)")}, {24, tr("1 day")}};
  for (const auto& [hours, text] : choices) {
    lengths->addAction(text, this,
                       [this, length = hours * kHourMs] { pane_->requestWhatIf(length); });
  }
  whatIf_->setMenu(lengths);
  pane_->acts()->addWidget(whatIf_);
}

void StationPage::makeActions() {
  operate_ = addScreenButton(tr("Operate"), QStringLiteral("operate"));
  setTip(operate_, tr("Shows this tool's dispatch list, for track-in and track-out."));
  logDown_ = addStationButton(tr("Log down…"), CommandAction::kSetStationDown);
  resume_ = addCommandButton(pane_->acts(), QString(), CommandAction::kSetStationStandby);
  connect(resume_, &QPushButton::clicked, this, [this] { emit commandWanted(resumeDraft_); });
  takeOut_ = addStationButton(tr("Take out…"), CommandAction::kTakeVehicleOut);
  bringBack_ = addStationButton(tr("Return to service…"), CommandAction::kBringVehicleBack);
  addWhatIfButton();
  more_ = addMoreButton(pane_->acts(), [this] {
    QList<MenuCommand> commands;
    const StationState* const station = findStation(state(), pane_->station());
    if (station == nullptr) return commands;
    using catalog::Target;
    const Target kind = isVehicle(station->kind) ? Target::kVehicle : Target::kStation;
    for (const catalog::Command* command : commandsFor(kind)) {
      commands.append({draftOf(actionOf(*command), station->name)});
    }
    return commands;
  });
  connect(more_->menu(), &QMenu::aboutToShow, this, [this] {
    QAction* const recall = more_->menu()->addAction(tr("Recall lots…"), this, [this] {
      emit recallWanted({{"station", pane_->station().toStdString()}});
    });
    recall->setEnabled(snapshot().shell == ShellState::kLive && !state().recorded);
    setTip(recall, tr("Lists the lots that this tool has processed, and holds them."));
  });
}

void StationPage::showStation() {
  pane_->present(snapshot());
  showActions();
}

void StationPage::showActions() {
  const StationState* const station = findStation(state(), pane_->station());
  const bool exists = station != nullptr;
  const bool isOut = exists && !station->level.isEmpty() && station->level != u"utilized";
  const bool isDown =
      exists && (station->state == u"scheduled-down" || station->state == u"unscheduled-down");
  setApplicable(logDown_, exists && !isDown);
  setApplicable(takeOut_, exists && isVehicle(station->kind) && !isOut);
  setApplicable(bringBack_, exists && isVehicle(station->kind) && isOut);
  setApplicable(resume_, exists && canResume(state(), *station));
  const bool signsOff = exists && station->awaitsSignOff;
  resumeDraft_ = signsOff ? draftOf(CommandAction::kSignOffPm, station->name,
                                    {{"plan", station->pmDue.toStdString()}})
                          : draftOf(CommandAction::kSetStationStandby, pane_->station());
  resume_->setText(signsOff ? tr("Sign off PM…") : tr("Return to production…"));
  setCommandAction(resume_, resumeDraft_.action);
  setTarget(resume_, commandTitle(commandOf(resumeDraft_.action), pane_->station()));
  const FabInfo& fab = state().plant.fab;
  const auto tool = std::ranges::find(fab.stations, pane_->station(), &FabStation::name);
  setApplicable(operate_, tool != fab.stations.cend() && needsTrackIn(fab, *tool));
  setApplicable(more_, exists);
  setApplicable(whatIf_, exists);
  const bool isLive = snapshot().shell == ShellState::kLive && !state().recorded;
  whatIf_->setEnabled(isLive);
  setTip(whatIf_, isLive ? tr("Compares forecasts with and without an outage of this tool.")
                         : tr("Simulation requires live data."));
}

}  // namespace cohort::console
