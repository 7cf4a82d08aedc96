#include "services/plant_book/rules/change_control.h"

#include <fmt/format.h>

#include <map>
#include <utility>
#include <vector>

#include "platform/base/feature_table.h"
#include "platform/base/text.h"
#include "services/plant_book/rules/derived_rules.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/state/pm_schedule.h"
#include "stations/model/moved_rules.h"

namespace cohort::services::dispatch {
namespace {

/// Maximum length of the list for each kind of restriction. All three must fit into a reply that
/// the operators service stores.
constexpr std::size_t kMaxLiftedListBytes = 1'000;

std::vector<std::string> lifted_lot_restrictions(const Book& book,
                                                 const stations::PlantModel& model,
                                                 const RouteAssignment& versions) {
  std::map<std::string, std::vector<std::string>> lots_by_restriction;
  for (const auto& [id, version] : versions.by_lot) {
    if (version != 0 && !book.rules().has(feature::kOperationIdentity)) continue;
    const Lot& lot = book.active.at(id);
    for (std::string& text : lifted_restrictions(book, lot, versions.route_of(model, lot))) {
      lots_by_restriction[std::move(text)].push_back(id);
    }
  }
  std::vector<std::string> lines;
  lines.reserve(lots_by_restriction.size());
  for (const auto& [text, lots] : lots_by_restriction) {
    lines.push_back(fmt::format("{}: {}", lots_text(lots), text));
  }
  return lines;
}

void append_lifted(std::string& text, const std::vector<std::string>& lines) {
  const std::size_t max_size = text.size() + kMaxLiftedListBytes;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!text.empty()) text += "; ";
    if (i > 0 && text.size() + lines[i].size() > max_size) {
      text += fmt::format("and {} more of this kind", lines.size() - i);
      return;
    }
    text += cut_text(lines[i], kMaxLiftedListBytes);
  }
}

}  // namespace

std::string describe_lifted(const Book& book, const stations::PlantModel& model,
                            const RouteAssignment& versions, bool is_strict) {
  std::string text;
  const auto matcher = is_strict ? stations::match_steps : stations::level5::match_steps;
  append_lifted(text, stations::find_moved_rules(book.model, model, matcher));
  if (!book.rules().has(feature::kChangeControl)) return text;
  append_lifted(text, lifted_lot_restrictions(book, model, versions));
  append_lifted(text, lifted_pm_restrictions(book, model));
  return text;
}

void record_lifted(Book& book, const stations::PlantModel& model, const RouteAssignment& versions) {
  if (!book.rules().has(feature::kOperationIdentity)) return;
  for (auto& [id, lot] : book.active) {
    for (const std::string& text : lifted_restrictions(book, lot, versions.route_of(model, lot))) {
      add_note(book, lot, NoteKind::kWaiver,
               {text + " is removed", "plant apply --lift-restrictions"});
    }
  }
}

}  // namespace cohort::services::dispatch
