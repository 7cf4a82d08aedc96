#include "sensors/adapters/volume_set.h"

#include <algorithm>
#include <utility>

namespace cohort::sensors {

namespace {

constexpr std::size_t kOpenVolumesPerWriter = 6;
constexpr std::string_view kDamagedSuffix = ".damaged";
constexpr std::size_t kMaxDamagedFiles = 4;

void remove_old_damaged_files(const std::filesystem::path& folder) {
  std::error_code error;
  std::vector<std::pair<std::filesystem::file_time_type, std::filesystem::path>> files;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    if (!entry.path().string().ends_with(kDamagedSuffix)) continue;
    files.emplace_back(entry.last_write_time(error), entry.path());
  }
  std::ranges::sort(files, std::greater());
  for (std::size_t i = kMaxDamagedFiles - 1; i < files.size(); ++i) {
    std::filesystem::remove(files[i].second, error);
  }
}

}  // namespace

VolumeSet::VolumeSet(std::filesystem::path folder, Catalogue catalogue, VolumeList volumes)
    : folder_(std::move(folder)),
      catalogue_(std::move(catalogue)),
      volumes_(std::move(volumes)),
      cache_(folder_, Volume::open, kOpenVolumesPerWriter) {}

Result<VolumeSet> VolumeSet::open(const std::filesystem::path& folder) {
  auto catalogue = Catalogue::open(folder);
  if (!catalogue) return std::unexpected(catalogue.error());
  auto volumes = catalogue->volumes();
  if (!volumes) return std::unexpected(volumes.error());
  for (const VolumeInfo& info : *volumes) {
    if (info.revision > 0) continue;  // Otherwise its creation was interrupted.
    if (auto ok = catalogue->remove_volume(info.id); !ok) return std::unexpected(ok.error());
  }
  std::erase_if(*volumes, [](const VolumeInfo& info) { return info.revision == 0; });
  VolumeSet set(folder, std::move(*catalogue), std::move(*volumes));
  set.remove_leftovers();
  return set;
}

/// Deletes the files of volumes whose removal or creation was interrupted.
void VolumeSet::remove_leftovers() const {
  std::set<std::string> known;
  for (const VolumeInfo& info : volumes_) known.insert(info.file_name());
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder_, error)) {
    const std::string name = entry.path().filename().string();
    const bool is_volume =
        (name.starts_with("readings-") || name.starts_with("results-")) && name.ends_with(".db");
    if (is_volume && !known.contains(name)) remove_database(entry.path());
  }
}

const VolumeInfo* VolumeSet::find(const Period& period) const {
  const auto found = std::ranges::lower_bound(volumes_, period, {}, &VolumeInfo::period);
  return found != volumes_.end() && found->period == period ? &*found : nullptr;
}

const VolumeInfo* VolumeSet::find(std::int64_t id) const {
  const auto found = std::ranges::find(volumes_, id, &VolumeInfo::id);
  return found == volumes_.end() ? nullptr : &*found;
}

VolumeInfo& VolumeSet::at(const Period& period) {
  return *std::ranges::lower_bound(volumes_, period, {}, &VolumeInfo::period);
}

Result<void> VolumeSet::create(const Period& period) {
  const auto id = catalogue_.add_volume(period);
  if (!id) return std::unexpected(id.error());
  const VolumeInfo info{.id = *id, .period = period, .revision = 1};
  const auto volume = Volume::create(cache_.path_of(info));
  if (!volume) return std::unexpected(volume.error());
  if (auto ok = volume->sync(); !ok) return ok;
  volumes_.insert(std::ranges::lower_bound(volumes_, period, {}, &VolumeInfo::period), info);
  return {};
}

Result<bool> VolumeSet::prepare(const std::set<Period>& periods) {
  std::vector<Period> closed;
  for (const Period& period : periods) {
    if (find(period) == nullptr) {
      if (auto ok = create(period); !ok) return std::unexpected(ok.error());
    }
    if (!at(period).is_open) closed.push_back(period);
  }
  if (closed.empty()) return false;
  const auto marked = catalogue_.transaction([&]() -> Result<void> {
    for (const Period& period : closed) {
      at(period).is_open = true;
      if (auto ok = catalogue_.mark_open(at(period)); !ok) return ok;
    }
    return {};
  });
  if (auto ok = marked ? catalogue_.sync() : marked; !ok) return std::unexpected(ok.error());
  return true;
}

Result<void> VolumeSet::count_events(const Period& period, std::span<const Event* const> events) {
  VolumeInfo& info = at(period);
  for (const Event* const event : events) {
    const std::int64_t hour = hour_of(event->from);
    info.first_hour = info.total.items() == 0 ? hour : std::min(info.first_hour, hour);
    info.total += digest_of(*event);
    info.last_event_end = std::max(info.last_event_end, event->to);
  }
  const auto bytes = with(info, [](Volume& volume) { return volume.bytes(); });
  if (bytes) info.bytes = *bytes;
  return status_of(bytes);
}

Result<HourDigests> VolumeSet::hours_of(const VolumeInfo& info) {
  if (!info.is_open) return catalogue_.hours_of(info.id);
  return with(info, [](Volume& volume) { return volume.hours(); });
}

/// Makes a volume's changes durable, and updates `info` to match.
Result<VolumeContents> VolumeSet::summarize(VolumeInfo& info) {
  const auto synced = with(info, [](Volume& volume) { return volume.sync(); });
  if (!synced) return std::unexpected(synced.error());
  const auto bytes = with(info, [](Volume& volume) { return volume.bytes(); });
  if (!bytes) return std::unexpected(bytes.error());
  auto contents = with(info, [](Volume& volume) { return volume.contents(); });
  if (!contents) return contents;
  ++info.revision;
  info.is_open = false;
  info.bytes = *bytes;
  info.total = total(contents->hours);
  info.first_hour = contents->hours.empty() ? 0 : contents->hours.begin()->first;
  info.first_chunk = contents->first_chunk;
  info.last_chunk = contents->last_chunk;
  info.last_event_end = contents->last_event_end;
  return contents;
}

Result<void> VolumeSet::subtract_counts(std::int64_t id, Delta& delta) const {
  const auto counts = catalogue_.sensors_of(id);
  if (!counts) return std::unexpected(counts.error());
  for (const auto& [sensor, readings] : *counts) delta.readings[sensor] -= readings;
  return {};
}

Result<void> VolumeSet::commit(const Finish& finish) {
  VolumeList next = volumes_;
  VolumeList empty;
  const auto committed = catalogue_.transaction([&]() -> Result<void> {
    Delta delta;
    for (VolumeInfo& info : next) {
      if (!info.is_open) continue;
      const auto contents = summarize(info);
      if (!contents) return std::unexpected(contents.error());
      if (auto ok = subtract_counts(info.id, delta); !ok) return ok;
      for (const auto& [sensor, readings] : contents->sensors) delta.readings[sensor] += readings;
      WallTime& expired_before = delta.expired_before[info.period.which];
      expired_before = std::max(expired_before, contents->expired_before);
      if (auto ok = catalogue_.save(info, *contents); !ok) return ok;
      if (contents->hours.empty() && contents->last_chunk == 0) empty.push_back(info);
    }
    for (const VolumeInfo& info : empty) {
      if (auto ok = catalogue_.remove_volume(info.id); !ok) return ok;
    }
    return finish(delta);
  });
  if (!committed) return committed;
  volumes_ = std::move(next);
  if (empty.empty()) return {};
  if (auto ok = catalogue_.sync(); !ok) return ok;
  for (const VolumeInfo& info : empty) dispose(info, Disposal::kDelete);
  return {};
}

Result<void> VolumeSet::remove(std::int64_t id, Disposal disposal, const Finish& finish) {
  const VolumeInfo info = *find(id);
  const auto removed = catalogue_.transaction([&]() -> Result<void> {
    Delta delta;
    if (auto ok = subtract_counts(id, delta); !ok) return ok;
    if (auto ok = catalogue_.remove_volume(id); !ok) return ok;
    return finish(delta);
  });
  if (auto ok = removed ? catalogue_.sync() : removed; !ok) return ok;
  dispose(info, disposal);
  return {};
}

void VolumeSet::dispose(const VolumeInfo& info, Disposal disposal) {
  cache_.close(info.id);
  const std::filesystem::path path = cache_.path_of(info);
  if (disposal == Disposal::kSetAside) {
    remove_old_damaged_files(folder_);
    std::error_code ignored;  // The file may be missing.
    std::filesystem::rename(path, path.string() + std::string(kDamagedSuffix), ignored);
  }
  remove_database(path);
  std::erase_if(volumes_, [&info](const VolumeInfo& each) { return each.id == info.id; });
}

}  // namespace cohort::sensors
