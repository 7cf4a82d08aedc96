#include "services/clients/authorization/session_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>

namespace cohort::services::operators {

namespace {

std::unexpected<Error> failed(const std::filesystem::path& path, int code) {
  return make_error(Errc::kIo, fmt::format("{}: {}", path.string(), std::strerror(code)));
}

}  // namespace

std::filesystem::path session_path(const std::string& plant) {
  const auto value = [](const char* name) {
    const char* const found = std::getenv(name);
    return std::string(found == nullptr ? "" : found);
  };
  if (const std::string file = value("COHORT_SESSION"); !file.empty()) return file;
  const std::string runtime = value("XDG_RUNTIME_DIR");
  const std::filesystem::path folder = runtime.empty()
                                           ? std::filesystem::path(value("HOME")) / ".config"
                                           : std::filesystem::path(runtime);
  return folder / "cohort" / (plant + ".session");
}

Result<void> keep_session(const std::filesystem::path& path, ByteView secret) {
  const std::string line = to_hex(secret) + "\n";
  std::error_code code;
  if (path.has_parent_path()) std::filesystem::create_directories(path.parent_path(), code);
  if (code) return failed(path, code.value());
  const std::filesystem::path next = path.string() + ".new";
  std::filesystem::remove(next, code);
  const int file = open(next.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (file < 0) return failed(next, errno);
  const auto written = write(file, line.data(), line.size());
  const int problem = written == static_cast<ssize_t>(line.size()) ? 0 : errno;
  close(file);
  if (problem != 0) return failed(next, problem);
  std::filesystem::rename(next, path, code);
  if (code) return failed(path, code.value());
  return {};
}

Result<Seal> read_session(const std::filesystem::path& path) {
  struct stat about{};
  if (stat(path.c_str(), &about) != 0) return failed(path, errno);
  if ((about.st_mode & (S_IRWXG | S_IRWXO)) != 0) {
    return make_error(
        Errc::kRefused,
        fmt::format("{} is readable by other users; delete it and log in again", path.string()));
  }
  std::ifstream file(path);
  std::string line;
  std::getline(file, line);
  const auto secret = from_hex(line);
  if (!secret || secret->size() != Seal::kKeyBytes) {
    return make_error(Errc::kMalformed,
                      fmt::format("{} is not a valid session file; log in again", path.string()));
  }
  return Seal(*secret);
}

}  // namespace cohort::services::operators
