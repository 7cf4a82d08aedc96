// Goal: a trace lists exactly the wafers that matching jobs have touched, wherever they are now,
// and says when it cannot be sure.
// Method: apply random commands to a book with a real archive, and independently record each
// wafer's jobs from the orders.
#include <QtTest>

#include "platform/base/rng.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/queries/trace_answers.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace scheduling = services::scheduling;
using scheduling::Trace;
using scheduling::TraceFilter;

namespace {

constexpr WallTime kPlantStart{1'800'000'000'000'000'000};

WallTime utc_of(PlantTime at_ms) {
  return {kPlantStart.ns + (at_ms * 1'000'000)};
}

struct TrueJob {
  Order order;
  std::optional<PlantTime> ended_ms;

  bool matches(const TraceFilter& filter) const {
    const auto is = [](const std::string& wanted, const std::string& name) {
      return wanted.empty() || wanted == name;
    };
    return (is(filter.material, order.supplies.bottle) ||
            filter.material == order.supplies.reticle) &&
           is(filter.station, order.station) && is(filter.recipe, order.recipe) &&
           (!filter.from || !ended_ms || utc_of(*ended_ms) >= *filter.from) &&
           (!filter.to || utc_of(order.created_ms) < *filter.to);
  }
};

struct TrueWafer {
  std::string lot;
  int slot = 0;
  std::string status;
  std::vector<std::shared_ptr<TrueJob>> jobs;
};

/// Descriptions such as "L2 slot 3 wip, 2 jobs", by wafer name.
using Listing = std::map<std::string, std::string>;

std::string describe(const std::string& lot, std::int64_t slot, const std::string& status,
                     std::int64_t jobs) {
  return fmt::format("{} slot {} {}, {} jobs", lot, slot, status, jobs);
}

stations::PlantModel bay_without_limits() {
  stations::PlantModel model = test::bay();
  for (stations::Route& route : model.routes) route.queue_limits.clear();
  for (stations::Recipe& recipe : model.recipes) recipe.measures.reset();
  for (stations::Family& family : model.families) family.maintenance.clear();
  return model;
}

/// A plant whose lots stop before step 3, where they can be merged, until their hold is released.
class RecallPlant {
 public:
  explicit RecallPlant(std::uint64_t seed = 1, std::uint32_t level = kNewestLevel) : random(seed) {
    reopen();
    apply(UseLevel{level});
    apply(KeepArchive{{2, 2, services::dispatch::limits::kYear}});
  }

  const Book& book() const { return plant.book(); }
  std::string path() const { return folder_.filePath("lots.db").toStdString(); }
  void reopen() {
    archive.reset();
    archive = scheduling::LotArchiveFile::open(path()).value();
  }
  void run_sql(const std::string& sql) {
    archive.reset();
    sqlite::Connection database;
    database.open(path(), sqlite::Access::kReadWrite).value();
    database.run(sql).value();
    reopen();
  }
  void index_all() const {
    while (archive->update_index().value()) continue;
  }

  bool apply(const Command& command) {
    now += stations::kPlantMinute;
    const Applied applied = plant.apply(command, now, {"", clock});
    archive->add(applied.archived).value();
    const auto* const scrap = std::get_if<ScrapWafers>(&command);
    for (auto& [name, wafer] : truth) {
      // locate_wafers() corrects this for the wafers that remain.
      if (scrap != nullptr && wafer.lot == scrap->lot) wafer.status = "scrapped";
    }
    locate_wafers();
    return !applied.refused;
  }
  void start_lot() {
    const std::string name = fmt::format("L{}", book().counters.lots_released + 1);
    origins_[book().counters.lots_released + 1] = name;
    ReleaseLots start{"A", 1, name};
    start.options.wafers = 8;
    apply(start);
    apply(HoldLot{name, "gate", 3});
  }
  /// Starts an order, or ends one that has started.
  void advance(const Order order, bool fails = false) {
    const bool is_step = order.kind == OrderKind::kStep;
    if (is_step && !order.started) return start_job(order);
    if (is_step && fails) {
      apply(OrderFailed{order.id, false, "aborted"});
      return;
    }
    apply(OrderDone{order.id, order.created_ms, now + stations::kPlantMinute});
    for (const std::string& lot : order.lots) end_job(lot);
  }
  void finish_orders() {
    while (!book().orders.empty()) advance(book().orders.begin()->second);
  }
  /// Starts lots, and runs them to the exit.
  void ship(int lots) {
    for (int i = 0; i < lots; ++i) {
      start_lot();
      apply(ReleaseHold{book().active.begin()->first});
      finish_orders();
    }
    apply(Tick{});
  }

  void act() {
    if (book().active.size() < 4 || (book().active.size() < 9 && random.chance(0.02))) start_lot();
    if (!book().orders.empty() && random.chance(0.75)) {
      return advance(pick(book().orders).second, random.chance(0.15));
    }
    const Lot lot = pick(book().active.all()).second;
    const auto count = static_cast<std::uint32_t>(1 + random.below(3));
    const std::uint64_t choice = random.below(100);
    if (lot.question.order != 0) {
      if (apply(ResolveLot{lot.id, choice < 40, "checked"})) end_job(lot.id);
    } else if (choice < 22) {
      apply(SplitLot{lot.id, count, "", "test"});
    } else if (choice < 68) {
      merges += apply(MergeLot{lot.id, pick(book().active.all()).first, "test"}) ? 1 : 0;
    } else if (choice < 76) {
      apply(ScrapWafers{lot.id, count, "broken"});
    } else if (choice < 92) {
      apply(ReworkLot{lot.id, static_cast<std::uint16_t>(1 + (count % 2)), "test"});
    } else if (choice < 98) {
      apply(ReleaseHold{lot.id});
    } else {
      apply(CancelLot{lot.id, "test"});
    }
  }

  TraceFilter random_filter() {
    constexpr std::array kMaterials{"AR-1", "AR-2", "M1-a", "M1-b"};
    constexpr std::array kStations{"TRK1", "TRK2", "SCN1", "SCN2", "FUR1", "MET1"};
    constexpr std::array kRecipes{"coat-12", "expose-m1", "etch-oxide"};
    TraceFilter filter;
    if (random.chance(0.4)) filter.material = pick(kMaterials);
    if (random.chance(0.25)) filter.recipe = pick(kRecipes);
    if (random.chance(0.2) || (filter.material + filter.recipe).empty()) {
      filter.station = pick(kStations);
    }
    const auto minutes = [this](PlantTime below_ms) {
      return stations::kPlantMinute *
             static_cast<PlantTime>(
                 random.below(static_cast<std::uint64_t>(below_ms / stations::kPlantMinute)));
    };
    const PlantTime from_ms = minutes(now);
    if (random.chance(0.8)) filter.from = utc_of(from_ms);
    if (random.chance(0.8))
      filter.to = utc_of(from_ms + stations::kPlantMinute + minutes(stations::kPlantHour));
    return filter;
  }

  Listing expected(const TraceFilter& filter) const {
    Listing listing;
    for (const auto& [name, wafer] : truth) {
      const auto jobs = std::ranges::count_if(
          wafer.jobs, [&filter](const auto& job) { return job->matches(filter); });
      if (jobs > 0) listing[name] = describe(wafer.lot, wafer.slot, wafer.status, jobs);
    }
    return listing;
  }
  /// Fetches all pages, with `actions` random commands after each, and stores the warnings' kinds.
  Listing trace(const TraceFilter& filter, scheduling::TracePageLimits page_limits = {},
                int actions = 0) {
    Listing listing;
    warnings.clear();
    Trace::Question question{filter};
    do {
      const Trace page =
          scheduling::trace_page(book(), archive.get(), clock, question, page_limits).value();
      for (const Trace::Wafer& row : page.wafers) {
        listing[row.wafer] = describe(row.lot, row.slot, row.status, row.jobs);
      }
      for (const Trace::Warning& warning : page.warnings) warnings.insert(warning.kind);
      question.cursor = page.next;
      for (int i = 0; i < actions; ++i) act();
    } while (!question.cursor.empty());
    return listing;
  }

  Rng random;
  PlantBook plant{bay_without_limits(), Policy::kFifo};
  stations::PlantClock clock{kPlantStart, 0, 1};
  PlantTime now = 0;
  std::map<std::string, TrueWafer> truth;  ///< By wafer name.
  std::set<std::string> warnings;
  int merges = 0;

 private:
  template <typename Range>
  const typename Range::value_type& pick(const Range& range) {
    return *std::next(range.begin(), static_cast<std::ptrdiff_t>(random.below(range.size())));
  }
  TrueWafer& truth_of(const Wafer& wafer) {
    return truth[fmt::format("{}.{:02}", origins_.at(wafer.lot), wafer.number)];
  }
  void locate_wafers() {
    for (const auto* lots : {&book().active, &book().past}) {
      for (const auto& [name, lot] : *lots) {
        const bool is_shipped = lot.state == LotState::kFinished;
        for (const Wafer& each : lot.wafers) {
          TrueWafer& wafer = truth_of(each);
          wafer.lot = name;
          wafer.slot = each.slot;
          wafer.status = !is_over(lot.state) ? "wip" : (is_shipped ? "shipped" : "cancelled");
        }
      }
    }
  }
  void start_job(const Order& order) {
    apply(OrderStarted{order.id});
    for (const std::string& lot : order.lots) {
      const auto job = open_jobs_[lot] = std::make_shared<TrueJob>(order, std::nullopt);
      for (const Wafer& wafer : book().lot(lot)->wafers) truth_of(wafer).jobs.push_back(job);
    }
  }
  void end_job(const std::string& lot) {
    if (const auto job = open_jobs_.extract(lot)) job.mapped()->ended_ms = now;
  }

  QTemporaryDir folder_;
  std::map<std::uint64_t, std::string> origins_;               ///< Lot names, by serial number.
  std::map<std::string, std::shared_ptr<TrueJob>> open_jobs_;  ///< By lot name.

 public:
  std::unique_ptr<scheduling::LotArchiveFile> archive;  ///< Last, to close before its folder goes.
};

/// Returns the first difference, or an empty string.
QString difference(Listing listed, Listing expected) {
  for (const Listing& names : {listed, expected}) {
    for (const auto& [name, ignored] : names) {
      if (listed[name] == expected[name]) continue;
      return QString::fromStdString(
          fmt::format("{}: listed '{}', expected '{}'", name, listed[name], expected[name]));
    }
  }
  return {};
}

using Kinds = std::set<std::string>;

}  // namespace

class TstTrace : public QObject {
  Q_OBJECT

 private slots:
  void trace_equalsTheRecordOfEachWafer_data() {
    QTest::addColumn<quint64>("seed");
    for (int seed = 1; seed <= 5; ++seed) QTest::addRow("seed %d", seed) << quint64(seed);
  }
  void trace_equalsTheRecordOfEachWafer() {
    QFETCH(quint64, seed);
    RecallPlant plant(seed);
    std::size_t listed = 0;
    for (int round = 0; round < 30; ++round) {
      for (int i = 0; i < 50; ++i) plant.act();
      if (round > 5 && plant.random.chance(0.5)) plant.index_all();
      if (plant.random.chance(0.1)) plant.reopen();
      for (int i = 0; i < 8; ++i) {
        const TraceFilter filter = plant.random_filter();
        const Listing listing = plant.trace(filter, {.lots = 1 + plant.random.below(40)});
        QCOMPARE(difference(listing, plant.expected(filter)), QString());
        QVERIFY(plant.warnings.empty());
        listed += listing.size();
      }
    }
    QVERIFY(listed > 500 && plant.merges > 5 && plant.archive->count({}) > 10);
  }

  void wafersThatMoveBetweenPages_areNotMissed() {
    RecallPlant plant;
    const TraceFilter filter{.recipe = "coat-12"};
    while (plant.now < 40 * stations::kPlantHour) {
      const Listing before = plant.expected(filter);
      const Listing listing = plant.trace(filter, {.lots = 1}, 6);
      for (const auto& [name, place] : before) QVERIFY2(listing.contains(name), name.c_str());
      plant.index_all();
    }
  }

  void mergeIntoALotOfAnEarlierPage_isFollowed() {
    RecallPlant plant;
    for (int lot = 0; lot < 3; ++lot) plant.start_lot();
    plant.finish_orders();
    Trace::Question question{{.recipe = "coat-12"}};
    const auto page = [&](std::uint64_t lots) {
      return scheduling::trace_page(plant.book(), plant.archive.get(), plant.clock, question,
                                    {.lots = lots})
          .value();
    };
    question.cursor = page(2).next;
    QVERIFY(plant.apply(MergeLot{"L3", "L2", "test"}) && plant.apply(MergeLot{"L2", "L1", "test"}));
    const Trace last = page(1);
    QCOMPARE(last.wafers.size(), 24U);
    QCOMPARE(last.wafers.back().lot, "L1");
  }

  void everyWaferAndCarrier_leadsToItsLot() {
    RecallPlant plant;
    for (int round = 0; round < 4; ++round) {
      for (int i = 0; i < 400; ++i) plant.act();
      if (round % 2 == 1) plant.index_all();
      for (const auto& [name, wafer] : plant.truth) {
        const auto found = scheduling::locate_lot(plant.book(), plant.archive.get(), name).value();
        QCOMPARE(found.lot, wafer.lot);
        QCOMPARE(found.slot, wafer.slot);
        QCOMPARE(found.scrapped, wafer.status == "scrapped");
      }
      for (const auto& [name, lot] : plant.book().active) {
        QCOMPARE(scheduling::locate_lot(plant.book(), nullptr, carrier_name(lot.carrier))->lot,
                 name);
      }
    }
    for (const char* name : {"L1.09", "L1.", "L1.-1", "L1.257", "L1.01x", "X.01", "C9999", ""}) {
      const auto found = scheduling::locate_lot(plant.book(), plant.archive.get(), name);
      QVERIFY2(!found && found.error().cause == "lot-unknown", name);
    }
  }

  void lotName_takesPrecedenceOverACarrier() {
    RecallPlant plant;
    plant.start_lot();
    plant.plant.apply(ReleaseLots{"A", 1, "C0001"}, plant.now);
    QCOMPARE(scheduling::locate_lot(plant.book(), nullptr, "C0001")->kind, "lot");
  }

  void recordsFromBeforeTheUpgrade_areReportedOrEstimated() {
    RecallPlant plant(1, 4);
    plant.ship(5);
    plant.apply(UseLevel{kNewestLevel});
    const WallTime upgraded = utc_of(plant.now);
    plant.ship(5);
    for (int pass = 0; pass < 2; ++pass, plant.index_all()) {
      QCOMPARE(plant.trace({.recipe = "coat-12"}).size(), 40U);
      QVERIFY(plant.warnings == Kinds{"details-missing"});
      QCOMPARE(plant.trace({.recipe = "coat-12", .from = upgraded}).size(), 40U);
      QVERIFY(plant.warnings.empty());
      const TraceFilter old{
          .station = "TRK1", .from = utc_of(stations::kPlantHour), .to = upgraded};
      QCOMPARE(difference(plant.trace(old), plant.expected(old)), QString());
      QVERIFY(plant.warnings == Kinds{"times-estimated"});
    }
  }

  void jobThatSpansTheUpgrade_isFoundByItsMaterials() {
    for (std::string Supplies::* const supply : {&Supplies::bottle, &Supplies::reticle}) {
      RecallPlant plant(1, 4);
      plant.start_lot();
      plant.apply(ReleaseHold{"L1"});
      const auto order = [&plant] { return plant.book().orders.begin()->second; };
      while (!order().started || (order().supplies.*supply).empty()) plant.advance(order());
      const TraceFilter filter{.material = order().supplies.*supply};
      plant.apply(UseLevel{kNewestLevel});
      QCOMPARE(plant.trace(filter).size(), 8U);
      plant.finish_orders();
      QCOMPARE(difference(plant.trace(filter), plant.expected(filter)), QString());
    }
  }

  void purge_isReported_unlessThePeriodIsLater() {
    RecallPlant plant;
    plant.ship(6);
    plant.index_all();
    // A single jump of the clock would purge nothing.
    while (plant.now < 2 * services::dispatch::limits::kYear) {
      plant.now += 72 * stations::kPlantHour;
      plant.apply(UseLevel{kNewestLevel});
    }
    const WallTime later = utc_of(plant.now);
    plant.ship(6);
    for (int pass = 0; pass < 2; ++pass, plant.index_all()) {
      QVERIFY(plant.trace({.recipe = "coat-12"}).size() < plant.truth.size());
      QVERIFY(plant.warnings == Kinds{"archive-purged"});
      QCOMPARE(plant.trace({.recipe = "coat-12", .from = later}).size(), 48U);
      QVERIFY(plant.warnings.empty());
    }
    QVERIFY(plant.archive->summaries(1, 1)->empty());
  }

  void lostEntries_areReported() {
    for (const char* lost : {"number = 1", "number = 3", "name = 'L2'", "number > 4"}) {
      RecallPlant plant;
      plant.ship(6);
      plant.run_sql(fmt::format("DELETE FROM entries WHERE {}", lost));
      plant.index_all();
      plant.reopen();
      plant.trace({.station = "TRK1"});
      QVERIFY2(plant.warnings == Kinds{"archive-incomplete"}, lost);
    }
  }

  void index_neverHidesEntriesThatWereReplaced() {
    for (const bool is_cut_by_older_release : {false, true}) {
      RecallPlant plant;
      plant.ship(6);
      const std::uint64_t kept = plant.archive->position().number - 1;
      plant.index_all();
      if (is_cut_by_older_release) {
        plant.run_sql(fmt::format("DELETE FROM entries WHERE number > {}", kept));
      } else {
        QVERIFY(plant.archive->cut(kept));
      }
      StepRecord step;
      step.station = "NEW";
      const ArchiveEntry entry{kept + 1, 7, encode_content(ArchivedSteps{1, {step}})};
      QVERIFY(plant.archive->add({entry}));
      plant.reopen();
      QVERIFY(plant.archive->summaries(1, 1)->empty());
      plant.index_all();
      QVERIFY(plant.archive->summaries(1, 1)->at(1).may_contain(
          scheduling::JobSummary::Key::kStation, "NEW"));
    }
  }

  void index_letsAPageSkipOtherLots() {
    RecallPlant plant;
    plant.ship(40);
    const auto is_one_page = [&plant] {
      const Trace::Question question{{.material = "other"}};
      return scheduling::trace_page(plant.book(), plant.archive.get(), plant.clock, question,
                                    {.records = 200})
          ->next.empty();
    };
    QVERIFY(!is_one_page());
    plant.index_all();
    QVERIFY(is_one_page());
  }

  void badQuestions_areRefused_andUnknownNamesAreReported() {
    RecallPlant plant;
    plant.ship(1);
    const auto is_refused = [&plant](const Trace::Question& question) {
      return !scheduling::trace_page(plant.book(), nullptr, plant.clock, question);
    };
    QVERIFY(is_refused({}));
    QVERIFY(is_refused({{.station = std::string(65, 'x')}}));
    QVERIFY(is_refused({{.station = "TRK1", .from = kPlantStart, .to = kPlantStart}}));
    for (const char* cursor : {"1", "1-", "-1", "1-2x"}) QVERIFY(is_refused({{"AR-1"}, cursor}));
    QVERIFY(!is_refused({{"AR-1"}, "18446744073709551615-0"}));
    for (const TraceFilter& typo : {TraceFilter{"AR9"}, {"", "TRK"}, {"", "", "coat"}}) {
      QVERIFY(plant.trace(typo).empty());
      QVERIFY(plant.warnings == Kinds{"name-unknown"});
    }
  }
};

QTEST_GUILESS_MAIN(TstTrace)
#include "tst_trace.moc"
