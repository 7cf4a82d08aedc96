#include "services/programs/cli/simulate/start_list.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <utility>

#include "sensors/table/table.h"
#include "services/plant_book/dispatching/fab.h"
#include "stations/model/limits.h"

namespace cohort::cli {
namespace {

using services::planning::LotStart;

class StartListReader {
 public:
  explicit StartListReader(table::Table& source) : source_(source) {}

  Result<std::vector<LotStart>> read() {
    if (source_.layout().data_rows > kMaxStarts) {
      return make_error(Errc::kLimit, fmt::format("{}: too many rows; the maximum is {}",
                                                  source_.name(), kMaxStarts));
    }
    read_header();
    std::multimap<stations::PlantTime, LotStart> by_time;
    while (error_.empty()) {
      const auto has_row = source_.next(row_);
      if (!has_row) fail(0, has_row.error().text);
      if (!has_row || !*has_row) break;
      const LotStart start = read_start();
      by_time.emplace(start.at_ms, start);
    }
    if (!error_.empty()) return make_error(Errc::kInvalidArgument, error_);
    std::vector<LotStart> starts;
    starts.reserve(by_time.size());
    for (auto& [at_ms, start] : by_time) starts.push_back(std::move(start));
    return starts;
  }

 private:
  static constexpr std::int64_t kMaxStarts = 100'000;
  static constexpr double kMaxHours = 250'000;
  static constexpr std::size_t kRequiredColumns = 3;
  static constexpr auto kColumns = std::to_array<std::string_view>(
      {"lot", "product", "start_hours", "step", "wafers", "priority", "due_hours"});

  void read_header() {
    row_ = source_.layout().header;
    for (std::size_t at = 0; at < source_.columns().size(); ++at) {
      const auto* const known = std::ranges::find(kColumns, table::lowercase(row_.text(at)));
      if (known != kColumns.end() && columns_.emplace(*known, at).second) continue;
      fail(at, fmt::format("unknown or repeated column '{}'; allowed: {}",
                           table::excerpt(row_.text(at)), fmt::join(kColumns, ", ")));
    }
    for (const std::string_view name : std::span(kColumns).first(kRequiredColumns)) {
      if (!columns_.contains(name)) fail(0, fmt::format("the column '{}' is missing", name));
    }
  }

  LotStart read_start() {
    namespace dispatch = services::dispatch;
    for (const std::string_view name : std::span(kColumns).first(kRequiredColumns)) {
      if (text(name).empty()) reject(name, "a value");
    }
    LotStart start;
    start.at_ms = time_ms("start_hours");
    dispatch::ReleaseLots& lot = start.command;
    lot.lot = text("lot");
    lot.product = text("product");
    lot.options.step = count("step", stations::limits::kStepsPerRoute);
    lot.options.wafers = count("wafers", services::simulation::kWafersPerLot);
    if (!text("due_hours").empty()) {
      const stations::PlantTime due_in_ms = time_ms("due_hours") - start.at_ms;
      lot.options.due_in_ms = due_in_ms == 0 ? 1 : due_in_ms;  // Zero would select the default.
    }
    if (const auto priority = dispatch::parse<dispatch::Priority>(text("priority"))) {
      lot.priority = *priority;
    } else if (!text("priority").empty()) {
      reject("priority", dispatch::all_words<dispatch::Priority>());
    }
    return start;
  }

  std::string_view text(std::string_view name) const {
    return columns_.contains(name) ? row_.text(columns_.at(name)) : std::string_view();
  }
  stations::PlantTime time_ms(std::string_view name) {
    const auto hours = source_.quantity(row_, columns_.at(name));
    if (hours && hours->unit.empty() && std::abs(hours->value) <= kMaxHours) {
      return std::llround(hours->value * stations::kPlantHour);
    }
    reject(name, fmt::format("a number up to {}, with a decimal point", kMaxHours));
    return 0;
  }
  /// Returns zero for an empty cell.
  std::uint16_t count(std::string_view name, std::int64_t max) {
    if (text(name).empty()) return 0;
    const auto number = source_.integer(row_, columns_.at(name));
    if (number && number->value >= 1 && number->value <= max)
      return static_cast<std::uint16_t>(number->value);
    reject(name, fmt::format("1 to {}", max));
    return 0;
  }

  void reject(std::string_view name, std::string_view expected) {
    fail(columns_.at(name),
         fmt::format("invalid {} '{}'; expected {}", name, table::excerpt(text(name)), expected));
  }
  void fail(std::size_t column, std::string_view problem) {
    if (error_.empty())
      error_ = fmt::format("{}: {}", source_.location(row_.line, column), problem);
  }

  table::Table& source_;
  table::Row row_;
  std::map<std::string_view, std::size_t> columns_;
  std::string error_;  ///< The first error.
};

}  // namespace

Result<std::vector<LotStart>> parse_start_list(std::string text, const std::string& name) {
  const auto file = table::TableFile::from_bytes(std::move(text), name);
  if (!file) return std::unexpected(file.error());
  auto source = table::Table::open(*file, {.decimal_mark = table::DecimalMark::kPoint});
  if (!source) return std::unexpected(source.error());
  return StartListReader(*source).read();
}

}  // namespace cohort::cli
