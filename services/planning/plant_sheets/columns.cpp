#include "services/planning/plant_sheets/columns.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "sensors/table/column.h"
#include "services/planning/plant_sheets/column_inference.h"
#include "services/planning/plant_sheets/spec_text.h"

namespace cohort::services::sheets {
namespace {

constexpr std::array<std::string_view, 7> kKindNames{
    "routes", "tools", "measurements", "products", "calendar", "wip", "unused"};
constexpr std::array<std::string_view, 43> kColumnNames{
    "Route",        "Op",           "Sequence",    "Module",      "Tool",       "Recipe",
    "Title",        "Instructions", "Time",        "Material",    "Mask",       "MaxWaitBefore",
    "MaxWaitSince", "MaxWaitAfter", "Parameter",   "Unit",        "LSL",        "Target",
    "USL",          "Tolerance",    "Spec",        "Wafers",      "Sites",      "Group",
    "Room",         "Quantity",     "MaxLots",     "Interface",   "Product",    "WeeklyLots",
    "Lot",          "Hours",        "HoursPerDay", "DaysPerWeek", "Attendance", "LoadTime",
    "UnloadTime",   "Crew",         "People",      "Holiday",     "Until",      "TimeZone",
    "Unused"};
static_assert(kColumnNames.size() == static_cast<std::size_t>(Column::kUnused) + 1);

/// A column and its headings in compact() form, best first. Earlier entries choose first.
struct KnownColumn {
  Column column;
  std::string_view headings;
};
using Schema = std::vector<KnownColumn>;

constexpr std::string_view kRouteHeadings =
    "route routename routeid flow flowname flowid processflow product part device";
constexpr std::string_view kOpHeadings =
    "op opno opnr opnum opnumber opid oper operno operation operationno operationnumber "
    "operationid step stepno stepnr stepnum stepnumber stepid seq seqno sequence no nr pos";
constexpr std::string_view kToolHeadings =
    "tool toolid tools equipment equipmentid eqp eqpid eqid equip machine machineid station "
    "stationid toolname equipmentname machinename toolcode";
constexpr std::string_view kGroupHeadings =
    "group toolgroup family toolfamily toolset equipmentgroup workcenter workcentre";

void add_limit_columns(Schema& schema) {
  using enum Column;
  schema.insert(
      schema.end(),
      {{kUnit, "unit units uom"},
       {kLsl,
        "lsl lowerlimit lowerspec lowerspeclimit lowlimit specmin minspec lower low min minimum"},
       {kUsl,
        "usl upperlimit upperspec upperspeclimit highlimit specmax maxspec upper high max maximum"},
       {kTarget, "target targetvalue nominal nom"},
       {kTolerance, "tolerance tol"},
       {kSpec, "spec specs specification limits speclimits range acceptance"},
       {kWafers, "wafers wafersmeasured samplewafers samplesize sample"},
       {kSites, "sites sitesperwafer points pointsperwafer"}});
}

Schema make_route_schema() {
  using enum Column;
  Schema schema{
      {kRoute, kRouteHeadings},
      {kOp, kOpHeadings},
      {kSequence, "seq seqno sequence order"},
      {kModule, "module processmodule stage block section loop phase"},
      {kTool, kToolHeadings},
      {kTool, kGroupHeadings},
      {kRecipe, "recipe recipename recipeid program programname programme ppid"},
      {kInstructions,
       "instructions instruction workinstructions workinstruction procedure details conditions "
       "processconditions settings"},
      {kTitle,
       "title stepname operationname opname stepdescription operationdescription description "
       "processstep operation step process name task"},
      {kMaterial, "material materials chemical chemicals consumable consumables resist"},
      {kMask, "mask maskid maskname reticle reticleid photomask"},
      {kMaxWaitAfter, "maxwaitafter maxwaittonext queuetimeafter queuetimetonext qtimetonext"},
      {kMaxWaitSince, "maxwaitsince maxwaitfrom queuetimefrom qtimefrom sinceop fromop"},
      {kMaxWaitBefore,
       "maxwaitbefore queuetimebefore qtimebefore maxwait maxwaittime maxqueuetime queuetimelimit "
       "qtimelimit maxqtime qtime queuetime maxdelay"},
      {kParameter, "measurement measure characteristic parameter check inspection"}};
  add_limit_columns(schema);
  schema.push_back({kTime,
                    "processtime time duration runtime steptime proctime esttime estimatedtime "
                    "plannedtime stdtime standardtime cycletime"});
  return schema;
}

Schema make_schema(SheetKind kind) {
  using enum Column;
  if (kind == SheetKind::kRoutes) return make_route_schema();
  if (kind == SheetKind::kTools) {
    return {{kTool, kToolHeadings},
            {kTool, "id code name"},
            {kTool, kGroupHeadings},
            {kGroup, kGroupHeadings},
            {kRoom, "room area bay location"},
            {kQuantity, "quantity qty count numberoftools"},
            {kMaxLots, "maxlots lotsperbatch lotsperrun batchlots batchsizelots maxbatchlots"},
            {kInterface, "interface hostlink connection"},
            {kHours, "workinghours"},
            {kHoursPerDay, "hoursperday workinghoursperday"},
            {kDaysPerWeek, "daysperweek workingdaysperweek"},
            {kAttendance, "attendance"},
            {kCrew, "crew"},
            {kLoadTime, "loadtime"},
            {kUnloadTime, "unloadtime"}};
  }
  if (kind == SheetKind::kCalendar) {
    return {{kHours, "workinghours hours"},          {kCrew, "crew"},
            {kPeople, "people operators headcount"}, {kHoliday, "holiday holidays closedfrom"},
            {kUntil, "until closeduntil"},           {kTimeZone, "timezone"}};
  }
  if (kind == SheetKind::kProducts) {
    return {{kProduct, "product productname lottype part device"},
            {kRoute, kRouteHeadings},
            {kWeeklyLots, "weeklylots lotsperweek lotsweek"},
            {kWafers, "wafersperlot lotsize"}};
  }
  if (kind == SheetKind::kWip) {
    return {{kLot, "lot lotid lotno lotnumber lotname"},
            {kProduct, "product part device"},
            {kRoute, kRouteHeadings},
            {kOp, "nextop nextoperation nextstep currentop currentstep op operation step"},
            {kWafers, "slots wafers waferids"}};
  }
  Schema schema{
      {kRoute, kRouteHeadings},
      {kOp, kOpHeadings},
      {kModule, "module processmodule stage section"},
      {kParameter, "parameter measurement measure characteristic quantity check item name"}};
  add_limit_columns(schema);
  return schema;
}

const Schema& schema_of(SheetKind kind) {
  static const std::array<Schema, 6> schemas{
      make_schema(SheetKind::kRoutes),       make_schema(SheetKind::kTools),
      make_schema(SheetKind::kMeasurements), make_schema(SheetKind::kProducts),
      make_schema(SheetKind::kCalendar),     make_schema(SheetKind::kWip)};
  return schemas.at(static_cast<std::size_t>(kind));
}

bool is_limit(Column column) {
  return column >= Column::kUnit && column <= Column::kSites;
}

/// The forms in which a heading is compared with the known ones.
struct HeadingKeys {
  std::string whole;     ///< With its unit: "batchsizelots".
  std::string name;      ///< Without a unit in brackets.
  std::string duration;  ///< Also without a trailing unit of time.
  bool has_time_unit = false;
};

HeadingKeys keys_of(std::string_view text) {
  const table::Heading heading = table::split_heading(text);
  HeadingKeys keys{compact(text), compact(heading.name), {}, false};
  if (heading.name == "#") keys.name = "no";
  if (heading.name == "\u00b1" || heading.name == "+/-") keys.name = "tolerance";
  keys.has_time_unit = minutes_per_unit(heading.unit).has_value();
  std::vector<std::string> words = words_of(heading.name);
  if (heading.unit.empty() && !trailing_time_unit(heading.name).empty()) {
    words.pop_back();
    if (!words.empty() && words.back() == "in") words.pop_back();
    if (words.empty()) words.emplace_back("cycletime");  // The last choice for the process time.
  }
  for (const std::string& word : words) keys.duration += word;
  return keys;
}

bool matches(const HeadingKeys& keys, Column column, std::string_view known) {
  if (is_duration(column)) return keys.duration == known;
  // "Step (min)" is no label, but "Target (s)" is a target.
  return keys.whole == known || (keys.name == known && (!keys.has_time_unit || is_limit(column)));
}

/// Returns the free columns whose headings fit, best first.
std::vector<std::size_t> find_candidates(const std::vector<HeadingKeys>& keys,
                                         const KnownColumn& known,
                                         const std::set<std::size_t>& taken) {
  std::vector<std::size_t> found;
  for (std::string_view rest = known.headings; !rest.empty();) {
    const std::size_t end = std::min(rest.find(' '), rest.size());
    for (std::size_t i = 0; i < keys.size(); ++i) {
      if (matches(keys[i], known.column, rest.substr(0, end)) && !taken.contains(i)) {
        found.push_back(i);
      }
    }
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return found;
}

/// Drops the candidates whose cells contradict their heading. For example, "Step" may hold titles,
/// and "Check" may hold ticks or limits.
void drop_misfits(std::vector<std::size_t>& candidates, Column column, SheetKind kind,
                  std::span<const table::Row> rows) {
  if (column == Column::kOp) {
    std::vector<std::size_t> labels = candidates;
    std::erase_if(labels,
                  [rows](std::size_t i) { return !has_content(rows, i, Content::kLabels); });
    // Single words such as "CLEAN" can be labels too, but titles cannot.
    const auto has_titles = [rows](std::size_t i) {
      return std::ranges::any_of(rows,
                                 [i](const table::Row& row) { return row.text(i).contains(' '); });
    };
    if (kind == SheetKind::kRoutes) std::erase_if(candidates, has_titles);
    if (!labels.empty()) candidates = std::move(labels);
  } else if (column == Column::kParameter) {
    std::erase_if(candidates,
                  [rows](std::size_t i) { return !has_content(rows, i, Content::kNames); });
  }
}

/// Corrects the choices that only the whole set of columns shows to be wrong.
void review_limit_columns(const table::Row& header, std::span<const table::Row> rows,
                          const std::set<std::size_t>& mapped, ColumnChoice& choice) {
  using enum Column;
  ColumnMap& found = choice.columns;
  const auto is_open = [&](Column column) {
    return found.contains(column) && !mapped.contains(found.at(column).front());
  };
  const auto states_limits = [&](Column column) {
    const std::size_t index = found.at(column).front();
    return has_content(rows, index, Content::kLimits) &&
           std::ranges::any_of(
               rows, [index](const table::Row& row) { return looks_like_limits(row.text(index)); });
  };
  const auto move = [&](Column from, Column to) {
    const std::size_t index = found.at(from).front();
    found.erase(from);
    found[to].push_back(index);
    choice.inferred.insert(index);
  };
  const auto has_limits = [&found] {
    return found.contains(kSpec) || found.contains(kLsl) || found.contains(kUsl) ||
           found.contains(kTolerance);
  };
  // Without an upper limit or a parameter, "Min" means minutes.
  if (is_open(kLsl) && compact(header.text(found.at(kLsl).front())) == "min" &&
      !found.contains(kUsl) && !found.contains(kParameter) && !found.contains(kTime)) {
    move(kLsl, kTime);
  }
  if (is_open(kParameter) && !has_limits() && !found.contains(kTarget) &&
      states_limits(kParameter)) {
    move(kParameter, kSpec);
  }
  // A target with nothing to measure is a process setting.
  if (is_open(kTarget) && !has_limits() && !found.contains(kParameter)) {
    move(kTarget, states_limits(kTarget) ? kSpec : kInstructions);
  }
  if (has_limits() || found.contains(kParameter) || found.contains(kTarget)) return;
  for (const Column column : {kUnit, kWafers, kSites}) {
    if (is_open(column)) found.erase(column);
  }
}

std::optional<SheetKind> parse_kind(std::string_view text) {
  const auto* const found = std::ranges::find(kKindNames, compact(text));
  if (found == kKindNames.end()) return std::nullopt;
  return static_cast<SheetKind>(found - kKindNames.begin());
}

std::optional<Column> parse_column(std::string_view text, SheetKind kind,
                                   std::vector<std::string>& allowed) {
  Schema schema = schema_of(kind);
  schema.push_back({Column::kUnused, {}});
  for (const KnownColumn& known : schema) {
    const std::string name(name_of(known.column));
    if (compact(name) == compact(text)) return known.column;
    if (allowed.empty() || allowed.back() != name) allowed.push_back(name);
  }
  return std::nullopt;
}

std::vector<Setting> parse_column_settings(const std::vector<std::string>& texts,
                                           std::string_view option, std::string_view example,
                                           ConversionLog& log) {
  std::vector<Setting> settings;
  for (const std::string& text : texts) {
    const std::size_t equals = std::min(text.find('='), text.size());
    const std::size_t dot = std::min(text.find('.'), equals);
    const std::string value(table::trimmed(text.substr(std::min(equals + 1, text.size()))));
    const auto kind = parse_kind(text.substr(0, dot));
    if (!kind || *kind >= SheetKind::kWip || dot == equals ||
        value.empty() == example.contains('=')) {
      log.error(
          fmt::format("{0} '{1}' is invalid; write it like {0} {2}, starting with routes, tools, "
                      "measurements, products or calendar",
                      option, table::excerpt(text), example));
      continue;
    }
    std::vector<std::string> allowed;
    if (const auto column = parse_column(text.substr(dot + 1, equals - dot - 1), *kind, allowed)) {
      settings.push_back({*kind, *column, value});
    } else {
      log.error(fmt::format("{} '{}': unknown column; the columns of {} are {}", option,
                            table::excerpt(text), name_of(*kind), format_some(allowed, 40)));
    }
  }
  return settings;
}

}  // namespace

std::string_view name_of(SheetKind kind) {
  return kKindNames.at(static_cast<std::size_t>(kind));
}

std::string_view name_of(Column column) {
  return kColumnNames.at(static_cast<std::size_t>(column));
}

bool is_duration(Column column) {
  return column == Column::kTime || column == Column::kMaxWaitBefore ||
         column == Column::kMaxWaitAfter || column == Column::kLoadTime ||
         column == Column::kUnloadTime;
}

std::vector<std::string> words_of(std::string_view text) {
  std::vector<std::string> words;
  bool is_in_word = false;
  for (const char letter : table::lowercase(text)) {
    const bool belongs = table::is_digit(letter) || (letter >= 'a' && letter <= 'z') ||
                         static_cast<unsigned char>(letter) >= 0x80;
    if (belongs && !is_in_word) words.emplace_back();
    if (belongs) words.back() += letter;
    is_in_word = belongs;
  }
  return words;
}

std::string compact(std::string_view text) {
  std::string joined;
  for (const std::string& word : words_of(text)) joined += word;
  return joined;
}

std::optional<double> minutes_per_unit(std::string_view unit) {
  std::vector<std::string> words = words_of(unit);
  std::erase_if(words, [](const std::string& word) {
    return table::is_one_of(word, {"per", "lot", "batch", "run", "in"});
  });
  if (words.size() != 1) return std::nullopt;
  if (table::is_one_of(words[0], {"s", "sec", "secs", "second", "seconds"})) return 1.0 / 60;
  if (table::is_one_of(words[0], {"min", "mins", "minute", "minutes", "分", "分钟", "분", "мин"}))
    return 1;
  if (table::is_one_of(words[0], {"h", "hr", "hrs", "hour", "hours"})) return 60;
  if (table::is_one_of(words[0], {"d", "day", "days"})) return 24 * 60;
  return std::nullopt;
}

std::string trailing_time_unit(std::string_view heading) {
  const std::vector<std::string> words = words_of(heading);
  return !words.empty() && minutes_per_unit(words.back()) ? words.back() : std::string();
}

std::vector<std::string> split_column_options(const std::vector<std::string>& options) {
  std::vector<std::string> single;
  for (const std::string& option : options) {
    const std::string kind = option.substr(0, option.find('.') + 1);
    single.emplace_back();
    for (std::string_view rest = option; !rest.empty(); rest.remove_prefix(1)) {
      // Any other comma belongs to a heading.
      const auto is_next = [rest](std::string_view name) {
        return rest.contains('=') && compact(rest.substr(0, rest.find('='))) == compact(name);
      };
      if (rest.front() == ',' && std::ranges::any_of(kColumnNames, is_next)) {
        single.push_back(kind);
      } else {
        single.back() += rest.front();
      }
    }
  }
  return single;
}

Settings::Settings(const SheetOptions& options, ConversionLog& log)
    : columns(parse_column_settings(options.columns, "--column", "routes.Tool=Machine", log)),
      units(parse_column_settings(options.units, "--unit", "routes.Time=min", log)),
      defaults(parse_column_settings(options.defaults, "--default", "routes.Route=CMOS", log)),
      fill_down(parse_column_settings(options.fill_down, "--fill-down", "routes.Tool", log)),
      unclear(parse_column_settings(options.unclear, "--unclear", "routes.Spec=warn", log)),
      decimal_mark(options.decimal_mark),
      previous_route(options.previous_route) {
  for (const std::string& text : options.sheets) {
    const std::size_t equals = text.find('=');
    const auto kind = parse_kind(text.substr(0, equals));
    if (kind && equals != std::string::npos) {
      sheets.push_back({*kind, Column::kUnused, text.substr(equals + 1)});
      continue;
    }
    log.error(
        fmt::format("--sheet '{}' is invalid; write it like --sheet routes=flow.csv, starting "
                    "with routes, tools, measurements, products, calendar or unused",
                    table::excerpt(text)));
  }
  for (const Setting& unit : units) {
    if (is_duration(unit.column) && minutes_per_unit(unit.value)) continue;
    log.error(
        fmt::format("--unit {}.{}={} is invalid; give s, min, h or d for routes.Time, "
                    "routes.MaxWaitBefore or routes.MaxWaitAfter",
                    name_of(unit.kind), name_of(unit.column), table::excerpt(unit.value)));
  }
  for (const Setting& reading : unclear) {
    const bool is_tool = reading.kind == SheetKind::kRoutes && reading.column == Column::kTool;
    if (is_tool && table::is_one_of(reading.value, {"alternatives", "one"})) continue;
    if (reading.column == Column::kSpec && reading.value == "warn") continue;
    log.error(
        fmt::format("--unclear {}.{}={} is invalid; give routes.Tool=alternatives, "
                    "routes.Tool=one, routes.Spec=warn or measurements.Spec=warn",
                    name_of(reading.kind), name_of(reading.column), table::excerpt(reading.value)));
  }
}

const Setting* find_setting(const std::vector<Setting>& list, SheetKind kind, Column column) {
  const Setting* found = nullptr;
  for (const Setting& setting : list) {
    if (setting.kind == kind && setting.column == column) found = &setting;
  }
  return found;
}

bool names_heading(const Setting& setting, std::string_view heading) {
  const std::string wanted = compact(setting.value);
  if (wanted.empty()) return setting.value == heading;
  return wanted == compact(heading) || wanted == compact(table::split_heading(heading).name);
}

ColumnChoice match_columns(const table::Row& header, std::span<const table::Row> rows,
                           SheetKind kind, const Settings& settings) {
  ColumnChoice choice;
  ColumnMap& found = choice.columns;
  std::set<std::size_t> taken;
  for (const Setting& setting : settings.columns) {
    const bool takes_several = setting.column == Column::kInstructions ||
                               setting.column == Column::kMaterial ||
                               setting.column == Column::kUnused;
    for (std::size_t i = 0; setting.kind == kind && i < header.cells.size(); ++i) {
      if (!names_heading(setting, header.text(i))) continue;
      if (found.contains(setting.column) && !takes_several) continue;
      found[setting.column].push_back(i);
      if (setting.column != Column::kSequence) taken.insert(i);  // Labels can give the order too.
    }
  }
  const std::set<std::size_t> mapped = taken;
  std::vector<HeadingKeys> keys;
  keys.reserve(header.cells.size());
  for (const table::InputCell& cell : header.cells) keys.push_back(keys_of(cell.text));
  for (const KnownColumn& known : schema_of(kind)) {
    // Further columns of instructions add to the usual one.
    if (found.contains(known.column) && known.column != Column::kInstructions) continue;
    std::vector<std::size_t> candidates = find_candidates(keys, known, taken);
    drop_misfits(candidates, known.column, kind, rows);
    if (candidates.empty()) continue;
    std::vector<std::size_t>& indexes = found[known.column];
    indexes.insert(indexes.begin(), candidates.front());
    taken.insert(candidates.front());
  }
  infer_columns(header, rows, kind, std::move(taken), choice);
  if (kind == SheetKind::kRoutes && !settings.is_release4_plant && !rows.empty()) {
    drop_guesses(header, rows, mapped, choice);
  }
  const bool has_default_name =
      find_setting(settings.defaults, kind, Column::kParameter) != nullptr;
  if (kind == SheetKind::kRoutes && !has_default_name) {
    review_limit_columns(header, rows, mapped, choice);
  }
  return choice;
}

std::vector<Column> missing_columns(const ColumnMap& found, SheetKind kind,
                                    const Settings& settings) {
  std::vector<Column> required{Column::kTool};
  if (kind == SheetKind::kMeasurements) required = {Column::kOp, Column::kParameter};
  if (kind == SheetKind::kProducts) required = {Column::kProduct};
  if (kind == SheetKind::kCalendar) required = {};
  if (kind == SheetKind::kWip) required = {Column::kLot};
  std::erase_if(required, [&](Column column) {
    return found.contains(column) || find_setting(settings.defaults, kind, column) != nullptr;
  });
  return required;
}

}  // namespace cohort::services::sheets
