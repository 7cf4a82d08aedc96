// Goal: an import is refused if a member would not keep it, and says what it pushes out.
// Method: check imports of given sizes against the digest of a member with ten hours of readings.
#include "services/programs/cli/history/import_retention.h"

#include <QTest>

namespace cohort::cli {
namespace {

constexpr std::int64_t kFirstStoredHour = 20'000 * 24;  // 2024-10-04

WallTime stored_hour(std::int64_t hour) {
  return {(kFirstStoredHour + hour) * sensors::kHourNs};
}

/// A member with 1,000 readings and 1 MB in each of ten hours, and a budget of 12 MB.
struct RetainingMember {
  RetainingMember() {
    for (std::int64_t hour = 0; hour < 10; ++hour) digest.hours[kFirstStoredHour + hour] = {1'000};
    digest.classes = sensors::ClassDigests();
    usage() = {.limits = {.max_bytes = 12'000'000}, .bytes = 10'000'000, .items = 10'000};
  }
  sensors::ClassUsage& usage() { return digest.classes.value().usage.readings; }

  /// Returns the refusal or the warnings for an import that starts in the given hour.
  std::string check(std::int64_t hour, std::int64_t megabytes) const {
    ImportSizes sizes;
    sizes.readings = {1'000 * megabytes, 1'000'000 * megabytes, stored_hour(hour)};
    const auto warnings = check_retention(digest, sizes, stored_hour(10));
    if (!warnings) return "refused: " + warnings.error().text;
    std::string text;
    for (const std::string& warning : *warnings) text += warning;
    return text;
  }

  sensors::MemberDigest digest;
};

bool is_refused_with(const std::string& outcome, const char* key) {
  return outcome.starts_with("refused") && outcome.contains(key);
}

}  // namespace
}  // namespace cohort::cli

using namespace cohort;
using namespace cohort::cli;

class TstImportRetention : public QObject {
  Q_OBJECT

 private slots:
  void importThatFits_passesSilently() {
    QCOMPARE(RetainingMember().check(-500, 2), std::string());
  }

  void budget_expiresOnlyOlderData() {
    const RetainingMember member;
    QVERIFY(member.check(4, 5).starts_with(
        "to make room for this import, readings before about 2024-10-04 04:00"));
    QVERIFY(is_refused_with(member.check(3, 5), "retention.readings.max_mb"));
    QVERIFY(is_refused_with(member.check(3, 5), "data from the same hour or later uses 7.0 MB"));
    QVERIFY(is_refused_with(member.check(20, 13), "retention.readings.max_mb"));
  }

  void startThatTheStoreRejects_isRefused() {
    RetainingMember member;
    member.usage().limits.max_days = 2;
    QVERIFY(is_refused_with(member.check(-39, 1), "retention.readings.max_days"));
    QCOMPARE(member.check(-37, 1), std::string());
    member.usage().complete_from = stored_hour(0);
    QVERIFY(member.check(-1, 1).ends_with("marked as incomplete"));
    member.usage().accepts_from = stored_hour(0);
    QVERIFY(is_refused_with(member.check(-1, 1), "accepts no readings before 2024-10-04"));
    QCOMPARE(member.check(0, 1), std::string());
    member.digest.classes.value().usage.results.accepts_from = stored_hour(1);
    QVERIFY(is_refused_with(member.check(0, 1), "retention.results.max_mb"));
  }

  void limitInReadings_appliesToBothReleases() {
    RetainingMember member;
    member.usage().limits.max_items = 10'500;
    QVERIFY(is_refused_with(member.check(0, 1), "--keep"));
    member.digest.classes.reset();
    member.digest.room.readings_kept = 10'500;
    QVERIFY(is_refused_with(member.check(0, 1), "plant.max_disk_mb"));
    QVERIFY(member.check(1, 1).starts_with("to make room"));
  }

  void size_followsTheCompression() {
    std::vector<sensors::Reading> readings(10'000);
    for (std::size_t i = 0; i < readings.size(); ++i) {
      readings[i].time.ns = stored_hour(0).ns + static_cast<std::int64_t>(i) * 1'000'000'000;
    }
    ImportSize size;
    size.add(readings);
    QCOMPARE(size.items, 10'000);
    QCOMPARE(size.first, stored_hour(0));
    QVERIFY(size.bytes > 0 && size.bytes < 10'000);
  }
};

QTEST_GUILESS_MAIN(TstImportRetention)
#include "tst_import_retention.moc"
