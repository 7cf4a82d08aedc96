#include "console/pages/charts/charts_page.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include "console/models/common/time_cell.h"
#include "console/models/history/open_logs.h"
#include "console/pages/charts/control_chart_view.h"
#include "console/pages/charts/run_pane.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/common/picker.h"
#include "console/pages/common/wrap_layout.h"
#include "console/pages/history/run_window.h"
#include "console/pages/style/theme.h"

namespace cohort::console {
namespace {

constexpr quint64 kFirstChartQueryId = 14'000'000'000;
constexpr qint64 kChartRefreshMs = 5'000;
constexpr int kRunPaneWidth = 450;
constexpr QLatin1String kChartKey("chart");

/// Offers the empty value, labelled `none`, and then `values`. Leaves an open list unchanged.
void setChoices(Picker* box, const QString& none, QStringList values, const QString& current) {
  if (box->isOpen()) return;
  values.prepend(QString());
  if (!values.contains(current)) values.append(current);
  QList<Choice> choices;
  for (const QString& value : std::as_const(values))
    choices += Choice{value, value.isEmpty() ? none : value};
  box->setChoices(choices);
  box->setCurrentIndex(int(values.indexOf(current)));
}

/// Builds the table rows, newest run first.
QList<TableRow> chartRows(const QList<ChartRun>& runs, Zone zone) {
  QList<TableRow> rows;
  for (qsizetype number = runs.size(); number > 0; --number) {
    const ChartRun& run = runs[number - 1];
    rows.append({run.name,
                 {numberCell(number), cellOf(run.plantLots.isEmpty() ? run.name : QString()),
                  momentCell(dateTimeText(run.endMs, zone), run.endMs), cellOf(run.lots),
                  cellOf(run.valueText, run.location.value.value_or(0)), cellOf(run.result),
                  cellOf(run.notes.join(QStringLiteral("; ")))}});
  }
  return rows;
}

}  // namespace

ChartsPage::ChartsPage(QWidget* parent)
    : Page(tr("Charts"), false, parent),
      requests_([this](const HistoryQuestion& question) { emit asked(question); },
                kFirstChartQueryId),
      rows_({{tr("No."), QStringLiteral("number"), true, 5},
             {tr("Run"), QStringLiteral("run"), false, 14},
             {tr("Track-out"), QStringLiteral("time"), false, 20},
             {tr("Lots"), QStringLiteral("lots"), false, 14},
             {tr("Value"), QStringLiteral("value"), true, 10},
             {tr("Result"), QStringLiteral("result"), false, 24},
             {tr("Decisions and comments"), QStringLiteral("notes"), false, 30}}) {
  makeHeader();
  makeReview();
  auto* const columns = new QHBoxLayout;
  auto* const left = new QVBoxLayout;
  columns->addLayout(left, 7);
  columns->addWidget(pane_, 3);
  pane_->setMinimumWidth(kRunPaneWidth);
  pane_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
  content()->addLayout(columns, 1);
  fields_ = new QWidget(this);
  fields_->setLayout(new WrapLayout);
  left->addWidget(fields_);
  makeDataFields();
  makeLimitFields();
  for (Label** label : {&summary_, &notes_}) {
    *label = new Label(this);
    (*label)->setWordWrap(true);
    left->addWidget(*label);
  }
  notes_->setFont(strongFont());
  view_ = new ControlChartView(this);
  left->addWidget(view_, 5);
  table_ = new DataTable(&rows_, tr("Charted runs"), this);
  table_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
  left->addWidget(table_, 2);
  connect(view_, &ControlChartView::runClicked, table_, &DataTable::selectId);
  connect(table_, &DataTable::currentIdChanged, view_, &ControlChartView::setSelectedRun);
  connect(table_, &DataTable::currentIdChanged, this, &ChartsPage::selectRun);
  connect(table_, &DataTable::openRequested, this, &ChartsPage::showTraces);
  showChart();
}

void ChartsPage::makeHeader() {
  saved_ = new Picker(28);
  saved_->setAccessibleName(tr("Chart"));
  headerSlot()->addWidget(saved_);
  connect(saved_, &QComboBox::activated, this, [this] {
    query_.savedChart = saved_->currentData().toString();
    selectsViolation_ = true;
    queryChanged();
  });
  auto* length = new QComboBox(this);
  length->setAccessibleName(tr("Number of runs"));
  for (const int runs : {50, 200, 1'000, 10'000})
    length->addItem(tr("Last %1 runs").arg(runs), runs);
  length->setCurrentIndex(length->findData(query_.maxRuns));
  headerSlot()->addWidget(length);
  connect(length, &QComboBox::activated, this, [this, length] {
    query_.maxRuns = length->currentData().toInt();
    queryChanged();
  });
  save_ = addCommandButton(headerSlot(), tr("Save chart…"), CommandAction::kSaveChart);
  connect(save_, &QPushButton::clicked, this, [this] {
    emit commandWanted(draftOf(CommandAction::kSaveChart, {}, chart_.saveArguments));
  });
  more_ = addMoreButton(headerSlot(), [this] {
    QList<MenuCommand> commands;
    for (const catalog::Command* command : commandsFor(catalog::Target::kChart)) {
      commands.append({draftOf(actionOf(*command), query_.savedChart)});
    }
    return commands;
  });
}

void ChartsPage::addField(const QString& label, QWidget* field) {
  auto* pair = new QWidget(fields_);
  auto* row = new QHBoxLayout(pair);
  row->setContentsMargins(0, 0, kGap, 0);
  row->setSpacing(kGap);
  row->addWidget(new Label(label, pair));
  row->addWidget(field);
  field->setAccessibleName(label);
  field->setFixedHeight(kButtonHeight);
  fields_->layout()->addWidget(pair);
}

void ChartsPage::makeDataFields() {
  // `dependents` are the choices that may not exist for the new value.
  const auto add = [this](const QString& label, int characters, QString* value,
                          const QList<QString*>& dependents) {
    auto* box = new Picker(characters);
    addField(label, box);
    connect(box, &QComboBox::activated, this, [=, this] {
      *value = box->currentData().toString();
      for (QString* dependent : dependents) dependent->clear();
      queryChanged();
    });
    return box;
  };
  sensor_ =
      add(tr("Sensor"), 26, &query_.sensor, {&query_.recipe, &query_.step, &query_.baselineStart});
  recipe_ = add(tr("Recipe"), 12, &query_.recipe, {&query_.step, &query_.baselineStart});
  step_ = add(tr("Recipe step"), 8, &query_.step, {});
  auto* value = new QComboBox;
  value->addItems({tr("Mean"), tr("Minimum"), tr("Maximum"), tr("Deviation"), tr("X-bar and S")});
  addField(tr("Statistic"), value);
  connect(value, &QComboBox::activated, this, [this](int index) {
    query_.value = ChartedValue(index);
    queryChanged();
  });
  baselineStart_ = add(tr("Baseline start"), 16, &query_.baselineStart, {});
}

void ChartsPage::makeLimitFields() {
  auto* runs = new QSpinBox;
  runs->setRange(10, 10'000);
  runs->setValue(query_.baselineRuns);
  runs->setKeyboardTracking(false);
  addField(tr("Baseline runs"), runs);
  runs->findChild<QLineEdit*>()->setAccessibleName(runs->accessibleName());
  connect(runs, &QSpinBox::valueChanged, this, [this](int count) {
    query_.baselineRuns = count;
    queryChanged();
  });
  const auto add = [this](const QString& label, QString* limit) {
    auto* edit = new QLineEdit;
    edit->setFixedWidth(90);
    addField(label, edit);
    connect(edit, &QLineEdit::editingFinished, this, [=, this] {
      *limit = edit->text().trimmed();
      queryChanged();
    });
  };
  add(tr("Lower spec"), &query_.lowerSpec);
  add(tr("Upper spec"), &query_.upperSpec);
}

void ChartsPage::open(const QString& id) {
  if (!id.isEmpty()) {
    query_.savedChart = id;
    selectsViolation_ = true;
    queryChanged();
    requests_.renew(kChartKey);
  }
  focusMain();
}

void ChartsPage::focusMain() {
  table_->setFocus();
}

void ChartsPage::queryChanged() {
  hasChosen_ = true;
  updateChoices();
  requests_.want(kChartKey, query_);
}

void ChartsPage::refresh() {
  query_.untilMs = snapshot().past ? snapshot().past->atMs : 0;
  refreshReview();
  if (!state().linked) return;
  if (snapshot().logs && !hasChosen_) adaptToLogs();
  requests_.want(kChartKey, query_);
  if (snapshot().logs) return;  // Files do not change.
  // A confirmed command may have annotated a run.
  const QList<CommandRecord>& commands = state().commands;
  const bool isAnnotated = !commands.isEmpty() &&
                           commands.last().action == CommandAction::kAnnotate &&
                           commands.last().changedMs > askedMs_;
  if (std::abs(snapshot().nowMs - askedMs_) < kChartRefreshMs && !isAnnotated) return;
  askedMs_ = snapshot().nowMs;
  requests_.renew(kChartKey);
}

void ChartsPage::adaptToLogs() {
  saved_->hide();
  headerSlot()->addWidget(traces_);
  table_->hideColumn(table_->model()->columnCount() - 1);  // Decisions and comments.
  const QString worst = snapshot().logs->ranking.value(0).sensor;
  query_.sensor = worst.isEmpty() ? state().sensors.value(0).name : worst;
  queryChanged();
}

void ChartsPage::take(const HistoryAnswer& answer) {
  if (runWindow_ != nullptr) runWindow_->take(answer);
  const auto [key, query] = requests_.take(answer);
  if (const auto* const lots = std::get_if<LotSetQuery>(&query))
    return takeReviewLots(*lots, answer);
  if (key != kChartKey) return;
  const auto* chart = std::get_if<ControlChart>(&answer.body);
  chart_ = chart != nullptr ? *chart : ControlChart();
  if (!answer.fault.isEmpty()) chart_.notes.append(answer.fault);
  showChart();
  if (!chart_.runs.isEmpty() && chart_.name == query_.savedChart &&
      std::exchange(selectsViolation_, false)) {
    selectLatestViolation();
  }
  if (hasChosen_ || chart_.saved.isEmpty()) return;
  query_.savedChart = chart_.saved.first().name;
  queryChanged();
}

void ChartsPage::selectLatestViolation() {
  const auto latest = std::find_if(chart_.runs.crbegin(), chart_.runs.crend(),
                                   [](const ChartRun& run) { return run.isViolation(); });
  if (latest != chart_.runs.crend()) table_->selectId(latest->name);
}

void ChartsPage::updateChoices() {
  const auto names = [](const auto& items) {
    QStringList list;
    for (const auto& item : items) list.append(item.name);
    return list;
  };
  setChoices(saved_, tr("New chart"), names(chart_.saved), query_.savedChart);
  for (const auto& [name, status] : std::as_const(chart_.saved)) {
    saved_->setItemText(saved_->findData(name), tr("%1 (now: %2)").arg(name, status));
  }
  fields_->setVisible(query_.savedChart.isEmpty());
  if (fields_->isHidden()) return;
  QList<SensorInfo> sensors = state().sensors;
  sensors.removeIf(
      [this](const SensorInfo& sensor) { return !snapshot().area.hasStation(sensor.station); });
  setChoices(sensor_, tr("Choose a sensor"), names(sensors), query_.sensor);
  setChoices(recipe_, tr("Most recent"), chart_.recipes, query_.recipe);
  setChoices(step_, tr("Whole run"), chart_.steps, query_.step);
  setChoices(baselineStart_, tr("First run"), names(chart_.runs), query_.baselineStart);
  for (qsizetype at = 0; at < chart_.runs.size() && !baselineStart_->isOpen(); ++at) {
    const ChartRun& run = chart_.runs.at(at);
    if (run.plantLots.isEmpty()) continue;
    baselineStart_->setItemText(int(at) + 1, tr("No. %1, %2").arg(at + 1).arg(run.lots));
  }
}

void ChartsPage::showChart() {
  updateChoices();
  // No-break spaces keep each label on the same line as its value.
  QStringList summary = chart_.summary;
  for (QString& item : summary) {
    if (item.size() < 70) item.replace(u' ', QChar::Nbsp);
  }
  summary_->setText(summary.join(QStringLiteral("      ")));
  summary_->setVisible(!summary.isEmpty());
  notes_->setText(tr("Note: %1").arg(chart_.notes.join(tr("\nNote: "))));
  notes_->setVisible(!chart_.notes.isEmpty());
  setApplicable(save_, !chart_.saveArguments.empty());
  setApplicable(more_, !query_.savedChart.isEmpty());
  view_->setChart(chart_);
  view_->setVisible(!chart_.runs.isEmpty());
  rows_.assign(chartRows(chart_.runs, snapshot().zone));
  rows_.resort();
  // A plant's own runs are known by their lots; their names are job keys.
  const auto isOwn = [](const ChartRun& run) { return !run.plantLots.isEmpty(); };
  table_->setColumnHidden(1, std::ranges::all_of(chart_.runs, isOwn));
  pane_->setVisible(!chart_.runs.isEmpty() && !snapshot().logs);
  selectRun();
  const bool hasSubject = !query_.savedChart.isEmpty() || !query_.sensor.isEmpty();
  table_->setEmptyText(hasSubject ? tr("No runs to show.")
                                  : tr("Choose a sensor to chart its runs."));
}

}  // namespace cohort::console
