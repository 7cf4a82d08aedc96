// Goal: an edit neither moves a rule nor lifts a restriction unless it says so, and a model with
// level-5 fields survives every encoding.
// Method: a line whose route is given as the text of a plant file.
#include <fmt/format.h>

#include <QtTest>

#include "services/catalog/causes.h"
#include "services/plant_book/consequence.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/state/book_codec.h"
#include "stations/config/fab_file.h"
#include "stations/model/model_differences.h"

using namespace cohort;
using namespace cohort::services::dispatch;
using stations::PlantModel;

namespace {

constexpr const char* kLinePlant = R"(
plant = { name = 'p', clock_factor = 1, data_directory = 'd' }
sites = [{ number = 1, name = 'a', address = '127.0.0.1', port = 7401 }]
stations = [{ name = 'T', count = 2, family = 'track', address = '127.0.0.1', port = 7501 },
            { name = 'E', family = 'etcher', address = '127.0.0.1', port = 7511 },
            { name = 'M', family = 'gauge', address = '127.0.0.1', port = 7521 },
            { name = 'V', family = 'cart', address = '127.0.0.1', port = 7531 }]
[fab]
layout = { areas = ['In', 'Out'], paths = [{ between = ['In', 'Out'], minutes = 1 }] }
products = [{ name = 'P', route = 'r' }]
families = [{ name = 'track', kind = 'track', area = 'In' },
            { name = 'etcher', kind = 'etcher', area = 'In' },
            { name = 'gauge', kind = 'metrology', area = 'In' },
            { name = 'cart', kind = 'transporter', area = 'In' }]
recipes = [{ name = 'c', family = 'track', minutes = 1 },
           { name = 'e', family = 'etcher', minutes = 1 },
           { name = 's', family = 'etcher', minutes = 1 },
           { name = 'm', family = 'gauge', minutes = 1 },
           { name = 'n', family = 'gauge', minutes = 1 }]
[[fab.routes]]
name = 'r'
)";

/// Builds a model with one step per letter. A capital letter is a step with that label.
PlantModel line_with(std::string_view steps, std::string_view rules = "") {
  std::string list;
  for (const char step : steps) {
    const char recipe = QChar::fromLatin1(step).toLower().toLatin1();
    list += step == recipe ? fmt::format("'{}', ", step)
                           : fmt::format("{{ op = '{}', recipe = '{}' }}, ", step, recipe);
  }
  const auto file =
      stations::parse_fab_file(fmt::format("{}steps = [{}]\n{}", kLinePlant, list, rules), "/p/a");
  if (!file) qFatal("%s", file.error().text.c_str());
  return file->model;
}

std::string sampled(std::initializer_list<int> steps) {
  std::string text = "step_rules = [";
  for (const int step : steps)
    text += fmt::format("{{ step = {}, sampling_percent = 20 }}, ", step);
  return text + "]";
}

PlantBook book_at(std::uint32_t level, const PlantModel& model) {
  PlantBook plant(model, Policy::kFifo);
  plant.apply(UseLevel{level}, 0);
  return plant;
}

/// Returns a plant whose lot L has run step 1, and waits because the etcher is down.
PlantBook lot_after_first_step(const PlantModel& model) {
  PlantBook plant = book_at(kNewestLevel, model);
  const auto finish_transfers = [&plant] {
    while (const std::uint64_t move = plant.book().station("V")->order) {
      plant.apply(OrderDone{move}, 0);
    }
  };
  plant.apply(ReleaseLots{"P", 1, "L"}, 0);
  finish_transfers();
  plant.apply(OrderStarted{plant.book().lot("L")->order}, 0);
  plant.apply(SetStation{"E", EquipmentState::kEngineering, "test"}, 0);
  plant.apply(OrderDone{plant.book().lot("L")->order, 0, 1000}, 1000);
  finish_transfers();
  return plant;
}

/// Checks that the change needs the option, and that both the refusal and the preview name `what`.
void verify_needs_option(PlantBook& plant, const PlantModel& model, const char* what) {
  const PlantModel before = plant.book().model;
  const std::optional<Error> refusal = plant.apply(ChangeModel{model}, 0).refused;
  QVERIFY2(refusal.has_value(), what);
  QCOMPARE(refusal->cause, services::catalog::cause::kRestrictionLifted);
  QVERIFY2(refusal->text.contains(what), refusal->text.c_str());
  QVERIFY(plant.book().model == before);
  const Command confirmed = decode_command(encode_command(ChangeModel{model, true})).value();
  QVERIFY(consequence_of(plant, confirmed, 0).value().contains(what));
  QVERIFY(!plant.apply(confirmed, 0).refused);
  QVERIFY(plant.book().model == model);
}

}  // namespace

class TstChangeControl : public QObject {
  Q_OBJECT
 private slots:
  void ruleWithAStaleNumber_needsTheOption() {
    const std::array<std::string, 4> cases[] = {
        {"cem", "ccem", sampled({3}), "sampling rule at step 3 now applies to e (previously m)"},
        {"cemc", "cmc", sampled({3}), "sampling rule at step 3 now applies to c"},
        {"cmec", "cec", sampled({2}), "sampling rule at step 2 now applies to e"},
        {"cem", "cme", sampled({3}), "sampling rule at step 3 now applies to e"},
        {"cmn", "ecmn", sampled({2, 3}), "step 3 now applies to m (previously n)"},
        {"CEM", "CSEM", sampled({3}), "now applies to op E, e (previously op M, m)"},
        {"ce", "mce", "step_rules = [{ step = 1, wait_after_minutes = 5 }]", "wait rule"},
        {"Cme", "Cmse", "step_rules = [{ step = 3, rework = { to = 'C' } }]", "the rework rule"},
        {"cM", "ecM", "step_rules = [{ step = 'M', rework = { to = 1 } }]", "target of a rework"},
        {"EmS", "EmeS", "step_rules = [{ step = 3, same_tool_as = 'E' }]", "the same-tool rule"},
        {"Ce", "Cme", "queue_limits = [{ from = 'C', to = 2, minutes = 9 }]", "end of a queue"},
        {"cE", "mcE",
         "queue_limits = [{ from = 1, to = 'E', minutes = 9, on_violation = 'count' }]",
         "start of a queue"},
        {"CMSE", "CMcSE", "step_rules = [{ step = 'M', rework = { to = 'C', route_steps = 1 } }]",
         "now makes all lots run step 4 (op S, s)"},
        {"CMSEc", "CMEc", "step_rules = [{ step = 'M', rework = { to = 'C', route_steps = 1 } }]",
         "now makes only reworked lots run step 3 (op E, e)"}};
    for (const auto& [before, after, rules, what] : cases) {
      PlantBook plant = book_at(kNewestLevel, line_with(before, rules));
      verify_needs_option(plant, line_with(after, rules), what.c_str());
    }
  }

  void ruleThatStaysWithItsStep_isNotReported() {
    const std::string by_label = "step_rules = [{ step = 'M', sampling_percent = 20 }]";
    const std::array<std::string, 4> cases[] = {
        {"cem", sampled({3}), "ccem", sampled({4})},
        {"cem", sampled({3}), "cemc", sampled({3})},
        {"cem", sampled({3}), "cen", sampled({3})},  // The recipe is replaced.
        {"cem", sampled({3}), "cec", sampled({3})},  // So is the family.
        {"cem", sampled({3}), "CEM", by_label},
        {"ceM", by_label, "Mcce", by_label},
        {"cmn", sampled({2, 3}), "ecmn", sampled({3, 4})},
        {"cmn", sampled({2, 3}), "cn", sampled({2})},
        {"cm", sampled({2}), "cnm", sampled({2, 3})}};
    for (const auto& [before, old_rules, after, new_rules] : cases) {
      PlantBook plant = book_at(kNewestLevel, line_with(before, old_rules));
      QVERIFY2(!plant.apply(ChangeModel{line_with(after, new_rules)}, 0).refused, after.c_str());
    }
  }

  void belowLevel5_aMovedRuleIsOnlyPreviewed() {
    PlantBook plant = book_at(4, line_with("cem", sampled({3})));
    const ChangeModel edit{line_with("ccem", sampled({3}))};
    QVERIFY(consequence_of(plant, edit, 0).value().contains("sampling rule at step 3"));
    QVERIFY(!plant.apply(edit, 0).refused);
  }

  void manyMovedRules_giveAShortRefusal() {
    PlantModel model = line_with("cm");
    stations::Route& route = model.routes[0];
    for (std::uint16_t step = 4; step <= 900; step += 2) {
      route.steps.insert(route.steps.end(), {0, 3});
      route.step_rules[step].sampling_ppm = 1;
    }
    PlantBook plant = book_at(kNewestLevel, model);
    route.steps.insert(route.steps.begin(), 1);
    const std::string text = plant.apply(ChangeModel{model}, 0).refused.value().text;
    QVERIFY2(text.size() < 1'500 && text.contains("more of this kind"), text.c_str());
  }

  void removedRuleOfALot_needsTheOption() {
    for (const char* rules : {"queue_limits = [{ from = 1, to = 3, minutes = 90 }]",
                              "step_rules = [{ step = 1, wait_after_minutes = 90 }]",
                              "step_rules = [{ step = 3, same_tool_as = 1 }]"}) {
      PlantBook plant = lot_after_first_step(line_with("cec", rules));
      QCOMPARE(plant.book().lot("L")->step, 2);
      const std::string longer = QString(rules).replace("90", "99").toStdString();
      QVERIFY2(!plant.apply(ChangeModel{line_with("Cec", longer)}, 0).refused, rules);
      // On a route with other steps, the lot keeps its version and therefore its rules.
      QVERIFY2(consequence_of(plant, ChangeModel{line_with("Cecm")}, 0).has_value(), rules);
      verify_needs_option(plant, line_with("Cec"), "lot L: ");
    }
  }

  void removedPlanOfADuePm_needsTheOption() {
    PlantModel model = line_with("cec");
    model.families[0].pm_plans = {{"bowl", true, 25, 1, stations::kPlantHour}};
    PlantBook plant = lot_after_first_step(model);
    verify_needs_option(plant, line_with("cec"), "bowl");
  }

  void addedLimitThatHasExpired_holdsTheLotAtOnce() {
    PlantBook plant = lot_after_first_step(line_with("cec"));
    const PlantModel model = line_with("cec", "queue_limits = [{ from = 1, to = 2, minutes = 5 }]");
    QVERIFY(!plant.apply(ChangeModel{model}, stations::kPlantHour).refused);
    QCOMPARE(plant.book().lot("L")->state, LotState::kHeld);
  }

  void differences_followLabels() {
    const std::string rule = "step_rules = [{ step = 'M', sampling_percent = 20 }]";
    using Lines = std::vector<std::string>;
    QCOMPARE(describe_differences(line_with("cm", sampled({2})), line_with("cM", rule)),
             Lines{"route r: step 2 changed from (m) to (op M, m)"});
    QCOMPARE(describe_differences(line_with("EM", rule), line_with("ME", rule)),
             Lines{"route r: step 1 (op M, m) now runs before step 2 (op E, e)"});
    PlantModel reviewed = line_with("c");
    reviewed.reviews_quality_holds = true;
    QCOMPARE(describe_differences(line_with("c"), reviewed),
             Lines{"plant: review of quality holds changed from no to yes"});
  }

  void level5Fields_surviveEveryEncoding_andNeedLevel5() {
    std::vector models(3, line_with("cem"));
    models[0] = line_with("cEm");
    models[1].reviews_quality_holds = true;
    models[2].recipes[3].measures = {"cd", "nm", 1, 2};
    models[2].recipes[3].more_measures = {{"overlay", "nm", -1, 1}};
    for (const PlantModel& model : models) {
      QVERIFY(decode_model(encode_model(model)).value() == model);
      const Command command = decode_command(encode_command(ChangeModel{model})).value();
      QVERIFY(std::get<ChangeModel>(command).model == model);
      QCOMPARE(level_of(command), 5U);
      for (std::uint32_t level = 1; level <= kNewestLevel; ++level) {
        const PlantBook plant = book_at(level, model);
        QVERIFY(PlantBook::decode(plant.encode()).value().book() == plant.book());
        QCOMPARE(check_model_supported(book_at(level, line_with("c")).book(), model).has_value(),
                 level >= 5);
      }
    }
  }

  void edition_survivesEveryEncoding_andNeedsLevel6() {
    PlantModel model = line_with("cem");
    model.edition = kLatestEdition;
    QVERIFY(decode_model(encode_model(model)).value() == model);
    const Command command = decode_command(encode_command(ChangeModel{model})).value();
    QVERIFY(std::get<ChangeModel>(command).model == model);
    QCOMPARE(level_of(command), 6U);
    for (std::uint32_t level = 1; level <= kNewestLevel; ++level) {
      const PlantBook plant = book_at(level, model);
      QVERIFY(PlantBook::decode(plant.encode()).value().book() == plant.book());
      QCOMPARE(check_model_supported(book_at(level, line_with("c")).book(), model).has_value(),
               level >= 6);
    }
  }

  void release3File_getsAWarning_untilItHasLaterKeys() {
    const std::string limit = "queue_limits = [{ from = 1, to = 2, minutes = 30 }]";
    const Command use = decode_command(encode_command(UseLevel{kNewestLevel, true})).value();
    std::vector models(3, line_with("ce", limit));
    models[1].edition = kLatestEdition;
    models[2].reviews_quality_holds = true;
    for (const PlantModel& model : models) {
      PlantBook first = lot_after_first_step(model);
      first.apply(use, 1000);
      PlantBook plant = PlantBook::decode(first.encode()).value();
      const Applied applied = plant.apply(ChangeModel{line_with("ce")}, 1000);
      const bool is_strict = model != models[0];
      QCOMPARE(applied.refused.has_value(), is_strict);
      QCOMPARE(applied.warning.contains("queue-time limit"), !is_strict);
      QCOMPARE(plant.book().model == model, is_strict);
    }
  }

  void earlierRouteVersion_keepsItsLabels() {
    PlantBook plant = lot_after_first_step(line_with("cEm"));
    QVERIFY(!plant.apply(ChangeModel{line_with("cmem")}, 0).refused);
    const PlantBook copy = PlantBook::decode(plant.encode()).value();
    QCOMPARE(step_text(copy.book(), *copy.book().lot("L")), "S2 (op E, e)");
  }

  void measurementAtAProcessTool_needsLevel5() {
    PlantModel model = line_with("cem");
    model.recipes[1].measures = {"depth", "nm", 1, 2};
    PlantBook old_plant = book_at(4, line_with("cem"));
    QCOMPARE(consequence_of(old_plant, ChangeModel{model}, 0).error().cause,
             services::catalog::cause::kUpgradeRequired);
    QVERIFY(old_plant.apply(ChangeModel{model}, 0).refused.value().text.contains("metrology"));
    QVERIFY(!book_at(5, line_with("cem")).apply(ChangeModel{model}, 0).refused);
  }
};

QTEST_GUILESS_MAIN(TstChangeControl)
#include "tst_change_control.moc"
