// Goal: each value counts once, for the group of its wafer, and only if it is the wafer's latest
// valid one. Method: the reply for a lot whose slots 3 and 4 ran a variant and were merged back.
#include "services/programs/cli/lots/lot_comparison.h"

#include <fmt/format.h>

#include <QtTest>

using namespace cohort;

namespace {

using ComparedStep = services::scheduling::StepRow;

ComparedStep measured_step(std::int64_t job, const char* operation, const char* recipe,
                           std::vector<services::scheduling::ValueRow> values) {
  ComparedStep step;
  step.station = "OVEN";
  step.order = step.completed_ms = job;
  step.details = {operation, recipe};
  step.quantities = {{.name = "thickness", .unit = "nm", .high = 42, .values = std::move(values)}};
  return step;
}

services::scheduling::LotDetail merged_lot() {
  services::scheduling::LotDetail lot;
  lot.lot = "L";
  lot.wafer_slots = {{1, "W1"}, {2, "W2"}, {3, "W3"}, {4, "W4"}};
  const ComparedStep before = measured_step(1, "10", "clean", {{"W1", 1, 1}, {"W3", 3, 3}});
  const ComparedStep after = measured_step(9, "30", "poly", {{"", 0, 7}});
  ComparedStep typo = measured_step(6, "25", "dry", {{"W1", 1, 400}});
  typo.is_void = true;
  lot.history = {before, measured_step(2, "20", "oxide", {{"W1", 1, 99}}),
                 measured_step(4, "20", "oxide", {{"W1", 1, 38}, {"W1", 1, 40}, {"W2", 2, 45}}),
                 typo, after};
  lot.wafer_groups = {
      {{"W3", "W4"}, {"X"}, {before, measured_step(5, "20", "oxide+short", {{"", 0, 30}}), after}}};
  return lot;
}

std::string compared(const services::scheduling::LotDetail& lot,
                     const cli::WaferGrouping& grouping) {
  const auto comparison = cli::compare_wafers(std::span(&lot, 1), grouping);
  if (!comparison) return comparison.error().text;
  std::string text;
  for (const cli::LotComparison::Row& row : comparison->rows) {
    text += fmt::format("{} {}: {} x {:.4g}; ", row.operation, row.group, row.count, row.mean);
  }
  return text;
}

}  // namespace

class TstLotComparison : public QObject {
  Q_OBJECT

 private slots:
  void defaultGroups_areTheLotsBeforeTheMerge() {
    QCOMPARE(compared(merged_lot(), {}),
             "10 L: 1 x 1; 10 X: 1 x 3; 20 L: 3 x 41; 20 X: 1 x 30; 30 (no slot): 1 x 7; ");
  }

  void statistics_coverAllSites() {
    const auto lot = merged_lot();
    const cli::LotComparison comparison = cli::compare_wafers(std::span(&lot, 1), {}).value();
    const cli::LotComparison::Row& row = comparison.rows.at(2);
    QCOMPARE(fmt::format("{} {} {} {}", row.wafers, row.min, row.max, row.out_of_limits),
             "2 38 45 1");
    QCOMPARE(row.deviation.value(), std::sqrt(13.0));
    QVERIFY(!comparison.rows.at(3).deviation);
  }

  void operation_groupsByRecipe() {
    QVERIFY(compared(merged_lot(), {"20"}).starts_with("10 oxide: 1 x 1; 10 oxide+short: 1 x 3; "));
    QVERIFY(compared(merged_lot(), {"25"}).starts_with("none of the wafers"));
  }

  void slotGroups_leaveOutOtherWafers() {
    const auto group = [](const char* text) { return cli::parse_slot_group(text).value(); };
    QCOMPARE(
        compared(merged_lot(), {"", {group("2"), group("3-4")}}),
        "10 slots 3-4: 1 x 3; 20 slots 2: 1 x 45; 20 slots 3-4: 1 x 30; 30 (no slot): 1 x 7; ");
    QCOMPARE(compared(merged_lot(), {"", {group("1,2"), group("2")}}), "slot 2 is in two groups");
    QCOMPARE(compared(merged_lot(), {"", {group("9")}}), "there is no wafer in slots 9");
    for (const char* text : {"", "0", "26", "3-1", "1,", "1-", "1 2", "-1"}) {
      QVERIFY2(!cli::parse_slot_group(text), text);
    }
  }

  void scrappedWafer_keepsItsEarlierValues() {
    auto lot = merged_lot();
    lot.wafer_slots.erase(lot.wafer_slots.begin());
    lot.scraps = {{"W1", 1, 3, 3, 0, "broken"}};
    QVERIFY(compared(lot, {}).contains("20 L: 3 x 41; "));
  }
};

QTEST_GUILESS_MAIN(TstLotComparison)
#include "tst_lot_comparison.moc"
