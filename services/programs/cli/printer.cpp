#include "services/programs/cli/printer.h"

#include <algorithm>

#include "platform/base/assert.h"

namespace cohort::cli {

namespace {

constexpr std::string_view kBetweenColumns = "  ";

void write(std::FILE* file, std::string_view text) {
  std::fwrite(text.data(), 1, text.size(), file);
}

std::string without_trailing_blanks(std::string line) {
  line.erase(line.find_last_not_of(' ') + 1);
  return line;
}

}  // namespace

std::size_t width(std::string_view text) {
  return static_cast<std::size_t>(std::ranges::count_if(
      text, [](char c) { return (static_cast<unsigned char>(c) & 0xc0) != 0x80; }));
}

std::string harmless(std::string_view text) {
  std::string clean;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    const auto next = static_cast<unsigned char>(i + 1 < text.size() ? text[i + 1] : 0);
    const bool is_c1_control = byte == 0xc2 && next >= 0x80 && next < 0xa0;  // U+0080 to U+009F
    if (is_c1_control) ++i;
    clean += is_c1_control || byte < 0x20 || byte == 0x7f ? '?' : text[i];
  }
  return clean;
}

Table::Table(const char* text) {
  std::string_view headings(text);
  while (true) {
    const std::size_t end = headings.find('|');
    const bool is_right = headings.starts_with('>');
    columns_.push_back({std::string(headings.substr(0, end).substr(is_right ? 1 : 0)),
                        is_right ? Align::kRight : Align::kLeft});
    if (end == std::string_view::npos) return;
    headings.remove_prefix(end + 1);
  }
}

void Table::row(std::vector<std::string> cells) {
  COHORT_ASSERT(cells.size() == columns_.size(), "a row needs one cell per column");
  for (std::string& cell : cells) cell = harmless(cell);
  rows_.push_back(std::move(cells));
}

std::string Table::text() const {
  std::vector<std::size_t> widths;
  for (std::size_t column = 0; column < columns_.size(); ++column) {
    std::size_t widest = width(columns_[column].heading);
    for (const auto& cells : rows_) widest = std::max(widest, width(cells[column]));
    widths.push_back(widest);
  }
  const auto line = [&](const auto& cell_of) {
    std::string made;
    for (std::size_t column = 0; column < columns_.size(); ++column) {
      const std::string& cell = cell_of(column);
      const std::string blanks(widths[column] - width(cell), ' ');
      if (column > 0) made += kBetweenColumns;
      made += columns_[column].align == Align::kLeft ? cell + blanks : blanks + cell;
    }
    return without_trailing_blanks(std::move(made)) + "\n";
  };
  std::string all =
      line([&](std::size_t column) -> const std::string& { return columns_[column].heading; });
  for (const auto& cells : rows_) {
    all += line([&](std::size_t column) -> const std::string& { return cells[column]; });
  }
  return all;
}

void Printer::line(std::string_view text) {
  write(out_, text);
  write(out_, "\n");
  std::fflush(out_);
}

void Printer::paragraph(std::string_view text, std::string_view indent) {
  std::string prefix;
  do {
    const std::size_t end = std::min(text.find('\n'), text.size());
    const bool has_return = text.substr(0, end).ends_with('\r');
    line(prefix + harmless(text.substr(0, has_return ? end - 1 : end)));
    text.remove_prefix(std::min(end + 1, text.size()));
    prefix = indent;
  } while (!text.empty());
}

void Printer::table(const Table& table) {
  write(out_, table.text());
  std::fflush(out_);
}

void Printer::problem(std::string_view text) {
  std::fflush(out_);
  write(problems_, std::string(program_) + ": ");
  for (bool more = true; more;) {  // keeps the line breaks
    const std::size_t end = text.find('\n');
    more = end != std::string_view::npos;
    write(problems_, harmless(text.substr(0, end)) + "\n");
    if (more) text.remove_prefix(end + 1);
  }
  std::fflush(problems_);
}

void Printer::problem_json(std::string_view json) {
  write(problems_, std::string(json) + "\n");
  std::fflush(problems_);
}

void Printer::warning(std::string_view text) {
  has_warned_ = true;
  problem(std::string("warning: ").append(text));
}

Result<void> Printer::check_strict() const {
  if (!strict_ || !has_warned_) return {};
  return make_error(Errc::kInvalidArgument,
                    "--strict treats warnings as errors; fix the warnings above, or omit --strict");
}

Exit exit_of(Errc code, bool changes) {
  switch (code) {
    case Errc::kOk:
      return Exit::kOk;
    case Errc::kIo:
    case Errc::kNotServing:
    case Errc::kUnknownGroup:
    case Errc::kVersion:
      return Exit::kUnreachable;
    case Errc::kClosed:
    case Errc::kTimedOut:
    case Errc::kTotalFailure:
    case Errc::kNoReplyPossible:
      return changes ? Exit::kUnknown : Exit::kUnreachable;
    case Errc::kOutcomeUnknown:
      return Exit::kUnknown;
    case Errc::kMalformed:
    case Errc::kLimit:
    case Errc::kNotMember:
    case Errc::kAlreadyExists:
    case Errc::kDeadlock:
    case Errc::kRefused:
    case Errc::kCorrupt:
    case Errc::kInvalidArgument:
      return Exit::kRefused;
  }
  return Exit::kRefused;
}

}  // namespace cohort::cli
