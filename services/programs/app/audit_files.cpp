#include "services/programs/app/audit_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <fstream>
#include <vector>

namespace cohort::services::app {

namespace {

namespace fs = std::filesystem;

std::unexpected<Error> failed(const fs::path& path, const std::string& why) {
  return make_error(Errc::kIo, fmt::format("{}: {}", path.string(), why));
}

std::uint64_t number_of(const operators::Record& record) {
  return static_cast<std::uint64_t>(record.fields.integer("number"));
}

constexpr std::size_t kAuditPageBytes = std::size_t{256} * 1024;

struct AuditFile {
  fs::path path;
  fs::file_time_type written;
  std::uint64_t first = 0;  ///< Number of its first record, according to its name.
};

/// Lists the files, the one that was written last first.
std::vector<AuditFile> list_audit_files(const fs::path& folder) {
  constexpr std::string_view kPrefix = "audit-";
  std::vector<AuditFile> files;
  std::error_code code;  // The reader reports the records of an unreadable folder as missing.
  for (const fs::directory_entry& entry : fs::directory_iterator(folder, code)) {
    const std::string name = entry.path().filename();
    if (!name.starts_with(kPrefix) || !name.ends_with(".jsonl")) continue;
    AuditFile& file = files.emplace_back(entry.path(), entry.last_write_time(code));
    std::from_chars(name.data() + kPrefix.size(), name.data() + name.size(), file.first);
  }
  std::ranges::sort(files, std::greater(),
                    [](const AuditFile& file) { return std::pair(file.written, file.first); });
  return files;
}

}  // namespace

operators::StoredLines AuditFiles::read(std::uint64_t from) {
  std::uint64_t superseded_from = UINT64_MAX;  // A newer file has the records from here on.
  for (const AuditFile& file : list_audit_files(folder_)) {
    if (file.first > from) superseded_from = std::min(superseded_from, file.first);
    if (file.first > from || from - file.first >= kRecordsPerFile) continue;
    if (cursor_.file != file.path || cursor_.number > from) cursor_ = {file.path, file.first};
    std::ifstream in(file.path, std::ios::binary);
    in.seekg(cursor_.offset);
    operators::StoredLines page{from};
    std::string line;
    while (page.lines.size() < kAuditPageBytes && cursor_.number < superseded_from &&
           std::getline(in, line) && !in.eof()) {
      cursor_.offset += std::ssize(line) + 1;
      if (cursor_.number++ < from) continue;
      page.lines.insert(page.lines.end(), line.begin(), line.end());
      page.lines.push_back('\n');
    }
    if (!page.lines.empty()) return page;
  }
  return superseded_from == UINT64_MAX ? operators::StoredLines() : read(superseded_from);
}

fs::path AuditFiles::new_file(std::uint64_t first) const {
  fs::path path = folder_ / fmt::format("audit-{:010}.jsonl", first);
  for (int again = 2; fs::exists(path); ++again) {
    path = folder_ / fmt::format("audit-{:010}-{}.jsonl", first, again);
  }
  return path;
}

Result<void> AuditFiles::find_end() {
  std::error_code code;
  fs::create_directories(folder_, code);
  if (code) return failed(folder_, code.message());
  std::pair<fs::file_time_type, fs::path> newest{fs::file_time_type::min(), {}};
  for (const fs::directory_entry& entry : fs::directory_iterator(folder_, code)) {
    if (entry.path().extension() != ".jsonl") continue;
    newest = std::max(newest, {entry.last_write_time(), entry.path()});
  }
  if (code) return failed(folder_, code.message());
  found_ = true;
  file_ = newest.second;
  if (file_.empty()) return {};
  std::ifstream in(file_, std::ios::binary);
  operators::ChainCheck check;
  std::uintmax_t whole = 0;
  for (std::string line; std::getline(in, line) && !in.eof();) {
    if (!check.next(line)) break;  // the rest is kept, and a new file begins
    whole += line.size() + 1;
  }
  records_ = check.records();
  last_ = check.last();
  const std::uintmax_t size = fs::file_size(file_, code);
  if (code) return failed(file_, code.message());
  if (whole == size) return {};
  // A file that was cut off in the middle of a line, or changed, stays as it is for an inspection.
  file_.clear();
  return {};
}

Result<void> AuditFiles::keep(const operators::Trail& trail) {
  if (!found_) {
    if (auto found = find_end(); !found) return found;
  }
  if (trail.last() < last_) {  // another trail: all logs of the service are new
    last_ = 0;
    file_.clear();
  }
  if (trail.last() == last_) return {};
  std::ofstream out;
  for (const operators::Record& record : trail.records()) {
    const std::uint64_t number = number_of(record);
    if (number <= last_) continue;
    if (file_.empty() || records_ >= kRecordsPerFile) {
      out.close();
      file_ = new_file(number);
      records_ = 0;
    }
    if (!out.is_open()) out.open(file_, std::ios::binary | std::ios::app);
    out << operators::line_of(record) << '\n' << std::flush;
    if (!out) {
      found_ = false;  // what is there now is looked at again
      file_.clear();
      return failed(folder_, "write failed; check for a full disk");
    }
    last_ = number;
    ++records_;
  }
  return {};
}

}  // namespace cohort::services::app
