// Goal: members of the sensor store that are killed at any moment, and come back with the files
//   that they had, hold the same as the others again (guarantee SH1).
// Method: three sites, two stations and three members as real processes; SIGKILL; the members'
//   digests by the command that operators have.
#include <QtTest>
#include <csignal>
#include <nlohmann/json.hpp>

#include "lab/free_port.h"
#include "lab/service_plant.h"

using cohort::lab::ServicePlant;
using cohort::lab::until;

namespace {

const char* const kStations[] = {"M1", "M2"};

std::string tables() {
  std::string text = "[[services]]\nname = \"sensors\"\nsites = [1, 2, 3]\nminimum = 2\n";
  for (const char* name : kStations) {
    text += "[[stations]]\nname = \"" + std::string(name) +
            "\"\nfamily = \"metrology\"\naddress = \"127.0.0.1\"\nport = " +
            std::to_string(cohort::test::free_port()) + "\n";
  }
  return text;
}

struct Member {
  int site = 0;
  std::int64_t readings = 0;
  std::string digest;
  std::string stations;
};

/// Empty where not all members are there, whole and equal.
std::vector<Member> equal_members(const ServicePlant& plant, std::size_t count) {
  QByteArray said;
  if (!plant.succeeds({"--json", "history", "members"}, &said)) return {};
  std::vector<Member> members;
  for (const QByteArray& line : said.split('\n')) {
    if (line.isEmpty()) continue;
    const auto row = nlohmann::json::parse(line.toStdString());
    if (!row.at("whole").get<bool>()) return {};
    members.push_back({row.at("site"), row.at("readings"), row.at("digest"), row.at("stations")});
    if (members.back().digest != members.front().digest) return {};
  }
  return members.size() == count ? members : std::vector<Member>();
}

}  // namespace

class TstSensorMembers : public QObject {
  Q_OBJECT
 private slots:
  void membersThatAreKilled_comeBackEqual() {
    ServicePlant plant(tables(), {"news", "sensors"});
    for (const char* station : kStations) plant.start_station(station);
    std::vector<Member> members;
    const auto are_equal = [&](std::size_t count, std::int64_t readings) {
      return until([&] {
        members = equal_members(plant, count);
        return !members.empty() && members.front().readings >= readings;
      });
    };
    QVERIFY(are_equal(3, 20));
    for (int round = 0; round < 3; ++round) {
      // The first that collects something: the others have to take its stations over.
      const auto collector = std::ranges::find_if(
          members, [](const Member& member) { return !member.stations.empty(); });
      QVERIFY(collector != members.end());
      const int site = collector->site;
      const std::int64_t before = members.front().readings;
      plant.kill("sensors", site);
      QVERIFY(are_equal(2, before + 20));
      plant.start("sensors", site);
      QVERIFY(are_equal(3, members.front().readings + 10));
    }
  }

  /// A station accepts one collector at a time, and the frozen site's member keeps running.
  void frozenDaemon_leavesItsStationsToTheOthers() {
    ServicePlant plant(tables(), {"news", "sensors"});
    for (const char* station : kStations) plant.start_station(station);
    const auto connections = [&plant](int site) {
      QFile log(QString::fromStdString(plant.site_path(site, "log/sensors.log")));
      return log.open(QIODevice::ReadOnly) ? log.readAll().count("M1: connected") : 0;
    };
    int frozen = 0;
    QVERIFY(until([&] {
      for (const Member& member : equal_members(plant, 3)) {
        if (member.readings >= 20 && member.stations.contains("M1")) frozen = member.site;
      }
      return frozen != 0 && connections(frozen) > 0;
    }));
    const auto others = [&] {
      return connections(frozen % 3 + 1) + connections((frozen + 1) % 3 + 1);
    };
    const auto before = others();
    QCOMPARE(::kill(static_cast<pid_t>(plant.process("cohortd", frozen).processId()), SIGSTOP), 0);
    QVERIFY(until([&] { return others() > before; }));
  }

  void allMembersKilledAtOnce_goOnWithWhatAnyHas() {
    ServicePlant plant(tables(), {"news", "sensors"});
    for (const char* station : kStations) plant.start_station(station);
    std::vector<Member> members;
    QVERIFY(until([&] {
      members = equal_members(plant, 3);
      return !members.empty() && members.front().readings >= 50;
    }));
    const std::int64_t before = members.front().readings;
    for (int site = 1; site <= 3; ++site) plant.kill("sensors", site);
    for (int site = 3; site >= 1; --site) plant.start("sensors", site);
    QVERIFY(until([&] {
      members = equal_members(plant, 3);
      return !members.empty() && members.front().readings > before;
    }));
  }

  void derivation_thatWouldMixUnits_isRefusedWithBoth() {
    ServicePlant plant(tables(), {"news", "sensors"});
    for (const char* station : kStations) plant.start_station(station);
    QVERIFY(until([&] {
      QByteArray list;
      return plant.succeeds({"history", "list"}, &list) && list.contains("M1.temperature") &&
             list.contains("M2.temperature");
    }));
    plant.command({"history", "sensors", "add", "Lab.volts", "--station", "M1", "--quantity",
                   "voltage", "--unit", "V", "--reason", "x"});
    QByteArray said;
    const auto derives = [&](const QStringList& how) {
      return plant.succeeds(QStringList{"history", "sensors", "derive", "D", "--reason", "x"} + how,
                            &said);
    };
    QVERIFY(until([&] {
      return !derives({"mean", "M1.temperature", "Lab.volts"}) &&
             said.contains("is in °C but 'Lab.volts' is in V");
    }));
    const QStringList sum{"sum", "M1.temperature", "M2.temperature", "--unit", "mK"};
    QVERIFY(!derives(sum));
    QVERIFY2(said.contains("is in °C, not in mK"), said.constData());
    QVERIFY2(derives(sum + QStringList{"--factors", "1000,-1000"}), said.constData());
  }

  void export_thatIsImportedIntoAnEmptyPlant_isExportedTheSame() {
    const QStringList range{"--from", "1h", "--to", "2099-01-01T00:00:00Z"};
    const auto exported = [&range](ServicePlant& plant, const char* name) {
      const QString file = QString::fromStdString(plant.path(name));
      plant.command(QStringList{"history", "export", file} + range);
      QFile read(file);
      return read.open(QIODevice::ReadOnly) ? read.readAll() : QByteArray();
    };
    std::vector<Member> members;
    const auto are_equal = [&members](const ServicePlant& plant, std::int64_t readings) {
      return until([&] {
        members = equal_members(plant, 3);
        return !members.empty() && members.front().readings >= readings;
      });
    };
    ServicePlant plant(tables(), {"news", "sensors"});
    for (const char* station : kStations) plant.start_station(station);
    QVERIFY(are_equal(plant, 20));
    plant.command(
        {"history", "sensors", "rename", "M1.temperature", "Lab, \"air\"", "--reason", "x"});
    plant.command({"history", "sensors", "rescale", "M2.temperature", "--unit", "K", "--offset",
                   "273.15", "--reason", "x"});
    QVERIFY(are_equal(plant, members.front().readings + 100));
    for (const char* station : kStations) plant.kill_station(station);
    QVERIFY(are_equal(plant, 100));
    const QByteArray before = exported(plant, "before.csv");
    QVERIFY(before.contains("M2.temperature [") && before.contains("Lab, \"\"air"));

    ServicePlant empty(tables(), {"news", "sensors"});
    const QString file = QString::fromStdString(plant.path("before.csv"));
    for (int i = 0; i < 2; ++i) {
      empty.command({"history", "import", file});
      QCOMPARE(exported(empty, "after.csv"), before);
      QVERIFY(are_equal(empty, 100));
    }
  }
};

QTEST_GUILESS_MAIN(TstSensorMembers)
#include "tst_sensor_members.moc"
