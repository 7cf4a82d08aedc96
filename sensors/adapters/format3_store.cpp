#include "sensors/adapters/format3_store.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "sensors/store/chunk_codec.h"

namespace cohort::sensors {

namespace {

constexpr Schema kOldCatalogue{.application_id = 1129533011, .version = 3};
constexpr Schema kOldVolume{.application_id = 0x43535652, .version = 3};

/// Returns nullopt if the file is missing or has no tables.
Result<std::optional<Database>> open_old(const std::filesystem::path& path, const Schema& schema) {
  std::error_code error;
  if (!std::filesystem::exists(path, error)) return std::nullopt;
  auto database = open_database(path, sqlite::Access::kReadOnly);
  if (!database) return std::unexpected(database.error());
  const auto objects = database->integer("SELECT count(*) FROM sqlite_master");
  if (!objects) return std::unexpected(objects.error());
  if (*objects == 0) return std::nullopt;
  if (const auto ok = check_schema(*database, schema); !ok) {
    return make_error(ok.error().code, path.string() + ": " + ok.error().text);
  }
  return std::optional(std::move(*database));
}

/// Evaluates `expression` on a table that an old store need not have. Returns zero without it.
Result<std::int64_t> value_in(const Database& database, const char* table, const char* expression) {
  const auto exists =
      database.integer(fmt::format("SELECT count(*) FROM sqlite_master WHERE name = '{}'", table));
  if (!exists || *exists == 0) return exists;
  return database.integer(fmt::format("SELECT {} FROM {}", expression, table));
}

}  // namespace

Result<std::optional<Format3Store>> Format3Store::open(const std::filesystem::path& path) {
  auto catalogue = open_old(path, kOldCatalogue);
  if (!catalogue) return std::unexpected(catalogue.error());
  if (!*catalogue) return std::nullopt;
  Format3Store store(path, std::move(**catalogue));
  if (auto ok = store.load(); !ok) return std::unexpected(ok.error());
  return std::optional(std::move(store));
}

void Format3Store::remove(const std::filesystem::path& path) {
  remove_database(path);
  const std::string prefix = path.stem().string() + "-";
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(path.parent_path(), error)) {
    const std::string name = entry.path().stem().string();
    const bool is_volume = name.starts_with(prefix) && name.size() >= prefix.size() + 6 &&
                           name.find_first_not_of("0123456789", prefix.size()) == std::string::npos;
    if (is_volume && entry.path().extension() == ".db") remove_database(entry.path());
  }
}

Result<std::optional<Database>> Format3Store::open_volume(std::int64_t number) const {
  const std::string name = fmt::format("{}-{:06}.db", path_.stem().string(), number);
  return open_old(path_.parent_path() / name, kOldVolume);
}

Result<void> Format3Store::load() {
  Statement sensors = catalogue_.prepare(
      "SELECT id, name, station, quantity, unit, bad, duplicates, time_error_max_ns FROM sensor");
  while (sensors.step()) {
    sensors_[sensor_at(sensors, 0)] = {
        .info = {sensors.text(1), sensors.text(2), sensors.text(3), sensors.text(4)},
        .bad = unsigned_at(sensors, 5),
        .duplicates = unsigned_at(sensors, 6),
        .max_time_error_ns = sensors.integer(7)};
  }
  if (auto ok = sensors.finish(); !ok) return ok;
  Statement volumes = catalogue_.prepare("SELECT id FROM volume ORDER BY id");
  while (volumes.step()) volumes_.push_back(volumes.integer(0));
  if (auto ok = volumes.finish(); !ok) return ok;

  const std::int64_t last_volume = volumes_.empty() ? 0 : volumes_.back();
  const auto newest = open_volume(last_volume);
  if (!newest) return std::unexpected(newest.error());
  const Result<std::int64_t> values[] = {value_in(catalogue_, "withdrawn", "number"),
                                         value_in(catalogue_, "kept", "from_ns"),
                                         value_in(catalogue_, "event", "max(id)"),
                                         *newest ? value_in(**newest, "journal", "max(id)") : 0,
                                         *newest ? value_in(**newest, "sealing", "max(batch)") : 0};
  fingerprint_ = fmt::format("{} {}", sensors_.size(), last_volume);
  for (const Result<std::int64_t>& value : values) {
    if (!value) return std::unexpected(value.error());
    fingerprint_ += fmt::format(" {}", *value);
  }
  withdrawn_ = *values[0];
  kept_from_.ns = *values[1];
  return {};
}

Result<void> Format3Store::visit_events(
    const std::function<Result<void>(EventChange)>& visitor) const {
  const auto last = value_in(catalogue_, "event", "max(id)");
  if (!last || *last == 0) return status_of(last);
  Statement rows = catalogue_.prepare(
      "SELECT from_ns, to_ns, kind, sensor, station, who, text, value FROM event ORDER BY id");
  while (rows.step()) {
    EventChange change{{}, {{rows.integer(0)}, {rows.integer(1)}}};
    Event& event = change.event;
    event.kind = static_cast<EventKind>(rows.integer(2));
    if (const auto sensor = sensors_.find(sensor_at(rows, 3)); sensor != sensors_.end()) {
      change.sensor = sensor->first;
      event.sensor = sensor->second.info.name;
    }
    event.station = rows.text(4);
    event.who = rows.text(5);
    event.text = rows.text(6);
    if (!rows.is_null(7)) event.value = rows.real(7);
    if (auto ok = visitor(std::move(change)); !ok) return ok;
  }
  return rows.finish();
}

Result<void> Format3Store::visit_chunks(
    std::int64_t volume, std::int64_t after,
    const std::function<Result<void>(OldChunk)>& visitor) const {
  const auto database = open_volume(volume);
  if (!database || !*database) return status_of(database);
  std::set<std::int64_t> sealing_ends{0};
  Statement sealings = (*database)->prepare("SELECT chunk FROM sealing");
  while (sealings.step()) sealing_ends.insert(sealings.integer(0));
  if (auto ok = sealings.finish(); !ok) return ok;
  Statement rows = (*database)->prepare(
      "SELECT id, sensor, first_ns, last_ns, bytes FROM chunk WHERE id > ? ORDER BY id");
  for (rows.bind(after); rows.step();) {
    OldChunk chunk{rows.integer(0),
                   {sensor_at(rows, 1), {rows.integer(2)}, {rows.integer(3)}},
                   codec::decode_chunk(rows.view(4)).value_or(std::vector<Reading>())};
    if (!sensors_.contains(chunk.range.sensor)) continue;
    const auto end = sealing_ends.lower_bound(std::exchange(after, chunk.id));
    chunk.starts_sealing = end != sealing_ends.end() && *end < chunk.id;
    if (auto ok = visitor(std::move(chunk)); !ok) return ok;
  }
  return rows.finish();
}

Result<void> Format3Store::visit_journal(
    std::int64_t volume, const std::function<Result<void>(ReadingBatch)>& visitor) const {
  const auto database = open_volume(volume);
  if (!database || !*database) return status_of(database);
  Statement rows = (*database)->prepare(
      "SELECT batch FROM journal WHERE id > (SELECT ifnull(max(batch), 0) FROM sealing) ORDER BY "
      "id");
  while (rows.step()) {
    auto batch = decode_journal(rows.view(0));
    if (!batch) return make_error(Errc::kCorrupt, "the old sensor store's journal is damaged");
    // A power failure can lose a new sensor from the catalogue but not from the journal.
    std::erase_if(*batch,
                  [this](const ReadingChange& each) { return !sensors_.contains(each.sensor); });
    if (auto ok = visitor(std::move(*batch)); !ok) return ok;
  }
  return rows.finish();
}

}  // namespace cohort::sensors
