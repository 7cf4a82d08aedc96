#include "services/running/recorder/chapter.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <span>

namespace cohort::services::recorder {

namespace {

void append_names(std::vector<std::string>& names, std::span<const wire::Message> rows,
                  std::string_view field) {
  for (const wire::Message& row : rows) {
    if (row.has(field)) names.push_back(row.text(field));
  }
}

}  // namespace

ChapterExtent extent_of(const Chapter& chapter) {
  ChapterExtent extent;
  FileCheck& check = extent.check;
  check.last = chapter.begins.last();
  check.first = extent.covers_from = check.last + 1;
  check.begins = check.ends = chapter.begins.digest();
  extent.oldest = extent.newest = chapter.begins.moment().at();
  for (const Bytes& bytes : chapter.entries) {
    const Result<Entry> entry = decode_entry(bytes);
    if (!entry || entry->number != check.last + 1) {
      ++check.holes;
      if (entry) extent.covers_from = std::min(extent.covers_from, entry->number);
      continue;
    }
    check.ends = digest_after(check.ends, bytes);
    if (++check.last == check.first) extent.oldest = entry->at;
    extent.newest = std::max(extent.newest, entry->at);
  }
  return extent;
}

std::string file_stem(const ChapterName& name) {
  return fmt::format("{:012}-{}", name.first, name.from.ns);
}

std::optional<ChapterName> parse_file_name(std::string_view file, std::string_view extension) {
  if (!file.ends_with(extension)) return std::nullopt;
  file.remove_suffix(extension.size());
  ChapterName name;
  const char* const end = file.data() + file.size();
  const auto first = std::from_chars(file.data(), end, name.first);
  if (first.ec != std::errc() || first.ptr == end) return std::nullopt;
  const auto from = std::from_chars(first.ptr + 1, end, name.from.ns);
  if (from.ec != std::errc() || file != file_stem(name)) return std::nullopt;
  return name;
}

Result<Entry> decode_entry(ByteView bytes) {
  const Result<wire::Message> message = wire::Message::decode(bytes);
  return message ? entry_of(*message) : std::unexpected(message.error());
}

std::uint64_t number_of(ByteView entry) {
  const Result<wire::Message> message = wire::Message::decode(entry);
  return message ? static_cast<std::uint64_t>(message->integer("number")) : 0;
}

std::vector<std::string> lots_in(const Entry& entry) {
  std::vector<std::string> lots;
  append_names(lots, {&entry.body, 1}, "lot");
  append_names(lots, entry.body.list_ref("lots"), "name");
  append_names(lots, entry.body.list_ref("changed"), "lot");
  return lots;
}

std::vector<std::string> stations_in(const Entry& entry) {
  std::vector<std::string> stations;
  append_names(stations, {&entry.body, 1}, "station");
  append_names(stations, entry.body.list_ref("changed"), "station");
  append_names(stations, entry.body.list_ref("changed_stations"), "station");
  append_names(stations, entry.body.list_ref("alarms"), "source");
  return stations;
}

}  // namespace cohort::services::recorder
