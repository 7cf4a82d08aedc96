// Goal: at least 80 % of the lots finish within the range that was forecast at their start, and the
// ranges are narrow enough to be useful.
// Method: scripted operators run the example line on a day shift, with track-ins and track-outs.
// They share no code with the forecast's operators, and exceed each planned time by a random
// amount.
#include <QtTest>

#include "platform/base/rng.h"
#include "program/paths.h"
#include "services/planning/forecast/backtest.h"
#include "services/planning/plant_sheets/converter.h"
#include "services/plant_book/rules/working_time.h"

using namespace cohort;

namespace {

namespace book = services::dispatch;
using stations::PlantTime;

constexpr PlantTime kScriptMinute = stations::kPlantMinute;
constexpr PlantTime kScriptHour = stations::kPlantHour;
constexpr PlantTime kScriptDay = 24 * kScriptHour;

/// Returns the example line with two operators, without measurements, masks and materials.
stations::PlantModel staffed_diode_line() {
  services::sheets::SheetFiles files{{"calendar.csv", "Hours,Operators\nMon-Fri 08:00-16:00,2\n"}};
  for (const std::string name : {"routes.csv", "tools.csv", "products.csv"}) {
    QFile file(tests::source_path("deploy/config/diode-line/" + name));
    if (!file.open(QIODevice::ReadOnly)) qFatal("cannot read the example");
    files[name] = file.readAll().toStdString();
  }
  services::sheets::ConversionLog log;
  stations::PlantModel model =
      convert_sheets(files, {}, {.path = "/line.toml", .plant_name = "line"}, log).value().model;
  for (stations::Route& route : model.routes) route.step_specs.clear();
  for (stations::Family& family : model.families) {
    family.staffing.attendance = family.name.starts_with("FURNACE")
                                     ? stations::Attendance::kUnattended
                                     : stations::Attendance::kHandsOn;
  }
  return model;
}

class ScriptedShift {
 public:
  explicit ScriptedShift(std::uint64_t seed) : random_(seed) {
    plant.apply(book::UseLevel{kNewestLevel}, 0);
  }

  /// Does one minute's work.
  void work(PlantTime now) {
    if (now / kScriptDay % 7 > 4 || now % kScriptDay < 8 * kScriptHour || time_left(now) < 0)
      return;
    plant.apply(book::Tick{}, now);
    std::erase_if(jobs_, [&](const Job& job) {
      if (job.end_ms > now) return false;
      const auto out = plant.apply(book::TrackOut{.lot = job.lot, .step = job.step}, now);
      if (out.refused) qFatal("%s", out.refused->text.c_str());
      if (!plant.book().active.contains(job.lot)) finished_ms[job.lot] = now;
      return true;
    });
    std::vector<std::pair<std::pair<bool, PlantTime>, std::string>> waiting;
    for (const auto& [name, lot] : plant.book().active) {
      if (lot.order == 0) waiting.push_back({{lot.timers.empty(), lot.since_ms}, name});
    }
    std::ranges::sort(waiting);
    for (const auto& entry : waiting) try_to_start(entry.second, now);
  }

  book::PlantBook plant{staffed_diode_line(), book::Policy::kFifo};
  std::map<std::string, PlantTime> finished_ms;

 private:
  struct Job {
    std::string lot;
    std::uint16_t step = 0;
    PlantTime end_ms = 0;
    bool needs_operator = false;
  };

  static PlantTime time_left(PlantTime now) { return (16 * kScriptHour) - (now % kScriptDay); }

  void try_to_start(const std::string& name, PlantTime now) {
    // An engineer reviews a queue-time violation at once.
    if (!plant.book().active.at(name).holds.empty())
      plant.apply(book::ReleaseHold{.lot = name, .reason = "reviewed"}, now);
    const book::Book& state = plant.book();
    const book::Lot& lot = state.active.at(name);
    const stations::Recipe& recipe = state.recipe_of(lot);
    const bool is_hands_on = !state.model.families[recipe.family].name.starts_with("FURNACE");
    if (std::ranges::count(jobs_, true, &Job::needs_operator) == 2 || time_left(now) == 0 ||
        (is_hands_on && recipe.process_ms > time_left(now)) || !shift_warning(state, lot).empty())
      return;
    const std::uint16_t step = lot.step;
    // From 10 % faster to 40 % slower than planned. People hurry to finish before the shift ends.
    const auto percent = static_cast<PlantTime>(90 + random_.below(51));
    const PlantTime length = is_hands_on
                                 ? std::min(recipe.process_ms * percent / 100, time_left(now))
                                 : recipe.process_ms;
    for (const stations::Station& tool : state.model.stations) {
      if (tool.family != recipe.family) continue;
      const book::TrackIn command{.lot = name, .station = tool.name, .steps = std::to_string(step)};
      if (!plant.apply(command, now).refused)
        return jobs_.push_back({name, step, now + length, is_hands_on});
    }
  }

  Rng random_;
  std::vector<Job> jobs_;
};

}  // namespace

class TstEtaRanges : public QObject {
  Q_OBJECT

 private slots:
  void scriptedOperators_finishWithinTheForecastRange_data() {
    QTest::addColumn<unsigned>("script");
    for (const unsigned script : {1U, 2U}) QTest::addRow("script %u", script) << script;
  }
  void scriptedOperators_finishWithinTheForecastRange() {
    QFETCH(unsigned, script);
    constexpr int kWeeks = 50;
    ScriptedShift shift(script);
    Rng random = Rng(script).fork("starts");
    std::map<std::string, services::planning::LotEstimate> etas;
    for (PlantTime now = 0; now < (kWeeks + 2) * stations::kPlantWeek; now += kScriptMinute) {
      shift.work(now);
      // Three lots a week on average, at any full hour of a shift.
      const PlantTime hour = now % kScriptDay / kScriptHour;
      if (now >= kWeeks * stations::kPlantWeek || now % kScriptHour != 0 || hour < 8 || hour > 15 ||
          now / kScriptDay % 7 > 4 || random.below(40) >= 3)
        continue;
      const std::string name = fmt::format("L{}", etas.size());
      QVERIFY(!shift.plant.apply(book::ReleaseLots{"Diode", 1, name}, now).refused);
      std::vector<std::vector<services::planning::ForecastLot>> runs;
      for (std::uint64_t seed = 1; seed <= 10; ++seed)
        runs.push_back(services::planning::run_forecast({shift.plant, now}, {}, seed).value());
      for (const auto& eta : services::planning::compute_etas(runs)) {
        if (eta.lot == name) etas[name] = eta;
      }
    }
    int within = 0;
    int narrow = 0;
    for (const auto& [name, eta] : etas) {
      // A new plant has no back-test yet.
      const auto range = widened(eta.ready.value(), eta.released_ms, {});
      const PlantTime finished_ms = shift.finished_ms.at(name);
      within += range.first_ms <= finished_ms && finished_ms <= range.last_ms ? 1 : 0;
      narrow += range.last_ms - range.first_ms <= (range.mean_ms - eta.released_ms) / 2 ||
                        range.calendar->worked(range.first_ms, range.last_ms) <= 8 * kScriptHour
                    ? 1
                    : 0;
    }
    qInfo("%zu lots: %d within their range, %d ranges narrow", etas.size(), within, narrow);
    QCOMPARE_GE(within * 100, 80 * std::ssize(etas));
    QCOMPARE(narrow, std::ssize(etas));
  }
};

QTEST_GUILESS_MAIN(TstEtaRanges)
#include "tst_eta_ranges.moc"
