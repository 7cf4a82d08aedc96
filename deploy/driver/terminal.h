/// Prints the run's progress on the terminal.
#pragma once

#include <cstdio>
#include <optional>
#include <string>

namespace cohort::deploy {

/// Progress is one line rewritten in place on a terminal; elsewhere a line every few seconds.
class Terminal {
 public:
  /// With `report_only`, standard output has only the report: all else goes to stderr.
  explicit Terminal(bool report_only);

  void progress(const std::string& line);
  /// Shows the progress of a long phase. A log gets a line only when `milestone` changes.
  void progress(const std::string& line, int milestone);
  void say(const std::string& line);
  void report(const std::string& text);

 private:
  void end_progress();

  std::FILE* out_;
  bool rewrites_;
  bool on_progress_line_ = false;
  long last_progress_s_ = -1;
  std::string last_logged_line_;
  std::optional<int> last_milestone_;
};

}  // namespace cohort::deploy
