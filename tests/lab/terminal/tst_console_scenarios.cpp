// Goal: the console's Operate screen behaves like the browser terminal.
// Method: the real window runs scenarios.txt on the example line, which runs as real processes.
#include <QtTest>

#include "console/bridge/live/live_source.h"
#include "console/operator_hands.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/operate/touch_widgets.h"
#include "console/pages/shell/preferences.h"
#include "console/pages/style/theme.h"
#include "lab/service_plant.h"
#include "platform/config/files.h"
#include "program/paths.h"

using namespace cohort::console;
using cohort::lab::ServicePlant;
using cohort::lab::until;

namespace {

/// Returns the example line's stations and routes, as its sheets define them.
std::string exampleLineTables() {
  const QTemporaryDir folder;
  const QString file = folder.filePath("line.toml");
  QProcess convert;
  convert.start(QString::fromStdString(cohort::tests::build_path("bin/cohort")),
                {"plant", "convert", "--output", file, "--sheets",
                 QString::fromStdString(cohort::tests::source_path("deploy/config/diode-line"))});
  convert.waitForFinished();
  const std::string text = cohort::config::read_text_file(file.toStdString()).value();
  return text.substr(std::min(text.find("[[stations]]"), text.find("[fab]")));
}

}  // namespace

class TstConsoleScenarios : public QObject {
  Q_OBJECT

 private slots:
  void sharedScenarios_pass() {
    applyTheme(*qApp, false);
    const ServicePlant plant("[[services]]\nname = \"scheduling\"\nsites = [1, 2, 3]\n",
                             {"news", "scheduling", "alarms"},
                             {exampleLineTables(), {}, /*clock_factor=*/1});
    LiveSource source{cohort::config::read_plant_file(plant.file()).value(), cohort::SiteId{1}};
    Preferences preferences{false};
    MainWindow window{&source, &preferences, false, QDateTime::currentMSecsSinceEpoch};
    QTimer ticker;
    connect(&ticker, &QTimer::timeout, &window, &MainWindow::tick);
    ticker.start(kPollMs);
    window.resize(1366, 768);
    window.show();
    source.start();
    QVERIFY(until([&] { return plant.succeeds({"stations", "queue", "COATER"}); }));
    const fixture::OperatorHands hands(window);
    hands.arrive();
    QVERIFY(until([&] { return hands.says("Scan a tool or a lot"); }));
    const auto table = cohort::config::read_text_file(
        cohort::tests::source_path("tests/lab/terminal/scenarios.txt"));
    for (const QString& line :
         QString::fromStdString(table.value()).split(u'\n', Qt::SkipEmptyParts)) {
      if (line.startsWith(u'#')) continue;
      const QStringList words = QString(line).replace(u'$', "Q-").split(" | ");
      QVERIFY2(perform(words, plant, hands), qPrintable(line + ": " + hands.message()));
    }
  }

 private:
  static bool perform(const QStringList& words, const ServicePlant& plant,
                      const fixture::OperatorHands& hands) {
    const QString& verb = words.first();
    const QByteArray name = words.at(1).toUtf8();
    const QString text = words.value(2);
    const QString folder = qEnvironmentVariable("COHORT_PICTURES");
    if (verb == u"picture" && !folder.isEmpty()) {
      fixture::OperatorHands::settle();
      return hands.page().window()->grab().save(folder + "/console-" + name + ".png");
    }
    if (verb == u"run" || verb == u"records")
      return plant.command(words.at(1).split(u' ')).contains(text.toUtf8());
    if (verb == u"disabled") return hands.find(name) != nullptr && !hands.canTap(name);
    if (verb == u"shows") return until([&] { return hands.textOf(name) == text; });
    if (verb == u"says") {
      const auto* const banner = hands.page().findChild<QWidget*>("message");
      return until([&] {
        const operate::Message& message = static_cast<const MessageBanner*>(banner)->message();
        return operate::kToneNames.at(std::size_t(message.tone)) == name.toStdString() &&
               hands.message().contains(text);
      });
    }
    if (verb == u"tap") {
      if (!until([&] {
            return hands.canTap(name) &&
                   isSettled(*hands.find(name), QDateTime::currentMSecsSinceEpoch());
          }))
        return false;
      hands.tap(name);
    }
    if (verb == u"type") hands.tap<QLineEdit>(name);
    if (verb == u"type" || verb == u"scan") hands.enter(words.last().toStdString());
    return QStringList{"job", "picture", "tap", "type", "scan"}.contains(verb);
  }
};

QTEST_MAIN(TstConsoleScenarios)
#include "tst_console_scenarios.moc"
