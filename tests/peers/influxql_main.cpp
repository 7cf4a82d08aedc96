/// Runs the same random queries against a real InfluxDB and the history gateway, and compares the
/// results by value. The same readings are written to InfluxDB through the product's sink, and to a
/// sensor store on disk.
#include <fmt/format.h>

#include <QCoreApplication>
#include <QTemporaryDir>
#include <charconv>
#include <cmath>
#include <cstring>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>

#include "lab/forwarding/servers.h"
#include "peers/influxql_differences.h"
#include "peers/influxql_questions.h"
#include "platform/task/scheduler.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/forward/adapters/sinks.h"
#include "sensors/zone/time_zone.h"
#include "services/running/gateways/history/answers.h"

namespace {

using namespace cohort;
using nlohmann::json;

constexpr const char* kUsage =
    "influxql [--questions N] [--seed N] [--show]\n"
    "  Runs the same queries against InfluxDB and the history gateway, and compares the results.\n"
    "  --questions N   number of queries (200)\n"
    "  --seed N        random seed (1)\n"
    "  --show          print every query and its results\n"
    "Exit status: 0 no unexpected differences; 1 unexpected differences; 2 usage error.";

struct Options {
  std::uint64_t questions = 200;
  std::uint64_t seed = 1;
  bool is_shown = false;
};

std::optional<Options> options_of(std::span<char*> words) {
  Options options;
  for (std::size_t i = 1; i < words.size(); ++i) {
    const std::string_view word(words[i]);
    std::uint64_t* const number = word == "--questions" ? &options.questions
                                  : word == "--seed"    ? &options.seed
                                                        : nullptr;
    if (number != nullptr && i + 1 < words.size()) {
      const char* const text = words[++i];
      const char* const end = text + std::strlen(text);
      if (std::from_chars(text, end, *number).ptr != end) return std::nullopt;
    } else if (word == "--show") {
      options.is_shown = true;
    } else {
      return std::nullopt;
    }
  }
  return options;
}

/// Fixture that runs the history gateway against an on-disk sensor store, without a plant.
class Gateway {
 public:
  explicit Gateway(const std::vector<peers::SensorHistory>& histories) {
    sensors::SqliteOptions options;
    options.path = folder_.filePath("sensors.db").toStdString();
    options.sealed_at = 500;
    store_ = sensors::SqliteStore::open(options).value();
    for (const peers::SensorHistory& each : histories) {
      const sensors::SensorId sensor = store_->declare(each.sensor).value();
      for (const sensors::Reading& reading : each.readings) store_->append(sensor, reading).value();
    }
    store_->flush().value();
    sensors::ClientOptions client;
    client.store = store_;
    answers_.emplace(sensors::Client(nullptr, std::move(client)), [this] { return now_; });
  }

  json ask(const std::string& text) {
    now_.ns = std::chrono::nanoseconds(std::chrono::system_clock::now().time_since_epoch()).count();
    const auto find = [](const std::string& name) { return find_zone(name); };
    auto parsed = services::gateways::influxql::parse(text, now_, find);
    if (!parsed) return {{"error", parsed.error().text}};
    scheduler_.spawn(answer(std::move(parsed->front())));
    scheduler_.run(scheduler_.now());
    return answered_;
  }

 private:
  task::Task<void> answer(services::gateways::influxql::Statement statement) {
    const auto series = co_await answers_->answer(std::move(statement), "ns");
    answered_ = series ? json{{"series", *series}} : json{{"error", series.error().text}};
  }

  QTemporaryDir folder_;
  std::shared_ptr<sensors::SqliteStore> store_;
  WallTime now_;
  std::optional<services::gateways::HistoryAnswers> answers_;
  task::Scheduler scheduler_;
  json answered_;
};

/// Loads all readings into one shard, because InfluxDB 1 applies SLIMIT per shard.
void fill(lab::InfluxServer& influx, const std::vector<peers::SensorHistory>& histories) {
  influx.ask("DROP DATABASE plant");
  influx.ask("CREATE DATABASE plant WITH DURATION INF SHARD DURATION 5000w NAME autogen");
  sensors::SinkSettings settings;
  settings.kind = sensors::SinkKind::kInfluxdb;
  settings.host = "127.0.0.1";
  settings.port = influx.port();
  settings.database = "plant";
  const auto sink = sensors::make_sink(settings, "");
  for (const peers::SensorHistory& each : histories) {
    std::vector<sensors::ForwardedReading> all;
    all.reserve(each.readings.size());
    for (const sensors::Reading& reading : each.readings) all.push_back({&each.sensor, reading});
    const auto refused = sink->deliver(all);
    if (!refused || refused->count > 0) qFatal("InfluxDB rejected the readings");
  }
}

bool is_same(const json& one, const json& other) {
  if (one.is_null() || other.is_null()) return one.is_null() == other.is_null();
  if (!one.is_number() || !other.is_number()) return one == other;
  const double left = one.get<double>();
  const double right = other.get<double>();
  return std::abs(left - right) <= 1e-9 * std::max({1.0, std::abs(left), std::abs(right)});
}

/// Indexes series by sensor. A single series may omit its tags.
std::map<std::string, json> by_sensor(const json& series) {
  std::map<std::string, json> all;
  for (const json& each : series) {
    const json tags = each.value("tags", json::object());
    all[series.size() == 1 ? "" : tags.value("sensor", "")] = each;
  }
  return all;
}

/// Describes the first difference, or returns an empty string if the results match.
std::string difference(const json& influx, const json& ours) {
  if (influx.contains("error") || ours.contains("error")) {
    return influx.contains("error") == ours.contains("error") ? ""
                                                              : "only one side rejected the query";
  }
  const auto theirs = by_sensor(influx.value("series", json::array()));
  const auto answered = by_sensor(ours.at("series"));
  if (theirs.size() != answered.size()) {
    return fmt::format("{} series, the gateway has {}", theirs.size(), answered.size());
  }
  for (const auto& [sensor, series] : theirs) {
    const auto found = answered.find(sensor);
    if (found == answered.end()) return "the gateway has no series for " + sensor;
    if (series["columns"] != found->second["columns"]) return "the columns differ";
    const json& left = series["values"];
    const json& right = found->second["values"];
    for (std::size_t i = 0; i < std::min(left.size(), right.size()); ++i) {
      for (std::size_t j = 0; j < left[i].size(); ++j) {
        const bool is_equal = j == 0 ? left[i][j] == right[i][j] : is_same(left[i][j], right[i][j]);
        if (!is_equal) {
          return fmt::format("{} row {}: {}, the gateway has {}", sensor, i, left[i].dump(),
                             right[i].dump());
        }
      }
    }
    if (left.size() != right.size()) {
      return fmt::format("{} {} rows, the gateway has {}", sensor, left.size(), right.size());
    }
  }
  return "";
}

int compare(const Options& options) {
  const auto histories = peers::make_readings(Rng(options.seed).fork("readings"));
  lab::InfluxServer influx;
  fill(influx, histories);
  Gateway gateway(histories);
  std::map<std::string, std::uint64_t> known;
  std::uint64_t wrong = 0;
  for (std::uint64_t i = 0; i < options.questions; ++i) {
    const Rng random = Rng(options.seed).fork("question " + std::to_string(i));
    const peers::Question question = peers::make_question(random, histories);
    // Form encoding treats '+' as a space.
    const QString text = QString::fromStdString(question.text).replace("+", "%2B");
    const QByteArray response = influx.ask(text);
    if (response.isEmpty()) qFatal("no reply from InfluxDB: %s", question.text.c_str());
    const auto answer = json::parse(response.toStdString());
    const json theirs = answer.contains("results") ? answer["results"][0] : answer;
    const json ours = gateway.ask(question.text);
    const std::string differs = difference(theirs, ours);
    if (options.is_shown) {
      fmt::print("{}\n  {:.300}\n  {:.300}\n", question.text, theirs.dump(), ours.dump());
    }
    if (differs.empty()) continue;
    if (const char* const reason = peers::known_difference(question)) {
      ++known[reason];
      continue;
    }
    ++wrong;
    fmt::print("{}\n  {}\n", question.text, differs);
    for (const json& each : {theirs, ours}) {
      if (each.contains("error")) fmt::print("  {}\n", each["error"].get<std::string>());
    }
  }
  for (const auto& [reason, count] : known) fmt::print("{} known differences: {}\n", count, reason);
  fmt::print("{} queries, {} unexpected differences from InfluxDB\n", options.questions, wrong);
  return wrong > 0 ? 1 : 0;
}

}  // namespace

int main(int argc, char** argv) {
  const QCoreApplication application(argc, argv);
  const auto options = options_of(std::span(argv, static_cast<std::size_t>(argc)));
  if (!options) {
    fmt::print(stderr, "{}\n", kUsage);
    return 2;
  }
  return compare(*options);
}
