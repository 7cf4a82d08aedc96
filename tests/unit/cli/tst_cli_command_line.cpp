// Goal: command lines are parsed, or rejected with a pointer to their help; the command reference
//   matches the program's help.
// Method: parsing without a plant; docs/reference/commands.md is compared with command_reference().
#include "services/programs/cli/invocation.h"

#include <QFile>
#include <QTest>
#include <set>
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

/// CLI11 lists the options that an option excludes in the order of their addresses, which varies.
std::string with_sorted_exclusions(std::string help) {
  const std::string label = " Excludes:";
  for (std::size_t at = help.find(label); at != std::string::npos; at = help.find(label, at)) {
    at += label.size();
    const std::size_t start = at;
    std::set<std::string> options;
    while (help[at] == ' ') {
      const std::size_t end = help.find_first_of(" \n", at + 1);
      const std::string word = help.substr(at, end - at);
      const bool is_positional =
          word.size() > 2 && word.find_first_not_of(" ABCDEFGHIJKLMNOPQRSTUVWXYZ_") == word.npos;
      if (!word.starts_with(" --") && !is_positional) break;
      options.insert(word);
      at = end;
    }
    std::string sorted;
    for (const std::string& option : options) sorted += option;
    help.replace(start, at - start, sorted);
  }
  return help;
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
    const auto parsed = parse("report --last 3 more");
    const std::string text = std::get<Answered>(parsed).text;
    QVERIFY2(text.starts_with("unexpected arguments: --last 3 more; "), text.c_str());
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

  void releasedSpelling_isAnAlias_data() {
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
    row("logs force-recover %1 alarms", "--confirm", "--i-know");
    row("sites force-form %1 --reason lost", "--confirm", "--i-know");
    row("history import %1 /dev/null", "--skip-invalid", "--skip-wrong");
    row("stations carrier %1 Ma C1 --reason damaged", "--reject", "--refuse");
    row("simulate %1", "--distribute", "--plant");
  }
  void releasedSpelling_isAnAlias() {
    QFETCH(QString, line);
    QFETCH(QString, standard);
    QFETCH(QString, released);
    QVERIFY(std::holds_alternative<Invocation>(parse(qPrintable(line.arg(standard)))));
    QVERIFY(std::holds_alternative<Invocation>(parse(qPrintable(line.arg(released)))));
    // The release guard reads both spellings from a single entry in the help.
    const QString help_line = line.section("%1", 0, 0) + "--help";
    const std::string help = std::get<Answered>(parse(qPrintable(help_line))).text;
    const QString entry = standard + (standard.startsWith('-') ? "," : ", ") + released;
    QVERIFY2(help.contains(entry.toStdString()), help.c_str());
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

  /// Regenerates the page instead of comparing it if COHORT_REWRITE is set.
  void commandReference_isUpToDate() {
    const std::string regenerate = "COHORT_REWRITE=1 build/quick/bin/tst_cli_command_line";
    const QByteArray expected = QByteArray::fromStdString(
        "# Command reference\n\n<!-- Generated; do not edit. To update: " + regenerate +
        " -->\n\nThis page lists the `--help` output of every `cohort` command. "
        "For an introduction, see the [command-line guide](../guide/command-line.md).\n" +
        with_sorted_exclusions(command_reference()));
    QFile page(tests::source_path("docs/reference/commands.md"));
    if (qEnvironmentVariableIsSet("COHORT_REWRITE")) {
      QVERIFY(page.open(QIODevice::WriteOnly));
      QVERIFY(page.write(expected) == expected.size());
      return;
    }
    QVERIFY2(page.open(QIODevice::ReadOnly) && page.readAll() == expected,
             ("docs/reference/commands.md is out of date; run: " + regenerate).c_str());
  }
};

QTEST_GUILESS_MAIN(TstCliCommandLine)
#include "tst_cli_command_line.moc"
