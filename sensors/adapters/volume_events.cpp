// The events of a volume, including run records and run statistics.
#include <fmt/format.h>

#include "sensors/adapters/volume.h"
#include "sensors/runs/run_record.h"

namespace cohort::sensors {

namespace {

constexpr std::int64_t kOrdinaryType = 0;
constexpr std::int64_t kRunType = 1;
constexpr std::int64_t kStatisticsType = 2;

/// Returns the column `type`, which keeps records and ordinary events apart in the indexes.
std::int64_t type_of(EventKind kind) {
  if (kind == kRunRecord) return kRunType;
  return kind == kRunStatistics ? kStatisticsType : kOrdinaryType;
}

constexpr const char* kInsertEvent =
    "INSERT OR IGNORE INTO event VALUES(NULL, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) RETURNING id";
constexpr const char* kExtendReach =
    "INSERT INTO reach VALUES(?1, ?2, ?3) ON CONFLICT DO UPDATE SET "
    "longest_ns = max(longest_ns, ?2), last_ns = max(last_ns, ?3)";
constexpr const char* kInsertLot = "INSERT OR IGNORE INTO run_lot VALUES(?, ?)";

/// Returns one bit for each kind that is wanted.
std::int64_t mask_of(const EventFilter& filter) {
  std::int64_t mask = filter.kinds.empty() ? (std::int64_t{1} << kEventKinds) - 1 : 0;
  for (const EventKind kind : filter.kinds) mask |= std::int64_t{1} << static_cast<int>(kind);
  return mask;
}

/// Returns the FROM clause and the condition that selects its index.
const char* source_of(const EventFilter& filter, std::int64_t type, bool has_sensor) {
  if (type == kRunType && !filter.lot.empty()) {
    return "run_lot CROSS JOIN event ON event.id = run_lot.event WHERE lot = ?8";
  }
  if (has_sensor) return "event INDEXED BY event_by_sensor WHERE sensor = ?6";
  if (type != kStatisticsType && !filter.station.empty()) {
    return "event INDEXED BY event_by_station WHERE station = ?7 AND type < 2";
  }
  return "event INDEXED BY event_by_time WHERE 1";
}

}  // namespace

Result<void> Volume::index_event(const Event& event, std::int64_t id) {
  Statement& reach = cached(kExtendReach);
  reach.bind(type_of(event.kind)).bind(event.to.ns - event.from.ns).bind(event.to.ns).step();
  if (auto ok = release(kExtendReach); !ok || event.kind != kRunRecord) return ok;
  for (const std::string& lot : lots_of(event)) {
    cached(kInsertLot).bind(lot).bind(id).step();
    if (auto ok = release(kInsertLot); !ok) return ok;
  }
  return {};
}

Result<std::vector<const Event*>> Volume::add(std::span<const EventChange* const> events) {
  std::vector<const Event*> added;
  const auto done = in_transaction(database_, [&]() -> Result<void> {
    Tally tally;
    for (const EventChange* const change : events) {
      const Event& event = change->event;
      const HourDigest digest = digest_of(event);
      const Bytes text(event.text.begin(), event.text.end());
      Statement& row = cached(kInsertEvent);
      row.bind(type_of(event.kind)).bind(event.from.ns).bind(event.to.ns);
      row.bind(static_cast<std::int64_t>(event.kind));
      change->sensor ? row.bind(std::int64_t{change->sensor->value}) : row.bind_null();
      row.bind(event.station).bind(event.who).bind_borrowed(text);
      event.value ? row.bind(*event.value) : row.bind_null();
      const std::int64_t id = row.bind(to_column(digest.sum)).step() ? row.integer(0) : 0;
      if (id != 0) row.step();
      if (auto ok = release(kInsertEvent); !ok) return ok;
      if (id == 0) continue;
      if (auto ok = index_event(event, id); !ok) return ok;
      tally.hours[hour_of(event.from)] += digest;
      added.push_back(&event);
    }
    return apply(tally);
  });
  if (!done) return std::unexpected(done.error());
  return added;
}

Result<bool> Volume::visit_events(WallTime from, WallTime to, const EventFilter& filter,
                                  std::optional<SensorId> sensor,
                                  const std::function<bool(EventChange)>& visitor) const {
  const std::int64_t type =
      filter.kinds.size() == 1 ? type_of(filter.kinds.front()) : kOrdinaryType;
  // The longest event bounds how far back the index must be searched.
  const std::string sql = fmt::format(
      "SELECT from_ns, to_ns, kind, sensor, station, who, text, value FROM {0} AND type = ?1 "
      "AND from_ns BETWEEN max(?4, ?2 - (SELECT longest_ns FROM reach WHERE type = ?1)) AND ?3 "
      "AND to_ns >= ?2 AND ((1 << kind) & ?5) AND (?6 IS NULL OR sensor = ?6) "
      "AND (?7 = '' OR station = ?7) AND ?8 IS NOT NULL ORDER BY from_ns {1}, event.id {1}",
      source_of(filter, type, sensor.has_value()), filter.newest_first ? "DESC" : "ASC");
  Statement rows = database_.prepare(sql);
  rows.bind(type).bind(from.ns).bind(to.ns).bind(filter.min_start.ns).bind(mask_of(filter));
  sensor ? rows.bind(std::int64_t{sensor->value}) : rows.bind_null();
  rows.bind(filter.station).bind(filter.lot);
  while (rows.step()) {
    EventChange found{{}, {{rows.integer(0)}, {rows.integer(1)}}};
    Event& event = found.event;
    event.kind = static_cast<EventKind>(rows.integer(2));
    if (!rows.is_null(3)) found.sensor = sensor_at(rows, 3);
    event.station = rows.text(4);
    event.who = rows.text(5);
    const ByteView text = rows.view(6);
    event.text.assign(text.begin(), text.end());
    if (!rows.is_null(7)) event.value = rows.real(7);
    if (!visitor(std::move(found))) return false;
  }
  if (auto ok = rows.finish(); !ok) return std::unexpected(ok.error());
  return true;
}

Result<void> Volume::count_events(const std::string& condition, HourDigests& hours) const {
  Statement rows = database_.prepare("SELECT from_ns, digest FROM event WHERE " + condition);
  while (rows.step()) hours[hour_of({rows.integer(0)})] += HourDigest{0, 1, unsigned_at(rows, 1)};
  return rows.finish();
}

Result<void> Volume::add_event_slices(WallTime from, SliceRing& slices) const {
  Statement rows = database_.prepare(
      "SELECT from_ns, digest FROM event WHERE type IN (0, 1, 2) AND from_ns >= ?");
  rows.bind(from.ns);
  while (rows.step()) slices.add({rows.integer(0)}, {.sum = unsigned_at(rows, 1)});
  return rows.finish();
}

}  // namespace cohort::sensors
