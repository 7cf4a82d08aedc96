// Goal: no public call of the toolkit costs more multicasts or bytes than its row of
// platform/tools/costs.md says, and none is without a row. Method: each is made in groups of two
// sizes on a plant in memory, and the daemons' own counters are read before and after.
#include <QtTest>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "cost_table.h"
#include "program/paths.h"
#include "tidy/public_calls.h"

using namespace cohort;
using test::Cost;
using test::CostBook;
using test::CostRow;
using test::Price;

namespace {

std::string text_of(const std::filesystem::path& path) {
  std::ifstream file(path);
  std::stringstream text;
  text << file.rdbuf();
  return text.str();
}

/// "ReplicatedData::update (ordered)" -> "ReplicatedData::update".
std::string function_of(const std::string& call) {
  return call.substr(0, call.find(' '));
}

}  // namespace

class TstCosts : public QObject {
  Q_OBJECT

  const std::filesystem::path root_{tests::source_path()};
  CostBook small_{2};
  CostBook large_{4};
  std::map<std::string, CostRow> rows_;

  /// Every call that has a price, with the header that declares it.
  std::map<std::string, std::string> declared() const {
    std::vector<std::filesystem::path> headers{root_ / "platform/client/process.h"};
    for (const auto& entry : std::filesystem::directory_iterator(root_ / "platform/tools")) {
      if (entry.path().extension() == ".h") headers.push_back(entry.path());
    }
    std::map<std::string, std::string> calls;
    for (const auto& header : headers) {
      for (const auto& call : tidy::public_calls(text_of(header))) {
        calls.emplace(call.name,
                      header.lexically_relative(root_).string() + ":" + std::to_string(call.line));
      }
    }
    return calls;
  }

 private slots:
  void initTestCase() {
    for (const auto& [tool, measure] : test::CostsOf::all()) {
      measure(small_);
      measure(large_);
    }
    std::vector<std::string> faults;
    rows_ = test::read_cost_table(text_of(root_ / "platform/tools/costs.md"), faults);
    for (const std::string& fault : faults) qWarning("platform/tools/costs.md: %s", fault.c_str());
    QVERIFY2(faults.empty(), "the table is as it should be");
  }

  void publicCall_hasARow_andWasMeasured() {
    std::set<std::string> in_table;
    std::set<std::string> measured;
    for (const auto& [call, row] : rows_) in_table.insert(function_of(call));
    for (const auto& [call, cost] : small_.costs()) measured.insert(function_of(call));
    std::size_t missing = 0;
    for (const auto& [call, where] : declared()) {
      if (!measured.contains(call)) {
        ++missing;
        qWarning("%s: nobody measures %s: add it to tests/unit/tools/costs", where.c_str(),
                 call.c_str());
      } else if (!in_table.contains(call)) {
        ++missing;
        qWarning("%s: %s has no row in platform/tools/costs.md", where.c_str(), call.c_str());
      }
    }
    QCOMPARE(missing, std::size_t{0});
  }

  void row_namesACall_thatThereIs() {
    const auto calls = declared();
    for (const auto& [call, row] : rows_) {
      QVERIFY2(calls.contains(function_of(call)), call.c_str());
      QVERIFY2(small_.costs().contains(call), (call + " was not measured").c_str());
    }
  }

  void call_costsAtMostWhatItsRowAllows() {
    std::size_t dear = 0;
    for (const CostBook* book : {&small_, &large_}) {
      for (const auto& [call, cost] : book->costs()) {
        const auto row = rows_.find(call);
        const std::string more =
            row == rows_.end() ? "no row" : test::beyond(row->second, cost, book->members());
        if (more.empty()) continue;
        ++dear;
        qWarning("%s, %d members: %s; measured:\n%s", call.c_str(), book->members(), more.c_str(),
                 test::row_of(call, small_, large_).c_str());
      }
    }
    QCOMPARE(dear, std::size_t{0});
  }

  void costBeyondItsRow_isTold() {
    CostRow row;
    QVERIFY(Price::parse("1 + 2 n", row.cbcasts));
    QVERIFY(Price::parse("n", row.bytes));
    QCOMPARE(test::beyond(row, {5, 0, 0, 2}, 2), std::string());
    QCOMPARE(test::beyond(row, {6, 0, 0, 2}, 2), std::string("6 CBCASTs where 5 are allowed"));
    QCOMPARE(test::beyond(row, {5, 1, 0, 3}, 2),
             std::string("1 ABCASTs where 0 are allowed, 3 bytes where 2 are allowed"));
    QVERIFY(!Price::parse("some", row.bytes));
    QVERIFY(!Price::parse("", row.bytes));
  }

  void tableWithABadRow_isRefused() {
    std::vector<std::string> faults;
    const auto rows = test::read_cost_table(
        "| `a`, `b` (late) | 1 | 0 | 0 | 10 + 5 n | 1 CBCAST |\n| `a` | 0 | 0 | 0 | 0 | - |\n"
        "| `c` | many | 0 | 0 | 0 | - |\n| `d` | 0 |\n",
        faults);
    QCOMPARE(faults.size(), std::size_t{3});
    QCOMPARE(rows.at("b (late)").bytes.in(3), std::int64_t{25});
  }
};

QTEST_GUILESS_MAIN(TstCosts)
#include "tst_costs.moc"
