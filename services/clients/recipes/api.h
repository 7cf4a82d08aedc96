/// Client API for computing recipe body digests and for storing and reading approved bodies. The
/// scheduling service's members store the bodies (docs/rules/process.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/plant_book/types/body_facts.h"

namespace cohort::services::recipes {

/// The group that stores approved bodies.
inline constexpr const char* kStorageGroup = "scheduling";

/// Entry for recipe body requests:
/// - {sha256} -> {body} reads a body from a member that has it.
/// - {keep: body} -> {ok, error} stores an approved body on every member.
inline constexpr std::uint8_t kBodyEntry = 19;

/// Computes the format, size and digest of a body from stations::Equipment. Errors: kMalformed,
/// kLimit.
Result<dispatch::BodyFacts> facts_of(std::string_view body);

/// Fetches the approved body with this digest. Errors: kNoReplyPossible (no member has it),
/// kUnknownGroup, and those of call().
task::Task<Result<std::string>> read_body(client::Process& process, std::string sha256);

/// Stores a recipe body durably on every member of the scheduling service. Idempotent.
/// Errors: kRefused with the member's reason, and any error from call().
task::Task<Result<void>> keep_body(client::Process& process, std::string body);

}  // namespace cohort::services::recipes
