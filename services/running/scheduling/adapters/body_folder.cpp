#include "services/running/scheduling/adapters/body_folder.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <iterator>
#include <system_error>

namespace cohort::services::scheduling {

namespace {

namespace fs = std::filesystem;

/// Suffix of a file that is still being written.
constexpr std::string_view kTempSuffix = ".new";

std::unexpected<Error> failed(const fs::path& path, int code) {
  return make_error(Errc::kIo, fmt::format("{}: {}", path.native(), std::strerror(code)));
}

/// Writes the bytes, then syncs and closes the file.
Result<void> write_and_close(int file, const fs::path& path, std::string_view bytes) {
  int problem = 0;
  while (problem == 0 && !bytes.empty()) {
    const ssize_t written = ::write(file, bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) problem = errno;
    if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  if (problem == 0 && ::fsync(file) != 0) problem = errno;
  ::close(file);
  return problem == 0 ? Result<void>() : failed(path, problem);
}

/// Syncs a directory, so that a new file name survives a crash.
Result<void> sync(const fs::path& folder) {
  const int opened = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (opened < 0) return failed(folder, errno);
  return write_and_close(opened, folder, {});
}

}  // namespace

Result<std::set<std::string>> BodyFolder::all() const {
  std::set<std::string> names;
  std::error_code code;
  if (!fs::exists(folder_, code)) return names;
  for (fs::directory_iterator file(folder_, code), end; !code && file != end;
       file.increment(code)) {
    const std::string name = file->path().filename();
    if (!name.ends_with(kTempSuffix)) names.insert(name);
  }
  if (code) return failed(folder_, code.value());
  return names;
}

Result<std::string> BodyFolder::read(const std::string& sha256) const {
  const fs::path path = folder_ / sha256;
  std::ifstream file(path, std::ios::binary);
  std::string body(std::istreambuf_iterator<char>(file), {});
  if (!file) return make_error(Errc::kIo, fmt::format("cannot read {}", path.native()));
  return body;
}

Result<void> BodyFolder::keep(const std::string& sha256, std::string_view body) {
  std::error_code code;
  fs::create_directories(folder_, code);
  if (code) return failed(folder_, code.value());
  const fs::path path = folder_ / sha256;
  const fs::path unfinished = path.native() + std::string(kTempSuffix);
  constexpr int kFileMode = 0640;
  const int file = ::open(unfinished.c_str(), O_CREAT | O_TRUNC | O_WRONLY | O_CLOEXEC, kFileMode);
  if (file < 0) return failed(unfinished, errno);
  if (auto written = write_and_close(file, unfinished, body); !written) return written;
  fs::rename(unfinished, path, code);
  return code ? failed(path, code.value()) : sync(folder_);
}

Result<void> BodyFolder::remove(const std::string& sha256) {
  std::error_code code;
  fs::remove(folder_ / sha256, code);
  return code ? failed(folder_ / sha256, code.value()) : Result<void>();
}

}  // namespace cohort::services::scheduling
