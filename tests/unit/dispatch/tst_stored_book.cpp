// Goal: encodings and dispatch decisions match those of the released version, and every logged
// command can be decoded, including rejected commands.
// Method: compare long random runs of two plants with digests recorded from the released version.
#include <QtTest>

#include "random_plant.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

/// Adds `bytes` to a 64-bit FNV-1a digest.
void add(std::uint64_t& digest, ByteView bytes) {
  for (const std::uint8_t byte : bytes) digest = (digest ^ byte) * 0x100000001b3ULL;
}

/// Removes the stocker from the model. With a stocker, every station would always be a dispatch
/// candidate.
stations::PlantModel without_stocker(stations::PlantModel model) {
  const auto place = std::ranges::find(model.families, stations::EquipmentKind::kStocker,
                                       &stations::Family::kind) -
                     model.families.begin();
  const auto family = static_cast<std::size_t>(place);
  std::erase_if(model.stations, [family](const auto& each) { return each.family == family; });
  model.families.erase(model.families.begin() + place);
  for (auto& station : model.stations) station.family -= station.family > family ? 1 : 0;
  for (auto& recipe : model.recipes) recipe.family -= recipe.family > family ? 1 : 0;
  return model;
}

struct Run {
  std::uint64_t books = 0xcbf29ce484222325ULL;     ///< Digest of every tenth book.
  std::uint64_t commands = 0xcbf29ce484222325ULL;  ///< Digest of the encoded commands.
  std::uint64_t orders = 0;
  bool is_read_back = true;
};

Run run(const stations::PlantModel& model, std::uint64_t seed) {
  test::RandomPlant plant(model, seed);
  Run seen;
  for (int i = 0; i < 3000; ++i) {
    const Command command = plant.next();
    const Bytes bytes = encode_command(command);
    add(seen.commands, bytes);
    const auto again = decode_command(bytes);
    seen.is_read_back = seen.is_read_back && again && encode_command(*again) == bytes;
    plant.book.apply(command, plant.at);
    if (i % 10 != 0) continue;
    const Bytes book = plant.book.encode();
    add(seen.books, book);
    const auto copy = PlantBook::decode(book);
    seen.is_read_back = seen.is_read_back && copy && copy->book() == plant.book.book();
  }
  seen.orders = plant.book.book().counters.orders_created;
  return seen;
}

}  // namespace

class TstStoredBook : public QObject {
  Q_OBJECT
 private slots:
  void randomRuns_matchTheReleaseEncoding_data() {
    QTest::addColumn<bool>("is_bay");
    QTest::addColumn<quint64>("seed");
    QTest::addColumn<quint64>("books");
    QTest::addColumn<quint64>("commands");
    QTest::addColumn<quint64>("orders");
    QTest::newRow("mini-fab 1") << false << quint64(1) << quint64(11557125263938411313U)
                                << quint64(14167944984374132147U) << quint64(226);
    QTest::newRow("mini-fab 2") << false << quint64(2) << quint64(11014662505906428214U)
                                << quint64(14828108880750990453U) << quint64(666);
    QTest::newRow("mini-fab 3") << false << quint64(3) << quint64(6143010117777373145U)
                                << quint64(8481022993084954348U) << quint64(527);
    QTest::newRow("mini-fab 4") << false << quint64(4) << quint64(2610909451741283047U)
                                << quint64(784247546306823401U) << quint64(737);
    QTest::newRow("bay 1") << true << quint64(1) << quint64(5835805125808451884U)
                           << quint64(7955088714033965602U) << quint64(376);
    QTest::newRow("bay 2") << true << quint64(2) << quint64(8312391200959099125U)
                           << quint64(17543834568308303136U) << quint64(545);
    QTest::newRow("bay 3") << true << quint64(3) << quint64(13510013031785280761U)
                           << quint64(17215705335521590329U) << quint64(561);
    QTest::newRow("bay 4") << true << quint64(4) << quint64(17065461466140999304U)
                           << quint64(5995787606985180125U) << quint64(349);
  }
  void randomRuns_matchTheReleaseEncoding() {
    QFETCH(bool, is_bay);
    QFETCH(quint64, seed);
    QFETCH(quint64, books);
    QFETCH(quint64, commands);
    QFETCH(quint64, orders);
    const Run seen = run(is_bay ? test::bay() : test::mini_fab(), seed);
    QVERIFY(seen.is_read_back);
    QCOMPARE(quint64(seen.orders), orders);
    QCOMPARE(quint64(seen.commands), commands);
    QCOMPARE(quint64(seen.books), books);
  }

  /// Refused commands are logged too.
  void commandWithOversizedText_isRefusedButDecodable() {
    const std::string name(100, 'x');
    const std::string reason(5000, 'y');
    for (const Command& command :
         {Command(HoldLot{name, reason}), Command(SetPolicy{name}),
          Command(ScrapWafers{"L", 0, reason, std::vector<std::uint8_t>(40, 3)})}) {
      PlantBook book(test::mini_fab(), Policy::kFifo);
      QVERIFY(book.apply(command, 0).refused.has_value());
      const auto again = decode_command(encode_command(command));
      QVERIFY(again.has_value());
      QCOMPARE(encode_command(*again), encode_command(command));
    }
  }

  void bookWithManyVehicles_isDecodable() {
    stations::PlantModel model = test::bay();
    for (stations::Family& family : model.families) {
      if (family.kind != stations::EquipmentKind::kTransporter) continue;
      family.kind = stations::EquipmentKind::kTransferController;
      family.vehicles = stations::limits::kVehiclesPerController;
      family.lots_most = 1;
    }
    while (model.stations.size() < stations::limits::kStations) {
      stations::Station more = model.stations.front();
      more.name = "X" + std::to_string(model.stations.size());
      model.stations.push_back(more);
    }
    QVERIFY(stations::check_model(model).has_value());
    const PlantBook book(model, Policy::kFifo);
    QVERIFY(book.book().stations.size() > stations::limits::kStations);
    QVERIFY(PlantBook::decode(book.encode()).has_value());
  }

  /// A copied book rebuilds its queues, while the original updates them incrementally.
  void incrementalQueues_matchRebuiltQueues_data() {
    QTest::addColumn<bool>("is_bay");
    QTest::addColumn<bool>("has_stocker");
    QTest::addColumn<QString>("policy");
    for (const char* policy : {"", "planned-clock", "critical-ratio"}) {
      const auto name = [policy](const char* plant) {
        return QByteArray(plant) + ' ' + (*policy == 0 ? "changing" : policy);
      };
      QTest::newRow(name("mini-fab")) << false << false << policy;
      QTest::newRow(name("bay")) << true << true << policy;
      QTest::newRow(name("bay without a stocker")) << true << false << policy;
    }
  }
  void incrementalQueues_matchRebuiltQueues() {
    QFETCH(bool, is_bay);
    QFETCH(bool, has_stocker);
    QFETCH(QString, policy);
    for (const std::uint64_t seed : {1U, 2U}) {
      test::RandomPlant plant(!is_bay       ? test::mini_fab()
                              : has_stocker ? test::bay()
                                            : without_stocker(test::bay()),
                              seed);
      plant.book.apply(UseLevel{kNewestLevel}, 0);
      plant.book.apply(KeepArchive{{20, 4, services::dispatch::limits::kYear}}, 0);
      const SetPolicy kept{policy.toStdString()};
      if (!policy.isEmpty()) plant.book.apply(kept, 0);
      for (int i = 0; i < 1500; ++i) {
        Command command = plant.next();
        if (!policy.isEmpty() && std::holds_alternative<SetPolicy>(command)) command = kept;
        PlantBook copy = plant.book;
        copy.apply(command, plant.at);
        plant.book.apply(command, plant.at);
        QCOMPARE(plant.book.next_tick().value_or(-1), copy.next_tick().value_or(-1));
        QVERIFY2(plant.book.book() == copy.book(), qPrintable(QString::number(i)));
      }
    }
  }
};

QTEST_GUILESS_MAIN(TstStoredBook)
#include "tst_stored_book.moc"
