// Goal: nobody does what their roles do not allow, no secret is kept, and what people did cannot be
// changed unseen. Method: the tables and the state under told times, every role against every row.
#include <QtTest>
#include <set>
#include <sstream>

#include "services/clients/authorization/gate.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/password.h"
#include "services/clients/operators/api.h"
#include "services/clients/operators/roles.h"
#include "services/clients/scheduling/api.h"
#include "services/running/operators/state.h"

using namespace cohort;
using namespace cohort::services::operators;
using wire::Message;

namespace {

constexpr std::int64_t kMinute = 60'000'000'000;

Message named(const char* command, const char* user = nullptr) {
  Message change;
  change.set("command", command);
  if (user != nullptr) change.set("user", user);
  return change;
}

Seal seal_of(std::uint8_t number) {
  return Seal(Bytes(Seal::kKeyBytes, number));
}

/// The state with people in front of it. Passwords are seals that are made up: no test of these
/// needs to compute argon2id.
struct Desk {
  OperatorsState state;
  WallTime now{kMinute};
  int requests = 0;
  bool second_person = false;
  int level = 1;
  ApprovalPreview preview;

  Desk() { state.begin(ProcessId{7}, seal_of(99).key()); }
  Message ask(const Message& envelope, const std::string& request) {
    Message change;
    change.set("change", "ask").set("request", request).set("from", "process").set("at_ns", now.ns);
    change.set("minutes", 480).set("second_person", second_person).set("envelope", envelope);
    if (level > 1) change.set("level", level);
    if (!preview.lines.empty()) change.set("preview", wire::to_message(preview));
    return state.apply(change);
  }
  Message ask(const Message& envelope) { return ask(envelope, std::to_string(++requests)); }
  Message say(const Person& person, const std::string& service, const Message& change) {
    return ask(person.close(service, change));
  }
  Message add(const Person& person, const char* user, std::uint8_t password, const char* roles) {
    Message change = named("add-user", user);
    change.set("salt", Bytes(kSaltBytes, 1)).set("key", seal_of(password).key());
    return say(person, kGroup, change.set("roles", roles));
  }
  Message log_in(const char* user, std::uint8_t password, std::uint8_t session) {
    Message body;
    body.set("session", seal_of(session).key()).set("serial", now.ns + requests);
    Message envelope = seal_of(password).close(body);
    return ask(envelope.set("user", user));
  }
  Person person(std::uint8_t session) {
    return {seal_of(session), [this] { return WallTime{now.ns + ++requests}; }};
  }
  /// A plant with an administrator, who has logged in.
  Person administrator() {
    add({}, "anna", 1, "admin");
    log_in("anna", 1, 101);
    return person(101);
  }
};

std::vector<ApprovalRow> approvals_of(const OperatorsState& state, WallTime now = {}) {
  return answer_of<ApprovalsQuery>(state.answer(to_question(ApprovalsQuery()), now))->approvals;
}

bool is_refused(const Message& answer, const char* with) {
  return !answer.flag("ok") && answer.text("error").find(with) != std::string::npos;
}

std::vector<std::string> lines_of(const Trail& trail) {
  std::vector<std::string> lines;
  for (const Record& record : trail.records()) lines.push_back(line_of(record));
  return lines;
}

std::string verdict_on(const std::vector<std::string>& lines) {
  ChainCheck check;
  for (const std::string& line : lines) {
    if (const auto sound = check.next(line); !sound) return sound.error().text;
  }
  return "sound";
}

/// Who may what, a second time: viewer, operator, engineer, maintainer, admin.
const std::map<std::string, std::string> kMatrix = {
    {"scheduling release", "-oe-a"},
    {"scheduling release-plan", "-oe-a"},
    {"scheduling hold", "-oe-a"},
    {"scheduling release-hold", "-oe-a"},
    {"scheduling comment", "-oema"},
    {"scheduling track-in", "-oe-a"},
    {"scheduling track-out", "-oe-a"},
    {"scheduling abort", "-oe-a"},
    {"scheduling undo-track-out", "--e-a"},
    {"scheduling label", "-oe-a"},
    {"scheduling import", "--e-a"},
    {"scheduling resolve", "-oe-a"},
    {"scheduling split", "-oe-a"},
    {"scheduling merge", "-oe-a"},
    {"scheduling rework", "--e-a"},
    {"scheduling change-route", "--e-a"},
    {"scheduling update-routes", "--e-a"},
    {"scheduling edit-route", "--e-a"},
    {"scheduling correct", "--e-a"},
    {"scheduling ship", "-oe-a"},
    {"scheduling set-attributes", "-oe-a"},
    {"scheduling block-material", "-oe-a"},
    {"scheduling unblock-material", "--e-a"},
    {"scheduling set-expiry", "--e-a"},
    {"scheduling start", "-oe-a"},
    {"scheduling skip-step", "--e-a"},
    {"scheduling waive-check", "--e-a"},
    {"scheduling resume-plant", "--e-a"},
    {"scheduling close-period", "--e-a"},
    {"scheduling confirm-clock", "--e-a"},
    {"scheduling dedicate", "--e-a"},
    {"scheduling qualify", "--e-a"},
    {"scheduling complete-pm", "--ema"},
    {"scheduling expedite", "-oe-a"},
    {"scheduling set-station", "-oema"},
    {"scheduling set-recipe", "--e-a"},
    {"scheduling approve-recipe", "--e-a"},
    {"scheduling decide-reticle", "--e-a"},
    {"scheduling add-bottle", "-oema"},
    {"scheduling place-bottle", "-oema"},
    {"scheduling withdraw-move", "-oe-a"},
    {"scheduling vehicle-level", "-oema"},
    {"scheduling scrap", "--e-a"},
    {"scheduling cancel", "-oe-a"},
    {"scheduling policy", "--e-a"},
    {"scheduling change-plant", "--e-a"},
    {"sensors annotate", "-oema"},
    {"sensors correct", "--e-a"},
    {"sensors set-limits", "--e-a"},
    {"sensors remove-limits", "--e-a"},
    {"sensors save-reference", "--e-a"},
    {"sensors remove-reference", "--e-a"},
    {"sensors add-sensor", "--e-a"},
    {"sensors derive-sensor", "--e-a"},
    {"sensors rename-sensor", "--e-a"},
    {"sensors rescale-sensor", "--e-a"},
    {"sensors retire-sensor", "--e-a"},
    {"sensors restore-sensor", "--e-a"},
    {"sensors import", "--e-a"},
    {"sensors withdraw", "--e-a"},
    {"charts save-chart", "--e-a"},
    {"charts remove-chart", "--e-a"},
    {"emulsion download-recipe", "--e-a"},
    {"processing download-recipe", "--e-a"},
    {"emulsion decide-carrier", "-oe-a"},
    {"processing decide-carrier", "-oe-a"},
    {"processing send-message", "--e-a"},
    {"processing display-text", "-oema"},
    {"alarms acknowledge", "-oema"},
    {"alarms shelve", "-oema"},
    {"alarms unshelve", "-oema"},
    {"recorder sign-note", "-oema"},
    {"remote-execution start", "---ma"},
    {"remote-execution stop", "---ma"},
    {"remote-execution signal", "---ma"},
    {"sites add", "---ma"},
    {"sites remove", "---ma"},
    {"scheduling record-request", "-oema"},
    {"sites address", "---ma"},
    {"sites set-timer", "---ma"},
    {"operators log-out", "voema"},
    {"operators change-password", "voema"},
    {"operators approve", "voema"},
    {"operators add-user", "----a"},
    {"operators set-roles", "----a"},
    {"operators set-password", "----a"},
    {"operators disable-user", "----a"},
    {"operators enable-user", "----a"},
    {"operators remove-user", "----a"},
};

}  // namespace

class TstOperators : public QObject {
  Q_OBJECT
 private slots:
  void everyRole_mayWhatItsRowSays_andNothingElse() {
    for (const services::catalog::Command& command : services::catalog::all_commands()) {
      const std::string name = std::string(command.service) + " " + std::string(command.message);
      QVERIFY2(kMatrix.contains(name), name.c_str());
    }
    for (const auto& [name, roles] : kMatrix) {
      const std::size_t space = name.find(' ');
      for (int i = 0; i < 5; ++i) {
        const auto allowed =
            check_roles(Roles::from_bits(1 << i), name.substr(0, space), name.substr(space + 1));
        QVERIFY2(allowed.has_value() == (roles[std::size_t(i)] != '-'), name.c_str());
      }
    }
    QVERIFY(!check_roles(Role::kAdmin, "scheduling", "internal").has_value());
    QVERIFY(!check_roles(Role::kAdmin, "alarms", "news").has_value());
  }

  void commandsOfLevelFour_areRefusedBelowIt() {
    for (const int level : {3, 4}) {
      Desk desk;
      desk.level = level;
      for (const auto& [service, command] :
           {std::pair("recorder", "sign-note"), std::pair("charts", "save-chart")}) {
        const std::string error = desk.say({}, service, named(command)).text("error");
        QCOMPARE(error.ends_with("is no command of people"), level == 3);
      }
    }
  }

  /// While the plant has members of the first release, all write what those write.
  void auditedRefusals_keepTheirReleasedWordingBelowLevelFour() {
    for (const int level : {1, 3, 4}) {
      Desk desk;
      desk.level = level;
      const auto expect = [&](const Message& reply, const char* legacy, const char* current) {
        const std::string text = level < 4 ? legacy : current;
        QCOMPARE(reply.text("error").c_str(), text.c_str());
        QVERIFY(lines_of(desk.state.trail()).back().contains(text));
      };
      expect(desk.add({}, "otto", 2, "operator"),
             "the first user closes the plant to everybody else: make it an admin",
             "the first user must be an admin, because adding a user makes login mandatory");
      const Person anna = desk.administrator();
      expect(desk.add({}, "otto", 2, "operator"),
             "this plant has users: say who you are with cohort login USER",
             "login required; run cohort login USER");
      expect(desk.add(anna, "anna", 2, "admin"), "there is a user 'anna' already",
             "user 'anna' already exists");
      expect(desk.add(anna, "a {}", 2, "admin"),
             "'a {}' is no user's name: 1 to 64 letters, digits, '.', '-', '_' or '@'",
             "invalid user name 'a {}': use 1 to 64 letters, digits, '.', '-', '_' or '@'");
      QVERIFY(desk.add(anna, "otto", 2, "operator").flag("ok"));
      expect(desk.say(anna, kGroup, named("remove-user", "anna")),
             "'anna' is the last administrator: nobody could care for the users any more",
             "'anna' is the last administrator; give another user the admin role first");
      expect(desk.say(anna, kGroup, named("dance")), "'dance' of operators is no command of people",
             "'dance' of operators is not a user command");
      expect(desk.say(anna, kGroup, named("approve").set("number", 77)),
             "no command waits for an approval as number 77",
             "no approval request with number 77 is pending");
      expect(desk.say(desk.person(55), kGroup, named("log-out")),
             "you are not logged in any more: cohort login USER",
             "you are no longer logged in; run cohort login USER");
      expect(desk.log_in("anna", 1, 101), "a session has a key of its own",
             "the session key is invalid or already in use");
      desk.now.ns += 481 * kMinute;
      expect(desk.say(anna, kGroup, named("log-out")), "your session is over: cohort login USER",
             "your session has expired; run cohort login USER");
    }
  }

  void recordOfAClockThatIsSetBack_hasTheTrueTime_fromLevelTwoOn() {
    for (const int level : {1, 2}) {
      Desk desk;
      desk.level = level;
      const std::int64_t right = desk.now.ns;
      desk.now.ns = right + 120 * kMinute;
      desk.add(Person(), "anna", 1, "admin");
      desk.now.ns = right;
      desk.log_in("anna", 1, 2);
      const std::int64_t noted = desk.state.trail().records().back().fields.integer("at_ns");
      QCOMPARE(noted, level == 1 ? right + 120 * kMinute : right);
    }
  }

  /// Also for as many log-ins as are remembered. While the plant has members of the first release,
  /// time goes on as those have it.
  void clockThatWasAhead_locksNobodyOut_andKeepsNoSessionOpen() {
    for (const int level : {1, 2}) {
      Desk desk;
      desk.level = level;
      desk.now.ns += 1'000'000 * kMinute;
      const Person anna = desk.administrator();
      desk.add(anna, "otto", 2, "operator");
      for (std::size_t i = 0; i < services::operators::limits::kSerialsKept; ++i)
        desk.log_in("otto", 2, 110);
      for (std::uint32_t i = 0; i < services::operators::limits::kFailuresToLock; ++i)
        desk.log_in("otto", 3, 110);
      desk.now.ns -= 1'000'000 * kMinute - kMinute;
      QVERIFY(is_refused(desk.log_in("otto", 2, 111), "locked"));
      desk.now.ns += services::operators::limits::kLockTime.count();
      QCOMPARE(desk.log_in("otto", 2, 112).flag("ok"), level == 2);
      desk.now.ns += 480 * kMinute;
      const Message late = desk.say(desk.person(110), "scheduling", named("release"));
      QCOMPARE(is_refused(late, "session is over") || is_refused(late, "not logged in"),
               level == 2);
    }
  }

  void everyCommandOfScheduling_hasARow() {
    const auto unknown = services::scheduling::command_of(named("?"));
    const std::string text = unknown.error().text;
    std::istringstream names(text.substr(text.find("allowed: ") + 9));
    std::size_t count = 0;
    for (std::string name; std::getline(names >> std::ws, name, ',');) {
      QVERIFY2(permission_for("scheduling", name) != nullptr, name.c_str());
      ++count;
    }
    std::set<std::string_view> messages;
    for (const services::catalog::Command& command : services::catalog::all_commands()) {
      if (command.service == "scheduling") messages.insert(command.message);
    }
    messages.erase(services::scheduling::kRecordRequestCommand);
    QCOMPARE(count, messages.size());
  }

  void processRuleCommands_areUnknownBelowLevel4() {
    for (const char* command : {"start", "skip-step", "dedicate", "qualify", "complete-pm"}) {
      Desk desk;
      desk.level = 3;
      QVERIFY(is_refused(desk.say({}, "scheduling", named(command)), "is no command of people"));
      const auto decoded = services::scheduling::command_of(named(command), 3);
      QVERIFY(!decoded && decoded.error().text.ends_with("change-route, approve-recipe"));
      desk.level = 4;
      QVERIFY(desk.say({}, "scheduling", named(command)).has("number"));
    }
  }

  void plant_isOpen_untilItHasAUser() {
    Desk desk;
    const Message release = named("release");
    QVERIFY(desk.say({}, "scheduling", release).flag("ok"));
    QVERIFY(is_refused(desk.say({}, "scheduling", named("internal")), "no command of people"));
    QVERIFY(is_refused(desk.add({}, "otto", 2, "operator"), "make it an admin"));
    const Person anna = desk.administrator();
    QVERIFY(is_refused(desk.say({}, "scheduling", release), "cohort login"));
    const Message passed = desk.say(anna, "scheduling", release);
    QCOMPARE(passed.text("who"), std::string("anna"));
    QVERIFY(passed.integer("number") > 0);
    QVERIFY(is_refused(desk.say(desk.person(55), "scheduling", release), "not logged in"));
    desk.now.ns += 480 * kMinute;
    QVERIFY(is_refused(desk.say(anna, "scheduling", release), "session is over"));
  }

  void wholeText_isOnRecordByItsDigest() {
    Desk desk;
    const Person anna = desk.administrator();
    Message change = named("download-recipe");
    change.set("station", "TRK1").set("text", "recipe coat\nfamily track\n");
    QVERIFY(desk.say(anna, "emulsion", change).flag("ok"));
    const std::string what = desk.state.trail().records().back().fields.text("what");
    QVERIFY2(what.starts_with("station TRK1, text of 25 bytes with SHA-256 "), what.c_str());
  }

  /// Also in a plant whose members are of the first release: they read the same field.
  void reasonOfACommandWithoutOne_isOnRecord_andOneOfItsOwnStays() {
    for (const int level : {1, 2}) {
      Desk desk;
      desk.level = level;
      const Person anna = desk.administrator().because("a new disk");
      const auto recorded = [&desk] { return desk.state.trail().records().back().fields; };
      QVERIFY(desk.say(anna, "remote-execution", named("stop")).flag("ok"));
      QCOMPARE(recorded().text("reason"), std::string("a new disk"));
      QCOMPARE(recorded().text("what"), std::string());
      Message hold = named("hold");
      QVERIFY(desk.say(anna, "scheduling", hold.set("reason", "scratched")).flag("ok"));
      QCOMPARE(recorded().text("reason"), std::string("scratched"));
    }
  }

  void wrongRole_isRefused_andOnRecord() {
    Desk desk;
    const Person anna = desk.administrator();
    QVERIFY(desk.add(anna, "vera", 2, "viewer").flag("ok"));
    QVERIFY(desk.log_in("vera", 2, 102).flag("ok"));
    QVERIFY(is_refused(desk.say(desk.person(102), "scheduling", named("release")),
                       "needs the role operator"));
    const Message last = desk.state.trail().records().back().fields;
    QCOMPARE(last.text("event"), std::string("refused"));
    QCOMPARE(last.text("who"), std::string("vera"));
    QCOMPARE(last.text("command"), std::string("release"));
  }

  void wrongPasswords_lockTheUser_forAWhile() {
    Desk desk;
    const Person anna = desk.administrator();
    desk.add(anna, "otto", 2, "operator");
    for (std::uint32_t i = 1; i < services::operators::limits::kFailuresToLock; ++i) {
      QVERIFY(is_refused(desk.log_in("otto", 3, 110), "password is wrong"));
    }
    QVERIFY(is_refused(desk.log_in("otto", 3, 110), "locked"));
    QVERIFY(is_refused(desk.log_in("otto", 2, 110), "try again in 15 min"));
    desk.now.ns += services::operators::limits::kLockTime.count();
    QVERIFY(desk.log_in("otto", 2, 110).flag("ok"));
    for (std::uint32_t i = 0; i < services::operators::limits::kFailuresToLock; ++i)
      desk.log_in("otto", 3, 111);
    QVERIFY(desk.say(anna, kGroup, named("enable-user", "otto")).flag("ok"));
    QVERIFY(desk.log_in("otto", 2, 112).flag("ok"));
  }

  void copiedCommand_isRefused_andARepeatedRequestIsTheSame() {
    Desk desk;
    const Person anna = desk.administrator();
    const Message envelope = anna.close("scheduling", named("release"));
    const Message first = desk.ask(envelope, "a");
    QVERIFY(first.flag("ok"));
    QVERIFY(desk.ask(envelope, "a") == first);  // its coordinator died
    QVERIFY(is_refused(desk.ask(envelope, "b"), "seen before"));
    Message changed = envelope;
    Message body;
    body.set("service", "scheduling").set("change", named("scrap")).set("serial", 1);
    QVERIFY(is_refused(desk.ask(changed.set("body", body.encode())), "seal"));
  }

  void endedSessions_countNoLonger() {
    Desk desk;
    const Person anna = desk.administrator();
    desk.add(anna, "otto", 2, "operator");
    const auto may = [&](std::uint8_t session) {
      return desk.say(desk.person(session), "scheduling", named("hold")).flag("ok");
    };
    QVERIFY(desk.log_in("otto", 2, 110).flag("ok"));
    QVERIFY(may(110));
    QVERIFY(desk.say(desk.person(110), kGroup, named("log-out")).flag("ok"));
    QVERIFY(!may(110));
    QVERIFY(desk.log_in("otto", 2, 111).flag("ok"));
    QVERIFY(desk.say(anna, kGroup, named("disable-user", "otto")).flag("ok"));
    QVERIFY(!may(111));
    QVERIFY(is_refused(desk.log_in("otto", 2, 112), "disabled"));
    QVERIFY(desk.say(anna, kGroup, named("enable-user", "otto")).flag("ok"));
    QVERIFY(desk.log_in("otto", 2, 113).flag("ok"));
    Message password = named("change-password");
    password.set("salt", Bytes(kSaltBytes, 2)).set("key", seal_of(4).key());
    QVERIFY(desk.log_in("otto", 2, 114).flag("ok"));
    QVERIFY(desk.say(desk.person(114), kGroup, password).flag("ok"));
    QVERIFY(!may(113));
    QVERIFY(may(114));
    QVERIFY(!desk.log_in("otto", 2, 115).flag("ok"));
    QVERIFY(desk.log_in("otto", 4, 116).flag("ok"));
  }

  void lastAdministrator_stays() {
    Desk desk;
    const Person anna = desk.administrator();
    desk.add(anna, "otto", 2, "operator");
    Message roles = named("set-roles", "anna");
    QVERIFY(is_refused(desk.say(anna, kGroup, roles.set("roles", "viewer")), "last administrator"));
    QVERIFY(is_refused(desk.say(anna, kGroup, named("disable-user", "anna")), "last admin"));
    QVERIFY(is_refused(desk.say(anna, kGroup, named("remove-user", "anna")), "last admin"));
    QVERIFY(desk.say(anna, kGroup, named("remove-user", "otto")).flag("ok"));
    QVERIFY(desk.say(anna, kGroup, named("remove-user", "anna")).flag("ok"));
    QVERIFY(desk.state.people().empty());
    QVERIFY(desk.say({}, "scheduling", named("release")).flag("ok"));
  }

  void dangerousCommand_needsASecondPerson_whoMayDoItToo() {
    Desk desk;
    const Person anna = desk.administrator();
    desk.add(anna, "otto", 2, "operator");
    desk.add(anna, "vera", 3, "viewer");
    desk.add(anna, "olga", 4, "operator");
    desk.log_in("otto", 2, 102);
    desk.log_in("vera", 3, 103);
    desk.log_in("olga", 4, 104);
    desk.second_person = true;
    const Person otto = desk.person(102);
    Message resolve = named("resolve");
    resolve.set("lot", "A-1").set("done", true);
    QVERIFY(is_refused(desk.say(otto, "scheduling", resolve), "approval required"));
    Message approve = named("approve");
    approve.set("number", desk.state.trail().last());
    QVERIFY(is_refused(desk.say(otto, kGroup, approve), "cannot be the second"));
    QVERIFY(is_refused(desk.say(desk.person(103), kGroup, approve), "needs the role"));
    QVERIFY(desk.say(desk.person(104), kGroup, approve).flag("ok"));
    Message other = resolve;
    QVERIFY(is_refused(desk.say(otto, "scheduling", other.set("lot", "A-2")), "approval required"));
    QVERIFY(desk.say(otto, "scheduling", resolve).flag("ok"));
    QVERIFY(is_refused(desk.say(otto, "scheduling", resolve), "approval required"));
    QVERIFY(desk.say(otto, "scheduling", named("hold")).flag("ok"));
  }

  void approvalRequests_fromBeforeAndAfterAnUpgrade_areListedAndTransferred() {
    Desk desk;
    const Person anna = desk.administrator();
    desk.add(anna, "bert", 2, "admin");
    desk.log_in("bert", 2, 102);
    desk.second_person = true;
    desk.preview = {{"first line", "second line"}, Bytes(Seal::kKeyBytes, 1)};
    Message resolve = named("resolve");
    resolve.set("lot", "A-1").set("reason", "checked");
    desk.level = 4;
    desk.say(anna, "scheduling", resolve);
    // The state ends with the request's expiry time, as in release 0.3.
    const WallTime until{desk.now.ns + 15 * kMinute};
    wire::Encoder end;
    end.zigzag(until.ns);
    const Bytes tail = end.take();
    const Bytes old_state = desk.state.encode();
    QVERIFY(std::equal(tail.rbegin(), tail.rend(), old_state.rbegin()));
    ApprovalRow old_row{desk.state.trail().last(),
                        "anna",
                        "scheduling",
                        "resolve",
                        "lot A-1",
                        "checked",
                        {},
                        {},
                        until};
    ApprovalRow new_row = old_row;
    ++new_row.number;
    new_row.preview = desk.preview.lines;
    desk.level = 5;
    desk.say(anna, "scheduling", resolve);
    OperatorsState joiner;
    QVERIFY(joiner.decode(desk.state.encode()).has_value());
    QCOMPARE(joiner.encode(), desk.state.encode());
    QVERIFY(approvals_of(joiner) == std::vector({old_row, new_row}));
    QVERIFY(approvals_of(joiner, until).empty());

    // An approval from before the upgrade has no preview that could become outdated.
    desk.say(desk.person(102), kGroup, named("approve").set("number", old_row.number));
    QCOMPARE(approvals_of(desk.state).front().approved_by, std::string("bert"));
    QVERIFY(desk.say(anna, "scheduling", resolve).flag("ok"));
    QVERIFY(approvals_of(desk.state) == std::vector({new_row}));
  }

  void longPreview_saysWhatIsMissing_andFitsIntoTheState() {
    namespace limits = services::operators::limits;
    const std::vector<std::string> brief(limits::kMaxPreviewLines - 1, "x");
    QVERIFY(limit_preview(brief) == brief);
    for (const auto& [count, bytes, note] :
         {std::tuple{600U, 10U, "omitted: 101, shortened: 0"},
          std::tuple{20U, 9'000U, "omitted: 4, shortened: 16"}}) {
      Desk desk;
      const Person anna = desk.administrator();
      desk.second_person = true;
      desk.level = 5;
      desk.preview.lines = limit_preview(std::vector(count, std::string(bytes, 'x')));
      QVERIFY2(desk.preview.lines.back().contains(note), desk.preview.lines.back().c_str());
      desk.say(anna, "scheduling", named("change-plant"));
      OperatorsState joiner;
      QVERIFY(joiner.decode(desk.state.encode()).has_value());
      QVERIFY(approvals_of(joiner).at(0).preview == desk.preview.lines);
    }
  }

  void everyCommand_hasAnOutcome_alsoWhereNobodyKnowsIt() {
    Desk desk;
    const auto ask = [&desk] {
      return desk.say({}, "scheduling", named("release")).integer("number");
    };
    const std::int64_t done = ask();
    Message outcome;
    outcome.set("change", "outcome").set("number", done).set("outcome", "done");
    desk.state.apply(outcome);
    desk.state.apply(outcome);
    const std::int64_t lost = ask();
    desk.state.begin(ProcessId{8}, seal_of(98).key());
    const auto& records = desk.state.trail().records();
    QCOMPARE(records.size(), std::size_t{4});
    QCOMPARE(records[1].fields.integer("of"), done);
    QCOMPARE(records[3].fields.integer("of"), lost);
    QCOMPARE(records[3].fields.text("event"), std::string("unknown"));
  }

  void commands_atTheLimit_areUnderWay_andOneMoreIsRefused() {
    Desk desk;
    for (std::size_t i = 0; i < services::operators::limits::kCommandsOpen; ++i) {
      QVERIFY(desk.say({}, "scheduling", named("release")).flag("ok"));
    }
    QVERIFY(is_refused(desk.say({}, "scheduling", named("release")), "under way"));
    desk.state.begin(ProcessId{8}, seal_of(98).key());
    for (std::size_t i = 0; i < services::operators::limits::kCommandsOpen; ++i) {
      QVERIFY(desk.say({}, "scheduling", named("release")).flag("ok"));
    }
    OperatorsState copy;
    QVERIFY(copy.decode(desk.state.encode()).has_value());
  }

  void trail_thatWasTamperedWith_namesTheRecord() {
    Desk desk;
    const Person anna = desk.administrator();
    for (int i = 0; i < 4; ++i) desk.say(anna, "scheduling", named("release"));
    const std::vector<std::string> sound = lines_of(desk.state.trail());
    QCOMPARE(verdict_on(sound), std::string("sound"));
    QCOMPARE(verdict_on({sound.begin() + 2, sound.end()}), std::string("sound"));
    auto changed = sound;
    changed[3].replace(changed[3].find("anna"), 4, "otto");
    QVERIFY(verdict_on(changed).starts_with("record 4 "));
    auto missing = sound;
    missing.erase(missing.begin() + 2);
    QVERIFY(verdict_on(missing).starts_with("record 4 follows record 2"));
    auto first = sound;
    first[0].replace(first[0].find("add-user"), 8, "nothing!");
    QVERIFY(verdict_on(first).starts_with("record 1 "));
    QVERIFY(verdict_on({"", sound[0]}).starts_with("record 1 is malformed"));
  }

  void trail_atTheLimit_keepsTheNewest_andLongTextsAreCut() {
    Trail trail;
    Event event;
    event.event = "asked";
    event.what = std::string(services::operators::limits::kTextBytes - 1, 'x') + "ä";
    for (std::size_t i = 0; i < services::operators::limits::kRecordsKept; ++i)
      trail.append(event, {});
    QCOMPARE(trail.records().front().fields.integer("number"), 1);
    trail.append(event, {});
    QCOMPARE(trail.records().front().fields.integer("number"), 2);
    QCOMPARE(trail.records().size(), services::operators::limits::kRecordsKept);
    QCOMPARE(trail.records().front().fields.text("what").size(),
             services::operators::limits::kTextBytes - 1);
  }

  void state_asBytes_isTheSame() {
    Desk desk;
    const Person anna = desk.administrator();
    desk.say(anna, "scheduling", named("release"));
    desk.second_person = true;
    desk.say(anna, "scheduling", named("resolve"));
    OperatorsState copy;
    QVERIFY(copy.decode(desk.state.encode()).has_value());
    QVERIFY(copy.encode() == desk.state.encode());
    QVERIFY(copy.people() == desk.state.people());
    QVERIFY(!copy.decode(ByteView(desk.state.encode()).first(200)).has_value());
  }

  void gate_closed_letsInWhatIsSealed_once() {
    Gate gate;
    int applied = 0;
    const auto apply = [&applied](const Message& change) {
      Message answer;
      return answer.set("ok", true).set("times", ++applied).set("command", change.text("command"));
    };
    QVERIFY(gate.pass(named("hold"), apply).flag("ok"));
    const Seal services = Seal::hashed(Bytes{1, 2, 3});
    gate.guard(services.key());
    QVERIFY(is_refused(gate.pass(named("hold"), apply), "operators"));
    const auto command = [](const Seal& seal, std::uint64_t number) {
      return seal.close(passed_on(named("hold"), ProcessId{7}, number));
    };
    QVERIFY(is_refused(gate.pass(command(seal_of(1), 5), apply), "members.secret"));
    const Message first = gate.pass(command(services, 5), apply);
    QCOMPARE(first.text("command"), std::string("hold"));
    Gate copy;
    QVERIFY(copy.decode(gate.encode()).has_value());
    QVERIFY(copy.pass(command(services, 5), apply) == first);
    QCOMPARE(applied, 2);
    for (std::uint64_t i = 0; i < services::operators::limits::kAnswersKept; ++i)
      gate.pass(command(services, 6 + i), apply);
    const Message late = gate.pass(command(services, 5), apply);
    QVERIFY(late.flag("unknown"));
    QCOMPARE(applied, static_cast<int>(2 + services::operators::limits::kAnswersKept));
  }

  void password_makesTheSameSeal_withTheSameSaltOnly() {
    const Bytes salt(kSaltBytes, 1);
    const auto seal = password_seal("correct horse", salt);
    QVERIFY(seal.has_value());
    QVERIFY(seal->key() == password_seal("correct horse", salt)->key());
    QVERIFY(seal->key() != password_seal("correct horsf", salt)->key());
    QVERIFY(seal->key() != password_seal("correct horse", Bytes(kSaltBytes, 2))->key());
    QVERIFY(!password_seal(std::string(kPasswordBytesMost + 1, 'x'), salt).has_value());
    QVERIFY(!password_seal("x", Bytes(3)).has_value());
  }
};

QTEST_GUILESS_MAIN(TstOperators)
#include "tst_operators.moc"
