/// The plant's processes on this machine: six stations, and for each site its daemon and its remote
/// execution (which starts the site's services), in a process group of the site's own.
#pragma once

#include <sys/types.h>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "deploy/driver/child_process.h"
#include "deploy/driver/options.h"
#include "platform/base/result.h"
#include "platform/config/plant_file.h"

namespace cohort::deploy {

class PlantRunner {
 public:
  /// Requires: all three outlive the runner.
  PlantRunner(const Options& options, const config::PlantFile& plant, ChildProcesses& children)
      : options_(options), plant_(plant), children_(children) {}

  /// Those that do not run.
  Result<void> start_stations();
  Result<void> start_station(const std::string& name);
  /// SIGKILL. Requires: it runs.
  void kill_station(const std::string& name);
  /// Requires: it runs.
  pid_t station_pid(const std::string& name) const;
  std::filesystem::path station_directory(const std::string& name) const;
  bool stations_answer() const;
  /// The daemon leads the site's process group.
  Result<void> start_daemon(SiteId site);
  bool daemon_answers(SiteId site) const;
  /// Requires: the site's daemon answers.
  Result<void> start_services(SiteId site);
  /// From now on the site's remote execution may end by itself, as it does when its daemon begins a
  /// new life. Returns its process. Requires: it runs.
  pid_t let_services_end(SiteId site);

  /// SIGKILL to everything of the site.
  void kill_site(SiteId site);
  /// SIGKILL to everything of the plant, stations too.
  void cut_power();
  /// SIGKILL to one process. Errors: kRefused if it is none of the plant's.
  Result<void> kill_process(pid_t process);

  /// The present daemon of the site; 0: none was started.
  pid_t daemon_pid(SiteId site) const;

  Result<pid_t> start_console(SiteId site);
  /// Writes the console's pictures to `directory`, with no display.
  Result<pid_t> start_tour(SiteId site, const std::filesystem::path& directory);

  /// Errors: kIo if a process of the plant has ended without being killed, with its log's name.
  Result<void> check();
  /// Set: check() restarts processes that have ended, as a host's systemd does, and reports them
  /// here. What ends again and again is an error all the same.
  std::function<void(const std::string&)> on_mended;

  /// How a child ended; empty while it runs.
  std::optional<Ending> ending(pid_t child) const { return children_.ending(child); }

  const config::PlantFile& plant() const { return plant_; }

 private:
  struct Member {
    std::string name;
    SiteId site;  ///< 0: a station
    pid_t pid = 0;
    std::filesystem::path log;
  };

  Result<pid_t> start(const std::string& name, SiteId site, Command command);
  /// Returns the stations that share a process with this one, including itself.
  std::vector<std::string> stations_in_process_of(const std::string& station) const;
  std::string process_name(const std::string& station) const;
  Command command_of(const std::string& station) const;
  Result<void> mend(const Member& ended);
  Result<void> start_awaited_services();
  std::vector<std::string> site_arguments(SiteId site) const;

  const Options& options_;
  const config::PlantFile& plant_;
  ChildProcesses& children_;
  std::vector<Member> members_;     ///< those that should run now
  std::map<SiteId, pid_t> groups_;  ///< each site's daemon, which leads its group
  std::set<SiteId> awaited_;        ///< sites whose services start once the daemon answers
  std::map<std::string, int> mended_;
};

}  // namespace cohort::deploy
