#include "services/clients/result_file/result_file.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <ranges>
#include <set>

#include "services/catalog/scanned_id.h"
#include "stations/model/limits.h"
#include "stations/model/plant_model.h"

namespace cohort::services::results {
namespace {

using sensors::Layout;
using sensors::layout_value;
using services::catalog::normalize_id;
using services::scheduling::LotDetail;
using services::scheduling::PlannedValueRow;
using Kind = sensors::LayoutOption::Kind;

constexpr auto kResultOptions = std::to_array<sensors::LayoutOption>({
    {"column", Kind::kRepeated, "NAME=COLUMN",
     "the column of a quantity, or several with one site each; a COLUMN is a heading or a letter "
     "(default: the column named after the quantity)"},
    {"wafer-column", Kind::kText, "COLUMN",
     "column with the slot or wafer ID, or none (default: detected)"},
    {"site-column", Kind::kText, "COLUMN",
     "column with the site number, or none (default: detected)"},
    {"lot-column", Kind::kText, "COLUMN",
     "column with the lot or box, or none (default: detected)"},
    {"name-column", Kind::kText, "COLUMN",
     "in a file with one row per value: column with the quantity's name"},
    {"ignore-units", Kind::kFlag, "", "accept units that are spelled differently from the step's"},
    {"sheet", Kind::kText, "NAME", "workbook sheet (default: the first with a matching header)"},
    {"separator", Kind::kText, "WORD",
     "comma, semicolon, tab, space or a character (default: detected)"},
    {"header-lines", Kind::kText, "N",
     "line of the header, a range such as 3-4, or none (default: detected)"},
    {"first-data-line", Kind::kText, "N", "line on which the data starts"},
    {"decimal", Kind::kText, "WORD", "decimal mark: point or comma (default: detected)"},
});

template <typename... Args>
std::unexpected<Error> bad_results(fmt::format_string<Args...> format, Args&&... args) {
  return make_error(Errc::kInvalidArgument, fmt::format(format, std::forward<Args>(args)...));
}

/// Returns a heading or label without case, spaces and punctuation.
std::string heading_key(std::string_view text) {
  std::string key = table::lowercase(text);
  std::erase_if(key, [](char letter) { return std::string_view(" _-.:#").contains(letter); });
  return key;
}

bool is_same_unit(std::string_view one, std::string_view other) {
  const auto plain = [](std::string_view unit) {
    std::string text(unit);
    for (const auto& [sign, word] :
         {std::pair("µ", "u"), std::pair("μ", "u"), std::pair("Å", "A"), std::pair("Ω", "ohm"),
          std::pair("Ohm", "ohm"), std::pair(" ", "")}) {
      for (std::size_t at = 0; (at = text.find(sign)) != text.npos;)
        text.replace(at, std::string_view(sign).size(), word);
    }
    return text;
  };
  return one.empty() || other.empty() || plain(one) == plain(other);
}

bool is_lot_label(std::string_view text) {
  return table::is_one_of(heading_key(text), {"lot", "lotid", "lotname", "lotnumber", "lotno"});
}

bool is_statistic(const table::InputCell& cell) {
  return table::is_one_of(
      heading_key(cell.text),
      {"mean", "average", "avg", "median", "min", "minimum", "max", "maximum", "range", "stddev",
       "stdev", "std", "sigma", "3sigma", "uniformity", "count"});
}

/// The columns or row names from which one quantity is read.
struct Source {
  const PlannedValueRow* planned;
  std::vector<std::string> names;
  std::vector<std::size_t> columns = {};
  /// The values by slot, and then by site number. A missing value is an error with its location.
  std::map<std::int64_t, std::map<std::int64_t, Result<std::string>>> values = {};
};

Result<std::vector<Source>> list_sources(const Layout& layout,
                                         const std::vector<PlannedValueRow>& plan) {
  std::vector<Source> sources;
  sources.reserve(plan.size());
  for (const PlannedValueRow& planned : plan) sources.push_back({&planned, {planned.name}});
  const auto given = layout.find("column");
  if (given == layout.end()) return sources;
  for (const std::string& item : given->second) {
    const std::size_t equals = item.find('=');
    if (equals == item.npos)
      return bad_results("--column '{}': use NAME=COLUMN", table::excerpt(item));
    // A tool's layout can name the quantities of several steps.
    for (Source& source : sources) {
      if (heading_key(source.planned->name) != heading_key(item.substr(0, equals))) continue;
      source.names.clear();
      for (const auto name : std::views::split(std::string_view(item).substr(equals + 1), ','))
        source.names.emplace_back(table::trimmed(std::string_view(name.begin(), name.end())));
    }
  }
  return sources;
}

class ResultReader {
 public:
  ResultReader(table::Table table, const Layout& layout, const LotDetail& lot,
               std::vector<Source> sources)
      : table_(std::move(table)), layout_(layout), lot_(lot), sources_(std::move(sources)) {
    for (std::size_t index = 0; index < table_.columns().size(); ++index) {
      columns_by_key_[heading_key(table_.columns()[index].heading)].insert(index);
      columns_by_key_[heading_key(table_.columns()[index].name)].insert(index);
    }
    for (std::size_t index = 0; index < sources_.size(); ++index) {
      for (const std::string& name : sources_[index].names)
        sources_by_key_[heading_key(name)].insert(index);
    }
  }

  Result<FileResults> read() {
    Result<void> done = check_title();
    if (done) done = choose_columns();
    table::Row row;
    while (done) {
      const Result<bool> has_row = table_.next(row);
      if (!has_row) return bad_results("{}:{}: {}", table_.name(), row.line, has_row.error().text);
      if (!*has_row) return collect();
      done = read_row(row);
    }
    return std::unexpected(done.error());
  }

 private:
  bool is_own_lot(std::string_view text) const {
    const std::string id = normalize_id(text);
    return id.empty() || id == normalize_id(lot_.lot) || id == normalize_id(lot_.box) ||
           id == normalize_id(lot_.carrier);
  }

  Result<void> check_title() const {
    if (layout_value(layout_, "lot-column") == sensors::kNoneValue) return {};
    for (const table::Row& row : table_.layout().title_rows) {
      const std::string_view first = row.text(0);
      const std::size_t colon = std::min(first.find(':'), first.size());
      const std::string_view name =
          colon + 1 < first.size() ? table::trimmed(first.substr(colon + 1)) : row.text(1);
      if (!is_lot_label(first.substr(0, colon)) || is_own_lot(name)) continue;
      return bad_results(
          "{}:{}: the file is for lot '{}', not {}; if that is wrong, use --lot-column none",
          table_.name(), row.line, table::excerpt(name), lot_.lot);
    }
    return {};
  }

  Result<std::size_t> find_column(const std::string& name, bool allows_letter,
                                  std::string_view advice) const {
    const std::vector<table::InputColumn>& columns = table_.columns();
    const auto named = columns_by_key_.find(heading_key(name));
    std::set<std::size_t> found;
    if (named != columns_by_key_.end()) found = named->second;
    for (std::size_t index = 0; allows_letter && found.empty() && index < columns.size(); ++index) {
      if (table::column_letters(index) == name) found.insert(index);
    }
    if (found.size() == 1) return *found.begin();
    std::vector<std::string> headings(std::min<std::size_t>(columns.size(), 30));
    for (std::size_t index = 0; index < headings.size(); ++index)
      headings[index] = table::excerpt(columns[index].heading);
    return bad_results("{}: {} named '{}'; the columns are {}; {}", table_.name(),
                       found.empty() ? "no column is" : "several columns are", table::excerpt(name),
                       fmt::join(headings, ", "), advice);
  }

  Result<void> choose_key(const std::string& role, std::initializer_list<const char*> usual,
                          std::optional<std::size_t>& column) {
    const std::string given = layout_value(layout_, role + "-column");
    if (given == sensors::kNoneValue) return {};
    if (!given.empty()) {
      const Result<std::size_t> found = find_column(given, true, "check --" + role + "-column");
      if (!found) return std::unexpected(found.error());
      column = *found;
    }
    for (const char* const name : usual) {
      if (const auto found = find_column(name, false, ""); found && !column) column = *found;
    }
    if (column)
      remarks_.push_back(
          fmt::format("{} from column '{}'", role, table_.columns()[*column].heading));
    return {};
  }

  Result<void> choose_columns() {
    Result<void> done = choose_key("lot", {"lot", "lot id", "lot name"}, lot_column_);
    if (done)
      done = choose_key("wafer",
                        {"wafer id", "scribe", "slot", "slot no", "slot id", "wafer", "wafer no"},
                        wafer_column_);
    if (done) done = choose_key("site", {"site", "site no", "point", "point no"}, site_column_);
    if (done) done = choose_key("name", {}, name_column_);
    if (!done) return done;
    if (const auto units = find_column("unit", false, ""); units && name_column_)
      unit_column_ = *units;
    for (Source& source : sources_) {
      const std::string& quantity = source.planned->name;
      const bool is_given = source.names != std::vector{quantity};
      if (name_column_) {
        const auto found = find_column(
            "value", false, "with --name-column, the values must be in a column named Value");
        if (!found) return std::unexpected(found.error());
        source.columns = {*found};
        continue;
      }
      for (const std::string& name : source.names) {
        const auto found =
            find_column(name, is_given, fmt::format("use --column '{}=COLUMN'", quantity));
        if (!found) return std::unexpected(found.error());
        source.columns.push_back(*found);
      }
      remarks_.push_back(
          fmt::format("{} from column '{}'", quantity, fmt::join(source.names, "', '")));
    }
    return {};
  }

  Result<std::int64_t> find_slot(const table::Row& row) const {
    if (!wafer_column_) return 0;
    const std::string id = normalize_id(row.text(*wafer_column_));
    for (const auto& [slot, wafer] : lot_.wafer_slots) {
      if (normalize_id(wafer) == id) return slot;
    }
    const auto number = table_.integer(row, *wafer_column_);
    if (number && std::ranges::count(lot_.wafer_slots, number->value, &LotDetail::Slot::slot) > 0)
      return number->value;
    return bad_results("{}: '{}' is neither a wafer nor an occupied slot of lot {}",
                       table_.location(row.line, *wafer_column_),
                       table::excerpt(row.text(*wafer_column_)), lot_.lot);
  }

  Result<std::string> read_value(const table::Row& row, std::size_t column,
                                 const PlannedValueRow& planned) const {
    const std::string place = table_.location(row.line, column);
    if (table::is_missing_value(row.text(column)))
      return make_error(Errc::kRefused,
                        fmt::format("{}: a value of {} is missing", place, planned.name));
    if (planned.unit == stations::kPassFailUnit) {
      const std::string word = table::lowercase(row.text(column));
      if (word == "pass" || word == "fail") return word;
      return bad_results("{}: '{}' is neither pass nor fail", place, table::excerpt(word));
    }
    const Result<table::Quantity> number = table_.quantity(row, column);
    if (!number) return bad_results("{}: {}", place, number.error().text);
    std::string_view unit = number->unit.empty() ? table_.columns()[column].unit : number->unit;
    if (unit_column_) unit = row.text(*unit_column_);
    if (!is_same_unit(unit, planned.unit) && layout_value(layout_, "ignore-units").empty()) {
      return bad_results(
          "{}: the value is in {}, but {} is recorded in {}; if these are the same, use "
          "--ignore-units",
          place, table::excerpt(unit), planned.name, planned.unit);
    }
    return fmt::format("{}", number->value);
  }

  Result<void> read_row(const table::Row& row) {
    const auto label = std::ranges::find_if(row.cells, is_statistic);
    const bool is_summary = label != row.cells.end() &&
                            name_column_ != static_cast<std::size_t>(label - row.cells.begin());
    if (is_summary || (lot_column_ && !is_own_lot(row.text(*lot_column_)))) {
      ++skipped_[is_summary ? "summary rows" : "rows of other lots"];
      return {};
    }
    if (!name_column_) {
      for (Source& source : sources_) {
        if (auto done = read_cells(row, source); !done) return done;
      }
      return {};
    }
    const auto named = sources_by_key_.find(heading_key(row.text(*name_column_)));
    if (named == sources_by_key_.end()) {
      ++skipped_["rows of other quantities"];
      return {};
    }
    for (const std::size_t index : named->second) {
      if (auto done = read_cells(row, sources_[index]); !done) return done;
    }
    return {};
  }

  Result<void> read_cells(const table::Row& row, Source& source) {
    const Result<std::int64_t> slot = find_slot(row);
    if (!slot) return std::unexpected(slot.error());
    auto& sites = source.values[*slot];
    for (const std::size_t column : source.columns) {
      std::int64_t site = std::ssize(sites);
      if (site_column_ && source.columns.size() == 1) {
        const auto number = table_.integer(row, *site_column_);
        if (!number)
          return bad_results(
              "{}: {}; to take the sites in the order of the rows, use --site-column none",
              table_.location(row.line, *site_column_), number.error().text);
        site = number->value;
      }
      Result<std::string> value = read_value(row, column, *source.planned);
      if (!value && value.error().code != Errc::kRefused) return std::unexpected(value.error());
      if (!sites.emplace(site, std::move(value)).second) {
        return bad_results("{}: site {} of {} occurs twice for one wafer",
                           table_.location(row.line, column), site, source.planned->name);
      }
      if (++value_count_ > stations::limits::kMaxValuesPerStep)
        return bad_results("{}: a step can have at most {} values", table_.name(),
                           stations::limits::kMaxValuesPerStep);
    }
    return {};
  }

  Result<FileResults> collect() {
    FileResults results;
    for (const auto& [what, count] : skipped_)
      remarks_.push_back(fmt::format("{} left out: {}", what, count));
    for (const Source& source : sources_) {
      for (const auto& [slot, sites] : source.values) {
        // A wafer without any value was not sampled for this quantity.
        if (std::ranges::none_of(sites, [](const auto& site) { return site.second.has_value(); }))
          continue;
        results.entries.push_back({source.planned->name, slot, {}});
        for (const auto& [site, value] : sites) {
          if (!value) return bad_results("{}", value.error().text);
          results.entries.back().values.push_back(*value);
        }
      }
    }
    if (results.entries.empty())
      return bad_results("{}: no values for lot {} ({})", table_.name(), lot_.lot,
                         fmt::join(remarks_, "; "));
    results.remarks = std::move(remarks_);
    return results;
  }

  table::Table table_;
  const Layout& layout_;
  const LotDetail& lot_;
  std::vector<Source> sources_;
  std::map<std::string, std::set<std::size_t>> columns_by_key_,
      sources_by_key_;  ///< By heading_key().
  std::optional<std::size_t> lot_column_, wafer_column_, site_column_, name_column_, unit_column_;
  std::map<std::string, std::int64_t> skipped_;
  std::vector<std::string> remarks_;
  std::size_t value_count_ = 0;
};

}  // namespace

std::span<const sensors::LayoutOption> result_layout_options() {
  return kResultOptions;
}

std::vector<std::string> FileResults::items() const {
  std::vector<std::string> list;
  list.reserve(entries.size());
  for (const auto& [quantity, slot, values] : entries)
    list.push_back(fmt::format("{}{}={}", quantity, slot == 0 ? "" : fmt::format("@{}", slot),
                               fmt::join(values, ",")));
  return list;
}

Result<FileResults> read_result_file(const table::TableFile& file, const Layout& layout,
                                     const LotDetail& lot) {
  if (!lot.next_step || !lot.next_step->awaits_track_out)
    return bad_results("lot {} is not tracked in; it is {}", lot.lot, lot.state);
  if (lot.next_step->values.empty())
    return bad_results("the current step of lot {} has no values to enter", lot.lot);
  auto sources = list_sources(layout, lot.next_step->values);
  if (!sources) return std::unexpected(sources.error());
  const auto options = sensors::parse_layout(layout);
  if (!options) return std::unexpected(options.error());
  std::vector<std::string> headings{heading_key(layout_value(layout, "name-column"))};
  for (const Source& source : *sources)
    std::ranges::transform(source.names, std::back_inserter(headings), heading_key);
  table::TableOptions format = options->format;
  format.is_header = [headings](const table::Row& row, const table::Row&) {
    return std::ranges::any_of(row.cells, [&](const table::InputCell& cell) {
      return !cell.text.empty() &&
             (std::ranges::count(headings, heading_key(cell.text)) > 0 ||
              std::ranges::count(headings, heading_key(table::split_heading(cell.text).name)) > 0);
    });
  };
  auto table = table::Table::open(file, format);
  // Columns that are given by letter, or are missing, do not identify the header.
  if (!table && table.error().code == Errc::kRefused) {
    format.is_header = {};
    table = table::Table::open(file, format);
  }
  if (!table) return std::unexpected(table.error());
  return ResultReader(std::move(*table), layout, lot, std::move(*sources)).read();
}

}  // namespace cohort::services::results
