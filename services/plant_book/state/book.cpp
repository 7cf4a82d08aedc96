#include "services/plant_book/state/book.h"

#include <algorithm>

#include "platform/base/assert.h"

namespace cohort::services::dispatch {

Book::Book() = default;
Book::Book(const Book& other) = default;
Book::Book(Book&& other) noexcept = default;
Book& Book::operator=(const Book& other) = default;
Book& Book::operator=(Book&& other) noexcept = default;
Book::~Book() = default;
bool Book::operator==(const Book& other) const = default;

bool leads_out(const Book& book, const Order& order) {
  return order.kind == OrderKind::kMove && order.to == book.model.layout.exit();
}

std::vector<std::uint16_t> passes_of(const Book& book, const Order& order) {
  std::vector<std::uint16_t> passes;
  for (const std::string& lot : order.lots) passes.push_back(book.active.at(lot).pass);
  if (std::ranges::all_of(passes, [](std::uint16_t pass) { return pass == 0; })) passes.clear();
  return passes;
}

stations::Job job_of(const Book& book, const Order& order, std::string key) {
  stations::Job job = order;
  job.key = std::move(key);
  job.passes = passes_of(book, order);
  job.is_hand_loaded = order.track_in.is_tracked_in;
  return job;
}

const Lot* Book::lot(std::string_view id) const {
  const std::string key(id);
  if (const auto found = active.find(key); found != active.end()) return &found->second;
  const auto found = past.find(key);
  return found == past.end() ? nullptr : &found->second;
}

const BookStation* Book::station(std::string_view name) const {
  const auto entries = stations.named(name);
  return entries.empty() ? nullptr : &stations[entries.front()];
}

std::size_t Book::stations_of(std::size_t family) const {
  return stations.of_family(family).size();
}

const stations::Product& Book::product_of(const Lot& lot) const {
  const stations::Product* const product = model.product(lot.product);
  COHORT_ASSERT(product != nullptr, "the lot's product must be in the model");
  return *product;
}

const stations::Route& Book::route_of(const Lot& lot) const {
  return lot.route == 0 ? model.route_of(product_of(lot)) : earlier_routes.at(lot.route).route;
}

bool Book::is_done(const Lot& lot) const {
  return lot.step == stations::step_out(route_of(lot));
}

const stations::Recipe& Book::recipe_of(const Lot& lot) const {
  return model.recipe_at(route_of(lot), lot.step);
}

std::string Book::recorded_recipe(const Lot& lot) const {
  return stations::recorded_recipe(model, route_of(lot), lot.step);
}

const std::string& Book::next_area(const Lot& lot) const {
  return model.area_at(route_of(lot), lot.step);
}

}  // namespace cohort::services::dispatch
