/// The files of an SMT2020 data set, and the selection that its options.def makes among them.
#pragma once

#include <deque>

#include "services/planning/simulation/tables/smt2020_table.h"

namespace cohort::services::simulation {

class SmtDataSet {
 public:
  /// Reads options.def, if present. Requires: `files` and `log` outlive the data set.
  SmtDataSet(const Files& files, InputLog& log);

  InputLog& log() const { return *log_; }
  bool has(std::string_view file) const { return files_->contains(file); }
  /// Returns the value of SIM_START, in milliseconds since 1970.
  std::optional<Ms> start() const { return start_; }

  enum class Need : std::uint8_t { kOptional, kRequired };
  /// Returns the files listed under `option`, or `standard` if the option is absent or its files
  /// are missing. Warns about each missing file.
  std::vector<std::string> select(std::string_view option, std::string_view standard,
                                  Need need = Need::kOptional) const;
  /// Selects the files with lot starts and initial WIP.
  std::vector<std::string> select_orders() const;

  /// Returns the rows of all named files. The rows stay valid for the lifetime of the data set.
  std::vector<SmtRow> read(const std::vector<std::string>& names, const SmtColumns& columns);

  /// Logs the files that have not been read.
  void report_unread_files() const;

 private:
  void read_option(std::string_view option, const table::Row& row);

  const Files* files_;
  InputLog* log_;
  std::optional<Ms> start_;
  /// File names by option, excluding those that are commented out.
  std::map<std::string, std::vector<std::string>, std::less<>> listed_;
  std::deque<SmtTable> tables_;
};

}  // namespace cohort::services::simulation
