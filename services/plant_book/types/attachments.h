/// Data that arrives with commands and is stored in the book, but has no effect on dispatching.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>

#include "platform/base/bytes.h"
#include "platform/base/feature_table.h"
#include "platform/base/result.h"

namespace cohort::services::dispatch {

/// Optional fields of a command's message.
inline constexpr const char* kRequestIdField = "request_id";
inline constexpr const char* kConnectionsField = "connections";
/// Field that is set in the reply if the command's request ID has already been recorded.
inline constexpr const char* kAlreadyDoneField = "already_done";

struct Attachments {
  static constexpr std::size_t kMaxRequestIds = 4'096;
  static constexpr std::size_t kMaxConnectionsBytes = 512 * 1024;

  /// IDs of the most recently accepted requests, oldest first.
  std::deque<std::int64_t> request_ids;
  Bytes connections;            ///< The encoded StationConnections of the last `plant apply`.
  std::int64_t applied_ns = 0;  ///< Wall-clock time of the last `plant apply`.
  bool operator==(const Attachments&) const = default;
};

/// Internal command: stores the stations' addresses from an applied plant file.
struct SetConnections {
  Bytes connections;
  std::int64_t applied_ns = 0;

  static constexpr Feature kFeature = feature::kAttachments;
  static void fields(auto& io, auto& x) { io("connections", x.connections), io.own(x.applied_ns); }
};

/// Internal command: records that a client's request was carried out.
struct RecordRequest {
  std::int64_t id = 0;

  static constexpr Feature kFeature = feature::kAttachments;
  static void fields(auto& io, auto& x) { io.own(x.id); }
};

struct Change;
Result<void> carry_out(Change& change, const SetConnections& command);
Result<void> carry_out(Change& change, const RecordRequest& command);

}  // namespace cohort::services::dispatch
