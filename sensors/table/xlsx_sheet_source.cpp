/// Streams the rows of a worksheet.
#include <fmt/format.h>

#include <deque>

#include "sensors/table/limits.h"
#include "sensors/table/line_reader.h"
#include "sensors/table/xlsx_workbook.h"

namespace cohort::table {

namespace {

/// Decodes escapes such as "_x000D_", drops carriage returns, and trims the text.
InputCell text_cell(std::string_view stored) {
  std::string text;
  while (!stored.empty()) {
    std::uint32_t code = 0;
    const bool is_escape = stored.size() >= 7 && stored.starts_with("_x") && stored[6] == '_' &&
                           std::from_chars(&stored[2], &stored[6], code, 16).ptr == &stored[6];
    if (is_escape) {
      append_utf8(code, text);
    } else {
      text += stored.front();
    }
    stored.remove_prefix(is_escape ? 7 : 1);
  }
  std::erase(text, '\r');
  return {std::string(trimmed(text))};
}

/// Returns the 1-based column of a reference such as "AB12", or 0 if it has no letters.
std::size_t column_number(std::string_view reference) {
  std::size_t number = 0;
  for (const char letter : reference) {
    if (letter < 'A' || letter > 'Z' || number > kMaxColumns) break;
    number = number * 26 + static_cast<std::size_t>(letter - 'A' + 1);
  }
  return number;
}

struct StoredCell {
  std::size_t column = 0;  ///< 1-based.
  std::size_t style = 0;
  std::string type = {};
  std::string value = {};
  std::string formula = {};
  bool has_inline_string = false;
};

struct StoredRow {
  std::int64_t line = 0;
  std::vector<StoredCell> cells = {};
};

/// Collects the rows in each block of XML. They stay sparse and unconverted, so that a small block
/// cannot expand to a large amount of memory.
class SheetParser final : public XmlHandler {
 public:
  void on_start(const XmlElement& element) override {
    if (element.name == "sheetData") in_data_ = true;
    if (!in_data_ || is_invalid) return;
    if (element.name == "row") {
      const auto number = parse_xml_number<int>(element["r"]);
      is_invalid = number && *number <= row_.line;
      row_ = {number ? *number : row_.line + 1};
      cell_ = {};
    } else if (element.name == "c") {
      std::size_t column = column_number(element["r"]);
      if (column == 0) column = cell_.column + 1;
      is_invalid = column <= cell_.column || column > kMaxColumns;
      cell_ = {column, parse_xml_number<std::size_t>(element["s"]).value_or(0),
               std::string(element["t"])};
    } else if (element.name == "is") {
      cell_.value.clear();  // Some programs write <v> as well as the inline string.
      cell_.has_inline_string = true;
    } else if ((element.name == "v" && !cell_.has_inline_string) ||
               (element.name == "t" && !in_pronunciation_)) {
      target_ = &StoredCell::value;
    } else if (element.name == "f") {
      cell_.formula = "=";
      target_ = &StoredCell::formula;
    } else if (element.name == "rPh") {
      in_pronunciation_ = true;
    }
  }
  void on_end(std::string_view name) override {
    target_ = nullptr;
    if (name == "sheetData") in_data_ = false;
    if (!in_data_ || is_invalid) return;
    if (name == "rPh") in_pronunciation_ = false;
    if (name == "c" && cell_.column > 0 && !(cell_.value.empty() && cell_.formula.empty()))
      row_.cells.push_back(cell_);
    if (name == "row") rows.push_back({row_.line, std::exchange(row_.cells, {})});
  }
  void on_text(std::string_view text) override {
    if (target_ != nullptr) cell_.*target_ += text;
  }

  std::deque<StoredRow> rows;
  bool is_invalid = false;  ///< True after a row or cell that is out of order or out of range.

 private:
  StoredRow row_;
  StoredCell cell_;
  std::string StoredCell::* target_ = nullptr;  ///< Field that receives character data.
  bool in_data_ = false;
  bool in_pronunciation_ = false;
};

class SheetSource final : public RowSource {
 public:
  SheetSource(std::shared_ptr<const Workbook> workbook, std::string part)
      : workbook_(std::move(workbook)), part_(std::move(part)) {}

  Result<bool> next(Row& row) override {
    if (!stream_) stream_.emplace(workbook_->package(), part_, parser_);
    while (parser_.rows.empty()) {
      if (parser_.is_invalid) return corrupt_workbook("invalid cell reference");
      if (auto more = stream_->parse_block(); !more || !*more) return more;
    }
    const StoredRow stored = std::move(parser_.rows.front());
    parser_.rows.pop_front();
    row.line = stored.line;
    row.cells.clear();
    std::size_t bytes = 0;
    for (const StoredCell& each : stored.cells) {
      auto cell = convert(each);
      if (!cell) return std::unexpected(cell.error());
      bytes += cell->text.size();
      if (bytes > kMaxRowBytes)
        return make_error(Errc::kLimit,
                          fmt::format("the row exceeds the limit of {} bytes", kMaxRowBytes));
      row.cells.resize(each.column);
      row.cells.back() = std::move(*cell);
    }
    return true;
  }
  void rewind() override {
    stream_.reset();
    parser_ = {};
  }
  std::string format() const override { return "Excel workbook"; }

 private:
  Result<InputCell> convert(const StoredCell& cell) const {
    // A formula that was never calculated must not pass for an empty cell.
    if (cell.value.empty() && cell.type != "str") return InputCell{cell.formula};
    if (cell.type.empty() || cell.type == "n")
      return workbook_->number_cell(trimmed(cell.value), cell.style);
    if (cell.type == "b") return InputCell{cell.value == "0" ? "FALSE" : "TRUE"};
    if (cell.type != "s") return text_cell(cell.value);
    const auto index = parse_xml_number<std::size_t>(trimmed(cell.value));
    const auto text = index ? workbook_->shared_string(*index) : std::nullopt;
    if (!text) return corrupt_workbook("a cell refers to a missing string");
    return text_cell(*text);
  }

  std::shared_ptr<const Workbook> workbook_;
  std::string part_;
  SheetParser parser_;
  std::optional<XmlStream> stream_;
};

}  // namespace

std::unique_ptr<RowSource> open_sheet_source(std::shared_ptr<const Workbook> workbook,
                                             const Workbook::Sheet& sheet) {
  return std::make_unique<SheetSource>(std::move(workbook), sheet.part);
}

}  // namespace cohort::table
