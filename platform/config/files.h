/// Opens files specified on the command line or in the plant file. Error messages include the path,
/// the cause and, where possible, a suggested fix. All functions block.
///
/// Private to Cohort's own programs.
#pragma once

#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>

#include "platform/base/result.h"

namespace cohort::config {

/// Default size limit for a file that is read into memory.
inline constexpr std::size_t kMaxTextFileBytes = std::size_t{256} << 20;

struct TextFileOptions {
  std::size_t max_bytes = kMaxTextFileBytes;
  bool allow_empty = false;
};

/// Opens a file or pipe for reading, in binary mode. Unlike std::ifstream, rejects a folder.
/// Errors: kIo.
Result<std::ifstream> open_input_file(const std::filesystem::path& path);

/// Reads a whole text file or pipe.
/// Errors: kIo; kLimit if it is too large; kInvalidArgument if it is empty or contains a NUL byte.
Result<std::string> read_text_file(const std::filesystem::path& path, TextFileOptions options = {});

/// Writes a file atomically (see OutputFile). Pass std::ios::noreplace to protect an existing file.
/// Errors: kIo.
Result<void> write_file(const std::filesystem::path& path, std::string_view content,
                        std::ios::openmode mode = std::ios::trunc);

/// Creates a folder and any missing parents. Does nothing if the folder exists.
/// Errors: kIo.
Result<void> create_folder(const std::filesystem::path& path);

}  // namespace cohort::config
