/// The rows of a text file or a sheet, before any interpretation. Private.
#pragma once

#include <string>

#include "platform/base/result.h"
#include "sensors/table/cell.h"

namespace cohort::table {

class RowSource {
 public:
  virtual ~RowSource() = default;

  /// Reads the next row, which may be blank. Returns false at the end. Errors: as for
  /// Table::next().
  virtual Result<bool> next(Row& row) = 0;
  virtual void rewind() = 0;
  /// Describes the format of the rows read so far.
  virtual std::string format() const = 0;
};

}  // namespace cohort::table
