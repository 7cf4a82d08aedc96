/// Shows the progress of long work on standard error.
#pragma once

#include <fmt/format.h>
#include <unistd.h>

#include <chrono>
#include <string>

namespace cohort::cli {

/// Progress display: updated in place on a terminal, otherwise printed every ten seconds.
class ProgressLine {
 public:
  explicit ProgressLine(const char* label = "simulated") : label_(label) {}

  void show(double share) {
    const auto now = std::chrono::steady_clock::now();
    const double seconds = std::chrono::duration<double>(now - started_).count();
    if (!on_terminal_ && now - shown_ < std::chrono::seconds(10)) return;
    shown_ = now;
    const double left = share > 0 ? seconds / share * (1 - share) : 0;
    const std::string left_text = share > 0 ? fmt::format(", {:.0f} s left", left) : "";
    fmt::print(stderr, "{}{}: {:.0f} %{}{}", on_terminal_ ? "\r\x1b[K" : "", label_, 100 * share,
               left_text, on_terminal_ ? "" : "\n");
    std::fflush(stderr);
  }
  void clear() const {
    if (on_terminal_) fmt::print(stderr, "\r\x1b[K");
  }

 private:
  const char* label_;
  bool on_terminal_ = isatty(STDERR_FILENO) != 0;
  std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
  std::chrono::steady_clock::time_point shown_ = started_;
};

}  // namespace cohort::cli
