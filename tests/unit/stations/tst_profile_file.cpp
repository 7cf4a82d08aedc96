// Goal: every profile key is parsed, and error messages include the key, its line number and the
// allowed values.
// Method: parse a profile that contains every key, variants with one error each, and the bundled
// profiles.
#include "stations/config/profile_file.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QtTest>
#include <fstream>
#include <set>
#include <sstream>

#include "program/paths.h"
#include "stations/config/profile_keywords.h"
#include "stations/model/limits.h"

using namespace cohort;
using namespace cohort::stations;

namespace {

constexpr const char* kFullProfile = R"([link]
device = 7
t3 = 12.5
t5 = 11
t6 = 6
t8 = 4
linktest = 30
persistent = true
tool_connects = true
readings_port_offset = 100
counts_events = true

[identity]
model = "ETCH-9"
name_variable = 11

[online]
request = false

[[reports]]
id = 10
variables = [2001, 2014, 2015]

[[events]]
id = 5012
means = "job-complete"
report = 10
job = 2001
result = 2015

[[events]]
id = 5020
means = "wafer-done"
wafer = 21
carrier = 22
port = 23
value = 24

[[readings]]
variable = 3107
sensor = "pressure"
unit = "Pa"
error = 0.5

[[readings]]
variable = 3108
sensor = "flow"
error_variable = 3109

[trace]
period_seconds = 0.5

[[states]]
variable = 2005
up = [3, 4]
maintenance = [7]

[[alarms]]
id = 4711
priority = 2
takes_down = true

[job]
method = "remote-command"
materials = "wafers"
parameters = { LOTID = "{lot}", MODE = "1" }
select = "CHOOSE"
start = "GO"
state = 2006
idle = [0, 1]
poll_seconds = 20
keeps_history = true
aborts_untouched = true
history_variable = 2007

[carriers]
ports = 3
notify = false
auto_proceed = false

[recipes]
manage = "no"
names = { oxide = "PROD/OX R7.rcp" }
checksum = 2008

[transfers]
list = 2009
state = 2010
ports = { In = "STK1_IN01" }
priority = 50
has_replace = false

[simulation]
id_offset = 20000
)";

EventRule event(std::uint64_t id, std::uint64_t report, Meaning means) {
  EventRule rule;
  rule.id = id;
  rule.report = report;
  rule.means = means;
  return rule;
}

ToolProfile full_profile() {
  ToolProfile profile;
  profile.name = "etch-9";
  profile.link = {7,           millis(12'500), seconds(11), seconds(6), seconds(4),
                  seconds(30), true,           true,        100,        true};
  profile.identity = {"ETCH-9", 11};
  profile.requests_online = false;
  profile.reports = {{10, {2001, 2014, 2015}}, {5020, {22, 23, 21, 24}}};
  EventRule complete = event(5012, 10, Meaning::kJobComplete);
  complete.fields.job = Field{2001};
  complete.fields.result = Field{2015};
  EventRule wafer = event(5020, 5020, Meaning::kWaferDone);
  wafer.fields.wafer = Field{21};
  wafer.fields.carrier = Field{22};
  wafer.fields.port = Field{23};
  wafer.fields.value = Field{24};
  profile.reports[0].key = "reports[1]";
  complete.key = "events[1]";
  wafer.key = profile.reports[1].key = "events[2]";
  profile.events = {complete, wafer};
  profile.readings = {{3107, "pressure", "Pa", 0.5, {}}, {3108, "flow", "", 0, 3109}};
  profile.sample_interval = millis(500);
  profile.states = {{2005, {3, 4}, {7}}};
  profile.alarms = {{4711, 2, true}};
  profile.job.by = JobMethod::kRemoteCommand;
  profile.job.materials = MaterialFormat::kWafers;
  profile.job.parameters = {{"LOTID", "{lot}"}, {"MODE", "1"}};
  profile.job.select = "CHOOSE";
  profile.job.start = "GO";
  profile.job.state = 2006;
  profile.job.idle = {0, 1};
  profile.job.poll = seconds(20);
  profile.job.keeps_history = true;
  profile.job.aborts_untouched = true;
  profile.job.memory = 2007;
  profile.carriers = {3, false, false, false};
  profile.recipes = {RecipeMode::kNone, {{"oxide", "PROD/OX R7.rcp"}}, 2008};
  profile.transfers = {2009, 2010, {{"In", "STK1_IN01"}}, 50, false};
  profile.simulation.id_offset = 20000;
  return profile;
}

Result<ProfileFile> parse(const std::string& text) {
  return parse_profile_file(text, "/p/etch-9.toml");
}

QString fault_of(const std::string& text) {
  const auto file = parse(text);
  return file ? QString("no fault") : QString::fromStdString(file.error().text);
}

std::string text_of_file(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(tests::source_path(path)).rdbuf();
  return text.str();
}

/// A line of the full profile, an invalid replacement, and the expected error.
struct InvalidCase {
  const char* line;
  const char* replacement;
  const char* fault;
};
constexpr InvalidCase kInvalidCases[] = {
    {"device = 7", "device = 40000", "link.device': is 40000; allowed: an integer from 0 to 32767"},
    {"t3 = 12.5", "t3 = 0", "link.t3': is 0; allowed: a number from 0.01 to 600"},
    {"t5 = 11", "t5 = 1000", "link.t5': is 1000; allowed: a number from 0.01 to 240"},
    {"t6 = 6", "t6 = \"6 s\"", "link.t6': is a string; allowed: a number from 0.01 to 240"},
    {"t8 = 4", "t8 = 500", "link.t8': is 500; allowed: a number from 0.01 to 120"},
    {"linktest = 30", "linktest = -1", "link.linktest': is -1; allowed: a number from 0 to 3600"},
    {"persistent = true", "persistent = false",
     "link.persistent': is false, but link.tool_connects requires a persistent link; allowed: "
     "true"},
    {"tool_connects = true", "tool_connects = 1",
     "link.tool_connects': is an integer; allowed: true or false"},
    {"readings_port_offset = 100", "readings_port_offset = 65535",
     "link.readings_port_offset': is 65535; allowed: an integer from 0 to 65534"},
    {"counts_events = true", "counts_events = \"DATAID\"",
     "link.counts_events': is a string; allowed: true or false"},
    {"model = \"ETCH-9\"", "model = 9",
     "identity.model': is an integer; allowed: a string: the model"},
    {"name_variable = 11", "name_variable = -1",
     "identity.name_variable': is -1; allowed: a non-negative integer"},
    {"request = false", "request = \"operator\"",
     "online.request': is a string; allowed: true or false"},
    {"id = 10\n", "id = 0x1ffffffff\n", "reports[1].id': 8589934591 does not fit U4"},
    {"variables = [2001, 2014, 2015]", "variables = [1.5]",
     "reports[1].variables': is not a valid ID"},
    {"id = 5020", "id = 5012", "events[2].id': 5012 is a duplicate; allowed: a unique ID"},
    {"means = \"wafer-done\"", "means = \"done\"",
     "events[2].means': 'done' is unknown; allowed: none, job-started, job-complete"},
    {"report = 10", "report = 11",
     "events[1].report': 11 is unknown; allowed: an ID from [[reports]]: 10"},
    {"job = 2001", "job = 2002",
     "events[1].job': 2002 is not in report 10; allowed: a variable in that report: 2001, 2014"},
    {"result = 2015", "result = 9", "events[1].result': 9 is not in report 10"},
    {"wafer = 21", "wafer = true", "events[2].wafer': is not a valid ID"},
    {"carrier = 22", "carrier = -1", "events[2].carrier': is -1"},
    {"port = 23", "port = \"\"", "events[2].port': is not a valid ID"},
    {"value = 24", "value = 0.5", "events[2].value': is not a valid ID"},
    {"variable = 3108", "variable = 3107", "readings[2].variable': 3107 is a duplicate"},
    {"sensor = \"flow\"", "sensor = \"pressure\"",
     "readings[2].sensor': 'pressure' is a duplicate"},
    {"sensor = \"pressure\"", "sensor = \"1 Pa\"",
     "readings[1].sensor': '1 Pa' is not a valid name"},
    {"unit = \"Pa\"", "unit = 1", "readings[1].unit': is an integer"},
    {"error = 0.5", "error = -1", "readings[1].error': is -1"},
    {"error_variable = 3109", "error_variable = 3109\nerror = 1",
     "readings[2].error': conflicts with error_variable; allowed: only one of the two keys"},
    {"error_variable = 3109", "error_variable = -1", "readings[2].error_variable': is -1"},
    {"period_seconds = 0.5", "period_seconds = 0", "trace.period_seconds': is 0"},
    {"variable = 2005", "variable = true", "states[1].variable': is not a valid ID"},
    {"up = [3, 4]", "up = []", "states[1].up': is empty; allowed: a list of the variable's values"},
    {"maintenance = [7]", "maintenance = [3]", "states[1].maintenance': 3 is also listed in 'up'"},
    {"id = 4711", "number = 4711", "alarms[1].id': is missing"},
    {"priority = 2", "priority = 5", "alarms[1].priority': is 5; allowed: an integer from 1 to 4"},
    {"takes_down = true", "takes_down = 1", "alarms[1].takes_down': is an integer"},
    {"method = \"remote-command\"", "method = \"command\"",
     "job.method': 'command' is unknown; allowed: process-job, control-job, remote-command"},
    {"materials = \"wafers\"", "materials = \"foups\"",
     "job.materials': 'foups' is unknown; allowed: carriers, lots, wafers"},
    {"MODE = \"1\"", "MODE = \"{mode}\"",
     "job.parameters.MODE': '{mode}': unknown placeholder {mode}; allowed: text with placeholders "
     "such as {lot}, {carrier}"},
    {"select = \"CHOOSE\"", "select = 1", "job.select': is an integer"},
    {"notify = false", "notify = false\nbind = true",
     "carriers.bind': is true, but free load ports cannot be tracked; allowed: false, or add "
     "carriers.ports and a carrier-removed event"},
    {"start = \"GO\"", "start = \"\"", "job.start': is empty"},
    {"state = 2006", "",
     "job.state': is missing; allowed: both job.state and job.idle, or neither"},
    {"idle = [0, 1]", "",
     "job.idle': is missing; allowed: both job.state and job.idle, or neither"},
    {"poll_seconds = 20", "poll_seconds = 9999", "job.poll_seconds': is 9999"},
    {"keeps_history = true", "keeps_history = \"yes\"", "job.keeps_history': is a string"},
    {"aborts_untouched = true", "aborts_untouched = 1", "job.aborts_untouched': is an integer"},
    {"history_variable = 2007", "history_variable = -5", "job.history_variable': is -5"},
    {"ports = 3", "ports = 65", "carriers.ports': is 65; allowed: an integer from 0 to 64"},
    {"notify = false", "notify = 0", "carriers.notify': is an integer"},
    {"auto_proceed = false", "auto_proceed = \"after-check\"",
     "carriers.auto_proceed': is a string"},
    {"manage = \"no\"", "manage = \"yes\"",
     "recipes.manage': 'yes' is unknown; allowed: no, compare, download"},
    {"oxide = \"PROD/OX R7.rcp\"", "oxide = \"\"",
     "recipes.names.oxide': is 0 bytes long; allowed: the name used by the tool, 1 to 120 bytes"},
    {"checksum = 2008", "checksum = 1.5", "recipes.checksum': is not a valid ID"},
    {"list = 2009", "list = []", "transfers.list': is not a valid ID"},
    {"state = 2010", "state = true", "transfers.state': is not a valid ID"},
    {"In = \"STK1_IN01\"", "In = 1", "transfers.ports.In': is an integer"},
    {"priority = 50", "priority = 70000", "transfers.priority': is 70000"},
    {"id_offset = 20000", "id_offset = -1", "simulation.id_offset': is -1"},
    {"has_replace = false", "has_replace = 0", "transfers.has_replace': is an integer"},
};

/// Converts "events[2].id" to the documentation's form, "events[].id".
std::string general(const std::string& key) {
  static const QRegularExpression number("\\[\\d+\\]");
  return QString::fromStdString(key).replace(number, "[]").toStdString();
}

}  // namespace

class TstProfileFile : public QObject {
  Q_OBJECT
 private slots:
  void fullProfile_isParsed() {
    const auto file = parse(kFullProfile);
    QVERIFY2(file.has_value(), file ? "" : file.error().text.c_str());
    QVERIFY(file->profile == full_profile());
    QCOMPARE(file->text, kFullProfile);
  }

  void releasedKey_isAnAlias_data() {
    QTest::addColumn<QString>("key");
    QTest::newRow("stays") << "link.persistent";
    QTest::newRow("readings_port") << "link.readings_port_offset";
    QTest::newRow("ask") << "online.request";
    QTest::newRow("by") << "job.method";
    QTest::newRow("never_forgets") << "job.keeps_history";
    QTest::newRow("memory") << "job.history_variable";
    QTest::newRow("proceeds") << "carriers.auto_proceed";
    QTest::newRow("ids_above") << "simulation.id_offset";
  }
  void releasedKey_isAnAlias() {
    QFETCH(QString, key);
    const std::string released = QTest::currentDataTag();
    const std::string standard = key.section('.', 1).toStdString();
    const std::string text = kFullProfile;
    const std::size_t at = text.find(standard + " = ");
    QVERIFY(at != std::string::npos);

    const auto file = parse(std::string(text).replace(at, standard.size(), released));
    QVERIFY2(file.has_value(), file ? "" : file.error().text.c_str());
    QVERIFY(file->profile == full_profile());
    QCOMPARE(file->line_of(key.toStdString()), parse(text)->line_of(key.toStdString()));

    const std::string error =
        fault_of(std::string(text).insert(at, released + " = 1\n")).toStdString();
    QVERIFY2(error.contains(released + "': is an alias of '" + standard + "'"), error.c_str());
    QVERIFY2(!error.contains('\n'), error.c_str());
  }

  void emptyProfile_usesSemiDefaults() {
    ToolProfile standard;
    standard.name = "etch-9";
    QVERIFY(parse("")->profile == standard);
  }

  void invalidKey_reportsLineAndAllowedValues_data() {
    QTest::addColumn<int>("index");
    for (std::size_t i = 0; i < std::size(kInvalidCases); ++i) {
      QTest::addRow("%zu: %s", i, kInvalidCases[i].line) << int(i);
    }
  }
  void invalidKey_reportsLineAndAllowedValues() {
    QFETCH(int, index);
    const InvalidCase& wrong = kInvalidCases[index];
    std::string text = kFullProfile;
    const std::size_t place = text.find(wrong.line);
    QVERIFY(place != std::string::npos);
    text.replace(place, std::string(wrong.line).size(), wrong.replacement);
    const QString fault = fault_of(text);
    QVERIFY2(fault.contains(wrong.fault), qPrintable(fault));
    const auto line = 1 + std::count(text.begin(), text.begin() + std::ptrdiff_t(place), '\n');
    const int reported_line = fault.section(':', 1, 1).toInt();
    QVERIFY2(fault.startsWith("/p/etch-9.toml:") && reported_line <= line + 1, qPrintable(fault));
  }

  void everyKey_isTestedAndDocumented() {
    const auto file = parse(kFullProfile);
    const std::string page = text_of_file("docs/formats/tool-profile.md");
    std::string tested;
    for (const InvalidCase& wrong : kInvalidCases) tested += general(wrong.fault) + "\n";
    std::set<std::string> inside;  // Tables with user-defined keys.
    for (const auto& [key, line] : file->lines) {
      const std::string name = general(key);
      const std::size_t dot = name.rfind('.');
      if (dot == std::string::npos || name.find('.') != dot) continue;
      QVERIFY2(tested.find(name + "'") != std::string::npos ||
                   tested.find(name + ".") != std::string::npos,
               name.c_str());
      const bool is_there = page.find("`" + name + "`") != std::string::npos ||
                            page.find("`" + name.substr(dot) + "`") != std::string::npos;
      QVERIFY2(is_there, name.c_str());
    }
  }

  void secs1Keys_areRead_onlyWithThatProtocol() {
    const auto file = parse(
        "link = { protocol = 'secs-1', baud = 1200, t1 = 1, t2 = 2, t4 = 4, retries = 5, "
        "master = true, detect_duplicates = false }");
    const secs::Secs1Options expected{1200, seconds(1), seconds(2), seconds(4), 5, true, false};
    QVERIFY(file->profile.link.secs1 == expected);
    QVERIFY(!parse("link.protocol = 'hsms'")->profile.link.secs1);
    QVERIFY(fault_of("link.t1 = 1").contains("has no effect with HSMS"));
    QVERIFY(fault_of("link = { protocol = 'secs-1', t8 = 1 }").contains("no effect with SECS-I"));
    QVERIFY(fault_of("link = { protocol = 'secs-1', baud = 9000 }").contains("allowed: 150, 300"));
    QCOMPARE(fault_of("link = { protocol = 'secs1', t1 = 1 }").split('\n').size(), 1);
  }

  void allErrors_areReportedTogether() {
    const QString faults =
        fault_of("[link]\ntimeout = 3\ndevice = -1\n[limits]\n[job]\nmethod = 3\n");
    QCOMPARE(faults.split('\n').size(), 4);
    QVERIFY2(faults.contains("2: key 'link.timeout': is unknown; allowed: baud, "),
             qPrintable(faults));
  }

  void eventCounting_requiresPersistentLink() {
    QVERIFY(
        fault_of("[link]\npersistent = false\ncounts_events = true\n")
            .contains("3: key 'link.counts_events': is true, but the link is closed between jobs"));
  }

  void invalidToml_reportsLine() {
    QVERIFY(fault_of("[link]\ndevice = = 1\n").startsWith("/p/etch-9.toml:2: "));
  }

  void implicitReport_getsUnusedId() {
    const auto file = parse(
        "[[reports]]\nid = 5\nvariables = [1]\n[[events]]\nid = 5\njob = 2\n[[events]]\nid = 7\n");
    QVERIFY2(file.has_value(), file ? "" : file.error().text.c_str());
    QVERIFY(file->profile.events[0].report == 6);
    QVERIFY(!file->profile.events[1].report);
    QVERIFY(file->profile.reports.back() == (ReportRule{6, {2}, false, "events[1]"}));
  }

  void lineOfMissingKey_fallsBackToTable() {
    const auto file = parse("[link]\ndevice = 1\n\n[[events]]\nid = 4\n\n[[events]]\nid = 5\n");
    QCOMPARE(file->line_of("link.device"), 2U);
    QCOMPARE(file->line_of("events[2].id"), 8U);
    QCOMPARE(file->line_of("events[2].job"), 7U);
    QCOMPARE(file->line_of("identity.model"), 1U);
  }

  void shippedProfiles_areValid_data() {
    QTest::addColumn<QString>("file");
    for (const char* name : {"cohort", "standard-300mm", "remote-command-200mm", "coater"}) {
      QTest::newRow(name) << QString("deploy/config/profiles/%1.toml").arg(name);
    }
  }
  void shippedProfiles_areValid() {
    QFETCH(QString, file);
    const auto read = read_profile_file(tests::source_path(file.toStdString()));
    QVERIFY2(read.has_value(), read ? "" : read.error().text.c_str());
  }

  void shippedCohortProfile_matchesBuiltIn() {
    const auto file = read_profile_file(tests::source_path("deploy/config/profiles/cohort.toml"));
    QVERIFY2(file.has_value(), file ? "" : file.error().text.c_str());
    QVERIFY(file->profile == cohort_profile());
  }

  void listAndFileSizeLimits_areEnforced() {
    std::string text;
    for (std::size_t i = 0; i < stations::limits::kProfileRules; ++i) {
      text += "[[alarms]]\nid = " + std::to_string(i) + "\n";
    }
    QVERIFY(parse(text).has_value());
    QVERIFY(fault_of(text + "[[alarms]]\nid = 99999\n").contains("'alarms': has 2001 entries"));

    QTemporaryDir folder;
    const std::string path = folder.filePath("long.toml").toStdString();
    std::ofstream(path) << std::string(stations::limits::kProfileBytes, '\n');
    QVERIFY(read_profile_file(path).has_value());
    std::ofstream(path, std::ios::app) << '\n';
    QCOMPARE(read_profile_file(path).error().code, Errc::kLimit);
  }

  void unreadableProfile_reportsPath() {
    for (const char* path : {"/nowhere/etch.toml", "/tmp"}) {
      const auto file = read_profile_file(path);
      QCOMPARE(file.error().code, Errc::kIo);
      QVERIFY(QString::fromStdString(file.error().text).startsWith(path));
    }
  }
};

QTEST_GUILESS_MAIN(TstProfileFile)
#include "tst_profile_file.moc"
