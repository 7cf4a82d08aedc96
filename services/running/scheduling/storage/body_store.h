/// Storage for one member's approved recipe bodies, keyed by SHA-256 (docs/rules/process.md).
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::services::scheduling {

/// All methods block on disk I/O. Errors: kIo.
class BodyStore {
 public:
  virtual ~BodyStore() = default;

  /// Returns the digests of all stored bodies.
  virtual Result<std::set<std::string>> all() const = 0;
  virtual Result<std::string> read(const std::string& sha256) const = 0;
  /// Stores a body and returns once it is durable.
  virtual Result<void> keep(const std::string& sha256, std::string_view body) = 0;
  virtual Result<void> remove(const std::string& sha256) = 0;
};

}  // namespace cohort::services::scheduling
