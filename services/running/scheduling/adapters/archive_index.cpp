#include "services/running/scheduling/adapters/archive_index.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <variant>

namespace cohort::services::scheduling {
namespace {

/// Limits of one update, during which scheduling does nothing else.
constexpr int kMaxBatchEntries = 500;
constexpr std::size_t kMaxBatchBytes = 512 * 1024;

constexpr const char* kCreateIndexTables =
    "DROP TABLE IF EXISTS index_position; DROP TABLE IF EXISTS job_summaries;"
    "DROP TABLE IF EXISTS wafer_holders; DROP TABLE IF EXISTS lot_keys;"
    "DROP TABLE IF EXISTS wafer_ids;"
    "CREATE TABLE index_position (number INTEGER, digest INTEGER, first_gap INTEGER) STRICT;"
    "INSERT INTO index_position VALUES (0, 0, 0);"
    "CREATE TABLE job_summaries (lot INTEGER PRIMARY KEY, bits BLOB,"
    " dated_from INTEGER, dated_to INTEGER, undated_from INTEGER, undated_to INTEGER,"
    " undetailed_from INTEGER, undetailed_to INTEGER) STRICT;"
    "CREATE TABLE lot_keys (id TEXT, lot INTEGER, PRIMARY KEY (id, lot)) STRICT, WITHOUT ROWID;"
    "CREATE TABLE wafer_holders (origin INTEGER, lot INTEGER, PRIMARY KEY (origin, lot))"
    " STRICT, WITHOUT ROWID;"
    // These second copies let SQLite's integrity check find a changed row.
    "CREATE INDEX lot_keys_by_lot ON lot_keys (lot);"
    "CREATE INDEX wafer_holders_by_lot ON wafer_holders (lot)";
constexpr const char* kDeletePurgedRows =
    "DELETE FROM job_summaries"
    " WHERE NOT EXISTS (SELECT 1 FROM entries WHERE entries.lot = job_summaries.lot);"
    "DELETE FROM lot_keys"
    " WHERE NOT EXISTS (SELECT 1 FROM entries WHERE entries.lot = lot_keys.lot);"
    "DELETE FROM wafer_holders"
    " WHERE NOT EXISTS (SELECT 1 FROM entries WHERE entries.lot = wafer_holders.lot)";

std::int64_t to_column(std::uint64_t value) {
  return static_cast<std::int64_t>(value);
}

std::uint64_t unsigned_at(const sqlite::Statement& row, int column) {
  return static_cast<std::uint64_t>(row.integer(column));
}

/// Returns a query for the newest closed lots whose entries follow the last indexed one.
std::string select_unindexed_lots(std::uint64_t last_indexed) {
  return fmt::format(
      "SELECT lot FROM entries INDEXED BY lots WHERE state IS NOT NULL AND number > {}"
      " ORDER BY lot DESC LIMIT {}",
      last_indexed, ArchiveIndex::kMaxUnindexed);
}

Result<std::vector<std::uint64_t>> read_serials(sqlite::Statement& rows) {
  std::vector<std::uint64_t> lots;
  while (rows.step()) lots.push_back(unsigned_at(rows, 0));
  if (auto done = rows.finish(); !done) return std::unexpected(done.error());
  return lots;
}

/// Returns the value of the column `bits`: the filters, followed by a checksum of the whole row.
Bytes encode_bits(std::uint64_t lot, const JobSummary& summary) {
  std::uint64_t digest = dispatch::next_digest(lot, summary.bits);
  for (const TimeSpan& span : {summary.dated, summary.undated, summary.undetailed}) {
    for (const std::int64_t time : {span.first_ms, span.last_ms}) {
      digest = dispatch::next_digest(digest ^ static_cast<std::uint64_t>(time), {});
    }
  }
  Bytes bytes(summary.bits.begin(), summary.bits.end());
  for (int shift = 0; shift < 64; shift += 8)
    bytes.push_back(static_cast<std::uint8_t>(digest >> shift));
  return bytes;
}

/// Decodes a row of job_summaries. A damaged row matches everything, so the lot itself is read.
JobSummary summary_at(const sqlite::Statement& row) {
  JobSummary summary;
  summary.dated = {row.integer(2), row.integer(3)};
  summary.undated = {row.integer(4), row.integer(5)};
  summary.undetailed = {row.integer(6), row.integer(7)};
  const ByteView bits = row.view(1);
  std::copy_n(bits.begin(), std::min(bits.size(), summary.bits.size()), summary.bits.begin());
  // Release 0.4 wrote no checksum.
  if (bits.size() != summary.bits.size() &&
      !std::ranges::equal(bits, encode_bits(unsigned_at(row, 0), summary))) {
    summary.match_everything();
  }
  return summary;
}

template <typename Record>
void summarize(const std::vector<Record>& records, JobSummary& summary) {
  for (const auto& record : records) {
    if (const auto job = job_of(record)) summary.add(*job);
    if constexpr (requires { record.amended; }) {
      summarize(record.amended, summary);
      summary.add_time(record.details.completed_utc_ms, record.at_ms);
    }
  }
}

}  // namespace

/// The changes of one update. Errors are reported by write().
class ArchiveIndex::Batch {
 public:
  explicit Batch(const sqlite::Connection& database)
      : database_(database),
        select_(database.prepare("SELECT * FROM job_summaries WHERE lot = ?")),
        is_closed_(database.prepare(
            "SELECT 1 FROM entries INDEXED BY lots WHERE state IS NOT NULL AND lot = ?"
            " AND number < ?")),
        add_holder_(database.prepare("INSERT OR IGNORE INTO wafer_holders VALUES (?, ?)")),
        add_key_(database.prepare("INSERT OR IGNORE INTO lot_keys VALUES (?, ?)")),
        remove_key_(database.prepare("DELETE FROM lot_keys WHERE id = ? AND lot = ?")) {}

  void add(std::uint64_t number, const dispatch::ArchiveContent& content) {
    if (const auto* const part = std::get_if<dispatch::ArchivedSteps>(&content)) {
      JobSummary& summary = summary_of(part->lot);
      summarize(part->steps, summary);
      summarize(part->notes, summary);
    } else if (const auto* const split = std::get_if<dispatch::InheritedSteps>(&content)) {
      summary_of(split->lot).add(summary_of(split->parent));
    } else if (const auto* const closed = std::get_if<dispatch::ArchivedLot>(&content)) {
      add_closed_lot(number, closed->lot);
    } else if (const auto* const amended = std::get_if<dispatch::AmendedLot>(&content)) {
      remove_key_.bind(kUnshippedKey).bind(to_column(amended->lot.serial)).step();
      remove_key_.reset();
      add_entries(amended->lot);
      // A correction also amends the lots that have received the step's wafers. Their summaries
      // lack the corrected job.
      const auto& notes = amended->lot.notes;
      const bool is_shipment =
          std::ranges::count(notes, dispatch::NoteKind::kShipment, &dispatch::LotNote::kind) > 0;
      if (!amended->lot.genealogy.merges.empty() && !is_shipment)
        summary_of(amended->lot.serial).match_everything();
    } else {
      has_purge_ = true;
    }
  }

  Result<void> write() {
    sqlite::Statement insert =
        database_.prepare("INSERT OR REPLACE INTO job_summaries VALUES (?, ?, ?, ?, ?, ?, ?, ?)");
    for (const auto& [lot, summary] : summaries_) {
      insert.bind(to_column(lot)).bind(ByteView(encode_bits(lot, summary)));
      for (const TimeSpan& span : {summary.dated, summary.undated, summary.undetailed}) {
        insert.bind(span.first_ms).bind(span.last_ms);
      }
      insert.step();
      insert.reset();
    }
    for (const sqlite::Statement* statement :
         {&select_, &is_closed_, &add_holder_, &add_key_, &remove_key_, &insert}) {
      if (auto done = statement->finish(); !done) return done;
    }
    return has_purge_ ? database_.run(kDeletePurgedRows) : Result<void>();
  }

 private:
  JobSummary& summary_of(std::uint64_t lot) {
    const auto [cached, is_new] = summaries_.try_emplace(lot);
    if (!is_new) return cached->second;
    if (select_.bind(to_column(lot)).step()) cached->second = summary_at(select_);
    select_.reset();
    return cached->second;
  }

  void add_entries(const dispatch::Lot& lot) {
    JobSummary& summary = summary_of(lot.serial);
    summarize(lot.history, summary);
    summarize(lot.notes, summary);
    summary.add_time(lot.facts.started_utc_ms, lot.released_ms);
    summary.add_time(lot.facts.closed_utc_ms, lot.finished_ms);
    for (const std::string& key : index_keys(lot)) {
      add_key_.bind(std::string_view(key)).bind(to_column(lot.serial)).step();
      add_key_.reset();
    }
  }

  void add_closed_lot(std::uint64_t number, const dispatch::Lot& lot) {
    add_entries(lot);
    JobSummary& summary = summary_of(lot.serial);
    std::set<std::uint64_t> sources;
    for (const auto& merge : lot.genealogy.merges) sources.insert(merge.source_serial);
    for (const std::uint64_t source : sources) {
      // A source that was purged, or closed in the same millisecond, has no complete summary.
      if (is_closed_.bind(to_column(source)).bind(to_column(number)).step()) {
        summary.add(summary_of(source));
      } else {
        summary.match_everything();
      }
      is_closed_.reset();
    }
    std::set<std::uint64_t> origins;
    for (const dispatch::Wafer& wafer : lot.wafers) origins.insert(wafer.lot);
    for (const auto& scrap : lot.genealogy.scraps) origins.insert(scrap.wafer.lot);
    origins.erase(lot.serial);
    for (const std::uint64_t origin : origins) {
      add_holder_.bind(to_column(origin)).bind(to_column(lot.serial)).step();
      add_holder_.reset();
    }
  }

  const sqlite::Connection& database_;
  sqlite::Statement select_;
  sqlite::Statement is_closed_;
  sqlite::Statement add_holder_;
  sqlite::Statement add_key_;
  sqlite::Statement remove_key_;
  std::map<std::uint64_t, JobSummary> summaries_;
  bool has_purge_ = false;
};

Result<void> ArchiveIndex::load() {
  forget();
  // Release 0.4 creates wafer_ids, and hashes material IDs differently.
  const auto tables = database_.integer(
      "SELECT sum(name = 'lot_keys') > sum(name = 'wafer_ids') FROM sqlite_schema");
  if (!tables) return std::unexpected(tables.error());
  if (*tables == 0) return {};
  // The join fails if a release without this index has replaced entries.
  sqlite::Statement row = database_.prepare(
      "SELECT number, digest, first_gap FROM index_position JOIN entries USING (number, digest)");
  if (row.step()) {
    position_ = {unsigned_at(row, 0), unsigned_at(row, 1)};
    first_gap_ = unsigned_at(row, 2);
  }
  return row.finish();
}

Result<void> ArchiveIndex::update(const Decode& decode) {
  if (position_.number == 0) {
    if (auto created = database_.run(kCreateIndexTables); !created) return created;
  }
  const auto last_purge = database_.integer("SELECT max(number) FROM entries WHERE lot IS NULL");
  if (!last_purge) return std::unexpected(last_purge.error());
  Batch batch(database_);
  sqlite::Statement rows = database_.prepare(
      "SELECT number, digest, content FROM entries WHERE number > ? ORDER BY number");
  rows.bind(to_column(position_.number));
  std::size_t bytes = 0;
  for (int count = 0; count < kMaxBatchEntries && bytes < kMaxBatchBytes && rows.step(); ++count) {
    const std::uint64_t number = unsigned_at(rows, 0);
    // A purge also leaves gaps in the numbers, but only before its own entry.
    const bool follows_gap = number != position_.number + 1 && rows.integer(0) > *last_purge;
    if (follows_gap && first_gap_ == 0) first_gap_ = number;
    const Result<dispatch::ArchiveContent> content = decode(rows.view(2));
    if (!content) return std::unexpected(content.error());
    batch.add(number, *content);
    bytes += rows.view(2).size();
    position_ = {number, unsigned_at(rows, 1)};
  }
  rows.reset();
  if (auto done = rows.finish(); !done) return done;
  if (auto done = batch.write(); !done) return done;
  return save_position();
}

Result<void> ArchiveIndex::rewind(ArchivePosition position) {
  if (position.number >= position_.number) return {};
  position_ = position;
  if (first_gap_ > position.number) first_gap_ = 0;
  // A removed entry may have recorded a shipment.
  const auto restored =
      database_.run(fmt::format("INSERT OR IGNORE INTO lot_keys SELECT '{}', lot FROM entries "
                                "WHERE number > {} AND lot NOTNULL",
                                kUnshippedKey, position.number));
  return restored ? save_position() : restored;
}

Result<void> ArchiveIndex::save_position() const {
  return database_.run(
      fmt::format("UPDATE index_position SET number = {}, digest = {}, first_gap = {}",
                  position_.number, to_column(position_.digest), first_gap_));
}

Result<std::map<std::uint64_t, JobSummary>> ArchiveIndex::summaries(std::uint64_t first,
                                                                    std::uint64_t last) const {
  std::map<std::uint64_t, JobSummary> found;
  if (position_.number == 0) return found;
  sqlite::Statement rows = database_.prepare(
      "SELECT * FROM job_summaries WHERE lot BETWEEN ? AND ? AND NOT EXISTS (SELECT 1 FROM entries"
      " INDEXED BY entries_of_lots WHERE entries.lot = job_summaries.lot AND number > ?)");
  rows.bind(to_column(first)).bind(to_column(last)).bind(to_column(position_.number));
  while (rows.step()) found.emplace_hint(found.end(), unsigned_at(rows, 0), summary_at(rows));
  if (auto done = rows.finish(); !done) return std::unexpected(done.error());
  return found;
}

Result<std::vector<std::uint64_t>> ArchiveIndex::possible_holders(std::uint64_t origin) const {
  std::string query = select_unindexed_lots(position_.number);
  if (position_.number > 0) {
    query =
        fmt::format("SELECT lot FROM wafer_holders WHERE origin = {} UNION ALL SELECT * FROM ({})",
                    to_column(origin), query);
  }
  sqlite::Statement rows = database_.prepare(query);
  return read_serials(rows);
}

Result<std::vector<std::uint64_t>> ArchiveIndex::find_key(std::string_view key) const {
  std::string query = select_unindexed_lots(position_.number);
  if (position_.number > 0) {
    query = fmt::format(
        "SELECT lot FROM lot_keys WHERE id = ? UNION SELECT * FROM ({}) UNION SELECT * FROM (SELECT"
        " lot FROM entries WHERE number > {} AND lot NOTNULL LIMIT {}) ORDER BY lot DESC",
        query, position_.number, kMaxUnindexed);
  }
  sqlite::Statement rows = database_.prepare(query);
  if (position_.number > 0) rows.bind(key);
  return read_serials(rows);
}

}  // namespace cohort::services::scheduling
