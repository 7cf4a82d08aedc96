// Older messages, text encodings, numbers, greetings and clocks, and the alarm for discarded data.
#include <QtTest>
#include <sstream>

#include "stations/adapters/host_options.h"
#include "stations/gem/equipment.h"
#include "stations/gem/message_converter.h"
#include "stations/host/samples.h"
#include "stations/integration/draft_profile.h"
#include "stations/secs/text_encoding.h"
#include "stations/station_words.h"
#include "unit/stations/tool_bench.h"

namespace {

using namespace cohort;
using secs::Message;
using test::ToolBench;

Message form_message(const std::string& sml) {
  return secs::parse_message(sml).value();
}

stations::ToolProfile form_profile(const std::string& text) {
  return stations::parse_profile_file(text, "x1.toml").value().profile;
}

/// Returns the converted text of a terminal message.
std::string shown_text(const std::string& item, const std::string& encoding = {}) {
  const Message sent = form_message("S10F1 <L <B 0> " + item + ">.");
  const Message converted = gem::MessageConverter(encoding).from_tool(sent).front();
  return std::string(converted.item.value().items().at(1).text().value_or("not a text"));
}

/// A HostLink, and a tool that rejects with S9F5 every request for which it has no reply.
struct FormsLink {
  explicit FormsLink(const std::string& profile, std::map<std::string, std::string> given)
      : replies(std::move(given)) {
    hsms::LinkOptions options;
    options.session.is_equipment = true;
    options.session.is_active = false;
    const auto on_request = [this](const hsms::Request& request, const Message& message) {
      requests += secs::name_of(message) + " ";
      last_request = message;
      const auto reply = replies.find(secs::name_of(message));
      if (reply == replies.end()) return tool->refuse(request, 5);
      tool->answer(request, form_message(reply->second));
    };
    tool = hsms::Link::open(io, options, {nullptr, on_request}).value();
    gem::HostHandlers handlers;
    handlers.on_ready = [this](bool, const Error& why) { failure = why.text; };
    handlers.on_told = [this](const Message& message) { received.push_back(message); };
    handlers.on_news = [this](const Message& message, const gem::Acknowledge& acknowledge) {
      received.push_back(message);
      acknowledge();
    };
    host =
        gem::HostLink::open(io, {}, handlers, false, host_options(form_profile(profile))).value();
    io->run_for(millis(500));
  }

  template <typename Link>
  Result<Message> ask(Link& link, const std::string& sml) {
    Result<Message> result = make_error(Errc::kTimedOut, "no reply");
    link.ask(form_message(sml), [&result](Result<Message> reply) { result = std::move(reply); });
    io->run_for(seconds(50));
    return result;
  }

  std::shared_ptr<test::VirtualIo> io = std::make_shared<test::VirtualIo>();
  std::map<std::string, std::string> replies;
  std::string requests;
  Message last_request;
  std::string failure;
  std::vector<Message> received;
  std::unique_ptr<hsms::Link> tool;
  std::unique_ptr<gem::HostLink> host;
};

constexpr const char* kFormsS1F14 = "S1F14 <L <B 0> <L>>.";
constexpr const char* kFormsProfile = R"(
job.method = "remote-command"
reports = [{ id = 5, variables = [2, 3], predefined = true }]
events = [{ id = 1, report = 5, means = "job-complete", job = 2 },
          { id = 9, report = 5, means = "measured", job = 2, value = 3 }]
readings = [{ variable = 4, sensor = "p" }]
)";

}  // namespace

class TstMessageForms : public QObject {
  Q_OBJECT

 private slots:
  void eventInAnyForm_endsTheJob_data() {
    QTest::addColumn<QByteArray>("sml");
    const auto row = [](const char* name, const char* sml) {
      QTest::newRow(name) << QByteArray(sml);
    };
    row("S6F9", "S6F9 W <L <B 0> <U1 0> <U1 1> <L <L <U1 5> <L <A 'L1'> <L>>>>>.");
    row("S6F9 without W", "S6F9 <L <B 0> <U1 0> <U1 1> <L <L <A '5'> <L <J 'L1'> <L>>>>>.");
    row("S6F3", "S6F3 W <L <U1 0> <U1 1> <L <L <U1 8> <L <L <U2 2> <C2 0x00 0x02 'L1'>>>>>>.");
    row("S6F3 with names",
        "S6F3 W <L <U1 0> <U1 1> <L <L <U1 5> <L <L <A 'LOT'> <A 'L1'>> <L <A 'THK'> <L>>>>>>.");
  }
  void eventInAnyForm_endsTheJob() {
    QFETCH(QByteArray, sml);
    ToolBench bench(kFormsProfile);
    bench.start();
    QCOMPARE(bench.state(), "running");
    bench.send(form_message(sml.toStdString()));
    QCOMPARE(bench.state(), "completed");
    QCOMPARE(bench.errors, "");
  }

  void toolWithoutEventSetup_raisesNoAlarm() {
    ToolBench bench(kFormsProfile);
    bench.replies.erase("S2F37");
    bench.start();
    QCOMPARE(bench.outcome, "started");
    QCOMPARE(bench.errors, "");
  }

  void olderAlarms_becomeS5F1_withTheListedText() {
    FormsLink link("", {{"S1F13", kFormsS1F14}, {"S5F5", "S5F6 <L <L <B 0> <U4 7> <A 'PUMP'>>>."}});
    QVERIFY(link.ask(*link.host, "S5F5 W <U4>."));
    QVERIFY(link.ask(*link.tool,
                     "S5F71 W <L <U1 0> <L <L <U4 7> <BOOLEAN T> <U4 1> <A ''>> "
                     "<L <U4 8> <BOOLEAN F> <U4 2> <A ''>>>>.") == form_message("S5F72 <L>."));
    QVERIFY(link.ask(*link.tool, "S5F73 W <L <U4 7> <BOOLEAN F> <A ''>>.") ==
            form_message("S5F74 <B 0>."));
    const std::vector expected{form_message("S5F1 <L <B 0x80> <U4 7> <A 'PUMP'>>."),
                               form_message("S5F1 W <L <B 0> <U4 8> <A ''>>."),
                               form_message("S5F1 W <L <B 0> <U4 7> <A 'PUMP'>>.")};
    QVERIFY(link.received == expected);
  }

  void greeting_followsTheProfile_andFallsBackToS1F1() {
    const std::map<std::string, std::string> older{{"S1F1", "S1F2 <L <A 'OLD'> <A '1'>>."},
                                                   {"S1F65", "S1F66 <B 0>."}};
    const FormsLink fallback("", older);
    QCOMPARE(fallback.requests, "S1F13 S1F1 ");
    QVERIFY(fallback.host->is_ready());
    QCOMPARE(fallback.host->identity().model, "OLD");
    const FormsLink offline("link.greeting = 'S1F1'", {{"S1F1", "S1F0."}});
    QCOMPARE(offline.requests, "S1F1 ");
    QVERIFY(offline.host->is_ready());
    QVERIFY(FormsLink("link.greeting = 'S1F65'", {{"S1F65", "S1F66 <B 0>."}}).host->is_ready());
    FormsLink aborted("", {{"S1F13", "S1F0."}});
    QVERIFY(!aborted.host->is_ready());
    QVERIFY(aborted.failure.ends_with("set link.greeting"));
    QVERIFY(aborted.ask(*aborted.tool, "S1F65 W <L <A 'OLD'> <A '1'>>.") ==
            form_message("S1F66 <L <B 0> <L>>."));
    QVERIFY(aborted.host->is_ready());
  }

  void texts_areDecoded() {
    QCOMPARE(shown_text("<A 0x90 0x5E 0x8B 0xF3 0x5C>", "CP932"), "真空\\");
    QCOMPARE(shown_text("<A 0x90 0x5E 0x8B>", "CP932"), "真\\x8B");
    QCOMPARE(shown_text("<A 0x1B '$B' 0x3F 0x3F 0x1B '(B'>", "ISO-2022-JP"), "真");
    QCOMPARE(shown_text("<J 0xC3 0xBD 0xC4>"), "ﾃｽﾄ");
    QCOMPARE(shown_text("<C2 0x00 0x01 0x00 0x41 0x77 0x1F>"), "A真");
    QCOMPARE(shown_text("<C2 0x00 0x0D 0xAF 0x75>"), "真");
    QCOMPARE(shown_text("<C2 0x80 0x00 0xB0>", "ISO-8859-1"), "°");
    QCOMPARE(shown_text("<C2 0x00 0x02 0xF4 0x90 0x80 0x80>"), "\\xF4\\x90\\x80\\x80");
    QCOMPARE(shown_text("<C2 0x00>"), "");
    QCOMPARE(shown_text("<A 'P' 0x90 0x5E>"), "P\\x90^ (check link.encoding in the tool profile)");
    for (std::uint16_t code = 1; code <= 14; ++code) {
      QVERIFY(code == 7 || secs::encode_text("A", secs::localized_encoding(code)));
    }
  }

  void idsAndRecipeBodies_keepTheirBytes() {
    const Message ids = form_message("S1F4 <L <A 0x90 0x5E>>.");
    QVERIFY(gem::MessageConverter().reply_from_tool(ids) == ids);
    FormsLink link("link.encoding = 'shift_jis'",
                   {{"S1F13", kFormsS1F14}, {"S7F5", "S7F6 <L <A 0x90 0x5E> <A 0x90 0x5E>>."}});
    QVERIFY(link.ask(*link.host, "S7F5 W <A '真'>.") ==
            form_message("S7F6 <L <A '真'> <A 0x90 0x5E>>."));
    QVERIFY(link.last_request == form_message("S7F5 W <A 0x90 0x5E>."));
    QVERIFY(!link.ask(*link.host, "S7F3 W <L <A '真'> <A '真'>>."));
    QVERIFY(link.last_request == form_message("S7F3 W <L <A 0x90 0x5E> <A '真'>>."));
  }

  void textThatTheEncodingLacks_refusesTheStart() {
    ToolBench bench("link.encoding = 'latin-1'\njob.method = 'remote-command'");
    bench.job.recipe = "真";
    bench.start();
    QCOMPARE(bench.outcome, "refused");
    QVERIFY2(bench.reason.contains("cannot be written in ISO-8859-1"), bench.reason.c_str());
    QCOMPARE(bench.commands, "");
  }

  void numbers_areReadInAnyForm() {
    QVERIFY(stations::number_in(test::sml_item("<F4 405.1>")) == 405.1);
    for (const char* const sml : {"<F4 12.5>", "<L <L <F8 12.5>>>", "<A ' +1.25E1' 0x0D>",
                                  "<L <A '12.5'>>", "<F4 12.5 3>"}) {
      QVERIFY2(stations::number_in(test::sml_item(sml)) == 12.5, sml);
    }
    for (const char* const sml :
         {"<L>", "<A ''>", "<A '12 Pa'>", "<A '+-1'>", "<L <U1 1> <U1 2>>"}) {
      QVERIFY2(!stations::number_in(test::sml_item(sml)), sml);
    }
    const auto profile = form_profile(R"(states = [{ variable = 3, up = [1] }]
readings = [{ variable = 4, path = "1", sensor = "a" }, { variable = 4, path = "2", sensor = "b" }])");
    const auto sample =
        stations::parse_sample(profile, "X1", form_message("S1F4 <L <L <U1 1>> <F4 5 6>>."))
            .value();
    QVERIFY(sample.condition == stations::kConditionUp && sample.fault.empty());
    QCOMPARE(sample.readings.at(0).value, 5.0);
    QCOMPARE(sample.readings.at(1).value, 6.0);
  }

  void clock_followsTheProfile() {
    const auto time_for = [](const std::string& keys) {
      const WallTime now = gem::from_secs_time("2026070123300050").value();
      return host_options(form_profile("[clock]\n" + keys)).format_time(now);
    };
    QCOMPARE(time_for(""), "2026070123300050");
    QCOMPARE(time_for("zone = 'Asia/Tokyo'\nformat = 'YYMMDDhhmmss'"), "260702083000");
    QCOMPARE(time_for("zone = 'Europe/Berlin'\nformat = 'YYYYMMDDhhmmss'"), "20260702013000");
    QCOMPARE(time_for("zone = 'America/St_Johns'\nformat = 'ISO-8601'"),
             "2026-07-01T21:00:00.50-02:30");
    FormsLink link("clock.format = 'YYMMDDhhmmss'", {{"S1F13", kFormsS1F14}});
    QCOMPARE(link.ask(*link.tool, "S2F17 W.").value().item.value().size(), 12U);
  }

  void invalidKeys_areRejected() {
    for (const char* const text :
         {"link.encoding = 'klingon'", "link.encoding = 'UTF-16'", "link.encoding = ''",
          "link.encoding = 'ASCII//IGNORE'", "link.greeting = 'S1F3'", "clock.zone = 'Mars/Base'",
          "clock.format = '12'", "readings = [{ variable = 1, sensor = 'p', path = '*' }]"}) {
      QVERIFY2(!stations::parse_profile_file(text, "x1.toml"), text);
    }
  }

  void discardedData_raisesAnAlarm_data() {
    QTest::addColumn<QByteArray>("sml");
    QTest::addColumn<QByteArray>("alarm");
    const auto row = [](const char* sml, const char* alarm) {
      QTest::newRow(sml) << QByteArray(sml) << QByteArray(alarm);
    };
    row("S6F9 W <L <U1 0> <U1 1> <L>>.", "malformed event");
    row("S6F3 W.", "malformed event");
    row("S5F71 W <L <U1 0> <L <L <U4 7>>>>.", "malformed alarm");
    row("S5F73 W <L>.", "malformed alarm");
    row("S16F9 W <L>.", "malformed job alert");
    row("S7F27 W <L <A 'R'> <L <L <U1 1> <U1 2> <A 'BAD'>>>>.", "errors in a recipe");
    row("S7F3 <L <A 'R'> <A 'x'>>.", "discarded a recipe");
    row("S6F11 W <L <U1 0> <U1 9> <L <L <U1 5> <L <A 'L1'> <F4 1 2>>>>>.", "first number");
    row("S6F1 W <L <U1 9> <U1 1> <A ''> <L <F4 2>>>.", "discarded a trace");
    row("S6F1 W <L <U1 1> <U1 1> <A ''> <L <L <F4 1> <F4 2>>>>.", "readings[].path");
    row("S6F1 W <L <U1 1> <U1 1> <A ''> <L <A 'N/A'>>>.", "");
    row("S6F11 W <L <U1 0> <U1 77> <L>>.", "");
    row("S6F5 W <L <U1 0> <U2 900>>.", "");
    row("S7F27 W <L <A 'R'> <L>>.", "");
  }
  void discardedData_raisesAnAlarm() {
    QFETCH(QByteArray, sml);
    QFETCH(QByteArray, alarm);
    ToolBench bench(kFormsProfile);
    bench.connect();
    bench.send(form_message(sml.toStdString()));
    QVERIFY2(alarm.isEmpty() ? bench.errors.empty() : bench.errors.contains(alarm.toStdString()),
             bench.errors.c_str());
  }

  void faultInEverySample_isReportedOnceAMinute() {
    ToolBench bench(kFormsProfile);
    bench.connect();
    for (int i = 0; i < 70; ++i) {
      bench.send(form_message("S6F1 W <L <U1 9> <U1 1> <A ''> <L>>."));
      bench.wait(1);
    }
    QVERIFY2(std::ranges::count(bench.errors, '\n') == 2, bench.errors.c_str());
    QVERIFY2(bench.errors.contains("(60 times)"), bench.errors.c_str());
  }

  void eventBeforeAFailedSetup_raisesAnAlarm() {
    ToolBench bench(std::string(kFormsProfile) +
                    "steps.connect = [{ send = 'S2F41 W <L <A \"X\"> <L>>' }]");
    bench.replies["X"] = {test::hcack(1)};
    bench.connect();
    bench.wait(10);
    QCOMPARE(bench.errors, "");
    bench.emit_event(1);
    bench.wait(10);
    QVERIFY2(bench.errors.starts_with("discarded 1 message"), bench.errors.c_str());
  }

  void recordedOlderEvents_reachTheDraftAndTheSpool() {
    stations::ToolDescription tool;
    std::istringstream log("S6F9 W <L <B 0> <U1 0> <U2 41> <L <L <U1 5> <L <A 0x90 0x5E>>>>>.\n");
    tool.encoding = "CP932";
    tool.greeting = 1;
    tool.recording.read(log, tool.encoding);
    const std::string draft = draft_profile(tool);
    QVERIFY2(draft.contains("event 41; report 5: 真"), draft.c_str());
    const stations::LinkRules link = form_profile(draft).link;
    QVERIFY(link.greeting == 1 && link.encoding == "CP932" && link.event_function == 9);
    ToolBench bench(draft);
    bench.connect();
    QVERIFY(bench.last["S2F43"].items().at(1) == test::sml_item("<L <U1 6> <L <U1 9>>>"));
  }
};

QTEST_GUILESS_MAIN(TstMessageForms)
#include "tst_message_forms.moc"
