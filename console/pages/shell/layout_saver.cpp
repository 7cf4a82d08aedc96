#include "console/pages/shell/layout_saver.h"

#include <QEvent>
#include <QScreen>
#include <QSplitter>
#include <algorithm>

#include "console/pages/common/data_table.h"
#include "console/pages/common/splitter_moves.h"
#include "console/pages/shell/main_window.h"
#include "console/pages/shell/preferences.h"

namespace cohort::console {

namespace {

constexpr int kSaveIntervalMs = 60'000;

QString keyOf(const QString& screen, const QString& kind, const QString& name) {
  return QStringLiteral("%1/%2 %3").arg(screen, kind, name);
}

/// Returns the name under which a table's columns are saved. This is its accessible name, except
/// that renamed tables keep their name from release 0.2, so that existing settings still apply.
QString settingsName(const DataTable& table) {
  static constexpr std::pair<const char*, const char*> kReleasedNames[] = {
      {"Alarm metrics", "Figures of the alarm system"},
      {"Completed lots", "Finished lots"},
      {"Cursor values and statistics", "Values at the cursors and between"},
      {"Incident timeline", "Course of the incident"},
      {"Jobs of all groups", "What the groups compute"},
      {"Lot events", "News of the lot"},
      {"Posting fields", "Fields of the posting"},
      {"Postings", "Postings in order"},
      {"Readings in the interval", "Readings of the interval"},
      {"Running jobs", "Running computations"},
      {"Services on the host", "Services of the host"},
      {"Station alarms", "Alarms of the station"},
      {"Station jobs", "Jobs of the stations"},
      {"User commands", "Commands of people"},
      {"WIP", "Lots in the plant"},
  };
  for (const auto& [current, released] : kReleasedNames) {
    if (table.accessibleName() == QLatin1String(current)) return QString::fromLatin1(released);
  }
  return table.accessibleName();
}

QString sizesText(const QSplitter& splitter) {
  QStringList words;
  for (const int size : splitter.sizes()) words += QString::number(size);
  return words.join(QLatin1Char(' '));
}

/// Applies saved sizes, unless they are for a different number of panes.
void applySizes(QSplitter& splitter, const QString& text) {
  QList<int> sizes;
  for (const QString& word : text.split(QLatin1Char(' '))) sizes += word.toInt();
  const bool fits = sizes.size() == splitter.count() &&
                    std::all_of(sizes.cbegin(), sizes.cend(), [](int size) { return size >= 0; });
  if (!fits || text.isEmpty()) return;
  markMoved(splitter);
  splitter.setSizes(sizes);
}

}  // namespace

LayoutSaver::LayoutSaver(MainWindow* window, Preferences* preferences)
    : window_(window), preferences_(preferences) {
  window_->installEventFilter(this);
  for (auto* splitter : window_->findChildren<QSplitter*>()) trackMoves(splitter);
  connect(&timer_, &QTimer::timeout, this, &LayoutSaver::keep);
}

void LayoutSaver::restore() {
  timer_.start(kSaveIntervalMs);
  for (const QString& screen : window_->screens()) restoreScreen(screen);
  const QByteArray place =
      QByteArray::fromBase64(preferences_->layout(QStringLiteral("window")).toLatin1());
  if (!place.isEmpty() && window_->restoreGeometry(place)) {
    window_->show();
  } else {
    // Without a window manager, as on a kiosk, nothing acts on the request to maximize.
    window_->setGeometry(window_->screen()->availableGeometry());
    window_->showMaximized();
  }
}

void LayoutSaver::restoreScreen(const QString& screen) {
  Page* page = window_->page(screen);
  const auto kept = [&](const QString& kind, const QString& name) {
    return preferences_->layout(keyOf(screen, kind, name));
  };
  int number = 0;
  for (auto* splitter : page->findChildren<QSplitter*>()) {
    applySizes(*splitter, kept(QStringLiteral("split"), QString::number(++number)));
  }
  for (auto* table : page->findChildren<DataTable*>()) {
    table->setColumnLayout(kept(QStringLiteral("columns"), settingsName(*table)));
  }
  page->setFilterText(kept(QStringLiteral("filter"), {}));
}

void LayoutSaver::keep() {
  const QByteArray place = window_->saveGeometry();
  preferences_->setLayout(QStringLiteral("window"), QString::fromLatin1(place.toBase64()));
  for (const QString& screen : window_->screens()) saveScreen(screen);
}

void LayoutSaver::saveScreen(const QString& screen) {
  const Page* page = window_->page(screen);
  const auto keep = [&](const QString& kind, const QString& name, const QString& value) {
    preferences_->setLayout(keyOf(screen, kind, name), value);
  };
  int number = 0;
  for (const auto* splitter : page->findChildren<QSplitter*>()) {
    keep(QStringLiteral("split"), QString::number(++number),
         wasMoved(*splitter) ? sizesText(*splitter) : QString());
  }
  for (const auto* table : page->findChildren<DataTable*>()) {
    keep(QStringLiteral("columns"), settingsName(*table), table->chosenColumnLayout());
  }
  keep(QStringLiteral("filter"), {}, page->filterText());
}

bool LayoutSaver::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() == QEvent::Close) keep();
  return QObject::eventFilter(watched, event);
}

}  // namespace cohort::console
