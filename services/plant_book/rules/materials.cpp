#include "services/plant_book/rules/materials.h"

#include <fmt/ranges.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/rules/change.h"
#include "services/plant_book/rules/late_entries.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// Wafers' worth that a track dispenses to waste after a change of bottles.
constexpr std::int64_t kDummyDispenses = 2;

bool needs(const std::vector<std::size_t>& recipes, const Book& book,
           const stations::Recipe& recipe) {
  return std::ranges::any_of(
      recipes, [&](std::size_t place) { return book.model.recipes[place].name == recipe.name; });
}

/// Why the station cannot have the reticle now; empty: it can.
std::string objection(const Book& book, const BookStation& station, const BookReticle& reticle) {
  if (reticle.state == ReticleState::kStored) return {};
  if (reticle.state != ReticleState::kOnStation) {
    return fmt::format("reticle {} is {}", reticle.name, to_string(reticle.state));
  }
  const BookStation* const owner = book.station(reticle.station);
  const bool is_free = reticle.station == station.name || owner == nullptr || owner->order == 0;
  return is_free ? std::string()
                 : fmt::format("reticle {} is at {}", reticle.name, reticle.station);
}

Result<std::string> reticle_for(const Book& book, const BookStation& station,
                                const stations::Recipe& recipe) {
  std::vector<std::string> objections;
  const BookReticle* chosen = nullptr;
  for (std::size_t place = 0; place < book.model.reticles.size(); ++place) {
    if (!needs(book.model.reticles[place].recipes, book, recipe)) continue;
    const BookReticle& reticle = book.reticles[place];
    if (auto why = objection(book, station, reticle); !why.empty()) {
      objections.push_back(std::move(why));
    } else if (chosen == nullptr || reticle.station == station.name) {
      chosen = &reticle;
    }
  }
  if (chosen != nullptr) return chosen->name;
  if (objections.empty()) return std::string();
  return refused(cause::kMaterialUnavailable, "{}", fmt::join(objections, ", "));
}

std::string objection(const Book& book, const BookBottle& bottle, std::int64_t microlitres) {
  if (bottle.expires_ms != 0 && book.now_ms >= bottle.expires_ms) {
    return fmt::format("bottle {} has expired", bottle.name);
  }
  if (book.now_ms < bottle.warm_ms) {
    return fmt::format("bottle {} is warming up until {}", bottle.name,
                       format_book_time(book, bottle.warm_ms));
  }
  if (bottle.left_microlitres < microlitres) {
    return fmt::format("bottle {} has only {} ml left", bottle.name,
                       bottle.left_microlitres / 1000);
  }
  return {};
}

std::int64_t required_microlitres(const BookBottle& bottle, const BookStation& station,
                                  const stations::Resist& resist, std::size_t wafers) {
  const std::int64_t dummies = bottle.name == station.bottle ? 0 : kDummyDispenses;
  return (static_cast<std::int64_t>(wafers) + dummies) * resist.microlitres_per_wafer;
}

/// Prefers the open bottle, then the one that expires first.
bool is_preferred(const Book& book, const BookStation& station, const BookBottle& bottle,
                  const BookBottle& other) {
  if (bottle.name == station.bottle) return true;
  if (!book.rules().has(feature::kMaterialRemoval) || COHORT_MUTANT("bottle_opened_by_name"))
    return false;
  if (other.name == station.bottle || bottle.expires_ms == 0) return false;
  return other.expires_ms == 0 || bottle.expires_ms < other.expires_ms;
}

bool locks_materials_in_use(const Book& book) {
  return !book.rules().has(feature::kMaterialRemoval) || COHORT_MUTANT("material_in_use_refused");
}

Result<Supplies> resist_for(const Book& book, const BookStation& station,
                            const stations::Resist& resist, std::size_t wafers) {
  std::vector<std::string> objections;
  const BookBottle* chosen = nullptr;
  const auto need = [&](const BookBottle& bottle) {
    return required_microlitres(bottle, station, resist, wafers);
  };
  for (const auto& [name, bottle] : book.bottles) {
    if (bottle.station != station.name || bottle.resist != resist.name) continue;
    if (auto why = objection(book, bottle, need(bottle)); !why.empty()) {
      objections.push_back(std::move(why));
    } else if (chosen == nullptr || is_preferred(book, station, bottle, *chosen)) {
      chosen = &bottle;
    }
  }
  if (chosen != nullptr) return Supplies{{}, chosen->name, need(*chosen)};
  if (objections.empty())
    return refused(cause::kMaterialUnavailable, "no bottle of {} is loaded", resist.name);
  return refused(cause::kMaterialUnavailable, "{}", fmt::join(objections, ", "));
}

/// The order that uses the reticle or bottle at its station now; null: none.
const Order* user_of(const Book& book, const std::string& at, std::string Supplies::* kind,
                     const std::string& name) {
  const BookStation* const owner = book.station(at);
  const auto order = owner == nullptr ? book.orders.end() : book.orders.find(owner->order);
  if (order == book.orders.end()) return nullptr;
  return order->second.supplies.*kind == name ? &order->second : nullptr;
}

}  // namespace

Result<Supplies> supplies_for(const Book& book, const BookStation& station,
                              const stations::Recipe& recipe, std::size_t wafers) {
  Supplies supplies;
  for (const stations::Resist& resist : book.model.resists) {
    if (!needs(resist.recipes, book, recipe)) continue;
    auto taken = resist_for(book, station, resist, wafers);
    if (!taken) return taken;
    supplies = std::move(*taken);
  }
  auto reticle = reticle_for(book, station, recipe);
  if (!reticle) return std::unexpected(reticle.error());
  supplies.reticle = std::move(*reticle);
  return supplies;
}

void take_materials(Book& book, const stations::PlantModel& model) {
  std::vector<BookReticle> reticles;
  for (const stations::Reticle& reticle : model.reticles) {
    const auto known = std::ranges::find(book.reticles, reticle.name, &BookReticle::name);
    if (known != book.reticles.end()) {
      reticles.push_back(*known);
    } else {
      reticles.emplace_back().name = reticle.name;
    }
  }
  book.reticles = std::move(reticles);
  for (const stations::Resist& resist : model.resists) {
    for (const stations::Bottle& bottle : resist.bottles) {
      const bool is_new = !book.counters.bottles_seen.contains(bottle.name) &&
                          !is_retired_bottle_name(book, bottle.name);
      if (!is_new) continue;  // what was thrown away does not come back with the file
      book.counters.bottles_seen.insert(bottle.name);
      book.bottles[bottle.name] = {bottle.name, resist.name, model.stations[bottle.station].name,
                                   0,           0,           bottle.microlitres};
    }
  }
}

Result<void> validate_materials(const Book& book, const stations::PlantModel& model) {
  std::size_t bottle_names = book.counters.bottles_seen.size();
  for (const stations::Resist& resist : model.resists) {
    std::int64_t largest = resist.microlitres_per_wafer;
    for (const stations::Bottle& bottle : resist.bottles) {
      largest = std::max(largest, bottle.microlitres);
      if (!book.counters.bottles_seen.contains(bottle.name)) ++bottle_names;
    }
    if (resist.microlitres_per_wafer < 0 || largest > limits::kMaxMicrolitres ||
        resist.warm_up_ms < 0 || resist.warm_up_ms > limits::kMaxDuration) {
      return invalid(
          cause::kModelInvalid,
          "resist {}: amount or warm-up time out of range; allowed: 0 to {} ml, 0 to {} years",
          resist.name, limits::kMaxMicrolitres / 1000, limits::kMaxDuration / limits::kYear);
    }
  }
  if (bottle_names <= limits::kBottlesSeen) return {};
  return limit_exceeded(
      cause::kLimitExceeded,
      "the plant would have {} bottles, more than {}; discard some first (cohort materials "
      "discard-bottle)",
      bottle_names, limits::kBottlesSeen);
}

void return_stranded_materials(Book& book) {
  const auto exists = [&book](const std::string& name, stations::EquipmentKind kind) {
    const stations::Station* const station = book.model.station(name);
    return station != nullptr && book.model.family_of(*station).kind == kind;
  };
  for (auto& [name, bottle] : book.bottles) {
    if (!exists(bottle.station, stations::EquipmentKind::kTrack)) bottle.station.clear();
  }
  for (BookReticle& reticle : book.reticles) {
    if (exists(reticle.station, stations::EquipmentKind::kScanner)) continue;
    reticle.station.clear();
    if (reticle.state == ReticleState::kOnStation) reticle.state = ReticleState::kStored;
  }
}

std::optional<PlantTime> next_warm_up(const Book& book) {
  if (!book.rules().has(feature::kBoundedWaits)) return std::nullopt;
  std::optional<PlantTime> next;
  for (const auto& [name, bottle] : book.bottles) {
    if (bottle.station.empty() || bottle.warm_ms <= book.now_ms) continue;
    next = std::min(bottle.warm_ms, next.value_or(bottle.warm_ms));
  }
  return next;
}

bool will_be_usable(const Book& book, const BookBottle& bottle, const BookStation& station,
                    const stations::Resist& resist, std::size_t wafers) {
  const bool expires_first =
      bottle.expires_ms != 0 && bottle.expires_ms <= std::max(book.now_ms, bottle.warm_ms);
  return bottle.resist == resist.name && !expires_first &&
         bottle.left_microlitres >= required_microlitres(bottle, station, resist, wafers);
}

Result<void> carry_out(Change& change, const DecideReticle& decide) {
  Book& book = change.book;
  if (auto reason = check_reason(book, decide.reason); !reason) return reason;
  const auto reticle = std::ranges::find(book.reticles, decide.reticle, &BookReticle::name);
  if (reticle == book.reticles.end())
    return invalid(cause::kReticleUnknown, "reticle '{}' is unknown", decide.reticle);
  const Order* const user = user_of(book, reticle->station, &Supplies::reticle, reticle->name);
  if (user != nullptr && locks_materials_in_use(book)) {
    return refused(cause::kMaterialInUse, "reticle {} is in use at {} by order {}", reticle->name,
                   user->station, user->id);
  }
  if (reticle->state == ReticleState::kQuarantined && decide.is_fit) {
    // The book does not know when the quarantine began.
    for (std::size_t family = 0; family < book.model.families.size(); ++family) {
      remember_restriction(
          book, family,
          {0, book.now_ms, fmt::format("reticle {} may have been in quarantine", reticle->name),
           reticle->name});
    }
  }
  // A reticle in use stays at its scanner until the order ends.
  const ReticleState fit = user == nullptr ? ReticleState::kStored : ReticleState::kOnStation;
  reticle->state = decide.is_fit ? fit : ReticleState::kQuarantined;
  reticle->reason = decide.is_fit ? std::string() : decide.reason;
  if (decide.is_fit) reticle->lots = 0;
  if (user == nullptr) reticle->station.clear();
  return {};
}

Result<void> carry_out(Change& change, const AddBottle& add) {
  Book& book = change.book;
  const auto resist = std::ranges::find(book.model.resists, add.resist, &stations::Resist::name);
  if (resist == book.model.resists.end())
    return invalid(cause::kResistUnknown, "resist '{}' is unknown", add.resist);
  if (!is_plain_name(add.bottle) || add.microlitres <= 0 || add.expires_in_ms < 0) {
    return invalid<texts::kBadBottle>(cause::kBottleInvalid, book, limits::kNameBytes);
  }
  const bool is_too_large =
      add.microlitres > limits::kMaxMicrolitres || add.expires_in_ms > limits::kMaxDuration;
  if (is_too_large && book.rules().has(feature::kValidation)) {
    return invalid(cause::kBottleInvalid,
                   "bottle {}: volume or expiry out of range; allowed: up to {} ml and {} years",
                   add.bottle, limits::kMaxMicrolitres / 1000,
                   limits::kMaxDuration / limits::kYear);
  }
  if (book.counters.bottles_seen.contains(add.bottle) || is_retired_bottle_name(book, add.bottle)) {
    return make_error(Errc::kAlreadyExists,
                      fmt::format("the name {} was used for an earlier bottle", add.bottle),
                      cause::kNameInUse);
  }
  if (book.counters.bottles_seen.size() >= limits::kBottlesSeen) {
    return limit_exceeded<texts::kTooManyBottles>(cause::kLimitExceeded, book);
  }
  const PlantTime expires_ms = add.expires_in_ms > 0 ? book.now_ms + add.expires_in_ms : 0;
  book.counters.bottles_seen.insert(add.bottle);
  book.bottles[add.bottle] = {add.bottle, add.resist,     {}, book.now_ms + resist->warm_up_ms,
                              expires_ms, add.microlitres};
  return {};
}

Result<void> carry_out(Change& change, const PlaceBottle& place) {
  Book& book = change.book;
  const auto found = book.bottles.find(place.bottle);
  if (found == book.bottles.end())
    return invalid(cause::kBottleUnknown, "bottle '{}' is unknown", place.bottle);
  BookBottle& bottle = found->second;
  const Order* const user = user_of(book, bottle.station, &Supplies::bottle, bottle.name);
  if (user != nullptr && locks_materials_in_use(book)) {
    return refused(cause::kMaterialInUse, "bottle {} is in use at {} by order {}", bottle.name,
                   user->station, user->id);
  }
  if (place.station.empty()) {
    book.bottles.erase(found);
    return {};
  }
  const BookStation* const station = book.station(place.station);
  if (station == nullptr || book.family_of(*station).kind != stations::EquipmentKind::kTrack) {
    return invalid(cause::kStationUnsuitable, "'{}' is not a track", place.station);
  }
  if (bottle.expires_ms != 0 && book.now_ms >= bottle.expires_ms) {
    return refused(cause::kBottleExpired, "bottle {} expired at {}", bottle.name,
                   format_book_time(book, bottle.expires_ms));
  }
  bottle.station = place.station;
  return {};
}

void take_supplies(Book& book, BookStation& station, const Supplies& supplies) {
  const auto reticle = std::ranges::find(book.reticles, supplies.reticle, &BookReticle::name);
  if (reticle != book.reticles.end()) {
    reticle->state = ReticleState::kOnStation;
    reticle->station = station.name;
  }
  const auto bottle = book.bottles.find(supplies.bottle);
  if (bottle == book.bottles.end()) return;
  bottle->second.left_microlitres -= supplies.microlitres;
  station.bottle = bottle->first;
}

void return_supplies(Book& book, const Supplies& supplies) {
  const auto bottle = book.bottles.find(supplies.bottle);
  if (bottle != book.bottles.end()) bottle->second.left_microlitres += supplies.microlitres;
}

void use_reticle(Book& book, const Supplies& supplies) {
  const auto reticle = std::ranges::find(book.reticles, supplies.reticle, &BookReticle::name);
  if (reticle == book.reticles.end()) return;
  const auto place = static_cast<std::size_t>(reticle - book.reticles.begin());
  const std::uint32_t most = book.model.reticles[place].lots_between_inspections;
  ++reticle->lots;
  const bool keeps_quarantine =
      book.rules().has(feature::kMaterialRemoval) && !COHORT_MUTANT("quarantine_ends_with_job");
  if (reticle->state == ReticleState::kQuarantined && keeps_quarantine) return;
  if (reticle->lots >= most && most > 0) reticle->state = ReticleState::kInspectionDue;
}

}  // namespace cohort::services::dispatch
