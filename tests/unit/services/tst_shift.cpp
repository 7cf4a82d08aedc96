// Goal: a shift report agrees with the plant book, and never presents missing data as zero.
// Method: record the news of a real plant book, then compare reports with the book's own counters.
#include <QtTest>

#include "platform/tools/news.h"
#include "random_commands.h"
#include "services/clients/news/api.h"
#include "services/clients/shift/report_builder.h"
#include "services/clients/shift/sheet.h"
#include "services/plant_book/report.h"
#include "services/running/scheduling/news/news.h"
#include "unit/dispatch/manual_line.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;
using dispatch::EquipmentState;
using wire::Message;

namespace {

constexpr std::int64_t kMinuteMs = 60'000;

/// The test plant's clock runs 60 times as fast as the wall clock.
WallTime wall_time(std::int64_t minute) {
  return {(1'000 + minute) * 1'000'000'000};
}

struct ShiftPlant {
  dispatch::PlantBook plant{test::bay(), dispatch::Policy::kFifo};
  scheduling::PostedRows posted;
  std::vector<recorder::Entry> entries;
  std::int64_t minute = 0;
  bool loses_news = false;

  ShiftPlant() { post_snapshot(); }
  explicit ShiftPlant(const stations::PlantModel& model) : plant(model, dispatch::Policy::kFifo) {
    plant.apply(dispatch::UseLevel{kNewestLevel}, 0);
    post_snapshot();
  }

  void add(std::string subject, Message body = {}) {
    entries.push_back({entries.size() + 1, wall_time(minute), minute * kMinuteMs,
                       std::move(subject), std::move(body)});
  }
  void post_snapshot() {
    for (const auto& item : posted.all(plant.book())) add(item.subject, item.body);
  }
  dispatch::Applied apply(std::int64_t at_minute, const dispatch::Command& command) {
    minute = at_minute;
    const auto order = scheduling::order_named(plant.book(), command);
    const dispatch::Applied applied = plant.apply(command, minute * kMinuteMs);
    auto items = scheduling::news_of(plant.book(), command, order ? &*order : nullptr, applied);
    posted.add_changes(plant.book(), applied.changed, items);
    if (loses_news) items.clear();
    for (const auto& item : items) add(item.subject, item.body);
    return applied;
  }
  void add_view(std::int64_t at_minute, std::initializer_list<int> sites,
                const char* reason = nullptr, const char* cause = nullptr) {
    minute = at_minute;
    Message::List members;
    for (const int site : sites) members.push_back(Message().set("site", site));
    Message body = Message().set("members", members);
    if (reason != nullptr) {
      Message site = Message().set("site", 2).set("reason", reason);
      if (cause != nullptr) site.set("cause", cause);
      body.set("departed", Message::List{site});
    }
    add(recorder::kSiteView, body);
  }

  shift::Report report(std::int64_t from, std::int64_t to, const char* area = "") const {
    recorder::Moment start;
    auto entry = entries.begin();
    for (; entry != entries.end() && entry->at <= wall_time(from); ++entry) start.apply(*entry);
    shift::ReportBuilder builder(
        {wall_time(from), wall_time(to), "bay", 60, {{1, "alpha"}, {2, "beta"}}, area}, start);
    for (; entry != entries.end() && entry->at <= wall_time(to); ++entry) builder.add(*entry);
    return builder.finish();
  }
};

/// Cumulative figures, taken from the book instead of the news.
using Counters = QMap<QString, qint64>;

Counters read_counters(const dispatch::Book& book) {
  const dispatch::PlantReport report = dispatch::report_of(dispatch::PlantBook(book));
  Counters counters{{"starts", 0},
                    {"outs", qint64(report.finished)},
                    {"splits", 0},
                    {"removed", qint64(report.cancelled)},
                    {"wip", qint64(report.in_progress)},
                    {"late", 0}};
  for (const auto* lots : {&book.active, &book.past}) {
    for (const auto& [name, lot] : *lots) ++counters[lot.parent.empty() ? "starts" : "splits"];
  }
  for (const auto& [name, lot] : book.past) {
    counters["late"] += lot.state == dispatch::LotState::kFinished && lot.finished_ms > lot.due_ms;
  }
  for (const auto& station : book.stations) {
    counters["down"] += station.log.times(book.now_ms)[std::size_t(EquipmentState::kScheduledDown)];
  }
  return counters;
}

shift::Sheet sheet_of(const shift::Report& report) {
  return shift::make_sheet(report, [](WallTime time) {
    return "t" + std::to_string((time.ns - wall_time(0).ns) / 1'000'000'000);
  });
}

QString figures_of(const shift::Report& report) {
  QStringList values;
  for (const auto& figure : sheet_of(report).figures) values += figure.value.c_str();
  return values.join('|');
}

QString section_of(const shift::Report& report, const std::string& title) {
  std::string text;
  for (const auto& section : sheet_of(report).sections) {
    if (!section.title.starts_with(title)) continue;
    for (const auto& row : section.rows) {
      for (const std::string& cell : row.cells) text += cell + "|";
      text.back() = '\n';
    }
    text += section.remark;
  }
  return text.c_str();
}

}  // namespace

class TstShift : public QObject {
  Q_OBJECT

 private slots:
  void figures_matchTheBook_forAnyInterval() {
    constexpr std::int64_t kStepMinutes = 10;
    Counters seen;
    for (std::uint64_t seed = 1; seed <= 6; ++seed) {
      Rng random(seed);
      ShiftPlant plant;
      const dispatch::Book& book = plant.plant.book();
      std::vector<Counters> counters{read_counters(book)};
      qint64 moves = 0;
      for (std::int64_t i = 1; i <= 900; ++i) {
        const std::int64_t now_ms = i * kStepMinutes * kMinuteMs;
        dispatch::Command command = test::some_command(book, random);
        if (!book.orders.empty() &&
            (random.below(4) != 0 || std::holds_alternative<dispatch::OrderDone>(command))) {
          command = dispatch::OrderDone{book.orders.begin()->first, now_ms, now_ms, 0};
        }
        if (random.below(30) == 0) {
          const auto state =
              random.below(2) == 0 ? EquipmentState::kScheduledDown : EquipmentState::kStandby;
          command = dispatch::SetStation{"ETC1", state, "clean"};
        }
        std::map<std::string, int> steps;
        for (const auto& [name, lot] : book.active) steps[name] = lot.step;
        // A failover loses the news of a command, and the next member posts a snapshot.
        const auto order = scheduling::order_named(book, command);
        const bool is_recoverable =
            std::holds_alternative<dispatch::ReleaseLots>(command) ||
            (order && order->kind == dispatch::OrderKind::kStep && order->station != "ETC1");
        plant.loses_news = is_recoverable && random.below(8) == 0;
        plant.apply(i * kStepMinutes, command);
        if (plant.loses_news) plant.post_snapshot();
        if (std::holds_alternative<dispatch::SkipStep>(command)) steps.clear();
        for (const auto& [name, step] : steps) moves += book.lot(name)->step > step;
        counters.push_back(read_counters(book));
        counters.back()["moves"] = moves;
      }
      for (int i = 0; i < 10; ++i) {
        const std::size_t from = random.below(counters.size() - 1);
        const std::size_t to = from + 1 + random.below(counters.size() - from - 1);
        const auto report =
            plant.report(std::int64_t(from) * kStepMinutes, std::int64_t(to) * kStepMinutes);
        QVERIFY(report.gaps.empty());
        QCOMPARE(report.wip_start.value(), counters[from]["wip"]);
        QCOMPARE(report.wip_end.value(), counters[to]["wip"]);
        const auto& [moved, starts, outs, late, splits, removed, undone, imports] = report.totals;
        Counters actual{{"moves", moved},   {"starts", starts},   {"outs", outs}, {"late", late},
                        {"splits", splits}, {"removed", removed}, {"down", 0}};
        for (const auto& row : report.downtime) actual["down"] += row.down_ms;
        for (const QString& key : actual.keys()) {
          const qint64 expected = counters[to][key] - counters[from][key];
          QVERIFY2(actual[key] == expected, qPrintable(QString("seed %1, %2: %3, expected %4")
                                                           .arg(seed)
                                                           .arg(key)
                                                           .arg(actual[key])
                                                           .arg(expected)));
          seen[key] += expected;
        }
      }
    }
    for (const QString& key : seen.keys()) QVERIFY2(seen[key] > 0, qPrintable(key));
  }

  void downtime_includesEarlierOutages_andGroupsBreakdowns() {
    ShiftPlant plant;
    plant.apply(10, dispatch::SetStation{"ETC1", EquipmentState::kScheduledDown, "clean"});
    for (const std::int64_t minute : {100, 127, 200, 227}) {
      const bool fails = minute % 100 == 0;
      const auto condition = fails ? dispatch::Condition::kFailed : dispatch::Condition::kUp;
      plant.apply(minute, dispatch::StationCondition{"MET2", condition, minute * kMinuteMs});
      const Message alarm =
          Message().set("alarm", "station.MET2.7").set("text", "jam").set("active", fails);
      plant.add(news::kAlarmChanged, Message().set("alarms", Message::List{alarm}));
      plant.post_snapshot();
    }
    QCOMPARE(section_of(plant.report(60, 540), "Tools down"),
             "ETC1|down for 8 h 50 min|PM|1|8 h 00 min|clean\n"
             "MET2|back up|unscheduled|2|54 min|jam\n");
  }

  void holdsAndOverdueLots_areListed() {
    ShiftPlant plant;
    plant.apply(1, dispatch::ReleaseLots{"A", 9, ""});
    plant.apply(2, dispatch::HoldLot{"A-008", "particles"});
    plant.apply(11, dispatch::HoldLot{"A-009", "scratch"});
    plant.apply(12, dispatch::ReleaseHold{"A-008"});
    plant.apply(13, dispatch::ExpediteLot{"A-009", dispatch::Priority::kHot, kMinuteMs});
    QCOMPARE(section_of(plant.report(10, 20), "Holds"),
             "A-009|on hold|scratch\nA-008|released|particles\n");
    QCOMPARE(section_of(plant.report(10, 20), "Overdue"), "A-009");
    QCOMPARE(section_of(plant.report(10, 13), "Overdue"), "None");
  }

  void pms_areListedWhenOpenOrNear() {
    stations::PlantModel model = dispatch::manual_line::manual_model();
    model.families[1].pm_plans = {{"tube", false, 6000 * kMinuteMs, 900 * kMinuteMs, kMinuteMs}};
    model.families[2].pm_plans = {{"lens", true, 1000, 300, kMinuteMs}};
    ShiftPlant plant(model);
    plant.apply(1, dispatch::Tick{});
    QCOMPARE(section_of(plant.report(0, 60), "Preventive"), "LITHO|lens|due in 300 wafers\n");
    QCOMPARE(section_of(plant.report(0, 600), "Preventive"),
             "OVEN|tube|due in 5 h 00 min\nLITHO|lens|due in 300 wafers\n");
    plant.apply(900, dispatch::Tick{});
    QVERIFY(section_of(plant.report(901, 960), "Preventive")
                .startsWith("OVEN|tube|awaiting sign-off\n"));
  }

  void holds_comeBeforeRoutinePms() {
    stations::PlantModel model = dispatch::manual_line::manual_model();
    model.families[2].pm_plans = {{"lens", true, 1000, 300, kMinuteMs}};
    ShiftPlant plant(model);
    plant.apply(1, dispatch::Tick{});
    const shift::Sheet sheet = sheet_of(plant.report(0, 60));
    QStringList titles;
    for (const auto& section : sheet.sections) titles += section.title.c_str();
    QCOMPARE(titles.join('|'),
             "Handover notes|Tools down|Holds|Overdue lots|Host outages|"
             "Preventive maintenance|Areas");
  }

  void restrictions_includeEarlierAndLiftedOnes() {
    ShiftPlant plant(dispatch::manual_line::manual_model());
    plant.apply(1, dispatch::QualifyTool{"WET-2", "clean", false, "particles"});
    plant.apply(2, dispatch::QualifyTool{"LITHO", "coat", false, "drift"});
    plant.apply(11, dispatch::QualifyTool{"LITHO", "coat", true, "fixed"});
    plant.apply(12, dispatch::ReleaseLots{"P", 1, "A"});
    plant.apply(13, dispatch::TrackIn{.lot = "A", .station = "WET-1", .operations = "10"});
    plant.apply(14, dispatch::SetStation{"WET-1", EquipmentState::kScheduledDown, "new bath"});
    QCOMPARE(section_of(plant.report(10, 20), "Tool restrictions"),
             "WET-1|scheduled-down after this job||new bath\n"
             "WET-2|disqualified|clean|particles\n"
             "LITHO|requalified|coat|drift\n");
    QVERIFY(!section_of(plant.report(12, 20), "Tool restrictions").contains("LITHO"));
  }

  void queueTimesHotLotsAndAreas_areListed() {
    ShiftPlant plant(dispatch::manual_line::manual_model());
    plant.apply(1, dispatch::ReleaseLots{"P", 1, "A", dispatch::Priority::kHot});
    plant.apply(1, dispatch::ReleaseLots{"P", 1, "B", dispatch::Priority::kSuperHot});
    plant.apply(2, dispatch::TrackIn{.lot = "A", .station = "WET-1", .operations = "10"});
    plant.apply(10, dispatch::TrackOut{.lot = "A", .step = 1});
    plant.apply(20, dispatch::SetStation{"OVEN", EquipmentState::kUnscheduledDown, "heater"});
    QCOMPARE(section_of(plant.report(0, 100), "Queue-time"), "A|Fab|20|waiting|30 min\n");
    QCOMPARE(section_of(plant.report(0, 100), "Hot lots"), "B, A");
    plant.apply(131, dispatch::Tick{});
    QCOMPARE(section_of(plant.report(0, 140), "Areas"), "Fab|1|0|2|1|3 of 4|2 h 00 min\n");
    plant.add(recorder::kHole);
    QVERIFY(!wire::to_message(plant.report(0, 140)).has("areas"));
  }

  void queueTimeThatWasMet_isNotListed() {
    ShiftPlant plant(dispatch::manual_line::manual_model());
    plant.apply(1, dispatch::ReleaseLots{"P", 1, "A"});
    plant.apply(2, dispatch::TrackIn{.lot = "A", .station = "WET-1", .operations = "10"});
    plant.apply(10, dispatch::TrackOut{.lot = "A", .step = 1});
    plant.apply(20, dispatch::TrackIn{.lot = "A", .station = "OVEN", .operations = "20"});
    QVERIFY(section_of(plant.report(0, 15), "Queue-time").startsWith("A|"));
    QCOMPARE(section_of(plant.report(0, 200), "Queue-time"), "");
  }

  void areaFilter_limitsTheLists_butNotTheTotals() {
    stations::PlantModel model = dispatch::manual_line::manual_model();
    model.layout.areas = {"In", "Fab", "Photo", "Out"};
    model.families[2].area = 2;
    ShiftPlant plant(model);
    plant.apply(1, dispatch::ReleaseLots{"P", 1, "A"});
    plant.apply(1, dispatch::ReleaseLots{"P", 1, "B", dispatch::Priority::kNormal, {.step = 4}});
    for (const char* lot : {"A", "B"}) plant.apply(2, dispatch::HoldLot{lot, "scratch"});
    for (const char* tool : {"OVEN", "LITHO"}) {
      plant.apply(3, dispatch::SetStation{tool, EquipmentState::kScheduledDown, "clean"});
    }
    plant.apply(4, dispatch::QualifyTool{"WET-2", "clean", false, "particles"});
    const shift::Report photo = plant.report(0, 10, "Photo");
    QCOMPARE(section_of(photo, "Holds"), "B|on hold|scratch\n");
    QCOMPARE(section_of(photo, "Tools down"), "LITHO|down for 7 min|PM|1|7 min|clean\n");
    QCOMPARE(section_of(photo, "Tool restrictions"), "");
    QCOMPARE(section_of(photo, "Areas"), "Fab|0|0|1|1|2 of 3|7 min\nPhoto|0|0|1|1|0 of 1|7 min\n");
    QCOMPARE(figures_of(photo), figures_of(plant.report(0, 10)));
    QVERIFY(sheet_of(plant.report(0, 10, "Foto")).warnings.at(0).starts_with("Area Foto has no"));
  }

  void out_countsInTheAreaOfTheLastStep() {
    stations::PlantModel model = dispatch::manual_line::manual_model();
    model.layout.areas = {"In", "Fab", "Photo", "Out"};
    model.families[2].area = 2;
    model.routes = {{"route", {0, 2}, {}}};
    model.routes[0].operations = {"10", "20"};
    ShiftPlant plant(model);
    plant.apply(1, dispatch::ReleaseLots{"P", 1, "A"});
    plant.apply(2, dispatch::TrackIn{.lot = "A", .station = "WET-1", .operations = "10"});
    plant.apply(10, dispatch::TrackOut{.lot = "A", .step = 1});
    plant.apply(11, dispatch::TrackIn{.lot = "A", .station = "LITHO", .operations = "20"});
    plant.apply(20, dispatch::TrackOut{.lot = "A", .step = 2});
    const auto areas = plant.report(0, 30).areas.value_or(std::vector<shift::AreaFigures>());
    QCOMPARE(std::ssize(areas), 2);
    QCOMPARE(areas[0].outs, 0);
    QCOMPARE(areas[1].area, "Photo");
    QCOMPARE(areas[1].outs, 1);
    QVERIFY(section_of(plant.report(25, 30), "Areas").contains("Photo|0|0|"));
  }

  void gap_makesFiguresUnknown() {
    ShiftPlant plant;
    plant.apply(5, dispatch::SetStation{"ETC1", EquipmentState::kScheduledDown, "clean"});
    plant.apply(10, dispatch::ReleaseLots{"A", 2, ""});
    plant.loses_news = true;
    plant.apply(20, dispatch::ReleaseLots{"A", 3, ""});
    plant.apply(25, dispatch::SetStation{"ETC1", EquipmentState::kStandby, "done"});
    plant.add(recorder::kHole);
    plant.minute = 30;
    plant.post_snapshot();
    QCOMPARE(figures_of(plant.report(1, 40)), "unknown|at least 2|unknown|unknown|0 → 5");
    QCOMPARE(figures_of(plant.report(15, 27)), "unknown|unknown|unknown|unknown|unknown → unknown");
    QCOMPARE(figures_of(plant.report(31, 40)), "0|0|0|no outs|5 → 5");
    QCOMPARE(section_of(plant.report(1, 40), "Not recorded"), "t10|t30\n");
    QCOMPARE(section_of(plant.report(1, 40), "Tools down"),
             "ETC1|back up|PM|1|at least 5 min|clean\n");
    QCOMPARE(section_of(plant.report(1, 27), "Overdue"), "Unknown");
    QVERIFY(!wire::to_message(plant.report(1, 40)).has("totals"));
  }

  void lostNews_isNotCountedAsDowntime() {
    ShiftPlant plant;
    plant.apply(5, dispatch::SetStation{"ETC1", EquipmentState::kScheduledDown, "clean"});
    plant.apply(10, dispatch::ReleaseLots{"A", 1, ""});
    plant.loses_news = true;
    plant.apply(12, dispatch::SetStation{"ETC1", EquipmentState::kStandby, "done"});
    plant.add(tools::kNewsLost);
    plant.loses_news = false;
    plant.apply(30, dispatch::SetStation{"ETC1", EquipmentState::kScheduledDown, "clean"});
    QCOMPARE(section_of(plant.report(1, 40), "Tools down"),
             "ETC1|down for 10 min|PM|2|at least 15 min|clean\n");
  }

  void skippedStep_isNoMove_evenIfItsNewsIsLost() {
    ShiftPlant plant;
    plant.apply(1, dispatch::ReleaseLots{"A", 9, ""});
    for (std::uint16_t step = 1; step <= 3; ++step) {
      QVERIFY(!plant.apply(1 + step, dispatch::SkipStep{"A-009", step, "done elsewhere"}).refused);
      plant.loses_news = true;
    }
    plant.post_snapshot();
    QCOMPARE(figures_of(plant.report(0, 9)), "0|9|0|no outs|0 → 9");
  }

  void lotThatVanishesInAFailover_isAGap() {
    ShiftPlant plant;
    plant.apply(1, dispatch::ReleaseLots{"A", 9, ""});
    plant.loses_news = true;
    QVERIFY(!plant.apply(2, dispatch::CancelLot{"A-009", "test"}).refused);
    plant.post_snapshot();
    QCOMPARE(section_of(plant.report(0, 5), "Not recorded"), "t1|t2\n");
  }

  void intervalBeforeTheRecord_isShortenedOrUnknown() {
    const ShiftPlant plant;
    QCOMPARE(sheet_of(plant.report(-50, 5)).warnings,
             std::vector<std::string>{"Shortened: the record starts at t0."});
    QCOMPARE(figures_of(plant.report(-50, -5)),
             "unknown|unknown|unknown|unknown|unknown → unknown");
  }

  void hostOutages_distinguishFailureFromMaintenance() {
    ShiftPlant plant;
    plant.add_view(1, {1, 2});
    plant.minute = 10;
    const Message drain =
        Message().set("ok", true).set("drains", true).set("site", 1).set("reason", "disk");
    for (int service = 0; service < 11; ++service) plant.add(news::kCommandDone, drain);
    plant.minute = 15;
    plant.add(news::ProgramStarted::kSubject, Message().set("site", 1));
    plant.add_view(20, {1}, "site 1: timeout");
    QCOMPARE(section_of(plant.report(5, 50), "Host"),
             "beta|down|failure|t20|30 s|timeout\nalpha|back up|maintenance|t10|5 s|disk\n");
    QCOMPARE(section_of(plant.report(30, 50), "Host"),
             "beta|down|offline|unknown|unknown|already offline at the start\n");
  }

  void departure_isClassifiedByItsCause_orByAReleasedText() {
    const auto kind_of = [](const char* reason, const char* cause) {
      ShiftPlant plant;
      plant.add_view(0, {1, 2});
      plant.add_view(20, {1}, reason, cause);
      return section_of(plant.report(5, 50), "Host").section('|', 2, 2);
    };
    QCOMPARE(kind_of("reworded", "left"), "shutdown");
    QCOMPARE(kind_of("reworded", "operator"), "shutdown");
    QCOMPARE(kind_of("it asked to leave", "silent"), "failure");
    QCOMPARE(kind_of("it asked to leave", nullptr), "shutdown");
  }

  void page_escapesText_andCountsOmittedRows() {
    shift::Report report;
    report.notes = {{{}, "<i>", "a < b\n<script>"}};
    report.holds.resize(shift::kMaxSectionRows + 7);
    const std::string page = shift::html_page(sheet_of(report));
    QVERIFY(page.contains("a &lt; b<br>&lt;script&gt;") && !page.contains("<i>"));
    QVERIFY(page.contains("7 more not shown"));
  }
};

QTEST_GUILESS_MAIN(TstShift)
#include "tst_shift.moc"
