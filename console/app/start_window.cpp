#include "console/app/start_window.h"

#include <QFileDialog>
#include <QPushButton>
#include <QRegularExpression>
#include <QTimer>
#include <QVBoxLayout>

#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/setup/setup_dialog.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kLineStateColumn = 1;
constexpr int kLinePollMs = 2'000;

/// Returns a path in the folder for new lines at which nothing exists yet.
QString unusedLinePath(const QString& name) {
  const QString suffix = QStringLiteral(".toml");
  static const QRegularExpression kUnsafe(QStringLiteral("[^a-z0-9]+"));
  const QDir folder(QDir::home().filePath(QStringLiteral("Cohort")));
  folder.mkpath(QStringLiteral("."));  // A failure is reported when the file is written.
  QString stem = name.toLower().replace(kUnsafe, QStringLiteral("-")).left(24);
  if (stem.isEmpty() || !stem.front().isLetter()) stem.prepend(QStringLiteral("line"));
  QString unused = stem;
  for (int number = 2;
       folder.exists(unused + suffix) || folder.exists(unused + QStringLiteral("-data")); ++number)
    unused = QStringLiteral("%1-%2").arg(stem).arg(number);
  return folder.filePath(unused + suffix);
}

TableRow recentLineRow(const QString& plantFile) {
  const auto plant = config::read_plant_file(plantFile.toStdString());
  QString state = QFileInfo::exists(plantFile) ? StartWindow::tr("file has errors")
                                               : StartWindow::tr("file not found");
  if (plant) {
    state = isLineRunning(*plant) ? StartWindow::tr("running")
            : isOwnLine(*plant)   ? StartWindow::tr("stopped")
                                  : QString();
  }
  const QString name = plant ? QString::fromStdString(plant->plant.name) : QString();
  return {plantFile, {cellOf(name), cellOf(state), cellOf(plantFile)}};
}

}  // namespace

StartWindow::StartWindow(Preferences* preferences)
    : preferences_(preferences),
      lines_({{tr("Line"), QStringLiteral("line"), false, 16},
              {tr("State"), QStringLiteral("state"), false, 10},
              {tr("Plant file"), QStringLiteral("file"), false, 30}}),
      table_(new DataTable(&lines_, tr("Recent lines"), this)) {
  setWindowTitle(tr("Cohort"));
  auto* const box = new QVBoxLayout(this);
  box->setContentsMargins(3 * kGap, 2 * kGap, 3 * kGap, 3 * kGap);
  const auto addSection = [&](const QString& title) {
    auto* const heading = new Label(title, this);
    heading->setFont(titleFont());
    heading->setContentsMargins(0, kGap, 0, 0);
    box->addWidget(heading);
  };
  const auto addButtonRow = [box] {
    auto* const row = new QHBoxLayout;
    box->addLayout(row);
    return row;
  };
  addSection(tr("Open a line"));
  box->addWidget(table_, 1);
  addRecentLines(addButtonRow());
  auto* const note = new Label(keepsRunningText(), this);
  note->setWordWrap(true);
  box->addWidget(note);
  addSection(tr("Create a line"));
  QLayout* row = addButtonRow();
  addButton(row, tr("From my workbook or CSV file…"), [this] {
    createLine(QFileDialog::getOpenFileName(this, tr("Your process flow, with a row for each op"),
                                            QDir::homePath()));
  });
  addButton(row, tr("From a folder of sheets…"), [this] {
    createLine(QFileDialog::getExistingDirectory(this, tr("Your sheets"), QDir::homePath()));
  });
  addButton(row, tr("From the example…"), [this] { createExample(); });
  addSection(tr("Without a line"));
  row = addButtonRow();
  addButton(row, tr("Find the bad runs in a tool's log…"), [this] {
    choice_.logs = QFileDialog::getOpenFileNames(this, tr("Open logs"), QDir::homePath());
    if (!choice_.logs.isEmpty()) accept();
  });
  addButton(row, tr("Watch the demo: a fab loses a host"), [this] { accept(); });
  resize(780, 500);
}

QPushButton* StartWindow::addButton(QLayout* layout, const QString& text,
                                    const std::function<void()>& action) {
  auto* const button = new QPushButton(text, this);
  button->setAutoDefault(false);
  button->setMinimumHeight(kButtonHeight + kGap);
  layout->addWidget(button);
  connect(button, &QPushButton::clicked, this, action);
  return button;
}

void StartWindow::addRecentLines(QLayout* layout) {
  table_->setSelectionMode(QAbstractItemView::SingleSelection);
  table_->setEmptyText(tr("No lines yet. Create one below."));
  open_ = addButton(layout, {}, [this] { openPlant(table_->currentId()); });
  stop_ = addButton(layout, tr("Stop…"), [this] { stopSelected(); });
  addButton(layout, tr("Open another plant file…"), [this] {
    openPlant(QFileDialog::getOpenFileName(this, tr("Open a plant file"), QDir::homePath(),
                                           tr("Plant files (*.toml)")));
  });
  connect(table_, &DataTable::openRequested, this, &StartWindow::openPlant);
  connect(table_, &DataTable::currentIdChanged, this, &StartWindow::refresh, Qt::QueuedConnection);
  auto* const timer = new QTimer(this);
  connect(timer, &QTimer::timeout, this, &StartWindow::refresh);
  timer->start(kLinePollMs);
  refresh();
}

void StartWindow::refresh() {
  QList<TableRow> rows;
  for (const QString& plantFile : preferences_->recentPlants()) rows += recentLineRow(plantFile);
  lines_.assign(rows);
  table_->beat();
  table_->selectFirstOnce();
  const int row = lines_.rowOf(table_->currentId());
  const QString state = row < 0 ? QString() : lines_.cellAt(row, kLineStateColumn).text;
  open_->setText(state == tr("stopped") ? tr("Start and open") : tr("Open"));
  open_->setEnabled(row >= 0);
  stop_->setEnabled(state == tr("running"));
}

void StartWindow::openPlant(const QString& plantFile) {
  if (plantFile.isEmpty()) return;
  const auto plant = config::read_plant_file(plantFile.toStdString());
  if (!plant) {
    return showMessage(this, windowTitle(), tr("Cannot open the line."),
                       QString::fromStdString(plant.error().text), true);
  }
  preferences_->addRecentPlant(plantFile);
  const bool isStopped = isOwnLine(*plant) && !isLineRunning(*plant);
  if (isStopped && (offerToSwitch(*plant, plantFile) || !startLine(plantFile, this))) return;
  choice_.plantFile = plantFile;
  choice_.isNewLine = plantFile == createdFile_;
  accept();
}

bool StartWindow::offerToSwitch(const config::PlantFile& plant, const QString& plantFile) {
  for (const QString& file : preferences_->recentPlants()) {
    const auto other = config::read_plant_file(file.toStdString());
    if (!other || other->sites.front().port != plant.sites.front().port) continue;
    if (!isOwnLine(*other) || !isLineRunning(*other)) continue;
    const QString name = QString::fromStdString(other->plant.name);
    const QString text = tr("%1 is running, and uses the same port. If you stop it, its data is "
                            "kept, but nobody can track its lots.")
                             .arg(name);
    showQuestion(this, windowTitle(), text, tr("Stop %1, and start this line").arg(name),
                 [this, line = *other, plantFile] {
                   if (!stop(line)) return;
                   auto* const timer = new QTimer(this);
                   connect(timer, &QTimer::timeout, this, [this, timer, line, plantFile] {
                     if (isLineRunning(line)) return;
                     timer->stop();
                     openPlant(plantFile);
                   });
                   timer->start(kLinePollMs);
                 });
    return true;
  }
  return false;
}

bool StartWindow::stop(const config::PlantFile& plant) {
  if (stopLine(plant)) return true;
  showMessage(this, tr("Stop the line"), tr("This plant was not started by you on this machine."),
              tr("If it is a system service, stop it with systemctl."), true);
  return false;
}

void StartWindow::stopSelected() {
  const auto plant = config::read_plant_file(table_->currentId().toStdString());
  if (!plant) return refresh();
  const QString text =
      tr("Stop %1? Its data is kept, but nobody can track lots until it is started "
         "again.")
          .arg(QString::fromStdString(plant->plant.name));
  showQuestion(this, tr("Stop the line"), text, tr("Stop the line"),
               [this, line = *plant] { stop(line); });
}

void StartWindow::createLine(const QString& sheets) {
  if (sheets.isEmpty()) return;
  const QString name = QFileInfo(sheets).completeBaseName();
  SetupDialog dialog(newLineTask(sheets, unusedLinePath(name)), this);
  connect(&dialog, &SetupDialog::succeeded, &dialog, &QDialog::accept);
  if (dialog.exec() != QDialog::Accepted) return;
  createdFile_ = dialog.value(1);
  openPlant(createdFile_);
}

/// Copies the example's sheets, so that the user can edit and apply them.
void StartWindow::createExample() {
  const QDir sheets(QDir::home().filePath(QStringLiteral("Cohort/example")));
  sheets.mkpath(QStringLiteral("."));
  for (const QFileInfo& file : QDir(QStringLiteral(":/example")).entryInfoList()) {
    const QString copy = sheets.filePath(file.fileName());
    if (QFile::copy(file.filePath(), copy))  // Keeps a sheet that exists already.
      QFile::setPermissions(copy, QFile::permissions(copy) | QFile::WriteOwner);
  }
  createLine(sheets.path());
}

}  // namespace cohort::console
