// Goal: --help-json contains the same information as --help.
// Method: check the help of a test program that has every kind of option.
#include "platform/config/program_flags.h"

#include <CLI/CLI.hpp>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QtTest>

using namespace cohort;

namespace {

/// Finds an option by name, or a positional argument by its value name.
QJsonObject option_of(const QJsonObject& command, const QString& name) {
  for (const QJsonValue each : command["options"].toArray()) {
    const QJsonObject option = each.toObject();
    if (option["names"].toArray().contains(name) || option["value"] == name) return option;
  }
  return {};
}

QJsonObject parsed(const std::string& text) {
  return QJsonDocument::fromJson(QByteArray::fromStdString(text)).object();
}

}  // namespace

class TstProgramFlags : public QObject {
  Q_OBJECT
 private slots:
  void option_includesAllHelpDetails() {
    CLI::App app("Says \"hello\"\nand \\ ends.", "hello");
    std::string file, colour;
    std::vector<std::string> people;
    bool loud = false;
    app.add_option("-f,--file", file, "where to")->required()->envname("HELLO_FILE");
    app.add_option("--colour", colour, "of the letters")
        ->check(CLI::IsMember({"red", "blue"}))
        ->default_str("red");
    app.add_option("PERSON", people, "whom to greet");
    app.add_flag("--loud", loud, "in capitals");
    app.add_flag("--secret", loud, "not for people")->group("");
    const QJsonObject program = parsed(config::options_as_json(app));
    QCOMPARE(program["name"], "hello");
    QCOMPARE(program["about"], "Says \"hello\"\nand \\ ends.");
    const QJsonObject where = option_of(program, "--file");
    QCOMPARE(where["names"], (QJsonArray{"-f", "--file"}));
    QCOMPARE(where["value"], "TEXT");
    QCOMPARE(where["type"], "TEXT");
    QCOMPARE(where["about"], "where to");
    QCOMPARE(where["environment"], "HELLO_FILE");
    QVERIFY(where["required"].toBool());
    QCOMPARE(option_of(program, "--colour")["choices"].toArray(), (QJsonArray{"red", "blue"}));
    QCOMPARE(option_of(program, "--colour")["default"], "red");
    QVERIFY(option_of(program, "PERSON")["repeats"].toBool());
    QVERIFY(!option_of(program, "--loud").contains("value"));
    QVERIFY(option_of(program, "--secret").isEmpty());
  }

  void command_includesSubcommandsAndOptionGroups() {
    CLI::App app("A program", "program");
    int much = 0;
    CLI::App* const add = app.add_subcommand("add", "Adds");
    add->add_subcommand("twice", "Adds twice");
    add->add_option_group("how much")->add_option("--much", much, "so much");
    const QJsonObject command = parsed(config::options_as_json(app))["commands"][0].toObject();
    QCOMPARE(command["name"], "add");
    QCOMPARE(command["commands"].toArray().size(), 1);
    QCOMPARE(command["commands"][0]["name"], "twice");
    QCOMPARE(option_of(command, "--much")["about"], "so much");
  }

  void renamedCommand_isListedUnderBothNames() {
    CLI::App app("A program", "program");
    app.add_subcommand("start", "Starts")
        ->alias("release")
        ->add_flag("--hot")
        ->description("expedite");
    const QJsonArray commands = parsed(config::options_as_json(app))["commands"].toArray();
    QCOMPARE(commands.size(), 2);
    QCOMPARE(commands[0]["name"], "start");
    QVERIFY(commands[0]["alias_of"].isUndefined());
    QCOMPARE(commands[1]["name"], "release");
    QCOMPARE(commands[1]["alias_of"], "start");
    QCOMPARE(option_of(commands[1].toObject(), "--hot")["about"], "expedite");
  }

  void flags_workWithoutRequiredOptions() {
    for (const char* flag : {"--version", "--help-json"}) {
      CLI::App app("A program", "program");
      config::add_program_flags(app, "program");
      std::string file;
      app.add_option("--file", file, "where to")->required();
      app.require_subcommand(1);
      app.add_subcommand("run", "Runs");
      std::ostringstream out;
      int code = -1;
      try {
        app.parse(std::vector<std::string>{flag});
      } catch (const CLI::ParseError& answer) {
        code = app.exit(answer, out, out);
      }
      QCOMPARE(code, 0);
      QVERIFY2(!out.str().empty(), flag);
    }
  }
};

QTEST_GUILESS_MAIN(TstProgramFlags)
#include "tst_program_flags.moc"
