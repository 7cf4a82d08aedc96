#include "console/pages/shell/navigator.h"

#include <QApplication>
#include <QClipboard>

#include "console/pages/incidents/evidence_exporter.h"
#include "console/pages/setup/setup_tasks.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/palette_dialog.h"
#include "console/pages/timeline/timeline_controller.h"

namespace cohort::console {

namespace {

constexpr int kMaxRecentEntries = 8;
/// Maximum number of state updates (about ten seconds) to wait for a link's target row to appear.
constexpr int kTries = 100;

/// Returns the shortcut of the screen with this title, such as "g l".
QString keysFor(const Bindings& bindings, const QString& title) {
  for (const Binding& one : bindings.all()) {
    const bool isScreen = one.what == title && one.keys.count() == 2;
    if (isScreen) return one.keys.toString().toLower().remove(QLatin1Char(','));
  }
  return {};
}

}  // namespace

Navigator::Navigator(MainWindow* window, PlantSource* source)
    : QObject(window), window_(window), evidence_(new EvidenceExporter(window)) {
  connect(evidence_, &EvidenceExporter::asked, source, &PlantSource::ask);
  connect(source, &PlantSource::answered, evidence_, &EvidenceExporter::take);
}

QList<Binding> Navigator::keys() {
  const QString group = tr("Global");
  return {
      {group, QKeySequence(QStringLiteral("Ctrl+K")), tr("Search and run commands"),
       [this] { openPalette(); }},
      {group, QKeySequence(QStringLiteral("Ctrl+Shift+C")),
       tr("Copy a link to this screen, filter and time"), [this] { copyLink(); }},
      {group, QKeySequence(QStringLiteral("Ctrl+E")),
       tr("Export evidence for the selected incident, host or lot"), [this] { offerEvidence(); }}};
}

PaletteContext Navigator::context() const {
  const Snapshot& snapshot = window_->snapshot();
  PaletteContext view{snapshot.state, snapshot.shell, snapshot.nowMs, snapshot.zone, {}, recent_};
  for (const QString& id : window_->screens()) {
    const QString title = window_->page(id)->title();
    view.screens.append({id, title, keysFor(window_->bindings(), title)});
  }
  if (!window_->hasPlantFile()) return view;
  for (const SetupTask& task : setupTasks({}, {})) {
    view.screens.append({kSetupPrefix + task.id, task.title, {}});
  }
  return view;
}

PaletteDialog* Navigator::openPalette() {
  auto* dialog = new PaletteDialog([this] { return context(); }, window_);
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  connect(dialog, &PaletteDialog::chosen, this, &Navigator::choose);
  dialog->open();
  return dialog;
}

void Navigator::choose(const PaletteEntry& entry) {
  recent_.removeIf([&entry](const PaletteChoice& one) { return one.id == entry.id(); });
  recent_.prepend({entry.id(), entry.name});
  if (recent_.size() > kMaxRecentEntries) recent_.removeLast();
  if (entry.draft) {
    window_->confirm(*entry.draft);
  } else if (entry.momentMs != 0) {
    window_->time()->show(entry.momentMs);
  } else {
    window_->goTo(entry.screen, entry.target);
  }
}

ConsoleLink Navigator::here() const {
  const Snapshot& snapshot = window_->snapshot();
  const Page* page = window_->page(window_->currentScreen());
  return {window_->currentScreen(), page->selectedId(), page->filterText(),
          snapshot.past ? snapshot.past->atMs : 0, snapshot.state->plant.name};
}

void Navigator::offerEvidence() {
  const Snapshot& snapshot = window_->snapshot();
  const QString screen = window_->currentScreen();
  const auto subject =
      evidenceAbout(*snapshot.state, screen, window_->page(screen)->selectedId(), snapshot.zone);
  if (!subject) return;
  Evidence evidence;
  evidence.subject = *subject;
  evidence.present = snapshot.state;
  evidence.createdMs = snapshot.nowMs;
  evidence.createdBy = userName(*snapshot.state);
  evidence.zone = snapshot.zone;
  evidence_->offer(evidence);
}

void Navigator::copyLink() {
  QApplication::clipboard()->setText(linkTo(here()));
}

void Navigator::open(const ConsoleLink& place) {
  if (window_->page(place.screen) == nullptr) return;
  window_->goTo(place.screen);
  window_->page(place.screen)->setFilterText(place.filter);
  wanted_ = place;
  interimRow_.clear();
  triesLeft_ = kTries;
  stateChanged();
}

void Navigator::stateChanged() {
  if (!wanted_ || window_->snapshot().state->sites.isEmpty()) return;
  if (wanted_->atMs != 0) {
    window_->time()->show(wanted_->atMs);
    wanted_->atMs = 0;
  }
  const Page* const page = window_->page(wanted_->screen);
  const QString row = page->selectedId();
  const bool isOtherRowSelected = !interimRow_.isEmpty() && !row.isEmpty() && row != interimRow_;
  // The user has navigated away.
  const bool navigatedAway = window_->currentScreen() != wanted_->screen || isOtherRowSelected;
  if (navigatedAway || wanted_->id.isEmpty() || --triesLeft_ <= 0) return wanted_.reset();
  const ConsoleLink place = *wanted_;
  wanted_.reset();  // Reset first, because goTo() re-enters this function.
  window_->goTo(place.screen, place.id);
  if (page->shows(place.id)) return;
  wanted_ = place;
  interimRow_ = page->selectedId();
}

}  // namespace cohort::console
