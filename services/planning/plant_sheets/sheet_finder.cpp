#include "services/planning/plant_sheets/sheet_finder.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "sensors/table/limits.h"
#include "services/planning/plant_sheets/names.h"
#include "services/planning/plant_sheets/spec_words.h"

namespace cohort::services::sheets {
namespace {

constexpr std::size_t kMaxSheets = 200;
constexpr std::size_t kMaxSampleRows = 1'000;

/// A text file, or one worksheet of a workbook.
struct SheetSource {
  table::TableFile file;
  std::string worksheet;  ///< Empty for a text file.
  std::string title;

  std::string name() const {
    return worksheet.empty() ? file.name() : fmt::format("{}[{}]", file.name(), worksheet);
  }
};

struct OpenedSheet {
  table::Table input;
  ColumnChoice choice;
  SheetKind kind = SheetKind::kRoutes;
  std::vector<table::Row> sample = {};  ///< The first rows with more than one cell.
  std::string title = {};
};

/// Returns the last --sheet option that gives one of these names, or null.
const Setting* find_sheet_setting(const Settings& settings,
                                  std::initializer_list<std::string_view> names) {
  const Setting* found = nullptr;
  for (const Setting& setting : settings.sheets) {
    for (const std::string_view name : names) {
      if (table::lowercase(name) == table::lowercase(setting.value)) found = &setting;
    }
  }
  return found;
}

bool is_source_named(const SheetSource& source, const Setting& setting) {
  return table::is_one_of(table::lowercase(setting.value),
                          {table::lowercase(source.name()), table::lowercase(source.title),
                           table::lowercase(source.file.name())});
}

void add_sources(const std::string& name, const std::string& bytes, bool is_only_file,
                 const Settings& settings, std::vector<SheetSource>& sources, ConversionLog& log) {
  const std::filesystem::path path(name);
  const std::string stem = path.stem().string();
  const Setting* const given = find_sheet_setting(settings, {name, stem});
  const bool is_table =
      table::is_one_of(table::lowercase(path.extension().string()),
                       {".csv", ".tsv", ".txt", ".xlsx", ".xlsm", ".xls", ".ods"});
  // Spreadsheet programs keep lock files next to an open workbook.
  const bool is_hidden = name.starts_with("~$") || name.starts_with('.');
  if (given != nullptr && given->kind == SheetKind::kUnused) {
    return log.note(name + ": not used (--sheet)");
  }
  if ((!is_table || is_hidden) && given == nullptr && !is_only_file) {
    return log.note(name + ": not used (not a table)");
  }
  const auto file = table::TableFile::from_bytes(bytes, name);
  if (!file) {
    const std::string advice = fmt::format("; to skip it, add --sheet 'unused={}'", name);
    return log.error(file.error().text + (is_only_file ? "" : advice));
  }
  if (!file->is_workbook()) sources.push_back({*file, {}, stem});
  const std::vector<std::string> worksheets = file->sheets();
  for (const std::string& worksheet : worksheets) {
    const bool is_unnamed = worksheets.size() == 1 && compact(worksheet).starts_with("sheet");
    sources.push_back({*file, worksheet, is_unnamed ? stem : worksheet});
  }
}

/// Returns the kind that a title such as "Equipment list" suggests, if it suggests only one.
std::optional<SheetKind> kind_from_title(std::string_view title) {
  std::vector<SheetKind> kinds;
  const std::vector<std::string> words = words_of(title);
  const auto suggest = [&](SheetKind kind, std::initializer_list<std::string_view> known) {
    const auto is_known = [known](const std::string& word) {
      return table::is_one_of(word, known);
    };
    if (std::ranges::any_of(words, is_known)) kinds.push_back(kind);
  };
  suggest(SheetKind::kRoutes,
          {"route", "routes", "flow", "flows", "traveler", "traveller", "runsheet"});
  suggest(SheetKind::kTools, {"tool", "tools", "toolset", "equipment", "machines"});
  suggest(SheetKind::kMeasurements, {"measurements", "specs", "limits", "spc", "metrology"});
  suggest(SheetKind::kCalendar, {"calendar", "shifts", "crews", "holidays"});
  suggest(SheetKind::kWip, {"wip"});
  return kinds.size() == 1 ? std::optional(kinds.front()) : std::nullopt;
}

/// Recognizes a row such as "", "-", "min", "[nm]".
bool is_row_of_units(const table::Row& row) {
  const auto is_unit = [&row](const table::InputCell& cell) {
    // In a row with a first cell, "A" or "K" is more likely a name.
    const bool is_other_unit = row.text(0).empty() && is_physical_unit(cell.text) &&
                               std::ranges::none_of(cell.text, table::is_digit) &&
                               row.filled_cells() > 1;
    return is_other_unit || minutes_per_unit(cell.text) ||
           (cell.text.starts_with('[') && cell.text.ends_with(']'));
  };
  const auto fits = [&](const table::InputCell& cell) {
    return is_unit(cell) || table::is_missing_value(cell.text) || cell.text == "#";
  };
  return std::ranges::any_of(row.cells, is_unit) && std::ranges::all_of(row.cells, fits);
}

/// Returns true for a second row of headings, such as "Min" and "Max" below a merged "Spec".
bool is_row_of_subheadings(const table::Row& row) {
  const auto is_limit_word = [](const table::InputCell& cell) {
    const std::vector<std::string> words = words_of(cell.text);
    return !words.empty() && words.size() <= 2 &&
           table::is_one_of(words.front(), {"min", "max", "lsl", "usl", "lower", "upper", "low",
                                            "high", "target", "nominal", "nom"});
  };
  return std::ranges::count_if(row.cells, is_limit_word) >= 2 &&
         std::ranges::none_of(row.cells, [](const table::InputCell& cell) {
           return std::ranges::any_of(cell.text, table::is_digit);
         });
}

table::Row merge_headings(table::Row header, const table::Row& below) {
  if (!is_row_of_subheadings(below)) return header;
  header.cells.resize(std::max(header.cells.size(), below.cells.size()));
  for (std::size_t i = 0; i < below.cells.size(); ++i) {
    if (!below.text(i).empty()) header.cells[i] = below.cells[i];
  }
  return header;
}

bool has_number_cell(const table::Row& row) {
  return std::ranges::any_of(row.cells, [](const table::InputCell& cell) {
    return std::ranges::any_of(cell.text, table::is_digit) &&
           cell.text.find_first_not_of("0123456789.,") == std::string::npos;
  });
}

/// Returns true if the header has a number and lies below an equally full row, as data would.
bool is_header_like_data(const table::TableLayout& layout) {
  return has_number_cell(layout.header) && !layout.title_rows.empty() &&
         layout.title_rows.back().filled_cells() >= layout.header.filled_cells();
}

/// Opens a source whose header has at least `min_columns` known headings.
Result<OpenedSheet> open_as(const SheetSource& source, SheetKind kind, std::size_t min_columns,
                            bool needs_required, const Settings& settings) {
  const auto is_header = [&](const table::Row& row, const table::Row& below) {
    const ColumnChoice choice = match_columns(merge_headings(row, below), {}, kind, settings);
    // Single words of a data row can look like headings, but its numbers cannot.
    const bool has_number = has_number_cell(row);
    if (min_columns == 0 && (has_number || (choice.columns.empty() && row.filled_cells() < 2)))
      return false;
    const bool ignores_inferred = has_number || min_columns == 1;
    return choice.columns.size() >= min_columns + (ignores_inferred ? choice.inferred.size() : 0) &&
           (!needs_required || missing_columns(choice.columns, kind, settings).empty());
  };
  auto input = table::Table::open(
      source.file, {.sheet = source.worksheet,
                    .decimal_mark = settings.decimal_mark,
                    .is_header = is_header,
                    .is_unit_row = is_row_of_units,
                    .max_scanned_rows = FlowSheet::kMaxRows + 1,
                    .max_scanned_bytes = FlowSheet::kMaxTextBytes + table::kMaxRowBytes});
  if (!input) return std::unexpected(input.error());
  // Section titles have a single cell, and say nothing about the columns.
  std::vector<table::Row> sample;
  for (table::Row row; sample.size() < kMaxSampleRows && input->next(row).value_or(false);) {
    if (row.filled_cells() > 1) sample.push_back(row);
  }
  input->rewind();
  table::Row header = input->layout().header;
  std::int64_t subheading_line = 0;
  if (!sample.empty() && is_row_of_subheadings(sample.front())) {
    header = merge_headings(std::move(header), sample.front());
    subheading_line = sample.front().line;
    sample.erase(sample.begin());
  }
  ColumnChoice choice = match_columns(header, sample, kind, settings);
  choice.subheading_line = subheading_line;
  if (needs_required && !missing_columns(choice.columns, kind, settings).empty()) {
    return make_error(Errc::kRefused, "the cells do not fit the headings");
  }
  return OpenedSheet{std::move(*input), std::move(choice), kind, std::move(sample), source.title};
}

void explain_missing_header(const SheetSource& source, SheetKind kind, const Settings& settings,
                            ConversionLog& log) {
  std::optional<table::Table> input;
  ColumnMap columns;
  if (auto partial = open_as(source, kind, 2, false, settings)) {
    input.emplace(std::move(partial->input));
    columns = std::move(partial->choice.columns);
  } else if (auto plain = table::Table::open(source.file, {.sheet = source.worksheet})) {
    input.emplace(std::move(*plain));
    columns = match_columns(input->layout().header, {}, kind, settings).columns;
  } else {
    return log.error(fmt::format("{}; to skip this sheet, add --sheet 'unused={}'",
                                 plain.error().text, source.title));
  }
  std::vector<std::string> headings;
  for (const table::InputCell& cell : input->layout().header.cells) {
    if (!cell.text.empty()) headings.push_back("'" + table::excerpt(cell.text) + "'");
  }
  const std::vector<Column> missing = missing_columns(columns, kind, settings);
  if (missing.empty()) {
    log.error(
        fmt::format("{}: the cells do not fit the headings {}; name the columns with --column",
                    input->name(), format_some(headings, 30)));
  }
  for (const Column column : missing) {
    log.error(
        fmt::format("{0}:{1}: no heading is recognized as {2}; name it with --column "
                    "'{3}.{2}=HEADING', give all rows one with --default {3}.{2}=NAME, or "
                    "skip the sheet with --sheet 'unused={4}'. The headings are {5}",
                    input->name(), input->layout().header.line, name_of(column), name_of(kind),
                    source.title, format_some(headings, 30)));
  }
  if (kind == SheetKind::kRoutes && columns.size() < 2) {
    log.error(
        "one option can name several columns: --column "
        "'routes.Tool=HEADING,Op=HEADING,Title=HEADING,Time=HEADING'");
  }
}

/// Returns true if the headings that --column names are in a full row above the header.
bool is_below_named_header(const OpenedSheet& sheet, const Settings& settings) {
  const auto is_named = [&](const table::Row& row) {
    return std::ranges::any_of(settings.columns, [&](const Setting& setting) {
      return setting.kind == sheet.kind && std::ranges::any_of(row.cells, [&](const auto& cell) {
               return names_heading(setting, cell.text);
             });
    });
  };
  const table::TableLayout& layout = sheet.input.layout();
  return !is_named(layout.header) &&
         std::ranges::any_of(layout.title_rows, [&](const table::Row& row) {
           return row.filled_cells() >= layout.header.filled_cells() && is_named(row);
         });
}

std::optional<OpenedSheet> open_known(const SheetSource& source, SheetKind kind,
                                      const Settings& settings, ConversionLog& log) {
  // A title row can contain known words too, so prefer a row with many.
  for (const std::size_t min_columns : {4U, 3U, 2U, 1U, 0U}) {
    auto opened = open_as(source, kind, min_columns, true, settings);
    if (opened && !is_below_named_header(*opened, settings)) return std::move(*opened);
    if (opened || opened.error().code == Errc::kRefused) continue;
    log.error(opened.error().text);
    return std::nullopt;
  }
  explain_missing_header(source, kind, settings, log);
  return std::nullopt;
}

/// Returns true for a control plan, which names tools too, but has a measurement in every row.
bool is_control_plan(const OpenedSheet& sheet) {
  const ColumnMap& columns = sheet.choice.columns;
  if (!columns.contains(Column::kParameter) || columns.contains(Column::kTime)) return false;
  return std::ranges::none_of(sheet.sample, [&columns](const table::Row& row) {
    return is_blank_cell(row.text(columns.at(Column::kParameter).front()));
  });
}

/// Chooses the kind that recognizes the most headings.
std::optional<OpenedSheet> open_by_headings(const SheetSource& source, const Settings& settings) {
  using enum SheetKind;
  std::optional<OpenedSheet> best;
  for (const SheetKind kind : {kWip, kMeasurements, kTools, kRoutes, kProducts}) {
    auto opened = open_as(source, kind, 4, true, settings);
    if (!opened) opened = open_as(source, kind, 2, true, settings);
    if (!opened || (best && best->choice.columns.size() >= opened->choice.columns.size())) continue;
    if (is_header_like_data(opened->input.layout())) continue;
    if (kind == kRoutes && best && best->kind == kMeasurements && is_control_plan(*opened))
      continue;
    // A list of masks or chemicals can name tools too, but has no operations.
    if (kind == kRoutes && !opened->choice.columns.contains(Column::kOp) &&
        !opened->choice.inferred.empty()) {
      continue;
    }
    best.emplace(std::move(*opened));
  }
  return best;
}

bool has_sheet_setting(const Settings& settings, SheetKind kind) {
  return find_setting(settings.sheets, kind, Column::kUnused) != nullptr;
}

std::optional<OpenedSheet> open_source(const SheetSource& source, bool is_only_source,
                                       const Settings& settings, ConversionLog& log) {
  const Setting* given = find_sheet_setting(settings, {source.name(), source.title});
  if (given == nullptr) given = find_sheet_setting(settings, {source.file.name()});
  std::optional<SheetKind> kind = kind_from_title(source.title);
  if (is_only_source) kind = SheetKind::kRoutes;
  if (given != nullptr) kind = given->kind;
  std::optional<OpenedSheet> opened;
  if (!kind) opened = open_by_headings(source, settings);
  if (opened) kind = opened->kind;
  if (!kind) {
    log.warn(fmt::format(
        "{0}: not used, because its headings are not recognized; add --sheet "
        "'KIND={1}', where KIND is routes, tools, measurements, products, calendar or unused",
        source.name(), source.title));
  } else if (*kind == SheetKind::kWip) {
    log.note(source.name() + ": not used here; load its lots with `cohort lots import`");
  } else if (*kind == SheetKind::kUnused ||
             (given == nullptr && has_sheet_setting(settings, *kind))) {
    log.note(source.name() + ": not used (--sheet)");
  } else {
    return opened ? std::move(opened) : open_known(source, *kind, settings, log);
  }
  return std::nullopt;
}

/// Takes the tools' names from the column that the routes use, if the sheet has both IDs and names.
void choose_tool_names(OpenedSheet& tools, const std::vector<OpenedSheet>& sheets) {
  std::set<std::string> used;
  for (const OpenedSheet& sheet : sheets) {
    const auto column = sheet.choice.columns.find(Column::kTool);
    if (sheet.kind != SheetKind::kRoutes || column == sheet.choice.columns.end()) continue;
    for (const table::Row& row : sheet.sample)
      used.insert(spelling_key(row.text(column->second.front())));
  }
  used.erase("");
  const auto count_used = [&](std::size_t index) {
    return std::ranges::count_if(tools.sample, [&](const table::Row& row) {
      return used.contains(spelling_key(row.text(index)));
    });
  };
  ColumnMap& columns = tools.choice.columns;
  for (const auto& [column, indexes] : columns) {
    const bool can_be_named = column == Column::kTool || column == Column::kGroup;
    if (can_be_named && count_used(indexes.front()) > 0) return;
  }
  for (std::size_t i = 0; i < tools.input.columns().size(); ++i) {
    if (2 * count_used(i) <= std::ssize(used)) continue;
    std::set<std::string_view> names;
    for (const table::Row& row : tools.sample) names.insert(row.text(i));
    std::erase_if(columns, [i](const auto& entry) { return entry.second.front() == i; });
    columns[names.size() == tools.sample.size() ? Column::kTool : Column::kGroup] = {i};
    tools.choice.inferred.insert(i);
    return;
  }
}

void check_sheet_settings(const SheetFiles& files, const std::vector<SheetSource>& sources,
                          const Settings& settings, ConversionLog& log) {
  std::vector<std::string> names;
  names.reserve(sources.size());
  for (const SheetSource& source : sources) names.push_back("'" + source.title + "'");
  for (const Setting& setting : settings.sheets) {
    bool is_found = std::ranges::any_of(
        sources, [&](const SheetSource& source) { return is_source_named(source, setting); });
    for (const auto& [name, bytes] : files) {
      const std::string stem = std::filesystem::path(name).stem().string();
      is_found = is_found || table::is_one_of(table::lowercase(setting.value),
                                              {table::lowercase(name), table::lowercase(stem)});
    }
    if (is_found) continue;
    log.error(fmt::format("--sheet {}={}: there is no such sheet; the sheets are {}",
                          name_of(setting.kind), setting.value, format_some(names, 30)));
  }
}

void check_column_settings(const std::vector<FlowSheet>& found, const Settings& settings,
                           ConversionLog& log) {
  for (const Setting& setting : settings.columns) {
    std::vector<std::string> headings;
    bool is_used = false;
    for (const FlowSheet& sheet : found) {
      if (sheet.kind() != setting.kind) continue;
      for (const std::size_t index : sheet.indexes(setting.column)) {
        is_used = is_used || names_heading(setting, sheet.header().text(index));
      }
      for (const table::InputCell& cell : sheet.header().cells) {
        headings.push_back("'" + table::excerpt(cell.text) + "'");
      }
    }
    if (is_used) continue;
    log.error(fmt::format(
        "--column {}.{}={} selects no column; {}", name_of(setting.kind), name_of(setting.column),
        setting.value,
        headings.empty() ? fmt::format("name the sheet with --sheet {}=NAME", name_of(setting.kind))
                         : "the headings are " + format_some(headings, 30)));
  }
}

}  // namespace

std::vector<FlowSheet> find_flow_sheets(const SheetFiles& files, const Settings& settings,
                                        ConversionLog& log) {
  std::vector<SheetSource> sources;
  for (const auto& [name, bytes] : files) {
    add_sources(name, bytes, files.size() == 1, settings, sources, log);
  }
  if (sources.size() > kMaxSheets) {
    log.error(fmt::format("there are {} sheets; the limit is {}", sources.size(), kMaxSheets));
  }
  check_sheet_settings(files, sources, settings, log);
  std::vector<FlowSheet> found;
  if (log.has_errors()) return found;
  std::vector<OpenedSheet> sheets;
  for (const SheetSource& source : sources) {
    auto opened = open_source(source, sources.size() == 1, settings, log);
    if (opened) sheets.push_back(std::move(*opened));
  }
  const bool are_tools_mapped =
      find_setting(settings.columns, SheetKind::kTools, Column::kTool) != nullptr;
  for (OpenedSheet& sheet : sheets) {
    if (sheet.kind == SheetKind::kTools && !are_tools_mapped) choose_tool_names(sheet, sheets);
  }
  found.reserve(sheets.size());
  for (OpenedSheet& sheet : sheets) {
    found.emplace_back(std::move(sheet.input), sheet.choice, sheet.kind, sheet.title, settings,
                       log);
  }
  if (log.has_errors()) return found;
  if (std::ranges::find(found, SheetKind::kRoutes, &FlowSheet::kind) == found.end()) {
    log.error(
        "the route sheet is missing: no sheet has a row per operation with its tool; name the "
        "sheet with --sheet routes=NAME");
  }
  check_column_settings(found, settings, log);
  return found;
}

}  // namespace cohort::services::sheets
