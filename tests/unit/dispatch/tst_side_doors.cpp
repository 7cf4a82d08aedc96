// Goal: whatever ends a quality hold, resolves a job or removes a rule needs the same role, reason
//   and approval, through whichever command it happens.
// Method: send every command of the catalog, with random arguments and as each role that may send
//   it, to lots in guarded states. Compare its effect with what the sender was entitled to.
#include <fmt/ranges.h>

#include <QtTest>

#include "platform/base/rng.h"
#include "services/catalog/command.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;
using namespace cohort::services;
using namespace cohort::services::dispatch;

namespace {

using manual_line::ManualLine;
using stations::kPlantHour;
using stations::kPlantMinute;

/// Fills a command's fields with values that fit lot L.
struct Filler {
  Rng& random;
  std::string reason;
  std::set<std::string, std::less<>> flags = {};

  std::string text_for(std::string_view name) {
    const auto pick = [this](std::initializer_list<const char*> texts) {
      return texts.begin()[random.below(texts.size())];
    };
    if (name == "reason") return reason;
    if (name == "lot") return "L";
    if (name == "into") return "M";
    if (name == "station") return pick({"OVEN", "WET-1", "WET-2", ""});
    if (name == "steps") return pick({"2", "3"});
    if (name == "values") return pick({"thickness=10,10", ""});
    if (name == "recipe" || name == "recipes") return pick({"clean", "oxidize", ""});
    return {};
  }
  template <typename T>
  void operator()(std::string_view name, T& value) {
    if constexpr (std::is_same_v<T, bool>) {
      value = random.chance(0.5);
      if (value) flags.emplace(name);
    } else if constexpr (std::is_integral_v<T>) {
      value = static_cast<T>(random.below(4));
    } else if constexpr (std::is_same_v<T, std::string>) {
      value = text_for(name);
    } else if constexpr (std::is_same_v<T, std::optional<PlantTime>>) {
      if (random.chance(0.5)) value = 20 * kPlantMinute;
    }
  }
  void unless_default(std::string_view name, auto& value) { (*this)(name, value); }
  void own(auto&... /*values*/) {}
  void own_text(auto&... /*values*/) {}
  void thousandths(auto&&... /*values*/) {}
};

/// Returns the command with this message, or nothing if the plant book has none.
std::optional<Command> make_command(std::string_view message, Filler& filler) {
  std::optional<Command> made;
  const auto consider = [&]<typename Part>(std::type_identity<Part>) {
    if constexpr (requires { Part::kCommand; }) {
      if (message != Part::kCommand && (message != "start" || !std::is_same_v<Part, ReleaseLots>))
        return;
      Part part;
      Part::fields(filler, part);
      made = std::move(part);
    }
  };
  [&]<typename... Parts>(std::type_identity<std::variant<Parts...>>) {
    (consider(std::type_identity<Parts>()), ...);
  }(std::type_identity<CommandVariant>());
  return made;
}

/// Returns a line on which the lots L and M have completed their first step.
ManualLine make_line() {
  stations::PlantModel model = manual_line::manual_model();
  model.edition = kLatestEdition;
  model.reviews_quality_holds = true;
  model.routes.front().step_rules[3].same_tool_as = 1;
  ManualLine line(model);
  for (const char* lot : {"L", "M"}) {
    line.start(lot);
    line.track_in(lot, "WET-1", "10");
    line.track_out(lot, 1);
  }
  line.advance_to(10 * kPlantMinute);
  return line;
}

std::map<std::string, ManualLine> make_guarded_lines() {
  std::map<std::string, ManualLine> lines;
  const auto add = [&lines](const char* name) -> ManualLine& {
    return lines.emplace(name, make_line()).first->second;
  };
  add("timer").advance_to(kPlantHour);
  add("queue-time").advance_to(3 * kPlantHour);
  for (const char* name : {"out-of-spec", "aborted", "undone"}) {
    ManualLine& line = add(name);
    line.track_in("L", "OVEN", "20");
    line.advance_to(30 * kPlantMinute);
  }
  lines.at("out-of-spec").track_out("L", 2, "thickness=10,12");
  lines.at("aborted").apply(AbortStep{.lot = "L", .step = 2, .reason = "alarm"});
  lines.at("undone").track_out("L", 2, "thickness=10,10");
  lines.at("undone").apply(UndoTrackOut{"L", 2, "wrong lot"});
  return lines;
}

/// The guards on the wafers that lot L had.
struct Guards {
  std::set<HoldKind> quality_holds;
  bool is_unresolved = false;
  bool has_timer = false;
  bool has_dedication = false;
};

Guards guards_of(const Lot& lot) {
  Guards guards{{}, lot.question.order != 0, !lot.timers.empty(), !lot.flow.dedications.empty()};
  for (const Hold& hold : lot.holds) {
    if (const HoldKind kind = hold_cause(hold).kind; catalog::is_quality_hold(kind))
      guards.quality_holds.insert(kind);
  }
  return guards;
}

}  // namespace

class TstSideDoors : public QObject {
  Q_OBJECT

 private slots:
  void noCommand_liftsMoreThanItsSenderMay() {
    std::set<std::string> doors;
    std::set<std::string> side_doors;
    Rng random(1);
    for (const auto& [state, line] : make_guarded_lines()) {
      const Guards before = guards_of(line.lot("L"));
      for (const catalog::Command& row : catalog::all_commands()) {
        // Only the gateway records requests, and that changes no lot.
        if (row.service != "scheduling" || row.name == "gateway record-request") continue;
        const catalog::Command& rules = *catalog::find_message(row.service, row.message);
        for (int attempt = 0; attempt < 200; ++attempt) {
          const bool is_engineer = !rules.roles.has(catalog::Role::kOperator) || random.chance(0.5);
          Filler filler{random, random.chance(0.7) ? "checked" : ""};
          const std::optional<Command> command = make_command(row.message, filler);
          QVERIFY2(command.has_value(), std::string(row.name).c_str());
          PlantBook plant = line.plant;
          if (plant.apply(*command, line.now, {"user", {}, is_engineer, true}).refused) continue;
          const Lot* lot = plant.book().lot("L");
          if (!lot->into.empty()) lot = plant.book().lot(lot->into);
          // Scrapped wafers are never processed again, and cannot be shipped.
          if (lot->state == LotState::kScrapped) continue;
          const Guards after = guards_of(*lot);
          const auto judge = [&](bool is_lifted, const char* guard, bool is_entitled) {
            if (!is_lifted) return;
            doors.emplace(guard);
            if (!is_entitled) side_doors.insert(fmt::format("{}: {}, {}", row.name, guard, state));
          };
          const bool is_reviewed = is_engineer && !filler.reason.empty();
          const bool is_approved =
              rules.needs_approval &&
              (rules.approval_flag.empty() || filler.flags.contains(rules.approval_flag));
          const bool has_left_step = lot->order != 0 || lot->state == LotState::kCancelled ||
                                     lot->history.size() > line.lot("L").history.size();
          judge(!std::ranges::includes(after.quality_holds, before.quality_holds), "quality hold",
                is_reviewed);
          judge(before.is_unresolved && !after.is_unresolved, "unresolved job", is_approved);
          judge(before.has_timer && !after.has_timer && !has_left_step, "timer", is_reviewed);
          judge(before.has_dedication && !after.has_dedication && !has_left_step, "dedication",
                is_reviewed);
        }
      }
    }
    QCOMPARE(fmt::format("{}", fmt::join(side_doors, "; ")), "");
    QCOMPARE(fmt::format("{}", fmt::join(doors, ", ")),
             "dedication, quality hold, timer, unresolved job");
  }
};

QTEST_GUILESS_MAIN(TstSideDoors)
#include "tst_side_doors.moc"
