#include "stations/config/profile_file.h"

#include <fmt/format.h>

#include <string>

#include "platform/base/editions.h"
#include "platform/config/files.h"
#include "platform/config/reader.h"
#include "stations/config/profile_keywords.h"
#include "stations/config/profile_reader.h"
#include "stations/model/limits.h"
#include "stations/station_words.h"

namespace cohort::stations {
namespace {

using Lines = std::map<std::string, std::uint32_t, std::less<>>;

void record_lines(const toml::node& node, const std::string& key, Lines& lines) {
  if (!key.empty()) lines.emplace(key, node.source().begin.line);
  if (const toml::table* const table = node.as_table()) {
    for (const auto& [name, inner] : *table) {
      const std::string full =
          key.empty() ? std::string(name.str()) : key + "." + std::string(name.str());
      lines.emplace(full, name.source().begin.line);
      record_lines(inner, full, lines);
    }
  }
  const toml::array* const array = node.as_array();
  if (array == nullptr || !array->is_array_of_tables()) return;
  for (std::size_t i = 0; i < array->size(); ++i) {
    record_lines((*array)[i], fmt::format("{}[{}]", key, i + 1), lines);
  }
}

}  // namespace

std::uint32_t ProfileFile::line_of(std::string_view key) const {
  for (const ProfileKeyAlias& alias : kProfileKeyAliases) {
    const std::string standard = fmt::format("{}.{}", alias.table, alias.key);
    const std::string released = fmt::format("{}.{}", alias.table, alias.released_key);
    if (key != standard && key != released) continue;
    const auto other = lines.find(key == standard ? released : standard);
    if (other != lines.end()) return other->second;
  }
  for (;;) {
    if (const auto found = lines.find(key); found != lines.end()) return found->second;
    const std::size_t end = key.find_last_of(".[");
    if (end == std::string_view::npos) return 1;
    key = key.substr(0, end);
  }
}

Result<ProfileFile> parse_profile_file(std::string_view text, const std::filesystem::path& path) {
  const toml::parse_result parsed = config::parse_toml(text, path.native());
  if (!parsed) {
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("{}:{}: {}; allowed: TOML 1.0", path.native(),
                    parsed.error().source().begin.line, parsed.error().description()));
  }
  config::Faults faults(path.native());
  ProfileFile file;
  file.path = path;
  file.text = text;
  file.profile =
      ProfileReader(config::TableReader(parsed.table(), "", faults), path.filename().string())
          .read();
  if (!faults.empty()) return make_error(Errc::kInvalidArgument, faults.text());
  file.profile.name = path.stem().string();
  record_lines(parsed.table(), "", file.lines);
  return file;
}

Result<ProfileFile> read_profile_file(const std::filesystem::path& path) {
  const auto text =
      config::read_text_file(path, {.max_bytes = limits::kProfileBytes, .allow_empty = true});
  if (!text) return std::unexpected(text.error());
  return parse_profile_file(*text, path);
}

void apply_edition_defaults(std::uint16_t edition, ProfileFile& file) {
  if (strict::kHoldUnverified.is_in(edition) && !file.lines.contains("job.hold_unverified")) {
    file.profile.job.hold_unverified = true;
  }
  file.profile.job.needs_known_port = strict::kKnownCarriers.is_in(edition);
}

Result<std::uint16_t> readings_port_of(const config::Station& station) {
  std::uint16_t offset = kDataPortOffset;
  if (!station.profile.empty()) {
    const auto file = read_profile_file(station.profile);
    if (!file) return std::unexpected(file.error());
    if (file->profile.link.readings_port != 0) offset = file->profile.link.readings_port;
  }
  return static_cast<std::uint16_t>(station.port + offset);
}

}  // namespace cohort::stations
