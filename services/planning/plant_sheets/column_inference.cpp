#include "services/planning/plant_sheets/column_inference.h"

#include <algorithm>
#include <array>

#include "sensors/table/column.h"
#include "services/planning/plant_sheets/flow_sheet.h"
#include "services/planning/plant_sheets/spec_text.h"

namespace cohort::services::sheets {
namespace {

/// A heading fits if it has one of `words`, one of `with` and none of `without`. A rule without
/// `words` goes by the cells alone.
struct WordRule {
  Column column;
  std::string_view words;
  Content content = Content::kAny;
  std::string_view without = {};
  std::string_view with = {};
};
using WordRules = std::vector<WordRule>;

constexpr std::size_t kMaxHeadingWords = 7;
constexpr std::string_view kProseWords =
    "instruction instructions comment comments note notes remark remarks detail details procedure "
    "description conditions settings parameters workinstructions how";
constexpr std::string_view kSettingWords =
    "temp temperature pressure gas gases power dose energy speed rpm chemistry chemicals bath "
    "ambient setpoint value thickness target safety";
constexpr std::string_view kWaitWords = "wait waiting queue qtime q delay";
constexpr std::string_view kToolWords =
    "tool tools equipment equip eqp eqpt machine station workstation system instrument resource "
    "asset apparatus where";
constexpr std::string_view kNotTools =
    "owner time settings parameters status alt alternate alternative backup";
constexpr std::string_view kNotLimits =
    "time wait queue q control lcl ucl temp temperature batch lots slot slots wafers doc document "
    "ref reference no id date";
constexpr std::string_view kLimitWords =
    "spec specs specification limit limits criteria criterion acceptance accept tolerance tol "
    "target "
    "nominal lsl usl";
constexpr WordRule kOpRule{Column::kOp, "op oper operation step seq sequence no nr num number item",
                           Content::kLabels, "time mask recipe tool lot wafers from next rework"};

void add_measurement_rules(WordRules& rules) {
  using enum Column;
  using enum Content;
  rules.insert(
      rules.end(),
      {{kSpec, "tolerance tol range", kAny, kNotLimits, "target nominal"},
       {kSpec, "min minimum lsl lower", kLimits, kNotLimits, "max maximum usl upper"},
       {kLsl, "lsl lower low lo ll", kNumbers, kNotLimits},
       {kLsl, "min minimum", kNumbers, kNotLimits, "spec limit value allowed"},
       {kUsl, "usl upper high hi ul max maximum", kNumbers, kNotLimits},
       {kSpec, "spec specs specification limit limits criteria criterion acceptance accept", kAny,
        kNotLimits},
       {kTolerance, "tolerance tol", kAny, kNotLimits},
       {kSpec, "target nominal expected requirement requirements window range", kLimits,
        kNotLimits},
       {kSites, "sites site points pts", kAny, "set"},
       {kWafers, "sample samples sampling"},
       {kParameter,
        "measurement measurements measure measured metrology check checks inspection inspect "
        "characteristic parameter qc spc monitor test ctq verify verification",
        kNames, "tool equipment method frequency process by"},
       {kParameter, "parameters", kBesideLimits}});
}

WordRules make_route_rules() {
  using enum Column;
  using enum Content;
  WordRules rules{
      {kMaxWaitAfter, kWaitWords, kAny, "min minimum", "next after"},
      {kMaxWaitBefore, kWaitWords, kAny, {}, "max maximum limit"},
      {kTime, "time duration minutes hours hrs ct tat runtime", kAny,
       "wait waiting queue q delay limit max start end out date stamp hold actual setup"},
      {kTool, kToolWords, kAny, kNotTools},
      {kTime, "long", kAny, {}, "how"},
      {kRecipe, "recipe program programme ppid", kAny,
       "parameters details conditions settings notes"},
      kOpRule};
  add_measurement_rules(rules);
  rules.insert(
      rules.end(),
      {{kModule, "module stage section phase block", kNames},
       {kMask, "mask reticle photomask"},
       {kMaterial, "material materials resist photoresist consumable consumables", kNames,
        "thickness"},
       {kTitle, "description title name step operation process activity task action", kNames,
        "parameters conditions settings notes comments instructions operator area type"},
       {kInstructions, kProseWords},
       {kInstructions, kSettingWords},
       {kSpec, {}, kLimits, kNotLimits},
       {kParameter, {}, kBesideLimits},
       {kOp, {}, kRisingNumbers},
       {kTime, {}, kDurations, "wait waiting queue q delay limit max hold within"},
       {kTitle, {}, kTitles, "operator owner by who area room bay type status"}});
  return rules;
}

WordRules make_word_rules(SheetKind kind) {
  using enum Column;
  using enum Content;
  if (kind == SheetKind::kRoutes) return make_route_rules();
  if (kind == SheetKind::kTools) {
    return {{kGroup, "group family", kNames, "owner"},
            {kTool, kToolWords, kAny, kNotTools},
            {kRoom, "room area bay location"},
            {kMaxLots, "lots cassettes boxes", kNumbers, "week day hour"}};
  }
  if (kind != SheetKind::kMeasurements) return {};
  WordRules rules{kOpRule};
  add_measurement_rules(rules);
  rules.insert(rules.end(), {{kTarget, "target nominal", kNumbers},
                             {kSpec, {}, kLimits, kNotLimits},
                             {kParameter, "name description what", kNames, "step op operation"}});
  return rules;
}

bool has_any_word(const std::vector<std::string>& words, std::string_view list) {
  const std::string padded = " " + std::string(list) + " ";
  return std::ranges::any_of(
      words, [&padded](const std::string& word) { return padded.contains(" " + word + " "); });
}

bool fits_heading(const WordRule& rule, std::string_view text) {
  const table::Heading heading = table::split_heading(text);
  std::vector<std::string> words = words_of(minutes_per_unit(heading.unit) ? heading.name : text);
  if (text.contains('#')) words.emplace_back("no");
  if (words.size() > kMaxHeadingWords || has_any_word(words, rule.without)) return false;
  return (rule.words.empty() || has_any_word(words, rule.words)) &&
         (rule.with.empty() || has_any_word(words, rule.with));
}

bool fits_cell(std::string_view text, Content content) {
  const table::NumberSyntax syntax = table::classify_number(text);
  const bool is_number = syntax.shape != table::NumberShape::kNotANumber;
  if (content == Content::kNumbers) return is_number;
  if (content == Content::kRisingNumbers) return is_number && syntax.unit.empty();
  if (content == Content::kDurations) return is_number && minutes_per_unit(syntax.unit);
  if (content == Content::kSettings) return has_setting(text);
  if (content == Content::kLimits) return looks_like_limits(text);
  if (content == Content::kTitles && looks_like_limits(text)) return false;
  if (content == Content::kLabels) {
    return words_of(text).size() <= 3 && std::ranges::count(text, ' ') <= 1 &&
           std::ranges::any_of(text, table::is_digit);
  }
  return !(is_number && syntax.unit.empty()) &&
         !table::is_one_of(table::lowercase(text),
                           {"y", "n", "yes", "no", "x", "\u2713", "\u2714", "\u2610"});
}

bool has_limits_in_row(const table::Row& row, const ColumnMap& found) {
  using enum Column;
  return std::ranges::any_of(std::array{kSpec, kLsl, kUsl, kTarget}, [&](Column column) {
    return found.contains(column) && !is_blank_cell(row.text(found.at(column).front()));
  });
}

bool is_column_empty(std::span<const table::Row> rows, std::size_t index) {
  return std::ranges::all_of(
      rows, [index](const table::Row& row) { return is_blank_cell(row.text(index)); });
}

/// Also counts an unknown column that has numbers, which may be limits under a foreign heading.
bool may_have_limits(const table::Row& header, std::span<const table::Row> rows,
                     const ColumnMap& found) {
  using enum Column;
  std::set<std::size_t> known;
  for (const auto& [column, indexes] : found) {
    if (std::ranges::count(std::array{kSpec, kLsl, kUsl, kTarget, kUnit}, column) > 0) return true;
    known.insert(indexes.begin(), indexes.end());
  }
  for (std::size_t i = 0; i < header.cells.size(); ++i) {
    if (!known.contains(i) && !is_column_empty(rows, i) && has_content(rows, i, Content::kNumbers))
      return true;
  }
  return false;
}

}  // namespace

bool has_content(std::span<const table::Row> rows, std::size_t index, Content content,
                 const ColumnMap& found) {
  if (content == Content::kAny) return true;
  std::size_t filled = 0;
  std::size_t fitting = 0;
  std::optional<double> previous;
  for (const table::Row& row : rows) {
    const std::string_view text = row.text(index);
    const bool is_beside = content == Content::kBesideLimits && has_limits_in_row(row, found);
    if (is_blank_cell(text) && !is_beside) continue;
    if (content == Content::kLimits && is_verdict(text)) continue;
    ++filled;
    bool fits = !is_blank_cell(text) && fits_cell(text, content);
    if (content == Content::kBesideLimits) fits = fits && is_beside;
    if (content == Content::kRisingNumbers && fits) {
      const auto number = table::parse_quantity(text, table::DecimalMark::kPoint);
      fits = number && previous < number->value;
      if (number) previous = number->value;
    }
    if (fits) ++fitting;
  }
  if (content == Content::kTitles || content == Content::kRisingNumbers) {
    return 5 * fitting >= 4 * rows.size();
  }
  return content == Content::kBesideLimits ? 5 * fitting >= 4 * filled : 2 * fitting >= filled;
}

void infer_columns(const table::Row& header, std::span<const table::Row> rows, SheetKind kind,
                   std::set<std::size_t> taken, ColumnChoice& choice) {
  ColumnMap& found = choice.columns;
  for (const WordRule& rule : make_word_rules(kind)) {
    const bool takes_several = rule.column == Column::kInstructions;
    const bool needs_cells = rule.words.empty() || rule.content == Content::kBesideLimits;
    for (std::size_t i = 0; i < header.cells.size(); ++i) {
      if (found.contains(rule.column) && !takes_several) break;
      if (taken.contains(i) || !fits_heading(rule, header.text(i))) continue;
      if (needs_cells && is_column_empty(rows, i)) continue;
      if (!has_content(rows, i, rule.content, found)) continue;
      if (rule.words.empty() && rule.content == Content::kLimits &&
          std::ranges::none_of(
              rows, [i](const table::Row& row) { return looks_like_limits(row.text(i)); })) {
        continue;
      }
      found[rule.column].push_back(i);
      choice.inferred.insert(i);
      if (rule.words.empty()) choice.guessed.insert(i);
      taken.insert(i);
    }
  }
}

void drop_guesses(const table::Row& header, std::span<const table::Row> rows,
                  const std::set<std::size_t>& mapped, ColumnChoice& choice) {
  using enum Column;
  ColumnMap& found = choice.columns;
  const auto drop_if = [&](Column column, const auto& is_guess) {
    if (!found.contains(column)) return;
    const std::size_t index = found.at(column).front();
    if (mapped.contains(index) || !is_guess(index)) return;
    found.erase(column);
    choice.inferred.erase(index);
  };
  const auto says = [&header](std::size_t i, std::string_view words) {
    return has_any_word(words_of(header.text(i)), words);
  };
  for (const Column column : {kOp, kTitle, kTime, kParameter, kSpec}) {
    // Rising numbers in the first column are safe as labels, whatever they count.
    drop_if(column,
            [&](std::size_t i) { return choice.guessed.contains(i) && (column != kOp || i > 0); });
  }
  // "Pressure range" and "Max power" are settings.
  for (const Column column : {kSpec, kLsl, kUsl}) {
    drop_if(column, [&](std::size_t i) {
      return choice.inferred.contains(i) && !found.contains(kParameter) && !says(i, kLimitWords);
    });
  }
  const bool has_limits = may_have_limits(header, rows, found);
  drop_if(kParameter, [&](std::size_t i) {
    if (says(i, "parameter parameters")) {
      return (has_content(rows, i, Content::kSettings) && !is_column_empty(rows, i)) ||
             (!has_limits && choice.inferred.contains(i));
    }
    return !has_limits && !says(i, "measurement measurements measure characteristic") &&
           (!has_content(rows, i, Content::kLimits) || is_column_empty(rows, i));
  });
  // A "Stage" that numbers the rows is their label.
  if (!found.contains(kOp) && found.contains(kModule) &&
      !mapped.contains(found.at(kModule).front()) &&
      has_content(rows, found.at(kModule).front(), Content::kRisingNumbers)) {
    choice.inferred.insert(found.at(kModule).front());
    found[kOp] = found.at(kModule);
    found.erase(kModule);
  }
}

bool is_prose_heading(std::string_view heading) {
  return has_any_word(words_of(heading), kProseWords);
}

}  // namespace cohort::services::sheets
