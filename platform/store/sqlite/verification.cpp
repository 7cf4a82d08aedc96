// Checksums and commit counts, with which a store proves that it is whole
// (platform/store/README.md).
#include <fmt/format.h>

#include <charconv>

#include "platform/store/sqlite/database.h"

namespace cohort::store {

namespace {

constexpr std::string_view kCommitsPrefix = "commits of ";

/// A query for each log's counter name and checksum. Every record adds a positive number.
constexpr const char* kSelectChecksums =
    "SELECT 'checksum' AS name, sum(number + (digest & 0xffffffff)) AS value FROM records"
    " GROUP BY 1 UNION ALL"
    " SELECT 'checksum of ' || log, sum(number + (digest & 0xffffffff)) FROM log_records"
    " GROUP BY log";

/// Returns the triggers that keep the checksums current. Unlike code, they also run when an older
/// release writes to the file.
std::string checksum_triggers() {
  const auto add = [](bool is_named, std::string_view row, char sign) {
    return fmt::format(
        "INSERT INTO counters VALUES ({0}, {2}({1}.number + ({1}.digest & 0xffffffff)))"
        " ON CONFLICT (name) DO UPDATE SET value = value + excluded.value;",
        is_named ? fmt::format("'checksum of ' || {}.log", row) : "'checksum'", row, sign);
  };
  std::string sql;
  for (const bool is_named : {false, true}) {
    sql += fmt::format(
        "CREATE TRIGGER {0}_inserted AFTER INSERT ON {0} BEGIN {1} END;"
        "CREATE TRIGGER {0}_deleted AFTER DELETE ON {0} BEGIN {2} END;"
        "CREATE TRIGGER {0}_updated AFTER UPDATE ON {0} BEGIN {1} {2} END;",
        is_named ? "log_records" : "records", add(is_named, "NEW", '+'), add(is_named, "OLD", '-'));
  }
  return sql;
}

}  // namespace

Result<void> Database::check_structure() {
  Statement problems = connection_.prepare("PRAGMA integrity_check(1)");
  const std::string problem = problems.step() ? problems.text(0) : std::string();
  if (auto done = problems.run(); !done || problem == "ok") return done;
  return make_error(Errc::kCorrupt, fmt::format("{} is damaged: {}", path_.native(),
                                                problem.substr(problem.rfind('\n') + 1)));
}

Result<void> Database::check_checksums() {
  const auto differences = connection_.integer(fmt::format(
      "WITH actual AS MATERIALIZED ({}),"
      " stored AS (SELECT name, value FROM counters WHERE name GLOB 'checksum*' AND value != 0)"
      " SELECT (SELECT count(*) FROM (SELECT * FROM actual EXCEPT SELECT * FROM stored))"
      " + (SELECT count(*) FROM (SELECT * FROM stored EXCEPT SELECT * FROM actual))",
      kSelectChecksums));
  if (!differences) return std::unexpected(differences.error());
  if (*differences == 0) return {};
  return make_error(Errc::kCorrupt,
                    fmt::format("{} is damaged: records are missing or changed", path_.native()));
}

Result<void> Database::check_digests() {
  Statement rows = connection_.prepare("SELECT log, number, digest, record FROM log_records");
  while (rows.step()) {
    if (rows.integer(2) == record_digest(rows.view(3)) || wire::is_aside(rows.text(0))) continue;
    return make_error(Errc::kCorrupt,
                      fmt::format("{} is damaged: record {} of the log '{}' has changed",
                                  path_.native(), rows.integer(1), rows.text(0)));
  }
  return rows.finish();
}

Result<CommitCounts> Database::verify() {
  if (auto sound = check_structure(); !sound) return std::unexpected(sound.error());
  CommitCounts counts;
  Statement rows = connection_.prepare("SELECT name, value FROM counters");
  while (rows.step()) {
    const std::string name = rows.text(0);
    if (name == "history") counts.current.history = rows.integer(1);
    if (name == "first commit") counts.current.first_at.ns = rows.integer(1);
    if (!name.starts_with(kCommitsPrefix)) continue;
    std::int64_t history = 0;
    std::from_chars(name.data() + kCommitsPrefix.size(), name.data() + name.size(), history);
    counts.by_history[history] = rows.integer(1);
  }
  if (auto done = rows.finish(); !done) return std::unexpected(done.error());
  if (counts.current.history == 0 && counts.by_history.empty()) return counts;
  if (auto sound = check_checksums(); !sound) return std::unexpected(sound.error());
  counts.current.commits = counts.by_history[counts.current.history];
  return counts;
}

Result<void> Database::store_history(const CommitMark& mark) {
  const auto triggers =
      connection_.integer("SELECT count(*) FROM sqlite_schema WHERE type = 'trigger'");
  if (!triggers) return std::unexpected(triggers.error());
  if (*triggers == 0) {
    // History zero stands for the records that an earlier release has written.
    const auto added = execute(fmt::format(
        "{} INSERT OR REPLACE INTO counters {};"
        "INSERT OR REPLACE INTO counters SELECT '{}0', 0 WHERE EXISTS (SELECT 1 FROM records)",
        checksum_triggers(), kSelectChecksums, kCommitsPrefix));
    if (!added) return added;
  }
  return execute(
      fmt::format("INSERT OR REPLACE INTO counters VALUES ('history', {0}), ('first commit', {1}),"
                  " ('{2}{0}', {3})",
                  mark.history, mark.first_at.ns, kCommitsPrefix, mark.commits));
}

Result<void> Database::store_commits(const CommitMark& mark) {
  return run_cached(
      store_commits_, "UPDATE counters SET value = ?1 WHERE name = ?2", [&mark](Statement& row) {
        row.bind(mark.commits).bind(fmt::format("{}{}", kCommitsPrefix, mark.history));
      });
}

}  // namespace cohort::store
