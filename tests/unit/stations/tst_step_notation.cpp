// Goal: templates keep names as data, paths select the right items, and invalid steps are rejected
// with their line.
// Method: examples, and seeded random names.
#include <QtTest>
#include <fstream>

#include "platform/base/rng.h"
#include "program/paths.h"
#include "stations/host/job_scope.h"
#include "stations/host/parameters.h"
#include "stations/model/limits.h"
#include "stations/notation/item_path.h"
#include "unit/stations/tool_bench.h"

using namespace cohort;
using namespace cohort::stations;

namespace {

/// A line of [steps], and a part of the expected error.
constexpr std::pair<const char*, const char*> kInvalidSteps[] = {
    {"start = [{ use = 'select-recipe' }]", "has 0 steps with starts_processing"},
    {"start = [{ use = 'start-command' }, { use = 'start-command' }]", "has 2 steps"},
    {"start = [{ use = 'start-command', optional = true }]", "could be skipped or repeated"},
    {"start = [{ send = 'S99F1 W', starts_processing = true }]", "start[1].code': is missing"},
    {"undo = [{ use = 'start-command' }]", "starts_processing': is invalid here"},
    {"undo = [{ use = 'stop' }]", "'stop' is unknown; allowed: notify-carrier"},
    {"undone = []", "is never run"},
    {"undo = [{}]", "send': is missing"},
    {"undo = [{ send = 'S2F41 <L>' }]", "requests no reply"},
    {"undo = [{ send = 'S2F42 <L>' }]", "S2F42 is a reply"},
    {"undo = [{ send = 'S2F41 W <L' }]", "invalid SML: expected '>'"},
    {"undo = [{ send = 'S2F41 W <U1 {lots}>' }]", "unknown placeholder {lots}"},
    {"undo = [{ send = 'S2F41 W <A {lot}>' }]", "is in a text item"},
    {"undo = [{ send = 'S2F41 W <U4 {carrier}>' }]", "not a number"},
    {"undo = [{ send = 'S2F41 W <L {each lot}>' }]", "without {end}"},
    {"undo = [{ send = 'S2F41 W', retry = 2, accepted = 2 }]", "2 is listed twice"},
    {"undo = [{ read = 1, retry = 2 }]", "retry': has no effect"},
    {"undo = [{ read = 1, for_each = 'port' }]", "'port' is invalid"},
    {"undo = [{ read = 1, timeout = 3601 }]", "timeout': is 3601"},
    {"undo = [{ read = 1, take = { x = '0' } }]", "positions start at 1"},
    {"undo = [{ read = 1, take = { x = '1.2' } }]", "separate positions with '/'"},
    {"undo = [{ read = 1, take = { lot = '1' } }]", "is a built-in placeholder"},
    {"undo = [{ read = 1, for_each = 'lot' }, { read = 2, when = 1 }]",
     "unknown placeholder {value}"},
    {"undo = [{ wait_event = { by_port = [1, 2] } }]", "carriers.ports is 0"},
    {"announce = [{ send = 'S3F17 W <{lot}>' }]", "unknown placeholder {lot}"},
    {"connect = [{ wait_event = 1 }]", "would never receive an event"},
    {"recover = [{ read = 1 }, { when = 0, outcome = 'completed' }]", "this particular job"},
    {"results = [{ read = 1 }]", "records no measurements"},
};

}  // namespace

class TstStepNotation : public QObject {
  Q_OBJECT

  JobScope scope(const std::string& lot) const {
    Job job;
    job.key = "J1";
    job.lots = {lot, "L2"};
    job.carriers = {{"C1", 0b101}, {"C2", 0b10}};
    return {profile_, job, taken_};
  }
  ToolProfile profile_;
  TakenValues taken_;

 private slots:
  void anyName_staysData() {
    using secs::Item;
    Rng random(1);
    const std::string_view alphabet = "\"'<>{}[]*/\\ .\nLA0x\xff";
    for (int round = 0; round < 1000; ++round) {
      std::string name(1 + random.below(12), ' ');
      for (char& each : name) each = alphabet[random.below(alphabet.size())];
      const auto item = render_item("<L /* it's */ <A[20] '-{lot}'> <{lot}>>", scope(name));
      QVERIFY2(item == Item::list({Item::ascii("-" + name), Item::ascii(name)}), name.c_str());
      const Job job = job_for_carrier({name});
      QVERIFY(job_parameters({{"P", "<L <A \"{lot}\">>"}}, {job, ""}).at("P") ==
              Item::list({Item::ascii(name)}));
    }
  }

  void repetitions_nest() {
    const auto item = render_item(
        "<L {each carrier} <A '{{{index:02}}}'> <U1 {each wafer}{slot}{end}> {end}>", scope("L1"));
    QVERIFY(item == test::sml_item("<L <A '{01}'> <U1 1 3> <A '{02}'> <U1 2>>"));
  }

  void path_selectsItems() {
    const secs::Item table =
        test::sml_item("<L <L <A 'a/b'> <U1 1 2>> <L <A 'x'> <U1 3>> <L <A 'a/b'> <U1 4>>>");
    const JobScope values = scope("a/b");
    const auto selected = [&](std::string_view path) {
      std::string text;
      const std::vector<Selection> all = select_items(table, path, &values).value();
      for (const Selection& each : all)
        text += std::to_string(each.rows.empty() ? 0 : each.rows.front()) + ":" +
                join_values(flatten(each.item)) + " ";
      return text;
    };
    QCOMPARE(selected("1/2/-1"), "0:2 ");
    QCOMPARE(selected("*/2/*"), "0:1 0:2 1:3 2:4 ");
    QCOMPARE(selected("x"), "0:3 ");
    QCOMPARE(selected("1={lot}/2"), "0:4 ");
    QCOMPARE(selected("^1={lot}/2"), "0:1, 2 ");
    QCOMPARE(selected("4/1"), "");
  }

  void invalidStep_isRejectedWithLineAndCause() {
    for (const auto& [line, cause] : kInvalidSteps) {
      const auto file = parse_profile_file(std::string("[steps]\n") + line, "x1.toml");
      QVERIFY2(!file, line);
      const std::string& error = file.error().text;
      QVERIFY2(error.starts_with("x1.toml:2: ") && error.contains(cause), error.c_str());
    }
  }

  void stepLimit_isEnforced() {
    const std::string step = "[[steps.undo]]\nread = 1\n";
    std::string text;
    for (std::size_t i = 0; i < stations::limits::kMaxConversationSteps; ++i) text += step;
    QVERIFY(parse_profile_file(text, "x1.toml"));
    QVERIFY(parse_profile_file(text + step, "x1.toml").error().text.contains("has 65 steps"));
  }

  void manualExamples_areValid() {
    QFile page(tests::source_path("docs/formats/tool-conversations.md"));
    QVERIFY(page.open(QIODevice::ReadOnly));
    const QStringList examples = QString::fromUtf8(page.readAll()).split("```toml").mid(1);
    QVERIFY(!examples.empty());
    for (const QString& each : examples) {
      const auto file = parse_profile_file(each.section("```", 0, 0).toStdString(), "x1.toml");
      QVERIFY2(file, file ? "" : file.error().text.c_str());
    }
  }
};

QTEST_GUILESS_MAIN(TstStepNotation)
#include "tst_step_notation.moc"
