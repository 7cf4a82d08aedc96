#include "deploy/driver/terminal.h"

#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

namespace cohort::deploy {
namespace {

constexpr long kLinePeriod_s = 5;

long seconds_now() {
  timespec now{};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec;
}

/// Truncates a line to the terminal's width, because a wrapped line cannot be rewritten in place.
std::string fit_to_width(std::FILE* terminal, const std::string& line) {
  winsize size{};
  if (ioctl(fileno(terminal), TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return line;
  return line.substr(0, size.ws_col - 1U);
}

}  // namespace

Terminal::Terminal(bool report_only)
    : out_(report_only ? stderr : stdout), rewrites_(isatty(fileno(out_)) == 1) {}

void Terminal::progress(const std::string& line) {
  if (rewrites_) {
    std::fprintf(out_, "\r\x1b[K%s", fit_to_width(out_, line).c_str());
    on_progress_line_ = true;
  } else if (line != last_logged_line_ &&
             (last_progress_s_ < 0 || seconds_now() - last_progress_s_ >= kLinePeriod_s)) {
    last_logged_line_ = line;
    last_progress_s_ = seconds_now();
    std::fprintf(out_, "%s\n", line.c_str());
  }
  std::fflush(out_);
}

void Terminal::progress(const std::string& line, int milestone) {
  if (rewrites_) {
    progress(line);
  } else if (last_milestone_ != milestone) {
    last_milestone_ = milestone;
    say(line);
  }
}

void Terminal::say(const std::string& line) {
  end_progress();
  std::fprintf(out_, "%s\n", line.c_str());
  std::fflush(out_);
}

void Terminal::report(const std::string& text) {
  end_progress();
  std::fprintf(stdout, "%s\n", text.c_str());
  std::fflush(stdout);
}

void Terminal::end_progress() {
  if (on_progress_line_) std::fputc('\n', out_);
  on_progress_line_ = false;
}

}  // namespace cohort::deploy
