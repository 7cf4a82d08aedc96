/// Writes output files atomically, so that a failed or interrupted command leaves the existing file
/// intact. All functions block.
///
/// Private to Cohort's own programs.
#pragma once

#include <filesystem>
#include <memory>
#include <ostream>
#include <vector>

#include "platform/base/result.h"

namespace cohort::config {

/// A temporary file in the target's folder that replaces the target on commit(), and is discarded
/// otherwise. Symbolic links are followed, and an existing target keeps its permissions. Devices
/// and pipes, including /dev/stdout, cannot be replaced and are written directly.
class OutputFile {
 public:
  /// Errors: kIo if the target is a folder or is read-only, or its folder is missing or read-only.
  static Result<OutputFile> create(const std::filesystem::path& path);

  OutputFile(OutputFile&&) noexcept;
  OutputFile& operator=(OutputFile&&) noexcept;
  ~OutputFile();

  /// Returns the binary stream to write to. The reference remains valid if this object is moved.
  std::ostream& stream();

  /// Syncs the data to disk and renames the file. Call at most once. Pass std::ios::noreplace to
  /// protect an existing target. Errors: kIo if this or any earlier write failed.
  Result<void> commit(std::ios::openmode mode = std::ios::trunc);

 private:
  struct State;
  explicit OutputFile(std::unique_ptr<State> state);

  std::unique_ptr<State> state_;
};

/// Checks that `output` is not the same file as any of `inputs`, under any name or link.
/// Errors: kInvalidArgument.
Result<void> check_not_an_input(const std::filesystem::path& output,
                                const std::vector<std::filesystem::path>& inputs);

}  // namespace cohort::config
