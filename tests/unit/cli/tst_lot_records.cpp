/// Corrections, shipments and the reports from lot records, on a line with a real archive.
#include <fmt/ranges.h>

#include <QTemporaryDir>
#include <QTest>
#include <random>
#include <sstream>

#include "services/programs/cli/records/certificate.h"
#include "services/programs/cli/records/period_report.h"
#include "services/programs/cli/records/record_tables.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "services/running/scheduling/storage/wafer_history.h"
#include "unit/services/record_line.h"

using namespace cohort;
using namespace cohort::services::dispatch;
namespace scheduling = services::scheduling;
using stations::kPlantHour;

namespace {

struct Folder {
  QTemporaryDir folder;
};

/// The book keeps two closed lots, and two steps of each lot.
struct Line : Folder, test::RecordLine {
  explicit Line(const stations::PlantModel& model = test::record_model())
      : RecordLine(folder.path().toStdString(), {2, 2}, model) {}

  Lot lot(const std::string& name) const {
    return scheduling::find_lot(book(), archive.get(), name).value();
  }
  void start(const std::string& name, const char* attributes = "") {
    send(ReleaseLots{.product = "P",
                     .count = 1,
                     .lot = name,
                     .options = {.wafers = 3},
                     .attributes = attributes});
  }
  std::string track_in(const std::string& name, const std::string& batch = "R-17") {
    const std::uint16_t step = book().lot(name)->step;
    return send(TrackIn{.lot = name,
                        .station = step == 2  ? "OVEN"
                                   : step > 3 ? "LITHO"
                                              : "WET-1",
                        .steps = std::to_string(step),
                        .materials = step == 4 ? "resist=" + batch : "",
                        .mask = step == 5 ? "gate" : ""});
  }
  /// Takes an hour. At op 20, each wafer measures 10 and `value`.
  std::string track_out(const std::string& name, double value = 10) {
    const Lot& running = *book().lot(name);
    std::vector<std::string> values;
    for (const Wafer& wafer : running.wafers) {
      if (running.step == 2) values.push_back(fmt::format("thickness@{}=10,{}", wafer.slot, value));
    }
    now += kPlantHour;
    return send(TrackOut{
        .lot = name, .step = running.step, .values = services::catalog::join_list(values)});
  }
  void run(const std::string& name, int steps, const std::string& batch = "R-17") {
    for (; steps > 0; --steps) track_in(name, batch), track_out(name);
  }
  /// Finishes a lot, and pushes it into the archive.
  void archive_lot(const std::string& name, const std::string& batch = "R-17") {
    start(name);
    run(name, 5, batch);
    for (const char* const suffix : {"-x", "-y", "-z"}) {
      start(name + suffix);
      now += kPlantHour;
      send(CancelLot{name + suffix, "filler"});
    }
    update_index();
  }
  std::string correct(const std::string& name, const char* operation, const char* values,
                      const char* materials = "") {
    return send(CorrectStep{.lot = name,
                            .operation = operation,
                            .values = values,
                            .materials = materials,
                            .reason = "typo"});
  }
  std::string traced(const std::string& material) const {
    std::set<std::string> lots;
    for (const auto& wafer : trace(material).wafers) lots.insert(wafer.lot + ":" + wafer.status);
    return fmt::format("{}", fmt::join(lots, " "));
  }
  std::string exported(cli::RecordTable table, const scheduling::RecordFilter& filter = {},
                       std::size_t page_bytes = 1 << 20) const {
    std::ostringstream out;
    cli::RecordExporter exporter(
        out, {.table = table, .period = cli::Period::of(filter), .attribute_keys = {"customer"}});
    read(filter, [&](const auto& record) { exporter.add(record); }, page_bytes);
    exporter.finish();
    return out.str();
  }
  wire::Message report(const scheduling::RecordFilter& filter = {}) const {
    cli::PeriodReport figures(cli::Period::of(filter), "product");
    read(filter, [&](const auto& record) { figures.add(record); });
    return figures.to_message();
  }
};

std::vector<std::vector<std::string>> csv_rows(const std::string& text) {
  std::vector<std::vector<std::string>> rows;
  for (const QString& line :
       QString::fromStdString(text).split("\r\n", Qt::SkipEmptyParts).sliced(1)) {
    rows.emplace_back();
    for (const QString& cell : line.split(',')) rows.back().push_back(cell.toStdString());
  }
  return rows;
}

/// What has really happened to a wafer, apart from any lot.
struct TrueWafer {
  std::optional<double> value;
  std::shared_ptr<std::string> batch;  ///< Shared by the wafers of one run.
};

/// Runs, splits, merges, corrects and ships at random, and follows each wafer on its own.
class RandomLine {
 public:
  explicit RandomLine(unsigned seed) : random_(seed) {}

  /// Returns the first difference from the truth, or an empty string.
  std::string play() {
    for (int round = 0; round < 120 && fault_.empty(); ++round) {
      if (names_.size() < 2 || pick(12) == 0)
        line_.start(names_.emplace_back(fmt::format("L{}", round)));
      act(line_.lot(names_[pick(names_.size())]), round);
      if (pick(10) == 0) line_.update_index();
    }
    if (!fault_.empty()) return fault_;
    const auto decoded = PlantBook::decode(line_.plant.encode());
    return decoded && decoded->book() == line_.book() ? compare()
                                                      : "the book changes when it is stored";
  }

 private:
  std::size_t pick(std::size_t count) { return random_() % count; }
  std::string name_of(const Wafer& wafer) const {
    return fmt::format("{}.{:02}", origins_.at(wafer.lot), wafer.number);
  }

  void act(const Lot& lot, int round) {
    origins_[lot.serial] = lot.id;
    const std::size_t choice = pick(10);
    if (choice < 2) return correct(lot);
    if (!lot.holds.empty() && choice < 6)
      return void(line_.send(ReleaseHold{lot.id, lot.holds.front().number, "reviewed"}));
    if (is_over(lot.state)) {
      if (line_.send(ShipLot{lot.id, "customer"}) == "ok" && !lot.holds.empty())
        fault_ = lot.id + " ships on hold";
    } else if (choice == 2 && lot.wafers.size() > 1) {
      const std::string child = fmt::format("C{}", round);
      if (line_.send(SplitLot{lot.id, 1, child, "experiment"}) == "ok") names_.push_back(child);
    } else if (choice == 3) {
      for (const std::string& other : names_) line_.send(MergeLot{lot.id, other, "together"});
    } else if (lot.step <= 5 && lot.holds.empty()) {
      const auto batch = std::make_shared<std::string>(fmt::format("R-{}", pick(3)));
      if (line_.track_in(lot.id, *batch) != "ok" || line_.track_out(lot.id) != "ok")
        fault_ = line_.last.refused->text;
      for (const Wafer& wafer : lot.wafers) {
        if (lot.step == 2) wafers_[name_of(wafer)].value = 10;
        if (lot.step == 4) wafers_[name_of(wafer)].batch = batch;
        if (lot.step == 2 || lot.step == 4) runs_[{lot.id, lot.step}].push_back(wafer);
      }
    }
  }

  void correct(const Lot& lot) {
    const std::uint16_t step = pick(2) == 0 ? 2 : 4;
    const auto run = runs_.find({lot.id, step});
    if (run == runs_.end()) return;
    const Wafer wafer = run->second[pick(run->second.size())];
    TrueWafer& truth = wafers_.at(name_of(wafer));
    const double value = 9 + (static_cast<double>(pick(1000)) / 300);
    const std::string batch = fmt::format("R-{}", pick(3));
    if (step == 4 && line_.correct(lot.id, "40", "", batch.c_str()) == "ok") *truth.batch = batch;
    if (step == 4 || value == truth.value) return;
    if (line_.correct(lot.id, "20", fmt::format("thickness@{}=10,{}", wafer.slot, value).c_str()) !=
        "ok")
      fault_ = line_.last.refused.value_or(Error()).text + ": " + lot.id + " is not corrected";
    truth.value = value;
    const Lot holder = line_.lot(
        scheduling::locate_lot(line_.book(), line_.archive.get(), name_of(wafer)).value().lot);
    if (value > 11 && holder.holds.empty() && !holder.facts.shipment)
      fault_ = fmt::format("{} goes on in {} with {}", name_of(wafer), holder.id, value);
  }

  std::string compare() const {
    std::multiset<std::string> expected;
    std::multiset<std::string> found;
    for (const auto& [name, truth] : wafers_) {
      if (truth.value) expected.insert(fmt::format("{} {}", name, *truth.value));
      if (truth.batch) expected.insert(name + " " + *truth.batch);
    }
    for (const auto& row : csv_rows(line_.exported(cli::RecordTable::kValues, {}, 700))) {
      if (row[12] == "2") found.insert(fmt::format("{} {}", row[9], std::stod(row[13])));
    }
    for (const std::string batch : {"R-0", "R-1", "R-2"}) {
      for (const auto& wafer : line_.trace(batch).wafers) found.insert(wafer.wafer + " " + batch);
    }
    std::vector<std::string> differences;
    std::ranges::set_symmetric_difference(expected, found, std::back_inserter(differences));
    return differences.empty() ? "" : fmt::format("missing or surplus: {}", differences);
  }

  Line line_;
  std::mt19937 random_;
  std::vector<std::string> names_;
  std::map<std::uint64_t, std::string> origins_;
  std::map<std::string, TrueWafer> wafers_;
  std::map<std::pair<std::string, std::uint16_t>, std::vector<Wafer>> runs_;
  std::string fault_;
};

}  // namespace

class TestLotRecords : public QObject {
  Q_OBJECT
 private slots:
  void corrections_followEveryWafer() {
    for (unsigned seed = 71; seed <= 95; ++seed) {
      const std::string fault = RandomLine(seed).play();
      QVERIFY2(fault.empty(), fmt::format("seed {}: {}", seed, fault).c_str());
    }
  }

  void correction_keepsTheOldEntry_andNeverReleases() {
    Line line;
    line.archive_lot("L");
    QVERIFY(line.book().lot("L") == nullptr);
    QCOMPARE(line.correct("L", "20", "thickness@2=10,12.5"), "ok");
    QCOMPARE(line.send(ShipLot{"L", "ACME"}), "lot-held");
    QCOMPARE(line.correct("L", "20", "thickness@2=10,10.5"), "ok");
    QCOMPARE(line.lot("L").holds.size(), 1U);
    QVERIFY(line.book().active.empty());
    const std::string events = line.exported(cli::RecordTable::kEvents);
    QVERIFY(events.contains("thickness in slot 2 10,12.5 (was 10,10)"));
    QVERIFY(line.exported(cli::RecordTable::kValues)
                .contains("L.02,2,thickness,2,10.5,nm,9,11,pass,,,,pass,10,"));
    QCOMPARE(line.correct("L", "25", "thickness@2=1,1"), "step-invalid");
    QCOMPARE(line.correct("L", "20", "thickness@2=10"), "values-invalid");
  }

  void correction_replacesTheRunInTheSensorHistory() {
    Line line;
    line.start("L");
    line.run("L", 3);
    const std::size_t before = line.book().manual.unsent_runs.size();
    QCOMPARE(line.correct("L", "20", "thickness@1=10,9.5"), "ok");
    const auto& runs = line.book().manual.unsent_runs;
    QCOMPARE(runs.size(), before + 2);
    QVERIFY(runs[before].is_void && runs[before].id == runs[1].id);
    QCOMPARE(runs.back().quantities.at(0).wafers.at(0).sites.at(1).value, 9.5);
  }

  void correctedTimesAndTools_areJudgedAgain() {
    stations::PlantModel model = test::record_model();
    model.routes.front().queue_limits = {{1, 2, kPlantHour / 2}};
    Line line(model);
    line.start("L");
    line.run("L", 3);
    QCOMPARE(line.send(CorrectStep{
                 .lot = "L", .operation = "10", .ended_ms = 2 * kPlantHour, .reason = "r"}),
             "time-invalid");
    QCOMPARE(
        line.send(CorrectStep{.lot = "L", .operation = "10", .station = "WET-2", .reason = "r"}),
        "ok");
    QVERIFY(line.lot("L").holds.empty());
    QCOMPARE(line.send(CorrectStep{
                 .lot = "L", .operation = "10", .ended_ms = kPlantHour / 4, .reason = "r"}),
             "ok");
    QVERIFY(hold_text(line.lot("L")).contains("queue time"));
    QCOMPARE(
        line.send(CorrectStep{.lot = "L", .operation = "30", .station = "OVEN", .reason = "r"}),
        "ok");
    QVERIFY(hold_text(line.lot("L")).contains("OVEN is not qualified"));
  }

  void outdatedBasis_isRefused() {
    Line line;
    line.archive_lot("L");
    const ShipLot ship{"L", "ACME"};
    const Bytes basis = line.basis_of(ship)->basis;
    QCOMPARE(line.apply(ship), "record-not-loaded");
    QCOMPARE(line.send(ShipLot{"L", "first"}), "ok");
    line.apply(LoadRecords{basis});
    QCOMPARE(line.apply(ship), "record-not-loaded");
    QCOMPARE(line.send(ship), "lot-shipped");
  }

  void finishedLot_takesHoldsUntilItIsShipped() {
    Line line;
    line.archive_lot("L");
    QCOMPARE(line.traced("R-17"), "L:finished");
    QCOMPARE(line.archive->possible_lots_with(scheduling::kUnshippedKey)->size(), 1U);
    QCOMPARE(line.send(HoldLot{"L", "particles"}), "ok");
    QCOMPARE(line.send(ShipLot{"L", "ACME"}), "lot-held");
    QCOMPARE(line.send(ScrapWafers{"L", 1, "cracked"}), "ok");
    QCOMPARE(line.send(ReleaseHold{"L", 0, "inspected"}), "ok");
    QCOMPARE(line.send(ShipLot{"L", "ACME"}), "ok");
    QCOMPARE(line.send(HoldLot{"L", "too late"}), "lot-closed");
    QCOMPARE(line.send(CommentLot{"L", "arrived"}), "ok");
    line.update_index();
    QCOMPARE(line.archive->possible_lots_with(scheduling::kUnshippedKey)->size(), 0U);
    QCOMPARE(line.traced("R-17"), "L:scrapped L:shipped");
    const wire::Message total = line.report().message("total");
    QCOMPARE(fmt::format("{} {} {}", total.integer("outs"), total.integer("wafers_out"),
                         total.integer("wafers_shipped")),
             "1 3 2");
  }

  void lotFromPaper_finishesAtItsLastStep_andItsShipmentCanBeCorrected() {
    Line line;
    line.now = 100 * kPlantHour;
    line.clock = {WallTime{(Line::kStartUtcMs - 287) * 1'000'000}, 0, 1};
    line.send(ReleaseLots{.product = "P",
                          .count = 1,
                          .lot = "L",
                          .options = {.step = 5},
                          .at_ms = kPlantHour,
                          .reason = "paper"});
    line.send(TrackIn{.lot = "L",
                      .station = "LITHO",
                      .steps = "5",
                      .mask = "gate",
                      .at_ms = 2 * kPlantHour,
                      .reason = "paper"});
    line.send(ScrapWafers{"L", 1, "broken"});
    line.send(TrackOut{.lot = "L", .step = 5, .at_ms = 3 * kPlantHour, .reason = "paper"});
    QCOMPARE(line.report().message("total").real("mean_cycle_time_hours"), 2.0);
    QCOMPARE(
        line.send(CorrectStep{.lot = "L", .step = 5, .ended_ms = 4 * kPlantHour, .reason = "typo"}),
        "ok");
    QCOMPARE(line.report().message("total").real("mean_cycle_time_hours"), 3.0);
    QCOMPARE(line.send(ShipLot{"L", "ACME", "PO-1", 5 * kPlantHour}), "ok");
    QCOMPARE(line.send(ShipLot{"L", "ACME", "PO-2", {}, "typo"}), "ok");
    QVERIFY(line.exported(cli::RecordTable::kLots)
                .contains("2027-01-01 05:00:00,1798779600000,ACME,PO-2"));
    const wire::Message total =
        line.report({.to = cli::from_unix_ms(Line::kStartUtcMs + (6 * kPlantHour))})
            .message("total");
    QCOMPARE(total.integer("shipments"), 1);
    QCOMPARE(total.integer("wafers_scrapped"), 1);
  }

  void importedLot_isNoStart() {
    Line line;
    line.send(ImportLots{{{.lot = "L", .product = "P", .step = 1, .wafer_slots = {1, 4}}}});
    const wire::Message total = line.report().message("total");
    QCOMPARE(total.integer("starts"), 0);
    QCOMPARE(total.integer("wafers_imported"), 2);
  }

  void olderEdition_countsFinishedLotsAsShipped() {
    stations::PlantModel model = test::record_model();
    model.edition = kNoEdition;
    Line line(model);
    line.archive_lot("L");
    QCOMPARE(line.send(HoldLot{"L", "particles"}), "lot-closed");
    QCOMPARE(line.correct("L", "20", "thickness@2=10,12"), "ok");
    QVERIFY(line.last.warning.contains("cannot be held"));
    QCOMPARE(line.traced("R-17"), "L:shipped");
  }

  void recall_ignoresSpelling_andNamesNearMatches() {
    Line line;
    line.archive_lot("A", "]C0r-17 ");
    line.archive_lot("B", "R17");
    QCOMPARE(line.traced("R-17"), "A:finished");
    QCOMPARE(line.trace("R-17").near_matches, std::vector<std::string>{"R17"});
    QCOMPARE(line.correct("B", "40", "", "resist=R-17"), "ok");
    QCOMPARE(line.traced("r-17"), "A:finished B:finished");
    QVERIFY(line.trace("R-17").near_matches.empty());
    QCOMPARE(line.lot(" a\r").id, "A");
  }

  void blockedOrExpiredMaterial_isRefused() {
    Line line;
    line.start("L");
    line.run("L", 3);
    QCOMPARE(line.send(BlockMaterial{"R-17", "gel"}), "ok");
    QCOMPARE(line.send(SetMaterialExpiry{"R-18", line.now - 1}), "ok");
    QCOMPARE(line.track_in("L", "r-17"), "material-unavailable");
    QCOMPARE(line.track_in("L", "R-18"), "material-unavailable");
    line.run("L", 1, "R-19");
    QCOMPARE(line.correct("L", "40", "", "R-17"), "ok");
    QVERIFY(hold_text(line.lot("L")).contains("R-17 is blocked"));
  }

  void waferThatBreaksInAStep_owesNoValues() {
    Line line;
    line.start("L");
    line.run("L", 1);
    line.track_in("L");
    QCOMPARE(line.send(ScrapWafers{"L", 0, "broken", {2}}), "ok");
    QCOMPARE(line.track_out("L"), "ok");
    QVERIFY(line.lot("L").holds.empty());
    QCOMPARE(line.report().list("scrap").at(0).text("operation"), "20");
    line.run("L", 1);
    line.send(ScrapWafers{"L", 0, "dropped before the step", {1}});
    line.now += kPlantHour;
    line.start("M");
    line.run("M", 3);
    line.track_in("M");
    line.send(ScrapWafers{"M", 1, "broke on the chuck"});
    line.track_out("M");
    line.run("L", 1);
    QCOMPARE(line.traced("R-17"), "L:wip M:scrapped M:wip");
  }

  void waferThatBrokeInAnAbortedJob_isNotTracedToTheRepeat() {
    Line line;
    line.start("L");
    line.run("L", 3);
    line.track_in("L");
    line.send(ScrapWafers{"L", 1, "broke on the chuck"});
    line.now += kPlantHour;
    QCOMPARE(line.send(AbortStep{.lot = "L", .step = 4, .reason = "clean the chuck"}), "ok");
    QCOMPARE(line.send(ResolveLot{.lot = "L", .done = false, .reason = "stripped"}), "ok");
    QCOMPARE(line.track_in("L", "R-18"), "ok");
    QCOMPARE(line.traced("R-18"), "L:wip");
    line.track_out("L");
    QCOMPARE(line.traced("R-18"), "L:wip");
    QCOMPARE(line.traced("R-17"), "L:scrapped L:wip");
  }

  void waferScrappedJustBeforeATrackIn_isNotTracedToTheJob() {
    Line line;
    line.start("L");
    line.run("L", 3);
    QCOMPARE(line.send(ScrapWafers{"L", 0, "broken", {1}}), "ok");
    QCOMPARE(line.track_in("L"), "ok");
    QCOMPARE(line.send(ScrapWafers{"L", 0, "broken", {2}}), "ok");
    std::set<std::string> wafers;
    for (const auto& row : line.trace("R-17").wafers) wafers.insert(row.wafer);
    QCOMPARE(fmt::format("{}", fmt::join(wafers, " ")), "L.02 L.03");
  }

  void export_leavesOutUndoneValues_andListsInheritedStepsOnce() {
    Line line;
    line.start("L", "Customer==SUM(A1)");
    line.run("L", 1);
    line.track_in("L");
    line.track_out("L", 975);
    line.send(UndoTrackOut{"L", 2, "typo"});
    line.track_out("L", 9.75);
    line.send(SplitLot{"L", 1, "C", "experiment"});
    const std::string all = line.exported(cli::RecordTable::kValues);
    QCOMPARE(csv_rows(all).size(), 6U);
    QVERIFY(!all.contains(",975,"));
    const auto own = csv_rows(line.exported(cli::RecordTable::kValues, {.lots = "C"}));
    QCOMPARE(own.size(), 2U);
    QCOMPARE(own[0].back(), "'=SUM(A1)");
    QCOMPARE(csv_rows(line.exported(cli::RecordTable::kSteps, {.attributes = "customer=x"})).size(),
             0U);
  }

  void report_clipsHoldsToThePeriod_andCountsRework() {
    Line line;
    line.start("L");
    line.run("L", 3);
    line.send(HoldLot{"L", "first"});
    line.now += kPlantHour;
    line.send(HoldLot{"L", "second"});
    line.now += 3 * kPlantHour;
    for (const std::uint32_t hold : {1U, 2U}) line.send(ReleaseHold{"L", hold, "done"});
    line.send(ReworkLot{"L", 3, "residue"});
    line.run("L", 3);
    const auto at = [](int hours) {
      return WallTime{(Line::kStartUtcMs + (hours * kPlantHour)) * 1'000'000};
    };
    const auto figures = [&](const scheduling::RecordFilter& filter) {
      const wire::Message total = line.report(filter).message("total");
      return fmt::format("{} {} {} {} {}", total.integer("starts"), total.integer("outs"),
                         total.real("hold_hours"), total.integer("reworked_steps"),
                         total.real("mean_cycle_time_hours"));
    };
    QCOMPARE(figures({}), "1 1 4 1 10");
    QCOMPARE(figures({.from = at(5), .to = at(6)}), "0 0 1 0 0");
  }

  void certificate_hasMergedWafersAndWaivers() {
    Line line;
    for (const char* const name : {"A", "B"}) {
      line.start(name);
      line.run(name, 1);
      line.track_in(name);
      line.track_out(name, name[0] == 'A' ? 10 : 2e15);
    }
    line.send(ReleaseHold{"B", 0, "accepted by the customer"});
    QCOMPARE(line.send(MergeLot{"B", "A", "together"}), "ok");
    std::vector<scheduling::LotRecord> records;
    line.read({}, [&](const auto& record) { records.push_back(record); });
    const std::string page = services::shift::html_page(cli::make_certificate(records, {}));
    QVERIFY(page.contains("B.03") && page.contains("<b>fail</b>") &&
            page.contains("accepted by the customer"));
    QVERIFY(page.contains("(10 to 2e+15, 2 sites)"));
    records.pop_back();
    QVERIFY(services::shift::html_page(cli::make_certificate(records, {}))
                .contains("from lot B are not available"));
  }
};

QTEST_GUILESS_MAIN(TestLotRecords)
#include "tst_lot_records.moc"
