/// Collects errors, warnings and notes while a fab is read from tables, so that the user sees them
/// all at once.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// How a fab's tables were read.
struct InputReport {
  std::vector<std::string> notes;     ///< Lines that describe each table and its columns.
  std::vector<std::string> warnings;  ///< Ignored input and assumed values, with their locations.
  std::set<std::string, std::less<>> files;  ///< Names of the files that were read.
};

class InputLog {
 public:
  void error(std::string text) { errors_.add(std::move(text)); }
  /// Adds a warning about a file or column.
  void warn(std::string text) { report_.warnings.push_back(std::move(text)); }
  /// Adds a warning about a cell. Like errors, only the first 50 are listed; the rest are counted.
  void warn_about_cell(std::string text) { cell_warnings_.add(std::move(text)); }
  void note(std::string text) { report_.notes.push_back(std::move(text)); }
  void mark_read(std::string_view file) { report_.files.emplace(file); }

  bool has_errors() const { return !errors_.listed.empty(); }
  bool was_read(std::string_view file) const { return report_.files.contains(file); }

  /// Fills in `report`, unless it is null, and returns the validated fab.
  /// Errors: kInvalidArgument with one line per logged error; otherwise those of check().
  Result<Fab> finish(Fab fab, InputReport* report) const;

 private:
  struct CappedList {
    std::vector<std::string> listed;
    std::size_t omitted = 0;

    void add(std::string text);
    std::vector<std::string> lines() const;
  };

  CappedList errors_;
  CappedList cell_warnings_;
  InputReport report_;
};

}  // namespace cohort::services::simulation
