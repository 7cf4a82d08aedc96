#include "tests/plant_sim/route_position.h"

#include "stations/model/lot_draws.h"
#include "tests/plant_sim/random.h"

namespace cohort::plant_sim {

namespace {

stations::LotDraws draws_at(const LotStep& at) {
  return {stations::LotDraws::key_of(at.lot), at.pass, at.step};
}

struct PathSearch {
  const RoutePosition& position;
  NextSteps found = {};

  /// Records that the lot can wait for `step`, and follows a request to skip that step.
  void stop_at(std::uint16_t step, RoutePath path) {
    path.step = step;
    found.paths.push_back(path);
    for (const auto& [id, request] : position.requests) {
      if (!request.is_skip || request.target.step != step || path.requests.contains(id)) continue;
      RoutePath longer = path;
      longer.requests.insert(id);
      for (const stations::Route& route : position.routes) skip(route, request.target, longer);
    }
  }

  void skip(const stations::Route& route, const LotStep& at, const RoutePath& path) {
    found.skipped.insert(at.step);
    leave(route, at, false, path);
  }

  void leave(const stations::Route& route, LotStep at, bool was_run, RoutePath path) {
    const stations::ReworkLoop& loop = route.rule_at(at.step).rework;
    if (was_run && draws_at(at).is_reworked(loop.rate_ppm)) {
      stop_at(loop.route_steps == 0 ? loop.to_step : at.step + 1, path);
      path.omits_rework = true;
    }
    if (!contains(path.passed, at.step)) path.passed.push_back(at.step);
    for (const auto& [inspection, rule] : route.step_rules) {
      const bool ends_rework_route =
          rule.rework.route_steps > 0 && inspection + rule.rework.route_steps == at.step;
      if (ends_rework_route) return stop_at(rule.rework.to_step, path);
    }
    for (int i = 0; i < loop.route_steps; ++i) found.skipped.insert(++at.step);
    ++at.step;
    const std::uint32_t rate_ppm = route.rule_at(at.step).sampling_ppm;
    std::set<bool> draws;
    if (position.samples_by_pass) draws.insert(draws_at(at).is_sampled(rate_ppm));
    if (position.samples_by_origin) {
      draws.insert(draws_at({position.origin, 0, at.step}).is_sampled(rate_ppm));
      if (position.may_owe_results || position.repeated_steps.contains(at.step)) draws.insert(true);
    }
    if (draws.contains(true)) stop_at(at.step, path);
    if (draws.contains(false)) skip(route, at, path);
  }
};

}  // namespace

NextSteps RoutePosition::next_steps() const {
  PathSearch search{*this};
  if (open_step != 0) {
    search.stop_at(open_step, {});
  } else {
    for (const stations::Route& route : routes) search.leave(route, last, true, {});
  }
  for (const auto& [id, request] : requests) {
    if (request.is_skip) continue;
    search.stop_at(request.target.step, {.requests = {id}});
  }
  return search.found;
}

std::vector<std::uint16_t> remeasured_steps(const services::dispatch::Book& book,
                                            const services::dispatch::Lot& lot,
                                            std::uint16_t to_step) {
  const stations::Route& route = book.route_of(lot);
  std::vector<std::uint16_t> steps;
  for (std::uint16_t step = to_step; step > 0 && step < lot.step; ++step) {
    if (route.rework_origin(step) != 0) continue;
    const std::uint16_t target = route.rule_at(step).rework.to_step;
    const stations::Family& family = book.model.families[book.model.recipe_at(route, step).family];
    if (target == 0 ? family.kind != stations::EquipmentKind::kMetrology : target == step)
      return {};
    steps.push_back(step);
  }
  return steps;
}

}  // namespace cohort::plant_sim
