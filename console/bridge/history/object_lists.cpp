#include "console/bridge/history/object_lists.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "console/bridge/convert/plant_reading.h"
#include "services/clients/charts/api.h"
#include "services/clients/scheduling/api.h"

namespace cohort::console {

namespace {

using services::catalog::Target;

void addObject(ObjectList& list, const std::string& name, const std::string& status) {
  const Choice choice{textFrom(name), textFrom(status.empty() ? name : name + ": " + status)};
  if (!list.objects.contains(choice)) list.objects.append(choice);
}

task::Task<Result<ObjectList>> readStationObjects(client::Process& process, ObjectListQuery query) {
  ObjectList list;
  if (query.station.isEmpty()) co_return list;
  const scheduling::StationDetail::Question question{query.station.toStdString()};
  const auto station = co_await scheduling::ask<scheduling::StationDetail>(process, question);
  if (!station) co_return std::unexpected(station.error());
  if (query.kind == Target::kPmPlan) {
    for (const auto& pm : station->pm) addObject(list, pm.plan, pm.started_ms ? "in progress" : "");
    co_return list;
  }
  for (const auto& one : station->qualifications) {
    addObject(list, one.recipe, one.qualified ? "qualified" : "not qualified");
  }
  co_return list;
}

task::Task<Result<ObjectList>> readRecipeList(client::Process& process) {
  ObjectList list;
  scheduling::Recipes::Question question;
  while (true) {
    const auto page = co_await scheduling::ask<scheduling::Recipes>(process, question);
    if (!page) co_return std::unexpected(page.error());
    for (const auto& row : page->recipes) addObject(list, row.recipe, row.state);
    question.offset += std::ssize(page->recipes);
    if (page->recipes.empty() || question.offset >= page->total) co_return list;
  }
}

task::Task<Result<ObjectList>> readMaterialList(client::Process& process, Target kind) {
  const auto materials = co_await scheduling::ask<scheduling::Materials>(process);
  if (!materials) co_return std::unexpected(materials.error());
  ObjectList list;
  for (const auto& reticle : materials->reticles) {
    if (kind == Target::kReticle) addObject(list, reticle.reticle, reticle.state);
  }
  for (const auto& bottle : materials->bottles) {
    if (kind == Target::kResist) addObject(list, bottle.resist, {});
    if (kind != Target::kBottle) continue;
    const std::string place = bottle.station.empty() ? "" : ", on " + bottle.station;
    addObject(list, bottle.bottle,
              fmt::format("{}, {:.0f} ml{}", bottle.resist, bottle.left_ml, place));
  }
  co_return list;
}

task::Task<Result<ObjectList>> readTransferList(client::Process& process) {
  const auto transport = co_await scheduling::ask<scheduling::Transport>(process);
  if (!transport) co_return std::unexpected(transport.error());
  ObjectList list;
  for (const auto& move : transport->moves) {
    addObject(list, std::to_string(move.order),
              fmt::format("{} on {}, {} to {}", fmt::join(move.lots, " "), move.station, move.from,
                          move.to));
  }
  co_return list;
}

task::Task<Result<ObjectList>> readChartList(client::Process& process) {
  const auto all = co_await services::charts::list(process);
  if (!all) co_return std::unexpected(all.error());
  ObjectList list;
  for (const auto& status : all->charts) {
    addObject(list, status.chart.name, services::charts::format_state(status));
  }
  co_return list;
}

}  // namespace

task::Task<Result<ObjectList>> readObjectList(client::Process& process, ObjectListQuery query) {
  if (query.kind == Target::kTransfer) return readTransferList(process);
  if (query.kind == Target::kChart) return readChartList(process);
  if (query.kind == Target::kRecipe && query.station.isEmpty()) return readRecipeList(process);
  if (query.kind == Target::kRecipe || query.kind == Target::kPmPlan) {
    return readStationObjects(process, std::move(query));
  }
  return readMaterialList(process, query.kind);
}

}  // namespace cohort::console
