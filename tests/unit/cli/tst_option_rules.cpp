// Goal: an option that has no effect produces a warning, and --strict then stops the command.
// Method: parse command lines with and without the condition that makes the option ineffective.
#include <QTemporaryDir>
#include <QTest>

#include "services/programs/cli/invocation.h"

using namespace cohort::cli;

namespace {

Invocation parse_invocation(const QString& line) {
  std::vector<std::string> words{"--config", "plant.toml"};
  for (const QString& word : line.split(' ', Qt::SkipEmptyParts))
    words.push_back(word.toStdString());
  return std::get<Invocation>(parse_command_line(std::move(words)));
}

}  // namespace

class TstOptionRules : public QObject {
  Q_OBJECT
 private slots:
  void option_warnsOnlyWhereItIsIgnored_data() {
    QTest::addColumn<QString>("option");
    QTest::addColumn<QString>("ignoring");
    QTest::addColumn<QString>("applying");
    const auto row = [](const char* option, const char* ignoring, const char* applying) {
      QTest::addRow("%s %s", ignoring, option) << option << ignoring << applying;
    };
    row("--site alpha", "plant check", "plant apply");
    row("--socket s", "audit verify file", "audit verify");
    row("--timeout 3", "plant new", "tool check Ma");
    row("--json", "tool learn --port 1", "tool check Ma");
    row("--json", "record export f", "record list");
    row("--json", "transactions end g t abort --reason r", "toolkit g");
    row("--expect x", "lots show A", "lots resolve A --done --reason r");
    row("--expect x", "stations set Ma standby --reason r", "alarms acknowledge a");
    row("--expect x", "--dry-run lots release-hold A", "lots release-hold A");
    row("--address ::1", "tool check Ma", "tool check p.toml --port 1");
    row("--device 2", "tool trial Ma --carrier C --recipe R", "tool learn --port 1");
    row("--follow", "news subjects", "news");
    row("--last 3", "record list --from 1h", "record list --to 1h");
    row("--all", "lots --state held", "lots");
    row("--planned", "lots eta A", "lots eta");
    row("--reason r", "sites disk alpha", "sites disk alpha --new");
    row("--span 1h", "history events --from 2h", "history events --to 2h");
    row("--span 1h", "history lot A", "history carrier C");
    row("--height 5", "--json history plot s", "history plot s");
    row("--interval 1m", "history export f.csv", "history export f.csv --function count");
    row("--stepped", "history export f.csv", "history export f.csv --function interpolative");
    row("--stepped", "history aggregate s --function count", "history aggregate s");
    row("--excel", "history export f.parquet", "history export f.csv");
    row("--raw", "history export f.jsonl", "history export f.csv");
    row("--high 3", "history limits s --none", "history limits s");
    row("--by me", "history limits", "history limits s --none");
    row("--factors 1,2", "history sensors derive d mean a b --reason r",
        "history sensors derive d sum a b --reason r");
    row("--factors 1,2,3", "history sensors derive d sum a b --reason r",
        "history sensors derive d sum a b c --reason r");
  }
  void option_warnsOnlyWhereItIsIgnored() {
    QFETCH(QString, option);
    QFETCH(QString, ignoring);
    QFETCH(QString, applying);
    const std::vector<std::string> warnings = parse_invocation(ignoring + " " + option).warnings;
    QCOMPARE(warnings.size(), 1U);
    QVERIFY(warnings[0].starts_with(option.section(' ', 0, 0).toStdString() + " has no effect "));
    QVERIFY(parse_invocation(ignoring).warnings.empty());
    QVERIFY(parse_invocation(applying + " " + option).warnings.empty());
  }

  void strict_refusesBeforeWriting() {
    const QTemporaryDir folder;
    const QString file = folder.filePath("new.toml");
    for (const bool strict : {true, false}) {
      Printer printer(stdout, stderr);
      const QString line = "plant new --site alpha " + file + (strict ? " --strict" : "");
      QCOMPARE(run(parse_invocation(line), printer), strict ? Exit::kUsage : Exit::kOk);
      QCOMPARE(QFile::exists(file), !strict);
    }
  }
};

QTEST_GUILESS_MAIN(TstOptionRules)
#include "tst_option_rules.moc"
