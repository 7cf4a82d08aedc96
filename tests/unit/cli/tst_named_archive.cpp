// Goal: a renamed sensor is found in an archive that stores it under its original name.
// Method: an in-memory store stands in for the archive.
#include <QTest>

#include "sensors/store/memory_store.h"
#include "services/programs/cli/history/named_archive.h"

using namespace cohort;

class TstNamedArchive : public QObject {
  Q_OBJECT

 private:
  static cli::NamedArchive make_archive(const std::vector<sensors::StoredName>& names) {
    const auto store = std::make_shared<sensors::MemoryStore>();
    store->declare({"Ma.flow", "Ma", "flow", "l/min"}).value();
    store->declare({"Ma.flow2", "Ma", "flow", "sccm"}).value();
    return {store, names};
  }
  static QString unit_of(const cli::NamedArchive& archive, const std::string& name) {
    const sensors::SensorId sensor = archive.sensors().at(archive.name_at(name, {}));
    return QString::fromStdString(archive.state(sensor).info.unit);
  }

 private slots:
  void renamedSensor_isFoundByCurrentAndOriginalName() {
    const cli::NamedArchive archive = make_archive({{"Ma.flow", "Ma.water"}});
    QCOMPARE(unit_of(archive, "Ma.water"), "l/min");
    QCOMPARE(unit_of(archive, "Ma.flow"), "l/min");
    QVERIFY(!archive.sensors().contains("Ma.flow"));
    QVERIFY(archive.state(archive.sensors().at("Ma.water")).info.name == "Ma.water");
  }

  void reusedName_resolvesToItsCurrentOwner() {
    const cli::NamedArchive archive =
        make_archive({{"Ma.flow", "Ma.water"}, {"Ma.flow2", "Ma.flow"}});
    QCOMPARE(unit_of(archive, "Ma.flow"), "sccm");
    QCOMPARE(unit_of(archive, "Ma.water"), "l/min");
  }
};

QTEST_GUILESS_MAIN(TstNamedArchive)
#include "tst_named_archive.moc"
