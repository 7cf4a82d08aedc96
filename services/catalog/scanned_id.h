/// Compares the IDs that people scan or type (docs/guide/recalls.md#how-ids-are-compared).
#pragma once

#include <string>
#include <string_view>

namespace cohort::services::catalog {

/// Returns an ID as it should be stored: without surrounding spaces and control characters, and
/// without a scanner's symbology identifier, such as "]C0".
std::string_view trim_id(std::string_view text);

/// Returns the form in which IDs are compared: trimmed, without any spaces, and in upper case.
std::string normalize_id(std::string_view text);

/// Returns a key that an ID shares with its likely misspellings. It ignores punctuation and leading
/// zeros, and treats O and 0, I, L and 1, and Y and Z as the same. Archives store hashes of it.
std::string similarity_key(std::string_view text);

}  // namespace cohort::services::catalog
