// Goal: what people change is kept within its limits.
// Method: one member's book, intake and store in memory; changes by hand.
#include "sensors/intake/catalogue_book.h"

#include <QTest>

#include "sensors/store/limits.h"
#include "sensors/store/memory_store.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

struct Member {
  MemoryStore store;
  Intake intake{store};
  CatalogueBook book{store, intake, [](const Error& error) { qFatal("%s", error.text.c_str()); }};

  bool changes(const char* what, const std::string& sensor, const std::string& text) {
    wire::Message described;
    described.set("station", "Ma").set("quantity", "flow").set("unit", "l/min");
    wire::Message change;
    change.set("change", what).set("sensor", sensor).set("text", text);
    return book.change(change.set("described", std::move(described))).flag("ok");
  }
  void allow(ProcessId importer) {
    wire::Message change;
    change.set("change", "import").set("importer", importer).set("text", "a file");
    QVERIFY(book.change(change).flag("ok"));
  }
};

ProcessId process(std::uint32_t number) {
  return ProcessId::make({SiteId{1}, Incarnation{1}}, number);
}

}  // namespace

class TstCatalogueBook : public QObject {
  Q_OBJECT
 private slots:
  void referenceSets_areLimited_andReachAJoiningMember() {
    Member member;
    const auto apply = [&member](const char* name, const ReferenceSet& set) {
      return member.book.change(wire::to_message(set).set("change", name)).flag("ok");
    };
    const auto encode = [&member] {
      wire::Encoder out;
      member.book.encode(out);
      return out.take();
    };
    const Bytes released_state = encode();
    ReferenceSet set{.station = "A", .recipe = "etch", .excluded_runs = {"R3"}};
    QVERIFY(apply(kSaveReference, set) && apply(kRemoveReference, set));
    QVERIFY(!apply(kRemoveReference, set));
    QVERIFY(!apply(kSaveReference, {.station = "A", .label = std::string(65, 'x')}));
    QVERIFY(!apply(kSaveReference,
                   {.station = "A", .excluded_runs = std::vector<std::string>(101, "R")}));
    QCOMPARE(encode(), released_state);

    QVERIFY(apply(kSaveReference, set));
    for (std::size_t i = 1; i < kMaxReferenceSets; ++i) {
      QVERIFY(apply(kSaveReference, {.station = "B", .recipe = std::to_string(i)}));
    }
    QVERIFY(!apply(kSaveReference, {.station = "C"}));
    set.first_run = "R1";
    QVERIFY(apply(kSaveReference, set));

    Member joiner;
    const Bytes state = encode();
    wire::Decoder in(state);
    QVERIFY(joiner.book.decode(in).has_value());
    const wire::Message reply = joiner.book.read(wire::to_message(ReferencesQuery{"A"}));
    QVERIFY(wire::from_message<ReferencesAnswer>(reply).value().sets == std::vector{set});
  }

  void refusal_keepsReleasedWording_withoutLevel() {
    Member member;
    const std::string name = "a' is already b";  // contains part of the refusal
    QVERIFY(member.changes("retire-sensor", name, "unused"));
    const auto expect = [&](const ChangeRequest& request, const std::string& legacy,
                            const std::string& current) {
      wire::Message change = wire::to_message(request);
      QCOMPARE(member.book.change(change).text("error"), legacy);
      QCOMPARE(member.book.change(change.set("level", 4)).text("error"), current);
    };
    expect({.change = "annotate"}, "it says nothing: text is empty",
           "the text or reason must not be empty");
    expect({.change = "paint"}, "there is no change 'paint'", "unknown change type 'paint'");
    expect({.change = "retire-sensor", .text = "unused", .sensor = name},
           "'a' is already b' is retired already",
           "nothing to change: sensor 'a' is already b' is already retired");
    expect({.change = "set-limits", .low = 1, .high = 2, .hysteresis = 3},
           "between 1 and 2 there is no room for a hysteresis of 3",
           "the limits 1 and 2 are too close together for a hysteresis of 3");
  }

  void reason_thatIsTooLong_isRefused() {
    Member member;
    const std::string longest(sensors::limits::kWhyBytes, 'w');
    QVERIFY(member.changes("retire-sensor", "Ma.flow", longest));
    QVERIFY(!member.changes("restore-sensor", "Ma.flow", longest + "w"));
    QVERIFY(!member.changes("restore-sensor", "Ma.flow", ""));
    QVERIFY(!member.changes("restore-sensor", "", "why"));
    QVERIFY(!member.changes("paint-sensor", "Ma.flow", "why"));
  }

  void importers_areSoMany_thenTheFirstMayNoMore() {
    Member member;
    for (std::uint32_t i = 1; i <= sensors::limits::kImports; ++i) member.allow(process(i));
    QVERIFY(member.book.take_import(process(1), {}));
    member.allow(process(99));
    QVERIFY(!member.book.take_import(process(1), {}));
    QVERIFY(member.book.take_import(process(2), {}));
    QVERIFY(member.book.take_import(process(99), {}));
  }

  /// Without withdrawals the logged state is what the first release reads.
  void logOfAGroupThatTookNothingBack_isAsBefore_andOneThatDidIsReadAgain() {
    Member member;
    member.allow(process(1));
    wire::Encoder before;
    member.book.encode(before);
    ChangeRequest allowed{.change = "import", .at = {7}, .text = "a file"};
    allowed.importer = process(1);
    allowed.stretches.push_back({"Lab.x", {5}, {6}});
    QCOMPARE(member.book.change(wire::to_message(allowed)).integer("import"), 1);
    wire::Encoder after;
    member.book.encode(after);
    const Bytes short_state = before.take();
    const Bytes long_state = after.take();
    QVERIFY(long_state.size() > short_state.size() + 10);

    Member other;
    wire::Decoder in(long_state);
    QVERIFY(other.book.decode(in));
    const auto imports =
        wire::from_message<ImportsAnswer>(other.book.read(wire::to_message(ImportsQuery{})));
    QCOMPARE(imports->imports.size(), std::size_t{1});
    QCOMPARE(imports->imports.front().text, std::string("a file"));
    QVERIFY(!imports->imports.front().withdrawn);
  }

  void importThatIsTakenBack_isAnEventOfItsReadingsTime() {
    Member member;
    ChangeRequest allowed{.change = "import", .text = "a file"};
    allowed.importer = process(1);
    allowed.stretches = {{"Lab.x", {50}, {60}}, {"Lab.y", {20}, {30}}};
    QVERIFY(member.book.change(wire::to_message(allowed)).flag("ok"));
    ChangeRequest back{.change = "withdraw", .at = {900}, .text = "the wrong file"};
    back.import = 1;
    QVERIFY(member.book.change(wire::to_message(back)).flag("ok"));
    const std::vector<Event> events = member.store.events({15}, {70}, {}, 10).value();
    QCOMPARE(events.size(), std::size_t{1});
    QVERIFY(events.front().from == WallTime{20} && events.front().to == WallTime{60});
    QCOMPARE(events.front().text, std::string("a file, taken back: the wrong file"));
  }

  void importsThatCanBeTakenBack_areTheNewest() {
    Member member;
    ChangeRequest allowed{.change = "import", .text = "a file"};
    allowed.importer = process(1);
    for (std::size_t i = 0; i < sensors::limits::kStretches; ++i) {
      const WallTime time{static_cast<std::int64_t>(i)};
      allowed.stretches.push_back({"Lab.x", time, time});
    }
    const std::size_t kept = sensors::limits::kStretchesKept / sensors::limits::kStretches;
    for (std::size_t i = 0; i <= kept; ++i) {
      QVERIFY(member.book.change(wire::to_message(allowed)).flag("ok"));
    }
    const auto imports =
        wire::from_message<ImportsAnswer>(member.book.read(wire::to_message(ImportsQuery{})));
    QCOMPARE(imports->imports.size(), kept);
    QCOMPARE(imports->imports.front().number, 2);
    allowed.stretches.push_back({"Lab.x", {1}, {1}});
    QVERIFY(!member.book.change(wire::to_message(allowed)).flag("ok"));
  }
};

QTEST_GUILESS_MAIN(TstCatalogueBook)
#include "tst_catalogue_book.moc"
