#include "services/programs/cli/history/history_chart.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "services/programs/cli/printer.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

struct ChartColumn {
  std::optional<double> least;
  std::optional<double> most;
  bool has_bad = false;
  bool is_expired = false;
};

/// Two levels a line: a character can fill its upper or its lower half.
constexpr std::size_t kLevels = 2;
constexpr const char* kEvents = "events";

std::size_t column_of(const sensors::WindowAnswer& answer, WallTime time, std::size_t width) {
  const auto span = static_cast<double>(std::max<std::int64_t>(1, answer.to.ns - answer.from.ns));
  const double share = static_cast<double>(time.ns - answer.from.ns) / span;
  const auto column = static_cast<std::size_t>(std::max(0.0, share) * static_cast<double>(width));
  return std::min(column, width - 1);
}

std::vector<ChartColumn> columns_of(const sensors::WindowAnswer& answer, std::size_t width) {
  std::vector<ChartColumn> columns(width);
  if (answer.expired_before > answer.from) {
    const WallTime last{std::min(answer.expired_before.ns - 1, answer.to.ns)};
    for (std::size_t i = 0; i <= column_of(answer, last, width); ++i) columns[i].is_expired = true;
  }
  for (const sensors::WindowPoint& point : answer.points) {
    ChartColumn& column = columns[column_of(answer, point.first_time, width)];
    if (point.count == point.bad) {
      column.has_bad = true;
      continue;
    }
    column.least = std::min(column.least.value_or(point.minimum), point.minimum);
    column.most = std::max(column.most.value_or(point.maximum), point.maximum);
  }
  return columns;
}

std::string_view half_blocks(bool upper, bool lower, bool is_expired) {
  if (upper && lower) return "█";
  if (upper) return "▀";
  if (lower) return "▄";
  return is_expired ? "░" : " ";
}

std::string padded(const std::string& text, std::size_t to) {
  return std::string(to - std::min(to, width(text)), ' ') + text;
}

std::string event_lane(const sensors::WindowAnswer& answer,
                       const std::vector<sensors::Event>& events, std::size_t width) {
  std::vector<std::string> marks(width, " ");
  for (const sensors::Event& event : events) {
    if (event.to < answer.from || event.from > answer.to) continue;
    std::string& mark = marks[column_of(answer, event.from, width)];
    if (event.kind == sensors::EventKind::kAlarm) mark = "!";
    if (mark == " ") mark = "·";
  }
  std::string lane;
  for (const std::string& mark : marks) lane += mark;
  return lane;
}

}  // namespace

std::vector<std::string> chart(const sensors::WindowAnswer& answer,
                               const std::vector<sensors::Event>& events, const ChartSize& size) {
  const std::vector<ChartColumn> columns = columns_of(answer, size.width);
  double least = HUGE_VAL;
  double most = -HUGE_VAL;
  for (const ChartColumn& column : columns) {
    least = std::min(least, column.least.value_or(least));
    most = std::max(most, column.most.value_or(most));
  }
  if (least > most) return {};  // no reading could be used
  const std::size_t levels = size.height * kLevels;
  const double scale = most > least ? static_cast<double>(levels - 1) / (most - least) : 0;
  const auto level = [least, scale](double value) { return std::lround((value - least) * scale); };
  const std::string top = number_text(most);
  const std::string bottom = number_text(least);
  const std::string lane = event_lane(answer, events, size.width);
  const bool has_events = lane.find_first_not_of(' ') != std::string::npos;
  const std::size_t margin =
      std::max({width(top), width(bottom), has_events ? width(kEvents) : std::size_t{0}});

  std::vector<std::string> lines;
  for (std::size_t row = 0; row < size.height; ++row) {
    const auto lower = static_cast<std::int64_t>(levels - kLevels * (row + 1));
    const bool is_last = row + 1 == size.height;
    std::string line = padded(row == 0 ? top : is_last ? bottom : "", margin) + " │";
    for (const ChartColumn& column : columns) {
      const auto fills = [&](std::int64_t at) {
        return column.least && at >= level(*column.least) && at <= level(*column.most);
      };
      const bool is_bad = is_last && !column.least && column.has_bad;
      line += is_bad ? "x" : half_blocks(fills(lower + 1), fills(lower), column.is_expired);
    }
    lines.push_back(std::move(line));
  }
  if (has_events) lines.push_back(padded(kEvents, margin) + " │" + lane);
  for (std::string& line : lines) line.erase(line.find_last_not_of(' ') + 1);
  return lines;
}

}  // namespace cohort::cli
