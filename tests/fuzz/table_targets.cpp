// Tables that users supply: delimited text, workbooks and files of readings.
#include <algorithm>
#include <cmath>
#include <set>
#include <sstream>

#include "fuzz/target.h"
#include "sensors/import/import_plan.h"
#include "sensors/import/layout.h"
#include "sensors/table/line_reader.h"
#include "services/clients/result_file/result_file.h"
#include "services/planning/plant_sheets/converter.h"
#include "services/programs/cli/wip/wip_sheet.h"
#include "unit/table_files/sample_workbook.h"

namespace cohort::fuzz {

namespace {

void read_table(ByteView bytes) {
  const auto file = table::TableFile::from_bytes(to_text(bytes), "f");
  auto opened = file ? table::Table::open(*file) : std::unexpected(file.error());
  if (!opened) return require(opened.error().text.starts_with("f"), "an error lacks the file name");
  table::ColumnUsage usage;
  usage.use(0, "value");
  require(std::ranges::all_of(usage.report(*opened).lines, table::is_utf8),
          "the report is not UTF-8");
  std::int64_t rows = 0;
  std::int64_t line = 0;
  table::Row row;
  for (auto read = opened->next(row); read.value_or(true); read = opened->next(row)) {
    ++rows;
    require(row.line > std::exchange(line, row.line), "line numbers do not increase");
    for (std::size_t i = 0; read && i < row.cells.size(); ++i) {
      if (row.text(i).empty()) continue;
      require(table::is_utf8(row.text(i)), "a cell is not UTF-8");
      const auto number = opened->quantity(row, i);
      require(!number || std::isfinite(number->value), "a number is not finite");
      const auto integer = opened->integer(row, i);
      require(!integer || (number && number->value == static_cast<double>(integer->value)),
              "the number parsers disagree");
      const auto time = opened->date_time(row, i);
      require(!time || time->local_ns() >= 0, "a date is before 1970");
    }
  }
  require(rows == opened->layout().data_rows, "the two passes disagree");
}

/// Checks that each reading is either added, a duplicate, or rejected with a reason, and that the
/// store accepts the added ones.
void plan_import(ByteView bytes, const sensors::ReadingOptions& options) {
  const auto file = table::TableFile::from_bytes(to_text(bytes), "f");
  if (!file) return;
  sensors::Remarks remarks;
  sensors::RunLog runs;
  const auto opened = sensors::ReadingTable::open(*file, options, remarks, &runs);
  if (!opened) return;
  sensors::ReadingTable& readings = **opened;
  sensors::ImportPlan plan({{"Ma.t", {"Ma.t", "Ma", "temperature", "\u00b0C"}}});
  for (std::size_t calls = 0;; ++calls) {
    require(calls <= 2 * bytes.size() + 1, "more readings than bytes");
    const auto read = readings.next();
    if (read && !read->has_value()) break;
    if (!read) {
      require(!read.error().text.empty(), "a refusal without a reason");
      continue;
    }
    require(sensors::check_reading((**read).reading) == (**read).reading, "no reading of a store");
    static_cast<void>(plan.add(**read));
  }
  std::size_t settled = 0;
  for (sensors::SensorImport& sensor : plan.sensors()) {
    const auto added = sensor.reconcile({}, remarks);
    if (!added || sensor.next_range()) return;
    settled += added->size() + sensor.known();
    require(added->empty() || sensor.stretches().size() == 1, "stretches without need");
    const auto same = std::ranges::adjacent_find(*added, {}, &sensors::Reading::time);
    require(same == added->end(), "two readings of one moment");
  }
  require(settled == static_cast<std::size_t>(plan.readings()), "a reading is lost");
  static_cast<void>(runs.finish(remarks));
  static_cast<void>(remarks.warnings());
  const std::string saved = sensors::format_layout_file(remarks.detected());
  require(sensors::parse_layout_file(saved, "l") == remarks.detected(),
          "the detected layout cannot be saved");
}

void read_readings(ByteView bytes) {
  static const auto zone = find_zone("Europe/Berlin").value();
  sensors::ReadingOptions options{.station = "S", .zone = zone};
  plan_import(bytes, options);
  if (!to_text(bytes).contains("Run")) return;
  options.runs = {.run_column = "Run", .step_column = "Step", .wafer_column = "Run"};
  plan_import(bytes, options);
  options.runs.start = WallTime{1};
  plan_import(bytes, options);
}

Target reading_file() {
  return {"reading_file",
          read_readings,
          {to_bytes("sensor,time,time_ns,value,value_error,quality,unit,station,quantity\r\n"
                    "Ma.t,2026-11-23T10:46:13.25+00:00,1.79543797325E+18,+2.1E+01,0.1,good,,,\r\n"),
           to_bytes("Report\nSensor;Time [UTC];Value [\u00b0C];Remarks;\n;;AVG;;\n"
                    "Ma.t;2026-11-23 10:46;\u221221,5;;\nMa.t;2026-11-23 10:46;NAN;;\n"),
           to_bytes("#,Date,Time,Probe,\"T, K()\",TC(1)\n,,,,,V\n1,10/25/26,2:30 AM,a,\"1,200\",1 "
                    "V\n2,25 Oct 2026,02:00,a,1.5,2\n"),
           to_bytes("Run,Step,Time [ms],P\na,1.0,0,5\na,2,1.5 s,6\nb,1,00:00:02,7\n"),
           to_bytes("sensor\ttime_ns\tvalue\tunit\tstation\tquantity\nb\t5\t0,9\tV\tLab\tx\n")}};
}

/// Reads a layout file, and then the log that follows it after a form feed.
void read_described_log(ByteView bytes) {
  std::istringstream in(to_text(bytes));
  std::string text;
  std::getline(in, text, '\f');
  auto layout = sensors::parse_layout_file(text, "l");
  if (!layout)
    return require(layout.error().text.starts_with("l:"), "an error lacks the file name");
  require(sensors::parse_layout_file(sensors::format_layout_file(*layout), "l") == *layout,
          "a layout changes when it is saved");
  (*layout)["zone"] = {"Z"};  // A zone's name is a path.
  auto options = sensors::parse_layout(*layout);
  if (!options || !std::getline(in, text, '\f')) return;
  options->station = "S";
  plan_import(to_bytes(text), *options);
  options->runs.start = WallTime{1};
  plan_import(to_bytes(text), *options);
}

Target log_layout() {
  return {
      "log_layout",
      read_described_log,
      {to_bytes("header_lines='1-2'\nfirst_data_line=4\ntime_origin='excel'\n"
                "\fTime,P,\n,Set,Is\nx\n46094.5,1,2\n"),
       to_bytes("time_format='%d%b%Y %H.%M.%S:%f'\ntime_column=['A','C']\nmissing=[-1.5]\n"
                "\ft,a,t,b\n13MAR2026 08.00.00:25,5,13MAR2026 08.00.01:00,ON\n"),
       to_bytes("sensor_columns='B'\nvalue_column='C'\nquality_column='D'\ngood_quality='opc'\n"
                "separator='space'\nrun_per_file=true\f1773388800 a 1 192\n1773388801 b 2 0\n"),
       to_bytes("row_names=true\nstep_column='s'\fJob,Time,ms,s,T\n1,a,0,1,x,5\n2,a,25:00:00,2,y,"
                "6\n3,b,0,3,x,-999\n")}};
}

Target csv_table() {
  return {"csv_table",
          read_table,
          {to_bytes("sensor,time,value\r\nMa.flow,\"2026-11-23T10:46:13Z\",21.5\r\n"),
           to_bytes("\xef\xbb\xbfsep=;\nsensor; value\n\"a \"\"b\"\"\"; 3\n"),
           to_bytes(table::SampleWorkbook{"<row><c><v>1</v></c><c><v>2</v></c></row>"}.bytes()),
           to_bytes(std::string_view("\xff\xfes\0\t\0v\0\n\0", 10))}};
}

/// Packs the input's lines as rows, strings and styles, because mutating a ZIP file only breaks its
/// checksums.
void read_workbook_xml(ByteView bytes) {
  std::istringstream in(to_text(bytes));
  table::SampleWorkbook book;
  for (std::string* part : {&book.rows, &book.strings, &book.styles}) std::getline(in, *part);
  read_table(to_bytes(book.bytes()));
}

Target workbook_xml() {
  return {"workbook_xml",
          read_workbook_xml,
          {to_bytes("<row r='1'><c t='s'><v>0</v></c><c r='C1' "
                    "t='inlineStr'><is><t>_x000D_b</t></is></c></row><row><c "
                    "s='1'><v>46094.5</v></c><c><f>A1</f><v>1E-3</v></c></row>\n"
                    "<si><t>a</t><rPh><t>b</t></rPh></si>\n"
                    "<numFmts><numFmt numFmtId='0' formatCode='[Red]0\\ "
                    "\"h\";@'/></numFmts><cellXfs><xf/><xf numFmtId='22'/></cellXfs>")}};
}

void read_wip(ByteView bytes) {
  const auto file = table::TableFile::from_bytes(to_text(bytes), "f");
  if (!file) return;
  table::ReadReport report;
  const auto lots = cli::read_wip_sheet(*file, {.product = "P"}, report);
  if (!lots) return require(!lots.error().text.empty(), "a refusal without a reason");
  for (const services::dispatch::ImportedLot& lot : *lots) {
    const std::set<std::uint8_t> distinct(lot.wafer_slots.begin(), lot.wafer_slots.end());
    require(!distinct.empty() && distinct.size() == lot.wafer_slots.size() &&
                *distinct.begin() >= 1 && *distinct.rbegin() <= 25,
            "an invalid slot map was accepted");
    const std::size_t ids = services::catalog::split_list(lot.wafer_ids).size();
    require(ids == 0 || ids == distinct.size(), "the wafer IDs do not match the slots");
    require(lot.idle_ms >= 0 && lot.in_zone_ms >= 0, "an age is negative");
  }
}

Target wip_sheet() {
  return {"wip_sheet",
          read_wip,
          {to_bytes("Lot,Next op,Box,Slots,Wafer IDs,Hours since last op,Hold,Priority\n"
                    "A-1,20,B1,\"1-2, 6\",a b c,1.5,streaks,hot\n"),
           to_bytes("Lot ID;Step;Qty;Last move;Days in zone;Due\n"
                    "A;3;25;2027-01-05 10:00 +01:00;1 d 4 h;31.03.2027\n")}};
}

void read_results(ByteView bytes) {
  const auto file = table::TableFile::from_bytes(to_text(bytes), "f");
  if (!file) return;
  services::scheduling::LotDetail lot;
  lot.lot = "L";
  lot.wafer_slots = {{1, "a"}, {2, "b"}};
  lot.next_step = {.values = {{"film", "nm"}}, .awaits_track_out = true};
  for (const sensors::Layout& layout :
       {sensors::Layout(), {{"name-column", {"A"}}}, {{"column", {"film=B,C"}}}}) {
    const auto results = services::results::read_result_file(*file, layout, lot);
    if (!results) require(!results.error().text.empty(), "a refusal without a reason");
    for (const auto& entry : results.value_or(services::results::FileResults()).entries)
      require(entry.slot >= 0 && entry.slot <= 2 && !entry.values.empty(), "values for no wafer");
  }
}

Target result_file() {
  return {"result_file",
          read_results,
          {to_bytes("Lot: L\nSlot,Site,Film (nm)\n1,1,10.5\n2,1,9\nMean,,9.75\n"),
           to_bytes("Item;Wafer;Value;Unit\nfilm;a;1,5;nm\n")}};
}

/// Converts up to three sheets, separated by form feeds. A fourth part is appended to the result,
/// as if by a user. Converting the same sheets again must then keep the file as it is.
void convert_line_sheets(ByteView bytes) {
  namespace sheets = services::sheets;
  std::istringstream in(to_text(bytes));
  sheets::SheetFiles files;
  std::string part;
  for (const char* const name : {"routes.csv", "a.csv", "b.csv"}) {
    if (std::getline(in, part, '\f') && !part.empty()) files[name] = part;
  }
  sheets::ConversionLog log;
  sheets::ConversionTarget target{.path = "/line.toml", .plant_name = "line"};
  const auto first = convert_sheets(files, {}, target, log);
  require(first.has_value() != log.has_errors(), "the result and the errors disagree");
  if (!first) return;
  const bool is_edited = static_cast<bool>(std::getline(in, part, '\f'));
  target.old_text = first->text + (is_edited ? part + "\n" : "");
  const auto second = convert_sheets(files, {}, target, log);
  require(second || is_edited, "a converted file cannot be updated");
  if (!second || (is_edited && part.contains("from the sheets"))) return;
  require(second->text == target.old_text, "an update without edits changes the file");
}

Target line_sheets() {
  return {
      "line_sheets",
      convert_line_sheets,
      {to_bytes("Title\nStep,Equipment,Description,Minutes,Check,Spec\nGATE,,,,,\n"
                "10,A or B,Clean,30,,\n20,B,\"a \"\"b\"\"\",0:10:00,x (nm),25 +/- 2\n,,,,y,<5\n"),
       to_bytes("Route;Op;Tool;Recipe;Time (h);Material;Max wait before (h)\n"
                "R;1;G;X;1,5;a + b;\n;2;T-1;X;2;;4\n\fTool,Group,Qty,Max lots,Room\nT,G,2,3,Bay\n"
                "\fOp,Parameter,Unit,LSL,USL,Wafers\n1,p,nm,1,2,all\n,q,pass/fail,,,\n"
                "\f[people] # c\nsession_minutes = 5\n")}};
}

}  // namespace

void add_table_targets(std::vector<Target>& all) {
  all.push_back(csv_table());
  all.push_back(workbook_xml());
  all.push_back(reading_file());
  all.push_back(log_layout());
  all.push_back(wip_sheet());
  all.push_back(result_file());
  all.push_back(line_sheets());
}

}  // namespace cohort::fuzz
