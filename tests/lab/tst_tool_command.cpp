// Goal: `cohort tool` drafts, checks and tests the profile of any tool. The command reports late,
// duplicate and malformed replies without aborting.
// Method: run the real command over sockets against Cohort's simulated equipment and a misbehaving
// mock.
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

#include "lab/free_port.h"
#include "program/paths.h"
#include "stations/hsms/adapters/link.h"
#include "stations/secs/sml.h"

using namespace cohort;

namespace {

struct CommandResult {
  int code = -1;
  QString out;
  QString problems;

  /// Returns the cause that --json prints last on standard error.
  QString cause() const {
    return QJsonDocument::fromJson(problems.trimmed().section('\n', -1).toUtf8())["cause"]
        .toString();
  }
};

/// A mock tool with scripted replies. Its event loop runs while a command is running.
class ScriptedTool {
 public:
  /// A reply in SML and its delay. Messages without a scripted reply get S9F5.
  struct Answer {
    Duration delay{};
    const char* sml = "";
  };
  std::map<std::string, std::vector<Answer>> answers{
      {"S1F13", {{{}, "S1F14 <L <B 0> <L <A \"ODD\"> <A \"1\">>>."}}},
      {"S1F1", {{{}, "S1F2 <L <A \"ODD\"> <A \"1\">>."}}}};
  std::vector<std::string> asked;
  std::vector<secs::Message> requests;
  /// Called before each reply is looked up. May be empty.
  std::function<void(const secs::Message&)> on_request;

  /// Listens on a free port, or connects to `host_port` if that is given.
  bool open(std::uint16_t host_port = 0) {
    hsms::LinkOptions options;
    options.port = host_port;
    options.session.is_active = host_port != 0;
    options.session.timers.separation = millis(100);
    options.session.is_equipment = true;
    hsms::LinkHandlers handlers;
    handlers.on_link = [](bool, const Error&) {};
    handlers.on_message = [this](const hsms::Request& request, const secs::Message& message) {
      on_message(request, message);
    };
    auto link = hsms::Link::open(runtime, std::move(options), std::move(handlers));
    if (link) link_ = std::move(*link);
    return link_ != nullptr;
  }
  std::uint16_t port() const { return link_->port(); }
  void say(const char* sml) {
    link_->ask(*secs::parse_message(sml), [](const Result<secs::Message>&) {});
  }

  net::Runtime runtime;

 private:
  void on_message(const hsms::Request& request, const secs::Message& message) {
    asked.push_back(secs::name_of(message));
    requests.push_back(message);
    if (on_request) on_request(message);
    const auto found = answers.find(asked.back());
    if (found == answers.end()) return link_->refuse(request, 5);
    for (const Answer& answer : found->second) {
      const secs::Message reply = *secs::parse_message(answer.sml);
      later_.push_back(std::make_unique<net::Alarm>(
          runtime, [this, request, reply] { link_->answer(request, reply); }));
      later_.back()->set_in(answer.delay);
    }
  }

  std::unique_ptr<hsms::Link> link_;
  std::vector<std::unique_ptr<net::Alarm>> later_;
};

constexpr const char* kBatchProfile =
    "events = [{ id = 1, means = 'measured', job = 1, slot = 2, value = 3 },\n"
    "          { id = 2, means = 'job-complete', job = 1 }]\n"
    "steps.start = [{ for_each = 'lot', send = 'S2F41 W <L <A \"{lot}/{port}/{wafers}\"> <L>>' },\n"
    "               { send = 'S2F49 W <L>', starts_processing = true }]\n"
    "steps.undo = [{ send = 'S2F41 W <L <A \"CLEAR\"> <L>>' }, { send = 'S2F17 W' }]\n";

void accept_setup(ScriptedTool& tool) {
  tool.answers["S2F33"] = {{{}, "S2F34 <B 0>."}};
  tool.answers["S2F35"] = {{{}, "S2F36 <B 0>."}};
  tool.answers["S2F37"] = {{{}, "S2F38 <B 0>."}};
  tool.answers["S2F41"] = {{millis(20), "S2F42 <L <B 0> <L>>."}};
}

}  // namespace

class TstToolCommand : public QObject {
  Q_OBJECT
 private:
  QTemporaryDir folder_;
  QProcess coater_;
  std::uint16_t port_ = 0;

  QString path(const char* name) const { return folder_.filePath(name); }
  QString write(const char* name, const QString& text) const {
    QFile file(path(name));
    if (!file.open(QIODevice::WriteOnly)) qFatal("no file");
    file.write(text.toUtf8());
    return file.fileName();
  }

  /// Runs `cohort tool` with `words`, driving the mock tool's event loop meanwhile.
  static CommandResult cohort(const QStringList& words, ScriptedTool* tool = nullptr) {
    QProcess process;
    process.start(tests::build_path("bin/cohort"), QStringList{"tool"} + words);
    const MonotonicTime end = net::Runtime::now() + seconds(60);
    while (!process.waitForFinished(tool == nullptr ? 1000 : 0) && net::Runtime::now() < end) {
      if (tool != nullptr) tool->runtime.context().run_one_for(std::chrono::milliseconds(5));
    }
    return {process.exitCode(), QString::fromUtf8(process.readAllStandardOutput()),
            QString::fromUtf8(process.readAllStandardError())};
  }
  QStringList at(std::uint16_t port) const { return {"--port", QString::number(port)}; }

  CommandResult try_batch(ScriptedTool& tool, const QStringList& options = {}) const {
    return cohort(QStringList{"trial", "--add-lot", "B,C2,2,4", write("batch.toml", kBatchProfile),
                              "--lot", "A", "--carrier", "C1", "--slots", "7", "--load-port", "3",
                              "--recipe", "R", "--yes"} +
                      options + at(tool.port()),
                  &tool);
  }

  static bool starts(QProcess& process, const QString& program, const QStringList& words,
                     const char* ready_text) {
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, words);
    QByteArray output;
    while (!output.contains(ready_text) && process.waitForReadyRead(20'000))
      output += process.readAll();
    return output.contains(ready_text);
  }

 private slots:
  void initTestCase() {
    port_ = test::free_port();
    QVERIFY(starts(coater_, tests::build_path("bin/cohort-secs"),
                   QStringList{"coater", "--kept", path("coater.db"), "--device", "3"} + at(port_),
                   "listens"));
  }
  void cleanupTestCase() {
    coater_.terminate();
    coater_.waitForFinished();
  }

  void draftProfile_matchesTheTool() {
    const CommandResult learned = cohort(QStringList{"learn", "--device", "3"} + at(port_));
    QCOMPARE(learned.code, 0);
    QVERIFY2(learned.out.contains("id = 101") && learned.out.contains("device = 3"),
             qPrintable(learned.out));
    const QString file = write("coater.toml", learned.out);
    const CommandResult checked = cohort(QStringList{"check", file} + at(port_));
    QVERIFY2(checked.code == 0, qPrintable(checked.out + checked.problems));
    QVERIFY(checked.out.contains("COATER 1.0: 0 differences found, "));
  }

  void profileMismatch_reportsLocationAndFix() {
    const QString file = write("wrong.toml",
                               "[link]\ndevice = 3\n\n[[events]]\nid = 500\nmeans = "
                               "\"offline\"\n\n[[alarms]]\nid = 9\n");
    const CommandResult checked = cohort(QStringList{"check", file} + at(port_));
    QCOMPARE(checked.code, 1);
    QVERIFY2(checked.out.contains(file + ":5: key 'events[1].id': event 500 is unknown to the "
                                         "tool; events with 'Offline' in their names: 110 Offline"),
             qPrintable(checked.out));
    const CommandResult json = cohort(QStringList{"check", file, "--json"} + at(port_));
    const auto answer = QJsonDocument::fromJson(json.out.toUtf8()).object();
    const auto first = answer["differences"].toArray().first().toObject();
    QCOMPARE(first["line"].toInt(), 5);
    QCOMPARE(first["key"].toString(), QString("events[1].id"));
    QVERIFY(!first["mend"].toString().isEmpty());
  }

  void trial_completesCarrier_andReportsRejectedStep() {
    QFile shipped(tests::source_path("deploy/config/profiles/coater.toml"));
    QVERIFY(shipped.open(QIODevice::ReadOnly));
    QString profile = QString::fromUtf8(shipped.readAll());
    const auto trial = [&](const char* file) {
      return cohort(QStringList{"trial", write(file, profile), "--device", "3", "--carrier", "C1",
                                "--recipe", "oxide", "--yes"} +
                    at(port_));
    };
    const CommandResult through = trial("right.toml");
    QVERIFY2(through.code == 0, qPrintable(through.out + through.problems));
    for (const char* const line :
         {"> S2F41 W <L [2] <A \"START\"> <L [1] <L [2] <A \"LOT\"> <A \"C1\">>>>.",
          "= job-complete, job C1", "# the job is completed"}) {
      QVERIFY2(through.out.contains(line), qPrintable(through.out));
    }
    profile.replace("LOT =", "LOTT =");
    const CommandResult refused = trial("wrong-parameter.toml");
    QCOMPARE(refused.code, 1);
    QVERIFY2(refused.problems.contains("HCACK 3"), qPrintable(refused.problems));
    QVERIFY2(refused.problems.contains("job.parameters at wrong-parameter.toml:"),
             qPrintable(refused.problems));
    const CommandResult asks =
        cohort(QStringList{"trial", path("right.toml"), "--carrier", "C1", "--recipe", "oxide"} +
               at(port_));
    QCOMPARE(asks.code, 2);
    QVERIFY2(asks.problems.contains("--yes"), qPrintable(asks.problems));
  }

  void unreachableTool_exitsWithTwo_andSuggestsAFix() {
    const QString file = write("empty.toml", "");
    const CommandResult nobody =
        cohort(QStringList{"check", file, "--json"} + at(test::free_port()));
    QCOMPARE(nobody.cause(), "tool-unreachable");
    QCOMPARE(nobody.code, 2);
    QVERIFY2(nobody.problems.contains("check the address and port"), qPrintable(nobody.problems));
    const CommandResult device = cohort(QStringList{"check", file, "--json"} + at(port_));
    QCOMPARE(device.cause(), "device-mismatch");
    QCOMPARE(device.code, 2);
    QVERIFY2(device.problems.contains("--device"), qPrintable(device.problems));
  }

  void toolConnectedToAnotherHost_isReportedAsBusy() {
    QProcess other;
    QVERIFY(starts(other, tests::build_path("bin/cohort-secs"),
                   QStringList{"ask", "--device", "3", "--listen", "60"} + at(port_), "selected"));
    const CommandResult busy = cohort(QStringList{"learn", "--device", "3"} + at(port_));
    QCOMPARE(busy.code, 2);
    QVERIFY2(busy.problems.contains("accepts only one host at a time"), qPrintable(busy.problems));
    other.terminate();
    other.waitForFinished();
  }

  void stationOfAPlant_isCheckedByItsName() {
    QVERIFY(QFile::copy(tests::source_path("deploy/config/minifab.toml"), path("minifab.toml")));
    QFile file(path("minifab.toml"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    const std::uint16_t port = test::free_port();
    const QString plant =
        write("plant.toml", QString::fromUtf8(file.readAll())
                                .replace("port = 7505", "port = " + QString::number(port)));
    QProcess station;
    QVERIFY(starts(station, tests::build_path("bin/cohort-station"),
                   {"--config", plant, "--station", "Me", "--verbose"}, "listens"));
    const CommandResult checked = cohort({"check", "Me", "--config", plant});
    QVERIFY2(checked.code == 0, qPrintable(checked.out + checked.problems));
    const CommandResult unknown = cohort({"check", "Mx", "--config", plant});
    QCOMPARE(unknown.code, 2);
    QVERIFY2(unknown.problems.contains("no station 'Mx'; did you mean Ma?"),
             qPrintable(unknown.problems));
    const CommandResult unlike = cohort({"check", "Furnace", "--config", plant});
    QVERIFY2(unlike.problems.contains("no station 'Furnace'; available: Ma"),
             qPrintable(unlike.problems));
    station.terminate();
    station.waitForFinished();
  }

  void badReplies_areReported_andCheckContinues() {
    ScriptedTool tool;
    QVERIFY(tool.open());
    tool.answers["S1F11"] = {{millis(1500), "S1F12 <L <L <U4 1> <A \"late\"> <A \"\">>>."}};
    tool.answers["S1F21"] = {{millis(800), "S1F22 <A \"none\">."}};
    const char* const events = "S1F24 <L <L <U4 7> <A \"PRJobComplete\"> <L>> <U4 8>>.";
    tool.answers["S1F23"] = {{{}, events}, {{}, events}};
    tool.answers["S2F29"] = {{{}, "S2F30 <L>."}};
    const QString file =
        write("odd.toml", "events = [{ id = 8, means = \"job-complete\", job = 5 }]\n");
    const CommandResult checked =
        cohort(QStringList{"check", file, "--timeout", "1"} + at(tool.port()), &tool);
    const QString all = checked.out + checked.problems;
    QVERIFY2(checked.code == 1, qPrintable(all));
    QVERIFY2(all.contains("event 8 is unknown to the tool; events with 'Complete' in their names: "
                          "7 PRJobComplete"),
             qPrintable(all));
    for (const char* const expected :
         {"not checked: status variables: ", "not checked: data variables: S1F22 contains no list",
          "not checked: constants: S2F30 is empty",
          "not checked: alarms: the equipment rejected S5F5 with S9F5",
          "S1F24: row 2 lacks a valid ID or a name", "unexpected reply S1F12",
          "unexpected reply S1F24"}) {
      QVERIFY2(all.contains(expected), qPrintable(QString(expected) + "\n" + all));
    }
  }

  void connectionError_hasCauseAndAdvice_data() {
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("reply");
    QTest::addColumn<QString>("profile");
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("ending");
    const auto row = [](const char* request, const char* reply, const char* profile,
                        const char* cause, const char* ending) {
      QTest::newRow(cause) << QByteArray(request) << QByteArray(reply) << profile << cause
                           << ending;
    };
    row("S1F13", "S1F14 <L <B 1> <L>>.", "", "communication-denied", "in steps.connect");
    row("S1F17", "S1F18 <B 1>.", "", "tool-offline", "at its panel");
    // Words in the tool's or the profile's own texts must not select the advice.
    row("S1F13", "S1F14 <L <B 0> <L <A 'device'> <A '1'>>>.", "identity.model = 'other'",
        "wrong-tool", "[identity] in the profile");
    row("S2F41", "S2F42 <L <B 1> <L>>.", "steps.connect = [{ send = 'S2F41 W <L <A \"X\"> <L>>' }]",
        "connect-step-failed", "device.toml:1)");
  }
  void connectionError_hasCauseAndAdvice() {
    QFETCH(QByteArray, request);
    QFETCH(QByteArray, reply);
    QFETCH(QString, profile);
    QFETCH(QString, ending);
    ScriptedTool tool;
    QVERIFY(tool.open());
    tool.answers[request.toStdString()] = {{{}, reply.constData()}};
    const QStringList words{"trial",     write("device.toml", profile),
                            "--carrier", "C1",
                            "--recipe",  "R",
                            "--yes",     "--json",
                            "--timeout", "1"};
    const CommandResult result = cohort(words + at(tool.port()), &tool);
    QCOMPARE(result.code, 2);
    QTEST(result.cause(), "cause");
    QVERIFY2(result.problems.contains(ending + "\n"), qPrintable(result.problems));
  }

  void check_givesTheCauseOfEachMissingList() {
    ScriptedTool tool;
    QVERIFY(tool.open());
    tool.answers["S1F11"] = {{{}, "S1F12 <L>."}};
    const CommandResult result =
        cohort(QStringList{"check", write("empty.toml", ""), "--json"} + at(tool.port()), &tool);
    QMap<QString, QString> causes;
    for (const QJsonValue row :
         QJsonDocument::fromJson(result.out.toUtf8())["not_compared"].toArray())
      causes[row["list"].toString()] = row["cause"].toString();
    QCOMPARE(causes["status variables"], "empty-list");
    QCOMPARE(causes["events"], "message-unsupported");
  }

  void offlineTool_isAskedToGoOnline_ifProfileAllows() {
    ScriptedTool tool;
    QVERIFY(tool.open());
    tool.answers["S1F1"] = {{{}, "S1F0."}};
    tool.answers["S1F17"] = {{{}, "S1F18 <B 1>."}};
    const QString file = write("offline.toml", "");
    const CommandResult refused = cohort(QStringList{"check", file} + at(tool.port()), &tool);
    QCOMPARE(refused.code, 2);
    QVERIFY2(refused.problems.contains("ONLACK 1"), qPrintable(refused.problems));
    const QString manual = write("manual.toml", "[online]\nask = false\n");
    const CommandResult by_hand = cohort(QStringList{"check", manual} + at(tool.port()), &tool);
    QVERIFY2(by_hand.problems.contains("at its panel"), qPrintable(by_hand.problems));
    QCOMPARE(std::ranges::count(tool.asked, "S1F17"), 1);
  }

  void trial_ofBatch_reportsValuesAndHolds_data() {
    QTest::addColumn<QByteArray>("reply");
    QTest::newRow("accepted") << QByteArray("S2F50 <L <B 0> <L>>.");
    QTest::newRow("malformed reply to the start") << QByteArray("S2F50 <L>.");
  }
  void trial_ofBatch_reportsValuesAndHolds() {
    QFETCH(QByteArray, reply);
    ScriptedTool tool;
    QVERIFY(tool.open());
    accept_setup(tool);
    tool.answers["S2F49"] = {{{}, reply.constData()}};
    tool.on_request = [&tool](const secs::Message& request) {
      if (request.function != 49) return;
      tool.say("S6F11 W <L <U1 1> <U4 1> <L <L <U4 1> <L <A 'A'> <F8 1.5> <U1 7>>>>>.");
      tool.say("S6F11 W <L <U1 2> <U4 1> <L <L <U4 1> <L <A 'B'> <F8 2.5> <U1 1>>>>>.");
      tool.say("S6F11 W <L <U1 3> <U4 2> <L <L <U4 2> <L <L <A 'A'> <A 'B'>>>>>>.");
    };
    const CommandResult result = try_batch(tool);
    for (const char* line :
         {"A/3/1", "B/4/2", "= lot A, slot 7: 1.5", "would finish the step of lot A",
          "would hold lot B: measurements are missing (1 of 2 received)"}) {
      QVERIFY2(result.out.contains(line), qPrintable(result.out.right(900) + result.problems));
    }
    QCOMPARE(std::ranges::count(tool.asked, "S2F49"), 1);
  }

  void trial_whenRefused_namesLinesAndUndoesSetup() {
    ScriptedTool tool;
    QVERIFY(tool.open());
    accept_setup(tool);
    tool.answers["S2F37"] = {{{}, "S2F38 <B 1>."}};
    tool.answers["S2F49"] = {{{}, "S2F50 <L <B 3> <L>>."}};
    const CommandResult result = try_batch(tool, {"--json"});
    QCOMPARE(result.code, 1);
    QCOMPARE(result.cause(), "request-rejected");
    QVERIFY2(result.problems.contains("steps.start[2] at batch.toml:4"),
             qPrintable(result.problems));
    QVERIFY2(result.out.contains("events[2] at batch.toml:2"), qPrintable(result.out));
    QCOMPARE(tool.asked.back(), "S2F17");
  }

  void check_findsUnknownEvent_andDeletesOnlyItsOwnReports_data() {
    QTest::addColumn<QByteArray>("definition");
    QTest::addColumn<int>("definitions");
    QTest::addColumn<int>("links");
    QTest::newRow("report exists") << QByteArray("S2F34 <B 3>.") << 1 << 0;
    QTest::newRow("link exists") << QByteArray("S2F34 <B 0>.") << 2 << 1;
  }
  void check_findsUnknownEvent_andDeletesOnlyItsOwnReports() {
    QFETCH(QByteArray, definition);
    ScriptedTool tool;
    QVERIFY(tool.open());
    tool.answers["S2F33"] = {{{}, definition.constData()}};
    tool.answers["S2F35"] = {{{}, "S2F36 <B 3>."}};
    tool.answers["S2F37"] = {{{}, "S2F38 <B 1>."}};
    const QString file = write("unlisted.toml",
                               "ids.format = 'U2'\nevents = [{ id = 8, job = 5 }]\njob.method = "
                               "'remote-command'\nrecipes.manage = 'no'\nsteps.connect = [{ send = "
                               "'S2F17 W', optional = true }]");
    const CommandResult result = cohort(QStringList{"check", file} + at(tool.port()), &tool);
    QCOMPARE(result.code, 1);
    for (const char* line :
         {":2: key 'events[1]': cannot enable event 8", "not checked: report of events[1]",
          "not checked: variables 5", "warning: "}) {
      QVERIFY2(result.out.contains(line), qPrintable(result.out));
    }
    const auto count = [&tool](const char* name) {
      return int(std::ranges::count(tool.asked, name));
    };
    QTEST(count("S2F33"), "definitions");
    QTEST(count("S2F35"), "links");
    QCOMPARE(count("S6F23") + count("S2F43"), 0);
    QCOMPARE(count("S2F17"), 1);
    QCOMPARE(std::ranges::count(tool.requests, *secs::parse_message("S1F3 W <L <U2 5>>.")), 1);
  }

  void learn_listensForToolThatIgnoresAnEmptyGreeting() {
    ScriptedTool tool;
    const std::uint16_t port = test::free_port();
    QVERIFY(tool.open(port));
    tool.answers["S1F23"] = {{{}, "S1F24 <L <L <U2 7> <A 'LotEnd'> <L>>>."}};
    tool.answers["S6F15"] = {{{}, "S6F16 <L <I4 0> <U2 7> <L>>."}};
    const auto accepted = std::exchange(tool.answers["S1F13"], {});
    tool.on_request = [&](const secs::Message& request) {
      if (request.function == 13 && request.item->size() == 2) tool.answers["S1F13"] = accepted;
    };
    const CommandResult learned =
        cohort(QStringList{"learn", "--listen", "--timeout", "1"} + at(port), &tool);
    for (const char* line : {"tool_connects = true", "event = \"U2\"", "data = \"I4\"",
                             "connect = [{ send = 'S1F13"}) {
      QVERIFY2(learned.out.contains(line), qPrintable(learned.out + learned.problems));
    }
    const CommandResult checked =
        cohort(QStringList{"check", write("active.toml", learned.out)} + at(port), &tool);
    QVERIFY2(checked.out.contains("ODD 1: "), qPrintable(checked.problems));
  }
};

QTEST_GUILESS_MAIN(TstToolCommand)
#include "tst_tool_command.moc"
