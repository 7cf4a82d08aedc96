// [[gateways.forwarding.sinks]]
#include <fmt/format.h>

#include "platform/config/plant_checks.h"
#include "services/running/gateways/config/readers.h"
#include "services/running/gateways/forwarding/sink_table.h"

namespace cohort::services::gateways {
namespace {

using config::TableReader;
using sensors::SinkKind;
using sensors::SinkSettings;

/// Sparkplug's names are levels of topics.
constexpr const char* kLevelRule = "a name without '/', '+' or '#'";
constexpr std::size_t kLevelBytes = 64;

class SinkReader {
 public:
  SinkReader(TableReader& reader, const config::PlantFile& plant)
      : reader_(reader), plant_(plant) {}

  SinkSettings read(config::UniqueCheck& names) {
    SinkSettings sink;
    sink.name = reader_.text("name", config::kPlainNameRule).value_or("");
    if (!sink.name.empty() && !config::is_plain_name(sink.name)) {
      reader_.fault("name", fmt::format("'{}' is not a valid name", sink.name),
                    config::kPlainNameRule);
    }
    names.use(sink.name, "name", reader_);
    const bool is_known = read_kind(sink);
    sink.host = filled("host", "the server's name or address");
    read_login(reader_, plant_, sink.user, sink.password_file);
    read_security(sink);
    if (is_known) read_of_kind(sink);
    if (reader_.has("port")) {
      sink.port = static_cast<std::uint16_t>(reader_.integer("port", 1, 65535).value_or(1));
    }
    if (is_known) reader_.finish();
    return sink;
  }

 private:
  std::string filled(const char* key, const char* rule) {
    const std::string text = reader_.text(key, rule).value_or("");
    if (text.empty() && reader_.has(key) && !reader_.has_fault(key)) {
      reader_.fault(key, "is empty", rule);
    }
    return text;
  }

  bool read_kind(SinkSettings& sink) {
    constexpr const char* kRule = "\"postgresql\", \"influxdb\" or \"sparkplug\"";
    const std::string kind = reader_.text("to", kRule).value_or("");
    if (kind == "postgresql") sink.kind = SinkKind::kPostgresql;
    if (kind == "influxdb") sink.kind = SinkKind::kInfluxdb;
    if (kind == "sparkplug") sink.kind = SinkKind::kSparkplug;
    const bool is_known = kind == "postgresql" || kind == "influxdb" || kind == "sparkplug";
    if (!is_known && reader_.has("to") && !reader_.has_fault("to")) {
      reader_.fault("to", fmt::format("'{}' is unknown", kind), kRule);
    }
    return is_known;
  }

  void read_security(SinkSettings& sink) {
    sink.authority = file_of(reader_, "authority", plant_);
    sink.certificate = file_of(reader_, "certificate", plant_);
    sink.key = file_of(reader_, "key", plant_);
    check_pair(reader_, sink.certificate, sink.key);
    if (sink.authority.empty() && !sink.certificate.empty()) {
      reader_.fault("authority", "is required when a certificate is set",
                    "the CA file that verifies the server's certificate");
    }
  }

  void read_of_kind(SinkSettings& sink) {
    if (sink.kind != SinkKind::kSparkplug) {
      sink.port = sink.kind == SinkKind::kPostgresql ? 5432 : 8086;
      sink.database = filled("database", "the database's name");
      return;
    }
    sink.port = sink.authority.empty() ? 1883 : 8883;
    sink.group = level("group", plant_.plant.name);
    sink.node = level("node", "cohort");
    sink.host_application = level("host_application", "");
    if (reader_.has("qos")) sink.qos = static_cast<int>(reader_.integer("qos", 0, 1).value_or(0));
    if (reader_.has("max_message_bytes")) {
      sink.max_message_bytes = static_cast<std::size_t>(
          reader_.integer("max_message_bytes", 1'024, 268'435'455).value_or(0));
    }
  }

  std::string level(const char* key, const std::string& otherwise) {
    if (!reader_.has(key)) return otherwise;
    const std::string word = reader_.text(key, kLevelRule).value_or(otherwise);
    const bool is_one = !word.empty() && word.size() <= kLevelBytes &&
                        word.find_first_of("/+#") == std::string::npos;
    if (!is_one) reader_.fault(key, fmt::format("'{}' is not valid", word), kLevelRule);
    return word;
  }

  TableReader& reader_;
  const config::PlantFile& plant_;
};

}  // namespace

std::vector<SinkSettings> read_forwarding(TableReader& reader, const config::PlantFile& plant) {
  config::UniqueCheck names("sink", "a unique sink name");
  std::vector<SinkSettings> sinks;
  const auto tables = reader.tables("sinks", "one [[gateways.forwarding.sinks]] table per sink");
  for (std::size_t i = 0; i < tables.size(); ++i) {
    TableReader sink =
        reader.reader_of(*tables[i], fmt::format("{}[{}]", reader.full_key("sinks"), i + 1));
    sinks.push_back(SinkReader(sink, plant).read(names));
  }
  if (sinks.size() > SinkTable::kSinks) {
    reader.fault("sinks", fmt::format("has {} entries", sinks.size()),
                 fmt::format("at most {}", SinkTable::kSinks));
  }
  if (plant.service("sensors") == nullptr) {
    reader.fault("sinks", "requires the sensors service, which is not configured",
                 "a plant with a [[services]] entry named sensors");
  }
  reader.finish();
  return sinks;
}

}  // namespace cohort::services::gateways
