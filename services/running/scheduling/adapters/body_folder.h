/// Stores a member's approved recipe bodies in a folder, one per file (docs/rules/process.md).
#pragma once

#include <filesystem>

#include "services/running/scheduling/storage/body_store.h"

namespace cohort::services::scheduling {

class BodyFolder final : public BodyStore {
 public:
  /// Creates the store. The folder is not created until the first recipe body is stored.
  explicit BodyFolder(std::filesystem::path folder) : folder_(std::move(folder)) {}

  Result<std::set<std::string>> all() const override;
  Result<std::string> read(const std::string& sha256) const override;
  Result<void> keep(const std::string& sha256, std::string_view body) override;
  Result<void> remove(const std::string& sha256) override;

 private:
  std::filesystem::path folder_;
};

}  // namespace cohort::services::scheduling
