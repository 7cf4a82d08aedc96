/// The plant file: what every program of a plant is told at its start (docs/formats/config.md).
///
/// One TOML file describes the whole plant and is the same at all sites; a program that belongs to
/// a site is told the site's number on its command line.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace cohort::config {

/// Whether the sites talk through TLS (docs/security.md).
enum class TlsMode : std::uint8_t {
  kOn,
  kOff,               ///< only where every site's address is a loopback one
  kOffClosedNetwork,  ///< said explicitly: no one else can reach the network between the sites
};

struct Plant {
  std::string name;
  double clock_factor = 1;               ///< plant time runs this much faster than real time
  std::filesystem::path data_directory;  ///< absolute (given relative to the file's folder)
  std::string id = {};                   ///< tells plants of one name apart; may be empty
  TlsMode tls = TlsMode::kOn;
  std::filesystem::path tls_directory = {};  ///< absolute; where the certificates lie
  /// Users of the host, besides root and the daemon's own, who may change the plant.
  std::vector<std::string> operators = {};
  /// Processes record what they send and are delivered, for the checkers (client/adapters/host.h).
  bool histories = false;
  /// What the files of a site may take that have a limit in bytes (docs/operations.md), in MB.
  std::int64_t files_mb = kUsualFilesMb;
  static constexpr std::int64_t kUsualFilesMb = 4000;
  /// Plant years after which a closed lot is purged from the archives. Zero keeps lots for ever.
  std::int64_t lots_kept_years = 0;
  /// Interval at which the sensor service samples a station's readings port.
  std::int64_t sample_interval_ms = 250;
  /// The key plant.edition, which selects stricter rules. Zero if the file has no such key.
  std::uint16_t edition = 0;
};

struct Site {
  SiteId number;
  std::string name;
  std::string address;              ///< an IPv4 or IPv6 literal
  std::uint16_t port = 0;           ///< where the site's daemon listens for other sites
  std::string second_address = {};  ///< on the plant's second network; empty: there is one only
  std::uint16_t second_port = 0;
  bool witness = false;  ///< it only votes: no clients, no groups
};

struct Service {
  std::string name;           ///< its group's name; the program is "cohort-" + name
  std::vector<SiteId> sites;  ///< one member on each
  std::uint32_t minimum = 0;  ///< members that should always run
};

/// A program of the plant's own users, which remote execution starts.
struct Program {
  std::string name;
  std::filesystem::path file;  ///< absolute (given relative to the plant file's folder)
  std::vector<SiteId> sites;   ///< where it may be started
  bool with_site = false;      ///< it is whenever the site starts; else on request only
};

struct Station {
  std::string name;
  std::string family;  ///< of the plant's model, which layers above read from the same file
  std::string address;
  std::uint16_t port = 0;
  /// Absolute; how one talks with tools of its kind (docs/formats/tool-profile.md). Empty: the tool
  /// is asked.
  std::filesystem::path profile = {};
  std::size_t entry = 0;  ///< Index of the [[stations]] table, which can describe several stations.
};

/// How the people of the plant prove who they are (the service operators).
struct People {
  std::int64_t session_minutes = 480;  ///< after which a person has to log in again
  bool second_person = false;          ///< dangerous commands need one
};

/// How much of one class of history a site keeps (docs/guide/retention.md).
struct RetentionRule {
  std::int64_t min_days = 0;  ///< Period below which an alarm is raised. Zero for no alarm.
  std::int64_t max_days = 0;  ///< Age at which data is deleted. Zero for no limit.
  std::int64_t max_mb = 0;    ///< Disk budget. By default, a share of Plant::files_mb.
  bool has_explicit_budget = false;
};

struct Retention {
  RetentionRule readings;
  RetentionRule record;
  RetentionRule results;
};

/// The table [backup], which schedules the backups of a one-machine plant.
struct BackupSchedule {
  std::filesystem::path directory;  ///< Absolute.
  std::int64_t interval_hours = 24;
  std::int64_t keep = 14;  ///< Number of generations to keep.
};

struct PlantFile {
  std::filesystem::path path;  ///< of the file itself, absolute
  Plant plant;
  std::vector<Site> sites;        ///< by number
  std::vector<Service> services;  ///< as in the file
  std::vector<Program> programs;  ///< as in the file
  std::vector<Station> stations;  ///< as in the file
  People people;
  Retention retention = {};
  std::optional<BackupSchedule> backup = {};

  const Site* site(SiteId number) const;
  const Site* site_named(std::string_view name) const;
  const Service* service(std::string_view name) const;
  const Program* program(std::string_view name) const;
  const Station* station(std::string_view name) const;
};

class TableReader;
/// Reads the tables that layers above keep in the same file, and notes their faults; called once,
/// also where the rest of the file has faults. Without it these tables ([fab], [gateways],
/// [[modbus]]) are passed over.
using OtherTables = std::function<void(TableReader& root, const PlantFile& plant)>;

/// Reads and checks a plant file. Unlike parse_plant_file(), it may skip the tables fab.routes and
/// fab.recipes, so `other` must not rely on them.
/// Ensures: names and ports are unique, every site named by a service exists, paths fit a socket.
/// Errors: kIo (cannot be read), kInvalidArgument: every fault found, one line each, in the form
/// "FILE:LINE: key 'x.y': what is wrong; allowed: what is allowed". Blocks: for the file.
Result<PlantFile> read_plant_file(const std::filesystem::path& path, const OtherTables& other = {});

/// The same from text in memory; `path` names the file and is what relative paths start from.
Result<PlantFile> parse_plant_file(std::string_view text, const std::filesystem::path& path,
                                   const OtherTables& other = {});

/// Sites with different values must not talk to each other: a hash of the plant's id and of the
/// limits that frames rely on. Not of the list of sites, which changes while a plant runs.
std::uint64_t settings_hash(const PlantFile& plant);

/// Returns true if the plant has one site and runs in real time.
bool is_one_machine_plant(const PlantFile& plant);

/// True for an IPv4 or IPv6 literal.
bool is_address(const std::string& address);

// ---- where a site keeps its files, under data_directory/site-N/
std::filesystem::path site_directory(const PlantFile& plant, SiteId site);
std::filesystem::path socket_path(const PlantFile& plant, SiteId site);    ///< the daemon's socket
std::filesystem::path database_path(const PlantFile& plant, SiteId site);  ///< the daemon's log
std::filesystem::path clock_path(const PlantFile& plant, SiteId site);     ///< the time's page
std::filesystem::path log_directory(const PlantFile& plant, SiteId site);
std::filesystem::path history_directory(const PlantFile& plant, SiteId site);
/// What the disk has room for (store/space_page.h).
std::filesystem::path space_path(const PlantFile& plant, SiteId site);
/// Returns the file that identifies the site's last restore or data loss
/// (platform/store/README.md).
std::filesystem::path restore_marker_path(const PlantFile& plant, SiteId site);
/// Returns the commit mark that lies beside a plant file (platform/store/README.md).
std::filesystem::path outer_mark_path(const std::filesystem::path& plant_file);
/// What some files may take in this plant, if they take `usual_bytes` at most in one whose plant
/// file does not say how much there is for all (Plant::files_mb).
std::size_t limit_of_files(const PlantFile& plant, std::size_t usual_bytes);

}  // namespace cohort::config
