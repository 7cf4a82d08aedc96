// Goal: every accepted state can be stored and reloaded; reloading the book does not change
// dispatch decisions; a rejected command has no effect; every lot finishes if operators take the
// actions that alarms recommend.
// Method: run seeded simulations with boundary values and model edits. COHORT_BOOK_SEEDS sets the
// number of runs.
#include <QtTest>

#include "random_edits.h"
#include "random_plant.h"
#include "services/catalog/released_texts.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/stalls.h"
#include "services/plant_book/types/limits.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using namespace cohort::services::dispatch;

namespace {

class Workload {
 public:
  explicit Workload(std::uint64_t seed)
      : plant(seed % 2 == 0 ? test::bay() : test::mini_fab(), seed),
        edits_(mix64(seed)),
        random_(~seed),
        has_process_rules_(seed % 5 < 3) {
    apply(UseLevel{kNewestLevel});
    apply(KeepArchive{{4, 2, services::dispatch::limits::kYear}});
    for (int i = 0; i < 25; ++i) apply(ChangeModel{edits_.edit(book().model)});
    for (int i = 0; has_process_rules_ && i < 30; ++i) {
      apply(ChangeModel{edits_.edit_process_rules(book().model)});
    }
    if (seed % 3 == 0) return;
    for (const stations::Station& station : book().model.stations) {
      apply(SetLoadPorts{station.name, edits_.one_of<std::uint8_t>({1, 2, 4})});
    }
  }

  const Book& book() const { return plant.book.book(); }
  Applied apply(const Command& command) { return plant.book.apply(command, plant.at); }

  Command next() {
    const stations::PlantModel& model = book().model;
    const std::string product = edits_.pick(model.products).name;
    if (book().active.size() < 5) return ReleaseLots{product, 3, ""};
    const auto index = static_cast<std::ptrdiff_t>(edits_.index_in(book().active));
    const Lot& lot = std::next(book().active.begin(), index)->second;
    const std::string text(edits_.one_of({0U, 1U, 2U, 256U, 257U}), 'r');
    const auto number = edits_.one_of<std::uint16_t>({0, 1, 2, 3, 7, 25, 26, 1001});
    const std::string resist = model.resists.empty() ? "" : edits_.pick(model.resists).name;
    const std::vector<Command> boundaries{
        ReleaseLots{product, 1, edits_.new_name()},
        SplitLot{lot.id, number, "", text},
        MergeLot{lot.id, lot.parent, text},
        ScrapWafers{lot.id, number, text},
        HoldLot{lot.id, text, number},
        ReleaseHold{lot.id, 0},
        ChangeRoute{lot.id, number, text},
        ResolveLot{lot.id, false, text, edits_.pick(model.layout.areas)},
        ExpediteLot{lot.id, Priority::kNormal, edits_.boundary_number()},
        ReleasePlan{"week", 1, edits_.boundary_number(), 0},
        AddBottle{edits_.new_name(), resist, edits_.boundary_number(), edits_.boundary_number()},
        SetPolicy{"planned-clock"},
        SetLoadPorts{edits_.pick(model.stations).name, edits_.one_of<std::uint8_t>({0, 1, 2, 255})},
        OrderWaits{lot.order, text},
        CarriersRefused{lot.order, lot.ports.ahead, text},
        ApproveBody{edits_.pick(model.recipes).name, edits_.new_name(), stations::BodyFormat::kText,
                    number, std::string(64, 'a'), text, text}};
    if (has_process_rules_ && random_.chance(0.2)) {
      const std::string& tool = edits_.pick(model.stations).name;
      return edits_.one_of<Command>(
          {SkipStep{lot.id, lot.step, text}, DedicateLot{lot.id, number, tool, text},
           DedicateLot{lot.id, lot.step, tool, text}, CompletePm{tool, "pm", text},
           QualifyTool{tool, edits_.pick(model.recipes).name, random_.chance(0.5), text},
           ReleaseLots{product, 1, "", Priority::kHot, {number, edits_.boundary_number(), number}},
           ChangeModel{edits_.edit_process_rules(model)}});
    }
    if (random_.chance(0.2)) return edits_.pick(boundaries);
    return random_.chance(0.12) ? ChangeModel{edits_.edit(model)} : plant.next();
  }

  /// Converts the recommendation that resolves a stall into a Command.
  Command advised(const Stall& stall) {
    const std::string& name = stall.recommended.command;
    const auto text = [&stall](const char* field) {
      return services::catalog::text_of(stall.recommended.arguments, field);
    };
    if (name == "stations qualify") return QualifyTool{text("station"), text("recipe"), true, "ok"};
    if (name == "stations complete-pm") return CompletePm{text("station"), text("plan"), "ok"};
    if (name == "lots dedicate") {
      return DedicateLot{text("lot"), static_cast<std::uint16_t>(std::stoul(text("step"))), "",
                         "ok"};
    }
    if (name == "stations set") {
      return SetStation{text("station"), *parse<EquipmentState>(text("state")), "ok"};
    }
    if (name == "recipes set")
      return SetRecipe{text("recipe"), *parse<RecipeState>(text("state")), "ok"};
    if (name == "transport level") return SetVehicleLevel{text("vehicle"), text("level")};
    if (name == "materials pass-reticle") return DecideReticle{text("reticle"), true, "ok"};
    if (name == "materials add-bottle")
      return AddBottle{edits_.new_name(), text("resist"), 9'000'000, 0};
    if (name == "materials place-bottle") return PlaceBottle{text("bottle"), text("station")};
    if (name == "lots resolve") return ResolveLot{text("lot"), false, "ok"};
    if (name == "lots cancel") return CancelLot{text("lot"), "ok"};
    return ReleaseHold{text("lot"), static_cast<std::uint32_t>(std::stoul(text("hold")))};
  }

  /// Returns the next recovery command: a report from a healthy station, a clock tick, or an
  /// operator action recommended by an alarm.
  std::optional<Command> next_recovery_step() {
    if (!book().orders.empty()) {
      if (book().orders.begin()->second.kind == OrderKind::kStep) acted_ms_ = plant.at;
      return OrderDone{book().orders.begin()->first, plant.at, plant.at};
    }
    for (const BookStation& station : book().stations) {
      if (station.condition != Condition::kMaintenance) continue;
      return StationCondition{station.name, Condition::kUp, plant.at};
    }
    // PM plans make the clock tick forever, so people act after some days without a step.
    const auto tick = plant.book.next_tick();
    if (tick && (!book().plan.empty() || plant.at < acted_ms_ + (72 * stations::kPlantHour))) {
      plant.at = *tick;
      return Tick{};
    }
    if (const auto stalls = find_stalls(book()); !stalls.empty()) return advised(stalls.front());
    for (const auto& [id, lot] : book().active) {
      if (lot.state == LotState::kHeld) continue;
      plant.at = tick.value_or(plant.at);
      return tick ? std::optional<Command>(Tick{}) : std::nullopt;
    }
    const Lot& held = book().active.begin()->second;
    if (held.question.order != 0) return ResolveLot{held.id, true, "ok"};
    return ReleaseHold{held.id, held.holds.front().number};
  }

  std::string describe_lots() const {
    std::string text;
    for (const auto& [id, lot] : book().active) {
      if (lot.state != LotState::kHeld) text += "\n" + why(PlantBook(book()), lot);
    }
    return text;
  }

  test::RandomPlant plant;

 private:
  test::RandomEdits edits_;
  Rng random_;
  bool has_process_rules_;
  PlantTime acted_ms_ = 0;  ///< Time of the last step during the recovery.
};

/// Returns the name of a lot or station that has changed but is not listed, or an empty string.
std::string find_unlisted_change(const Book& before, const Book& after, const ChangedRows& listed) {
  if (listed.all) return {};
  for (const auto& [one, other] : {std::pair(&before, &after), std::pair(&after, &before)}) {
    for (const auto& [id, lot] : one->active) {
      const bool is_same = other->active.contains(id) && other->active.at(id) == lot;
      if (!is_same && !std::ranges::binary_search(listed.lots, id)) return id;
    }
  }
  for (std::size_t index = 0; index < after.stations.size(); ++index) {
    if (before.stations.all().at(index) == after.stations[index]) continue;
    if (!std::ranges::binary_search(listed.stations, index)) return after.stations[index].name;
  }
  return {};
}

bool is_job_report(const Command& command) {
  return std::holds_alternative<OrderStarted>(command) ||
         std::holds_alternative<OrderDone>(command) || std::holds_alternative<OrderFailed>(command);
}

void add_seeds(int factor) {
  QTest::addColumn<quint64>("seed");
  const int count = factor * std::max(12, qEnvironmentVariableIntValue("COHORT_BOOK_SEEDS"));
  for (int seed = 1; seed <= count; ++seed) QTest::addRow("%d", seed) << quint64(seed);
}

}  // namespace

class TstBookProperties : public QObject {
  Q_OBJECT
 private slots:
  void everyState_isReadBack_data() { add_seeds(1); }
  void everyState_isReadBack() {
    QFETCH(quint64, seed);
    Workload run(seed);
    for (int i = 0; i < 400; ++i) {
      const Command command = run.next();
      auto copy = PlantBook::decode(run.plant.book.encode());
      QVERIFY2(copy, copy ? "" : copy.error().text.c_str());
      QVERIFY(copy->book() == run.book());
      const auto logged = decode_command(encode_command(command));
      QVERIFY(logged.has_value());
      const Applied applied = run.apply(command);
      copy->apply(applied.refused ? Tick{} : *logged, run.plant.at);
      QVERIFY2(copy->book() == run.book(),
               qPrintable(QString("command %1, kind %2").arg(i).arg(command.index())));
      QVERIFY(copy->next_tick() == run.plant.book.next_tick());
      for (const Order& order : applied.orders) {
        QVERIFY(order.recipe.size() <= stations::limits::kNameBytes);
        QVERIFY(order.lots.front().size() <= stations::limits::kNameBytes);
      }
      for (const ArchiveEntry& entry : applied.archived) QVERIFY(decode_content(entry.content));
    }
  }

  /// Released versions give only the texts, so both ways must lead to the same facts.
  void storedFacts_matchThoseDerivedFromTheTexts() {
    namespace catalog = services::catalog;
    std::set<HoldKind> hold_kinds;
    std::set<std::string> commands;
    for (std::uint64_t seed = 1; seed <= 24; ++seed) {
      Workload run(seed);
      run.apply(UseLevel{kNewestLevel});
      for (int i = 0; i < 400; ++i) {
        run.apply(run.next());
        if (i % 10 != 0) continue;
        for (const auto& [id, lot] : run.book().active) {
          for (const Hold& hold : lot.holds) {
            // The workload invents the reasons for rejected jobs.
            if (!hold.cause || hold.cause->kind == HoldKind::kRecipeMismatch) continue;
            QCOMPARE(name_of(catalog::released_hold_cause(hold.reason).kind),
                     name_of(hold.cause->kind));
            hold_kinds.insert(hold.cause->kind);
          }
        }
        for (const Stall& stall : find_stalls(run.book())) {
          const std::string text = "blocks lots; run: " + format_command_line(stall.recommended);
          const auto facts = catalog::released_alarm_facts("plant." + stall.kind + ".X", text);
          QVERIFY2(facts.kind.starts_with("blocked-by-"), stall.kind.c_str());
          QVERIFY2(facts.recommended == stall.recommended, text.c_str());
          commands.insert(stall.recommended.command);
        }
      }
    }
    QVERIFY2(
        hold_kinds.size() >= 3 && commands.size() >= 5,
        qPrintable(QString("%1 kinds, %2 commands").arg(hold_kinds.size()).arg(commands.size())));
  }

  void indexes_matchAFullScan_data() { add_seeds(2); }
  void indexes_matchAFullScan() {
    QFETCH(quint64, seed);
    Workload run(seed);
    int full_scans = 0;
    constexpr int kCommands = 600;
    for (int i = 0; i < kCommands; ++i) {
      // Some commands recheck every station, which would hide a missed update.
      Command command = run.next();
      const PlantTime now = run.book().now_ms;
      while (i % 4 != 0 && !is_job_report(command)) command = run.plant.next();
      if (i % 4 != 0) run.plant.at = now + stations::kPlantMinute;
      if (i % 100 == 0) command = ReleaseLots{run.book().model.products.front().name, 8, ""};
      PlantBook unindexed(run.book());
      const Applied applied = run.apply(command);
      QCOMPARE(find_unlisted_change(unindexed.book(), run.book(), applied.changed), std::string());
      unindexed.apply(command, run.plant.at);
      QVERIFY2(unindexed.book() == run.book(),
               qPrintable(QString("command %1, kind %2").arg(i).arg(command.index())));
      if (applied.changed.all && is_job_report(command)) ++full_scans;
    }
    QVERIFY(full_scans < kCommands / 50);
  }

  void everyLot_finishesIfAlarmsAreFollowed_data() { add_seeds(4); }
  void everyLot_finishesIfAlarmsAreFollowed() {
    QFETCH(quint64, seed);
    Workload run(seed);
    for (int i = 0; i < 200; ++i) run.apply(run.next());
    for (int i = 0; !run.plant.book.empty(); ++i) {
      const auto command = run.next_recovery_step();
      if (!command || i == 10'000) QFAIL(run.describe_lots().c_str());
      const Applied applied = run.apply(*command);
      QVERIFY2(!applied.refused, applied.refused ? applied.refused->text.c_str() : "");
    }
  }
};

QTEST_GUILESS_MAIN(TstBookProperties)
#include "tst_book_properties.moc"
