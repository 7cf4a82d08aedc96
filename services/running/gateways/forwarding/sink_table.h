/// What all members know of the sinks: how far each has come, so that any member can go on, and how
/// it is. Pure.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "sensors/forward/sink.h"

namespace cohort::services::gateways {

struct SinkRow {
  sensors::SinkReport report;
  WallTime since;        ///< of the present state
  bool is_lost = false;  ///< it has failed for so long that a posting said so
  bool operator==(const SinkRow&) const = default;
};

class SinkTable {
 public:
  static constexpr std::size_t kSinks = 16;
  static constexpr std::size_t kWords = 512;  ///< of a fault
  static constexpr Duration kTolerance = seconds(15);

  /// The new row after this report. A posting says if a sink fails for longer than kTolerance, and
  /// once it works again.
  SinkRow next(const std::string& sink, sensors::SinkReport report, WallTime now) const;

  /// Rows of sinks that are not `known`, the plant file's, go.
  void put(const std::string& sink, SinkRow row, const std::set<std::string>& known);
  /// Null: it is unknown.
  const SinkRow* row(const std::string& sink) const;

  Bytes encode() const;
  /// Errors: kMalformed; then the table is as it was.
  Result<void> decode(ByteView bytes);

  bool operator==(const SinkTable&) const = default;

 private:
  std::map<std::string, SinkRow> rows_;
};

}  // namespace cohort::services::gateways
