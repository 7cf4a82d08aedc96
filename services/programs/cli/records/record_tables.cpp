#include "services/programs/cli/records/record_tables.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "services/plant_book/rules/attributes.h"

namespace cohort::cli {
namespace {

namespace dispatch = services::dispatch;
using table::Cell;

/// The columns of each table. A prefix marks integers (#), reals (%) and times (@).
constexpr std::array<std::string_view, kRecordTableNames.size()> kRecordColumns{
    "lot product operation #step #pass station recipe @track_out wafer #slot quantity #site %value "
    "unit %low %high verdict %mean_low %mean_high %max_range wafer_verdict %corrected_from user",
    "lot product operation #step #pass station recipe @track_out @track_in %hours recipe_version "
    "materials mask started_by user #rework #corrected inherited_from",
    "lot product state parent merged_into #imported #started_wafers #wafers #scrapped_wafers "
    "@started @finished %cycle_time_hours @shipped recipient reference",
    "lot product event @time #wafers wafer operation user text reason @held_from @held_until"};

std::vector<table::Column> record_columns(const RecordExporter::Options& options) {
  std::vector<table::Column> columns;
  for (const auto word : std::views::split(kRecordColumns.at(std::size_t(options.table)), ' ')) {
    const char mark = word.front();
    const std::string name(word.begin() + (std::string_view("#%@").contains(mark) ? 1 : 0),
                           word.end());
    columns.push_back({name, mark == '#'   ? table::Type::kInteger
                             : mark == '%' ? table::Type::kReal
                                           : table::Type::kText});
    if (mark == '@') columns.push_back({name + "_unix_ms", table::Type::kInteger});
  }
  for (const std::string& key : options.attribute_keys) columns.push_back({"attribute_" + key});
  return columns;
}

Cell text_cell(std::string text) {
  return text.empty() ? Cell() : Cell(std::move(text));
}

Cell whole_cell(std::integral auto number) {
  return static_cast<std::int64_t>(number);
}

template <typename Number>
Cell optional_cell(const std::optional<Number>& number) {
  return number ? Cell(*number) : Cell();
}

void append(std::vector<Cell>& cells, std::initializer_list<Cell> more) {
  cells.insert(cells.end(), more);
}

/// Returns the first entry of a value that has been corrected.
std::optional<double> find_original(const dispatch::StepRecord& original,
                                    const std::string& quantity, const dispatch::Wafer& wafer,
                                    std::size_t index, double value) {
  for (const dispatch::QuantityValues& each : original.quantities) {
    const auto own = std::ranges::find(each.wafers, wafer, &dispatch::WaferValues::wafer);
    if (each.name != quantity || own == each.wafers.end() || index >= own->sites.size()) continue;
    if (own->sites[index].value != value) return own->sites[index].value;
  }
  return std::nullopt;
}

bool has_or_had(const dispatch::Lot& lot, const dispatch::Wafer& wafer) {
  const auto is_same = [&wafer](const dispatch::Wafer& own) { return own.is_same(wafer); };
  // A merged lot no longer lists its wafers.
  return wafer.lot == 0 || !lot.into.empty() || std::ranges::any_of(lot.wafers, is_same) ||
         std::ranges::any_of(lot.genealogy.scraps, is_same, &dispatch::WaferScrap::wafer);
}

}  // namespace

RecordExporter::RecordExporter(std::ostream& out, Options options)
    : options_(std::move(options)),
      writer_(table::open_writer(options_.format, out, record_columns(options_), options_.csv)) {}

std::int64_t RecordExporter::finish() {
  writer_->finish();
  return rows_;
}

void RecordExporter::write(const Cells& cells) {
  Cells row = lot_cells_;
  row.insert(row.end(), cells.begin(), cells.end());
  row.insert(row.end(), attribute_cells_.begin(), attribute_cells_.end());
  writer_->row(row);
  ++rows_;
}

void RecordExporter::add_time(std::optional<std::int64_t> utc_ms, Cells& cells) const {
  // Spreadsheets recognize a local time only without its offset.
  constexpr std::size_t kLocalTimeLength = 19;
  if (!utc_ms) return append(cells, {Cell(), Cell()});
  append(cells, {options_.calendar.format(from_unix_ms(*utc_ms), true).substr(0, kLocalTimeLength),
                 *utc_ms});
}

void RecordExporter::add(const LotRecord& record) {
  const dispatch::Lot& lot = record.lot;
  lot_cells_ = {lot.id, lot.product};
  attribute_cells_.clear();
  for (const std::string& key : options_.attribute_keys)
    attribute_cells_.push_back(text_cell(dispatch::find_attribute(lot.facts.attributes, key)));
  if (options_.table == RecordTable::kLots) return add_lot(record);
  if (options_.table == RecordTable::kEvents) return add_events(record);
  for (const RunStep& step : list_run_steps(record)) {
    const dispatch::StepRecord& done = step.record;
    const bool is_inherited = step.run_by != lot.id;
    if (!options_.period.contains(done.details.completed_utc_ms) ||
        (is_inherited && exported_.contains(step.run_by)))
      continue;
    Cells cells{operation_of(done), whole_cell(done.step), whole_cell(done.pass), done.station,
                text_cell(done.details.recipe)};
    add_time(done.details.completed_utc_ms, cells);
    if (options_.table == RecordTable::kValues) {
      add_values(record, step, cells);
      continue;
    }
    add_step_details(step, cells);
    append(cells, {whole_cell(record.originals.contains(step.position)),
                   text_cell(is_inherited ? step.run_by : "")});
    write(cells);
  }
  exported_.insert(lot.id);
}

void RecordExporter::add_step_details(const RunStep& step, Cells& cells) const {
  const dispatch::StepRecord& done = step.record;
  std::string batches;
  std::string masks;
  for (const auto& [kind, name, substance] : done.details.materials) {
    std::string& list = kind == dispatch::MaterialKind::kReticle ? masks : batches;
    list += fmt::format("{}{}{}{}", list.empty() ? "" : "; ", substance,
                        substance.empty() ? "" : "=", name);
  }
  add_time(done.details.started_utc_ms, cells);
  append(cells, {static_cast<double>(done.completed_ms - done.started_ms) / stations::kPlantHour,
                 text_cell(done.details.recipe_version), text_cell(batches), text_cell(masks),
                 text_cell(done.details.started_by), text_cell(done.details.user),
                 whole_cell(step.is_rework)});
}

void RecordExporter::add_values(const LotRecord& record, const RunStep& step,
                                const Cells& step_cells) {
  const auto original = record.originals.find(step.position);
  for (const dispatch::QuantityValues& quantity : quantities_of(step.record)) {
    const bool is_verdict = quantity.unit == stations::kPassFailUnit;
    const auto number = [is_verdict](std::optional<double> value) {
      return is_verdict ? Cell() : optional_cell(value);
    };
    for (const dispatch::WaferValues& each : quantity.wafers) {
      const auto& [wafer, sites] = each;
      if (step.run_by != record.lot.id && !has_or_had(record.lot, wafer)) continue;
      const std::string verdict = judge_wafer(quantity, each);
      for (std::size_t index = 0; index < sites.size(); ++index) {
        const auto [site, value] = sites[index];
        Cells cells = step_cells;
        append(cells,
               {text_cell(record.name_of(wafer)), wafer.slot == 0 ? Cell() : whole_cell(wafer.slot),
                quantity.name, whole_cell(site == 0 ? index + 1 : site), number(value),
                text_cell(quantity.unit), number(quantity.low), number(quantity.high),
                text_cell(judge_value(quantity, value)), number(quantity.mean_low),
                number(quantity.mean_high), number(quantity.max_range), text_cell(verdict),
                original == record.originals.end()
                    ? Cell()
                    : optional_cell(
                          find_original(original->second, quantity.name, wafer, index, value)),
                text_cell(step.record.details.user)});
        write(cells);
      }
    }
  }
}

void RecordExporter::add_lot(const LotRecord& record) {
  const dispatch::Lot& lot = record.lot;
  const std::optional<dispatch::Shipment>& shipment = lot.facts.shipment;
  Cells cells{std::string(to_string(dispatch::is_held_after_finish(lot) ? dispatch::LotState::kHeld
                                                                        : lot.state)),
              text_cell(lot.parent),
              text_cell(lot.into),
              whole_cell(lot.facts.is_imported),
              lot.parent.empty() ? whole_cell(lot.facts.started_wafers) : Cell(),
              whole_cell(lot.wafers.size()),
              whole_cell(lot.genealogy.scraps.size())};
  add_time(lot.facts.started_utc_ms, cells);
  add_time(lot.state == dispatch::LotState::kFinished ? std::optional(lot.facts.closed_utc_ms)
                                                      : std::nullopt,
           cells);
  cells.push_back(optional_cell(cycle_time_hours(lot)));
  add_time(shipment.transform([](const auto& each) { return each.utc_ms; }), cells);
  append(cells, {text_cell(shipment ? shipment->recipient : ""),
                 text_cell(shipment ? shipment->reference : "")});
  write(cells);
}

void RecordExporter::add_events(const LotRecord& record) {
  const Period& period = options_.period;
  for (const LotEvent& event : list_events(record)) {
    const bool is_held_in_period =
        event.held && event.held->from_ms < period.to_ms && event.held->to_ms > period.from_ms;
    if (!period.contains(event.utc_ms) && !is_held_in_period) continue;
    Cells cells{event.kind};
    add_time(event.utc_ms, cells);
    append(cells, {optional_cell(event.wafers), text_cell(event.wafer), text_cell(event.operation),
                   text_cell(event.user), text_cell(describe_event(event, options_.calendar)),
                   text_cell(event.reason)});
    add_time(event.held.transform([](const Period& held) { return held.from_ms; }), cells);
    add_time(event.held.transform([](const Period& held) { return held.to_ms; }), cells);
    write(cells);
  }
}

}  // namespace cohort::cli
