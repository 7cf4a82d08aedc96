// Goal: editing a route never repeats or skips a step. Method: randomly edit the routes, recipes
// and products of a running plant, and check that each lot completes its original route exactly
// once. Then test each rule of services/plant_book/rules/routes.h separately.
#include "services/plant_book/rules/routes.h"

#include <QtTest>

#include "platform/base/rng.h"
#include "services/plant_book/consequence.h"
#include "services/plant_book/plant_book.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

using Way = std::vector<std::string>;

/// Returns a model in which no unrelated constraint can block a lot.
stations::PlantModel plain_plant() {
  stations::PlantModel model = test::bay();
  model.reticles.clear();
  model.resists.clear();
  for (stations::Route& route : model.routes) route.queue_limits.clear();
  for (stations::Product& product : model.products) product.is_test_wafers = false;
  stations::Route other = model.routes.front();
  other.name = "other";
  std::ranges::reverse(other.steps);
  model.routes.push_back(other);
  stations::Product second = model.products.front();
  second.name = "Second";
  second.route = model.routes.size() - 1;
  model.products.push_back(second);
  return model;
}

Way way_of(const stations::PlantModel& model, const stations::Route& route) {
  Way way;
  for (const std::size_t recipe : route.steps) way.push_back(model.recipes[recipe].name);
  return way;
}

std::string refusal(const Applied& applied) {
  return applied.refused ? applied.refused->text : std::string();
}

/// A running plant whose model is edited.
class EditedPlant {
 public:
  explicit EditedPlant(std::uint64_t seed) : random_(seed) {
    book.apply(UseLevel{2}, 0);
    models_.push_back(book.book().model);
  }

  void act() {
    switch (random_.below(12)) {
      case 0:
      case 1:
        return release();
      case 2:
      case 3:
        return edit();
      case 4:
        return change_route();
      case 5:
        return rework();
      default:
        return work();
    }
  }
  void work() {
    now_ += 60'000;
    const auto& orders = book.book().orders;
    if (orders.empty()) {
      book.apply(Tick{}, now_ += stations::kPlantHour);
      return;
    }
    const Order order =
        std::next(orders.begin(), static_cast<std::ptrdiff_t>(random_.below(orders.size())))
            ->second;
    if (order.kind == OrderKind::kStep) {
      for (const std::string& lot : order.lots) done[lot].push_back(order.recipe);
    }
    QVERIFY(!book.apply(OrderDone{order.id, now_, now_, 0}, now_).refused);
  }

  void release_holds() {
    const Book before = book.book();
    for (const auto& [id, lot] : before.active) book.apply(ReleaseHold{id}, now_);
  }

  PlantBook book{plain_plant(), Policy::kFifo};
  std::map<std::string, Way> due;   ///< Expected steps, by lot.
  std::map<std::string, Way> done;  ///< Completed steps, by lot.
  int edits = 0;
  int refusals = 0;
  int moved = 0;

 private:
  std::size_t below(std::size_t count) { return random_.below(count); }
  const Lot* some_lot() {
    const auto& lots = book.book().active;
    if (lots.empty()) return nullptr;
    return &std::next(lots.begin(), static_cast<std::ptrdiff_t>(below(lots.size())))->second;
  }

  void release() {
    if (book.book().active.size() > 9) return;
    const stations::PlantModel& model = book.book().model;
    const stations::Product& product = model.products[below(model.products.size())];
    const Applied applied = book.apply(ReleaseLots{product.name, 1, ""}, now_);
    for (const std::string& lot : applied.released) {
      due[lot] = way_of(model, model.route_of(product));
    }
  }

  void edit() {
    stations::PlantModel model = book.book().model;
    if (below(4) == 0) {
      model = models_[below(models_.size())];  // Revert to an older model.
    } else {
      change(model);
    }
    if (!stations::check_model(model)) return;
    const Book before = book.book();
    const Applied applied = book.apply(ChangeModel{model}, now_);
    ++edits;
    if (!applied.refused) {
      models_.push_back(model);
      return;
    }
    ++refusals;
    const bool names_a_lot = std::ranges::any_of(before.active, [&](const auto& lot) {
      return applied.refused->text.find(lot.first) != std::string::npos;
    });
    QVERIFY2(names_a_lot, applied.refused->text.c_str());
    QVERIFY(book.book().model == before.model);
  }

  void change(stations::PlantModel& model) {
    stations::Route& route = model.routes[below(model.routes.size())];
    const std::size_t at = below(route.steps.size());
    const std::size_t recipe = below(model.recipes.size());
    switch (below(9)) {
      case 0:
      case 1:
        if (route.steps.size() > 9) break;
        route.steps.insert(route.steps.begin() + static_cast<std::ptrdiff_t>(at), recipe);
        break;
      case 2:
      case 3:
        if (route.steps.size() > 2)
          route.steps.erase(route.steps.begin() + static_cast<std::ptrdiff_t>(at));
        break;
      case 4:
        std::swap(route.steps[at], route.steps[below(route.steps.size())]);
        break;
      case 5:
        route.steps[at] = recipe;
        break;
      case 6:
        std::swap(model.products[0].route, model.products[1].route);
        break;
      case 7:  // Swap two recipe names.
        std::swap(model.recipes[recipe].name, model.recipes[below(model.recipes.size())].name);
        break;
      default:  // Replace a recipe.
        model.recipes[recipe].name += "x";
        break;
    }
  }

  /// Holds a lot, or switches an already held lot to the current route.
  void change_route() {
    const Lot* const lot = some_lot();
    if (lot == nullptr) return;
    const std::string id = lot->id;
    if (lot->holds.empty()) {
      book.apply(HoldLot{id, "has to be moved"}, now_);
    } else {
      move(*lot);
      book.apply(ReleaseHold{id}, now_);
    }
  }
  void move(const Lot& lot) {
    const std::string id = lot.id;
    const stations::PlantModel& model = book.book().model;
    const stations::Route& route = model.route_of(*model.product(lot.product));
    const auto next = static_cast<std::uint16_t>(1 + below(route.steps.size() + 1));
    if (book.apply(ChangeRoute{id, next, "new process"}, now_).refused) return;
    ++moved;
    const Way way = way_of(model, route);
    due[id] = done[id];
    due[id].insert(due[id].end(), way.begin() + (next - 1), way.end());
  }

  void rework() {
    const Lot* const lot = some_lot();
    if (lot == nullptr) return;
    const std::string id = lot->id;
    const Way way = way_of(book.book().model, book.book().route_of(*lot));
    const auto to = static_cast<std::uint16_t>(1 + below(way.size()));
    if (book.apply(ReworkLot{id, to, "again"}, now_).refused) return;
    due[id] = done[id];
    due[id].insert(due[id].end(), way.begin() + (to - 1), way.end());
  }

  Rng random_;
  PlantTime now_ = 0;
  std::vector<stations::PlantModel> models_;
};

/// Fixture with the bay model and one lot queued for a step.
struct Bay {
  PlantBook book{test::bay(), Policy::kFifo};

  explicit Bay(std::uint32_t level = 2) { book.apply(UseLevel{level}, 0); }
  Applied apply(const Command& command) { return book.apply(command, book.book().now_ms); }
  const Lot& lot(const std::string& id = "L") const { return *book.book().lot(id); }

  void bring(const std::string& id, std::uint16_t step) {
    QVERIFY(!apply(ReleaseLots{"A", 1, id}).refused);
    if (step > 1) QVERIFY(!apply(HoldLot{id, "waits", step}).refused);
    if (step == 1) QVERIFY(!apply(HoldLot{id, "waits"}).refused);
    while (lot(id).state != LotState::kHeld) {
      const PlantTime now = book.book().now_ms;
      QVERIFY(!apply(OrderDone{lot(id).order, now, now, 0}).refused);
    }
    QCOMPARE(lot(id).step, step);
  }
  /// Returns the model with a new step inserted before `step`.
  stations::PlantModel with_step_before(std::uint16_t step, std::size_t recipe = 5) const {
    stations::PlantModel model = book.book().model;
    stations::Route& route = model.routes.front();
    route.steps.insert(route.steps.begin() + (step - 1), recipe);
    for (stations::QueueLimit& limit : route.queue_limits) {
      if (limit.from_step >= step) ++limit.from_step;
      if (limit.to_step >= step) ++limit.to_step;
    }
    return model;
  }
};

}  // namespace

class TstRoutes : public QObject {
  Q_OBJECT
 private slots:
  void lots_keepTheirOriginalRouteAcrossEdits_data() {
    QTest::addColumn<quint64>("seed");
    for (quint64 seed = 1; seed <= 40; ++seed) {
      QTest::addRow("seed %llu", static_cast<unsigned long long>(seed)) << seed;
    }
  }
  void lots_keepTheirOriginalRouteAcrossEdits() {
    QFETCH(quint64, seed);
    EditedPlant plant(seed);
    for (int i = 0; i < 600; ++i) {
      plant.act();
      if (i % 20 != 0) continue;
      const auto sound = check_invariants(plant.book.book());
      QVERIFY2(sound.has_value(), sound ? "" : sound.error().text.c_str());
      const auto copy = PlantBook::decode(plant.book.encode());
      QVERIFY(copy && copy->book() == plant.book.book());
    }
    plant.release_holds();
    for (int i = 0; i < 3000 && !plant.book.book().active.empty(); ++i) plant.work();
    QVERIFY(plant.book.book().active.empty());
    QVERIFY(plant.book.book().earlier_routes.empty());
    QVERIFY(plant.edits > plant.refusals && plant.refusals > 0 && plant.moved > 0);
    for (const auto& [lot, way] : plant.due) QVERIFY2(plant.done[lot] == way, lot.c_str());
  }

  void lotPastAnInsertedStep_keepsItsNextStep() {
    Bay bay;
    bay.bring("L", 4);
    QVERIFY(!bay.apply(ChangeModel{bay.with_step_before(3)}).refused);
    QCOMPARE(bay.book.book().recipe_of(bay.lot()).name, std::string("implant-well"));
    QCOMPARE(route_text(bay.book.book(), bay.lot()),
             std::string("route well as it was until 0 d 00:00"));
    bay.apply(ReleaseLots{"A", 1, "New"});
    QCOMPARE(bay.book.book().route_of(bay.lot("New")).steps.size(), std::size_t{7});
    QVERIFY(!bay.apply(CancelLot{"L", "enough"}).refused);
    QVERIFY(bay.book.book().earlier_routes.empty());
  }

  void revertedRoute_becomesCurrentAgain() {
    Bay bay;
    bay.bring("L", 4);
    const stations::PlantModel first = bay.book.book().model;
    QVERIFY(!bay.apply(ChangeModel{bay.with_step_before(3)}).refused);
    QVERIFY(!bay.apply(ChangeModel{bay.with_step_before(1)}).refused);
    QCOMPARE(bay.book.book().earlier_routes.size(), std::size_t{1});
    QVERIFY(!bay.apply(ChangeModel{first}).refused);
    QCOMPARE(bay.lot().route, std::uint32_t{0});
    QVERIFY(bay.book.book().earlier_routes.empty());
  }

  void routeChange_remapsHoldsAndQueueTimers() {
    Bay bay;
    bay.bring("L", 4);  // The queue timer from etch to implant is running.
    QCOMPARE(bay.lot().timers.size(), std::size_t{1});
    const QueueTimer before = bay.lot().timers.front();
    QVERIFY(!bay.apply(HoldLot{"L", "look at it", 6}).refused);
    QVERIFY(!bay.apply(ChangeModel{bay.with_step_before(3)}).refused);
    const std::string seen = *consequence(bay, ChangeRoute{"L", 4, "new process"});
    QVERIFY2(seen.find("skipped steps: S3 (measure-9); repeated steps: S4 (etch-oxide)") !=
                 std::string::npos,
             seen.c_str());
    QVERIFY(!bay.apply(ChangeRoute{"L", 5, "new process"}).refused);
    QCOMPARE(bay.lot().step, std::uint16_t{5});
    // The pass number is incremented to distinguish the new step 5 from the old one.
    QCOMPARE(bay.lot().pass, std::uint16_t{1});
    QCOMPARE(bay.lot().timers.front().to_step, std::uint16_t{5});
    QCOMPARE(bay.lot().timers.front().until_ms, before.until_ms);
    QCOMPARE(bay.lot().holds.back().at_step, std::uint16_t{7});
    QVERIFY(check_invariants(bay.book.book()).has_value());
    QVERIFY(refusal(bay.apply(ChangeRoute{"L", 5, "again"})).find("already") != std::string::npos);
  }

  void incompatibleChange_isRefusedAndListsTheLots_data() {
    QTest::addColumn<int>("change");
    QTest::addColumn<QString>("said");
    QTest::newRow("a recipe ahead is gone") << 0 << "lots L, M would not go on";
    QTest::newRow("a recipe becomes other work") << 1 << "lots L, M would not go on";
    QTest::newRow("the product is gone") << 2 << "lot M could not stay either";
  }
  void incompatibleChange_isRefusedAndListsTheLots() {
    QFETCH(int, change);
    QFETCH(QString, said);
    Bay bay;
    bay.bring("L", 2);
    bay.bring("M", 2);
    stations::PlantModel model = bay.with_step_before(1);
    if (change == 0) model.recipes[3].name = "implant-deep";
    if (change == 1) std::swap(model.recipes[2].family, model.recipes[3].family);
    if (change == 2) model.products.front().name = "Z";
    const std::string text = refusal(bay.apply(ChangeModel{model}));
    QVERIFY2(text.find(said.toStdString()) != std::string::npos, text.c_str());
  }

  /// At plant level 1, members track lots by step number, so the sender must reject the route edit.
  void routeEditAtLevel1_isRefusedWhileInUse() {
    Bay bay(1);
    bay.bring("L", 4);
    const stations::PlantModel model = bay.with_step_before(3);
    QVERIFY(check_model_supported(bay.book.book(), bay.book.book().model).has_value());
    const auto kept = check_model_supported(bay.book.book(), model);
    QVERIFY(!kept && kept.error().text.find("lot L ") != std::string::npos);
    QVERIFY(!consequence(bay, ChangeModel{model}));
    QVERIFY(!bay.apply(ChangeModel{model}).refused);
    QCOMPARE(bay.book.book().recipe_of(bay.lot()).name, std::string("etch-oxide"));
    QCOMPARE(bay.book.encode().front(), std::uint8_t{6});
  }

  void lotsOnDifferentVersions_areNotMerged() {
    Bay bay;
    bay.bring("L", 2);
    QVERIFY(!bay.apply(ChangeModel{bay.with_step_before(5)}).refused);
    bay.bring("M", 2);
    QVERIFY(refusal(bay.apply(MergeLot{"M", "L", "one"})).find("as it was until") !=
            std::string::npos);
  }

 private:
  static Result<std::string> consequence(const Bay& bay, const Command& command) {
    return consequence_of(bay.book, command, bay.book.book().now_ms);
  }
};

QTEST_GUILESS_MAIN(TstRoutes)
#include "tst_routes.moc"
