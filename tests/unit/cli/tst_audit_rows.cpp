// Goal: the audit table shows readable timestamps and every record number.
// Method: format random audit records and random strings that contain timestamps.
#include "services/programs/cli/users/audit_rows.h"

#include <QtTest>
#include <set>

#include "platform/base/rng.h"
#include "services/clients/operators/trail_reading.h"
#include "services/programs/cli/words.h"

using namespace cohort;
using namespace cohort::cli;
using wire::Message;

namespace {

Message record(std::int64_t number, std::int64_t of = 0) {
  Message fields;
  fields.set("number", number).set("at_ns", std::int64_t{1'790'000'000'000'000'000} + number);
  fields.set("event", of == 0 ? "asked" : "done");
  return of == 0 ? fields : fields.set("of", of);
}

std::set<std::int64_t> numbers_on(const Message::List& rows) {
  std::set<std::int64_t> numbers;
  for (const Message& row : rows) {
    for (const QString& each : QString::fromStdString(row.text("numbers")).split(", ")) {
      numbers.insert(each.toLongLong());
    }
  }
  return numbers;
}

}  // namespace

class TstAuditRows : public QObject {
  Q_OBJECT
 private slots:
  void timestamps_areFormatted_andOtherTextIsUnchanged() {
    Rng random(7);
    const std::vector<std::string> others{"alarm station.Ma.1", "who 王小明", "size_ns few",
                                          "lot A_ns 12x", "wafers 3"};
    for (int round = 0; round < 500; ++round) {
      std::string stored;
      std::string expected;
      for (std::size_t i = 0; i < 1 + random.below(6); ++i) {
        const std::string comma = i == 0 ? "" : ", ";
        if (random.below(2) == 0) {
          const std::string& other = others[random.below(others.size())];
          stored += comma + other;
          expected += comma + other;
          continue;
        }
        const auto ns = static_cast<std::int64_t>(1 + random.below(4'000'000'000'000'000'000));
        stored += comma + "until_ns " + std::to_string(ns);
        expected += comma + "until " + moment_text(WallTime{ns});
      }
      QCOMPARE(format_timestamps(stored), expected);
    }
  }

  void everyRecord_hasItsNumberOnARow() {
    Rng random(8);
    for (int round = 0; round < 200; ++round) {
      std::vector<Message> records;
      std::vector<std::int64_t> open;
      const auto last = static_cast<std::int64_t>(1 + random.below(40));
      for (std::int64_t number = 1; number <= last; ++number) {
        const bool ends = !open.empty() && random.below(2) == 0;
        if (!ends) records.push_back(record(number));
        if (!ends) open.push_back(number);
        if (!ends) continue;
        const std::size_t which = random.below(open.size());
        records.push_back(record(number, open[which]));
        open.erase(open.begin() + static_cast<std::ptrdiff_t>(which));
      }
      QCOMPARE(numbers_on(audit_rows(records)).size(), static_cast<std::size_t>(last));
      // When only the latest records are listed, each record is still shown with its command.
      const auto first =
          static_cast<std::int64_t>(1 + random.below(static_cast<std::uint64_t>(last)));
      const std::vector<Message> latest(records.begin() + first - 1, records.end());
      const std::int64_t wanted = services::operators::first_wanted(latest);
      QVERIFY(wanted <= first);
      const std::vector<Message> asked(records.begin() + wanted - 1, records.end());
      const std::set<std::int64_t> shown = numbers_on(audit_rows(asked, first));
      for (std::int64_t number = first; number <= last; ++number) QVERIFY(shown.contains(number));
    }
  }

  void changes_showOldAndNewValues() {
    Message high;
    high.set("value", "high").set("before", "450").set("after", "460");
    Message low;
    low.set("value", "low").set("after", "1");
    QCOMPARE(changes_text({high, low}), std::string("high 450 → 460, low – → 1"));
    QCOMPARE(changes_text({}), std::string("–"));
    QVERIFY(changes_text(Message::List(9, high)).ends_with("and 5 more (--json shows them)"));
  }
};

QTEST_GUILESS_MAIN(TstAuditRows)
#include "tst_audit_rows.moc"
