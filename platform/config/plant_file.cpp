#include "platform/config/plant_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "platform/base/editions.h"
#include "platform/base/limits.h"
#include "platform/config/files.h"
#include "platform/config/plant_checks.h"
#include "platform/config/reader.h"
#include "platform/config/retention_table.h"
#include "platform/config/workstations.h"

namespace cohort::config {

namespace {

constexpr std::array kServiceNames = {"news",
                                      "remote-execution",
                                      "emulsion",
                                      "processing",
                                      "transport",
                                      "scheduling",
                                      "alarms",
                                      "operators",
                                      "recorder",
                                      "sensors",
                                      "charts",
                                      "mes-gateway",
                                      "mqtt-gateway",
                                      "alarm-notification",
                                      "history-forwarding",
                                      "history-gateway",
                                      "terminal-gateway",
                                      "clock",
                                      kWorkstationGateway};
/// What a Unix socket's address holds, without its end (sockaddr_un).
constexpr std::size_t kSocketPathBytes = 107;
/// What the plant makes, and with what; how it is connected. Read by layers above.
constexpr std::array kOtherTables = {"fab", "gateways", "modbus", "time_servers"};
constexpr const char* kAddressRule = "an IPv4 or IPv6 address, for example 127.0.0.1";
constexpr double kClockFactorLeast = 0.001;
constexpr double kClockFactorMost = 1'000'000;
constexpr std::int64_t kLotYearsMost = 100;
constexpr std::int64_t kMaxBackupIntervalHours = 31 * 24;
constexpr std::int64_t kMaxBackupsKept = 1'000;
constexpr std::int64_t kFilesMbLeast = 40;
constexpr std::int64_t kFilesMbMost = 1'000'000;
constexpr std::int64_t kSessionMinutesMost = 7 * 24 * 60;
constexpr std::int64_t kMinSampleIntervalMs = 100;
constexpr std::int64_t kMaxSampleIntervalMs = 5'000;
/// A larger count would reach the readings ports of the entry's own stations.
constexpr std::int64_t kMaxStationCount = 1'000;
constexpr std::size_t kMaxCountedStations = 4'096;

template <typename Names>
std::string joined(const Names& names) {
  std::string text;
  for (const auto& name : names) {
    if (!text.empty()) text += ", ";
    text += name;
  }
  return text;
}

/// Reads the whole file's tables into a PlantFile, noting each fault.
class PlantReader {
 public:
  PlantReader(const toml::table& root, const std::filesystem::path& path, Faults& faults)
      : root_(root, "", faults), faults_(faults) {
    file_.path = std::filesystem::absolute(path).lexically_normal();
  }

  PlantFile read(const OtherTables& other) {
    read_plant();
    read_sites();
    read_services();
    read_programs();
    read_stations();
    read_people();
    read_backup();
    file_.retention = parse_retention(root_, file_.plant);
    parse_workstations(root_, file_, ports_);
    for (const char* const table : kOtherTables) {
      static_cast<void>(root_.has(table));  // allowed here, read by other layers
    }
    if (other) other(root_, file_);
    root_.finish();
    return std::move(file_);
  }

 private:
  std::string name_of(TableReader& reader, UniqueCheck& names) {
    const std::string name = reader.text("name", kPlainNameRule).value_or("");
    if (name.empty() && !reader.has("name")) return name;
    if (!is_plain_name(name)) {
      reader.fault("name", fmt::format("'{}' is not a valid name", name), kPlainNameRule);
    } else {
      names.use(name, "name", reader);
    }
    return name;
  }

  std::string address_of(TableReader& reader) {
    const auto address = reader.text("address", kAddressRule);
    if (!address) return {};
    if (!is_address(*address)) {
      reader.fault("address", fmt::format("'{}' is not a valid IP address", *address),
                   kAddressRule);
    }
    return *address;
  }

  std::uint16_t port_of(TableReader& reader, const std::string& address) {
    const auto port = reader.integer("port", 1, 65535);
    if (!port) return 0;
    const auto number = static_cast<std::uint16_t>(*port);
    if (!address.empty()) ports_.use(address, number, reader);
    return number;
  }

  void read_plant() {
    const toml::table* table = root_.table("plant", "the table [plant]");
    if (!table) return;
    TableReader reader(*table, "plant", faults_);
    UniqueCheck names("name", "one plant");
    file_.plant.name = name_of(reader, names);
    if (reader.has("id")) file_.plant.id = reader.text("id", "a string").value_or("");
    if (reader.has("operators")) {
      file_.plant.operators = reader.texts("operators", "a list of user names on the host")
                                  .value_or(std::vector<std::string>{});
    }
    reader.alias("max_disk_mb", "files_mb");
    if (reader.has("max_disk_mb")) {
      file_.plant.files_mb =
          reader.integer("max_disk_mb", kFilesMbLeast, kFilesMbMost).value_or(Plant::kUsualFilesMb);
    }
    if (reader.has("histories")) {
      file_.plant.histories = reader.flag("histories").value_or(false);
    }
    reader.alias("lot_retention_years", "lots_kept_years");
    if (reader.has("lot_retention_years")) {
      file_.plant.lots_kept_years =
          reader.integer("lot_retention_years", 1, kLotYearsMost).value_or(1);
    }
    if (reader.has("sample_interval_ms")) {
      file_.plant.sample_interval_ms =
          reader.integer("sample_interval_ms", kMinSampleIntervalMs, kMaxSampleIntervalMs)
              .value_or(kMaxSampleIntervalMs);
    }
    if (reader.has("edition")) {
      file_.plant.edition = static_cast<std::uint16_t>(
          reader.integer("edition", kLatestEdition, kLatestEdition).value_or(kNoEdition));
    }
    // Only checked here; see time_zone.h.
    constexpr const char* kZoneRule = "a tz database name, such as 'Asia/Taipei'";
    if (reader.has("time_zone") && reader.text("time_zone", kZoneRule) == "") {
      reader.fault("time_zone", "is empty", kZoneRule);
    }
    read_tls(reader);
    file_.plant.clock_factor =
        reader.real("clock_factor", kClockFactorLeast, kClockFactorMost).value_or(1);
    read_data_directory(reader);
    reader.finish();
  }

  void read_data_directory(TableReader& reader) {
    constexpr const char* kRule = "a folder path, either absolute or relative to this file";
    const auto folder = reader.text("data_directory", kRule);
    if (!folder) return;
    if (folder->empty()) {
      reader.fault("data_directory", "is empty", kRule);
      return;
    }
    file_.plant.data_directory = (file_.path.parent_path() / *folder).lexically_normal();
    const auto longest = socket_path(file_, SiteId{65535});
    if (longest.native().size() > kSocketPathBytes) {
      reader.fault(
          "data_directory",
          fmt::format("results in a socket path of {} bytes", longest.native().size()),
          fmt::format("a shorter path (socket paths are limited to {} bytes)", kSocketPathBytes));
    }
  }

  void read_backup() {
    if (!root_.has("backup")) return;
    const toml::table* const table = root_.table("backup", "the table [backup]");
    if (table == nullptr) return;
    TableReader reader(*table, "backup", faults_);
    BackupSchedule& backup = file_.backup.emplace();
    constexpr const char* kRule =
        "a folder outside plant.data_directory, preferably on another disk";
    if (const auto folder = reader.text("directory", kRule)) {
      backup.directory = (file_.path.parent_path() / *folder).lexically_normal();
      const auto relative = backup.directory.lexically_relative(file_.plant.data_directory);
      if (folder->empty()) {
        reader.fault("directory", "is empty", kRule);
      } else if (!relative.empty() && *relative.begin() != "..") {
        reader.fault("directory", "is inside the plant's data folder", kRule);
      }
    }
    if (reader.has("interval_hours")) {
      backup.interval_hours =
          reader.integer("interval_hours", 1, kMaxBackupIntervalHours).value_or(1);
    }
    if (reader.has("keep")) backup.keep = reader.integer("keep", 2, kMaxBackupsKept).value_or(2);
    reader.finish();
  }

  void read_tls(TableReader& reader) {
    constexpr const char* kModes = "on, off, off-closed-network";
    const auto folder = reader.has("tls_directory")
                            ? reader.text("tls_directory", "a folder").value_or("tls")
                            : std::string("tls");
    file_.plant.tls_directory = (file_.path.parent_path() / folder).lexically_normal();
    if (!reader.has("tls")) return;
    tls_line_ = reader.line("tls");
    const std::string mode = reader.text("tls", kModes).value_or("on");
    if (mode == "off") {
      file_.plant.tls = TlsMode::kOff;
    } else if (mode == "off-closed-network") {
      file_.plant.tls = TlsMode::kOffClosedNetwork;
    } else if (mode != "on") {
      reader.fault("tls", fmt::format("'{}' is unknown", mode), kModes);
    }
  }

  /// TLS is the rule; a plant that does not leave its host goes without unless it says "on".
  void settle_tls() {
    const bool local = std::all_of(file_.sites.begin(), file_.sites.end(), [](const Site& site) {
      return is_loopback(site.address) &&
             (site.second_address.empty() || is_loopback(site.second_address));
    });
    if (!tls_line_ && local) file_.plant.tls = TlsMode::kOff;
    if (file_.plant.tls != TlsMode::kOff || local) return;
    faults_.add(*tls_line_, "plant.tls", "is off, but a site has a non-loopback address",
                "on, or off-closed-network if the network between the sites is isolated");
  }

  void read_second_address(TableReader& reader, Site& site) {
    if (!reader.has("second_address")) return;
    const auto address = reader.text("second_address", kAddressRule);
    if (!address) return;
    site.second_address = *address;
    if (!is_address(*address)) {
      reader.fault("second_address", fmt::format("'{}' is not a valid IP address", *address),
                   kAddressRule);
    }
    site.second_port = site.port;
    if (reader.has("second_port")) {
      site.second_port =
          static_cast<std::uint16_t>(reader.integer("second_port", 1, 65535).value_or(site.port));
    }
    ports_.use(*address, site.second_port, reader);
  }

  void read_sites() {
    UniqueCheck numbers("site number", "a unique site number");
    UniqueCheck names("site name", "a unique site name");
    const auto tables = root_.tables("sites", "one [[sites]] table for each site");
    for (std::size_t i = 0; i < tables.size(); ++i) {
      TableReader reader(*tables[i], fmt::format("sites[{}]", i + 1), faults_);
      Site site;
      if (const auto number = reader.integer("number", 1, 65535)) {
        site.number = SiteId{static_cast<std::uint16_t>(*number)};
        numbers.use(std::to_string(*number), "number", reader);
      }
      site.name = name_of(reader, names);
      site.address = address_of(reader);
      site.port = port_of(reader, site.address);
      read_second_address(reader, site);
      if (reader.has("witness")) site.witness = reader.flag("witness").value_or(false);
      reader.finish();
      file_.sites.push_back(std::move(site));
    }
    if (tables.size() > limits::kSitesPerPlant || (tables.empty() && root_.has("sites"))) {
      root_.fault("sites", fmt::format("has {} entries", tables.size()),
                  fmt::format("1 to {} sites", limits::kSitesPerPlant));
    }
    const bool serves = std::any_of(file_.sites.begin(), file_.sites.end(),
                                    [](const Site& site) { return !site.witness; });
    if (!file_.sites.empty() && !serves) {
      root_.fault("sites", "contains only witnesses", "at least one site that is not a witness");
    }
    settle_tls();
    std::sort(file_.sites.begin(), file_.sites.end(),
              [](const Site& a, const Site& b) { return a.number < b.number; });
  }

  std::string site_rule() const {
    std::vector<std::string> numbers;
    for (const Site& site : file_.sites) {
      if (site.number.value != 0) numbers.push_back(std::to_string(site.number.value));
    }
    return "site numbers of this plant, without duplicates: " + joined(numbers);
  }

  /// A site whose own number is wrong may be meant by any number: one fault is enough.
  std::vector<SiteId> sites_of(TableReader& reader) {
    const bool all_known =
        std::ranges::all_of(file_.sites, [](const Site& site) { return site.number.value != 0; });
    std::vector<SiteId> sites;
    const auto numbers = reader.integers("sites", site_rule());
    if (!numbers) return sites;
    if (numbers->empty()) reader.fault("sites", "is empty", site_rule());
    for (std::int64_t number : *numbers) {
      const SiteId site{static_cast<std::uint16_t>(number)};
      if (number < 1 || number > 65535 || !file_.site(site)) {
        if (all_known)
          reader.fault("sites", fmt::format("site {} does not exist", number), site_rule());
        if (!all_known) sites.push_back(site);
      } else if (std::find(sites.begin(), sites.end(), site) != sites.end()) {
        reader.fault("sites", fmt::format("site {} is listed twice", number), site_rule());
      } else if (file_.site(site)->witness) {
        reader.fault("sites", fmt::format("site {} is a witness", number),
                     "sites that are not witnesses");
      } else {
        sites.push_back(site);
      }
    }
    return sites;
  }

  void read_services() {
    UniqueCheck names("service", "one entry per service");
    if (!root_.has("services")) return;
    const auto tables = root_.tables("services", "one [[services]] table for each service");
    for (std::size_t i = 0; i < tables.size(); ++i) {
      TableReader reader(*tables[i], fmt::format("services[{}]", i + 1), faults_);
      Service service;
      if (const auto name = reader.text("name", joined(kServiceNames))) {
        service.name = *name;
        if (std::find(kServiceNames.begin(), kServiceNames.end(), *name) == kServiceNames.end()) {
          reader.fault("name", fmt::format("'{}' is not a known service", *name),
                       joined(kServiceNames));
        }
        names.use(*name, "name", reader);
      }
      service.sites = sites_of(reader);
      const auto most = static_cast<std::int64_t>(std::max<std::size_t>(service.sites.size(), 1));
      service.minimum = static_cast<std::uint32_t>(most);
      if (reader.has("minimum")) {
        service.minimum =
            static_cast<std::uint32_t>(reader.integer("minimum", 1, most).value_or(most));
      }
      reader.finish();
      file_.services.push_back(std::move(service));
    }
  }

  void read_programs() {
    UniqueCheck names("program", "one entry per program");
    if (!root_.has("programs")) return;
    const auto tables = root_.tables("programs", "one [[programs]] table for each program");
    for (std::size_t i = 0; i < tables.size(); ++i) {
      TableReader reader(*tables[i], fmt::format("programs[{}]", i + 1), faults_);
      Program program;
      program.name = name_of(reader, names);
      const bool taken = std::find(kServiceNames.begin(), kServiceNames.end(), program.name) !=
                         kServiceNames.end();
      if (taken) {
        reader.fault("name", fmt::format("'{}' is the name of a service", program.name),
                     "a different name");
      }
      constexpr const char* kRule = "the path of an executable, absolute or relative to this file";
      const std::string file = reader.text("file", kRule).value_or("");
      if (file.empty() && reader.has("file")) reader.fault("file", "is empty", kRule);
      program.file = (file_.path.parent_path() / file).lexically_normal();
      program.sites = sites_of(reader);
      reader.alias("autostart", "with_site");
      if (reader.has("autostart")) program.with_site = reader.flag("autostart").value_or(false);
      reader.finish();
      file_.programs.push_back(std::move(program));
    }
  }

  void read_stations() {
    UniqueCheck names("station name", "a unique station name");
    if (!root_.has("stations")) return;
    const auto tables = root_.tables("stations", "one [[stations]] table for each station");
    for (std::size_t i = 0; i < tables.size(); ++i) {
      TableReader reader(*tables[i], fmt::format("stations[{}]", i + 1), faults_);
      Station station;
      station.entry = i;
      const bool is_counted = reader.has("count");
      UniqueCheck prefixes("name", "one name");
      station.name = name_of(reader, is_counted ? prefixes : names);
      station.family = reader.text("family", "a family name from fab.families").value_or("");
      read_link(reader, station);
      if (is_counted) {
        add_counted_stations(reader, station, names);
      } else {
        file_.stations.push_back(std::move(station));
      }
      reader.finish();
    }
  }

  /// Leaves the address empty if the station is a manual tool.
  void read_link(TableReader& reader, Station& station) {
    if (reader.has("manual") && reader.flag("manual").value_or(!reader.has("address"))) {
      for (const char* const key : {"address", "port", "profile"}) {
        if (!reader.has(key)) continue;
        reader.fault(key, "is set on a manual tool",
                     "either manual = true, or an address, a port and optionally a profile");
      }
      return;
    }
    if (!reader.has("address") && !reader.has("port")) {
      static_cast<void>(reader.has("profile"));
      return reader.fault("address", "is missing",
                          "an address and a port, or manual = true for a tool without a host link");
    }
    const auto address = reader.text("address", kAddressRule);
    if (address && address->contains('/')) {
      station.address = *address;
      check_serial_link(reader, station.address);
    } else {
      if (address) station.address = address_of(reader);
      station.port = port_of(reader, station.address);
    }
    if (reader.has("profile")) station.profile = profile_of(reader);
  }

  /// Checks a station whose address is SITE:DEVICE.
  void check_serial_link(TableReader& reader, const std::string& address) {
    const std::size_t colon = address.find(":/");
    if (colon == std::string::npos || file_.site_named(address.substr(0, colon)) == nullptr) {
      reader.fault("address", fmt::format("'{}' does not begin with a site's name", address),
                   "an IP address, or a site and its serial device, such as alpha:/dev/ttyS0");
    } else {
      serial_devices_.use(address, "address", reader);
    }
    for (const char* const key : {"port", "count"}) {
      if (reader.has(key))
        reader.fault(key, "is set for a serial device", "only with an IP address");
    }
    if (!reader.has("profile")) {
      reader.fault("profile", "is missing",
                   "for a serial device, a profile with link.protocol = \"secs-1\"");
    }
  }

  /// Adds the stations NAME1 to NAMEn on consecutive ports. Stops at the first error.
  void add_counted_stations(TableReader& reader, const Station& first, UniqueCheck& names) {
    const std::int64_t count = reader.integer("count", 1, kMaxStationCount).value_or(1);
    const std::string last_name = first.name + std::to_string(count);
    if (file_.stations.size() + static_cast<std::size_t>(count) > kMaxCountedStations) {
      reader.fault("count", "adds too many stations",
                   fmt::format("at most {} stations in total", kMaxCountedStations));
    } else if (first.port + count - 1 > UINT16_MAX) {
      reader.fault("count", fmt::format("needs the ports up to {}", first.port + count - 1),
                   "ports up to 65535");
    } else if (is_plain_name(first.name) && !is_plain_name(last_name)) {
      reader.fault("name", fmt::format("'{}' is too long", last_name), kPlainNameRule);
    }
    for (std::int64_t index = 0; index < count; ++index) {
      Station& station = file_.stations.emplace_back(first);
      station.name += std::to_string(index + 1);
      names.use(station.name, "name", reader);
      if (index > 0 && !first.address.empty()) {
        station.port = static_cast<std::uint16_t>(first.port + index);
        ports_.use(station.address, station.port, reader);
      }
      const auto is_invalid = [&reader](const char* key) { return reader.has_fault(key); };
      if (std::ranges::any_of(std::array{"name", "address", "port", "count"}, is_invalid)) return;
    }
  }

  /// It goes to every host at the same place beside the plant file, so it may not leave its folder.
  std::filesystem::path profile_of(TableReader& reader) {
    constexpr const char* kRule =
        "a file in or below this file's folder, such as profiles/etch-9.toml";
    const auto text = reader.text("profile", kRule);
    if (!text) return {};
    const std::filesystem::path file = std::filesystem::path(*text).lexically_normal();
    if (file.is_absolute() || !file.has_filename() || *file.begin() == "..") {
      reader.fault("profile", fmt::format("is '{}'", *text), kRule);
    }
    return file_.path.parent_path() / file;
  }

  void read_people() {
    if (!root_.has("people")) return;
    const toml::table* table = root_.table("people", "the table [people]");
    if (!table) return;
    TableReader reader(*table, "people", faults_);
    People& people = file_.people;
    if (reader.has("session_minutes")) {
      people.session_minutes =
          reader.integer("session_minutes", 1, kSessionMinutesMost).value_or(1);
    }
    reader.alias("two_person_approval", "second_person");
    if (reader.has("two_person_approval")) {
      people.second_person = reader.flag("two_person_approval").value_or(false);
    }
    reader.finish();
  }

  TableReader root_;
  Faults& faults_;
  PlantFile file_;
  PortCheck ports_;
  UniqueCheck serial_devices_{"serial device", "a separate device for each station"};
  std::optional<std::uint32_t> tls_line_;  ///< where the file says anything of TLS
};

template <typename List, typename Match>
auto* first_of(const List& list, Match match) {
  const auto place = std::find_if(list.begin(), list.end(), match);
  return place == list.end() ? nullptr : &*place;
}

/// Blanks the tables of routes and recipes, which make up nearly all of a large file and would slow
/// down every command. Requires: the text has no multi-line strings.
std::string without_routes(std::string_view text) {
  std::string kept;
  bool is_skipping = false;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size() - 1) + 1;
    const std::string_view line = text.substr(0, end);
    if (const std::size_t first = line.find_first_not_of(" \t");
        first < end && line[first] == '[') {
      is_skipping = line.starts_with("[[fab.routes]]") || line.starts_with("[[fab.recipes]]");
    }
    kept += is_skipping ? "\n" : line;
    text.remove_prefix(end);
  }
  return kept;
}

}  // namespace

const Site* PlantFile::site(SiteId number) const {
  return first_of(sites, [&](const Site& site) { return site.number == number; });
}

const Site* PlantFile::site_named(std::string_view name) const {
  return first_of(sites, [&](const Site& site) { return site.name == name; });
}

const Service* PlantFile::service(std::string_view name) const {
  return first_of(services, [&](const Service& service) { return service.name == name; });
}

const Program* PlantFile::program(std::string_view name) const {
  return first_of(programs, [&](const Program& program) { return program.name == name; });
}

const Station* PlantFile::station(std::string_view name) const {
  return first_of(stations, [&](const Station& station) { return station.name == name; });
}

Result<PlantFile> parse_plant_file(std::string_view text, const std::filesystem::path& path,
                                   const OtherTables& other) {
  const toml::parse_result parsed = parse_toml(text, path.native());
  if (!parsed) {
    const toml::parse_error& error = parsed.error();
    if (error.description().find("utf-8") != std::string_view::npos) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("{}:{}: invalid UTF-8; save the file as UTF-8", path.native(),
                                    error.source().begin.line));
    }
    return make_error(Errc::kInvalidArgument,
                      fmt::format("{}:{}: {}; allowed: TOML 1.0", path.native(),
                                  error.source().begin.line, error.description()));
  }
  Faults faults(path.native());
  PlantFile file = PlantReader(parsed.table(), path, faults).read(other);
  if (!faults.empty()) return make_error(Errc::kInvalidArgument, faults.text());
  return file;
}

Result<PlantFile> read_plant_file(const std::filesystem::path& path, const OtherTables& other) {
  const auto text = read_text_file(path);
  if (!text) return std::unexpected(text.error());
  if (!text->contains(R"(""")") && !text->contains("'''")) {
    // This fails if a line inside an array looks like a table header, so errors are not final.
    if (auto file = parse_plant_file(without_routes(*text), path, other)) return file;
  }
  return parse_plant_file(*text, path, other);
}

std::uint64_t settings_hash(const PlantFile& plant) {
  std::string text = plant.plant.id + "\n";
  for (const std::size_t limit :
       {limits::kFrameBytes, limits::kPayloadBytes, limits::kSnapshotFrameBytes,
        limits::kSitesPerPlant, limits::kGroupsPerPlant, limits::kMembersPerGroup,
        limits::kDestinations, limits::kChangesPerEpoch, limits::kNameBytes, limits::kTextBytes}) {
    text += fmt::format("{} ", limit);
  }
  std::uint64_t hash = 0xcbf29ce484222325ULL;  // FNV-1a, 64 bits
  for (char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3ULL;
  return hash;
}

}  // namespace cohort::config
