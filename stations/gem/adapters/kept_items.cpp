#include "stations/gem/adapters/kept_items.h"

#include <utility>

namespace cohort::gem {

namespace {

constexpr const char* kBegin =
    "PRAGMA synchronous = FULL; BEGIN;"
    "CREATE TABLE IF NOT EXISTS items (name TEXT PRIMARY KEY, value BLOB NOT NULL) STRICT;";

}  // namespace

std::unexpected<Error> KeptItems::failure(Errc code, const std::string& doing,
                                          const Error& cause) const {
  return make_error(code, file_.string() + ": cannot " + doing + ": " + cause.text);
}

Result<std::map<std::string, secs::Item>> KeptItems::read() const {
  std::error_code ignored;
  std::filesystem::create_directories(file_.parent_path(), ignored);
  sqlite::Connection database;
  if (auto opened = database.open(file_, sqlite::Access::kCreate); !opened) {
    return failure(opened.error().code, "open", opened.error());
  }
  const auto tables = database.integer("SELECT count(*) FROM sqlite_master");
  if (!tables) return failure(tables.error().code, "read", tables.error());
  std::map<std::string, secs::Item> all;
  if (*tables == 0) {
    // Create the table now, so that a file that cannot be written is reported at start-up.
    Result<void> created = database.run(kBegin);
    if (created) created = database.run("COMMIT");
    if (!created) return failure(created.error().code, "create", created.error());
  }
  sqlite::Statement select = database.prepare("SELECT name, value FROM items");
  while (select.step()) {
    const std::string name = select.text(0);
    auto item = secs::decode(select.view(1));
    if (!item) {
      return make_error(Errc::kCorrupt,
                        file_.string() + ": '" + name + "' is corrupt: " + item.error().text);
    }
    all.emplace(name, std::move(*item));
  }
  if (auto done = select.finish(); !done) return failure(Errc::kCorrupt, "read", done.error());
  return all;
}

Result<void> KeptItems::keep(const std::string& name, const std::optional<secs::Item>& value) {
  if (!transaction_) {
    Result<void> begun = transaction_.emplace().open(file_, sqlite::Access::kCreate);
    if (begun) begun = transaction_->run(kBegin);
    if (!begun) return failure(Errc::kIo, "save '" + name + "'", begun.error());
  }
  sqlite::Statement change =
      transaction_->prepare(value ? "INSERT INTO items VALUES (?1, ?2) ON CONFLICT DO UPDATE SET "
                                    "value = ?2 WHERE value <> ?2"
                                  : "DELETE FROM items WHERE name = ?1");
  change.bind(name);
  if (value) change.bind(encode(*value));
  if (auto done = change.run(); !done) {
    return failure(Errc::kIo, "save '" + name + "'", done.error());
  }
  return {};
}

Result<void> KeptItems::commit() {
  if (!transaction_) return {};
  const Result<void> committed = transaction_->run("COMMIT");
  transaction_.reset();
  if (!committed) return failure(Errc::kIo, "save the host's settings", committed.error());
  return {};
}

}  // namespace cohort::gem
