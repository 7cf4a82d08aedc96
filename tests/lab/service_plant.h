/// A running three-site test plant with a small fab and the services that the test selects.
#pragma once

#include <QByteArray>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "lab/process_plant.h"
#include "lab/until.h"

namespace cohort::lab {

/// What a plant is made of and makes: `[fab...]` tables, and the stations with their families.
struct LabFab {
  std::string tables;
  std::vector<std::pair<std::string, std::string>> stations;
  int clock_factor = 60;
};
/// One station, which does not run, and what goes there: lots come in and wait.
const LabFab& waiting_fab();

class ServicePlant : public ProcessPlant {
 public:
  /// Starts the daemon and the services at every site. `tables` are appended to the plant file.
  /// Aborts the test program if a process does not start.
  explicit ServicePlant(const std::string& tables,
                        const std::vector<std::string>& services = {"news", "scheduling", "alarms"},
                        const LabFab& fab = waiting_fab());

  /// Starts a member of a service and waits until its log shows a join.
  void start(const std::string& service, int site);
  /// Kills a member. Aborts the test program if the member was not started.
  void kill(const std::string& service, int site);
  std::uint16_t port_of(const std::string& station) const { return ports_.at(station); }

  /// Returns whether `cohort` succeeds. `output` receives its output and, on failure, its errors.
  bool succeeds(const QStringList& words, QByteArray* output = nullptr) const;
  /// Runs `cohort` and returns its output. Fails the test if the command fails.
  QByteArray command(const QStringList& words, const QByteArray& input = {}) const;
  /// Waits until the scheduling service responds.
  void until_serving() const;

 private:
  std::map<std::string, std::uint16_t> ports_;  ///< Ports by station name.
};

}  // namespace cohort::lab
