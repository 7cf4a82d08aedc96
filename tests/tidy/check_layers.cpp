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
     {"platform/net/", "platform/daemon/", "/adapters/", "/app/", "services/cli/",
      "console/bridge/", "deploy/driver/", "sensors/reconcile/", "sensors/store/", "sensors/table/",
      "sensors/runs/", "tests/"}},
    {"absl/", {"sensors/zone/", "sensors/import/"}},
    {"expat.h", {"sensors/table/"}},
    {"zip.h", {"sensors/table/", "tests/"}},
    {"openssl/", {"platform/net/", "/adapters/", "/app/", "services/gate/", "tests/"}},
    {"zlib.h", {"services/recorder/", "stations/message_log.cpp"}},
    {"zint.h", {"services/cli/traveler/"}},
    {"argon2.h", {"services/gate/"}},
    {"spdlog/",
     {"platform/log/", "platform/daemon/", "/adapters/", "/app/", "services/cli/",
      "deploy/driver/"}},
    {"curl/", {"/adapters/"}},
    {"mosquitto.h", {"/adapters/", "tests/"}},
    {"pqxx/", {"/adapters/"}},
    {"re2/", {"services/gateways/history/"}},
    {"modbus.h", {"sensors/app/", "tests/"}},
    {"sqlite3.h", {"/sqlite/", "tests/"}},
    {"CLI/",
     {"platform/config/", "platform/daemon/", "/app/", "services/cli/", "deploy/driver/",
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
         file.find("/app/") != std::string_view::npos || file.starts_with("services/cli/");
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

/// Shared libraries under services/. Every other folder there counts as a service.
constexpr std::string_view kServiceLibraries[] = {"services/app/",
                                                  "services/catalog/",
                                                  "services/commands/",
                                                  "services/dispatch/",
                                                  "services/dispatch_rules/",
                                                  "services/gate/",
                                                  "services/gateways/config/",
                                                  "services/gateways/secrets/",
                                                  "services/member/",
                                                  "services/planning/",
                                                  "services/playback/",
                                                  "services/restart/",
                                                  "services/simulation/",
                                                  "services/plant_sheets/",
                                                  "services/transport/blocks/",
                                                  "services/html/",
                                                  "services/shift/"};

/// Returns the folder of the service that owns `header`, or an empty string if none does.
std::string service_folder_of(const std::string& header) {
  constexpr std::string_view kRoot = "services/";
  if (!header.starts_with(kRoot) || is_in(header, kServiceLibraries)) return {};
  return header.substr(0, header.find('/', kRoot.size()) + 1);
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
  if (file.starts_with("tests/") || file.starts_with("services/app/")) return {};
  Findings findings;
  for (const Include& include : includes_of(text)) {
    const std::string service = service_folder_of(include.path);
    if (service.empty() || file.starts_with(service) || include.path.ends_with("/api.h")) continue;
    findings.push_back(
        {file, include.line,
         "\"" + include.path + "\" is internal to " + service + "; include the service's api.h"});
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
