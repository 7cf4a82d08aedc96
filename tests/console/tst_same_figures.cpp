// Goal: the console, the command line and the shift report show the same number for the same thing.
// Method: run random commands on generated plants. Compare the replies that the command line prints
// with each other, with the console's cells, and with a shift report that is built from the news.
#include <fmt/format.h>

#include <QtTest>

#include "console/bridge/convert/family_conversion.h"
#include "console/bridge/convert/plant_reading.h"
#include "console/models/common/value_text.h"
#include "console/models/equipment/family_rows.h"
#include "console/models/lots/lot_status.h"
#include "console/models/lots/lot_tables.h"
#include "console/models/stations/plant_map_model.h"
#include "console/models/stations/station_text.h"
#include "services/clients/shift/report_builder.h"
#include "services/running/scheduling/news/news.h"
#include "services/running/scheduling/queries/answers.h"
#include "services/running/scheduling/queries/operate_answers.h"
#include "services/running/scheduling/queries/row_log.h"
#include "unit/dispatch/random_plant.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services;

namespace {

bool runsSteps(stations::EquipmentKind kind) {
  return !stations::moves_carriers(kind) && kind != stations::EquipmentKind::kStocker;
}

/// Returns the sample bay with more tools, qualifications and PM plans. Only plants with an even
/// seed have queue-time limits.
stations::PlantModel generateModel(std::uint64_t seed) {
  Rng random(seed);
  stations::PlantModel model = test::bay();
  for (std::size_t number = 0; number < model.families.size(); ++number) {
    stations::Family& family = model.families[number];
    if (!runsSteps(family.kind)) continue;
    for (std::uint64_t extra = random.below(4); extra > 0; --extra) {
      model.stations.push_back({fmt::format("X{}-{}", number, extra), number});
    }
    if (random.below(3) == 0) family.pm_plans = {{"clean", true, 200, 100, 600'000, false}};
  }
  for (stations::Recipe& recipe : model.recipes) {
    if (random.below(2) == 0) continue;
    for (const stations::Station& station : model.stations) {
      if (station.family == recipe.family && (recipe.qualified_tools.empty() || random.chance(0.4)))
        recipe.qualified_tools.push_back(station.name);
    }
  }
  if (seed % 2 == 1) {
    for (stations::Route& route : model.routes) route.queue_limits.clear();
  }
  return model;
}

WallTime wallTimeOf(std::int64_t plantMs) {
  return {(plantMs + 1000) * 1'000'000};
}

/// A plant with the three paths on which its figures reach a user: queries, rows and news.
class ObservedPlant {
 public:
  explicit ObservedPlant(std::uint64_t seed) : plant_(generateModel(seed), seed), random_(seed) {
    plant_.book.apply(dispatch::UseLevel{kNewestLevel}, 0);
    addNews(posted_.all(book()));
    while (posted_.has_next_part()) addNews(posted_.next_part(book()));
    for (const recorder::Entry& entry : std::exchange(entries_, {})) start_.apply(entry);
    for (const stations::Station& station : book().model.stations) {
      const bool isTool = runsSteps(book().model.families[station.family].kind);
      if (isTool && seed % 3 == 0) apply(dispatch::SetLoadPorts{station.name, 3});
    }
    for (const stations::Product& product : book().model.products) {
      apply(dispatch::ReleaseLots{product.name, 8, ""});
    }
  }

  const dispatch::PlantBook& plant() const { return plant_.book; }
  const dispatch::Book& book() const { return plant_.book.book(); }

  void step() {
    dispatch::Command command = plant_.next();
    const std::string tool = book().stations[random_.below(book().stations.size())].name;
    const auto& recipes = book().model.recipes;
    const std::string recipe = recipes[random_.below(recipes.size())].name;
    if (random_.below(8) == 0) {
      command = dispatch::QualifyTool{tool, recipe, random_.chance(0.5), "drift"};
    } else if (random_.below(8) == 0 && !book().active.empty()) {
      const auto skipped = std::ptrdiff_t(random_.below(book().active.size()));
      const dispatch::Lot& lot = std::next(book().active.begin(), skipped)->second;
      command = dispatch::DedicateLot{lot.id, lot.step, tool, "matching"};
    }
    apply(command);
  }

  /// Returns the reply that the command line prints.
  template <typename Answer>
  Answer ask(const typename Answer::Question& question = {}) {
    if (!state_) state_.emplace(plant_.book);
    wire::Message message = wire::to_message(question);
    message.set("question", Answer::kQuestion);
    return wire::from_message<Answer>(scheduling::answer_from(*state_, message)).value();
  }
  std::int64_t countLots(const scheduling::WipFilter& filter, const char* state = "") {
    return ask<scheduling::Lots>({.state = state, .wip = filter}).total;
  }

  console::PlantState consoleState() {
    follower_.apply(log_.answer(plant_.book, cursor_, {follower_.cursor(), ""}));
    console::PlantState state;
    state.figures = console::figuresFrom(ask<scheduling::Report>(), follower_.stations());
    console::FamilyCache families;
    families.update(ask<scheduling::Families>({.with_queues = true}));
    families.addTo(state.figures);
    for (const auto& [name, row] : follower_.lots()) state.lots.append(console::lotFrom(row));
    return state;
  }

  shift::Report shiftReport() const {
    shift::ReportBuilder builder({wallTimeOf(0), wallTimeOf(book().now_ms)}, start_);
    for (const recorder::Entry& entry : entries_) builder.add(entry);
    return builder.finish();
  }

 private:
  void apply(const dispatch::Command& command) {
    state_.reset();
    const auto order = scheduling::order_named(book(), command);
    const dispatch::Applied applied = plant_.book.apply(command, plant_.at);
    ++cursor_.position;
    log_.record(cursor_, applied.changed);
    auto items = scheduling::news_of(book(), command, order ? &*order : nullptr, applied);
    posted_.add_changes(book(), applied.changed, items);
    addNews(items);
  }
  void addNews(const std::vector<scheduling::NewsItem>& items) {
    for (const scheduling::NewsItem& item : items) {
      entries_.push_back(
          {++entryCount_, wallTimeOf(book().now_ms), book().now_ms, item.subject, item.body});
    }
  }

  test::RandomPlant plant_;
  Rng random_;
  std::optional<scheduling::SchedulingState> state_;
  scheduling::RowCursor cursor_{1, 0};
  scheduling::RowLog log_;
  scheduling::RowFollower follower_;
  scheduling::PostedRows posted_;
  recorder::Moment start_;
  std::vector<recorder::Entry> entries_;
  std::uint64_t entryCount_ = 0;
};

/// Collects the differences, and counts how often each figure was not zero.
struct Comparison {
  QStringList differences;
  QMap<QString, int> nonZero;

  template <typename T>
  void same(const char* figure, const std::string& of, const T& left,
            const std::type_identity_t<T>& right) {
    nonZero[figure] += left == T() ? 0 : 1;
    if (left == right) return;
    differences += QString::fromStdString(fmt::format("{} of {}: {}, {}", figure, of, left, right));
  }
};

scheduling::StationQueue dispatchListOf(const dispatch::PlantBook& plant, const std::string& tool) {
  scheduling::OperateView::Question question;
  question.station = tool;
  question.limit = scheduling::Page::kMaxLimit;
  return scheduling::describe_operation(plant, question, plant.book().now_ms)
      .value()
      .station.value_or(scheduling::StationQueue());
}

std::string cellText(const console::TableRow& row, const char* key) {
  const QList<console::Column> columns = console::stationColumns();
  const auto column = std::ranges::find(columns, QString(key), &console::Column::key);
  return row.cells.at(column - columns.begin()).text.toStdString();
}

void compareQueues(ObservedPlant& plant, const console::PlantState& state, Comparison& check) {
  const QList<console::TableRow> cells = console::stationRows(state);
  const auto report = plant.ask<scheduling::Report>();
  const auto rows = plant.ask<scheduling::Stations>().stations;
  console::PlantMapModel map;
  map.setState(std::make_shared<const console::PlantState>(state));
  // By lot: whether the tool is out of service and the position there, and the tools that list it.
  std::map<std::string, std::set<std::pair<bool, std::int64_t>>> places;
  std::map<std::string, std::int64_t> toolCounts;
  for (std::size_t index = 0; index < rows.size(); ++index) {
    const dispatch::BookStation& tool = plant.book().stations[index];
    if (!runsSteps(plant.book().family_of(tool).kind)) continue;
    const scheduling::StationQueue list = dispatchListOf(plant.plant(), tool.name);
    check.same("queue", tool.name, list.waiting, rows[index].waiting.value_or(-1));
    const console::TableRow& shown =
        *std::ranges::find(cells, QString::fromStdString(tool.name), &console::TableRow::id);
    check.same("queue cell", tool.name, cellText(shown, "waiting"), std::to_string(list.waiting));
    check.same("utilization cell", tool.name, cellText(shown, "used"),
               console::percentText(report.stations[index].utilisation).toStdString());
    const auto& next = map.tile(map.rowOf(shown.id)).next;
    check.same("next lot on the tile", tool.name, next.value(0).lots.toStdString(),
               list.waiting == 0 ? std::string() : list.queue.at(0).lot);
    for (std::int64_t position = 1; position <= list.waiting; ++position) {
      const std::string& lot = list.queue.at(std::size_t(position - 1)).lot;
      places[lot].emplace(!tool.is_in_service(), position);
      ++toolCounts[lot];
    }
  }
  const console::LotStatusFormatter formatter(state, console::Zone::kUtc);
  for (const console::Lot& lot : state.lots) {
    const std::string name = lot.name.toStdString();
    const auto why = plant.ask<scheduling::Why>({name});
    const scheduling::QueueStatus queue = why.queue.value_or(scheduling::QueueStatus());
    const auto& own = places[name];
    check.same("position", name, queue.position, own.empty() ? 0 : own.begin()->second);
    check.same("eligible tools", name, std::int64_t(queue.tools.size()), toolCounts[name]);
    if (queue.position == 0) continue;
    check.same("status cell", name, formatter.textOf(lot).toStdString(),
               fmt::format("{}, position {}: {}", lot.area.text().toStdString(), queue.position,
                           queue.status));
  }
}

void compareFamilies(ObservedPlant& plant, const console::PlantState& state, Comparison& check) {
  const auto report = plant.ask<scheduling::Report>();
  for (const console::FamilyFigures& family : state.figures.families) {
    const std::string name = family.name.toStdString();
    scheduling::WipFilter filter;
    filter.family = name;
    check.same("WIP", name, plant.countLots(filter), family.wip);
    check.same("held", name, plant.countLots(filter, "held"), family.held);
    double utilization = 0;
    for (const dispatch::StationReport& station : report.stations) {
      if (station.family == name) utilization += station.utilisation;
    }
    check.same("utilization", name, fmt::format("{:.6f}", utilization / family.tools),
               fmt::format("{:.6f}", family.utilization));
    if (!family.hasMoves) continue;
    check.same("queued", name, plant.countLots(filter, "waiting"), family.queued);
    check.same("in process", name,
               plant.countLots(filter, "reserved") + plant.countLots(filter, "processing"),
               family.inProcess);
    std::int64_t longestMs = 0;
    for (const auto& lot : plant.ask<scheduling::Lots>({.state = "waiting", .wip = filter}).lots) {
      longestMs = std::max(longestMs, plant.book().now_ms - lot.since_ms);
    }
    check.same("longest wait", name, longestMs, family.longestWaitMs);
  }
}

/// Compares the Equipment screen with the rows that `cohort stations families` prints.
void compareFamilyCells(ObservedPlant& plant, const console::PlantState& state, Comparison& check) {
  const QList<console::TableRow> rows = console::familyRows(state, {});
  for (const scheduling::FamilyRow& family : plant.ask<scheduling::Families>().families) {
    const auto& cells =
        std::ranges::find(rows, QString::fromStdString(family.family), &console::TableRow::id)
            ->cells;
    check.same("area cell", family.family, cells.at(1).text.toStdString(),
               family.area.empty() ? "–" : family.area);
    check.same("queued cell", family.family, cells.at(4).text.toStdString(),
               std::to_string(family.queued));
  }
}

void compareShift(ObservedPlant& plant, const console::PlantState& state, Comparison& check) {
  const shift::Report report = plant.shiftReport();
  std::int64_t allMoves = 0;
  std::int64_t allWip = 0;
  for (const shift::AreaFigures& area : report.areas.value_or(std::vector<shift::AreaFigures>())) {
    scheduling::WipFilter filter;
    filter.area = area.area;
    check.same("area WIP", area.area, area.wip, plant.countLots(filter));
    check.same("area held", area.area, area.held, plant.countLots(filter, "held"));
    std::int64_t moves = 0;
    std::int64_t toolsUp = 0;
    for (const console::FamilyFigures& family : state.figures.families) {
      if (!family.hasMoves || family.area.toStdString() != area.area) continue;
      moves += family.moves;
      toolsUp += family.toolsUp;
    }
    check.same("area moves", area.area, area.moves, moves);
    check.same("area tools up", area.area, area.tools_up, toolsUp);
    allMoves += area.moves;
    allWip += area.wip;
  }
  const console::Figures& figures = state.figures;
  check.same("starts", "the plant", std::int64_t(plant.ask<scheduling::Report>().started),
             figures.starts());
  check.same("all WIP", "the overview", allWip, figures.wip());
  check.same("all moves", "the plant", report.totals.moves, allMoves);
  check.same("all WIP", "the plant", std::int64_t(state.lots.size()), allWip);
  for (const shift::QueueTime& row : report.queue_times.value_or(std::vector<shift::QueueTime>())) {
    scheduling::OperateView::Question question;
    question.lots = {row.lot};
    const auto view = scheduling::describe_operation(plant.plant(), question, plant.book().now_ms);
    check.same("queue time", row.lot, row.left_ms,
               view.value().lots.at(0).queue_time_left_ms.value_or(0));
  }
}

/// Completes each job on a copy of the plant, and checks that the tool then takes the first lot of
/// its list. Skips the cases in which the completion itself changes what may start.
void compareWithDispatcher(const dispatch::PlantBook& plant, Comparison& check) {
  const dispatch::Book& book = plant.book();
  for (const auto& [id, order] : book.orders) {
    const dispatch::BookStation& tool = *book.station(order.station);
    if (order.kind != dispatch::OrderKind::kStep || book.family_of(tool).lots_most > 1 ||
        !order.supplies.reticle.empty()) {
      continue;
    }
    const scheduling::StationQueue list = dispatchListOf(plant, tool.name);
    dispatch::PlantBook copy = plant;
    const auto applied = copy.apply(dispatch::OrderDone{id, book.now_ms, book.now_ms}, book.now_ms);
    for (const dispatch::Order& next : applied.orders) {
      if (next.station != tool.name || next.lots == order.lots) continue;
      check.same("next lot", tool.name, next.lots.front(), list.queue.at(0).lot);
    }
  }
}

}  // namespace

class TstSameFigures : public QObject {
  Q_OBJECT

 private slots:
  void split_isNotAStart() {
    scheduling::Report report;
    report.released = 7;
    report.split = 1;
    report.planned = 4;
    const console::Figures figures = console::figuresFrom(report, {});
    QCOMPARE(figures.starts(), 6);
    QCOMPARE(figures.cancelled, 0);
    QCOMPARE(figures.planned, 10);
    QCOMPARE(figures.wip(), 7);
  }

  void heldLot_hasNoEta_evenInAnOlderForecast() {
    console::PlantState state;
    console::LotEta& eta = state.outlook.lots.emplace_back();
    console::Lot lot;
    eta.lot = lot.name = QStringLiteral("A");
    eta.meanMs = stations::kPlantHour;
    QVERIFY(!console::etaText(state, lot, console::Zone::kUtc).isEmpty());
    lot.stage = console::LotStage::kHeld;
    QCOMPARE(console::etaText(state, lot, console::Zone::kUtc), QString());
  }

  void generatedPlants_showTheSameNumbersEverywhere() {
    Comparison check;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
      ObservedPlant plant(seed);
      for (int command = 1; command <= 600; ++command) {
        plant.step();
        if (command % 30 != 0) continue;
        const console::PlantState state = plant.consoleState();
        compareQueues(plant, state, check);
        compareFamilies(plant, state, check);
        compareFamilyCells(plant, state, check);
        compareShift(plant, state, check);
        if (seed % 2 == 1) compareWithDispatcher(plant.plant(), check);
        QVERIFY2(check.differences.isEmpty(), qPrintable(QString("seed %1, command %2: %3")
                                                             .arg(seed)
                                                             .arg(command)
                                                             .arg(check.differences.join("; "))));
      }
    }
    QCOMPARE(check.nonZero.size(), 24);
    for (const QString& figure : check.nonZero.keys()) {
      QVERIFY2(check.nonZero[figure] >= 5, qPrintable(figure));
    }
  }
};

QTEST_GUILESS_MAIN(TstSameFigures)
#include "tst_same_figures.moc"
