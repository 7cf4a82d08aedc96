#include "peers/influxql_questions.h"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>

namespace cohort::peers {
namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000;
constexpr std::int64_t kHourS = 3'600;
constexpr std::int64_t kDayS = 24 * kHourS;

std::int64_t seconds_at(int month, unsigned day) {
  using namespace std::chrono;
  const year_month_day date{year(2026), std::chrono::month(static_cast<unsigned>(month)),
                            std::chrono::day(day)};
  return sys_days(date).time_since_epoch().count() * kDayS;
}

template <std::size_t N>
std::string one_of(Rng& random, const std::array<const char*, N>& words) {
  return words[random.below(N)];
}

sensors::Reading make_reading(Rng& random, std::int64_t seconds, std::size_t sensor) {
  sensors::Reading reading;
  reading.time.ns = seconds * kSecondNs;
  if (sensor == 1) reading.time.ns += static_cast<std::int64_t>(random.below(kSecondNs));
  reading.time_error_ns = static_cast<std::int64_t>(random.below(1'000'000));
  reading.plant_ms = seconds - seconds_at(1, 1);
  reading.value = sensor == 3 ? static_cast<double>(random.below(6))
                              : std::round((random.unit() * 200 - 40) * 100) / 100;
  reading.value_error = 0.25;
  const double bad = sensor == 2 ? 0.2 : 0.02;
  if (random.chance(sensor == 2 ? 0.5 : 0.05)) reading.quality = sensors::Quality::kUncertain;
  if (random.chance(bad)) reading.quality = sensors::Quality::kBad;
  if (!reading.usable()) reading.value = reading.value_error = 0;
  return reading;
}

class QuestionMaker {
 public:
  QuestionMaker(Rng& random, const std::vector<SensorHistory>& histories)
      : random_(random), histories_(histories) {}

  Question make() {
    is_raw_ = random_.chance(0.25);
    const bool is_spring = random_.chance(0.5);
    begin_ = is_spring ? seconds_at(3, 19) : seconds_at(10, 19);
    if (random_.chance(0.25)) choose_transform();
    const std::string columns = this->columns();
    const std::string where = conditions();
    if (!is_raw_ && (!transform_.empty() || random_.chance(0.75))) group_by_time();
    const std::string source = this->source();
    const std::string group = this->group();
    const std::string order = this->order();
    const std::string cut = this->cut();
    question_.text = fmt::format("SELECT {} FROM {} WHERE {}{}{}{}{}{}", columns, source, where,
                                 group, fill_, order, cut, zone());
    return question_;
  }

 private:
  std::string source() {
    return one_of(random_, std::array{"readings", "\"readings\"", "\"autogen\".\"readings\"",
                                      "plant..readings", "readings"});
  }

  std::string field() {
    return random_.chance(0.7)
               ? one_of(random_, std::array{"value", "\"value\"", "value::field"})
               : one_of(random_, std::array{"value_error", "quality", "time_error_ns", "plant_ms"});
  }

  void choose_transform() {
    question_.has_transform = true;
    transform_ = one_of(
        random_, std::array{"derivative({})", "derivative({}, 10m)", "difference({})",
                            "DIFFERENCE({})", "moving_average({}, 2)", "moving_average({}, 5)"});
  }

  std::string term() {
    return transform_.empty() ? plain_term() : fmt::format(fmt::runtime(transform_), plain_term());
  }

  std::string plain_term() {
    if (is_raw_) return field();
    if (random_.chance(0.1)) return fmt::format("percentile({}, {})", field(), random_.below(101));
    const std::string function =
        one_of(random_, std::array{"mean", "median", "sum", "count", "min", "max", "first", "last",
                                   "spread", "stddev", "MEAN", "Last"});
    return fmt::format("{}({})", function, field());
  }

  std::string columns() {
    std::string all;
    const std::size_t count = random_.chance(0.6) ? 1 : 1 + random_.below(4);
    for (std::size_t i = 0; i < count; ++i) {
      all += (i == 0 ? "" : ", ") + column();
      if (random_.chance(0.1)) all += fmt::format(" AS \"c {}\"", i);
    }
    return all;
  }

  /// Generates a column expression, sometimes with the kind of arithmetic that Grafana's query
  /// editor produces.
  std::string column() {
    if (random_.chance(0.75)) return term();
    const std::string number = one_of(random_, std::array{"2", "1.5", "100", "-3", "0.25"});
    switch (random_.below(6)) {
      case 0:
        return fmt::format("{} / {}", term(), number);
      case 1:
        return fmt::format("{} * {} + 32", term(), number);
      case 2:
        return fmt::format("{} - {}", term(), term());
      case 3:
        return fmt::format("({} + {}) / 2", term(), term());
      case 4:
        return fmt::format("{} - {} * {}", number, term(), number);
      default:
        return fmt::format("-{} + 1 - 2 - 3", term());
    }
  }

  // ---- WHERE

  std::string conditions() {
    std::vector<std::string> all;
    if (random_.chance(0.6)) {
      all.push_back(sensor());
    } else {
      has_multiple_sensors_ = true;
      all.push_back(several_sensors());
    }
    bounds(all);
    if (random_.chance(0.12)) all.push_back(condition_of_field());
    for (std::size_t i = all.size(); i > 1; --i) std::swap(all[i - 1], all[random_.below(i)]);
    return fmt::format("{}", fmt::join(all, random_.chance(0.5) ? " AND " : " and "));
  }

  const std::string& any_sensor() {
    return histories_[random_.below(histories_.size())].sensor.name;
  }

  std::string sensor() {
    const std::string name = any_sensor();
    switch (random_.below(4)) {
      case 0:
        return fmt::format("(\"sensor\"::tag = '{}')", name);
      case 1:
        return fmt::format("'{}' = sensor", name);
      case 2:
        return fmt::format("\"sensor\" =~ /^{}$/", name);
      default:
        return fmt::format("sensor = '{}'", name);
    }
  }

  std::string several_sensors() {
    switch (random_.below(5)) {
      case 0:
        return fmt::format("(sensor = '{}' OR sensor = '{}')", any_sensor(), any_sensor());
      case 1:
        return fmt::format("sensor != '{}'", any_sensor());
      case 2:
        return "station =~ /^M/";
      case 3:
        return fmt::format("(station !~ /Lab/ AND (sensor <> '{}' OR unit = 'Pa'))", any_sensor());
      default:
        return fmt::format("sensor =~ /^({}|{})$/", any_sensor(), any_sensor());
    }
  }

  std::string condition_of_field() {
    switch (random_.below(4)) {
      case 0:
        return "value > 20";
      case 1:
        return "quality = 0";
      case 2:
        return "(value < -10.5 OR value >= 100)";
      default:
        return "3 < value";
    }
  }

  /// Adds time bounds, sometimes with several lower or upper bounds. The most restrictive bound
  /// applies.
  void bounds(std::vector<std::string>& all) {
    const bool is_open = random_.chance(0.06);
    const std::int64_t from = begin_ + static_cast<std::int64_t>(random_.below(15 * kDayS));
    const std::int64_t to = from + static_cast<std::int64_t>(random_.below(8 * kDayS));
    has_begin_ = !is_open || random_.chance(0.5);
    has_end_ = !is_open || !has_begin_;
    if (has_begin_) all.push_back(bound(from, true));
    if (has_end_) all.push_back(bound(to, false));
    if (has_begin_ && random_.chance(0.15)) all.push_back(bound(from - 5 * kHourS, true));
    if (has_end_ && random_.chance(0.15)) all.push_back(bound(to + 50'000, false));
  }

  std::string bound(std::int64_t seconds, bool is_begin) {
    const bool is_equal = random_.chance(0.5);
    const std::string moment = this->moment(seconds);
    const char* const smaller = is_equal ? "<=" : "<";
    const char* const greater = is_equal ? ">=" : ">";
    if (random_.chance(0.1)) {
      return fmt::format("{} {} time", moment, is_begin ? smaller : greater);
    }
    return fmt::format("time {} {}", is_begin ? greater : smaller, moment);
  }

  std::string moment(std::int64_t seconds) {
    const std::chrono::sys_seconds at{std::chrono::seconds(seconds)};
    switch (random_.below(11)) {
      case 0:
        return fmt::format("{}", seconds * kSecondNs);
      case 1:
        return fmt::format("{}s", seconds);
      case 2:
        return fmt::format("{}h", seconds / kHourS);
      case 3:
        return fmt::format("{}h{}m", seconds / kHourS, seconds / 60 % 60);
      case 4:
        return fmt::format("'{:%Y-%m-%d}'", at);
      case 5:
        return fmt::format("'{:%Y-%m-%d %H:%M:%S}'", at);
      case 6:
        return fmt::format("'{:%Y-%m-%d %H:%M:%S}.{}'", at, random_.below(999'999));
      case 7:
        return fmt::format("'{:%Y-%m-%dT%H:%M:%S}Z'", at);
      case 8:
        return fmt::format("'{:%Y-%m-%dT%H:%M:%S}.5+05:30'", at);
      case 9:
        return fmt::format("'{:%Y-%m-%dT%H:%M:%S}Z' - 1d + 90m", at);
      default:
        return fmt::format("{}ms", seconds * 1'000 + 250);
    }
  }

  // ---- other clauses

  void group_by_time() {
    std::string step = one_of(random_, std::array{"1h", "2h", "6h", "8h", "12h", "1d", "1d", "1d",
                                                  "7h", "90m", "1h30m", "2d", "1w", "600s"});
    // An open-ended range returns every interval since the first reading or up to the current time,
    // so use long intervals to limit the result size.
    if (!has_begin_ || !has_end_) step = "1d";
    question_.step = step;
    question_.has_open_start = !has_begin_;
    // Given an offset but no start time, InfluxDB 1.6.7 returns every interval since 1677.
    question_.has_offset = has_begin_ && random_.chance(0.3);
    const std::string offset =
        one_of(random_, std::array{"6h", "-6h", "1h", "30m", "30h", "-15m", "22h"});
    time_ = question_.has_offset ? fmt::format("time({}, {})", step, offset)
                                 : fmt::format("time({})", step);
    if (random_.chance(0.7)) {
      fill_ =
          one_of(random_, std::array{" fill(null)", " fill(none)", " fill(none)", " fill(previous)",
                                     " fill(linear)", " fill(0)", " fill(-1.5)", " fill(100)"});
    }
  }

  std::string group() {
    std::string all = time_;
    if (has_multiple_sensors_ || random_.chance(0.2)) {
      all += std::string(all.empty() ? "" : ", ") +
             one_of(random_, std::array{"sensor", "\"sensor\"::tag", "*", "sensor, station"});
    }
    return all.empty() ? "" : " GROUP BY " + all;
  }

  std::string order() {
    return random_.chance(0.3)   ? " ORDER BY time DESC"
           : random_.chance(0.1) ? " ORDER BY time"
                                 : "";
  }

  std::string cut() {
    std::string all;
    if (random_.chance(0.25)) all += fmt::format(" LIMIT {}", random_.below(12));
    if (random_.chance(0.12)) all += fmt::format(" OFFSET {}", random_.below(5));
    if (random_.chance(0.06)) all += fmt::format(" SLIMIT {}", 1 + random_.below(3));
    return all;
  }

  std::string zone() {
    if (random_.chance(0.6)) return "";
    question_.zone = one_of(random_, std::array{"Europe/Berlin", "Asia/Taipei", "America/New_York",
                                                "Asia/Kolkata", "Australia/Lord_Howe", "UTC"});
    return fmt::format(" tz('{}')", question_.zone);
  }

  Rng& random_;
  const std::vector<SensorHistory>& histories_;
  Question question_;
  std::int64_t begin_ = 0;
  bool is_raw_ = false;
  bool has_multiple_sensors_ = false;
  bool has_begin_ = true;
  bool has_end_ = true;
  std::string transform_;  ///< Format of a transformed term; empty if there is no transform.
  std::string time_;
  std::string fill_;
};

}  // namespace

std::vector<SensorHistory> make_readings(Rng random) {
  std::vector<SensorHistory> all{{{"Ma.temperature", "Ma", "temperature", "C"}, {}},
                                 {{"Ma.flow", "Ma", "flow", "sccm"}, {}},
                                 {{"Mb.pressure", "Mb", "pressure", "Pa"}, {}},
                                 {{"Lab.count", "Lab", "count", "pcs"}, {}},
                                 {{"Lab.late", "Lab", "level", "mm"}, {}}};
  constexpr std::array<std::int64_t, 5> kPauses{600, 1'700, 900, 1'800, 40'000};
  for (std::size_t i = 0; i < all.size(); ++i) {
    for (const std::int64_t begin : {seconds_at(3, 19), seconds_at(10, 19)}) {
      std::int64_t at = begin;
      while (at < begin + 20 * kDayS) {
        all[i].readings.push_back(make_reading(random, at, i));
        at += kPauses[i];
        if (i == 1 || i == 4) at += static_cast<std::int64_t>(random.below(2'000));
        if (random.chance(0.01)) at += static_cast<std::int64_t>(random.below(30)) * kHourS;
      }
    }
  }
  return all;
}

Question make_question(Rng random, const std::vector<SensorHistory>& histories) {
  return QuestionMaker(random, histories).make();
}

}  // namespace cohort::peers
