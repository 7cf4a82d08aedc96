/// Prints the command's output, answers to standard output and problems to standard error; and the
/// exit codes, which are stable and listed in --help.
#pragma once

#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"

namespace cohort::cli {

enum class Align : bool { kLeft, kRight };

/// Rows under headings, columns as wide as their widest cell, for a terminal. UTF-8 throughout.
class Table {
 public:
  struct Column {
    std::string heading;
    Align align = Align::kLeft;
  };
  explicit Table(std::vector<Column> columns) : columns_(std::move(columns)) {}
  /// "LOT|>WAFERS": the headings; '>' aligns a column to the right.
  explicit Table(const char* headings);

  /// Requires: one cell a column.
  void row(std::vector<std::string> cells);
  bool empty() const { return rows_.empty(); }

  /// Headings and rows, each ended by a line feed, without trailing blanks.
  std::string text() const;

 private:
  std::vector<Column> columns_;
  std::vector<std::vector<std::string>> rows_;
};

/// Characters of a UTF-8 text, which is what it takes on a terminal for the letters that we print.
std::size_t width(std::string_view text);

/// Control characters become '?': names come from other programs and must not drive the terminal.
std::string harmless(std::string_view text);

class Printer {
 public:
  Printer(std::FILE* out, std::FILE* problems, const char* program = "cohort")
      : out_(out), problems_(problems), program_(program) {}

  void line(std::string_view text);
  /// Prints a text that may span lines, each made harmless(). All but the first get `indent`.
  void paragraph(std::string_view text, std::string_view indent = "  ");
  void table(const Table& table);
  /// Prints the program's name and the text on standard error.
  void problem(std::string_view text);
  /// Writes a line for programs to standard error, without a prefix.
  void problem_json(std::string_view json);

  /// Reports input that the command ignores or may have misread. Call check_strict() after the last
  /// warning and before changing anything.
  void warning(std::string_view text);
  /// Errors: kInvalidArgument if --strict is set and a warning has been printed.
  Result<void> check_strict() const;
  void set_strict(bool strict) { strict_ = strict; }

 private:
  std::FILE* out_;
  std::FILE* problems_;
  const char* program_;
  bool strict_ = false;
  bool has_warned_ = false;
};

enum class Exit : std::uint8_t {
  kOk = 0,
  kRefused = 1,      ///< the plant refused, or it failed; the message says why
  kUsage = 2,        ///< wrong options or plant file; no request was sent
  kUnreachable = 3,  ///< no site of the plant, or not the wanted service, can be reached
  kUnknown = 4,      ///< a change was sent and no answer came: ask before doing it again
};

/// The exit code for an error. `changes`: the command changes the plant, so that without an answer
/// its outcome is unknown.
Exit exit_of(Errc code, bool changes);

}  // namespace cohort::cli
