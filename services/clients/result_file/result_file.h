/// Reads the values of a track-out from a metrology tool's result table
/// (docs/formats/tables.md).
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sensors/import/layout.h"
#include "services/clients/scheduling/replies/api.h"

namespace cohort::services::results {

/// The options that describe a result file, and the keys of its saved layout.
std::span<const sensors::LayoutOption> result_layout_options();

struct FileResults {
  struct Entry {
    std::string quantity;
    std::int64_t slot = 0;            ///< Zero if the file does not name its wafers.
    std::vector<std::string> values;  ///< One per site.
  };
  std::vector<Entry> entries;
  std::vector<std::string> remarks;  ///< Which columns were read, and which rows were left out.

  /// Returns the items of dispatch::TrackOut::values.
  std::vector<std::string> items() const;
};

/// Reads the values that the lot's current step needs.
/// Errors: kInvalidArgument, with the cell's location; those of the table reader.
Result<FileResults> read_result_file(const table::TableFile& file, const sensors::Layout& layout,
                                     const services::scheduling::LotDetail& lot);

}  // namespace cohort::services::results
