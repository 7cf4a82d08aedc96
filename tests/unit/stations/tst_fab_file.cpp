// Goal: a plant's model is read whole, and everything that is wrong with it is told at once, each
// with its line. Method: the shipped plants; texts with one fault each.
#include "stations/config/fab_file.h"

#include <QRegularExpression>
#include <QStringEncoder>
#include <QtTest>
#include <fstream>
#include <sstream>

#include "program/paths.h"
#include "stations/model/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::stations;

namespace {

std::string shipped(const char* name) {
  std::ostringstream text;
  text << std::ifstream(std::string(tests::source_path("deploy/config/")) + name).rdbuf();
  return text.str();
}

std::string with(const std::string& old_text, const std::string& new_text) {
  std::string text = shipped("minifab.toml");
  const auto place = text.find(old_text);
  if (place == std::string::npos) qFatal("the plant file has no '%s'", old_text.c_str());
  return text.replace(place, old_text.size(), new_text);
}

QString faults_of_text(const std::string& text) {
  const auto file = parse_fab_file(text, "/p/plant.toml");
  return file ? QString("no fault") : QString::fromStdString(file.error().text);
}

/// A sound model that a test can spoil.
PlantModel model() {
  return test::mini_fab();
}

}  // namespace

class TstFabFile : public QObject {
  Q_OBJECT
 private slots:
  void shippedPlants_areSound_data() {
    QTest::addColumn<QString>("file");
    QTest::addColumn<int>("stations");
    QTest::newRow("Mini-Fab") << "minifab.toml" << 6;
    QTest::newRow("bay") << "bay.toml" << 16;
    QTest::newRow("300 tools") << "fab300.toml" << 302;
    QTest::newRow("one tool") << "one-tool.toml" << 2;
    QTest::newRow("manual line") << "manual-line.toml" << 4;
  }
  void shippedPlants_areSound() {
    QFETCH(QString, file);
    QFETCH(int, stations);
    const auto fab = parse_fab_file(shipped(qPrintable(file)), "/p/plant.toml");
    QVERIFY2(fab.has_value(), fab ? "" : fab.error().text.c_str());
    QCOMPARE(int(fab->model.stations.size()), stations);
    QVERIFY(check_model(fab->model).has_value());
  }

  void count_describesEqualStations() {
    const auto plant = [](const std::string& keys, const std::string& family = "diffusion") {
      return shipped("minifab.toml") + "[[stations]]\naddress = '127.0.0.1'\nfamily = '" + family +
             "'\n" + keys;
    };
    const auto fab = parse_fab_file(plant("name = 'F'\nport = 20000\ncount = 1000"), "/p/a.toml");
    QVERIFY2(fab.has_value(), fab ? "" : fab.error().text.c_str());
    QCOMPARE(fab->model.stations.size(), 1006U);
    QCOMPARE(fab->plant.station("F1000")->port, 20999);
    QCOMPARE(fab->model.family_of(*fab->model.station("F7")).name, "diffusion");

    const std::pair<std::string, const char*> cases[] = {
        {plant("name = 'F'\nport = 20000\ncount = 0"), "from 1 to 1000"},
        {plant("name = 'T'\nport = 20000\ncount = 9"), "T1 is already used"},
        {plant("name = 'F'\nport = 7490\ncount = 99"), "port 7501 of 127.0.0.1 is already used"},
        {plant("name = 'F'\nport = 64500\ncount = 99"), "readings port 65536"},
        {plant("name = 'F'\nport = 20000\ncount = 9", "none"), "stations[7].family"}};
    for (const auto& [text, expected] : cases) {
      const QString faults = faults_of_text(text);
      QVERIFY2(faults.contains(expected) && faults.count("key '") == 1, qPrintable(faults));
    }
  }

  void partNumbers_areValidNames() {
    const auto faults = [](const QString& name) {
      const QString parts =
          "[[fab.recipes]]\nname = '%1'\nfamily = 'diffusion'\nminutes = 5\n"
          "[[fab.routes]]\nname = '%1'\nsteps = ['%1']\n"
          "[[fab.products]]\nname = '%1'\nroute = '%1'\n";
      return faults_of_text(shipped("minifab.toml") + parts.arg(name).toStdString());
    };
    for (const char* name : {"7400X", "COAT_1.2UM"}) QCOMPARE(faults(name), "no fault");
    for (const char* name : {"-x", ".x", "x.", "a..b", "a/b", "a b"}) {
      QVERIFY2(faults(name).contains("is not a valid name"), name);
    }
  }

  void fault_isToldWithLineKeyAndRemedy_data() {
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("fault");
    const auto row = [](const char* name, const std::string& text, const char* fault) {
      QTest::newRow(name) << QString::fromStdString(text) << QString(fault);
    };
    row("unknown kind", with("kind = \"furnace\"", "kind = \"oven\""),
        "key 'fab.families[1].kind': 'oven' is unknown; allowed: track, scanner, etcher, "
        "implanter, furnace, metrology, transporter, stocker, transfer-controller");
    row("unknown area", with("area = \"C1\"", "area = \"C9\""),
        "key 'fab.families[1].area': 'C9' is unknown; allowed: a name from fab.layout.areas: C1, "
        "C2,");
    row("unknown family of a station", with("family = \"diffusion\"", "family = \"oven\""),
        "key 'stations[1].family': 'oven' is unknown; allowed: a name from fab.families");
    row("unknown step", with("\"drive-in\", \"implant-1\"", "\"drive-in\", \"implant-9\""),
        "key 'fab.routes[1].steps': 'implant-9' is unknown; allowed: names from fab.recipes, in "
        "step order");
    row("unknown route", with("route = \"minifab\"", "route = \"maxifab\""),
        "key 'fab.products[1].route': 'maxifab' is unknown; allowed: a name from fab.routes: "
        "minifab");
    row("a name twice", with("name = \"Pb\"", "name = \"Pa\""),
        "key 'fab.products[2].name': 'Pa' is a duplicate; allowed: a unique name");
    row("unknown key", with("minutes = 225", "minutes = 225\nspeed = 1"),
        "key 'fab.recipes[1].speed': is unknown; allowed: cascade_minutes, family, max_lots, "
        "measures, min_lots, minutes, mixes_products, name, parameters");
    row("unknown parameter", with("minutes = 225", "minutes = 225\nparameters = { spin = 1 }"),
        "key 'fab.recipes[1].parameters.spin': is unknown; allowed: flow, temperature");
    row("parameter out of range",
        with("minutes = 225", "minutes = 225\nparameters = { temperature = 9000 }"),
        "key 'fab.recipes[1].parameters.temperature': is 9000; allowed: a number from 300 to 1250");
    row("an area off the paths",
        with("\"C3\", \"Out\"]\npaths", "\"C3\", \"Lab\", \"Out\"]\npaths"),
        "key 'fab.layout.paths': no path leads from Source to Lab; allowed: paths that connect all "
        "areas");
    row("no limit can be kept",
        with("\"resist-2\"]", "\"resist-2\"]\nqueue_limits = [{ from = 1, to = 3, minutes = 60 }]"),
        "key 'fab.routes[1].queue_limits': the limit from step 1 to step 3 cannot be met: a lot "
        "needs at least 72 minutes; allowed: a longer limit");
    row("measurement without room",
        with("minutes = 225",
             "minutes = 225\nmeasures = { name = \"t\", unit = \"nm\", low = 2, high = 2 }"),
        "key 'fab.recipes[1].measures': the low limit is not below the high limit; allowed: low < "
        "high");
    row("maintenance without length",
        with("kind = \"furnace\"",
             "kind = \"furnace\"\nmaintenance = [{ name = \"clean\", every_hours = 9, minutes = 0 "
             "}]"),
        "key 'fab.families[1].maintenance': is not a valid PM schedule");
    const std::string reticle = "[[fab.reticles]]\nname = \"M1\"\nrecipes = [\"drive-in\"]\n\n";
    row("reticle for a furnace", with("[[fab.routes]]", reticle + "[[fab.routes]]"),
        "key 'fab.reticles[1].recipes': is empty or names a recipe that cannot use a reticle; "
        "allowed: recipes of a scanner family with max_lots = 1");
    const std::string resist =
        "[[fab.resists]]\nname = \"AR\"\nrecipes = [\"none\"]\nmillilitres_per_wafer = 2\n\n";
    row("resist for an unknown recipe", with("[[fab.routes]]", resist + "[[fab.routes]]"),
        "key 'fab.resists[1].recipes': 'none' is unknown; allowed: names from fab.recipes: "
        "drive-in");
    row("port of readings is taken", with("port = 7502", "port = 8501"),
        "key 'stations[1].port': readings port 8501 is not available; allowed: a port N where port "
        "N + 1000 is also free");
  }
  void fault_isToldWithLineKeyAndRemedy() {
    QFETCH(QString, text);
    QFETCH(QString, fault);
    const QString found = faults_of_text(text.toStdString());
    QVERIFY2(found.startsWith("/p/plant.toml:"), qPrintable(found));
    QVERIFY2(found.contains(fault), qPrintable(found));
    QVERIFY2(!found.contains('\n'), qPrintable(found));
  }

  /// Each reference, kind and site's number of the shipped plants, one after the other.
  void wrongWord_isTheOnlyFault_notWhatFollowsFromIt_data() {
    QTest::addColumn<QString>("file");
    QTest::newRow("Mini-Fab") << "minifab.toml";
    QTest::newRow("bay") << "bay.toml";
  }
  void wrongWord_isTheOnlyFault_notWhatFollowsFromIt() {
    QFETCH(QString, file);
    const QString text = QString::fromStdString(shipped(qPrintable(file)));
    const QRegularExpression words("^(family|area|kind|route|number) = (.+)$",
                                   QRegularExpression::MultilineOption);
    int spoiled = 0;
    for (auto at = words.globalMatch(text); at.hasNext(); ++spoiled) {
      const QRegularExpressionMatch word = at.next();
      QString wrong = text;
      wrong.replace(word.capturedStart(2), word.capturedLength(2), "\"nowhere\"");
      const QString found = faults_of_text(wrong.toStdString());
      QVERIFY2(found.contains(word.captured(1)) && !found.contains('\n'), qPrintable(found));
    }
    QVERIFY(spoiled > 20);
  }

  void textInAnotherEncoding_isRefusedWithWhatToDo() {
    const QString text = QString::fromStdString(shipped("minifab.toml"));
    const QByteArray utf16 =
        QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(text);
    const QByteArray latin = QStringEncoder(QStringEncoder::Latin1)("# Maßstab\n" + text);
    for (const QByteArray& bytes : {utf16, latin}) {
      const QString found = faults_of_text(bytes.toStdString());
      QVERIFY2(found.contains("save the file as UTF-8"), qPrintable(found));
    }
  }

  void faults_ofAllParts_areToldAtOnce() {
    std::string text = with("kind = \"furnace\"", "kind = \"oven\"");
    for (const char* word : {"area = \"C3\"", "minutes = 30", "port = 7501"}) {
      const std::string wrong = std::string(word).substr(0, std::string(word).find('=')) + "= true";
      text.replace(text.find(word), std::string(word).size(), wrong);
    }
    QCOMPARE(faults_of_text(text).split('\n').size(), 4);
  }

  void plantThatMakesNothing_isReadAndSaysSoWhereAModelIsNeeded() {
    const std::string text =
        "[plant]\nname = \"p\"\nclock_factor = 1\ndata_directory = \"d\"\n[[sites]]\nnumber = 1\n"
        "name = \"a\"\naddress = \"127.0.0.1\"\nport = 1\n";
    const auto fab = parse_fab_file(text, "/p/plant.toml");
    QVERIFY2(fab.has_value(), fab ? "" : fab.error().text.c_str());
    QVERIFY(fab->model.stations.empty());
    QVERIFY(!read_plant_model("/nowhere.toml").has_value());
  }

  void models_atTheirLimits_areSoundAndNotBeyond() {
    PlantModel most = model();
    while (most.products.size() < stations::limits::kProducts) {
      most.products.push_back({"P" + std::to_string(most.products.size()), 0, 0, false});
    }
    QVERIFY(check_model(most).has_value());
    most.products.push_back({"one-more", 0, 0, false});
    QCOMPARE(check_model(most).error().code, Errc::kInvalidArgument);
    most = model();
    most.routes.front().steps.resize(stations::limits::kStepsPerRoute, 0);
    QVERIFY(check_model(most).has_value());
    most.routes.front().steps.push_back(0);
    QVERIFY(!check_model(most).has_value());
  }

  void releasedKey_isAnAlias_data() {
    QTest::addColumn<QString>("key");
    QTest::addColumn<QString>("separator");
    QTest::newRow("lots") << "max_lots" << "\n";
    QTest::newRow("places") << "capacity" << "\n";
    QTest::newRow("hours_between") << "mtbf_hours" << ", ";
    QTest::newRow("repair_minutes") << "mttr_minutes" << ", ";
  }
  void releasedKey_isAnAlias() {
    QFETCH(QString, key);
    QFETCH(QString, separator);
    const std::string released = QTest::currentDataTag();
    const std::string standard = key.toStdString();
    const std::string text = shipped("bay.toml");
    const std::size_t at = text.find(standard + " = ");
    QVERIFY(at != std::string::npos);

    const auto fab =
        parse_fab_file(std::string(text).replace(at, standard.size(), released), "/p/plant.toml");
    QVERIFY2(fab.has_value(), fab ? "" : fab.error().text.c_str());
    QVERIFY(fab->model == test::bay());

    const std::string both =
        std::string(text).insert(at, released + " = 1" + separator.toStdString());
    const std::string error = faults_of_text(both).toStdString();
    QVERIFY2(error.contains(released + "': is an alias of '" + standard + "'"), error.c_str());
    QVERIFY2(!error.contains('\n'), error.c_str());
  }

  void legacyErrors_keepReleasedKeysAndWording() {
    PlantModel invalid = model();
    invalid.families.front().lots_most = 0;
    const std::string range =
        ": is 0; allowed: 1 to " + std::to_string(stations::limits::kLotsPerJob);
    QCOMPARE(check_model(invalid).error().text, "families[1] max_lots" + range);
    QCOMPARE(check_model_legacy(invalid).error().text, "families[1] lots" + range);

    invalid = model();
    invalid.products[1].name = "Pa";
    QCOMPARE(check_model_legacy(invalid).error().text,
             "products[2] name: 'Pa' is there twice; allowed: a name of its own");
    QVERIFY(check_model_legacy(model()).has_value());
  }

  void references_thatLeadNowhere_areFaults() {
    PlantModel wrong = model();
    wrong.stations.front().family = 99;
    QVERIFY(!check_model(wrong).has_value());
    wrong = model();
    wrong.recipes.front().family = 99;
    QVERIFY(!check_model(wrong).has_value());
    wrong = model();
    wrong.layout.paths.front().to = 99;
    QVERIFY(!check_model(wrong).has_value());
    wrong = model();
    wrong.stations.pop_back();  // the transporter
    QVERIFY(!check_model(wrong).has_value());
  }
};

QTEST_GUILESS_MAIN(TstFabFile)
#include "tst_fab_file.moc"
