// Goal: members that have caught up hold the same history (guarantee SH1), an answer that claims
//   to be complete is complete (guarantee SH3), run statistics outlive their readings, and only a
//   limit deletes data.
// Method: seeded scenarios on three real members with SQLite stores, compared with plain maps.
//   COHORT_HISTORY_SEEDS=FIRST..LAST selects other seeds. Fixed scenarios cover the faults that the
//   seeds do not inject.
#include <fmt/format.h>

#include <QTest>
#include <algorithm>

#include "platform/base/rng.h"
#include "sensors/protocol/measurements.h"
#include "unit/history/history_model.h"
#include "unit/sensors/store_files.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

constexpr int kRounds = 14;
/// Number of readings that is certain to give a day its own volume, if they are sealed together.
constexpr std::int64_t kDenseDay = 24'000;
constexpr WallTime kNever{sensors::limits::kTimeNs};

struct LiveSensor {
  SensorInfo info;
  std::int64_t interval_ns = 0;
};
/// The first two have runs. The last one's station sometimes has a wrong clock.
const std::array<LiveSensor, 3> kLiveSensors{{{{"Ma.flow", "Ma", "flow", "l/min"}, kMinuteNs},
                                              {{"Mb.flow", "Mb", "flow", "l/min"}, 4 * kMinuteNs},
                                              {{"Mc.flow", "Mc", "flow", "l/min"}, 6 * kMinuteNs}}};
const SensorInfo kImported{"Lab.flow", "Lab", "flow", "l/min"};

/// One seed. Each round injects at most one fault, changes the history while the fault lasts, and
/// lets the members catch up.
class Scenario {
 public:
  Scenario(std::uint64_t seed, Coverage& coverage)
      : random_(seed), coverage_(coverage), checker_(plant_, model_, coverage) {}

  /// Returns the first violation and what led to it, or an empty text.
  std::string run() {
    is_large_ = random_.chance(0.2);
    const bool has_equal_limits = random_.chance(0.4);
    PerClass<RetentionLimits> limits = draw_limits();
    for (const std::uint16_t site : kSites) {
      if (!has_equal_limits) limits = draw_limits();
      plant_.options(site).limits = limits;
      plant_.options(site).sealed_at =
          static_cast<std::size_t>(is_large_ ? kDenseDay : between(100, 1'500));
      note(fmt::format("site {} keeps {} readings, {} bytes, {} days; {} results, {} days", site,
                       limits.readings.max_items, limits.readings.max_bytes,
                       limits.readings.max_days, limits.results.max_items,
                       limits.results.max_days));
      plant_.start(site);
    }
    expect(0, plant_.synchronize());
    collect();
    for (int round = 0; round < kRounds && violation_.empty(); ++round) play_round();
    if (violation_.empty()) return {};
    for (const std::uint16_t site : kSites) {
      trace_ += fmt::format("---- site {}\n{}", site, plant_.log(site));
    }
    return violation_ + "\n" + trace_;
  }

 private:
  std::int64_t between(std::int64_t min, std::int64_t max) {
    return min +
           static_cast<std::int64_t>(random_.below(static_cast<std::uint64_t>(max - min + 1)));
  }
  template <typename List>
  const auto& pick(const List& list) {
    return *std::next(list.begin(), between(0, std::ssize(list) - 1));
  }
  /// Returns a time since shortly before the first live reading, with a bias to the recent past.
  WallTime draw_past() {
    const std::int64_t age_ns = plant_.now().ns - kHistoryStart.ns + (3 * kHourNs);
    return {plant_.now().ns - between(1, between(1, age_ns))};
  }
  PerClass<RetentionLimits> draw_limits() {
    PerClass<RetentionLimits> limits;
    const std::int64_t scale = is_large_ ? 7 : 1;
    if (random_.chance(0.5)) limits.readings.max_items = scale * between(4'000, 8'000);
    if (random_.chance(0.3))
      limits.readings.max_bytes = between(120'000, 200'000) + (scale * 10'000);
    if (random_.chance(0.3)) limits.readings.max_days = between(2, 4);
    if (random_.chance(0.15)) limits.results.max_items = between(300, 600);
    if (random_.chance(0.15)) limits.results.max_days = between(4, 6);
    return limits;
  }
  Reading draw_reading(const std::string& sensor, WallTime time) {
    const std::vector<Reading> known = model_.between(sensor, time, time);
    if (!known.empty()) return known.front();
    if (random_.chance(0.005)) return {.time = time, .quality = Quality::kBad};
    return {.time = time, .value = static_cast<double>(between(0, 10'000)) / 100};
  }

  void note(const std::string& text) {
    trace_ += fmt::format("{}: {}\n", format_hours(plant_.now()), text);
  }
  void count(const std::string& situation, const std::string& details = {}) {
    ++coverage_[situation];
    note(situation + " " + details);
  }
  void expect(std::uint16_t site, const std::string& violation) {
    if (violation.empty() || !violation_.empty()) return;
    violation_ = site == 0 ? violation : fmt::format("site {}: {}", site, violation);
  }

  // ---- changes of the history

  void send(const SensorInfo& sensor, WallTime time) {
    const Reading reading = draw_reading(sensor.name, time);
    if (plant_.collect(sensor, reading)) model_.add(sensor.name, reading);
  }

  /// Lets some hours pass, and sends their readings and runs.
  void collect() {
    const WallTime from = plant_.now();
    plant_.skip(between(60, 480) * kMinuteNs);
    for (const auto& [info, interval_ns] : kLiveSensors) {
      const bool is_wrong = info.station == "Mc" && random_.chance(0.15);
      const std::int64_t error_ns = is_wrong ? between(-3, 3) * kYearNs : 0;
      if (error_ns != 0) count(error_ns > 0 ? "station clocks ahead" : "station clocks behind");
      for (std::int64_t ns = from.ns + interval_ns; ns < plant_.now().ns; ns += interval_ns) {
        send(info, {ns + error_ns});
      }
      while (random_.chance(0.2)) {
        const WallTime time = draw_past();
        count("late readings", info.name + " at " + format_hours(time));
        send(info, time);
      }
      send(info, plant_.now());
    }
    plant_.run(millis(150));
    for (std::int64_t left = between(0, 2); left > 0; --left) {
      add_run({between(from.ns, plant_.now().ns - kMinuteNs)});
    }
  }

  void add_run(WallTime from) {
    const std::string number = std::to_string(model_.runs.size());
    const WallTime to{std::min(from.ns + between(kMinuteNs, 2 * kHourNs), plant_.now().ns)};
    const sensors::Run run{
        .name = "run-" + number,
        .station = random_.chance(0.7) ? "Ma" : "Mb",
        .recipe = "etch",
        .from = from,
        .to = to,
        .lots = {{"lot-" + number}},
        .route_step = 1,
        .recipe_steps = {{"ramp", from}, {"main", {between(from.ns + 1, to.ns)}}}};
    note(fmt::format("{} at {} from {} to {}", run.name, run.station, format_hours(from),
                     format_hours(to)));
    plant_.multicast(RunBatch::kEntry, wire::to_message(RunBatch{{run}}));
    model_.runs[run.name] = run;
  }

  void measure() {
    plant_.skip(kMinuteNs);
    const std::string label = fmt::format("values {}", model_.annotations.size());
    Measurements values{"Met", "thickness", "nm", plant_.now(), 0, {{label, {}}}};
    for (std::int64_t index = 0; index < 9; ++index) {
      const WallTime time{values.time.ns + (index * Measurements::kValueSpacingNs)};
      values.series[0].values.push_back(random_.unit());
      model_.add("Met.measured_thickness", {.time = time, .value = values.series[0].values.back()});
    }
    model_.annotations[label] = values.time;
    note(label);
    plant_.multicast(protocol::kMeasurements, wire::to_message(values));
  }

  void annotate() {
    const std::string text = fmt::format("note {}", model_.annotations.size());
    const WallTime time = draw_past();
    note(text + " at " + format_hours(time));
    if (plant_.change({.change = "annotate", .text = text, .from = time}).flag("ok")) {
      model_.annotations[text] = time;
    }
  }

  /// Imports readings on a grid, so that imports repeat each other's readings.
  void import() {
    const bool is_bulk = is_large_ && random_.chance(0.4);
    const std::int64_t interval_ns =
        is_bulk ? kSecondNs / 4 : pick(std::array{5 * kSecondNs, 10 * kMinuteNs, kDayNs});
    const SensorInfo& sensor = random_.chance(0.3) ? kLiveSensors[0].info : kImported;
    const std::int64_t last_ns = (draw_past().ns / interval_ns * interval_ns) - 1;
    std::int64_t left = is_bulk ? kDenseDay : between(1, 1'000);
    const ReadingRange range{sensor.name, {last_ns - ((left - 1) * interval_ns)}, {last_ns}};
    count(interval_ns == kDayNs ? "sparse imports" : "dense imports", describe(range));
    const std::int64_t number = plant_.begin_import(range);
    if (number == 0) return expect(0, "an import could not start");
    std::set<WallTime> added;
    for (std::vector<Reading> batch; left > 0;) {
      batch.push_back(draw_reading(sensor.name, {last_ns - (--left * interval_ns)}));
      if (model_.add(sensor.name, batch.back())) added.insert(batch.back().time);
      if (left > 0 && batch.size() < sensors::limits::kBatchReadings) continue;
      // A member that rejects some readings as too old must never call their period complete.
      if (!plant_.import(sensor, std::exchange(batch, {}))) count("rejected imports");
    }
    imports_[number] = {range, std::move(added)};
  }

  void withdraw() {
    ChangeRequest request{.change = "withdraw", .text = "wrong"};
    ReadingRange range{pick(kLiveSensors).info.name, draw_past(), {}};
    range.to = random_.chance(0.1) ? kNever : WallTime{range.from.ns + between(0, 3 * kHourNs)};
    std::optional<std::set<WallTime>> imported;
    if (!imports_.empty() && random_.chance(0.4)) {
      request.import = pick(imports_).first;
      std::tie(range, imported) = imports_.extract(request.import).mapped();
    } else {
      request.sensor = range.sensor;
      request.from = range.from;
      request.to = range.to;
    }
    count("withdrawals", describe(range));
    WallTime horizon = kNever;
    for (const std::uint16_t site : kSites) {
      if (!plant_.is_running(site)) continue;
      horizon = std::min(horizon, plant_.store(site).complete_from(DataClass::kReadings));
    }
    const client::Message reply = plant_.change(request);
    if (!reply.flag("ok")) return expect(0, "a withdrawal was refused: " + reply.text("error"));
    model_.withdraw(range, horizon, imported);
    has_withdrawn_ = true;
    plant_.run(millis(600));  // Members poll for the statistics that they must invalidate.
  }

  static std::string describe(const ReadingRange& range) {
    return fmt::format("{} from {} to {}", range.sensor, format_hours(range.from),
                       format_hours(range.to));
  }

  void change_history() {
    collect();
    if (random_.chance(0.4)) measure();
    if (random_.chance(0.3)) annotate();
    if (random_.chance(0.25)) withdraw();
    if (random_.chance(0.25)) import();
    if (random_.chance(0.15)) add_run({draw_past().ns - kMinuteNs});
    plant_.run(millis(random_.chance(0.2) ? 3'000 : 20));
    for (const std::uint16_t site : kSites) {
      if (plant_.is_whole(site)) check_answers(site);
    }
  }

  // ---- faults

  void play_round() {
    const std::uint16_t site = pick(kSites);
    has_withdrawn_ = false;
    switch (random_.below(8)) {
      case 0:
        set_clock_wrong(site);
        break;
      case 1:
        corrupt_running_store(site);
        break;
      case 2:
        restart_all();
        break;
      default:
        take_down(site);
    }
    change_history();
    expect(0, plant_.synchronize());
    check_members();
  }

  void stop(std::uint16_t site) {
    if (plant_.stop(site)) count("kills");
    plant_.run(millis(300));  // The others take over its stations.
  }

  void take_down(std::uint16_t site) {
    const std::string where = fmt::format("at site {}", site);
    if (random_.chance(0.7)) {
      const StoreWork work =
          pick(std::array{StoreWork::kAppending, StoreWork::kSealing, StoreWork::kCommitting,
                          StoreWork::kCommitting, StoreWork::kExpiring, StoreWork::kWithdrawing});
      note(fmt::format("snapshot of work {} {}", static_cast<int>(work), where));
      plant_.schedule_snapshot(
          site, work, work == StoreWork::kAppending ? static_cast<int>(between(1, 12)) : 1);
      if (work == StoreWork::kWithdrawing) withdraw();
      change_history();
    }
    note("stopped " + where);
    stop(site);
    for (std::int64_t left = between(0, 2); left > 0; --left) change_history();
    const auto volumes =
        store_files(plant_.options(site).path, random_.chance(0.7) ? "readings-" : "results-");
    const bool is_replaced = random_.chance(0.3);
    if (is_replaced) {
      count("replaced disks", where);
      plant_.replace_disk(site);
    } else if (!volumes.empty() && random_.chance(0.4)) {
      const std::filesystem::path volume = pick(volumes);
      const bool is_deleted = random_.chance(0.5);
      count(is_deleted ? "deleted volumes" : "garbled volumes", volume.filename().string());
      is_deleted ? remove_sqlite(volume) : garble_sqlite(volume);
    }
    note("started " + where);
    plant_.start(site);
    expect(0, plant_.synchronize());
    if (is_replaced) check_new_member(site);
    check_answers(site);
    expect(site, checker_.check_readings(site, {kNever, kNever}));  // Also finds the damage.
    find_damaged_results(site);
    expect(0, plant_.synchronize());
  }

  void find_damaged_results(std::uint16_t site) {
    static_cast<void>(plant_.store(site).events({0}, kNever, {}, 100'000));
  }

  void restart_all() {
    count("restarts of all members");
    // The outage's gap starts at a sensor's newest reading, which a withdrawal may have moved back.
    std::erase_if(model_.summarized_runs, [this](const std::string& name) {
      const sensors::Run& run = model_.runs.at(name);
      return model_.between(run.station + ".flow", run.to, kNever).empty();
    });
    for (const std::uint16_t site : kSites) plant_.stop(site);
    plant_.run(millis(300));
    plant_.skip(between(1, 200) * kMinuteNs);
    if (random_.chance(0.4)) {
      const std::uint16_t founder = pick(kSites);
      count("restarts on an empty disk", fmt::format("at site {}", founder));
      plant_.replace_disk(founder);
      plant_.start(founder);
      expect(0, plant_.synchronize());
    }
    for (const std::uint16_t site : kSites) {
      if (!plant_.is_running(site)) plant_.start(site);
      plant_.run(millis(between(0, 300)));
    }
    expect(0, plant_.synchronize());
  }

  void corrupt_running_store(std::uint16_t site) {
    const auto volumes = store_files(plant_.options(site).path, "re");
    if (volumes.empty()) return;
    const std::filesystem::path volume = pick(volumes);
    if (corrupt_chunks(volume, fmt::format("id % 3 = {}", between(0, 2))) == 0) return;
    count("corrupt chunks", fmt::format("at site {} in {}", site, volume.filename().string()));
    check_answers(site);
    expect(site, checker_.check_readings(site, {kNever, kNever}));
    expect(0, plant_.synchronize());
  }

  void set_clock_wrong(std::uint16_t site) {
    const std::int64_t error_ns = (random_.chance(0.7) ? 1 : -1) * between(2, 20) * kYearNs;
    count(error_ns > 0 ? "host clocks ahead" : "host clocks behind",
          fmt::format("at site {}", site));
    plant_.set_clock_error(site, error_ns);
    if (random_.chance(0.5)) {
      stop(site);
      plant_.start(site);
      expect(0, plant_.synchronize());
    }
    change_history();
    plant_.set_clock_error(site, 0);
  }

  // ---- checks

  void check_answers(std::uint16_t site) {
    const WallTime horizon = plant_.store(site).complete_from(DataClass::kReadings);
    for (int query = 0; query < 4; ++query) {
      const bool is_at_horizon = query == 0 && horizon.ns > kDayNs;
      const WallTime from =
          is_at_horizon ? WallTime{horizon.ns - between(-kHourNs, kHourNs)} : draw_past();
      const WallTime to{from.ns + between(0, 2 * kHourNs)};
      expect(site, checker_.check_interval(site, {pick(model_.readings).first, from, to}));
    }
    std::multiset<std::string> complete;
    expect(site, checker_.check_statistics(site, complete));
  }

  /// Checks that a member with a new disk has everything that the others have and that it accepts.
  void check_new_member(std::uint16_t site) {
    StoreDigest own = plant_.digest(site);
    const WallTime from = std::max(own.usage.readings.accepts_from, own.usage.results.accepts_from);
    for (const std::uint16_t other : kSites) {
      for (const auto& [hour, digest] : plant_.digest(other).hours) {
        if (hour < first_full_hour(from) || own.hours[hour].items() >= digest.items()) continue;
        expect(site, fmt::format("the new disk lacks data of site {} at {}", other,
                                 format_hours({hour * kHourNs})));
      }
    }
  }

  /// Requires: the members are in sync.
  void check_members() {
    for (const std::string& failure : plant_.failures()) expect(0, failure);
    PerClass<WallTime> latest_horizon;
    for (const std::uint16_t site : kSites) {
      const StoreDigest digest = plant_.digest(site);
      for (const DataClass which : kDataClasses) {
        latest_horizon[which] = std::max(latest_horizon[which], digest.usage[which].complete_from);
        check_limits(site, which, digest.usage);
      }
      note(fmt::format("site {}: horizons {} and {}; {} readings in {} bytes", site,
                       format_hours(digest.usage.readings.complete_from),
                       format_hours(digest.usage.results.complete_from),
                       digest.usage.readings.items, digest.usage.readings.bytes));
    }
    std::multiset<std::string> complete;
    for (const std::uint16_t site : kSites) {
      expect(site, checker_.check_readings(site, latest_horizon));
      expect(site, checker_.check_results(site));
      expect(site, checker_.check_statistics(site, complete));
    }
    for (const auto& [name, run] : model_.runs) {
      const auto is_summarized = [this, &own = run](std::uint16_t site) {
        const Store& store = plant_.store(site);
        return own.from >= store.complete_from(DataClass::kReadings) &&
               store.changed_hours(hour_of(own.from), hour_of(own.to)).empty();
      };
      if (complete.count(name) == kSites.size()) {
        if (std::ranges::none_of(kSites, is_summarized)) continue;
        model_.summarized_runs.insert(name);
        model_.changed_runs.erase(name);
      } else if (model_.summarized_runs.contains(name) && run.from >= latest_horizon.results) {
        expect(0, "the statistics of " + name + " are no longer complete");
      }
    }
  }

  /// Checks that the class is within its limits, and that it has lost data only to one of them.
  void check_limits(std::uint16_t site, DataClass which, const PerClass<ClassUsage>& all) {
    const ClassUsage& usage = all[which];
    const RetentionLimits& limits = usage.limits;
    const auto exceeds = [](std::int64_t used, std::int64_t limit, double share) {
      return limit > 0 && static_cast<double>(used) > static_cast<double>(limit) * share;
    };
    // Readings count towards the limit once they are sealed.
    const auto sealed = usage.items - static_cast<std::int64_t>(plant_.options(site).sealed_at);
    const std::int64_t sealed_bytes = sealed > 0 ? usage.bytes * sealed / usage.items : 0;
    if (exceeds(sealed, limits.max_items, 1) || exceeds(sealed_bytes, limits.max_bytes, 1)) {
      expect(site, fmt::format("{} items in {} bytes exceed a limit", usage.items, usage.bytes));
    }
    if (usage.complete_from > plant_.now()) expect(site, "the horizon is in the future");
    const WallTime before = std::exchange(accepted_from_[site][which], usage.accepts_from);
    if (usage.accepts_from <= before) return;
    if (limits.max_days > 0 &&
        usage.accepts_from.ns <= plant_.now().ns - (limits.max_days * kDayNs)) {
      ++coverage_["expiries by age"];
    } else if (exceeds(usage.items, limits.max_items, 0.5)) {
      ++coverage_["expiries by count"];
    } else if (exceeds(usage.bytes, limits.max_bytes, 0.3)) {
      ++coverage_["expiries by bytes"];
    } else if (!has_withdrawn_ &&
               (which == DataClass::kResults || usage.accepts_from > all.results.accepts_from)) {
      expect(site, "data expired for no reason, up to " + format_hours(usage.accepts_from));
    }
  }

  Rng random_;
  Coverage& coverage_;
  HistoryPlant plant_;
  HistoryModel model_;
  HistoryChecker checker_;
  /// Imports that can be withdrawn, by number: their ranges and the times of their new readings.
  std::map<std::int64_t, std::pair<ReadingRange, std::set<WallTime>>> imports_;
  std::map<std::uint16_t, PerClass<WallTime>> accepted_from_;  ///< By site, after the last round.
  bool is_large_ = false;       ///< True if some imports are large enough for volumes of days.
  bool has_withdrawn_ = false;  ///< True if this round has freed space.
  std::string violation_;
  std::string trace_;
};

// ---- fixed scenarios

bool start_in_sync(HistoryPlant& plant, std::uint16_t site) {
  plant.start(site);
  return plant.synchronize().empty();
}

void stop_member(HistoryPlant& plant, std::uint16_t site) {
  plant.stop(site);
  plant.run(millis(300));
}

/// Imports 1,000 readings per hour. Returns the import's number, or zero if it failed.
std::int64_t import_hours(HistoryPlant& plant, const SensorInfo& sensor, WallTime from,
                          std::int64_t hours) {
  Rng random(1);
  const std::int64_t number =
      plant.begin_import({sensor.name, from, {from.ns + (hours * kHourNs) - 1}});
  std::vector<Reading> batch(1'000);
  for (WallTime time = from; hours > 0; --hours) {
    for (Reading& reading : batch) {
      reading = {.time = time, .value = random.unit()};
      time.ns += kHourNs / std::ssize(batch);
    }
    if (!plant.import(sensor, batch)) return 0;
  }
  return number;
}

/// Stores a run of half an hour at kImported's station.
sensors::Run store_run(HistoryPlant& plant, WallTime from) {
  const sensors::Run run{.name = "run-" + std::to_string(hour_of(from)),
                         .station = kImported.station,
                         .from = from,
                         .to = {from.ns + (30 * kMinuteNs) - 1}};
  plant.multicast(RunBatch::kEntry, wire::to_message(RunBatch{{run}}));
  return run;
}

WallTime days_before_start(std::int64_t days) {
  return {kHistoryStart.ns - (days * kDayNs)};
}

}  // namespace

class TstHistoryModel : public QObject {
  Q_OBJECT
 private slots:
  void members_matchTheModel() {
    const QStringList seeds = qEnvironmentVariable("COHORT_HISTORY_SEEDS", "1..5").split("..");
    const std::uint64_t first = seeds.front().toULongLong();
    const std::uint64_t last = seeds.back().toULongLong();
    QVERIFY2(first > 0 && first <= last, "COHORT_HISTORY_SEEDS must be a range such as 1..100");
    Coverage coverage;
    std::string failed;
    for (std::uint64_t seed = first; seed <= last; ++seed) {
      const std::string violation = Scenario(seed, coverage).run();
      if (violation.empty()) continue;
      const std::string summary = violation.substr(0, violation.find('\n'));
      fmt::print(stderr, "seed {}: {}\n", seed, first == last ? violation : summary);
      failed += fmt::format(" {}", seed);
    }
    for (const auto& [situation, times] : coverage) qInfo("%6d %s", times, situation.c_str());
    QVERIFY2(failed.empty(),
             ("run a single seed to see its steps; failed seeds:" + failed).c_str());
    if (last - first < 4) return;
    for (const char* situation :
         {"complete answers with readings", "incomplete answers that lack readings",
          "complete statistics of expired runs", "kills", "replaced disks", "withdrawals"}) {
      QVERIFY2(coverage.contains(situation), situation);
    }
  }

  void rareSituations_matchTheModel_data() {
    QTest::addColumn<int>("seed");
    QTest::newRow("the summarizer finds a corrupt volume") << 36;
    QTest::newRow("a withdrawn import covers an older, expired run") << 47;
  }
  void rareSituations_matchTheModel() {
    QFETCH(int, seed);
    Coverage coverage;
    const std::string violation = Scenario(static_cast<std::uint64_t>(seed), coverage).run();
    QVERIFY2(violation.empty(), violation.c_str());
  }

  void lostResults_areReportedWithTheRuns_unlessAnotherMemberHasThem() {
    HistoryPlant plant;
    QVERIFY(start_in_sync(plant, 1) && start_in_sync(plant, 2));
    const sensors::Run old = store_run(plant, days_before_start(70));
    store_run(plant, days_before_start(1));
    plant.run(seconds(10));
    const auto garble_october = [&plant] {
      stop_member(plant, 1);
      garble_sqlite(store_files(plant.options(1).path, "results-2026-10").at(0));
      return start_in_sync(plant, 1);
    };
    const auto expect_loss = [&](std::uint16_t site) {
      const RunsAnswer all = plant.ask(site, RunsQuery()).value();
      QCOMPARE(all.runs.size(), 1U);
      QVERIFY(all.loss && all.loss->from <= old.from && all.loss->to >= old.to);
      QVERIFY(!all.loss->is_repairing);
      const RunsAnswer later = plant.ask(site, RunsQuery{.after = days_before_start(30)}).value();
      QVERIFY(!later.loss && !later.is_total_partial);
      const RunsAnswer last = plant.ask(site, RunsQuery{.limit = 1}).value();
      QVERIFY(!last.loss && last.is_total_partial);
    };
    QVERIFY(garble_october());
    const RunsAnswer repaired = plant.ask(1, RunsQuery()).value();
    QVERIFY(repaired.runs.at(0) == old && !repaired.loss);

    plant.run(seconds(10));
    stop_member(plant, 2);
    QVERIFY(garble_october());
    QVERIFY(start_in_sync(plant, 3));
    for (const std::uint16_t site : {kSites[0], kSites[2]}) expect_loss(site);
  }

  void sensorWhoseImportHasExpired_isNotRemovedAsUnused_data() {
    QTest::addColumn<std::size_t>("later_imports");
    QTest::addColumn<int>("level");
    QTest::newRow("recent import") << std::size_t{0} << 5;
    QTest::newRow("forgotten import") << sensors::limits::kImports << 5;
    QTest::newRow("forgotten before the upgrade") << sensors::limits::kImports << 4;
  }
  void sensorWhoseImportHasExpired_isNotRemovedAsUnused() {
    QFETCH(std::size_t, later_imports);
    QFETCH(int, level);
    HistoryPlant plant;
    for (const std::uint16_t site : kSites) plant.options(site).limits.readings.max_days = 3;
    QVERIFY(start_in_sync(plant, 1));
    QVERIFY(import_hours(plant, kImported, days_before_start(2), 1) > 0);
    plant.run(seconds(3));
    plant.skip(2 * kDayNs);
    plant.run(seconds(3));
    plant.change_level = level;
    for (std::size_t i = 0; i < later_imports; ++i) {
      const SensorInfo other{"Lab.other" + std::to_string(i), "Lab", "flow", "l/min"};
      QVERIFY(import_hours(plant, other, kHistoryStart, 1) > 0);
    }
    plant.change_level = kNewestLevel;
    // Site 2 never sees the readings, and then decides alone which sensors are unused.
    QVERIFY(start_in_sync(plant, 2));
    const SensorInfo wrong{"Lab.wrong", "Lab", "flow", "l/min"};
    for (const SensorInfo& sensor : {wrong, kImported}) {
      const std::int64_t number = import_hours(plant, sensor, kHistoryStart, 1);
      QVERIFY(plant.change({.change = "withdraw", .text = "wrong", .import = number}).flag("ok"));
    }
    stop_member(plant, 1);
    QVERIFY(start_in_sync(plant, 1));
    for (const std::uint16_t site : {kSites[0], kSites[1]}) {
      const auto window = plant.ask(site, WindowQuery{kImported.name, kHistoryStart, 3 * kDayNs});
      QVERIFY2(window, window ? "" : window.error().text.c_str());
      QVERIFY(window->expired_before > days_before_start(2));
      QCOMPARE(plant.ask(site, WindowQuery{wrong.name, kHistoryStart, kDayNs}).has_value(),
               level == 4);
    }
  }

  void memberThatMissedTooManyWithdrawals_stops_andReturnsNoWithdrawnReadings() {
    HistoryPlant plant;
    QVERIFY(start_in_sync(plant, 1) && start_in_sync(plant, 2));
    const std::int64_t number = import_hours(plant, kImported, days_before_start(1), 1);
    plant.run(millis(300));
    stop_member(plant, 2);
    QVERIFY(plant.change({.change = "withdraw", .text = "wrong", .import = number}).flag("ok"));
    ChangeRequest request{.change = "withdraw", .text = "wrong", .sensor = kImported.name};
    request.from = request.to = kHistoryStart;
    for (std::size_t i = 0; i < sensors::limits::kWithdrawals; ++i) {
      QVERIFY(plant.change(request).flag("ok"));
    }
    for (std::size_t attempt = 1; attempt <= 2; ++attempt) {
      plant.start(2);
      plant.run(seconds(3));
      QCOMPARE(total(plant.digest(1).hours).readings, std::uint64_t{0});
      QCOMPARE(plant.failures().size(), attempt);
      QVERIFY(plant.failures().back().contains("withdrawals") && !plant.is_whole(2));
      stop_member(plant, 2);
    }
    plant.replace_disk(2);
    QVERIFY(start_in_sync(plant, 2));
  }

  void budgetCut_waitsForRunStatistics() {
    constexpr std::int64_t kHours = 24;
    HistoryPlant plant;
    plant.options(1).sealed_at = 1'000;
    QVERIFY(start_in_sync(plant, 1));
    plant.run(seconds(3));
    QVERIFY(import_hours(plant, kImported, days_before_start(1), kHours) > 0);
    RunSummaryQuery query{kImported.name, {}};
    for (std::int64_t hour = 0; hour < kHours; ++hour) {
      query.runs.push_back(store_run(plant, {days_before_start(1).ns + (hour * kHourNs)}));
    }
    const std::int64_t budget = plant.digest(1).usage.readings.bytes / 3;
    stop_member(plant, 1);
    plant.options(1).limits.readings.max_bytes = budget;
    QVERIFY(start_in_sync(plant, 1));
    QVERIFY(plant.digest(1).usage.readings.bytes <= budget);
    const std::vector<RunSummary> summaries = plant.ask(1, query).value().summaries;
    QVERIFY(summaries.at(kHours / 2).is_expired);
    for (const RunSummary& summary : summaries) {
      QCOMPARE(summary.overall.count, std::uint64_t{500});
      QVERIFY(!summary.has_gap);
    }
  }
};

QTEST_GUILESS_MAIN(TstHistoryModel)
#include "tst_history_model.moc"
