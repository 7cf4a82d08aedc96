#include "services/clients/traveler/tool_labels.h"

#include <fmt/format.h>

#include "services/catalog/causes.h"
#include "services/clients/traveler/printed_page.h"

namespace cohort::services::traveler {
namespace {

/// Returns a sheet of labels, each given as its caption and its ID.
Result<std::string> labels_sheet(const std::vector<std::pair<std::string, std::string>>& labels) {
  std::string figures;
  for (const auto& [caption, id] : labels) {
    auto figure = barcode_figure(caption, id);
    if (!figure) return figure;
    figure->pop_back();  // White space between two labels would keep them from sharing a row.
    figures += *figure;
  }
  return "<div class=\"printed labels\">" + figures + "</div>\n";
}

}  // namespace

Result<std::string> tool_labels_sheet(const stations::PlantModel& model,
                                      std::vector<std::string> names) {
  if (names.empty()) {
    for (const stations::Station& station : model.stations) {
      if (stations::is_process_tool(model.family_of(station).kind)) names.push_back(station.name);
    }
  }
  std::vector<std::pair<std::string, std::string>> labels;
  for (const std::string& name : names) {
    const stations::Station* const station = model.station(name);
    if (station == nullptr) {
      return make_error(Errc::kInvalidArgument,
                        fmt::format("station '{}' is unknown; see cohort stations", name),
                        services::catalog::cause::kStationUnknown);
    }
    labels.emplace_back(model.layout.areas[model.family_of(*station).area], name);
  }
  return labels_sheet(labels);
}

Result<std::string> lot_labels_sheet(const scheduling::LotRow& lot) {
  if (lot.box.empty()) return labels_sheet({{lot.product, lot.lot}});
  return labels_sheet({{lot.product, lot.lot}, {"Box", lot.box}});
}

}  // namespace cohort::services::traveler
