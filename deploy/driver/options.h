/// What the demonstration is asked to do: the command line of cohort-demo.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"

namespace cohort::deploy {

enum class Start : std::uint8_t {
  kFresh,     ///< the last run's files are set aside
  kContinue,  ///< goes on with the last run's unfinished lots
};

struct Options {
  std::filesystem::path project;    ///< root of the source tree; empty: as installed
  std::filesystem::path programs;   ///< folder of the executables
  std::filesystem::path plant;      ///< the plant file that is copied
  std::filesystem::path directory;  ///< the folder for all files of this run
  Start start = Start::kFresh;
  std::uint32_t lots = 84;        ///< how many of the week's plan
  double clock_factor = 0;        ///< plant time runs this much faster; 0: as the plant file says
  std::uint16_t port_offset = 0;  ///< added to every port of the plant file
  bool finds_ports = true;        ///< if a port is taken, adds a number that makes all of them free
  bool kills = true;              ///< a plant of the user's own only on request
  std::string kill_at = "after-start";  ///< phase of services/clients/station_service/protocol.h
  SiteId kill_site{3};
  double kill_every_s = 0;        ///< a kill after the other all the time; 0: two kills in the run
  std::uint32_t timeout_s = 300;  ///< wall time for the lots to finish
  bool keep = false;              ///< stay up afterwards, as with a console
  bool console = true;            ///< open it if it is installed and there is a display
  bool tour = true;               ///< write its pictures if it is installed
  bool json = false;
  /// A process that still builds the command line, the console and the checkers; 0: all are there.
  pid_t builder = 0;
  /// Whether extra lots keep the plant busy until `builder` exits, ahead of the week's lots.
  bool warm_up = false;
  /// Stations that are programs of other makers, each with its command. It is given --port, and
  /// --book for the file in which it notes what it has processed.
  std::map<std::string, std::vector<std::string>> tools;
  /// Stations that play tools of other makers, each with its profile beside the plant file.
  std::map<std::string, std::string> profiles;

  /// Returns true if the run kills one coordinator and then one host.
  bool has_scripted_kills() const { return kills && kill_every_s == 0; }
};

/// True while `builder` runs.
bool is_building(const Options& options);

/// Returns true if the console is installed or has been built.
bool has_console(const Options& options);

/// Parses the command line. Empty: the program ends with `exit_code` (help, or a wrong option that
/// has been named on stderr).
std::optional<Options> parse_options(int argc, char** argv, int& exit_code);

}  // namespace cohort::deploy
