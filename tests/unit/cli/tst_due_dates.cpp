// Goal: a dry run lists the lots that a command would make overdue, and respects its time limit.
// Method: simulate the Mini-Fab example with WIP, with and without a command.
#include "services/programs/cli/simulate/due_dates.h"

#include <QtTest>

#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;

namespace {

planning::PlantCut plant_with_wip() {
  planning::PlanOptions options;
  options.model = test::mini_fab();
  planning::OfflinePlant plant(options);
  const auto planned = plant.command(dispatch::ReleasePlan{"week", 20});
  QTest::qVerify(planned && !planned->refused, "the lots are planned", "", __FILE__, __LINE__);
  while (plant.now_ms() < 20 * stations::kPlantHour) {
    const auto advanced = plant.next();
    if (!advanced || !*advanced) break;
  }
  return {plant.book(), plant.now_ms()};
}

}  // namespace

class TstDueDates : public QObject {
  Q_OBJECT

 private slots:
  void heldLot_isReportedAsLate() {
    const planning::PlantCut cut = plant_with_wip();
    const std::string lot = cut.book.book().active.begin()->first;
    const std::string text =
        cli::effect_on_due_dates(cut, dispatch::HoldLot{lot, "look"}, seconds(60));
    QVERIFY2(text.starts_with("; would become late: " + lot), text.c_str());
  }

  void lotThatTheCommandCloses_isNotReported() {
    const planning::PlantCut cut = plant_with_wip();
    const auto& active = cut.book.book().active;
    const auto waiting = std::ranges::find_if(active, [](const auto& entry) {
      return entry.second.state == dispatch::LotState::kWaiting;
    });
    QVERIFY(waiting != active.end());
    const std::string lot = waiting->first;
    for (const dispatch::Command& command : std::vector<dispatch::Command>{
             dispatch::ScrapWafers{lot, 0, "broken"}, dispatch::CancelLot{lot, "not needed"}}) {
      const std::string text = cli::effect_on_due_dates(cut, command, seconds(60));
      QVERIFY2(!text.empty() && !text.contains(lot), text.c_str());
    }
  }

  void timeout_isReported() {
    const planning::PlantCut cut = plant_with_wip();
    const std::string text = cli::effect_on_due_dates(cut, dispatch::Tick{}, Duration{});
    QVERIFY2(text.starts_with("; effect on due dates unknown"), text.c_str());
  }
};

QTEST_GUILESS_MAIN(TstDueDates)
#include "tst_due_dates.moc"
