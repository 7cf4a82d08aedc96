// Goal: reported figures follow their definitions, and what-if changes do what they say.
// Method: use fabs whose results can be calculated, and seeded random input for the histogram and
// the change parser.
#include "services/planning/simulation/study/operating_curve.h"
#include "unit/simulation/small_study.h"

using namespace cohort::services::simulation;

namespace {

/// Starts 12 lots of 20 wafers per day, each of which takes exactly 35 days.
SmallFab slow_fab() {
  SmallFab small;
  small.lots(small.route({step_at(small.group(1, GroupKind::kWait), 35 * kDay)}), {2 * kHour});
  small.fab.lots[0].wafers = 20;
  return small;
}

/// Starts 84 lots of "Logic 7" and 42 ten-wafer lots of a second product per week.
Scenario two_products() {
  SmallFab small;
  const auto route = small.route({step_at(small.group(2), kHour)});
  small.fab.lots[small.lots(route, {2 * kHour, kHour})].name = "Logic 7";
  small.fab.lots[small.lots(route, {4 * kHour})].wafers = 10;
  small.fab.crews = {{"loaders"}};
  return scenario_of(small.fab);
}

}  // namespace

class TestStudy : public QObject {
  Q_OBJECT
 private slots:
  void settledFab_shipsWhatItStarts() {
    const Outcome outcome = simulate(scenario_of(slow_fab().fab));
    for (const TypeSummary& lots : {outcome.summary.lots[0], outcome.summary.total}) {
      QCOMPARE(*lots.finished_a_day.mean, 12.0);
      QCOMPARE(*lots.wafer_outs_per_week.mean, 12.0 * 7 * 20);
      QCOMPARE(*lots.x_factor.mean, 1.0);
      QCOMPARE(*lots.percentile_days(95), 35.0);
    }
    QCOMPARE(*outcome.summary.lots_in_fab.mean, 12.0 * 35);
    QCOMPARE(*outcome.summary.wafers_in_fab.mean, 12.0 * 35 * 20);
    QVERIFY(outcome.trend.is_settled() && !outcome.trend.suggested_warm_up);
  }

  void outsAndScrap_addUpToStartsAndInitialWip() {
    SmallFab small = slow_fab();
    small.fab.lots[0].yield = 750'000;
    small.fab.lots[0].max_lots = 1000;
    small.fab.initial.resize(200);
    const Summary summary = simulate(scenario_of(small.fab), nullptr, 20).summary;
    QCOMPARE(*summary.lots[0].finished_a_day.mean + *summary.scrapped_a_day.mean, 1200.0 / 180);
  }

  void onTime_countsOverdueWip_andNeedsADueDate() {
    SmallFab small;
    const auto route = small.route({step_at(small.group(1), kHour)});
    small.fab.lots[small.lots(route, {kHour}, 20)].due_after = 0;
    small.fab.lots[small.lots(route, {kDay})].first_release = 0;
    small.fab.lots[0].first_release = kMinute;
    const Summary summary = simulate(scenario_of(small.fab), nullptr, 0).summary;
    QVERIFY(!summary.lots[0].on_time.mean);
    QCOMPARE(*summary.lots[1].on_time.mean, 1.0 / 199);
  }

  void transients_areReported() {
    Scenario scenario = scenario_of(slow_fab().fab);
    QVERIFY(simulate(scenario, nullptr, 0).trend.suggested_warm_up >= 35U);
    scenario.horizon = 30 * kDay;
    const WipTrend filling = simulate(scenario, nullptr, 0).trend;
    QCOMPARE(to_string(filling.state), "growing");
    QCOMPARE(filling.lots_per_day, 12.0);
    QCOMPARE(to_string(simulate(scenario, nullptr, 26).trend.state), "unknown");
    Fab draining = *two_products().fab;
    draining.initial.resize(8000);
    QCOMPARE(to_string(simulate(scenario_of(draining)).trend.state), "falling");
  }

  void percentiles_areAccurateAtEveryScale() {
    cohort::Rng rng(7);
    for (const Ms scale : {Ms{100}, kMinute, kDay, 300 * kDay}) {
      std::vector<Ms> times(1000);
      std::array<CycleTimeHistogram, 2> halves;
      for (Ms& time : times) {
        time = draw_exponential(rng, scale);
        halves[below(rng, 2)].add(time);
      }
      halves[0].merge(halves[1]);
      std::ranges::sort(times);
      for (const std::size_t rank : {125U, 500U, 875U, 1000U}) {
        const Ms error = *halves[0].percentile(static_cast<double>(rank) / 1000) - times[rank - 1];
        QVERIFY(error >= 0 && error <= times[rank - 1] / 250);
      }
    }
  }

  void startsChange_setsTheRate() {
    const std::pair<const char*, double> cases[] = {{"starts +10%", 138.6},
                                                    {" Starts  -50 % ", 63},
                                                    {"starts 150%", 189},
                                                    {"starts 10/day", 70},
                                                    {"starts 1260 wafers/week", 63},
                                                    {"starts Logic 7 30/week", 72},
                                                    {"starts logic7 +6 lots/week", 132},
                                                    {"starts L1 100 wafers / day", 154},
                                                    {"starts L1 0", 84},
                                                    {"starts L1 -42/week", 84},
                                                    {"starts 365/month", 84}};
    for (const auto& [change, weekly_lots] : cases) {
      const Outcome outcome = simulate(changed(two_products(), change));
      QVERIFY2(std::abs(outcome.capacity.lots_per_week - weekly_lots) < 0.001, change);
      QVERIFY2(std::abs(7 * *outcome.summary.starts_per_day.mean / weekly_lots - 1) < 0.02, change);
    }
    const Scenario restarted = changed(changed(two_products(), "starts 0"), "starts L1 +14/week");
    QCOMPARE(restarted.capacity().lots_per_week, 14.0);
  }

  void invalidChange_isRefusedWithTheReason() {
    const std::pair<const char*, const char*> cases[] = {{"", "allowed: 'starts +10%'"},
                                                         {"tools G0", "allowed: 'starts"},
                                                         {"tools Litho +1", "the model has G0"},
                                                         {"tools G0 -2", "from 2 to 0"},
                                                         {"tools G0 +65536", "allowed: 1 to"},
                                                         {"crew loaders 1.5", "whole number"},
                                                         {"starts 30", "30/week"},
                                                         {"starts 1,200/week", "30/week"},
                                                         {"starts -101%", "negative"},
                                                         {"starts 99999999/day", "would start"},
                                                         {"starts X 3/week", "Logic 7, L1"},
                                                         {"station Me down 8h", "--live"}};
    for (const auto& [change, reason] : cases) {
      const auto result = apply_changes(two_products(), std::array{std::string(change)});
      QVERIFY2(!result && result.error().text.contains(reason), change);
    }
  }

  void randomChanges_areRefusedOrGiveAFabThatRuns() {
    constexpr std::array kKeywords = {"starts ", "tools G0 ", "crew loaders ", "starts L1 ", ""};
    constexpr std::array kPieces = {
        " ",   "+",   "-", "0",     "7",      "0.001", "99999999999999999999",
        "1e9", "nan", "%", "/week", "wafers", "\xff"};
    cohort::Rng rng(11);
    const Scenario base = two_products();
    int accepted = 0;
    for (int round = 0; round < 5000; ++round) {
      std::string text = kKeywords[below(rng, kKeywords.size())];
      for (auto count = below(rng, 5); count > 0; --count)
        text += kPieces[below(rng, kPieces.size())];
      const auto result = apply_changes(base, std::array{text});
      QVERIFY2(
          result ? run(*result->fab, {.days = 1}).has_value() : result.error().text.contains(text),
          text.c_str());
      accepted += result ? 1 : 0;
    }
    QVERIFY(accepted > 50);
  }

  void toolInAnUnusedGroup_changesNoRandomNumbers() {
    SmallFab small;
    small.group(1);
    small.lots(small.route({step_at(small.group(2), kHour)}), {kHour, kHour});
    small.fab.groups[1].breakdowns = {.first = kHour, .between = 9 * kHour, .repair = kHour};
    const Outcome baseline = simulate(scenario_of(small.fab));
    const Outcome other = simulate(changed(baseline.scenario, "tools G0 +1"), &baseline);
    QVERIFY(baseline.summary.total.cycle_time_days.ci95 > 0);
    QCOMPARE(*other.changes->cycle_time.ci95, 0.0);
  }

  void operatingCurve_followsTheQueueingFormula() {
    SmallFab small;
    small.lots(small.route({step_at(small.group(1), 6 * kMinute)}),
               {8 * kMinute, Distribution::kExponential});
    const auto points = *curve_scenarios(scenario_of(small.fab), {});
    QCOMPARE(points.size(), 8U);
    QCOMPARE(std::ranges::count(points, "starts 100.0%", &Scenario::name), 1);
    for (const Scenario& point : std::span(points).first(4)) {
      const Outcome outcome = simulate(point);
      const double load = outcome.bottleneck->load;
      const double md1 = 1 + load / (2 * (1 - load));
      QCOMPARE_LT(std::abs(*outcome.summary.total.x_factor.mean / md1 - 1), 0.05);
    }
  }
};

QTEST_GUILESS_MAIN(TestStudy)
#include "tst_study.moc"
