// Goal: each fault of the tables [gateways.*] is told with file, line, key and remedy. Method:
// texts in memory, one fault each.
#include "services/running/gateways/config/gateway_file.h"

#include <QtTest>

#include "platform/config/reader.h"

using namespace cohort;
using namespace cohort::services::gateways;

namespace {

const std::string kPlant = R"([plant]
name = "small"
clock_factor = 60
data_directory = "data"
[[sites]]
number = 1
name = "alpha"
address = "127.0.0.1"
port = 7401
[[services]]
name = "mes-gateway"
sites = [1]
)";

Result<Gateways> read(const std::string& text) {
  Gateways gateways;
  const auto plant = config::parse_plant_file(
      text, "/p/plant.toml", [&](config::TableReader& root, const config::PlantFile& file) {
        gateways = read_gateways(root, file);
      });
  if (!plant) return std::unexpected(plant.error());
  return gateways;
}

}  // namespace

class TstGatewayFile : public QObject {
  Q_OBJECT
 private slots:
  void tables_areRead_withTheirDefaults() {
    const auto small = read(kPlant + "[gateways.mes]\nport = 7480\n");
    QVERIFY2(small, small ? "" : small.error().text.c_str());
    QCOMPARE(small->mes->port, std::uint16_t{7480});
    QVERIFY(small->mes->accounts == "/p/mes-accounts" && small->mes->certificate.empty());
    const auto full = read(kPlant +
                           "[gateways.mes]\nport = 7480\naddress = \"0.0.0.0\"\n"
                           "accounts = \"/etc/a\"\ncertificate = \"c.pem\"\nkey = \"k.pem\"\n"
                           "requests_per_second = 0.5\n");
    QVERIFY2(full, full ? "" : full.error().text.c_str());
    QVERIFY(full->mes->accounts == "/etc/a" && full->mes->key == "/p/k.pem");
    QCOMPARE(full->mes->requests_per_second, 0.5);
  }

  void terminalOnTheNetwork_needsNamesAndTls_evenOnAClosedNetwork() {
    const std::string local = kPlant + "[gateways.mes]\nport = 7480\n[gateways.terminal]\n";
    QVERIFY(read(local) && !read(local + "host_names = [\"https://line\"]\n"));
    std::string open = local + "address = \"0.0.0.0\"\n";
    open.insert(open.find("[[sites]]"), "tls = \"off-closed-network\"\n");
    const std::string names = "host_names = [\"Line.Example\"]\n";
    const std::string tls = "certificate = \"c.pem\"\nkey = \"k.pem\"\n";
    QVERIFY(!read(open + names) && !read(open + tls));
    const TerminalSettings settings = read(open + names + tls).value().terminal;
    QVERIFY(settings.host_names == std::vector<std::string>{"line.example"});
  }

  void plantWithoutServices_needsNoTable() {
    const std::string alone = kPlant.substr(0, kPlant.find("[[services]]"));
    QVERIFY(read(alone).has_value());
    QVERIFY(read(alone + "[gateways.mes]\nport = 7480\n")->mes);
  }

  void mqttAndNotification_areRead_withTheirDefaults() {
    const auto both =
        read(kPlant +
             "[gateways.mes]\nport = 7480\n[gateways.mqtt]\nhost = \"b\"\nauthority = \"ca.pem\"\n"
             "[[gateways.notification.rules]]\nname = \"r\"\nrepeat_minutes = 0.5\n"
             "command = [\"/bin/mail\", \"a@b\"]\n");
    QVERIFY2(both, both ? "" : both.error().text.c_str());
    QVERIFY(both->mqtt->port == 8883 && both->mqtt->prefix == "cohort/small");
    QVERIFY(both->notification->front().repeat == seconds(30));
    QCOMPARE(both->notification->front().command.size(), std::size_t{2});
  }

  void mqttClientId_differsBetweenPlantsOfTheSameName() {
    const auto id = [](const std::string& plant_key, const std::string& mqtt_key) {
      const auto gateways =
          read("[plant]\n" + plant_key + kPlant.substr(kPlant.find('\n')) +
               "[gateways.mes]\nport = 7480\n[gateways.mqtt]\nhost = 'b'\n" + mqtt_key);
      return gateways.value().mqtt->client_id;
    };
    QCOMPARE(id("", ""), std::string("cohort-small"));
    QCOMPARE(id("id = 'a'", "client_id = 'mine'"), std::string("mine"));
    const std::set ids{id("", ""), id("id = 'a'", ""), id("id = 'b'", ""), id("", "prefix = 'a'")};
    QCOMPARE(ids.size(), std::size_t{4});
  }

  void mqttFallbackId_isSetOnlyForADerivedIdWithAChecksum() {
    const auto fallback = [](const std::string& keys) {
      const auto gateways =
          read(kPlant + "[gateways.mes]\nport = 7480\n[gateways.mqtt]\nhost = 'b'\n" + keys);
      return gateways.value().mqtt->fallback_client_id;
    };
    QCOMPARE(fallback("prefix = 'a'"), std::string("cohort-small"));
    QVERIFY(fallback("").empty());
    QVERIFY(fallback("prefix = 'a'\nclient_id = 'mine'").empty());
  }

  void notificationFormat_followsTheUrl_unlessItIsSet() {
    const std::string rule =
        kPlant + "[gateways.mes]\nport = 7480\n[[gateways.notification.rules]]\nname = 'r'\n";
    const std::map<std::string, NoticeFormat> formats{
        {"webhook = 'HTTPS://Hooks.Slack.com/services/x'", NoticeFormat::kSlack},
        {"webhook = 'https://a.logic.azure.com:443/workflows/x'", NoticeFormat::kTeams},
        {"webhook = 'https://chat.googleapis.com/v1/spaces/x'", NoticeFormat::kGoogleChat},
        {"webhook = 'https://discord.com/api/webhooks/x'", NoticeFormat::kDiscord},
        {"webhook = 'https://discord.com/x'\nformat = 'plain'", NoticeFormat::kPlain},
        {"webhook = 'https://example.com/@discord.com'", NoticeFormat::kPlain},
        {"webhook = 'https://example.com/'\nformat = 'teams'", NoticeFormat::kTeams},
        {"command = ['/bin/true']\nformat = 'email'", NoticeFormat::kEmail}};
    for (const auto& [keys, format] : formats) {
      QVERIFY2(read(rule + keys).value().notification->front().format == format, keys.c_str());
    }
    const auto wrong = read(rule + "command = ['/bin/true']\nformat = 'slack'");
    QVERIFY(!wrong && wrong.error().text.ends_with("for a command; allowed: plain, email"));
  }

  void proxy_needsAWebhookAndAScheme_andIsNeverQuoted() {
    const std::string rule =
        kPlant + "[gateways.mes]\nport = 7480\n[[gateways.notification.rules]]\nname = 'r'\n";
    const std::string webhook = rule + "webhook = 'https://example.com/'\n";
    QCOMPARE(read(webhook + "proxy = 'http://p:1'").value().notification->front().proxy,
             std::string("http://p:1"));
    const auto bare = read(webhook + "proxy = 'user:secret@p:1'");
    QVERIFY(!bare && !bare.error().text.contains("secret"));
    QVERIFY(!read(rule + "command = ['/bin/true']\nproxy = 'http://p:1'"));
  }

  void sinks_haveThePortsAndNamesOfTheirKind() {
    const auto read_all =
        read(kPlant +
             "[gateways.mes]\nport = 7480\n[[services]]\nname = \"sensors\"\nsites = [1]\n"
             "[[gateways.forwarding.sinks]]\nname = \"a\"\nto = \"postgresql\"\nhost = \"h\"\n"
             "database = \"d\"\nuser = \"u\"\npassword_file = \"p\"\n"
             "[[gateways.forwarding.sinks]]\nname = \"b\"\nto = \"influxdb\"\nhost = \"h\"\n"
             "database = \"d\"\nport = 1\n"
             "[[gateways.forwarding.sinks]]\nname = \"c\"\nto = \"sparkplug\"\nhost = \"h\"\n"
             "authority = \"ca.pem\"\nqos = 1\nmax_message_bytes = 2000\n");
    QVERIFY2(read_all, read_all ? "" : read_all.error().text.c_str());
    const auto& sinks = *read_all->forwarding;
    QVERIFY(sinks[2].qos == 1 && sinks[2].max_message_bytes == 2000);
    QVERIFY(sinks[0].port == 5432 && sinks[0].password_file == "/p/p");
    QVERIFY(sinks[1].port == 1 && sinks[1].kind == sensors::SinkKind::kInfluxdb);
    QVERIFY(sinks[2].port == 8883 && sinks[2].group == "small" && sinks[2].node == "cohort");
  }

  void fault_isToldWithItsLineAndWhatIsAllowed_data() {
    QTest::addColumn<QString>("tables");
    QTest::addColumn<QString>("fault");
    QTest::newRow("no table")
        << ""
        << "/p/plant.toml:11: key 'services[1].name': service mes-gateway requires the table "
           "[gateways.mes]; allowed: a gateway service whose settings table is defined";
    QTest::newRow("no port") << "[gateways.mes]\n"
                             << "/p/plant.toml:13: key 'gateways.mes.port': is missing; allowed: "
                                "an integer from 1 to 65535";
    QTest::newRow("taken port") << "[gateways.mes]\nport = 7401\n"
                                << "/p/plant.toml:14: key 'gateways.mes.port': port 7401 is "
                                   "already used by a site or a station; "
                                   "allowed: a port not used elsewhere in the plant";
    QTest::newRow("port of two") << "[gateways.mes]\nport = 7480\n[gateways.history]\nport = 7480\n"
                                 << "/p/plant.toml:15: key 'gateways.history': uses the same port "
                                    "(7480) as gateways.mes; allowed: a different port";
    QTest::newRow("unknown key") << "[gateways.mes]\nport = 7480\nports = 1\n"
                                 << "/p/plant.toml:15: key 'gateways.mes.ports': is unknown";
    QTest::newRow("unknown gateway") << "[gateways.mes]\nport = 7480\n[gateways.opc]\n"
                                     << "/p/plant.toml:15: key 'gateways.opc': is unknown";
    QTest::newRow("open to others")
        << "[gateways.mes]\nport = 7480\naddress = \"0.0.0.0\"\n"
        << "/p/plant.toml:13: key 'gateways.mes.certificate': is required because the gateway is "
           "reachable from other hosts; allowed: a certificate and key (optional if plant.tls is "
           "off-closed-network)";
    const QString mes = "[gateways.mes]\nport = 7480\n";
    QTest::newRow("topics")
        << mes + "[gateways.mqtt]\nhost = \"b\"\nprefix = \"a/#\"\n"
        << "/p/plant.toml:17: key 'gateways.mqtt.prefix': 'a/#' is not a valid topic prefix; "
           "allowed: topic levels separated by '/', without '+', '#' or '$'";
    const QString rule = mes + "[[gateways.notification.rules]]\nname = \"r\"\n";
    QTest::newRow("no way")
        << rule
        << "/p/plant.toml:15: key 'gateways.notification.rules[1].webhook': is "
           "missing; allowed: a webhook (a URL) or a command (a program and its "
           "arguments)";
    QTest::newRow("relative program")
        << rule + "command = [\"mail\"]\n"
        << "/p/plant.toml:17: key 'gateways.notification.rules[1].command': does not start with an "
           "absolute path";
    const QString sink = mes +
                         "[[services]]\nname = \"sensors\"\nsites = "
                         "[1]\n[[gateways.forwarding.sinks]]\nname = \"w\"\n";
    QTest::newRow("unknown system")
        << sink + "to = \"oracle\"\nhost = \"h\"\n"
        << "/p/plant.toml:20: key 'gateways.forwarding.sinks[1].to': 'oracle' is unknown; allowed: "
           "\"postgresql\", \"influxdb\" or \"sparkplug\"";
    QTest::newRow("no database")
        << sink + "to = \"influxdb\"\nhost = \"h\"\n"
        << "/p/plant.toml:18: key 'gateways.forwarding.sinks[1].database': "
           "is missing; allowed: the database's name";
    QTest::newRow("a level that is two")
        << sink + "to = \"sparkplug\"\nhost = \"h\"\nnode = \"a/b\"\n"
        << "/p/plant.toml:22: key 'gateways.forwarding.sinks[1].node': 'a/b' is not valid; "
           "allowed: a name without '/', '+' or '#'";
    QTest::newRow("nothing to forward")
        << mes + "[[gateways.forwarding.sinks]]\nname = \"w\"\nto = \"sparkplug\"\nhost = \"h\"\n"
        << "/p/plant.toml:15: key 'gateways.forwarding.sinks': requires the sensors service, which "
           "is not configured; allowed: a plant with a [[services]] entry named sensors";
    QTest::newRow("password alone")
        << "[gateways.mes]\nport = 7480\npassword_file = \"p\"\n"
        << "/p/plant.toml:15: key 'gateways.mes.password_file': requires "
           "'user' to be set; allowed: password_file together with user";
    QTest::newRow("key alone")
        << "[gateways.mes]\nport = 7480\nkey = \"k\"\n"
        << "/p/plant.toml:15: key 'gateways.mes.key': is set, but the "
           "certificate/key pair is incomplete; allowed: certificate and key, or neither";
  }

  void fault_isToldWithItsLineAndWhatIsAllowed() {
    QFETCH(QString, tables);
    QFETCH(QString, fault);
    const auto gateways = read(kPlant + tables.toStdString());
    QVERIFY(!gateways);
    const QString text = QString::fromStdString(gateways.error().text);
    QVERIFY2(text.startsWith(fault), qPrintable(text));
  }
};

QTEST_GUILESS_MAIN(TstGatewayFile)
#include "tst_gateway_file.moc"
