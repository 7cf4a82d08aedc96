#include "deploy/driver/station_audit.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <system_error>
#include <utility>

#include "stations/equipment.h"

namespace cohort::deploy {
namespace {

namespace fs = std::filesystem;

/// Of a lot: a step, or the move that leads to it.
struct Work {
  std::string lot;
  std::int64_t step = 0;
  std::int64_t pass = 0;  ///< how often the lot had been sent back
  bool is_move = false;
  std::string key = {};  ///< of a move within an area: it may take a carrier to another load port
  auto operator<=>(const Work&) const = default;
};
/// Which stations began it, once for each time.
using Begun = std::map<Work, std::vector<std::string>>;

/// One record of a station that began a job.
struct RecordedStart {
  std::string key;
  std::string station;
  std::string from;
  std::string to;
  std::vector<Work> works;
};

std::vector<Work> works_of(const nlohmann::json& job) {
  std::vector<Work> works;
  const nlohmann::json passes = job.value("passes", nlohmann::json::array());
  for (std::size_t i = 0; i < job.at("lots").size(); ++i) {
    const std::int64_t pass = i < passes.size() ? passes[i].get<std::int64_t>() : 0;
    const bool is_move = job.contains("from");
    const bool is_within_area = is_move && job.at("from") == job.value("to", "");
    works.push_back({job.at("lots")[i], job.at("step"), pass, is_move,
                     is_within_area ? job.value("key", "") : std::string()});
  }
  return works;
}

/// What people say was not done.
struct Undone {
  std::set<std::pair<std::string, std::string>> words;  ///< a lot, and the key of one of its orders
  std::set<std::string> lots;                           ///< all of the plant
};

Undone undone_of(std::span<const LotRecord> lots) {
  Undone undone;
  for (const LotRecord& lot : lots) {
    undone.lots.insert(lot.name);
    for (const std::string& key : lot.undone) undone.words.emplace(lot.name, key);
  }
  return undone;
}

/// A word counts once: a station that begins the same order again has done it twice. A transfer
/// controller remembers carriers, of which each has one lot.
void forgive(RecordedStart& start, Undone& undone) {
  std::erase_if(start.works, [&](const Work& work) {
    const bool is_carrier = !undone.lots.contains(work.lot);
    const auto word = std::ranges::find_if(undone.words, [&](const auto& each) {
      return each.second == start.key && (is_carrier || each.first == work.lot);
    });
    if (word == undone.words.end()) return false;
    undone.words.erase(word);
    return true;
  });
}

/// A withdrawn job ended before anything was touched: as if it had never been.
void take_line(const std::string& line, std::vector<RecordedStart>& starts) {
  const nlohmann::json record = nlohmann::json::parse(line);
  if (record.at("record") == "withdrawn") {
    const std::string key = record.at("key");
    std::erase_if(starts, [&key](const RecordedStart& start) { return start.key == key; });
  }
  if (record.at("record") != "started") return;
  const nlohmann::json& job = record.at("job");
  const std::string recipe = job.value("recipe", "");
  if (recipe == stations::kStoreCarriers || recipe == stations::kRetrieveCarriers) return;
  starts.push_back({job.value("key", ""), job.at("station"), job.value("from", ""),
                    job.value("to", ""), works_of(job)});
}

std::vector<RecordedStart> read_memory(const fs::path& path, std::vector<std::string>& objections) {
  std::vector<RecordedStart> starts;
  std::ifstream file(path);
  for (std::string line; std::getline(file, line) && !file.eof();) {
    try {  // an unfinished last line was never answered for: it has no end, and is left out
      take_line(line, starts);
    } catch (const nlohmann::json::exception& error) {
      objections.push_back(fmt::format("{}: {}", path.string(), error.what()));
    }
  }
  return starts;
}

/// A transfer controller does not know to which step a move leads, but a carrier that it has
/// brought away is not there any more.
void follow_carriers(std::vector<RecordedStart> transfers, std::vector<std::string>& objections) {
  // Sort by the order number at the end of the key, because each controller has its own clock.
  std::ranges::sort(transfers, {}, [](const RecordedStart& each) {
    const std::string_view number = std::string_view(each.key).substr(each.key.rfind('-') + 1);
    return std::pair(number.size(), number);
  });
  std::map<std::string, std::string> ways;  ///< of each carrier the last one
  for (const RecordedStart& transfer : transfers) {
    const std::string way = transfer.from + " to " + transfer.to;
    for (const Work& work : transfer.works) {
      const std::string before = std::exchange(ways[work.lot], way);
      if (before != way || transfer.from == transfer.to) continue;
      objections.push_back(fmt::format("carrier {} was transferred from {} twice", work.lot, way));
    }
  }
}

void check_skipped_steps(std::span<const LotRecord> lots, const Begun& begun,
                         std::vector<std::string>& objections) {
  for (const LotRecord& lot : lots) {
    for (const auto& [step, pass] : lot.skipped) {
      const auto found = begun.find({lot.name, step, pass});
      if (found == begun.end()) continue;
      objections.push_back(fmt::format("step {} of lot {} is recorded as skipped, but {} ran it",
                                       step, lot.name, found->second.front()));
    }
  }
}

std::vector<fs::path> memories_in(const fs::path& stations, std::string_view name) {
  std::vector<fs::path> files;
  std::error_code failed;
  for (const auto& entry : fs::recursive_directory_iterator(stations, failed)) {
    const fs::path& path = entry.path();
    if (path.filename().string().starts_with(name) && path.extension() == ".jsonl") {
      files.push_back(path);
    }
  }
  std::ranges::sort(files);
  return files;
}

}  // namespace

std::vector<std::string> audit_stations(const fs::path& stations, std::span<const LotRecord> lots) {
  std::vector<std::string> objections;
  Undone undone = undone_of(lots);
  Begun begun;
  for (const fs::path& path : memories_in(stations, "memory")) {
    for (RecordedStart& start : read_memory(path, objections)) {
      forgive(start, undone);
      for (const Work& work : start.works) begun[work].push_back(start.station);
    }
  }
  check_skipped_steps(lots, begun, objections);
  std::vector<RecordedStart> transfers;
  for (const fs::path& path : memories_in(stations, "vehicle")) {
    for (RecordedStart& start : read_memory(path, objections)) {
      forgive(start, undone);
      transfers.push_back(std::move(start));
    }
  }
  follow_carriers(transfers, objections);
  for (const auto& [work, where] : begun) {
    if (where.size() == 1) continue;
    std::string names;
    for (const std::string& name : where) names += (names.empty() ? "" : ", ") + name;
    objections.push_back(fmt::format(
        "{} of lot {} {} was started {} times, at {}", work.is_move ? "transfer" : "processing",
        work.lot, fmt::format("{} step {}", work.is_move ? "to" : "at", work.step), where.size(),
        names));
  }
  if (begun.empty() && transfers.empty()) objections.push_back("the stations have no job records");
  return objections;
}

}  // namespace cohort::deploy
