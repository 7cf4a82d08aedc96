// Goal: a traveler shows what was recorded and what is left to do, keeps users' text as text, and
// has barcodes that a scanner reads.
// Method: render each barcode with rsvg-convert at a printer's resolution, and decode it with zbar.
#include <fmt/format.h>

#include <QtTest>

#include "services/clients/traveler/printed_page.h"
#include "services/clients/traveler/tool_labels.h"
#include "services/clients/traveler/traveler_page.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;

namespace {

namespace traveler = services::traveler;
using services::scheduling::LotDetail;
using services::scheduling::ModelVersions;
using services::scheduling::StepRow;

ModelVersions traveler_models() {
  ModelVersions models;
  models.model = services::dispatch::manual_line::manual_model();
  stations::Route& route = models.model.routes[0];
  route.step_specs[2].module = "Gate";
  route.step_specs[4].instructions = "Spin <fast> & bake.\nCool.";
  route.step_specs[5].measures = {
      {.quantity = {"width", "um", 1, stations::Measurement::kNoLimit}, .wafers = 0, .sites = 3}};
  return models;
}

/// Returns a held lot before op 30, whose first track-out of op 20 was undone.
LotDetail traveler_lot() {
  LotDetail lot;
  lot.lot = "2026/07-114.01";
  lot.product = "P";
  lot.step = 3;
  lot.steps = 5;
  lot.carrier = lot.box = "BOX_12";
  lot.wafer_slots = {{1, "K1"}, {6, "K6"}};
  lot.holds = {{1, "<script>alert(1)</script>"}, {2, "inspect first", 5}};
  for (const double value : {101.5, 10.15}) {
    StepRow& row = lot.history.emplace_back();
    row.step = 2;
    row.station = "OVEN";
    row.details = {.operation = "20", .recipe = "oxidize", .user = "night", .started_by = "day"};
    row.completed_utc_ms = 1'800'000'000'000;
    row.quantities = {{.name = "thickness", .low = 9, .high = 11, .values = {{"K1", 1, value}}}};
    row.is_void = value > 100;
  }
  lot.notes = {{.kind = "void", .history_size = 1, .text = "undone", .reason = "typo"}};
  return lot;
}

QString traveler_text(const LotDetail& lot, const ModelVersions& models = traveler_models()) {
  return QString::fromStdString(traveler::traveler_sheet(lot, models, {}).value());
}

QStringList decode_barcodes(const QString& page) {
  const QTemporaryDir folder;
  QStringList texts;
  for (const auto& match : QRegularExpression("<svg .*?</svg>").globalMatch(page)) {
    QFile svg(folder.filePath("code.svg"));
    if (!svg.open(QIODevice::WriteOnly)) return {};
    svg.write(match.captured().toUtf8());
    svg.close();
    const QString image = folder.filePath("code.png");
    QProcess::execute("rsvg-convert", {"-d", "300", "-p", "300", "-o", image, svg.fileName()});
    QProcess zbar;
    zbar.start("zbarimg", {"--quiet", "--nodbus", image});
    zbar.waitForFinished();
    texts += QString::fromUtf8(zbar.readAllStandardOutput()).trimmed();
  }
  return texts;
}

}  // namespace

class TstTraveler : public QObject {
  Q_OBJECT

 private slots:
  void barcodes_decodeToThePlainIds() {
    for (const char* program : {"rsvg-convert", "zbarimg"}) {
      if (QStandardPaths::findExecutable(program).isEmpty()) QSKIP("run deploy/setup tests");
    }
    QCOMPARE(decode_barcodes(traveler_text(traveler_lot())),
             QStringList({"CODE-128:2026/07-114.01", "CODE-128:BOX_12"}));
    const std::string labels = traveler::tool_labels_sheet(traveler_models().model, {}).value();
    QCOMPARE(decode_barcodes(QString::fromStdString(labels)),
             QStringList({"CODE-128:WET-1", "CODE-128:WET-2", "CODE-128:OVEN", "CODE-128:LITHO"}));
    const std::string longest = "a" + std::string(31, '7') + std::string(32, 'Z');
    QCOMPARE(decode_barcodes(QString::fromStdString(traveler::barcode_figure("", longest).value())),
             QStringList(QString::fromStdString("CODE-128:" + longest)));
  }

  void completedSteps_showTheirRecords_andVoidOnesAreStruckOut() {
    const QStringList rows = traveler_text(traveler_lot()).split(u'\n').filter("<tr class=");
    QVERIFY(rows[0].contains("Gate"));
    QVERIFY(rows[1].contains("<del>") && rows[1].contains("101.5 (out of limits)"));
    QVERIFY(rows[2].contains("typo"));
    QVERIFY(!rows[3].contains("<del>") && rows[3].contains("slot 1: 10.15"));
    QVERIFY(rows[3].contains("day") && rows[3].contains("night"));
    QVERIFY(rows[3].contains("2027-01-15 08:00 UTC"));
  }

  void remainingSteps_areAForm() {
    const QStringList rows = traveler_text(traveler_lot()).split(u'\n').filter("<tr class=\"open");
    QCOMPARE(rows.size(), 3);
    QVERIFY(rows[0].contains("WET-1") && rows[0].contains("WET-2"));
    QVERIFY(rows[1].contains("<b>resist</b> batch"));
    QVERIFY(rows[2].contains("inspect first") && rows[2].contains("Mask <b>gate</b>"));
    QVERIFY(rows[2].contains("(um): at least 1<") && rows[2].contains("slot 6"));
    QCOMPARE(rows[2].count("class=\"box"), 6);
  }

  void usersText_staysText() {
    const QString page = traveler_text(traveler_lot());
    QVERIFY(page.contains("ON HOLD: &lt;script&gt;") && !page.contains("<script"));
    QVERIFY(page.contains("Spin &lt;fast&gt; &amp; bake.<br>Cool."));
  }

  void lotOnAnotherRouteVersion_printsThatVersion() {
    LotDetail lot = traveler_lot();
    lot.route_version = 7;
    ModelVersions models = traveler_models();
    QVERIFY(!traveler::traveler_sheet(lot, models, {}));
    models.earlier_routes = {{7, "private", models.model.routes[0]}};
    models.earlier_routes[0].route.step_specs[4].instructions = "Half speed.";
    const QString page = traveler_text(lot, models);
    QVERIFY(page.contains("Half speed.") && !page.contains("Spin"));
  }

  void closedLot_hasOnlyItsHistory_andNoBoxBarcode() {
    LotDetail lot = traveler_lot();
    lot.finished_ms = 1;
    lot.carrier.clear();
    const QString page = traveler_text(lot);
    QVERIFY(page.contains("10.15") && !page.contains("<tr class=\"open"));
    QCOMPARE(page.count("<svg"), 1);
  }

  void unknownStationOrUnprintableName_isRefused() {
    QVERIFY(!traveler::tool_labels_sheet(traveler_models().model, {"OVEN", "NOPE"}));
    QVERIFY(!traveler::barcode_figure("Lot", "caf\u00e9"));
  }
};

QTEST_GUILESS_MAIN(TstTraveler)
#include "tst_traveler.moc"
