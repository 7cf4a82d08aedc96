// Goal: lots go through a plant whose carriers are moved by a transfer controller and wait in a
// stocker, each moved once, though all of transport is killed while a transfer runs; a carrier that
// is stranded is told, and goes on once a person has said where it is.
// Method: a plant of real processes, the stations' memories as witnesses.
#include <QtTest>
#include <nlohmann/json.hpp>

#include "deploy/driver/station_audit.h"
#include "lab/service_plant.h"
#include "program/paths.h"
#include "stations/station_words.h"

using cohort::lab::LabFab;
using cohort::lab::ServicePlant;
using cohort::lab::until;
using nlohmann::json;

namespace {

/// A plant minute takes a second.
const LabFab kFab{R"(
[fab.layout]
areas = ["In", "Lab", "Out"]
paths = [{ between = ["In", "Lab"], minutes = 5 }, { between = ["Lab", "Out"], minutes = 1 }]
[[fab.families]]
name = "metrology"
kind = "metrology"
area = "Lab"
[[fab.families]]
name = "carrier"
kind = "transfer-controller"
area = "In"
vehicles = 2
[[fab.families]]
name = "stocker"
kind = "stocker"
area = "Lab"
places = 4
[[fab.recipes]]
name = "measure"
family = "metrology"
minutes = 1
[[fab.routes]]
name = "short"
steps = ["measure"]
[[fab.products]]
name = "A"
route = "short"
)",
                  {{"MET", "metrology"}, {"TSC", "carrier"}, {"STK", "stocker"}}};

struct Plant : ServicePlant {
  Plant() : ServicePlant("", {"news", "scheduling", "alarms"}, kFab) {
    start_station("TSC");
    start_station("STK");
    start_station("MET", {"--without-recipes"});
    for (int site = 1; site <= kSites; ++site) start("processing", site);
    start_transport();
  }
  void start_transport() {
    for (int site = 1; site <= kSites; ++site) start("transport", site);
  }
  json ask(const QStringList& words) {
    return json::parse(command(QStringList{"--json"} + words).toStdString());
  }
  std::string state_of(const char* lot) {
    return ask({"lots", "show", lot}).at("state").get<std::string>();
  }
  /// Lines of the controller's memories with this in them.
  int remembered(const char* text) const {
    int count = 0;
    const QDir folder(QString::fromStdString(path("data/stations/TSC")));
    for (const QString& name : folder.entryList({"*.jsonl"})) {
      QFile file(folder.filePath(name));
      if (file.open(QIODevice::ReadOnly)) count += static_cast<int>(file.readAll().count(text));
    }
    return count;
  }
  /// A remote command at the controller, on the port that its services do not use.
  void tell_controller(const char* command, int vehicle) const {
    const QString message =
        QString(R"(S2F41 W <L <A "%1"> <L <L <A "VEHICLE"> <U1 %2>>>>.)").arg(command).arg(vehicle);
    QProcess secs;
    const int port = port_of("TSC") + cohort::stations::kDataPortOffset;
    secs.start(cohort::tests::build_path("bin/cohort-secs"),
               {"ask", "--port", QString::number(port), message});
    if (!secs.waitForFinished() || secs.exitCode() != 0) qFatal("the controller does not answer");
  }
  std::vector<std::string> objections() const {
    return cohort::deploy::audit_stations(path("data/stations"));
  }
};

}  // namespace

class TstTransferPlant : public QObject {
  Q_OBJECT
 private slots:
  void allOfTransport_killedWhileTransfersRun_movesEachCarrierOnce() {
    Plant plant;
    plant.command({"lots", "release", "A", "--count", "2"});
    QVERIFY(until([&] { return plant.remembered("\"started\"") >= 2; }));
    for (int site = 1; site <= Plant::kSites; ++site) plant.kill("transport", site);
    plant.start_transport();
    QVERIFY(
        until([&] { return plant.ask({"lots", "list", "--state", "finished"}).at("total") == 2; }));
    QCOMPARE(plant.remembered("\"started\""), 4);
    const QByteArray stations = plant.command({"stations"});
    QVERIFY2(stations.contains("the tool does not support recipe management"),
             stations.constData());
    const auto objections = plant.objections();
    QVERIFY2(objections.empty(), objections.empty() ? "" : objections.front().c_str());
  }

  void carrierOnAVehicleThatStands_isToldAsStranded_andGoesOnFromWhereItWasFound() {
    Plant plant;
    plant.command({"lots", "release", "A"});
    QVERIFY(until([&] { return plant.remembered("\"started\"") == 1; }));
    plant.tell_controller("FAIL", 1);
    const json move = plant.ask({"transport", "list"}).at("moves").at(0);
    const QString order = QString::number(move.at("order").get<std::int64_t>());
    const QString lot = QString::fromStdString(move.at("lots").at(0).at("name").get<std::string>());
    plant.command({"transport", "withdraw", order, "--reason", "it stands"});
    plant.command({"transport", "withdraw", order, "--reason", "it still stands", "--force"});
    const QByteArray told = plant.command({"transport", "list"});
    QVERIFY2(told.contains("report the lots' location"), told.constData());
    const QByteArray why = plant.command({"lots", "why", lot});
    QVERIFY2(why.contains("stranded"), why.constData());
    plant.command({"lots", "resolve", lot, "--at", "Lab", "--reason", "carried there by hand"});
    QVERIFY(until([&] { return plant.state_of(qPrintable(lot)) == "finished"; }));
    QCOMPARE(plant.remembered("\"started\""), 2);
  }
};

QTEST_GUILESS_MAIN(TstTransferPlant)
#include "tst_transfer_plant.moc"
