#include "services/programs/cli/wip/wip_sheet.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cmath>
#include <numeric>
#include <optional>
#include <utility>

#include "platform/base/time_text.h"
#include "services/plant_book/types/limits.h"
#include "services/programs/cli/wip/wip_columns.h"

namespace cohort::cli {
namespace {

using services::catalog::BareDate;
using services::dispatch::ImportedLot;
using services::dispatch::ImportLots;
using SlotList = std::vector<std::uint8_t>;

constexpr std::size_t kMaxWipErrorsListed = 20;
constexpr std::size_t kMaxWipSlot = services::dispatch::limits::kWafersPerLot;
constexpr std::string_view kWipSeparators = " \t\r\n,;";

std::vector<std::string> split_wip_items(std::string_view text) {
  std::vector<std::string> items;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find_first_of(kWipSeparators), text.size());
    if (end > 0) items.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return items;
}

/// Parses a list such as "1-4, 6". Returns no value if it is malformed or names a slot twice.
std::optional<SlotList> parse_slot_list(std::string_view text) {
  const auto skip = [&text](std::string_view letters) {
    text.remove_prefix(std::min(text.find_first_not_of(letters), text.size()));
  };
  const auto take_slot = [&text]() -> std::uint8_t {
    std::uint8_t slot = 0;
    const char* const end = std::from_chars(text.data(), text.data() + text.size(), slot).ptr;
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    return slot;
  };
  SlotList slots;
  for (skip(kWipSeparators); !text.empty(); skip(kWipSeparators)) {
    const std::uint8_t first = take_slot();
    std::uint8_t last = first;
    skip(" ");
    for (const std::string_view dash : {"-", "\u2013", ".."}) {
      if (!text.starts_with(dash)) continue;
      text.remove_prefix(dash.size());
      skip(" ");
      last = take_slot();
      break;
    }
    if (first < 1 || last < first || last > kMaxWipSlot) return std::nullopt;
    for (std::uint8_t slot = first; slot <= last; ++slot) {
      if (std::ranges::find(slots, slot) != slots.end()) return std::nullopt;
      slots.push_back(slot);
    }
  }
  return slots;
}

/// Returns true if a cell says that there is nothing to enter.
bool is_blank_cell(std::string_view text) {
  return table::is_one_of(table::lowercase(text),
                          {"", "-", "--", "\u2013", "\u2014", "n/a", "none"});
}

/// Returns true if a text says that a lot must not be processed.
bool mentions_hold(std::string_view text) {
  const std::string words = " " + normalize_words(text) + " ";
  const auto has_any = [&words](std::initializer_list<std::string_view> phrases) {
    return std::ranges::any_of(phrases,
                               [&words](std::string_view each) { return words.contains(each); });
  };
  return has_any(
             {" hold ", " held ", " onhold ", " blocked ", " quarantine", " do not process "}) &&
         !has_any({" no hold ", " not on hold ", " off hold ", " hold released "});
}

/// Converts the rows of one table, and collects the errors in their cells.
class WipRowReader {
 public:
  WipRowReader(const table::Table& table, WipColumns columns, const WipSheetOptions& options,
               std::vector<std::size_t> unused, table::ReadReport& report)
      : table_(table),
        columns_(std::move(columns)),
        options_(options),
        unused_(std::move(unused)),
        report_(report) {}

  ImportedLot read(table::Row& row) {
    row_ = &row;
    read_as_displayed(row);
    required(WipField::kLot, "the lot name");
    ImportedLot lot{id(WipField::kLot), text(WipField::kProduct)};
    if (lot.product.empty()) lot.product = options_.product;
    if (lot.product.empty()) fail(WipField::kProduct, "the product is missing; see --product");
    read_step(lot);
    read_wafers(lot);
    lot.box = id(WipField::kBox);
    lot.idle_ms = age_ms(WipField::kIdleTime);
    lot.last_step_utc_ms = utc_ms(WipField::kLastOpDate, BareDate::kStartOfDay);
    lot.in_zone_ms = age_ms(WipField::kZoneTime);
    lot.zone_start_utc_ms = utc_ms(WipField::kZoneDate, BareDate::kStartOfDay);
    lot.due_utc_ms = utc_ms(WipField::kDueDate, BareDate::kLastSecond);
    // An age is often computed from the date beside it, and only the date stays true.
    if (lot.last_step_utc_ms != 0) lot.idle_ms = 0;
    if (lot.zone_start_utc_ms != 0) lot.in_zone_ms = 0;
    lot.hold = hold_reason();
    apply_status(lot);
    if (lot.hold.empty()) check_unused_cells();
    lot.priority = priority();
    lot.comment = text(WipField::kComment);
    return lot;
  }

  void add_error(std::string message) {
    if (++error_count_ <= kMaxWipErrorsListed) errors_.push_back(std::move(message));
  }

  Result<void> finish() {
    if (error_count_ == 0) return {};
    if (error_count_ > errors_.size()) {
      errors_.push_back(fmt::format("and {} more", error_count_ - errors_.size()));
    }
    return make_error(Errc::kInvalidArgument,
                      fmt::format("nothing was imported, because {} has errors:\n  {}",
                                  table_.name(), fmt::join(errors_, "\n  ")));
  }

 private:
  void read_as_displayed(table::Row& row) {
    using enum WipField;
    for (const auto& [field, column] : columns_) {
      row.unmerge(column);
      const bool is_id = field == kLot || field == kBox || field == kProduct ||
                         field == kOperation || field == kWaferIds;
      if (!is_id || column >= row.cells.size()) continue;
      table::InputCell& cell = row.cells[column];
      const bool is_rounded = cell.appearance == table::Appearance::kRounded;
      if (options_.is_release4_plant &&
          (is_rounded || cell.appearance == table::Appearance::kHidden)) {
        report_.warnings.push_back(fmt::format(
            "{}: {}. It is imported as {}", location(field), table::describe_appearance(cell),
            table::excerpt(is_rounded ? cell.displayed : cell.text)));
      } else if (cell.is_doubtful()) {
        fail(field, table::describe_appearance(cell));
      }
      cell.text = is_rounded ? cell.displayed : cell.as_id();
    }
  }

  /// Returns the field's cell, or an empty string if it is blank or the table has no such column.
  std::string text(WipField field) const {
    const auto column = columns_.find(field);
    if (column == columns_.end() || is_blank_cell(row_->text(column->second))) return {};
    return std::string(row_->text(column->second));
  }

  std::string location(WipField field) const {
    const auto column = columns_.find(field);
    return column == columns_.end() ? fmt::format("{}:{}", table_.name(), row_->line)
                                    : table_.location(row_->line, column->second);
  }

  void fail(WipField field, std::string_view problem) {
    add_error(fmt::format("{}: {}", location(field), problem));
  }

  void reject(WipField field, std::string_view problem) {
    fail(field, fmt::format("'{}' {}", table::excerpt(text(field)), problem));
  }

  std::string required(WipField field, std::string_view what) {
    if (text(field).empty()) fail(field, fmt::format("{} is missing", what));
    return text(field);
  }

  std::string id(WipField field) {
    std::string name = hyphenate_id(text(field));
    if (table::lowercase(name).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_./") !=
        std::string::npos) {
      reject(field, "is not a valid ID; use letters, digits, '-', '_', '.' or '/'");
    } else if (name != text(field)) {
      report_.lines.push_back(
          fmt::format("  {}: '{}' becomes {}", location(field), table::excerpt(text(field)), name));
    }
    return name;
  }

  /// Returns a whole number from 1 to `max`, or zero if the cell is blank or invalid.
  std::size_t count(WipField field, std::size_t max) {
    if (text(field).empty()) return 0;
    const auto number = table_.integer(*row_, columns_.at(field));
    if (number && number->value >= 1 && std::cmp_less_equal(number->value, max)) {
      return static_cast<std::size_t>(number->value);
    }
    reject(field, fmt::format("is not a whole number from 1 to {}", max));
    return 0;
  }

  void read_step(ImportedLot& lot) {
    if (text(WipField::kStepNumber).empty()) {
      lot.operation = required(WipField::kOperation, "the next operation");
      return;
    }
    lot.operation = text(WipField::kOperation);
    lot.step =
        static_cast<std::uint16_t>(count(WipField::kStepNumber, stations::limits::kStepsPerRoute));
  }

  void read_wafers(ImportedLot& lot) {
    const std::vector<std::string> ids = split_wip_items(text(WipField::kWaferIds));
    const std::size_t wafers = count(WipField::kWaferCount, kMaxWipSlot);
    std::optional<SlotList> slots = parse_slot_list(text(WipField::kSlots));
    if (!slots) {
      return reject(WipField::kSlots,
                    fmt::format("is not a list of different slots from 1 to {}, such as 1-4, 6",
                                kMaxWipSlot));
    }
    if (!columns_.contains(WipField::kSlots)) {
      slots->resize(std::min(wafers != 0 ? wafers : ids.size(), kMaxWipSlot));
      std::iota(slots->begin(), slots->end(), std::uint8_t{1});
    }
    if (slots->empty()) {
      fail(WipField::kSlots, "the slots or the number of wafers are missing");
    } else if (wafers != 0 && wafers != slots->size()) {
      fail(WipField::kWaferCount, fmt::format("{} wafers, but {} slots", wafers, slots->size()));
    } else if (!ids.empty() && ids.size() != slots->size()) {
      fail(WipField::kWaferIds, fmt::format("{} wafer IDs for {} wafers; give one ID per slot",
                                            ids.size(), slots->size()));
    }
    lot.wafer_slots = std::move(*slots);
    lot.wafer_ids = services::catalog::join_list(ids);
  }

  /// Returns at least one millisecond for any valid cell, because zero means "not given".
  std::int64_t age_ms(WipField field) {
    if (text(field).empty()) return 0;
    const std::size_t column = columns_.at(field);
    const auto number = table_.quantity(*row_, column);
    std::optional<Duration> unit;
    if (number) {
      unit = number->unit.empty() ? heading_time_unit(table_.columns()[column])
                                  : parse_duration_unit(number->unit);
    }
    const double value = number && unit ? number->value : 1;
    if (!unit) unit = parse_duration(text(field));  // Several units, as in "1 d 4 h".
    const double ms =
        value * std::chrono::duration<double, std::milli>(unit.value_or(Duration())).count();
    constexpr auto kMaxAgeMs = static_cast<double>(services::dispatch::limits::kMaxDuration);
    if (unit && ms >= 0 && ms <= kMaxAgeMs) return std::max<std::int64_t>(1, std::llround(ms));
    if (!number && !unit) {
      fail(field, number.error().text);
    } else if (!unit) {
      reject(field, "needs a time unit, such as h, in the cell or in its heading");
    } else {
      reject(field, "is negative or too large");
    }
    return 0;
  }

  std::int64_t utc_ms(WipField field, BareDate bare_date) {
    if (text(field).empty()) return 0;
    const auto written = table_.date_time(*row_, columns_.at(field));
    if (!written || !written->days) {
      written ? reject(field, "has no date") : fail(field, written.error().text);
      return 0;
    }
    WallTime time{written->local_ns()};
    if (written->offset_minutes) {
      time.ns -= Duration(std::chrono::minutes(*written->offset_minutes)).count();
    } else {
      std::string local = services::catalog::format_utc(time);
      local.resize(local.find(written->time_ns ? 'Z' : 'T'));
      const auto parsed = options_.calendar.parse(local, bare_date);
      if (!parsed) {
        fail(field, parsed.error().text);
        return 0;
      }
      time = parsed->time;
    }
    if (!written->time_ns && bare_date == BareDate::kStartOfDay) {
      report_.warnings.push_back(
          fmt::format("{}: '{}' has no time of day, so the start of that day is used",
                      location(field), table::excerpt(text(field))));
    }
    return std::max<std::int64_t>(1, time.ns / 1'000'000);
  }

  std::string hold_reason() {
    std::string hold = text(WipField::kHold);
    std::string reason = text(WipField::kHoldReason);
    const std::string word = table::lowercase(hold);
    if (table::is_one_of(word, {"no", "n", "false", "0"})) {
      if (!reason.empty())
        reject(WipField::kHold, "contradicts the hold reason; clear one of them");
      return {};
    }
    if (table::is_one_of(word, {"yes", "y", "true", "1", "x", "hold", "on hold"})) {
      return reason.empty() ? "on hold when it was imported" : reason;
    }
    return hold.empty() || reason.empty() ? hold + reason : hold + ": " + reason;
  }

  /// Holds the lot unless its status is known to mean that it is waiting for its next step.
  void apply_status(ImportedLot& lot) {
    const std::string status = text(WipField::kStatus);
    const std::string comment = text(WipField::kComment);
    const std::string words = normalize_words(status);
    if (table::is_one_of(words, {"done", "complete", "completed", "finished", "shipped", "closed",
                                 "scrap", "scrapped", "cancelled", "canceled"})) {
      return reject(WipField::kStatus, "means that the lot is not in WIP; remove the row");
    }
    if (!lot.hold.empty()) return;
    const bool is_waiting =
        table::is_one_of(words, {"", "waiting", "wait", "queued", "queue", "in queue", "ready",
                                 "active", "ok", "wip", "released", "open", "idle", "normal",
                                 "available", "no hold", "not on hold"});
    if (is_waiting && !mentions_hold(comment)) return;
    lot.hold = is_waiting ? comment : status + (comment.empty() ? "" : ": " + comment);
    if (mentions_hold(status)) return;
    const WipField field = is_waiting ? WipField::kComment : WipField::kStatus;
    report_.warnings.push_back(
        fmt::format("{}: '{}' may mean that the lot must not run, so it is imported on hold",
                    location(field), table::excerpt(text(field))));
  }

  /// Refuses a row whose hold would be lost with an unused column.
  void check_unused_cells() {
    for (const std::size_t index : unused_) {
      const table::InputColumn& column = table_.columns()[index];
      const std::string_view cell = row_->text(index);
      const bool is_set = !is_blank_cell(cell) && !column.is_numeric() &&
                          !table::is_one_of(table::lowercase(cell), {"no", "n", "false"});
      if (!mentions_hold(cell) && !(is_set && mentions_hold(column.heading))) continue;
      add_error(fmt::format(
          "{0}: '{1}' looks like a hold, but the column is not used; add --column 'status={2}', "
          "'hold={2}' or 'ignore={2}'",
          table_.location(row_->line, index), table::excerpt(cell),
          table::excerpt(column.heading)));
    }
  }

  services::dispatch::Priority priority() {
    using services::dispatch::Priority;
    const std::string word = normalize_words(text(WipField::kPriority));
    if (word == "hot") return Priority::kHot;
    if (word == "super hot" || word == "superhot") return Priority::kSuperHot;
    if (!text(WipField::kPriority).empty() && word != "normal" && word != "standard") {
      reject(WipField::kPriority, "is not a priority; allowed: normal, hot, super-hot");
    }
    return Priority::kNormal;
  }

  const table::Table& table_;
  const WipColumns columns_;
  const WipSheetOptions& options_;
  const std::vector<std::size_t> unused_;  ///< Columns that are neither used nor dismissed.
  table::ReadReport& report_;
  const table::Row* row_ = nullptr;
  std::vector<std::string> errors_;
  std::size_t error_count_ = 0;
};

Result<table::Table> open_wip_table(const table::TableFile& file, table::TableOptions format,
                                    const WipMapping& mapping) {
  format.is_header = [&mapping](const table::Row& row, const table::Row&) {
    return is_wip_header(row, mapping);
  };
  auto opened = table::Table::open(file, format);
  if (opened || opened.error().code != Errc::kRefused) return opened;
  return make_error(Errc::kInvalidArgument,
                    fmt::format("{}: no row has headings for the lot and its next operation, such "
                                "as 'Lot' and 'Next op'; name other headings with --column "
                                "lot=HEADING --column op=HEADING",
                                file.name()));
}

std::vector<std::size_t> list_unused_columns(const table::Table& table, const WipColumns& columns,
                                             const WipMapping& mapping) {
  std::vector<std::size_t> unused;
  for (std::size_t i = 0; i < table.columns().size(); ++i) {
    const bool is_used = std::ranges::count(columns, i, &WipColumns::value_type::second) > 0;
    if (!is_used && !mapping.contains(normalize_words(table.columns()[i].heading)))
      unused.push_back(i);
  }
  return unused;
}

/// Warns about what the reader assumes because of the set of columns.
void warn_about_wip_columns(const table::Table& table, const WipColumns& columns,
                            table::ReadReport& report) {
  if (!columns.contains(WipField::kSlots)) {
    report.warnings.push_back(
        table.name() + ": no column lists the slots, so each lot's wafers fill them from slot 1");
  }
  const auto has_both = [&columns](WipField age, WipField date) {
    return columns.contains(age) && columns.contains(date);
  };
  if (has_both(WipField::kIdleTime, WipField::kLastOpDate) ||
      has_both(WipField::kZoneTime, WipField::kZoneDate)) {
    report.lines.emplace_back("  where a row has both a date and the time since, the date is used");
  }
}

}  // namespace

std::string hyphenate_id(std::string_view text) {
  std::string id;
  bool has_gap = false;
  for (const char letter : text) {
    const bool is_gap = letter == ' ' || (has_gap && (letter == '#' || letter == '-'));
    if (!is_gap && has_gap && !id.empty()) id += '-';
    if (!is_gap) id += letter;
    has_gap = is_gap;
  }
  return id.empty() ? std::string(text) : id;
}

Result<std::vector<ImportedLot>> read_wip_sheet(const table::TableFile& file,
                                                const WipSheetOptions& options,
                                                table::ReadReport& report) {
  const auto mapping = parse_wip_mapping(options.columns);
  if (!mapping) return std::unexpected(mapping.error());
  auto sheet = open_wip_table(file, options.format, *mapping);
  if (!sheet) return std::unexpected(sheet.error());
  table::ColumnUsage usage;
  const auto columns = find_wip_columns(*sheet, *mapping, usage);
  if (!columns) return std::unexpected(columns.error());
  report = usage.report(*sheet);
  warn_about_wip_columns(*sheet, *columns, report);
  const std::int64_t count = sheet->layout().data_rows;
  if (count == 0) return make_error(Errc::kInvalidArgument, sheet->name() + " lists no lots");
  if (std::cmp_greater(count, ImportLots::kMaxLots)) {
    return make_error(Errc::kLimit,
                      fmt::format("{} has {} rows, but one import takes at most {}; split the file",
                                  sheet->name(), count, ImportLots::kMaxLots));
  }
  WipRowReader reader(*sheet, *columns, options, list_unused_columns(*sheet, *columns, *mapping),
                      report);
  std::vector<ImportedLot> lots;
  table::Row row;
  for (auto read = sheet->next(row); read.value_or(true); read = sheet->next(row)) {
    if (read) {
      lots.push_back(reader.read(row));
      continue;
    }
    reader.add_error(fmt::format("{}:{}: {}", sheet->name(), row.line, read.error().text));
    if (read.error().code != Errc::kMalformed) break;
  }
  if (auto valid = reader.finish(); !valid) return std::unexpected(valid.error());
  return lots;
}

}  // namespace cohort::cli
