#include "services/programs/cli/lots/lot_record_commands.h"

#include <fmt/format.h>

#include "platform/config/output_file.h"
#include "sensors/table/cell.h"
#include "services/catalog/causes.h"
#include "services/catalog/scanned_id.h"
#include "services/clients/operators/local_reads.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/output_path.h"
#include "services/programs/cli/records/certificate.h"
#include "services/programs/cli/records/period_report.h"
#include "services/programs/cli/records/record_tables.h"
#include "services/programs/cli/sheet_output.h"
#include "services/programs/cli/simulate/progress_line.h"
#include "services/programs/cli/spellings.h"

namespace cohort::cli {
namespace {

namespace scheduling = services::scheduling;
using services::shift::Sheet;
using RecordGaps = std::vector<std::string>;

constexpr std::size_t kMaxAttributeColumns = 500;
constexpr std::size_t kMaxCertificateLots = 1'000;

struct RecordOptions {
  std::string from;
  std::string to;
  std::vector<std::string> lots;
  std::vector<std::string> attributes;
  std::string file;
  std::string table = kRecordTableNames.front();
  std::string group_by = "product";
  scheduling::RecordFilter filter;
  Duration timeout = seconds(30);

  Result<void> complete(Invocation& invocation, const config::PlantFile& plant) {
    const WallTime now = wall_now();
    const auto start = parse_past(from, now);
    if (!start) return make_error(start.error().code, "--from: " + start.error().text);
    const auto end = parse_past(to, now, BareDate::kEndOfDay);
    if (!end) return make_error(end.error().code, "--to: " + end.error().text);
    if (*start && *end && **start >= **end)
      return make_error(Errc::kInvalidArgument, "--from must be earlier than --to");
    filter.from = *start;
    filter.to = *end;
    filter.lots = services::catalog::join_list(lots);
    filter.attributes = services::catalog::join_list(attributes);
    // The duration depends on the size of the archive, so the timeout applies to each page.
    timeout = millis(static_cast<std::int64_t>(invocation.timeout_s * 1000));
    invocation.follows = true;
    return check_output_path(file, plant);
  }
};

void add_record_filters(CLI::App& command, RecordOptions& options) {
  command
      .add_option("--from", options.from,
                  "start of the period: a date, a time, or 30d for 30 days ago")
      ->check(require_text)
      ->type_name("TIME");
  command.add_option("--to", options.to, "end of the period; a date includes the whole day")
      ->check(require_text)
      ->type_name("TIME");
  add_filter_option(command, "--product", options.filter.product, "only lots of this product");
  command
      .add_option("--attribute", options.attributes,
                  "only lots with this attribute; may be repeated")
      ->allow_extra_args(false)
      ->check(require_text)
      ->type_name("KEY=VALUE");
}

/// Reads records with a progress line, and returns the warnings about missing lots.
task::Task<Result<RecordGaps>> read_lot_records(Context context, RecordOptions options,
                                                std::function<Result<void>(LotRecord&)> on_lot) {
  services::operators::prefer_local_reads(context.process());
  ProgressLine progress("lots read");
  const scheduling::RecordReader reader{
      std::move(on_lot), [&progress](double share) { progress.show(share); }, options.timeout};
  const auto warnings =
      co_await scheduling::read_records(context.process(), options.filter, reader);
  progress.clear();
  if (!warnings) co_return std::unexpected(warnings.error());
  RecordGaps gaps;
  for (const auto& [kind, text, until] : *warnings)
    gaps.push_back(until ? fmt::format("up to {}: {}", calendar().format(*until), text) : text);
  co_return gaps;
}

Result<void> warn_about_gaps(const Context& context, const RecordGaps& gaps) {
  for (const std::string& gap : gaps) context.printer->warning(harmless(gap));
  return context.printer->check_strict();
}

/// Reads the lots once without their histories, because a table's columns must be known first.
task::Task<Result<std::vector<std::string>>> find_attribute_keys(Context context,
                                                                 RecordOptions options) {
  std::map<std::string, std::string> keys;
  options.filter.detail = scheduling::RecordFilter::kNoHistory;
  const auto collect = [&keys](const LotRecord& record) -> Result<void> {
    for (const auto& [key, value] : record.lot.facts.attributes)
      keys.emplace(services::catalog::normalize_id(key), key);
    if (keys.size() <= kMaxAttributeColumns) return {};
    return make_error(Errc::kLimit,
                      fmt::format("the lots have more than {} attribute keys; export fewer lots",
                                  kMaxAttributeColumns));
  };
  auto reading = read_lot_records(context, options, collect);
  if (const auto gaps = co_await reading; !gaps) co_return std::unexpected(gaps.error());
  std::vector<std::string> names;
  names.reserve(keys.size());
  for (const auto& [id, key] : keys) names.push_back(key);
  co_return names;
}

task::Task<Exit> export_lots(Context context, RecordOptions options) {
  co_await respell(context, services::catalog::Target::kProduct, &options.filter.product);
  const Result<table::Format> format = table::format_of(options.file);
  if (!format) co_return failed(context, format.error(), false);
  auto file = config::OutputFile::create(options.file);
  if (!file) co_return failed(context, {Errc::kRefused, file.error().text}, false);
  const auto keys = co_await find_attribute_keys(context, options);
  if (!keys) co_return failed_at(context, scheduling::kGroup, keys.error(), false);
  const auto which =
      RecordTable(std::ranges::find(kRecordTableNames, options.table) - kRecordTableNames.begin());
  if (which != RecordTable::kValues) options.filter.detail = scheduling::RecordFilter::kNoValues;
  std::int64_t guarded = 0;
  RecordExporter exporter(
      file->stream(), {which,
                       *format,
                       {.byte_order_mark = true, .quote_all_text = true, .guarded_cells = &guarded},
                       Period::of(options.filter),
                       *keys,
                       calendar()});
  auto reading = read_lot_records(context, options, [&](const LotRecord& record) {
    exporter.add(record);
    return Result<void>();
  });
  const auto gaps = co_await reading;
  if (!gaps) co_return failed_at(context, scheduling::kGroup, gaps.error(), false);
  const std::int64_t rows = exporter.finish();
  if (auto allowed = warn_about_gaps(context, *gaps); !allowed)
    co_return failed(context, allowed.error(), false);
  if (auto saved = file->commit(); !saved)
    co_return failed(context, {Errc::kRefused, saved.error().text}, false);
  context.line(context.json ? wire::Message().set("file", options.file).set("rows", rows).to_json()
                            : harmless(fmt::format("{} written to {}",
                                                   count_text(rows, "row", "rows"), options.file)));
  if (guarded > 0)
    context.printer->problem(
        count_text(guarded, "text cell starts", "text cells start") +
        " with an added apostrophe, so that spreadsheets do not run a formula");
  co_return Exit::kOk;
}

/// Prints a sheet, or saves it as a page. `json` is the output for programs.
Exit output_sheet(const Context& context, Sheet sheet, const RecordGaps& gaps,
                  const std::string& html, wire::Message json) {
  if (auto allowed = warn_about_gaps(context, gaps); !allowed)
    return failed(context, allowed.error(), false);
  for (const std::string& gap : gaps) sheet.warnings.push_back("Incomplete: " + gap);
  wire::FieldWriter(json).each("warnings", "text", sheet.warnings);
  if (auto saved = html.empty() ? Result<void>() : save_sheet(sheet, html); !saved)
    return failed(context, {Errc::kRefused, saved.error().text}, false);
  if (context.json) {
    context.line(json.to_json());
  } else {
    html.empty() ? print_sheet(context, sheet) : context.line(harmless("saved to " + html));
  }
  return Exit::kOk;
}

task::Task<Exit> report_period(Context context, RecordOptions options) {
  co_await respell(context, services::catalog::Target::kProduct, &options.filter.product);
  const scheduling::RecordFilter& filter = options.filter;
  options.filter.detail = scheduling::RecordFilter::kNoValues;
  PeriodReport report(Period::of(filter), options.group_by);
  auto reading = read_lot_records(context, options, [&report](const LotRecord& record) {
    report.add(record);
    return Result<void>();
  });
  const auto gaps = co_await reading;
  if (!gaps) co_return failed_at(context, scheduling::kGroup, gaps.error(), false);
  Sheet sheet = report.to_sheet();
  sheet.title = "Production report: " + context.plant().plant.name;
  sheet.interval =
      fmt::format("{} to {}", filter.from ? calendar().format(*filter.from) : "From the first lot",
                  calendar().format(filter.to.value_or(wall_now())));
  if (!filter.product.empty()) sheet.interval += ", product " + filter.product;
  for (const std::string& attribute : options.attributes) sheet.interval += ", " + attribute;
  wire::Message json = report.to_message();
  wire::FieldWriter io(json);
  io("from_ns", filter.from), io("to_ns", filter.to);
  co_return output_sheet(context, std::move(sheet), *gaps, options.file, std::move(json));
}

wire::Message certificate_json(const Sheet& sheet) {
  const auto key = [](std::string label) {
    std::ranges::replace(label, ' ', '_');
    return table::lowercase(label);
  };
  wire::Message json;
  wire::Message summary;
  for (const auto& [label, value] : sheet.figures) summary.set(key(label), value);
  json.set("title", sheet.title).set("shipment", sheet.interval).set("summary", summary);
  for (const Sheet::Section& section : sheet.sections) {
    wire::Message::List rows;
    for (const Sheet::Row& row : section.rows) {
      wire::Message& fields = rows.emplace_back();
      for (std::size_t column = 0; column < row.cells.size(); ++column)
        fields.set(key(section.headings[column]), row.cells[column]);
    }
    json.set(key(section.title), std::move(rows));
  }
  return json;
}

task::Task<Exit> show_certificate(Context context, RecordOptions options) {
  std::vector<LotRecord> records;
  std::vector<std::string> names = options.lots;
  RecordGaps gaps;
  const auto collect = [&](LotRecord& record) {
    for (const auto& merge : record.lot.genealogy.merges) {
      if (std::ranges::count(names, merge.source) == 0) names.push_back(merge.source);
    }
    const auto is_source = [&record](const LotRecord& heir) {
      return std::ranges::count(heir.lot.genealogy.merges, record.lot.serial,
                                &services::dispatch::WaferMerge::source_serial) > 0;
    };
    // A lot name can have been used again.
    if (records.empty() || std::ranges::any_of(records, is_source))
      records.push_back(std::move(record));
    return Result<void>();
  };
  for (std::size_t next = 0; next < std::min(names.size(), kMaxCertificateLots); ++next) {
    options.filter.lots = names[next];
    auto reading = read_lot_records(context, options, collect);
    const auto read = co_await reading;
    if (read && next == 0) gaps = *read;
    if (!read && (next == 0 || read.error().cause != services::catalog::cause::kLotUnknown))
      co_return failed_at(context, scheduling::kGroup, read.error(), false);
  }
  if (records.empty())
    co_return failed(context, {Errc::kRefused, "the lot is no longer in the archive"}, false);
  const Sheet sheet = make_certificate(records, calendar());
  co_return output_sheet(context, sheet, gaps, options.file, certificate_json(sheet));
}

}  // namespace

void add_lot_record_commands(CLI::App& lots, Invocation& invocation) {
  const auto save = add_command(lots, invocation, "export",
                                "Write the lot history to a table for a spreadsheet", export_lots);
  save->add_option("FILE", save.options.file, "a .csv, .jsonl or .parquet file")->required();
  save->add_option("--table", save.options.table,
                   "what a row is: values (default), steps, lots or events")
      ->check(CLI::IsMember(
                  std::vector<std::string>(kRecordTableNames.begin(), kRecordTableNames.end()))
                  .description(""))
      ->type_name("WORD");
  add_record_filters(*save.app, save.options);
  save->add_option("--lot", save.options.lots, "only this lot; may be repeated")
      ->allow_extra_args(false)
      ->check(require_text)
      ->type_name("NAME");
  const auto certificate =
      add_command(lots, invocation, "certificate",
                  "Show a lot's wafers, results against limits, and waivers", show_certificate);
  certificate->add_option("LOT", certificate.options.lots, "lot name")
      ->required()
      ->expected(1)
      ->check(require_text);
  certificate->add_option("--html", certificate.options.file, "save a printable page")
      ->type_name("FILE");
}

void add_period_options(CLI::App& report, Invocation& invocation,
                        task::Task<Exit> (*run_default)(Context)) {
  const auto options = std::make_shared<RecordOptions>();
  add_record_filters(report, *options);
  report
      .add_option("--group-by,--by", options->group_by,
                  "group by product (default) or by an attribute, such as customer")
      ->check(require_text)
      ->type_name("KEY");
  report.add_option("--html", options->file, "save the period's report as a page with charts")
      ->type_name("FILE");
  report.callback([&invocation, &report, options, run_default] {
    invocation.run = run_default;
    const auto is_given = [&report](const char* option) { return report.count(option) > 0; };
    if (std::ranges::none_of(
            std::array{"--from", "--to", "--product", "--attribute", "--group-by", "--html"},
            is_given))
      return;
    invocation.prepare = [options](Invocation& prepared, const config::PlantFile& plant) {
      return options->complete(prepared, plant);
    };
    invocation.run = [options](Context context) {
      return report_period(std::move(context), *options);
    };
  });
}

task::Task<Exit> print_certificate(Context context, std::string lot) {
  RecordOptions options;
  options.lots = {std::move(lot)};
  return show_certificate(std::move(context), std::move(options));
}

}  // namespace cohort::cli
