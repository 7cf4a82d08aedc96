/// Tracks how a command uses each column of a table, so that none is ignored silently.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sensors/table/table.h"

namespace cohort::table {

/// How one or more tables were read. Commands print it on standard error.
struct ReadReport {
  std::vector<std::string> lines;     ///< One line per table, then indented lines for its columns.
  std::vector<std::string> warnings;  ///< Warnings with their locations; errors under --strict.
  /// The rows and columns that `lines` marks as not used, as separate messages for JSON output.
  std::vector<std::string> omissions = {};

  void append(const ReadReport& other);
};

class ColumnUsage {
 public:
  /// Records that a column is read as `meaning`, such as "process time", in `unit`.
  void use(std::size_t column, std::string meaning, std::string unit = {});
  /// Records that a column is known not to matter, which suppresses its warning.
  void ignore(std::size_t column, std::string reason);
  /// Records that an unused column looks important, whatever it contains.
  void warn(std::size_t column, std::string advice);

  /// Lists every column of `table`. Warns about the columns passed to warn(), unrecorded columns
  /// that contain mostly numbers, and used columns whose decimal mark was assumed.
  ReadReport report(const Table& table) const;

 private:
  enum class Kind : std::uint8_t { kUsed, kIgnored, kSuspicious };
  struct Entry {
    Kind kind = Kind::kIgnored;
    std::string text;
    std::string unit = {};
  };
  Entry entry(std::size_t index, const InputColumn& column) const;

  std::map<std::size_t, Entry> entries_;
};

}  // namespace cohort::table
