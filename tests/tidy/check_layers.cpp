#include <array>
#include <sstream>

#include "tidy/checks.h"

namespace cohort::tidy {
namespace {

struct Include {
  std::size_t line = 0;
  std::string path;
  bool quoted = false;
};

std::vector<Include> includes_of(std::string_view text) {
  std::vector<Include> includes;
  std::size_t number = 0;
  for (const std::string_view line : lines_of(text)) {
    ++number;
    if (!line.starts_with("#include")) continue;
    const std::size_t open = line.find_first_of("\"<");
    if (open == std::string_view::npos) continue;
    const bool quoted = line[open] == '"';
    const std::size_t close = line.find(quoted ? '"' : '>', open + 1);
    if (close == std::string_view::npos) continue;
    includes.push_back({number, std::string(line.substr(open + 1, close - open - 1)), quoted});
  }
  return includes;
}

/// Where another library may be used: in the folders named, each anywhere in a file's path.
struct Library {
  std::string_view header;                   ///< the include starts with this
  std::array<std::string_view, 12> folders;  ///< empty ones are ignored
};

constexpr Library kLibraries[] = {
    {"boost/",
     {"platform/net/", "platform/daemon/", "/adapters/", "/app/", "services/programs/cli/",
      "console/bridge/", "deploy/driver/", "sensors/reconcile/", "sensors/store/", "sensors/table/",
      "sensors/runs/", "tests/"}},
    {"absl/", {"sensors/zone/", "sensors/import/"}},
    {"expat.h", {"sensors/table/"}},
    {"unicode/", {"services/planning/plant_sheets/romanize.cpp"}},
    {"zip.h", {"sensors/table/", "tests/"}},
    {"openssl/",
     {"platform/net/", "/adapters/", "/app/", "services/clients/authorization/", "tests/"}},
    {"zlib.h", {"services/running/recorder/", "stations/message_log.cpp"}},
    {"zint.h", {"services/clients/traveler/"}},
    {"argon2.h", {"services/clients/authorization/"}},
    {"spdlog/",
     {"platform/log/", "platform/daemon/", "/adapters/", "/app/", "services/programs/cli/",
      "deploy/driver/"}},
    {"curl/", {"/adapters/"}},
    {"mosquitto.h", {"/adapters/", "tests/"}},
    {"pqxx/", {"/adapters/"}},
    {"re2/", {"services/running/gateways/history/"}},
    {"modbus.h", {"sensors/app/", "tests/"}},
    {"sqlite3.h", {"/sqlite/", "tests/"}},
    {"CLI/",
     {"platform/config/", "platform/daemon/", "/app/", "services/programs/cli/", "deploy/driver/",
      "platform/sim/", "platform/client/adapters/", "tests/"}},
    {"toml++/", {"platform/config/", "tests/"}},
    {"Q", {"console/", "tests/"}},
};

/// Folders whose code must do the same thing at every run, and what would break that.
constexpr std::string_view kDeterministic[] = {
    "platform/base/",   "platform/wire/",  "platform/core/", "platform/task/",
    "platform/client/", "platform/tools/", "services/",      "stations/"};
constexpr std::string_view kUnpredictable[] = {
    "thread", "mutex", "condition_variable", "future", "random", "unordered_map", "unordered_set"};
/// Beyond that, the core, base and wire do no input or output.
constexpr std::string_view kPure[] = {"platform/base/", "platform/wire/", "platform/core/"};
constexpr std::string_view kOutside[] = {"iostream", "fstream",  "filesystem", "fmt/",
                                         "unistd.h", "sys/",     "ctime",      "time.h",
                                         "cstdlib",  "coroutine"};

/// Examples are folders that can be copied out of the tree: their own headers stand beside them.
constexpr std::string_view kCopied = "examples";

bool in_program(std::string_view file) {
  return file.find("/adapters/") != std::string_view::npos ||
         file.find("/app/") != std::string_view::npos || file.starts_with("services/programs/cli/");
}

template <typename Folders>
bool is_in(std::string_view file, const Folders& folders) {
  for (const std::string_view folder : folders) {
    if (!folder.empty() && file.find(folder) != std::string_view::npos) return true;
  }
  return false;
}

template <typename Names>
bool names(std::string_view header, const Names& list) {
  for (const std::string_view name : list) {
    if (header == name || (name.ends_with('/') && header.starts_with(name))) return true;
  }
  return false;
}

/// The parts of services/. Each may include only those before it.
constexpr std::string_view kServiceParts[] = {"services/catalog/", "services/plant_book/",
                                              "services/clients/", "services/planning/",
                                              "services/running/", "services/programs/"};

/// Shared libraries under clients/ and running/. Every other folder there belongs to a service.
constexpr std::string_view kServiceLibraries[] = {
    "clients/authorization/",    "clients/commands/",        "clients/html/",
    "clients/operators/",        "clients/playback/",        "clients/shift/",
    "clients/transport/blocks/", "running/gateways/config/", "running/gateways/secrets/",
    "clients/operate/",          "clients/result_file/",     "clients/traveler/",
    "running/member/",           "running/restart/"};

/// Returns the index of the part that contains `path`, or the number of parts if none does.
std::size_t service_part_of(std::string_view path) {
  std::size_t part = 0;
  while (part < std::size(kServiceParts) && !path.starts_with(kServiceParts[part])) ++part;
  return part;
}

/// Returns the name of the folder under clients/ or running/ that contains `path`, if any.
std::string service_of(const std::string& path) {
  for (const std::string_view part : {"services/clients/", "services/running/"}) {
    if (!path.starts_with(part)) continue;
    return path.substr(part.size(), path.find('/', part.size()) - part.size());
  }
  return {};
}

/// Returns why `file` may not include a header under services/, or an empty string if it may.
std::string object_to_service_header(const std::string& file, const std::string& header) {
  if (service_part_of(header) == std::size(kServiceParts)) return "is in no part of services/";
  if (service_part_of(header) > service_part_of(file)) {
    return "is in a later part of services/; see ARCHITECTURE.md";
  }
  const std::string service = service_of(header);
  const bool is_api = header.starts_with("services/clients/") && header.ends_with("/api.h");
  if (service.empty() || service == service_of(file) || is_api ||
      is_in(header, kServiceLibraries) || file.starts_with("services/programs/app/")) {
    return {};
  }
  return "is internal to " + service + "; include the service's api.h";
}

std::string object_to_foreign(const std::string& file, const std::string& header) {
  for (const Library& library : kLibraries) {
    const bool is_qt = library.header == "Q";
    const bool matches = is_qt ? header.size() > 1 && header[0] == 'Q' && header[1] != 'u'
                               : header.starts_with(library.header);
    if (matches && !is_in(file, library.folders)) {
      return "<" + header + "> is not allowed in this folder";
    }
  }
  if (is_in(file, kDeterministic) && !in_program(file) && names(header, kUnpredictable)) {
    return "<" + header + "> makes runs differ: same seed, same run";
  }
  // What ends a process, and what its main says of its memory: nothing that the core calls.
  const bool of_the_process =
      file == "platform/base/assert.cpp" || file == "platform/base/heap_trim.cpp";
  if (is_in(file, kPure) && !of_the_process && names(header, kOutside)) {
    return "<" + header + "> reaches outside: base, wire and core are pure";
  }
  return {};
}

}  // namespace

Layers Layers::parse(const std::string& file, std::string_view text, Findings& findings) {
  Layers layers;
  std::size_t number = 0;
  std::vector<std::pair<std::size_t, std::string>> named;
  for (const std::string_view line : lines_of(text)) {
    ++number;
    if (line.empty() || line.starts_with("#")) continue;
    const std::size_t first = line.find('|');
    const std::size_t second = first == std::string_view::npos ? first : line.find('|', first + 1);
    if (second == std::string_view::npos) {
      findings.push_back({file, number, "expected: layer | folder | layers it may use"});
      continue;
    }
    Layer layer;
    std::istringstream(std::string(line.substr(0, first))) >> layer.name;
    std::istringstream(std::string(line.substr(first + 1, second - first - 1))) >> layer.folder;
    if (!layer.folder.ends_with('/')) layer.folder += '/';
    std::istringstream uses{std::string(line.substr(second + 1))};
    for (std::string use; uses >> use;) {
      layer.uses.insert(use);
      named.emplace_back(number, use);
    }
    layers.layers_[layer.name] = layer;
  }
  for (const auto& [line, use] : named) {
    if (!layers.layers_.contains(use)) findings.push_back({file, line, "no layer '" + use + "'"});
  }
  return layers;
}

const Layer* Layers::of(std::string_view path) const {
  const Layer* best = nullptr;
  for (const auto& [name, layer] : layers_) {
    if (!path.starts_with(layer.folder)) continue;
    if (best == nullptr || layer.folder.size() > best->folder.size()) best = &layer;
  }
  return best;
}

Findings check_includes(const std::string& file, std::string_view text, const Layers& layers) {
  Findings findings;
  const Layer* own = layers.of(file);
  const bool is_test = file.starts_with("tests/");
  if (own == nullptr && !is_test) return {{file, 1, "in no folder of cmake/layers.txt"}};
  for (const Include& include : includes_of(text)) {
    if (!include.quoted) {
      const std::string why = object_to_foreign(file, include.path);
      if (!why.empty()) findings.push_back({file, include.line, why});
      continue;
    }
    if (is_test || include.path.ends_with(".moc")) continue;
    if (own->name == kCopied && include.path.find('/') == std::string::npos) continue;
    const Layer* other = layers.of(include.path);
    if (other == nullptr) {
      findings.push_back(
          {file, include.line,
           "\"" + include.path + "\" is not written from the root, or is in no layer"});
    } else if (other->name != own->name && !own->uses.contains(other->name)) {
      findings.push_back(
          {file, include.line,
           "layer " + own->name + " may not use " + other->name + " (\"" + include.path + "\")"});
    }
  }
  return findings;
}

Findings check_service_includes(const std::string& file, std::string_view text) {
  if (file.starts_with("tests/")) return {};
  Findings findings;
  for (const Include& include : includes_of(text)) {
    if (!include.path.starts_with("services/")) continue;
    const std::string why = object_to_service_header(file, include.path);
    if (!why.empty()) findings.push_back({file, include.line, "\"" + include.path + "\" " + why});
  }
  return findings;
}

Findings check_folders(const std::map<std::string, std::string>& tree) {
  const auto folder_of = [](std::string_view path) { return path.substr(0, path.rfind('/')); };
  std::map<std::pair<std::string_view, std::string_view>, Finding> uses;
  for (const auto& [file, text] : tree) {
    const bool is_source = file.ends_with(".h") || file.ends_with(".cpp");
    if (!is_source || file.starts_with("tests/")) continue;
    for (const Include& include : includes_of(text)) {
      const auto used = tree.find(include.path);
      if (!include.quoted || used == tree.end()) continue;
      const std::pair way{folder_of(file), folder_of(used->first)};
      uses.try_emplace(way, Finding{file, include.line, "\"" + include.path + "\""});
    }
  }
  Findings findings;
  for (auto& [way, use] : uses) {
    const auto back = uses.find({way.second, way.first});
    if (way.first == way.second || back == uses.end()) continue;
    use.what += " is in a folder that includes this one: " + back->second.file;
    findings.push_back(use);
  }
  return findings;
}

}  // namespace cohort::tidy
