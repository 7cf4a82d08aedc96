// Goal: dates are formatted and parsed correctly in every zone, also around clock changes, and JSON
// only gains fields.
#include "services/catalog/calendar.h"

#include <QTest>
#include <limits>

using namespace cohort;
using namespace cohort::services::catalog;

namespace {

constexpr std::int64_t kHourMs = 3'600'000;

WallTime utc(const char* text) {
  return Calendar().parse(text).value().time;
}

/// Returns the calendar of a plant that started on 2026-03-27 at 12:00 UTC.
Calendar real_time(const char* zone) {
  Calendar calendar = Calendar::in_zone(zone).value();
  calendar.set_origin(utc("2026-03-27T12:00Z"));
  return calendar;
}

/// Returns the time in UTC, or the error.
std::string parsed(const char* zone, const char* text, BareDate bare = BareDate::kStartOfDay) {
  const auto time = Calendar::in_zone(zone).value().parse(text, bare);
  return time ? format_utc(time->time) : time.error().text;
}

}  // namespace

class TstCalendar : public QObject {
  Q_OBJECT

 private slots:
  void plantTime_isADate_onlyWithAnOrigin() {
    QCOMPARE(Calendar::in_zone("Asia/Taipei")->format_plant(29 * kHourMs), "1 d 05:00");
    QCOMPARE(real_time("").format_plant(29 * kHourMs, true), "2026-03-28 17:00:00 UTC");
    QCOMPARE(real_time("America/St_Johns").format_plant(-kHourMs), "2026-03-27 08:30 -02:30");
    QCOMPARE(real_time("Europe/Berlin").format_plant(24 * kHourMs), "2026-03-28 13:00 +01:00");
    QCOMPARE(real_time("Europe/Berlin").format_plant(48 * kHourMs), "2026-03-29 14:00 +02:00");
  }

  void extremePlantTimes_haveNoDate() {
    QVERIFY(!real_time("").to_utc(std::numeric_limits<std::int64_t>::max()));
    QVERIFY(!real_time("").to_utc(std::numeric_limits<std::int64_t>::min()));
  }

  void origin_ignoresMeasurementNoise() {
    for (const char* origin : {"2026-03-27T11:59:59.998Z", "2026-03-27T12:00:00.002Z"}) {
      Calendar calendar;
      calendar.set_origin(utc(origin));
      QCOMPARE(calendar.to_plant_ms(utc("2026-03-27T13:00Z")).value(), kHourMs);
    }
  }

  void bareDate_coversTheLocalDay() {
    QCOMPARE(parsed("", "2026-12-31"), "2026-12-31T00:00:00Z");
    QCOMPARE(parsed("", "2026-12-31", BareDate::kEndOfDay), "2027-01-01T00:00:00Z");
    QCOMPARE(parsed("Asia/Taipei", "2026-12-31", BareDate::kLastSecond), "2026-12-31T15:59:59Z");
    // This day has 23 hours.
    QCOMPARE(parsed("Europe/Berlin", "2026-03-29"), "2026-03-28T23:00:00Z");
    QCOMPARE(parsed("Europe/Berlin", "2026-03-29", BareDate::kEndOfDay), "2026-03-29T22:00:00Z");
    // In Cuba, the clock changes skip and repeat midnight.
    QCOMPARE(parsed("America/Havana", "2024-03-10"), "2024-03-10T05:00:00Z");
    QCOMPARE(parsed("America/Havana", "2024-11-03"), "2024-11-03T04:00:00Z");
  }

  void localTime_needsAZone_andMustBeUnique() {
    QCOMPARE(parsed("Europe/Berlin", "2026-07-01 14:00", BareDate::kEndOfDay),
             "2026-07-01T12:00:00Z");
    QCOMPARE(parsed("Europe/Berlin", "2026-07-01T14:00Z"), "2026-07-01T14:00:00Z");
    QVERIFY(parsed("", "2026-07-01 14:00").contains("has no time zone"));
    QVERIFY(parsed("Europe/Berlin", "2026-03-29 02:30").contains("does not exist"));
    QVERIFY(parsed("Europe/Berlin", "2026-10-25 02:30").ends_with("append +02:00 or +01:00"));
    const auto fixed = Calendar::with_offset(std::chrono::hours(-5)).parse("2026-07-01 14:00");
    QCOMPARE(format_utc(fixed.value().time), "2026-07-01T19:00:00Z");
  }

  void invalidOrAmbiguousText_isRejected() {
    for (const char* text : {"", "soon", "2026-02-30", "03/04/2026", "14:00", "41 d 05:00"}) {
      QVERIFY2(parsed("Europe/Berlin", text).contains("is not a valid time"), text);
    }
    for (const char* zone : {"Mars/Olympus", "Europe", "../etc/passwd"}) {
      QVERIFY2(!Calendar::in_zone(zone), zone);
    }
  }

  void formattedTime_parsesBack_duringAWholeYear() {
    for (const char* zone : {"", "Europe/London", "Australia/Lord_Howe", "America/Havana"}) {
      const Calendar calendar = real_time(zone);
      for (std::int64_t ms = 0; ms < 366 * 24 * kHourMs; ms += kHourMs / 2 + 1'000) {
        const std::string text = calendar.format_plant(ms, true);
        QVERIFY2(calendar.to_plant_ms(calendar.parse(text).value().time) == ms, text.c_str());
      }
    }
  }

  void message_getsDates_andKeepsEverythingElse() {
    const char* const message = "since 0 d 01:00 (due 1 d 00:00:30): wait";
    QCOMPARE(real_time("").with_dates(message),
             "since 2026-03-27 13:00 UTC (due 2026-03-28 12:00:30 UTC): wait");
    QCOMPARE(Calendar().with_dates(message), message);
    QCOMPARE(real_time("").with_dates("since -1 d 22:30:10"), "since 2026-03-27 10:30:10 UTC");
    for (const char* other : {"A-1 d 05:00", "1 d 24:00", "1 d 05:001", "1 d 05:", "2 d 4 h"}) {
      QCOMPARE(real_time("").with_dates(other), other);
    }
  }

  void usersText_isNotTakenForPlantTime() {
    const std::string reason = "0 d 01:00";
    QCOMPARE(
        real_time("").with_dates("since 0 d 01:00:30: 0 d 01:00; until 0 d 02:00", {&reason, 1}),
        "since 2026-03-27 13:00:30 UTC: 0 d 01:00; until 2026-03-27 14:00 UTC");
  }

  void timeOfDay_isOnTheLocalDate() {
    const Calendar taipei = real_time("Asia/Taipei");
    const WallTime now = utc("2026-03-27T20:00Z");  // The next day has begun in Taipei.
    QCOMPARE(format_utc(taipei.parse_time_of_day("2:30", now).value().value().time),
             "2026-03-27T18:30:00Z");
    QVERIFY(!real_time("").parse_time_of_day("02:30", now).value());
    for (const char* other : {"", "14", "2026-03-27 14:00"}) {
      QVERIFY2(!taipei.parse_time_of_day(other, now), other);
    }
  }

  void json_gainsUtcFields_forPointsInTimeOnly() {
    const Calendar calendar = real_time("Asia/Taipei");
    const char* const json = "{\"pm\":[{\"due_ms\":-1000,\"period_ms\":5}],\"plant_time_ms\":0}";
    QCOMPARE(calendar.with_utc_fields(json),
             "{\"pm\":[{\"due_ms\":-1000,\"period_ms\":5,\"due_utc\":\"2026-03-27T11:59:59Z\"}],"
             "\"plant_time_ms\":0,\"plant_time_utc\":\"2026-03-27T12:00:00Z\"}");
    QCOMPARE(Calendar().with_utc_fields(json), json);
    for (const char* other :
         {"{\"reason\":\"{\\\"due_ms\\\":1} \\\\\"}", "{\"due_ms\":null}",
          "{\"due_ms\":1,\"due_utc\":\"x\"}", "{\"due_utc\":\"x\",\"due_ms\":1}", "}\"", ""}) {
      QCOMPARE(calendar.with_utc_fields(other), other);
    }
  }

  void json_prefersTheRecordedTime() {
    for (const char* json :
         {"{\"at_ms\":0,\"at_utc_ms\":60000}", "{\"at_utc_ms\":60000,\"at_ms\":0}"}) {
      QVERIFY(
          real_time("").with_utc_fields(json).ends_with("\"at_utc\":\"1970-01-01T00:01:00Z\"}"));
    }
  }
};

QTEST_GUILESS_MAIN(TstCalendar)
#include "tst_calendar.moc"
