#include "services/programs/cli/traveler/tool_labels.h"

#include <fmt/format.h>

#include "services/catalog/causes.h"
#include "services/programs/cli/traveler/printed_page.h"

namespace cohort::cli {
namespace {

constexpr std::string_view kToolLabelStyle = R"(
figure { display: inline-block; box-sizing: border-box; vertical-align: top; min-width: 50%; padding: 6mm 3mm; border: 1px dashed #888 }
figcaption { display: flex; flex-direction: column-reverse }
figcaption b { font-size: 18pt }
)";

}  // namespace

Result<std::string> tool_labels_page(const stations::PlantModel& model,
                                     std::vector<std::string> names) {
  if (names.empty()) {
    for (const stations::Station& station : model.stations) {
      if (stations::is_process_tool(model.family_of(station).kind)) names.push_back(station.name);
    }
  }
  std::string body;
  for (const std::string& name : names) {
    const stations::Station* const station = model.station(name);
    if (station == nullptr) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("station '{}' is unknown; see cohort stations", name),
                        services::catalog::cause::kStationUnknown);
    }
    auto figure = barcode_figure(model.layout.areas[model.family_of(*station).area], name);
    if (!figure) return figure;
    figure->pop_back();  // White space between two labels would keep them from sharing a row.
    body += *figure;
  }
  return printed_page("Tool labels", kToolLabelStyle, body + "\n");
}

}  // namespace cohort::cli
