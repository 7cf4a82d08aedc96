#include "platform/config/files.h"

#include <fmt/format.h>

#include <array>
#include <cerrno>
#include <system_error>

#include "platform/config/file_error.h"
#include "platform/config/output_file.h"

namespace cohort::config {

namespace {

constexpr std::size_t kReadBlockBytes = 16384;

std::string describe_errno(int error) {
  switch (error) {
    case 0:
      return "input/output error";
    case ENOENT:
      return "no such file or folder; check the path";
    case EISDIR:
      return "it is a folder; specify a file";
    case ENOTDIR:
      return "part of the path is not a folder; check the path";
    case EACCES:
      return "permission denied; check the owner and permissions";
    case EEXIST:
      return "it already exists; choose another name";
    default:
      return std::generic_category().message(error);
  }
}

}  // namespace

std::unexpected<Error> file_error(const std::filesystem::path& path, std::string_view action,
                                  int error) {
  return make_error(Errc::kIo,
                    fmt::format("{}: cannot {}: {}", path.native(), action, describe_errno(error)));
}

Result<std::ifstream> open_input_file(const std::filesystem::path& path) {
  std::error_code ignored;  // Any error is reported when the file is opened below.
  if (std::filesystem::is_directory(path, ignored)) return file_error(path, "read", EISDIR);
  std::ifstream file(path, std::ios::binary);
  if (!file) return file_error(path, "read", errno);
  return file;
}

Result<std::string> read_text_file(const std::filesystem::path& path, TextFileOptions options) {
  auto file = open_input_file(path);
  if (!file) return std::unexpected(file.error());
  std::string text;
  std::array<char, kReadBlockBytes> buffer{};
  while (*file) {
    file->read(buffer.data(), std::ssize(buffer));
    if (file->bad()) return file_error(path, "read", errno);
    const std::string_view block(buffer.data(), static_cast<std::size_t>(file->gcount()));
    if (block.contains('\0')) {
      return make_error(
          Errc::kInvalidArgument,
          path.native() +
              ": the file is binary or UTF-16; check the path, or save the file as UTF-8");
    }
    text += block;
    if (text.size() > options.max_bytes) {
      return make_error(Errc::kLimit, fmt::format("{}: the file exceeds the limit of {} bytes",
                                                  path.native(), options.max_bytes));
    }
  }
  if (text.empty() && !options.allow_empty) {
    return make_error(Errc::kInvalidArgument,
                      path.native() + ": the file is empty; check the path");
  }
  return text;
}

Result<void> write_file(const std::filesystem::path& path, std::string_view content,
                        std::ios::openmode mode) {
  auto file = OutputFile::create(path);
  if (!file) return std::unexpected(file.error());
  if (!file->stream().write(content.data(), std::ssize(content)))
    return file_error(path, "write", errno);
  return file->commit(mode);
}

Result<void> create_folder(const std::filesystem::path& path) {
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (error) return file_error(path, "create the folder", error.value());
  return {};
}

}  // namespace cohort::config
