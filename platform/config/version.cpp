#include "platform/config/version.h"

#include <fmt/format.h>
#include <link.h>

#include <cstring>
#include <span>

namespace cohort::config {

namespace {

constexpr std::string_view kPreset = COHORT_PRESET;
constexpr std::size_t kBytesShown = 8;
constexpr std::size_t kAlign = 4;

constexpr std::size_t aligned(std::size_t bytes) {
  return (bytes + kAlign - 1) / kAlign * kAlign;
}

/// A segment of notes: header, name, description; the latter two padded.
std::string build_in(std::span<const std::uint8_t> notes) {
  while (notes.size() >= sizeof(ElfW(Nhdr))) {
    ElfW(Nhdr) head;
    std::memcpy(&head, notes.data(), sizeof head);
    const std::size_t name = sizeof head;
    const std::size_t description = name + aligned(head.n_namesz);
    const std::size_t next = description + aligned(head.n_descsz);
    if (next > notes.size()) return {};
    const bool is_build = head.n_type == NT_GNU_BUILD_ID && head.n_namesz == sizeof ELF_NOTE_GNU &&
                          std::memcmp(&notes[name], ELF_NOTE_GNU, sizeof ELF_NOTE_GNU) == 0;
    if (is_build) {
      std::string text;
      for (const std::uint8_t byte : notes.subspan(description, head.n_descsz).first(kBytesShown)) {
        text += fmt::format("{:02x}", byte);
      }
      return text;
    }
    notes = notes.subspan(next);
  }
  return {};
}

/// The first object that the loader names is the program itself.
int look_at_program(dl_phdr_info* object, std::size_t /*size*/, void* found) {
  for (const auto& segment : std::span(object->dlpi_phdr, object->dlpi_phnum)) {
    if (segment.p_type != PT_NOTE) continue;
    const auto* const begin =
        reinterpret_cast<const std::uint8_t*>(object->dlpi_addr + segment.p_vaddr);
    std::string build = build_in({begin, segment.p_memsz});
    if (!build.empty()) *static_cast<std::string*>(found) = std::move(build);
  }
  return 1;
}

}  // namespace

std::string version_text(std::string_view program) {
  std::string build;
  ::dl_iterate_phdr(look_at_program, &build);
  std::string text = fmt::format("{} {}", program, COHORT_VERSION);
  if (!kPreset.empty()) text += fmt::format(" ({})", kPreset);
  if (!build.empty()) text += ", build " + build;
  return text;
}

std::optional<std::string> quick_build_warning(std::size_t station_count) {
  if (kPreset != "quick" || station_count <= kMaxQuickBuildStations) return std::nullopt;
  return fmt::format(
      "this plant has {} stations, but the quick build is mostly unoptimized and meant for up to "
      "{}; install the packages, or run deploy/build plant cohort-plant and use build/release/bin",
      station_count, kMaxQuickBuildStations);
}

}  // namespace cohort::config
