// Goal: command lines are parsed, or rejected with a suggestion and a pointer to their help; the
//   help of every command is readable, and its examples are valid.
// Method: parsing without a plant.
#include "services/programs/cli/invocation.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTest>
#include <sstream>

#include "program/paths.h"
#include "services/programs/cli/simulate/what_if.h"

using namespace cohort;
using namespace cohort::cli;

namespace {

std::variant<Invocation, Answered> parse(const char* line) {
  std::vector<std::string> words{"--config", "plant.toml"};
  std::istringstream in(line);
  for (std::string word; in >> word;) words.push_back(word);
  return parse_command_line(std::move(words));
}

QString answer_to(const QString& line) {
  const auto parsed = parse(qPrintable(line));
  const auto* const answered = std::get_if<Answered>(&parsed);
  return answered == nullptr ? QString() : QString::fromStdString(answered->text);
}

/// Returns the words after `cohort` of all commands, without aliases.
QStringList list_command_paths(const QJsonObject& command, const QString& path) {
  QStringList paths{path};
  for (const QJsonValue inner : command["commands"].toArray()) {
    if (!inner["alias_of"].isUndefined()) continue;
    paths += list_command_paths(inner.toObject(), path + " " + inner["name"].toString());
  }
  return paths;
}

QStringList list_command_paths() {
  return list_command_paths(QJsonDocument::fromJson(answer_to("--help-json").toUtf8()).object(),
                            "");
}

std::vector<std::string> split_like_shell(QString line) {
  std::vector<std::string> words;
  for (const QString& word : QProcess::splitCommand(line.replace('\'', '"')))
    words.push_back(word.toStdString());
  return words;
}

config::PlantFile plant() {
  config::PlantFile file;
  file.sites = {{SiteId{1}, "alpha", "127.0.0.1", 7401},
                {SiteId{2}, "beta", "127.0.0.2", 7401},
                {SiteId{3}, "gamma", "127.0.0.3", 7401}};
  file.services = {{"news", {SiteId{1}}, 1}, {"emulsion", {SiteId{1}}, 1}};
  return file;
}

void add_query_rows() {
  for (const char* line : {"sites",
                           "groups",
                           "views emulsion",
                           "members emulsion",
                           "why-left beta",
                           "news",
                           "news --last 5 --subject lot.*",
                           "news subjects",
                           "logs",
                           "services output emulsion@alpha --bytes 100",
                           "lots",
                           "lots list --state waiting",
                           "lots --state waiting",
                           "lots --all",
                           "lots --last 3",
                           "history events --last 3",
                           "--site alpha audit --last 4 --json",
                           "users",
                           "transport",
                           "lots show Pa-1",
                           "lots show Pa-1 --job 7",
                           "lots show Pa-1 --note-offset 1000",
                           "lots why Pa-1",
                           "services",
                           "services list",
                           "stations",
                           "report",
                           "history",
                           "history list --name flow --station Ma",
                           "history plot Ma.flow --span 30m --width 50",
                           "history at 5m Ma.flow Mb.flow",
                           "history aggregate Ma.flow --function count,delta --step 1m",
                           "history lot Pa-1",
                           "history carrier C1 --from 2h",
                           "history step 3 --station Ma",
                           "history events --kind alarm --station Ma",
                           "sites --json",
                           "settings",
                           "--socket /run/c.sock sites",
                           "--site alpha sites",
                           "history interval Ma.flow Mb.flow --from -5m --to now"}) {
    QTest::newRow(line) << line << false << false;
  }
}

}  // namespace

class TstCliCommandLine : public QObject {
  Q_OBJECT
 private slots:
  void commandLine_ofEachCommand_isUnderstood_data() {
    QTest::addColumn<QString>("line");
    QTest::addColumn<bool>("changes");
    QTest::addColumn<bool>("asks");
    add_query_rows();
    for (const char* line :
         {"lots release Pa --count 3",
          "lots release-week",
          "lots release-week --lots 12",
          "lots hold Pa-1 --reason dirty",
          "lots release-hold Pa-1",
          "lots comment Pa-1 checked",
          "lots cancel Pa-1 --reason broken",
          "lots expedite Pa-1 --due-in 4",
          "lots change-route Pa-1 --next-step 4 --reason new",
          "lots start Pa --wafers 5 --due-in -2.5 --step 3",
          "lots skip-step Pa-1 --step 2 --reason x",
          "lots dedicate Pa-1 --step 5 --station Ma --reason x",
          "lots dedicate Pa-1 --step 5 --clear --reason x",
          "stations qualify Ma r --reason x",
          "stations disqualify Ma r --reason x",
          "stations complete-pm Ma p --reason x",
          "sites add 4 10.0.0.4:7401 --second [fd00::4]:7401 --name delta --witness --reason new",
          "sites address 2 10.0.0.9:7401 --reason moved",
          "settings set lease_ms 700 --reason slow",
          "services start emulsion@alpha",
          "services spread emulsion 2"}) {
      QTest::newRow(line) << line << true << false;
    }
    for (const char* line : {"services stop emulsion@alpha", "services kill emulsion@alpha",
                             "sites remove 3 --reason old"}) {
      QTest::newRow(line) << line << true << true;
    }
  }
  void commandLine_ofEachCommand_isUnderstood() {
    QFETCH(QString, line);
    QFETCH(bool, changes);
    QFETCH(bool, asks);
    auto parsed = parse(qPrintable(line));
    auto* const invocation = std::get_if<Invocation>(&parsed);
    QVERIFY2(invocation != nullptr, std::get_if<Answered>(&parsed)
                                        ? std::get<Answered>(parsed).text.c_str()
                                        : "no answer");
    QVERIFY(invocation->run != nullptr);
    if (invocation->prepare) static_cast<void>(invocation->prepare(*invocation, plant()));
    QCOMPARE(invocation->changes, changes);
    QCOMPARE(!invocation->consequence.empty(), asks);
  }

  void commandLine_wrong_isRefusedWithThePlaceOfItsHelp_data() {
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("help");
    const auto row = [](const char* line, const char* help) {
      QTest::newRow(line) << line << help;
    };
    row("", "cohort --help");
    row("etch", "cohort --help");
    row("views", "cohort views --help");
    row("lots hold Pa-1", "cohort lots hold --help");
    row("lots start Pa --wafers 0", "cohort lots start --help");
    row("lots start Pa --due-in nan", "cohort lots start --help");
    row("lots dedicate Pa-1 --step 5 --reason x", "cohort lots dedicate --help");
    row("stations --limit 1001", "cohort stations list --help");
    row("lots expedite Pa-1", "cohort lots expedite --help");
    row("lots release", "cohort lots start --help");
    row("lots release Pa --count 0", "cohort lots start --help");
    row("lots release Pa --count 1001", "cohort lots start --help");
    row("news --last 1001", "cohort news --help");
    row("history plot", "cohort history plot --help");
    row("history plot Ma.flow --width 0", "cohort history plot --help");
    row("history lot", "cohort history lot --help");
    row("services stop", "cohort services stop --help");
    row("sites --nonsense", "cohort sites --help");
    row("sites --timeout 0", "cohort sites --help");
    row("tool learn", "cohort tool learn --help");
    row("tool check etch.toml --port 0", "cohort tool check --help");
    row("tool trial etch.toml --carrier C1", "cohort tool trial --help");
    row("tool trial etch.toml --carrier C1 --recipe R --slots 26", "cohort tool trial --help");
  }
  void commandLine_wrong_isRefusedWithThePlaceOfItsHelp() {
    QFETCH(QString, line);
    QFETCH(QString, help);
    const auto parsed = parse(qPrintable(line));
    const auto* answered = std::get_if<Answered>(&parsed);
    QVERIFY(answered != nullptr);
    QCOMPARE(answered->exit, Exit::kUsage);
    QVERIFY2(answered->text.find(help.toStdString()) != std::string::npos, answered->text.c_str());
  }

  void wordsTooMany_areNamedInTheirOrder() {
    const auto parsed = parse("report last 3 more");
    const std::string text = std::get<Answered>(parsed).text;
    QVERIFY2(text.starts_with("unexpected arguments: last 3 more; "), text.c_str());
  }

  void commandLine_withoutPlantFile_isRefused() {
    qunsetenv("COHORT_CONFIG");
    const auto parsed = parse_command_line({"sites"});
    QCOMPARE(std::get<Answered>(parsed).exit, Exit::kUsage);
    qputenv("COHORT_CONFIG", "plant.toml");
    const auto fromEnvironment = parse_command_line({"sites"});
    qunsetenv("COHORT_CONFIG");
    QCOMPARE(std::get<Invocation>(fromEnvironment).config.string(), std::string("plant.toml"));
  }

  void commandLine_follow_hasNoEnd() {
    QVERIFY(std::get<Invocation>(parse("news --follow")).follows);
    auto views = std::get<Invocation>(parse("views news --follow"));
    QVERIFY(views.prepare(views, plant()).has_value());
    QVERIFY(views.follows);
    QVERIFY(std::get<Invocation>(parse("history tail Ma.flow")).follows);
    QVERIFY(!std::get<Invocation>(parse("news")).follows);
  }

  void prepare_namesUnknownToThePlant_areRefused() {
    const auto prepared = [](const char* line) {
      auto invocation = std::get<Invocation>(parse(line));
      return invocation.prepare(invocation, plant()).has_value();
    };
    QVERIFY(prepared("why-left alpha"));
    QVERIFY(!prepared("why-left omega"));
    QVERIFY(prepared("services stop news@alpha"));
    QVERIFY(!prepared("services stop news@omega"));
    QVERIFY(!prepared("services start etching@alpha"));
    QVERIFY(!prepared("history plot Ma.flow --span soon"));
    QVERIFY(!prepared("history interval Ma.flow --from yesterday --to now"));
    QVERIFY(!prepared("history aggregate Ma.flow --function median"));
    QVERIFY(!prepared("history events --kind nonsense"));
  }

  /// The others are refused for want of a plant file that names the archive.
  void archive_isAskedForReadingsOnly() {
    const auto is_of_plant = [](const std::string& words) {
      auto invocation = std::get<Invocation>(parse(("history --archive old " + words).c_str()));
      const auto prepared = invocation.prepare(invocation, {});
      return !prepared && prepared.error().text.contains("does not support --archive");
    };
    for (const char* const words : {"members", "forwarding", "events", "tail Ma.flow", "limits",
                                    "annotate cleaned --sensor Ma.flow", "sensors"}) {
      QVERIFY2(is_of_plant(words), words);
    }
    for (const char* const words :
         {"", "list", "export a.csv", "aggregate Ma.flow", "at 5m Ma.flow", "interval Ma.flow",
          "plot Ma.flow", "lot L1"}) {
      QVERIFY2(!is_of_plant(words), words);
    }
  }

  void help_names_everyExitCode() {
    const auto parsed = parse_command_line({"--help"});
    const auto& answered = std::get<Answered>(parsed);
    QCOMPARE(answered.exit, Exit::kOk);
    for (const char* code : {"  0  ", "  1  ", "  2  ", "  3  ", "  4  "}) {
      QVERIFY2(answered.text.find(code) != std::string::npos, code);
    }
  }

  void releasedSpelling_isAHiddenAlias_data() {
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("standard");
    QTest::addColumn<QString>("released");
    const auto row = [](const char* line, const char* standard, const char* released) {
      QTest::newRow(line) << line << standard << released;
    };
    row("lots %1 Pa --count 3", "start", "release");
    row("lots %1 --lots 3", "start-week", "release-week");
    row("lots %1 fifo", "dispatch-rule", "policy");
    row("%1 scheduling", "toolkit", "tools");
    row("logs %1 alarms --confirm", "force-recover", "go-on");
    row("materials %1 B1", "discard-bottle", "drop-bottle");
    row("%1 waiting lots release-hold Pa-1", "--expect", "--seen");
    row("logs force-recover %1 alarms", "--yes", "--i-know");
    row("logs force-recover alarms %1", "--yes", "--confirm");
    row("sites force-form %1 --reason lost", "--yes", "--i-know");
    row("sites force-form --reason lost %1", "--yes", "--confirm");
    row("simulate %1 a.html", "--html", "--report");
    row("simulate %1 --json", "--list-rules", "--rules");
    row("history aggregate s %1 1h", "--interval", "--step");
    row("history export a.csv %1 1h", "--interval", "--step");
    row("history limits s %1", "--clear", "--none");
    row("charts show c %1 5", "--limit", "--rows");
    row("lots resolve L --reason r %1 Lab", "--area", "--at");
    row("lots change-route L --reason r %1 4", "--step", "--next-step");
    row("lots ship L %1 Acme", "--recipient", "--to");
    row("lots start-week %1 3", "--count", "--lots");
    row("alarms shelve a --reason r %1 30", "--for", "--minutes");
    row("tool trial Ma --carrier C --recipe R %1 30", "--for", "--minutes");
    row("transport waiting %1 Lab", "--area", "--from");
    row("transport waiting --json %1 Lab", "--destination", "--to");
    row("recipes upload Ma r %1 r.bin", "--output", "--file");
    row("report %1 customer", "--group-by", "--by");
    row("history import %1 /dev/null", "--skip-invalid", "--skip-wrong");
    row("stations carrier %1 Ma C1 --reason damaged", "--reject", "--refuse");
    row("simulate %1", "--distribute", "--plant");
  }
  void releasedSpelling_isAHiddenAlias() {
    QFETCH(QString, line);
    QFETCH(QString, standard);
    QFETCH(QString, released);
    QVERIFY(std::holds_alternative<Invocation>(parse(qPrintable(line.arg(standard)))));
    QVERIFY(std::holds_alternative<Invocation>(parse(qPrintable(line.arg(released)))));
    const QString help = answer_to(line.section("%1", 0, 0) + "--help");
    QVERIFY2(help.contains("\n  " + standard + " "), qPrintable(help));
    QVERIFY2(!help.contains(QRegularExpression("(\n  |, ?)" + released + "[ \n]")),
             qPrintable(help));
  }

  void help_ofEveryCommand_hasValidExamplesAndNoParserNotation() {
    static const QRegularExpression notation(
        R"(\b(U?INT|FLOAT|REQUIRED|POSITIVE|SUBCOMMAND|Positionals)\b|Excludes:|Needs:|Env:|[A-Z]:[A-Z{]+[ (,].*\[|Option Group|\{|\dx\))");
    // `history import` checks that its files exist.
    QVERIFY(QDir::setCurrent(QString::fromStdString(tests::source_path("deploy/config"))));
    const QStringList paths = list_command_paths();
    QVERIFY(paths.size() > 170);
    for (const QString& path : paths) {
      const QString help = answer_to(path + " --help");
      QVERIFY2(!help.contains(notation), qPrintable(help));
      const QString examples = help.section("\nExamples:\n", 1).section("\n\n", 0, 0);
      QVERIFY2(examples.startsWith("  cohort" + path), qPrintable(help));
      for (const QString& example : examples.split('\n', Qt::SkipEmptyParts)) {
        const auto parsed =
            parse_command_line(split_like_shell("--config plant.toml " + example.mid(9)));
        if (const auto* const answered = std::get_if<Answered>(&parsed)) {
          QVERIFY2(answered->exit == Exit::kOk,
                   qPrintable(example + ": " + answered->text.c_str()));
        } else {
          QVERIFY2(std::get<Invocation>(parsed).warnings.empty(), qPrintable(example));
        }
      }
    }
  }

  void help_ofLongCommandLists_isGroupedAndLeadsWithDailyWork() {
    QVERIFY(answer_to("--help").contains("[OPTIONS]\n\nDaily work:\n  lots "));
    for (const QString command : {"", "lots", "stations", "history", "plant"})
      QVERIFY2(!answer_to(command + " --help").contains("\nCommands:"), qPrintable(command));
  }

  void helpAndVersion_areCommands() {
    QVERIFY(answer_to("version").startsWith("cohort "));
    QCOMPARE(answer_to("version"), answer_to("--version"));
    QCOMPARE(answer_to("help"), answer_to("--help"));
    QCOMPARE(answer_to("help lots"), answer_to("lots --help"));
    QCOMPARE(answer_to("help lots list"), answer_to("lots list --help"));
    QCOMPARE(answer_to("lots help hold"), answer_to("lots hold --help"));
    QCOMPARE(std::get<Invocation>(parse("lots show help")).command, "cohort lots show");
  }

  void mistake_isExplained_data() {
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("text");
    const auto row = [](const char* line, const char* text) {
      QTest::newRow(line) << line << text;
    };
    row("lost", "unknown command 'lost' (did you mean cohort lots?)");
    row("help lost", "did you mean cohort lots?");
    row("lot list", "did you mean cohort lots?");
    row("station list", "did you mean cohort stations?");
    row("scrap L", "did you mean cohort lots scrap?");
    row("lots trackin L --station S --op 10", "did you mean cohort lots track-in?");
    row("alarms ack a", "did you mean cohort alarms acknowledge?");
    row("history --archive old sensors renam a b", "did you mean cohort history sensors rename?");
    row("lots xyzzy", "unknown command 'xyzzy'; see: cohort lots --help");
    row("lots start Pa --wafer 4", "unknown option --wafer (did you mean --wafers?)");
    row("lots hold L --reson=x", "unknown option --reson (did you mean --reason?)");
    row("lots resolve L --reason r --dne", "did you mean --done?");
    row("sites -json", "did you mean --json?");
    row("plant", "a command is required; see: cohort plant --help\n\nExamples:");
    row("sites --timeout 0", "--timeout: invalid value '0'; allowed: 0.1 to 3600;");
    row("lots --last 0", "--last: invalid value '0'; allowed: more than 0;");
    row("lots start Pa --count many", "--count: invalid value 'many';");
    row("simulate --decimal dot", "--decimal: invalid value 'dot'; allowed: point, comma;");
    row("lots --limit", "--limit needs a value;");
    row("lots --limit 1 --limit 2", "--limit was given too many times;");
    row("lots --limit 1 --last 2", " cannot be used with --l");
    row("lots resolve L --reason r", "give exactly one of --area, --done, --not-done;");
    row("alarms shelve a --reason r --for 13h", "--for: 780 is out of range");
    row("approve list 3", "NUMBER: invalid value 'list'");
  }
  void mistake_isExplained() {
    QFETCH(QString, line);
    QFETCH(QString, text);
    QVERIFY2(answer_to(line).contains(text), qPrintable(answer_to(line)));
    QCOMPARE(std::get<Answered>(parse(qPrintable(line))).exit, Exit::kUsage);
  }

  void list_isOptionalForEveryList() {
    for (const QString command :
         {"lots", "lots %1 --state hold", "stations", "alarms", "sites", "materials", "settings",
          "logs", "groups", "approve", "news %1 --last 3", "charts", "record", "history sensors",
          "history limits", "history runs", "stations jobs", "plant lost-periods"}) {
      const QString line = command.contains("%1") ? command : command + " %1 --json";
      QCOMPARE(answer_to(line.arg("list")) + answer_to(line.arg("")), QString());
      const auto listed = std::get<Invocation>(parse(qPrintable(line.arg("list"))));
      const auto bare = std::get<Invocation>(parse(qPrintable(line.arg(""))));
      QVERIFY(listed.run != nullptr && !listed.changes);
      QCOMPARE(listed.command, bare.command);
      QVERIFY(listed.typed_values == bare.typed_values);
    }
    QVERIFY(std::get<Invocation>(parse("history limits list --high 3")).changes);
    QVERIFY(!answer_to("plant reset list").isEmpty());
  }

  void whatIf_acceptsStandardAndReleasedKeywords() {
    WhatIf request;
    request.with = {"start 2 Pa", "release 2 Pa", "rule fifo", "policy fifo"};
    const auto cases = build_cases(request);
    QVERIFY(cases.has_value());
    const auto& commands = cases->back().options.commands;
    QCOMPARE(commands.size(), std::size_t{4});
    QCOMPARE(commands[0].index(), commands[1].index());
    QCOMPARE(commands[2].index(), commands[3].index());
  }
};

QTEST_GUILESS_MAIN(TstCliCommandLine)
#include "tst_cli_command_line.moc"
