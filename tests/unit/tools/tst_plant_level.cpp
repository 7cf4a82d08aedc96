// Goal: a running process sees the plant's level rise, and asks its daemon once per site view.
// Method: upgrades or removes the last old host of a plant in memory.
#include <QtTest>

#include "plant_harness.h"
#include "platform/tools/plant_level.h"

using namespace cohort;

namespace {

constexpr std::uint32_t kOldLevel = kNewestLevel - 1;

template <typename T>
task::Task<void> store_result(task::Task<T> call, std::optional<T>* result) {
  *result = co_await std::move(call);
}

/// A plant in which only site 3 runs the old release, and a process on site 1.
struct MixedPlant {
  MixedPlant() {
    plant.set_newest_level(kNewestLevel);
    restart(1);
    restart(2);
    app = &plant.open(1);
    if (!finish(app->process().connect())) qFatal("cannot connect");
    app->spawn(store_result(tools::until_plant_has(app->process(), {kNewestLevel}), &has_feature));
    plant.run(seconds(2));
  }
  void restart(std::uint16_t site) {
    plant.kill_site(site);
    plant.run(seconds(1));
    plant.start(site);
    plant.run(seconds(2));
  }
  template <typename T>
  T finish(task::Task<T> call) {
    std::optional<T> result;
    app->spawn(store_result(std::move(call), &result));
    plant.run_until([&result] { return result.has_value(); });
    if (!result) qFatal("the call does not return");
    return *result;
  }
  std::uint32_t level() { return finish(tools::plant_level(app->process())); }

  std::optional<bool> has_feature;
  test::Plant plant{3, kOldLevel};
  test::App* app = nullptr;
};

}  // namespace

class TstPlantLevel : public QObject {
  Q_OBJECT

 private slots:
  void level_lastHostUpgraded_rises() {
    MixedPlant mixed;
    QCOMPARE(mixed.level(), kOldLevel);
    QVERIFY(!mixed.has_feature.has_value());
    mixed.restart(3);
    QCOMPARE(mixed.level(), kNewestLevel);
    QVERIFY(mixed.has_feature.value_or(false));
  }

  void level_absentOldHostRemoved_rises() {
    MixedPlant mixed;
    mixed.plant.kill_site(3);
    mixed.plant.run(seconds(2));
    QCOMPARE(mixed.level(), kOldLevel);
    wire::PlantChange change;
    change.kind = wire::PlantChangeKind::kRemoveHost;
    change.host.site = SiteId{3};
    QVERIFY(mixed.finish(mixed.app->process().change_plant(change)));
    QCOMPARE(mixed.level(), kNewestLevel);
  }

  void level_sameSiteView_needsNoRoundTrip() {
    MixedPlant mixed;
    std::optional<std::uint32_t> level;
    mixed.app->spawn(store_result(tools::plant_level(mixed.app->process()), &level));
    mixed.app->scheduler().run(mixed.plant.now());
    QCOMPARE(level.value_or(0), kOldLevel);
  }

  void wait_sessionEnds_returnsFalse() {
    MixedPlant mixed;
    mixed.plant.cut(1);
    mixed.plant.run(seconds(2));
    QVERIFY(!mixed.has_feature.value_or(true));
  }
};

QTEST_GUILESS_MAIN(TstPlantLevel)
#include "tst_plant_level.moc"
