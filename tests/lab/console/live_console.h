/// A complete console connected to a small live plant, with a simulated user.
#pragma once

#include <QDateTime>
#include <QTimer>
#include <algorithm>

#include "console/bridge/live/live_source.h"
#include "console/pages/shell/preferences.h"
#include "lab/console/console_driver.h"
#include "lab/console/live_plant.h"

namespace cohort::lab {

struct LiveConsole {
  LiveConsole() : LiveConsole(LivePlant::kDefaultClockFactor) {}
  explicit LiveConsole(int clockFactor) : plant(clockFactor) {
    constexpr int kTickMs = 1'000;
    QObject::connect(&ticker, &QTimer::timeout, &window, &console::MainWindow::tick);
    ticker.start(kTickMs);
    window.resize(1920, 1080);
    window.show();
    source.start();
  }

  const console::PlantState& state() const { return *window.snapshot().state; }
  qsizetype members(const char* service) const {
    const console::GroupState* const group = findGroup(state(), QString::fromLatin1(service));
    return group == nullptr ? 0 : group->members.size();
  }
  /// Returns true if every service is running on all of its hosts.
  bool isWhole() const {
    return std::ranges::all_of(plant.file().services, [this](const config::Service& one) {
      return members(one.name.c_str()) == qsizetype(one.sites.size());
    });
  }

  LivePlant plant;
  console::LiveSource source{plant.file(), SiteId{1}};
  console::Preferences preferences{false};
  console::MainWindow window{&source, &preferences, false,
                             [] { return QDateTime::currentMSecsSinceEpoch(); }};
  QTimer ticker;
  console::ConsoleDriver driver{window};
};

}  // namespace cohort::lab
