// Goal: `cohort` suggests the names of lots and tools, completes its commands in Bash, and in
//   edition 2027 asks a user at a terminal before an irreversible command.
// Method: the real programs and a real plant; a pseudo-terminal stands for the user.
#include <fcntl.h>
#include <unistd.h>

#include <QtTest>
#include <array>
#include <cstdlib>
#include <functional>
#include <memory>

#include "lab/service_plant.h"

using namespace cohort;

namespace {

constexpr const char* kManualFab = R"(
[[stations]]
name = "WET-1"
family = "wet"
manual = true
[fab]
transport = "manual"
families = [{ name = "wet", kind = "process" }]
recipes = [{ name = "clean", family = "wet", minutes = 5 }]
routes = [{ name = "main", steps = ["clean"] }]
products = [{ name = "A", route = "main" }]
)";

constexpr const char* kCompletionScript = R"(
source <("$0" completion)
COMP_WORDS=(cohort lots re) COMP_CWORD=2; _cohort cohort re; echo "${COMPREPLY[@]}"
COMP_WORDS=(cohort lots ship --) COMP_CWORD=3; _cohort cohort --; echo "${COMPREPLY[@]}"
)";

}  // namespace

class TstCliGuidance : public QObject {
  Q_OBJECT

  /// Writes the edition into the plant file, where `cohort` reads it.
  void set_edition(bool is_latest) {
    QByteArray text = plant_text_;
    if (is_latest) text.replace("[plant]\n", "[plant]\nedition = 2027\n");
    plant_->write_file("plant.toml", text.toStdString());
  }

  /// Runs `cohort` with a terminal as its input, on which `answer` is typed. `errors` of the
  /// result has what the command wrote to standard error. `meanwhile` runs while the question
  /// waits.
  lab::CommandResult run_at_terminal(const QString& line, const QByteArray& answer,
                                     bool captures_errors = false,
                                     const std::function<void()>& meanwhile = {}) {
    const int master = ::posix_openpt(O_RDWR | O_NOCTTY | O_NONBLOCK);
    if (master < 0 || ::grantpt(master) != 0 || ::unlockpt(master) != 0) qFatal("no terminal");
    const QString device = ::ptsname(master);
    const int slave = ::open(qPrintable(device), O_RDWR | O_NOCTTY);
    QProcess command;
    command.setStandardInputFile(device);
    if (!captures_errors) command.setStandardErrorFile(device);
    command.start(lab::program_path("cohort"),
                  QStringList{"--config", plant_->file().c_str()} + line.split(' '));
    lab::CommandResult result;
    const auto has_asked = [&] {
      std::array<char, 4096> buffer{};
      for (ssize_t size = 0; (size = ::read(master, buffer.data(), buffer.size())) > 0;)
        result.errors.append(buffer.data(), size);
      return result.errors.contains("Type yes");
    };
    if (meanwhile && lab::until(has_asked)) meanwhile();
    if (::write(master, answer.data(), static_cast<std::size_t>(answer.size())) != answer.size())
      qFatal("cannot type");
    if (command.waitForFinished()) result.exit_code = command.exitCode();
    result.output = command.readAllStandardOutput();
    has_asked();
    ::close(slave);
    ::close(master);
    return result;
  }

  void start_idle_lot(const QString& lot) {
    plant_->command({"lots", "start", "A", "--lot", lot, "--wafers", "4"});
  }
  bool is_open(const QString& lot) {
    return plant_->command({"lots"}).contains("\n" + lot.toUtf8() + " ");
  }

  std::unique_ptr<lab::ServicePlant> plant_;
  QByteArray plant_text_;

 private slots:
  void initTestCase() {
    const lab::LabFab fab{kManualFab, {}};
    plant_ = std::make_unique<lab::ServicePlant>(
        "", std::vector<std::string>{"scheduling", "sensors"}, fab);
    QFile file(plant_->file().c_str());
    QVERIFY(file.open(QIODevice::ReadOnly));
    plant_text_ = file.readAll();
    QVERIFY(
        lab::until([this] { return plant_->succeeds({"lots", "start", "A", "--lot", "D-103"}); }));
  }
  void cleanupTestCase() { plant_.reset(); }

  void mistypedName_getsASuggestion_data() {
    QTest::addColumn<QString>("line");
    QTest::addColumn<QByteArray>("hint");
    const auto row = [](const char* line, const char* hint) {
      QTest::newRow(line) << line << QByteArray(hint);
    };
    row("lots show D-130", "did you mean D-103?");
    row("lots hold D-13 --reason r", "did you mean D-103?");
    row("lots certificate D-104", "did you mean D-103?");
    row("lots track-in D-103 --station WTE-1 --step 1", "did you mean WET-1?");
    row("stations queue WET-2", "did you mean WET-1?");
    row("stations jobs --station WET-2", "did you mean WET-1?");
    row("recipes compare WET-2", "did you mean WET-1?");
    row("history runs --station WET-2", "did you mean WET-1?");
    row("tool check WET-2", "did you mean WET-1?");
    row("lots --state hold", "did you mean held?");
    row("lots trace --station WTE-1", "did you mean WET-1?");
    row("lots track-in D-103 --tool WET-1 --step 1", "did you mean --station?");
    row("lots D-103", "did you mean cohort lots show D-103?");
    row("stations WET-1", "did you mean cohort stations show WET-1?");
    row("lots release D-103", "use: cohort lots release-hold D-103");
    row("plant convert . --output line.toml", "use --sheets");
  }
  void mistypedName_getsASuggestion() {
    QFETCH(QString, line);
    QFETCH(QByteArray, hint);
    const lab::CommandResult result = plant_->run(line.split(' '));
    QVERIFY(result.exit_code > 0);
    QVERIFY2(result.errors.count(hint) == 1, result.errors.constData());
  }

  void suggestion_isOmittedForKnownNamesAndJson() {
    QCOMPARE(plant_->run({"lots", "release-hold", "D-103"}).errors.count('\n'), 1);
    QVERIFY(plant_->run({"--json", "lots", "show", "D-130"}).errors.endsWith("}\n"));
  }

  void scrap_atATerminal_isPreviewedAndNeedsYes() {
    set_edition(true);
    start_idle_lot("ASKED");
    const auto refused = run_at_terminal("lots scrap ASKED --reason r", "no\n");
    QCOMPARE(refused.exit_code, 1);
    QVERIFY2(refused.errors.contains("cannot be undone. Type yes"), refused.errors.constData());
    QVERIFY2(
        refused.errors.contains("ASKED will be closed") && !refused.errors.contains("--expect"),
        refused.errors.constData());
    QCOMPARE(refused.output, "");
    QCOMPARE(run_at_terminal("lots scrap ASKED --reason r", "\x04").exit_code, 1);
    QVERIFY(is_open("ASKED"));
    const auto confirmed = run_at_terminal("--json lots scrap ASKED --reason r", "yes\n");
    QCOMPARE(confirmed.exit_code, 0);
    QVERIFY2(confirmed.errors.contains("ASKED will be closed"), confirmed.errors.constData());
    QCOMPARE(confirmed.output.count('\n'), 1);
    QVERIFY(!is_open("ASKED"));
  }

  void scrap_ofALotThatChangesDuringTheQuestion_isRefused() {
    set_edition(true);
    for (const char* lot : {"GROWN", "ADDED"}) start_idle_lot(lot);
    const auto scrap_after = [this](const QString& change, const QString& options = {}) {
      return run_at_terminal("lots scrap GROWN --reason r" + options, "yes\n", false,
                             [&] { plant_->command(change.split(' ')); });
    };
    const auto merged = scrap_after("lots merge ADDED --into GROWN --reason r");
    QVERIFY2(merged.errors.contains("has changed") && merged.errors.contains("8 wafers"),
             merged.errors.constData());
    QCOMPARE(merged.exit_code, 1);
    QCOMPARE(scrap_after("lots hold GROWN --reason r").exit_code, 1);
    QCOMPARE(scrap_after("lots comment GROWN text", " --expect other").exit_code, 1);
    QVERIFY(is_open("GROWN"));
    QCOMPARE(scrap_after("lots comment GROWN text").exit_code, 0);
  }

  void merge_intoALotThatChangedSinceThePreview_isRefused() {
    for (const char* lot : {"SOURCE", "TARGET", "OTHER"}) start_idle_lot(lot);
    const QStringList merge{"lots", "merge", "SOURCE", "--into", "TARGET", "--reason", "r"};
    const auto preview = [&] {
      const QByteArray output = plant_->command(merge + QStringList{"--dry-run", "--json"});
      return QStringList{"--expect", QJsonDocument::fromJson(output)[u"seen"].toString()};
    };
    const auto refusal = [&](const char* destination, const QStringList& expectation) {
      const auto result = plant_->run(
          QStringList{"lots", "merge", "SOURCE", "--into", destination, "--reason", "r"} +
          expectation);
      return result.exit_code == 1 ? result.errors : QByteArray();
    };
    QStringList outdated = preview();
    QVERIFY(refusal("OTHER", outdated).contains("not for a merge into lot OTHER"));
    QVERIFY(refusal("TARGE", outdated).contains("lot 'TARGE' is unknown"));
    QVERIFY(plant_->succeeds({"lots", "merge", "OTHER", "--into", "TARGET", "--reason", "r"}));
    QVERIFY(refusal("TARGET", outdated).contains("lot TARGET has changed"));
    outdated = preview();
    QVERIFY(plant_->succeeds({"lots", "hold", "TARGET", "--reason", "r"}));
    QVERIFY(refusal("TARGET", outdated).contains("is now held at S1 with 8 wafers"));
    QVERIFY(plant_->succeeds(merge + preview()));
  }

  void expect_withAnEmptyValue_warnsInTheEdition() {
    set_edition(true);
    start_idle_lot("EMPTY");
    const QStringList hold{"lots", "hold", "EMPTY", "--reason", "r", "--expect", ""};
    const auto strict = plant_->run(QStringList{"--strict"} + hold);
    QVERIFY2(strict.errors.contains("--expect has no effect if it is empty"), strict.errors);
    QCOMPARE(strict.exit_code, 2);
    set_edition(false);
    QVERIFY(plant_->succeeds(QStringList{"--strict"} + hold));
  }

  void expect_withoutWafers_comparesOnlyThePlace() {
    start_idle_lot("PLACED");
    QVERIFY(
        plant_->succeeds({"lots", "hold", "PLACED", "--reason", "r", "--expect", "waiting at S1"}));
  }

  void answer_mustBeYesInAnyCase() {
    set_edition(true);
    start_idle_lot("CASE");
    const auto refused = run_at_terminal("lots scrap CASE --reason r", "y\n");
    QVERIFY2(refused.errors.contains("the answer was not \"yes\""), refused.errors.constData());
    QCOMPARE(run_at_terminal("lots scrap CASE --reason r", "YES\n").exit_code, 0);
  }

  void withdrawal_ofAnUnknownImport_isRefusedInThePreview() {
    const auto result =
        plant_->run({"history", "withdraw", "--import", "7", "--reason", "r", "--dry-run"});
    QVERIFY2(result.errors.contains("import 7 does not exist"), result.output + result.errors);
    QCOMPARE(result.exit_code, 1);
  }

  void question_isAskedOnlyIfTheCommandWouldBeIrreversible() {
    set_edition(true);
    const auto asks = [this](const QString& line) {
      return run_at_terminal(line, "no\n").errors.contains("Type yes");
    };
    QVERIFY(asks("lots cancel D-103 --reason r"));
    QVERIFY(asks("users remove operator1"));
    QVERIFY(asks("sites disk s1 --new --reason r"));
    QVERIFY(!asks("sites disk s1"));
    QVERIFY(!asks("lots cancel D-103 --reason r --dry-run"));
    QVERIFY(!asks("lots cancel UNKNOWN --reason r"));
    QVERIFY(!asks("lots comment D-103 text"));
  }

  void scrap_withYesOrInAScriptOrAnOlderEdition_doesNotAsk() {
    set_edition(true);
    for (const char* lot : {"YES", "SCRIPT", "CAPTURED", "OLD"}) start_idle_lot(lot);
    QCOMPARE(run_at_terminal("lots scrap YES --reason r --yes", "no\n").exit_code, 0);
    QCOMPARE(plant_->run({"lots", "scrap", "SCRIPT", "--reason", "r"}).exit_code, 0);
    QCOMPARE(run_at_terminal("lots scrap CAPTURED --reason r", "no\n", true).exit_code, 0);
    set_edition(false);
    QCOMPARE(run_at_terminal("lots scrap OLD --reason r", "no\n").exit_code, 0);
  }

  void completion_offersOnlyStandardSpellings() {
    QProcess bash;
    bash.start("bash", {"-c", kCompletionScript, lab::program_path("cohort")});
    QVERIFY(bash.waitForFinished());
    const QByteArray words = bash.readAllStandardOutput();
    QVERIFY2(words.startsWith("release-hold resolve rework\n"), words.constData());
    QVERIFY2(words.contains("--recipient") && !words.contains("--to "), words.constData());
  }

  void checker_withoutArguments_exitsWith2() {
    QCOMPARE(QProcess::execute(lab::program_path("cohort-check"), {}), 2);
  }
};

QTEST_GUILESS_MAIN(TstCliGuidance)
#include "tst_cli_guidance.moc"
