/// Field lists for what level 5 adds to a model: operation labels, further quantities and the
/// review of quality holds. They follow the process rules. Private to this library.
#pragma once

#include "services/dispatch/book/book_fields.h"

namespace cohort::stations {

void operation_fields(auto& io, Of<Route> auto& route) {
  io(at_most(limits::kStepsPerRoute, route.operations));
}

void operation_fields(auto& io, Of<PlantModel> auto& model) {
  for (auto& x : model.recipes) io(at_most(limits::kMaxQuantitiesPerRecipe, x.more_measures));
  for (auto& route : model.routes) operation_fields(io, route);
  io(model.reviews_quality_holds);
}

}  // namespace cohort::stations

namespace cohort::services::dispatch {

void operation_fields(auto& io, Of<Book> auto& book) {
  operation_fields(io, book.model);
  for (auto& [number, earlier] : book.earlier_routes) operation_fields(io, earlier.route);
}

}  // namespace cohort::services::dispatch
