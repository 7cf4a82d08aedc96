// cohort-scheduling: the member of scheduling at one site.
#include <chrono>
#include <filesystem>
#include <random>
#include <system_error>

#include "platform/config/restore_marker.h"
#include "platform/store/sqlite/sqlite_store.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/types/limits.h"
#include "services/programs/app/member_main.h"
#include "services/running/scheduling/adapters/body_folder.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/member/service.h"
#include "stations/config/fab_file.h"
#include "stations/config/profile_file.h"

namespace {

using namespace cohort;
using services::app::Member;
using services::scheduling::BodyFolder;
using services::scheduling::SchedulingService;

struct Disk {
  std::unique_ptr<store::SqliteStore> log;
  std::unique_ptr<services::scheduling::LotArchiveFile> archive;
  BodyFolder bodies;
};

/// On a full disk it waits until others make room, as the log does.
Result<std::unique_ptr<services::scheduling::LotArchiveFile>> open_archive(
    const std::filesystem::path& path) {
  constexpr int kTries = 100;
  for (int tries = 1;; ++tries) {
    auto opened = services::scheduling::LotArchiveFile::open(path);
    if (opened || opened.error().code != Errc::kIo || tries == kTries) return opened;
    store::SqliteStore::wait_for_room();
  }
}

/// A tool without a profile has none that the plant knows. One whose profile cannot be read is left
/// out: the service that talks with it says what is wrong.
std::map<std::string, std::uint8_t> load_ports_of(client::Host& host,
                                                  const stations::PlantModel& model) {
  std::map<std::string, std::uint8_t> all;
  for (const config::Station& station : stations::connected_stations(host.plant())) {
    if (!stations::is_process_tool(model.family_of(*model.station(station.name)).kind)) continue;
    if (station.profile.empty()) {
      all[station.name] = 0;
    } else if (const auto file = stations::read_profile_file(station.profile)) {
      all[station.name] = file->profile.carriers.ports;
    }
  }
  return all;
}

/// Returns zero if the time cannot be read, so that the file counts as old.
WallTime modification_time(const std::filesystem::path& path) {
  std::error_code error;
  const auto modified = std::filesystem::last_write_time(path, error);
  if (error) return {};
  return WallTime{Duration(std::chrono::file_clock::to_sys(modified).time_since_epoch()).count()};
}

std::vector<services::dispatch::RecordLostPeriod> local_losses(const client::Host& host) {
  std::vector<services::dispatch::RecordLostPeriod> losses;
  for (const auto& [cause, from, until] :
       config::read_local_losses(host.plant(), host.site().number))
    losses.push_back({cause, from.ns, until.ns});
  return losses;
}

void set_restore(const config::RestoreMarker& marker, SchedulingService::Options& options) {
  using Kind = config::RestoreMarker::Kind;
  namespace loss = services::catalog::loss;
  options.restore_id = marker.id;
  options.first_started = marker.since;
  options.is_restore_local = marker.kind == Kind::kEmptySite;
  if (marker.since.ns != 0) options.restore_cause = loss::kDataLost;
  if (marker.kind != Kind::kMissingFolder) return;
  options.restore_cause = loss::kMissingFolder;
  options.pauses_after_restore = false;
}

Result<Member<SchedulingService>> make(client::Host& host, services::MemberOptions member) {
  auto file = stations::read_whole_fab_file(host.plant().path);
  if (!file) return std::unexpected(file.error());
  const auto directory = config::site_directory(host.plant(), host.site().number);
  std::error_code ignored;  // the store says what is wrong with the path
  std::filesystem::create_directories(directory, ignored);
  auto opened = store::SqliteStore::open(
      directory / "scheduling.db",
      [&host](std::function<void()> function) { host.post(std::move(function)); },
      store::SqliteStore::wait_for_room);
  if (!opened) return std::unexpected(opened.error());
  SchedulingService::Options options;
  options.member = std::move(member);
  options.load_ports = load_ports_of(host, file->model);
  options.model = std::move(file->model);
  // It counts when the plant begins; a log has the policy of its plant.
  options.policy = services::dispatch::parse<services::dispatch::Policy>(file->policy)
                       .value_or(services::dispatch::Policy::kFifo);
  options.clock_factor = host.plant().plant.clock_factor;
  options.needs_approval = host.plant().people.second_person && options.member.closed;
  options.file_modified = modification_time(host.plant().path);
  options.requires_apply = file->safety.requires_apply;
  options.pauses_after_restore = file->safety.pauses_after_restore;
  const auto marker = config::read_restore_marker(host.plant(), host.site().number);
  if (!marker) return std::unexpected(marker.error());
  set_restore(*marker, options);
  if (host.plant().sites.size() == 1) options.local_losses = [&host] { return local_losses(host); };
  options.has_release3_file = file->safety.is_release3_file;
  options.has_sensor_service =
      std::ranges::count(host.plant().services, "sensors", &config::Service::name) > 0;
  std::random_device random;
  options.random_seed = std::uniform_int_distribution<std::uint64_t>()(random);
  if (const std::int64_t years = host.plant().plant.lots_kept_years; years != 0) {
    options.archive.kept_ms = years * services::dispatch::limits::kYear;
  }
  options.on_failure = services::app::stop_on_failure(host);
  auto archive = open_archive(directory / "lots.db");
  if (!archive) return std::unexpected(archive.error());
  const auto disk = std::make_shared<Disk>(
      Disk{std::move(*opened), std::move(*archive), BodyFolder(directory / "recipes")});
  return Member(std::make_unique<SchedulingService>(host.process(), std::move(options), *disk->log,
                                                    disk->archive.get(), &disk->bodies),
                disk);
}

}  // namespace

int main(int argc, char** argv) {
  return services::app::run_member<SchedulingService>(
      argc, argv, services::scheduling::kGroup,
      "Runs the scheduling service at one site. Tracks lots, dispatches jobs to stations, and logs "
      "its decisions so that work resumes after a restart.",
      make);
}
