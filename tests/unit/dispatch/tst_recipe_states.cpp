// Goal: no order is given for a recipe that people have not released, and each lot says why it
// waits. Method: the bay's book with lots at its tracks, every state against every other one.
#include "services/plant_book/rules/recipe_states.h"

#include <QtTest>

#include "services/plant_book/plant_book.h"
#include "services/plant_book/report.h"
#include "services/plant_book/types/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

constexpr PlantTime kMinute = stations::kPlantMinute;

struct Floor {
  PlantBook book{test::bay(), Policy::kFifo};
  PlantTime now = 0;

  Applied say(const Command& command) { return book.apply(command, now); }
  bool is_refused(const char* recipe, RecipeState state, const char* with) {
    const Applied applied = say(SetRecipe{recipe, state, "because"});
    return applied.refused && applied.refused->text.find(with) != std::string::npos;
  }
  /// All that is ordered is done a minute later.
  void work() {
    now += kMinute;
    const auto orders = book.book().orders;
    for (const auto& [id, order] : orders) say(OrderDone{id, now - 1, now, 0});
  }
  const Lot& lot() const { return *book.book().lot("L"); }
  std::string words() const { return why(book, lot()); }
};

ApproveBody approval(const char* tool, char digit) {
  const std::string digest(services::dispatch::limits::kDigestDigits, digit);
  return {"coat-12", tool, stations::BodyFormat::kBinary, 1, digest, "qualified", "anna"};
}

}  // namespace

class TstRecipeStates : public QObject {
  Q_OBJECT
 private slots:
  void lot_waitsForItsRecipe_saysWhy_andGoesOnWithItsRelease() {
    Floor floor;
    QVERIFY(!floor.say(SetRecipe{"coat-12", RecipeState::kOnHold, "streaks on the wafer"}).refused);
    QVERIFY(!floor.say(ReleaseLots{"A", 1, "L"}).refused);
    floor.work();  // it is brought to the tracks
    QCOMPARE(floor.lot().state, LotState::kWaiting);
    QVERIFY(floor.book.book().orders.empty());
    QVERIFY2(floor.words().find("recipe coat-12 has been on-hold since") != std::string::npos,
             floor.words().c_str());
    QVERIFY(floor.words().find("streaks on the wafer") != std::string::npos);
    const auto kept = PlantBook::decode(floor.book.encode());
    QVERIFY(kept.has_value());
    QCOMPARE(kept->digest(), floor.book.digest());
    QVERIFY(!floor.say(SetRecipe{"coat-12", RecipeState::kReleased, "nozzle changed"}).refused);
    QCOMPARE(floor.lot().state, LotState::kReserved);
  }

  void lot_doesNotBegin_whereTheStepThatHasToFollowInTimeIsNotReleased() {
    Floor floor;
    floor.say(SetRecipe{"expose-m1", RecipeState::kDraft, "new dose"});
    floor.say(ReleaseLots{"A", 1, "L"});
    floor.work();
    QCOMPARE(floor.lot().state, LotState::kWaiting);
    QVERIFY2(
        floor.words().find(
            "step S2 must follow within a queue-time limit, but recipe expose-m1 has been draft") !=
            std::string::npos,
        floor.words().c_str());
  }

  void batch_isNotFormed_ofARecipeThatIsWithdrawn() {
    Floor floor;
    floor.say(SetRecipe{"anneal-1000", RecipeState::kWithdrawn, "too hot"});
    floor.say(ReleaseLots{"A", 2, ""});
    for (int i = 0; i < 20; ++i) floor.work();
    for (const auto& [id, lot] : floor.book.book().active) {
      QCOMPARE(lot.step, std::uint16_t{5});
      QCOMPARE(lot.state, LotState::kWaiting);
    }
  }

  void states_followTheirTable_andOthersAreRefusedWithTheReason() {
    Floor floor;
    QVERIFY(floor.is_refused("coat-12", RecipeState::kReleased, "is released, and can become"));
    QVERIFY(floor.is_refused("nothing", RecipeState::kDraft, "unknown"));
    QVERIFY(floor.say(SetRecipe{"coat-12", RecipeState::kDraft, ""}).refused.has_value());
    QVERIFY(!floor.say(SetRecipe{"coat-12", RecipeState::kWithdrawn, "old"}).refused);
    QVERIFY(floor.is_refused("coat-12", RecipeState::kReleased, "can become draft"));
    QVERIFY(!floor.say(SetRecipe{"coat-12", RecipeState::kDraft, "a new try"}).refused);
    QVERIFY(floor.is_refused("coat-12", RecipeState::kOnHold, "can become released, withdrawn"));
    QVERIFY(!floor.say(SetRecipe{"coat-12", RecipeState::kReleased, "qualified"}).refused);
    QVERIFY(floor.book.book().recipes.empty());
  }

  void recipeThatIsGoneWithThePlantsChange_isForgotten() {
    Floor floor;
    stations::PlantModel model = test::bay();
    stations::Recipe spare = model.recipes.front();
    spare.name = "spare";
    model.recipes.push_back(spare);
    QVERIFY(!floor.say(ChangeModel{model}).refused);
    QVERIFY(!floor.say(SetRecipe{"spare", RecipeState::kDraft, "not yet"}).refused);
    QVERIFY(!floor.say(ChangeModel{test::bay()}).refused);
    QVERIFY(floor.book.book().recipes.empty());
  }

  void approvedBody_isOneForEachKindOfTool_andGoesWithItsRecipe() {
    Floor floor;
    floor.say(UseLevel{2});
    const Bytes before = floor.book.encode();
    QVERIFY(!floor.say(approval("TRACK-9", 'a')).refused);
    QVERIFY(!floor.say(approval("TRACK-7", 'b')).refused);
    QVERIFY(!floor.say(approval("TRACK-9", 'c')).refused);
    const std::vector<ApprovedBody> bodies = bodies_of(floor.book.book(), "coat-12");
    QCOMPARE(bodies.size(), std::size_t{2});
    QCOMPARE(bodies[0].tool, std::string("TRACK-7"));
    QCOMPARE(bodies[1].body.sha256.front(), 'c');
    QCOMPARE(bodies[1].who, std::string("anna"));
    const auto kept = PlantBook::decode(floor.book.encode());
    QVERIFY(kept && kept->book() == floor.book.book());
    for (const char* tool : {"TRACK-7", "TRACK-9"}) {
      ApproveBody none = approval(tool, 'a');
      none.sha256.clear();
      QVERIFY(!floor.say(none).refused);
      QVERIFY(floor.say(none).refused.has_value());
    }
    QVERIFY(floor.book.encode() == before);  // as an earlier program writes and reads it
  }

  void approvalThatNamesNoBody_orTooLongOnes_isRefused() {
    Floor floor;
    floor.say(UseLevel{2});
    const auto is_refused = [&floor](auto change) {
      ApproveBody approve = approval("TRACK-7", 'a');
      change(approve);
      return floor.say(approve).refused.has_value();
    };
    QVERIFY(is_refused([](ApproveBody& x) { x.recipe = "unknown"; }));
    QVERIFY(is_refused([](ApproveBody& x) { x.tool = ""; }));
    QVERIFY(is_refused([](ApproveBody& x) { x.reason = ""; }));
    QVERIFY(is_refused([](ApproveBody& x) { x.sha256 = "abc"; }));
    QVERIFY(is_refused([](ApproveBody& x) { x.sha256.back() = 'x'; }));
    QVERIFY(
        is_refused([](ApproveBody& x) { x.size = services::dispatch::limits::kBodyBytes + 1; }));
    ApproveBody longest = approval("", 'a');
    longest.size = services::dispatch::limits::kBodyBytes;
    for (std::size_t i = 0;
         i < services::dispatch::limits::kBodiesBytes / services::dispatch::limits::kBodyBytes;
         ++i) {
      longest.tool = "tool-" + std::to_string(i);
      QVERIFY(!floor.say(longest).refused);
    }
    QVERIFY(!floor.say(longest).refused);  // in the place of the last one
    QVERIFY(is_refused([](ApproveBody&) {}));
  }

  void bookOfAnotherVersion_isRefused() {
    Bytes bytes = Floor().book.encode();
    --bytes.front();
    QCOMPARE(PlantBook::decode(bytes).error().code, Errc::kVersion);
  }
};

QTEST_GUILESS_MAIN(TstRecipeStates)
#include "tst_recipe_states.moc"
