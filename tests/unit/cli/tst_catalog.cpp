// Goal: every production command is on every interface, with all of its fields; released numbers
// stay; and a refusal has the same cause whether it is sent or derived from a released text.
#include "services/catalog/command.h"

#include <QtTest>
#include <map>
#include <set>

#include "platform/base/time_text.h"
#include "program/paths.h"
#include "services/catalog/released_texts.h"
#include "services/catalog/tables.h"
#include "services/clients/alarms/api.h"
#include "services/clients/commands/book_command.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/types/limits.h"
#include "services/programs/cli/invocation.h"
#include "services/running/gateways/mes/api_document.h"
#include "stations/model/limits.h"
#include "unit/services/random_commands.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::catalog;
namespace dispatch = services::dispatch;

namespace {

struct Omission {
  bool from_console;
  bool from_http;
  const char* reason;
};

constexpr const char* kAdministration = "administration of hosts, users or stored history";
constexpr const char* kFileTransfer = "transfers a file";

/// The messages that an interface cannot send. A name without a message stands for a service.
const std::map<std::string, Omission> kOmissions = {
    {"scheduling change-plant", {true, true, kFileTransfer}},
    {"scheduling import", {true, true, kFileTransfer}},
    {"scheduling resume-plant", {false, true, kAdministration}},
    {"scheduling close-period", {false, true, kAdministration}},
    {"scheduling confirm-clock", {true, true, kAdministration}},
    {"scheduling approve-recipe", {true, true, kFileTransfer}},
    {"processing download-recipe", {true, true, kFileTransfer}},
    {"processing send-message", {true, true, "a diagnostic for engineers, in raw SML"}},
    {"sensors import", {true, true, kFileTransfer}},
    {"sensors withdraw", {true, true, kAdministration}},
    {"sensors correct", {true, true, kAdministration}},
    {"sensors add-sensor", {true, true, kAdministration}},
    {"sensors derive-sensor", {true, true, kAdministration}},
    {"sensors rename-sensor", {true, true, kAdministration}},
    {"sensors rescale-sensor", {true, true, kAdministration}},
    {"sensors retire-sensor", {true, true, kAdministration}},
    {"sensors restore-sensor", {true, true, kAdministration}},
    {"sites", {true, true, kAdministration}},
    {"remote-execution", {false, true, kAdministration}},
    {"operators", {true, true, kAdministration}},
    {"operators approve", {false, true, "a program is not a second person"}},
    {"recorder sign-note", {false, true, "a person signs the handover"}},
};

/// Messages that clients send on their own, not at a user's request.
const std::set<std::string> kImplicit = {"scheduling start", "scheduling record-request"};

std::string message_name(const Command& command) {
  return std::string(command.service) + " " + std::string(command.message);
}

std::string sample_value(const Field& field) {
  if (field.type == FieldType::kFlag) return std::string(kTrue);
  if (field.type == FieldType::kChoice) return std::string(field.choices.back());
  if (field.type == FieldType::kSlots) return "3,7";
  if (field.name == "sml") return "S1F1.";
  if (field.type == FieldType::kList) return "3=A\n7=B";
  const bool is_text = field.type == FieldType::kName || field.type == FieldType::kNewName ||
                       field.type == FieldType::kText;
  return is_text ? "some-" + std::string(field.name) : "7";
}

QByteArray read_source(const char* path) {
  QFile file(tests::source_path(path));
  return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// Formats JSON with one line per path and per component.
std::string format_document(const nlohmann::json& value, int levels, const std::string& indent) {
  if (levels == 0 || !value.is_object()) return value.dump();
  std::string text;
  for (const auto& [key, member] : value.items()) {
    const int inner = key == "components" ? levels : levels - 1;
    text += (text.empty() ? "{\n" : ",\n") + indent + "  \"" + key + "\": ";
    text += format_document(member, inner, indent + "  ");
  }
  return text + "\n" + indent + "}";
}

}  // namespace

class TstCatalog : public QObject {
  Q_OBJECT

 private slots:
  void everyCommand_isOnEveryInterface_orOmittedForAReason() {
    std::map<std::string, std::array<bool, 3>> offered;
    for (const Command& command : all_commands()) {
      auto& [command_line, console, http] = offered[message_name(command)];
      command_line |= command.command_line != Form::kNone;
      console |= command.console != Form::kNone;
      http |= !command.route.empty();
    }
    for (const auto& [name, interfaces] : offered) {
      if (kImplicit.contains(name)) continue;
      auto omission = kOmissions.find(name);
      if (omission == kOmissions.end()) omission = kOmissions.find(name.substr(0, name.find(' ')));
      const Omission expected = omission == kOmissions.end() ? Omission{} : omission->second;
      const std::array<bool, 3> wanted{true, !expected.from_console, !expected.from_http};
      QVERIFY2(interfaces == wanted, name.c_str());
    }
  }

  void descriptions_areConsistent() {
    for (const Command& command : all_commands()) {
      const std::string name(command.name);
      const Command& first = *find_message(command.service, command.message);
      QVERIFY2(find_command(command.name) == &command, name.c_str());
      QVERIFY2(!command.roles.empty() && command.roles == first.roles, name.c_str());
      QVERIFY2(command.feature.level == first.feature.level, name.c_str());
      QVERIFY2(command.route.empty() == command.operation.empty(), name.c_str());
      if (command.command_line == Form::kDerived) {
        QVERIFY2(!command.summary.empty() && !command.done.empty(), name.c_str());
      }
      if (command.console == Form::kDerived) {
        QVERIFY2(!command.title.empty() && !command.effect.empty(), name.c_str());
      }
      if (command.console != Form::kNone)
        QVERIFY2(find_action(command.action) == &command, name.c_str());
    }
  }

  void releasedActionNumbers_areUnchanged() {
    const std::vector<std::string_view> messages = {
        "start",         "stop",          "signal",   "release",  "hold",        "release-hold",
        "cancel",        "acknowledge",   "shelve",   "unshelve", "set-station", "set-station",
        "vehicle-level", "vehicle-level", "expedite", "rework",   "resolve",     "split",
        "merge",         "scrap",         "stop",     "start",    "start",       "start",
        "sign-note",     "skip-step",     "dedicate", "qualify",  "complete-pm"};
    for (int action = 0; const std::string_view message : messages) {
      QCOMPARE(find_action(action++)->message, message);
    }
  }

  void limitsAndChoices_areThoseOfTheServices() {
    QCOMPARE(kMaxStep, std::int64_t{stations::limits::kStepsPerRoute});
    QCOMPARE(kMaxPass, std::int64_t{dispatch::limits::kPassesPerLot});
    QCOMPARE(kMaxWafers, std::int64_t{dispatch::limits::kWafersPerLot});
    QCOMPARE(kMaxLotsPerStart, std::int64_t{dispatch::limits::kLotsPerRelease});
    QCOMPARE(std::chrono::minutes(kMaxShelveMinutes), services::alarms::kMaxShelveTime);
    const auto has_choices = [](const char* command, const char* field, auto words) {
      return std::ranges::is_permutation(find_command(command)->field(field)->choices, words);
    };
    QVERIFY(has_choices("lots start", "priority", words(dispatch::Priority{})));
    QVERIFY(has_choices("lots dispatch-rule", "policy", words(dispatch::Policy{})));
    QVERIFY(has_choices("recipes set", "state", words(dispatch::RecipeState{})));
    QVERIFY(has_choices("transport level", "level", words(dispatch::VehicleLevel{})));
  }

  // A field whose name differs from the one in the command's struct would be dropped silently.
  void everyField_reachesTheBookCommand() {
    // These only select an alternative, or go into the audit trail alone.
    // Dates and times are converted, and have their own tests.
    // Scheduling turns "op" into a step.
    const std::set<std::string_view> not_in_book = {"due", "not_done", "clear", "reason", "op"};
    for (const Command& command : all_commands()) {
      if (command.service != "scheduling" || command.name == "recipes approve") continue;
      Arguments arguments;
      for (const Field& field : command.fields)
        arguments[std::string(field.name)] = sample_value(field);
      const auto is_time = [](const Field& field) {
        return field.type == FieldType::kEventTime || field.type == FieldType::kDate;
      };
      std::erase_if(arguments,
                    [&](const auto& entry) { return is_time(*command.field(entry.first)); });
      if (arguments.empty()) continue;
      const auto book_command = services::commands::to_book_command(command, arguments);
      QVERIFY2(book_command.has_value(), std::string(command.name).c_str());
      const wire::Message message = services::scheduling::message_of(*book_command);
      for (const Field& field : command.fields) {
        if (is_time(field)) continue;
        const std::string where = std::string(command.name) + " " + std::string(field.name);
        QVERIFY2(message.has(field.name) || not_in_book.contains(field.name), where.c_str());
      }
    }
  }

  void formattedCommandLine_isAcceptedByTheParser() {
    for (const Command& command : all_commands()) {
      if (command.command_line != Form::kDerived) continue;
      Arguments arguments;
      bool has_choice = false;
      for (const Field& field : command.fields) {
        if (field.presence == Presence::kOneOf && std::exchange(has_choice, true)) continue;
        if (!field.replaces.empty()) continue;
        arguments[std::string(field.name)] =
            field.type == FieldType::kDuration ? "1800000" : sample_value(field);
      }
      QVERIFY(check_arguments(command, arguments).has_value());
      const std::string line = format_command_line(command, arguments);
      std::vector<std::string> words = {"--config", "plant.toml"};
      for (const QString& word : QString::fromStdString(line).split(u' ').mid(1)) {
        words.push_back(word.toStdString());
      }
      const auto parsed = cli::parse_command_line(words);
      QVERIFY2(std::holds_alternative<cli::Invocation>(parsed), line.c_str());
    }
    QCOMPARE(format_command_line(*find_command("lots hold"), {{"lot", "it's; rm"}}),
             std::string("cohort lots hold 'it'\\''s; rm' --reason TEXT"));
  }

  void list_isRepeatedOnTheCommandLine() {
    const Arguments arguments{{"lot", "A"},
                              {"more_lots", "B\nC"},
                              {"station", "S"},
                              {"materials", "a b=1\nc=2"},
                              {"steps", "4"}};
    QCOMPARE(format_command_line(*find_command("lots track-in"), arguments),
             "cohort lots track-in A B C --station S --step 4 --material 'a b=1' --material c=2");
  }

  void firstPass_isNotTakenForAnOmittedOne() {
    const auto command = services::commands::to_book_command(
        *find_command("lots track-out"), {{"lot", "L"}, {"step", "1"}, {"pass", "0"}});
    const auto sent =
        services::scheduling::command_of(services::scheduling::message_of(command.value()));
    QVERIFY(std::get<dispatch::TrackOut>(sent.value()).pass == 0);
  }

  void eventTime_isConvertedToPlantTime() {
    Calendar calendar = Calendar::with_offset(std::chrono::hours(8));
    const WallTime origin = calendar.parse("2027-01-15 07:00").value().time;
    const WallTime now = calendar.parse("2027-01-15 15:00").value().time;
    const auto time_of = [&](const char* at) -> std::string {
      const auto command = services::commands::to_book_command(
          *find_command("lots track-out"), {{"lot", "L"}, {"step", "1"}, {"at", at}}, calendar,
          now);
      if (!command) return command.error().cause + ": " + command.error().text;
      const auto sent = services::scheduling::message_of(*command);
      return format_plant_time(sent.integer("at_ms", -1));
    };
    QVERIFY(time_of("14:30").starts_with("time-invalid: a late entry needs a plant that runs in"));
    calendar.set_origin(origin);
    QCOMPARE(time_of("14:30"), "0 d 07:30");
    QCOMPARE(time_of("7:00"), "0 d 00:00");
    QCOMPARE(time_of("2027-01-16 07:05"), "1 d 00:05");
    QCOMPARE(time_of("now"), "0 d 08:00");
    for (const char* text : {"2027-01-15", "25:00", "soon"}) {
      QVERIFY2(time_of(text).starts_with("time-invalid: "), text);
    }
  }

  void duration_isHoursOrHasUnits() {
    QVERIFY(parse_duration_ms("-2.5") == -5 * kMsPerHour / 2);
    QVERIFY(parse_duration_ms("30d") == 720 * kMsPerHour);
    QVERIFY(parse_duration_ms("-1 d 2 h") == -26 * kMsPerHour);
    for (const char* text : {"", "-", "--1", "nan", "inf", "1e13", "2 parsecs"}) {
      QVERIFY2(!parse_duration_ms(text), text);
    }
  }

  void everyStep_canBeGivenAsALabel_butNotBoth() {
    for (const Command& command : all_commands()) {
      if (command.service != "scheduling" || command.field("step") == nullptr) continue;
      Arguments arguments{{"op", "1090"}};
      for (const Field& field : command.fields) {
        if (field.presence == Presence::kRequired || field.name == "clear" ||
            field.name == "step") {
          arguments[std::string(field.name)] = sample_value(field);
        }
      }
      const auto is_parsed = [&] {
        std::vector<std::string> words = {"--config", "plant.toml"};
        const auto line = QString::fromStdString(format_command_line(command, arguments));
        for (const QString& word : line.split(u' ').mid(1)) words.push_back(word.toStdString());
        return std::holds_alternative<cli::Invocation>(cli::parse_command_line(words));
      };
      QVERIFY(!check_arguments(command, arguments) && !is_parsed());
      arguments.erase("step");
      QVERIFY(check_arguments(command, arguments).has_value());
      QCOMPARE(is_parsed(), command.command_line == Form::kDerived);
      arguments.erase("op");
      QCOMPARE(check_arguments(command, arguments).has_value(),
               command.field("step")->presence == Presence::kOptional);
    }
  }

  void invalidArguments_areNamed() {
    const auto error_of = [](const char* command, const Arguments& arguments) {
      const auto valid = check_arguments(*find_command(command), arguments);
      return valid ? "valid" : valid.error().text;
    };
    QCOMPARE(error_of("lots scrap", {{"lot", "L"}}), "Reason is required");
    QCOMPARE(error_of("lots scrap", {{"slots", "3,26"}}),
             "Slots: 26 is out of range; allowed: 1 to 25");
    QCOMPARE(error_of("lots scrap", {{"slots", "3,"}}), "Slots: '' is not a whole number");
    QCOMPARE(error_of("lots expedite", {{"lot", "L"}}),
             "at least one of these is required: Priority, Due in, Due date");
    QCOMPARE(error_of("materials add-bottle", {{"ml", "nan"}}),
             "Volume (ml): 'nan' is not a number");
    QCOMPARE(error_of("materials place-bottle", {{"bottle", "B"}, {"station", ""}}),
             "Track: the value is empty");
    QVERIFY(error_of("lots split", {{"lot", "L"}, {"wafers", "1"}, {"slots", "1"}, {"reason", "x"}})
                .starts_with("exactly one"));
  }

  void causeOfAReleasedText_isTheCauseThatTheBookGives() {
    std::set<std::string> causes;
    for (std::uint32_t level = 1; level <= 4; ++level) {
      dispatch::PlantBook plant(test::mini_fab(), dispatch::Policy::kFifo);
      plant.apply(dispatch::UseLevel{level}, 0);
      Rng random(level);
      for (int step = 0; step < 1500; ++step) {
        if (step % 50 == 0) plant.apply(dispatch::ReleaseLots{"Pa", 2, ""}, 0);
        const dispatch::Command command = test::some_command(plant.book(), random);
        const auto refusal = plant.apply(command, step * 1000).refused;
        if (!refusal || !services::scheduling::message_of(command).has("command")) continue;
        causes.insert(refusal->cause);
        QVERIFY2(released_refusal_cause(refusal->text) == refusal->cause, refusal->text.c_str());
      }
    }
    QVERIFY(causes.size() >= 8);
  }

  void usersWords_doNotChangeTheDerivedCause() {
    for (const char* reason : {"log in again", "login required", "x has acknowledged it already",
                               "lot 'L' is unknown", "x is closed and archived"}) {
      const std::string text = std::string("lot L already has a hold for this reason: ") + reason;
      QCOMPARE(released_refusal_cause(text), "hold-exists");
    }
  }

  void everyCause_isDocumented() {
    const QString page = QString::fromUtf8(read_source("docs/reference/causes.md"));
    const QRegularExpression constant(QStringLiteral("= \"([a-z-]+)\";"));
    int count = 0;
    const QString headers = QString::fromUtf8(read_source("services/catalog/causes.h") +
                                              read_source("stations/secs/tool_causes.h"));
    for (const auto& match : constant.globalMatch(headers)) {
      ++count;
      QVERIFY2(page.contains(u'`' + match.captured(1) + u'`'), qPrintable(match.captured(1)));
    }
    QVERIFY(count > 50);
  }

  /// Regenerates the file instead of comparing it if COHORT_REWRITE is set.
  void openApiReference_isUpToDate() {
    const nlohmann::json& document = services::gateways::ApiDocument::get().content();
    const QByteArray expected = QByteArray::fromStdString(format_document(document, 2, "") + "\n");
    if (qEnvironmentVariableIsSet("COHORT_REWRITE")) {
      QFile file(tests::source_path("docs/reference/openapi.json"));
      QVERIFY(file.open(QIODevice::WriteOnly) && file.write(expected) == expected.size());
      return;
    }
    QVERIFY2(read_source("docs/reference/openapi.json") == expected,
             "out of date; run: COHORT_REWRITE=1 build/quick/bin/tst_catalog");
  }
};

QTEST_GUILESS_MAIN(TstCatalog)
#include "tst_catalog.moc"
