/// The text of a shift report, production report or certificate, shared by the terminal, the
/// console and the exported page.
#pragma once

#include <functional>

#include "services/clients/shift/report.h"

namespace cohort::services::shift {

/// Maximum number of rows in a section. The section's remark counts the omitted rows.
inline constexpr std::size_t kMaxSectionRows = 200;

struct Sheet {
  struct Figure {
    std::string label;
    std::string value;
  };
  struct Row {
    std::vector<std::string> cells;
    bool is_open = false;  ///< True if the next shift inherits the problem.
  };
  struct Section {
    std::string title;
    std::vector<std::string> headings = {};
    std::vector<Row> rows = {};
    std::string remark = {};  ///< Text below the rows, such as "None".
    std::string svg = {};     ///< A chart for html_page(); Qt's rich text cannot show it.
  };
  std::string title;
  std::string interval;
  std::vector<std::string> warnings;
  std::vector<Figure> figures;
  std::vector<Section> sections;
};

/// Formats a time, including its date and zone.
using TimeFormatter = std::function<std::string(WallTime)>;

Sheet make_sheet(const Report& report, const TimeFormatter& format_time);

/// Renders everything but the title, in the subset of HTML that Qt's rich text supports.
std::string html_body(const Sheet& sheet);
/// Renders a self-contained page for printing.
std::string html_page(const Sheet& sheet);

}  // namespace cohort::services::shift
