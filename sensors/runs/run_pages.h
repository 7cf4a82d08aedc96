/// Messages with which a member copies one hour's run records from another
/// (sensors/runs/README.md).
#pragma once

#include <vector>

#include "sensors/runs/run_record.h"

namespace cohort::sensors {

struct RunPage {
  static constexpr std::size_t kMaxRecords = 100;  ///< A shorter page is the last.
  /// Flag in a PageAnswer message, set if the hour has run records. Older releases never set it.
  static constexpr const char* kAvailableFlag = "has_runs";
  std::vector<Event> records;

  static void fields(auto& io, auto& x) {
    io.packed("rows", [&x](auto& rows) {
      rows.list(kMaxRecords, x.records, [](auto& row, auto& record) {
        row(record.from, record.to), row.set(record.kind, kRunRecord);
        row.text(kMaxRecordBytes, record.station, record.who, record.text);
      });
    });
  }
};

struct RunPageQuery {
  static constexpr std::uint8_t kEntry = 24;
  using Answer = RunPage;
  std::int64_t hour = 0;
  std::uint64_t offset = 0;  ///< Number of records already received.
  SliceRange slices = {};

  static void fields(auto& io, auto& x) {
    io("hour", x.hour), io("offset", x.offset), io.unless_default("slices", x.slices);
  }
};

/// Returns a page of the records that start in the given slices of the hour.
/// Errors: kInvalidArgument for an invalid hour; any error of the store.
Result<RunPage> execute(const StoreView& store, const RunPageQuery& query);

}  // namespace cohort::sensors
