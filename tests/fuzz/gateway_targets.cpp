// What other systems send to the gateways, and the gateways' own states and files.
#include "fuzz/target.h"
#include "platform/client/payload.h"
#include "platform/config/reader.h"
#include "platform/wire/record_stream.h"
#include "sensors/config/modbus_file.h"
#include "sensors/config/time_server_file.h"
#include "sensors/forward/wafer_label.h"
#include "sensors/zone/time_zone.h"
#include "services/running/gateways/adapters/http_target.h"
#include "services/running/gateways/config/gateway_file.h"
#include "services/running/gateways/forwarding/sink_table.h"
#include "services/running/gateways/history/influxql.h"
#include "services/running/gateways/history/series.h"
#include "services/running/gateways/mes/api_document.h"
#include "services/running/gateways/notification/notice_table.h"
#include "services/running/gateways/workstation/relay.h"

namespace cohort::fuzz {

namespace {

namespace gateways = services::gateways;

/// The first line is the request's method and target, the rest its body.
Target mes_request() {
  return {"mes_request",
          [](ByteView bytes) {
            const std::string text = to_text(bytes);
            const std::size_t line = std::min(text.find('\n'), text.size());
            const std::size_t blank = std::min(text.find(' '), line);
            gateways::HttpRequest request;
            request.method = text.substr(0, blank);
            request.body = text.substr(std::min(line + 1, text.size()));
            const std::string target = text.substr(blank, line - blank);
            if (!gateways::read_target(target.empty() ? target : target.substr(1), request)) return;
            const gateways::ApiDocument& document = gateways::ApiDocument::get();
            const auto operation = document.find(request.method, request.path);
            if (!operation) return;
            const auto said = document.read(*operation, request);
            if (said) require(said->encoded_size() < 70'000, "a request grows on its way");
          },
          {to_bytes("GET /v1/lots?state=held&limit=10\n"),
           to_bytes("POST /v1/lots\n{\"product\": \"A\", \"lot\": \"L1\"}"),
           to_bytes("POST /v1/lots/L%31/split\n{\"wafers\": 5, \"reason\": \"test\"}")}};
}

Target mes_accounts() {
  return {"mes_accounts",
          [](ByteView bytes) {
            const auto accounts = gateways::Accounts::parse(to_text(bytes), "file");
            if (accounts) require(accounts->find("") == nullptr, "somebody has no token");
          },
          {to_bytes("# ours\nmes operator " + std::string(64, 'a') + "\n")}};
}

Target notice_table() {
  const auto decode = [](ByteView bytes) -> Result<gateways::NoticeTable> {
    gateways::NoticeTable table;
    if (auto done = table.decode(bytes); !done) return std::unexpected(done.error());
    return table;
  };
  const auto encode = [](const gateways::NoticeTable& table) { return table.encode(); };
  gateways::NoticeTable one;
  static_cast<void>(one.begin("r", {{"station.S.1", "S", "is hot", 2, WallTime{5}}}, {}));
  one.end("r", 1, WallTime{6});
  static_cast<void>(one.begin("r", {{"lot.L.held", "L", "is held", 3, WallTime{7}}}, {}));
  return {
      "notice_table", [=](ByteView bytes) { round_trip(bytes, decode, encode); }, {one.encode()}};
}

Target sink_table() {
  const auto decode = [](ByteView bytes) -> Result<gateways::SinkTable> {
    gateways::SinkTable table;
    if (auto done = table.decode(bytes); !done) return std::unexpected(done.error());
    return table;
  };
  const auto encode = [](const gateways::SinkTable& table) { return table.encode(); };
  gateways::SinkTable one;
  sensors::SinkReport report;
  report.state = sensors::SinkReport::State::kFailing;
  report.fault = "is not there";
  report.mark = sensors::ReadingKey{"Ma.flow", WallTime{5}};
  one.put("warehouse", one.next("warehouse", report, WallTime{7}), {"warehouse"});
  return {"sink_table", [=](ByteView bytes) { round_trip(bytes, decode, encode); }, {one.encode()}};
}

/// What it understands it can also ask of a sensor, and answer with the readings of a day.
Target influxql() {
  return {"influxql",
          [](ByteView bytes) {
            const auto no_zone = [](const std::string&) -> Result<std::shared_ptr<const TimeZone>> {
              return make_error(Errc::kInvalidArgument, "no time zone");
            };
            const auto parsed =
                gateways::influxql::parse(to_text(bytes), WallTime{1'000'000}, no_zone);
            if (!parsed) return require(!parsed.error().text.empty(), "a fault without words");
            for (const auto& statement : *parsed) {
              static_cast<void>(statement.where.holds({{"sensor", "Ma.flow"}}));
              if (statement.kind != gateways::influxql::Statement::Kind::kSelect) continue;
              const std::vector<std::optional<double>> values(statement.terms.size(), 1.5);
              const auto rows = gateways::shaped({{WallTime{5}, values}}, statement);
              require(rows.size() <= 1, "a row became several");
            }
          },
          {to_bytes("SELECT mean(\"value\") FROM \"readings\" WHERE (\"sensor\"::tag = 'a' OR "
                    "\"sensor\" =~ /^b$/) AND time >= now() - 6h GROUP BY time(10s) fill(null)"),
           to_bytes("SHOW TAG VALUES FROM \"readings\" WITH KEY = \"sensor\"; SHOW DATABASES"),
           to_bytes("SELECT max(value) * 1.8 + 32 AS f, -min(value) / (2 - 1) FROM readings WHERE "
                    "'2026-12-02 10:30:00.5' <= time AND value > -3 GROUP BY time(1h30m, -5m), * "
                    "fill(linear) ORDER BY time DESC LIMIT 5 OFFSET 1 SLIMIT 2")}};
}

/// The tables that the fuzzer of the plant file does not read.
Target gateway_file() {
  return {"gateway_file",
          [](ByteView bytes) {
            const auto plant = config::parse_plant_file(
                to_text(bytes), "/plant.toml",
                [](config::TableReader& root, const config::PlantFile& file) {
                  static_cast<void>(gateways::read_gateways(root, file));
                  static_cast<void>(sensors::modbus::read_devices(root, file));
                  static_cast<void>(sensors::read_time_servers(root));
                });
            require(plant || !plant.error().text.empty(), "a fault without words");
          },
          {to_bytes("[gateways.mes]\nport = 7480\n[gateways.mqtt]\nhost = \"b\"\n"
                    "[[gateways.notification.rules]]\nname = \"r\"\nwebhook = \"http://a\"\n"
                    "[[modbus]]\nname = \"C\"\naddress = \"::1\"\n[[modbus.registers]]\n"
                    "sensor = \"t\"\nunit = \"K\"\naddress = 1\ntype = \"float32\"\n")}};
}

void check_relayed(const Bytes& record) {
  const auto request = wire::decode_client_request(record);
  require(request.has_value(), "a malformed record was relayed");
  const auto* const multicast = std::get_if<wire::Multicast>(&*request);
  require(multicast == nullptr || multicast->entry == 16 || multicast->entry == 19,
          "a message to a forbidden entry of the operators service was relayed");
}

Target workstation_session() {
  const GroupId group = GroupId::make(7);
  wire::Multicast command;
  command.safety = wire::Safety::kSafe;
  command.destinations.groups.push_back(group);
  command.entry = 16;
  command.payload = client::encode_payload({client::PayloadKind::kRequest, 1, {}, {}}, {});
  const auto run = [group](ByteView bytes) {
    const auto ignore = [](const auto&) {};
    const MonotonicTime now{seconds(100)};
    services::workstation::RateLimiter rate;
    services::workstation::Relay relay("desk", rate, {ignore, check_relayed, ignore, ignore});
    const wire::LookupDone lookup{1, Errc::kOk, {group, "operators", 1, {}}};
    relay.on_daemon_record(wire::encode(wire::ClientEvent(lookup)), now);
    while (const auto record = wire::take_record(bytes)) {
      relay.on_client_record(Bytes(record->begin(), record->end()));
      relay.poll(now);
    }
  };
  return {"workstation_session", run, {wire::framed(wire::encode(wire::ClientRequest(command)))}};
}

Target wafer_label() {
  const auto run = [](ByteView bytes) {
    const sensors::Event annotation{
        .from = {0}, .to = {3'000}, .who = "scheduling", .text = to_text(bytes)};
    const auto label = sensors::WaferLabel::parse(annotation);
    if (label) require(label->value_at(annotation.to).sample >= 1, "a value has no sample number");
  };
  return {"wafer_label", run, {to_bytes("lot L, step 6, job 12, slots 1 3x2 ?")}};
}

}  // namespace

void add_gateway_targets(std::vector<Target>& all) {
  all.push_back(mes_request());
  all.push_back(mes_accounts());
  all.push_back(workstation_session());
  all.push_back(notice_table());
  all.push_back(gateway_file());
  all.push_back(sink_table());
  all.push_back(influxql());
  all.push_back(wafer_label());
}

}  // namespace cohort::fuzz
