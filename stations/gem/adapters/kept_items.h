/// What a host has set in equipment, on disk: items by their names.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "platform/base/result.h"
#include "platform/sqlite/connection.h"
#include "stations/gem/adapters/commit_queue.h"
#include "stations/secs/item.h"

namespace cohort::gem {

/// The database is open only during a read or a transaction, because changes are rare and an idle
/// SQLite connection takes more memory than the rest of a simulated tool.
class KeptItems final : public Committable {
 public:
  explicit KeptItems(std::filesystem::path file) : file_(std::move(file)) {}

  /// Reads all committed items. Creates the file and its folder if they are missing.
  /// Errors: kIo, kCorrupt (names the file).
  Result<std::map<std::string, secs::Item>> read() const;
  /// Sets or deletes an item as part of the next commit. Errors: kIo.
  Result<void> keep(const std::string& name, const std::optional<secs::Item>& value);
  Result<void> commit() override;

 private:
  std::unexpected<Error> failure(Errc code, const std::string& doing, const Error& cause) const;

  std::filesystem::path file_;
  std::optional<sqlite::Connection> transaction_;
};

}  // namespace cohort::gem
