// Goal: a console on a plant with users: who logs in there commands in their own name, with their
// own roles, on what they saw. Method: a plant of real processes, and the console's source on one
// site of it, without a window.
#include <QtTest>

#include "console/bridge/live/live_source.h"
#include "console/models/feed/state_builder.h"
#include "console/models/operations/approval_text.h"
#include "console/models/state/shell_state.h"
#include "lab/service_plant.h"
#include "platform/config/plant_file.h"

using namespace cohort::console;
using cohort::lab::ServicePlant;
using cohort::lab::until;

namespace {

constexpr const char* kOperators =
    "[[services]]\nname = \"operators\"\nsites = [1, 2, 3]\nminimum = 2\n";
constexpr const char* kPassword = "correct horse";

QStringList words(const char* line) {
  return QString::fromLatin1(line).split(QLatin1Char(' '));
}

CommandDraft act(CommandAction action, const char* target) {
  CommandDraft draft;
  draft.action = action;
  draft.target = QString::fromLatin1(target);
  return draft;
}

CommandDraft draft(const char* command, catalog::Arguments arguments) {
  return draftOf(*catalog::find_command(command), std::move(arguments));
}

/// A console without its window.
class Console {
 public:
  explicit Console(const ServicePlant& plant)
      : source_(*cohort::config::read_plant_file(plant.path("plant.toml")), cohort::SiteId{2}) {
    QObject::connect(&source_, &PlantSource::batch, &source_, [this](const auto& events) {
      for (const PlantEvent& event : events) builder_.apply(event);
      state = builder_.publish();
    });
    source_.start();
  }

  QString refused(CommandAction action) const {
    return commandRefused(*state, ShellState::kLive, action);
  }
  /// What became of the command, with the service's words.
  std::pair<CommandPhase, QString> give(const CommandDraft& draft) {
    const qsizetype before = state->commands.size();
    source_.submit(draft, state->person.user, QStringLiteral("look"));
    until([&] {
      return state->commands.size() > before && state->commands.last().phase != CommandPhase::kSent;
    });
    return {state->commands.last().phase, state->commands.last().answer};
  }
  Foresight foresee(const CommandDraft& draft) {
    source_.foresee(draft);
    until([&] { return foresightOf(*state, draft) != nullptr; });
    return state->foresight;
  }
  /// The plant's word on the attempt.
  QString logIn(const char* user, const char* password) {
    const int before = state->logInsAnswered;
    source_.logIn(QString::fromLatin1(user), QString::fromLatin1(password));
    until([&] { return state->logInsAnswered > before; });
    return state->logInFault;
  }
  void logOut() { source_.logOut(); }
  /// Returns the values that a form's picker would offer.
  QStringList objects(catalog::Target kind, const char* station = "") {
    QSignalSpy answers(&source_, &PlantSource::answered);
    source_.ask({++queryCount_, ObjectListQuery{kind, QString::fromLatin1(station)}});
    if (!until([&] { return !answers.isEmpty(); })) return {};
    const auto answer = answers.first().first().value<HistoryAnswer>();
    if (!answer.fault.isEmpty()) return {answer.fault};
    QStringList values;
    for (const Choice& choice : std::get<ObjectList>(answer.body).objects) values += choice.value;
    return values;
  }

  PlantStatePtr state = std::make_shared<const PlantState>();

 private:
  StateBuilder builder_{false};
  LiveSource source_;
  quint64 queryCount_ = 0;
};

}  // namespace

class TstConsoleLive : public QObject {
  Q_OBJECT

 private slots:
  void person_commandsInTheirOwnName_withTheirOwnRoles_onWhatTheySaw() {
    ServicePlant plant(kOperators);
    for (int site = 1; site <= 3; ++site) plant.start("operators", site);
    // The person at the command line has another session than the one at the console.
    qputenv("COHORT_SESSION", plant.path("terminal").c_str());
    plant.command(words("users add anna --roles admin"), kPassword);
    plant.command(words("login anna"), kPassword);
    plant.command(words("users add vera --roles viewer"), kPassword);
    plant.command(words("users add otto --roles operator"), kPassword);
    plant.command(words("lots release A --lot L0"));  // the vehicle is for this one
    plant.command(words("lots release A --lot L1"));
    qputenv("COHORT_SESSION", plant.path("console").c_str());

    Console console(plant);
    QVERIFY(until([&] { return console.state->person.hasUsers; }));
    const CommandDraft hold = act(CommandAction::kHoldLot, "L1");
    QVERIFY(console.refused(hold.action).contains(QStringLiteral("Log in first")));
    QCOMPARE(console.give(hold).first, CommandPhase::kRejected);

    QCOMPARE(console.logIn("vera", "correct horsf"), QStringLiteral("the password is wrong"));
    QCOMPARE(console.logIn("vera", kPassword), QString());
    const QString reason = console.refused(hold.action);
    QVERIFY2(reason.contains(QStringLiteral("needs the role operator")), qPrintable(reason));
    QCOMPARE(console.give(hold).second, reason);  // the service says the same

    QCOMPARE(console.logIn("otto", kPassword), QString());
    QCOMPARE(console.refused(hold.action), QString());
    QVERIFY(!console.refused(CommandAction::kStop).isEmpty());
    const Foresight foresight = console.foresee(hold);
    QVERIFY2(foresight.consequence.contains(QStringLiteral("lot L1 will be held")),
             qPrintable(foresight.consequence + foresight.refusal));
    CommandDraft seen = hold;
    seen.seen = foresight.seen;
    QCOMPARE(console.give(seen).first, CommandPhase::kReported);
    const auto [phase, late] = console.give(seen);
    QCOMPARE(phase, CommandPhase::kRejected);
    QVERIFY2(late.contains(QStringLiteral("has changed since it was displayed")), qPrintable(late));
    const QByteArray trail = plant.command(words("audit"));
    QVERIFY2(trail.contains("otto"), trail.constData());

    const QString held = QStringLiteral("lot.L1.held");
    QVERIFY(until([&] { return findAlarm(*console.state, held) != nullptr; }));
    CommandDraft acknowledge = act(CommandAction::kAcknowledgeAlarm, "lot.L1.held");
    acknowledge.seen = findAlarm(*console.state, held)->sight;
    QCOMPARE(console.give(acknowledge).first, CommandPhase::kReported);
    QVERIFY(until(
        [&] { return findAlarm(*console.state, held)->acknowledgedBy == QStringLiteral("otto"); }));
    QVERIFY(console.give(acknowledge).second.contains(QStringLiteral("since you looked")));

    console.logOut();
    QVERIFY(until([&] { return console.state->person.user.isEmpty(); }));
    QCOMPARE(console.give(act(CommandAction::kResumeLot, "L1")).first, CommandPhase::kRejected);
  }

  void derivedCommands_takeEffect() {
    const ServicePlant plant("");
    Console console(plant);
    QVERIFY(until([&] { return !console.state->figures.stations.isEmpty(); }));
    const auto send = [&console](const char* command, catalog::Arguments arguments) {
      const auto [phase, answer] = console.give(draft(command, std::move(arguments)));
      return phase == CommandPhase::kReported ? QString() : QStringLiteral("failed: ") + answer;
    };
    QCOMPARE(send("transport level", {{"vehicle", "vehicle-1"}, {"level", "noticed"}}), QString());
    QCOMPARE(send("lots start", {{"product", "A"}, {"lot", "L1"}, {"wafers", "12"}}), QString());
    QCOMPARE(send("lots scrap", {{"lot", "L1"}, {"slots", "3,7"}}), QString());
    QCOMPARE(send("lots split", {{"lot", "L1"}, {"slots", "1"}, {"child", "L2"}}), QString());
    QVERIFY(until([&] { return findLot(*console.state, QStringLiteral("L2")) != nullptr; }));
    QCOMPARE(findLot(*console.state, QStringLiteral("L1"))->wafers, 9);
    const QJsonObject lot =
        QJsonDocument::fromJson(plant.command(words("lots show L1 --json"))).object();
    const QByteArray shown = QJsonDocument(lot).toJson(QJsonDocument::Compact);
    QVERIFY2(shown.contains("\"slot\":7,\"step\""), shown.constData());

    QCOMPARE(console.objects(catalog::Target::kRecipe), words("measure"));
    QCOMPARE(console.objects(catalog::Target::kRecipe, "metrology-1"), words("measure"));
    QCOMPARE(send("recipes set", {{"recipe", "measure"}, {"state", "on-hold"}}), QString());
    QVERIFY(plant.command(words("recipes list")).contains("on-hold"));
    QVERIFY(!console.foresee(draft("lots cancel", {{"lot", "L9"}})).refusal.isEmpty());
  }

  void secondUser_approves_andRequesterRepeats() {
    ServicePlant plant(std::string(kOperators) + "[people]\ntwo_person_approval = true\n");
    for (int site = 1; site <= 3; ++site) plant.start("operators", site);
    qputenv("COHORT_SESSION", plant.path("terminal").c_str());
    plant.command(words("users add anna --roles admin"), kPassword);
    plant.command(words("login anna"), kPassword);
    plant.command(words("users add otto --roles operator"), kPassword);
    plant.command(words("lots release A --lot L1"));
    qputenv("COHORT_SESSION", plant.path("console").c_str());
    Console console(plant);
    const auto requests = [&console] { return console.state->person.approvals; };
    QVERIFY(until([&] { return console.state->person.hasUsers; }));
    QCOMPARE(console.logIn("otto", kPassword), QString());
    QStringList transfers;
    QVERIFY(until(
        [&] { return !(transfers = console.objects(catalog::Target::kTransfer)).isEmpty(); }));

    console.give(draft("transport withdraw",
                       {{"order", transfers.first().toStdString()}, {"by_force", "true"}}));
    QVERIFY2(console.state->commands.last().needsApproval,
             qPrintable(console.state->commands.last().answer));
    QVERIFY(until([&] { return requests().size() == 1; }));
    const ApprovalRequest request = requests().first();
    QCOMPARE(request.user, QStringLiteral("otto"));
    QCOMPARE(request.reason, QStringLiteral("look"));
    QCOMPARE(request.command,
             QStringLiteral("Withdraw transfer %1: by force yes").arg(transfers.first()));

    QCOMPARE(console.logIn("anna", kPassword), QString());
    QCOMPARE(console.give(nextStepFor(*console.state, request).value()).first,
             CommandPhase::kReported);
    QVERIFY(until([&] { return requests().value(0).approver == QStringLiteral("anna"); }));
    QVERIFY(!findLot(*console.state, QStringLiteral("L1"))->outcomeUnknown);

    QCOMPARE(console.logIn("otto", kPassword), QString());
    QCOMPARE(console.give(nextStepFor(*console.state, requests().first()).value()).first,
             CommandPhase::kReported);
    QVERIFY(until([&] { return findLot(*console.state, QStringLiteral("L1"))->outcomeUnknown; }));
    QVERIFY(until([&] { return requests().isEmpty(); }));
  }
};

QTEST_GUILESS_MAIN(TstConsoleLive)
#include "tst_console_live.moc"
