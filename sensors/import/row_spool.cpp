#include "sensors/import/row_spool.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <bit>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>

namespace cohort::sensors {

namespace {

/// Number of leading fields that tend to grow in equal steps.
constexpr std::size_t kLinearFields = 3;

std::unexpected<Error> spool_error(int code) {
  return make_error(Errc::kIo,
                    fmt::format("cannot use a temporary file for the readings: {}; set TMPDIR to a "
                                "folder with room for about 20 bytes per reading",
                                std::generic_category().message(code)));
}

Result<int> create_unlinked_file() {
  std::error_code error;
  std::string path = std::filesystem::temp_directory_path(error) / "cohort-import-XXXXXX";
  if (error) return spool_error(error.value());
  const int file = ::mkostemp(path.data(), O_CLOEXEC);
  if (file < 0) return spool_error(errno);
  ::unlink(path.c_str());
  return file;
}

}  // namespace

Spool::~Spool() {
  if (file_ >= 0) ::close(file_);
}

std::size_t Spool::append(const std::string& bytes) {
  const std::size_t offset = size_;
  size_ += bytes.size();
  if (size_ <= max_memory_bytes_) {
    memory_ += bytes;
    return offset;
  }
  if (file_ < 0 && status_) {
    const Result<int> file = create_unlinked_file();
    if (!file) status_ = std::unexpected(file.error());
    file_ = file.value_or(-1);
  }
  for (std::string_view rest = bytes; status_ && !rest.empty();) {
    const ssize_t count = ::write(file_, rest.data(), rest.size());
    if (count < 0 && errno != EINTR) status_ = spool_error(errno);
    if (count > 0) rest.remove_prefix(static_cast<std::size_t>(count));
  }
  return offset;
}

Result<std::string> Spool::read(std::size_t offset, std::size_t size) const {
  if (!status_) return std::unexpected(status_.error());
  if (offset < memory_.size()) return memory_.substr(offset, size);
  std::string bytes(size, '\0');
  const ssize_t count =
      ::pread(file_, bytes.data(), size, static_cast<off_t>(offset - memory_.size()));
  if (count != std::ssize(bytes)) return spool_error(count < 0 ? errno : EIO);
  return bytes;
}

void RowSpool::Predictor::update(const Words& words) {
  expected = words;
  for (std::size_t i = 0; i < kLinearFields; ++i) expected[i] += words[i] - previous[i];
  previous = words;
}

void RowSpool::add(const SpooledRow& row) {
  const Reading& reading = row.reading;
  if (pending_.empty()) blocks_.push_back({reading.time, reading.time, reading.time});
  const auto word = [](auto field) { return std::bit_cast<std::uint64_t>(field); };
  const Words words{word(reading.time.ns),     word(row.line),
                    word(reading.plant_ms),    word(reading.value),
                    word(reading.value_error), word(reading.time_error_ns),
                    word(row.unit_ns),         static_cast<std::uint64_t>(reading.quality)};
  std::array<char, 1 + sizeof(Words)> bytes{};
  std::size_t size = 1;
  unsigned mask = 0;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] == predictor_.expected[i]) continue;
    mask |= 1U << i;
    std::memcpy(&bytes[size], &words[i], sizeof(words[i]));
    size += sizeof(words[i]);
  }
  bytes[0] = static_cast<char>(mask);
  pending_.append(bytes.data(), size);
  predictor_.update(words);
  Block& block = blocks_.back();
  block.min = std::min(block.min, reading.time);
  block.max = std::max(block.max, reading.time);
  if (++block.rows == kRowsPerBlock) flush();
}

void RowSpool::flush() {
  if (pending_.empty()) return;
  blocks_.back().offset = spool_->append(pending_);
  blocks_.back().size = pending_.size();
  std::string().swap(pending_);
  predictor_ = {};
}

Result<std::vector<SpooledRow>> RowSpool::read(std::size_t block) const {
  const Block& stored = blocks_[block];
  const Result<std::string> bytes =
      stored.size == 0 ? Result<std::string>(pending_) : spool_->read(stored.offset, stored.size);
  if (!bytes) return std::unexpected(bytes.error());
  std::vector<SpooledRow> rows(stored.rows);
  Predictor predictor;
  const char* next = bytes->data();
  for (SpooledRow& row : rows) {
    const unsigned mask = static_cast<unsigned char>(*next++);
    Words words = predictor.expected;
    for (std::size_t i = 0; i < words.size(); ++i) {
      if ((mask & (1U << i)) == 0) continue;
      std::memcpy(&words[i], next, sizeof(words[i]));
      next += sizeof(words[i]);
    }
    predictor.update(words);
    const auto integer = [&words](std::size_t i) { return std::bit_cast<std::int64_t>(words[i]); };
    row.reading = {{integer(0)},
                   integer(5),
                   integer(2),
                   std::bit_cast<double>(words[3]),
                   std::bit_cast<double>(words[4]),
                   static_cast<Quality>(words[7])};
    row.line = integer(1);
    row.unit_ns = integer(6);
  }
  return rows;
}

}  // namespace cohort::sensors
