#include "services/planning/simulation/config/fab_writer.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <span>
#include <vector>

#include "services/planning/simulation/config/fab_fields.h"
#include "services/planning/simulation/config/time_text.h"
#include "services/plant_book/dispatching/fab_calendar.h"
#include "stations/config/calendar_reader.h"

namespace cohort::services::simulation {
namespace {

/// Quotes a TOML string.
std::string in_quotes(std::string_view text) {
  std::string made = "\"";
  for (const char letter : text) {
    if (static_cast<unsigned char>(letter) < ' ' || letter == '\x7f') {
      made += fmt::format("\\u{:04x}", int{letter});
      continue;
    }
    if (letter == '"' || letter == '\\') made += '\\';
    made += letter;
  }
  return made + "\"";
}

/// Writes one element of the fab, either as an inline table or with one key per line.
class PartWriter {
 public:
  PartWriter(const Fab& fab, std::string_view between) : fab_(fab), between_(between) {}

  const std::string& text() const { return text_; }

  void add(std::string_view key, std::string_view value) {
    if (!text_.empty()) text_ += between_;
    text_ += fmt::format("{} = {}", key, value);
  }
  void alias(std::string_view /*key*/, std::string_view /*released_key*/) {}
  void name(const std::string& value) { add("name", in_quotes(value)); }
  void integer(std::string_view key, auto value, std::int64_t default_value, std::int64_t,
               std::int64_t)
    requires std::signed_integral<decltype(value)> || (sizeof(value) < 8)
  {
    if (std::int64_t{value} != default_value) add(key, std::to_string(value));
  }
  void integer(std::string_view key, std::uint64_t value, std::uint64_t default_value, std::int64_t,
               std::int64_t) {
    if (value != default_value) add(key, std::to_string(value));
  }
  void word(std::string_view key, auto value, const auto& words, bool writes_first = false) {
    if (writes_first || static_cast<std::size_t>(value) != 0) {
      add(key, in_quotes(words[static_cast<std::size_t>(value)]));
    }
  }
  void flag(std::string_view key, bool value, bool default_value) {
    if (value != default_value) add(key, value ? "true" : "false");
  }
  void minutes(std::string_view key, Ms value, Ms default_value) {
    if (value != default_value) add(key, time_text(value, kMinute, 5));
  }
  void hours(std::string_view key, Ms value, Ms default_value) {
    if (value != default_value) add(key, time_text(value, kHour, 7));
  }
  void working_hours(const stations::WorkingHours& value) {
    if (!value.is_set()) return;
    const Ms per_day = value.is_always ? kDay : value.shifts.front().end_ms;
    const int days = static_cast<int>(std::min<std::size_t>(value.shifts.size(), 7));
    if (per_day > kDay || value != stations::daily_hours(0, per_day, days)) {
      return add("hours", in_quotes(format_hours(value)));
    }
    hours("hours_per_day", per_day, kDay);
    integer("days_per_week", days, 7, 1, 7);
  }
  void ago(std::string_view key, Ms value) { hours(key, -value, 0); }
  void share(std::string_view key, std::uint32_t value, std::uint32_t default_value) {
    if (value != default_value) add(key, time_text(value, kWhole / 100, 4));
  }
  bool has(std::string_view, bool is_present) const { return is_present; }
  template <typename Part>
  void part(std::string_view key, Part& part, bool is_present, const auto& fields) {
    if (is_present) add(key, inline_table(part, fields));
  }
  template <typename Part>
  void list(std::string_view key, std::vector<Part>& parts, const auto& fields) {
    if (parts.empty()) return;
    std::string rows;
    for (Part& part : parts) rows += "  " + inline_table(part, fields) + ",\n";
    add(key, "[\n" + rows + "]");
  }

  // ---- references
  void group(std::string_view key, std::uint16_t group) {
    add(key, in_quotes(fab_.groups[group].name));
  }
  void crews(std::string_view key, CrewSet crews) {
    std::string names;
    for (std::size_t at = 0; at < fab_.crews.size(); ++at) {
      if ((crews >> at & 1) == 0) continue;
      names += (names.empty() ? "" : ", ") + in_quotes(fab_.crews[at].name);
    }
    if (!names.empty()) add(key, "[" + names + "]");
  }
  void setup(std::string_view key, std::uint16_t setup, std::uint16_t) {
    if (setup != 0) add(key, in_quotes(fab_.setups[setup].name));
  }
  void route(std::string_view key, std::uint16_t route) {
    add(key, in_quotes(fab_.routes[route].name));
  }
  const Route& route_with(std::uint32_t step) const {
    return *std::prev(std::ranges::upper_bound(fab_.routes, step, {}, &Route::first));
  }
  void route_of_step(std::string_view key, std::uint32_t step) {
    add(key, in_quotes(route_with(step).name));
  }
  void step(std::string_view key, std::uint32_t step) {
    if (step != kNoStep) add(key, std::to_string(step - route_with(step).first + 1));
  }

  void step_of_route(std::string_view key, std::uint32_t step) {
    if (step == kNoStep) return;
    const Route& route = route_with(step);
    add(key,
        fmt::format("{{ route = {}, step = {} }}", in_quotes(route.name), step - route.first + 1));
  }

 private:
  template <typename Part>
  std::string inline_table(Part& part, const auto& fields) const {
    PartWriter inner(fab_, ", ");
    fields(inner, part);
    return "{ " + inner.text() + " }";
  }

  const Fab& fab_;
  std::string_view between_;
  std::string text_;
};

class FabWriter {
 public:
  explicit FabWriter(const Fab& fab) : fab_(fab) {
    if (has_shifts(fab) || !fab.crews.empty()) return;
    // Omit the keys that have no effect without people.
    for (ToolGroup& group : fab_.groups) group.attendance = Attendance::kPaused;
    for (LotType& type : fab_.lots) type.is_due_in_working_time = false;
  }

  std::string write(std::string_view name, std::string_view policy) {
    text_ = fmt::format(
        "# A fab for simulation only: cohort simulate FILE (docs/formats/simulation.md).\n"
        "[plant]\nname = {}\n{}\n[simulation]\n",
        in_quotes(name),
        fab_.dates.time_zone.empty() ? ""
                                     : "time_zone = " + in_quotes(fab_.dates.time_zone) + "\n");
    write_dates();
    if (!policy.empty()) text_ += fmt::format("policy = {}\n", in_quotes(policy));
    if (fab_.transport.mean > 0) {
      PartWriter transport(fab_, ", ");
      distribution_fields(transport, fab_.transport);
      text_ += fmt::format("transport = {{ {} }}\n", transport.text());
    }
    if (fab_.vehicles != kNoGroup) {
      text_ += fmt::format("vehicles = {}\n", in_quotes(fab_.groups[fab_.vehicles].name));
    }
    write_rows("crews", fab_.crews, [](auto& io, Crew& crew) { crew_fields(io, crew); });
    write_rows("in_process", fab_.initial,
               [](auto& io, InitialLot& lot) { initial_fields(io, lot); });
    for (std::uint16_t at = 0; at < fab_.group_count(); ++at) write_group(at);
    for (const Route& route : fab_.routes) write_route(route);
    for (LotType& type : fab_.lots) {
      PartWriter part(fab_, "\n");
      type_fields(part, type);
      text_ += "\n[[simulation.lots]]\n" + part.text() + "\n";
    }
    return std::move(text_);
  }

 private:
  /// Writes a TOML array with one element per line.
  template <typename Part>
  void write_rows(std::string_view key, std::span<Part> parts, const auto& fields) {
    if (parts.empty()) return;
    text_ += fmt::format("{} = [\n", key);
    for (Part& part : parts) {
      PartWriter row(fab_, ", ");
      fields(row, part);
      text_ += "  { " + row.text() + " },\n";
    }
    text_ += "]\n";
  }
  template <typename Part>
  void write_rows(std::string_view key, std::vector<Part>& parts, const auto& fields) {
    write_rows(key, std::span<Part>(parts), fields);
  }

  void write_dates();
  void write_group(std::uint16_t number);
  void write_route(const Route& route);

  Fab fab_;
  std::string text_;
};

void FabWriter::write_dates() {
  std::string holidays;
  for (const std::int64_t day : fab_.dates.holidays) {
    holidays += (holidays.empty() ? "" : ", ") + in_quotes(stations::format_day(day));
  }
  if (!holidays.empty()) text_ += "holidays = [" + holidays + "]\n";
  if (fab_.dates.start_day == stations::default_start_day(fab_.dates)) return;
  text_ += "simulation_start = " + in_quotes(stations::format_day(fab_.dates.start_day)) + "\n";
}

void FabWriter::write_group(std::uint16_t number) {
  PartWriter part(fab_, "\n");
  group_fields(part, fab_.groups[number]);
  text_ += "\n[[simulation.groups]]\n" + part.text() + "\n";
  std::string setups;
  for (std::size_t at = 1; at < fab_.setups.size(); ++at) {
    const Setup& setup = fab_.setups[at];
    if (setup.group != number) continue;
    const std::string min =
        setup.min_lots > 0 ? fmt::format(", min_lots = {}", setup.min_lots) : "";
    setups += fmt::format("  {{ name = {}{} }},\n", in_quotes(setup.name), min);
  }
  if (!setups.empty()) text_ += "setups = [\n" + setups + "]\n";
  std::string changeovers;
  for (const Changeover& changeover : fab_.changeovers) {
    if (fab_.setups[changeover.to].group != number) continue;
    const std::string from =
        changeover.from == 0
            ? ""
            : fmt::format("from = {}, ", in_quotes(fab_.setups[changeover.from].name));
    const std::string spread =
        changeover.half_width == 0
            ? ""
            : ", spread_minutes = " + time_text(changeover.half_width, kMinute, 5);
    changeovers += fmt::format("  {{ {}to = {}, minutes = {}{} }},\n", from,
                               in_quotes(fab_.setups[changeover.to].name),
                               time_text(changeover.length, kMinute, 5), spread);
  }
  if (!changeovers.empty()) text_ += "changeovers = [\n" + changeovers + "]\n";
}

void FabWriter::write_route(const Route& route) {
  text_ += fmt::format("\n[[simulation.routes]]\nname = {}\n", in_quotes(route.name));
  const Route& like = fab_.routes[route.like];
  if (fab_.vehicles != kNoGroup && like.first != route.first) {
    text_ += fmt::format("same_steps_as = {}\n", in_quotes(like.name));
  }
  write_rows("steps", std::span(fab_.steps).subspan(route.first, route.steps),
             [](auto& io, Step& step) { step_fields(io, step); });
}

}  // namespace

std::string write_fab(const Fab& fab, std::string_view name, std::string_view policy) {
  return FabWriter(fab).write(name, policy);
}

}  // namespace cohort::services::simulation
