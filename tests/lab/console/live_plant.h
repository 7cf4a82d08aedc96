/// A small plant of real processes for console tests: three hosts that run all services, and three
/// stations. Where permitted, it runs in a private network whose links can be cut.
#pragma once

#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTimer>

#include "deploy/driver/child_process.h"
#include "deploy/driver/options.h"
#include "deploy/driver/plant_runner.h"

namespace cohort::lab {

/// Moves this process and its future children into a private network. Returns an error message, or
/// an empty string on success. Requires: no thread has been started yet.
const QString& ownNetwork();

class LivePlant {
 public:
  /// One minute of plant time takes two real seconds, so most lots stay queued during a test.
  static constexpr int kDefaultClockFactor = 30;

  /// Fails the test program if a process does not start.
  explicit LivePlant(int clockFactor = kDefaultClockFactor);
  LivePlant(const LivePlant&) = delete;
  LivePlant& operator=(const LivePlant&) = delete;

  const config::PlantFile& file() const { return plant_; }

  /// Sends SIGKILL to the member. The plant restarts it automatically.
  void killService(const char* service, int site);
  /// Sends SIGKILL to all processes of the host.
  void killHost(int site);
  /// Starts the host and waits until its daemon responds.
  void startHost(int site);
  /// These functions suspend and resume the host's daemon, leaving its connections open.
  void freezeDaemon(int site) const;
  void thawDaemon(int site) const;
  /// Blocks all traffic between this host and the others. Requires: ownNetwork().isEmpty().
  void cutOff(int site);
  void heal();

  /// Runs `cohort --json` and returns one object per line, or an empty list on failure.
  QList<QJsonObject> ask(const char* words) const;

 private:
  QTemporaryDir folder_;
  deploy::Options options_;
  config::PlantFile plant_;
  deploy::ChildProcesses children_;
  deploy::PlantRunner runner_{options_, plant_, children_};
  QTimer restartTimer_;  ///< Restarts exited processes, as systemd would.
};

}  // namespace cohort::lab
