/// A plant of real processes for tests: three sites, and of the services and stations only those
/// that a test starts.
#pragma once

#include <QByteArray>
#include <QProcess>
#include <QTemporaryDir>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "lab/until.h"

namespace cohort::lab {

/// What a plant is made of and makes: `[fab...]` tables, and the stations with their families.
struct LabFab {
  std::string tables;
  std::vector<std::pair<std::string, std::string>> stations;
};
/// One station, which does not run, and what goes there: lots come in and wait.
const LabFab& waiting_fab();

class GatewayPlant {
 public:
  static constexpr int kSites = 3;

  /// Starts the daemons, and the services at every site. `tables` are appended to the plant file.
  /// Fails the test program where a process does not start.
  explicit GatewayPlant(const std::string& tables,
                        const std::vector<std::string>& services = {"news", "scheduling", "alarms"},
                        const LabFab& fab = waiting_fab());
  ~GatewayPlant();
  GatewayPlant(const GatewayPlant&) = delete;
  GatewayPlant& operator=(const GatewayPlant&) = delete;

  /// One member of a service, younger than those that were started before. kill() is SIGKILL.
  void start(const std::string& service, int site);
  void kill(const std::string& service, int site);
  qint64 pid_of(const std::string& service, int site) const {
    return processes_.at({service, site})->processId();
  }
  /// The program of one station; it is at no site.
  void start_station(const std::string& name, const QStringList& options = {});
  void kill_station(const std::string& name) { kill(name, 0); }
  std::uint16_t port_of(const std::string& station) const { return ports_.at(station); }

  /// Whether the command `cohort` succeeds; `said`: what it printed.
  bool succeeds(QStringList words, QByteArray* said = nullptr) const;
  /// Runs the command `cohort`; fails the test where it fails. Returns what it printed.
  QByteArray command(QStringList words, const QByteArray& input = {});
  /// Until a command succeeds.
  void until_serving();

  std::string path(const char* name) const;
  static std::string address(int site) { return "127.0.0." + std::to_string(site); }

 private:
  void write_plant_file(const std::string& tables, const LabFab& fab);
  std::unique_ptr<QProcess> run(const std::string& program, const QStringList& words,
                                const std::string& log);

  QTemporaryDir folder_;
  std::map<std::string, std::uint16_t> ports_;  ///< of the stations
  std::map<std::pair<std::string, int>, std::unique_ptr<QProcess>> processes_;
};

}  // namespace cohort::lab
