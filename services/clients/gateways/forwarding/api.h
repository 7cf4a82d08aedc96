/// Hands the plant's readings on to other systems (docs/guide/forwarding.md).
#pragma once

#include <cstdint>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/operators/question.h"

namespace cohort::services::gateways {

inline constexpr const char* kForwardingGroup = "history-forwarding";

/// A durable update, of members only: {rows: what one member knows of its sinks, known: {sink}..}.
inline constexpr std::uint8_t kForwardingReportEntry = 16;
/// {} -> {site (that forwards; absent: none does), sinks: {sink, to, place, state: "starting" |
/// "working" | "failing", since_ns, fault, has_all, newest_ns, delivered, refused, losses}..}
inline constexpr std::uint8_t kForwardingReadEntry = 17;

/// News: a system that readings are handed on to has taken none for a while, or takes them again:
/// {sink, reason (where not)}
inline constexpr const char* kSinkLost = "history.sink-lost";
inline constexpr const char* kSinkBack = "history.sink-back";

/// Errors: kUnknownGroup (the service does not run), those of call().
inline task::Task<Result<client::Message>> ask_forwarding(client::Process& process) {
  return operators::read_service(process, kForwardingGroup, kForwardingReadEntry, {});
}

}  // namespace cohort::services::gateways
