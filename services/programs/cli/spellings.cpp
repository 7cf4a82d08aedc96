#include "services/programs/cli/spellings.h"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "platform/base/similar_names.h"
#include "services/catalog/causes.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/planning/plant_sheets/names.h"
#include "services/planning/plant_sheets/romanize.h"
#include "services/programs/cli/wip/wip_sheet.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {
namespace {

struct ResolvedName {
  std::string name;       ///< The plant's spelling, or the typed name if there is no unique match.
  std::string hint = {};  ///< A suggestion, if there is no unique match.
};

std::vector<std::string> list_known_names(const stations::PlantModel& model,
                                          services::catalog::Target target) {
  using services::catalog::Target;
  std::vector<std::string> names;
  const auto add = [&names](const auto& objects) {
    names.reserve(objects.size());
    for (const auto& object : objects) names.push_back(object.name);
  };
  if (target == Target::kStation) add(model.stations);
  if (target == Target::kProduct) add(model.products);
  if (target == Target::kRecipe) add(model.recipes);
  return names;
}

ResolvedName match_spelling(const std::vector<std::string>& known, const std::string& typed,
                            bool is_release4_plant) {
  namespace sheets = services::sheets;
  if (std::ranges::count(known, typed) > 0) return {typed};
  std::string key = sheets::spelling_key(sheets::romanize(typed));
  // Release 0.4 dropped the letters that are now romanized.
  const auto has_key = [&key](const std::string& each) {
    return sheets::spelling_key(each) == key;
  };
  if (std::ranges::none_of(known, has_key) && is_release4_plant) key = sheets::spelling_key(typed);
  std::vector<std::string> equal;
  std::vector<std::string> similar;
  for (const std::string& each : known) {
    const std::string other = sheets::spelling_key(each);
    if (other == key) equal.push_back(each);
    if (key.size() > 2 && (other.contains(key) || key.contains(other))) similar.push_back(each);
  }
  if (equal.size() == 1) return {equal.front()};
  if (!equal.empty()) similar = equal;
  const std::string closest =
      find_similar_name(known, sheets::to_valid_name(typed, sheets::NameStyle::kLabel));
  if (similar.empty() && !closest.empty()) similar = {closest};
  if (!similar.empty()) return {typed, "did you mean " + sheets::format_some(similar, 5) + "?"};
  if (known.empty()) return {typed};
  return {typed, "the plant has " + sheets::format_some(known)};
}

ResolvedName match_in_model(const stations::PlantModel& model, services::catalog::Target target,
                            const std::string& typed) {
  return match_spelling(list_known_names(model, target), typed, model.edition == kNoEdition);
}

bool is_in_plant_file(const Context& context, services::catalog::Target target,
                      const std::string& name) {
  return target == services::catalog::Target::kStation && context.plant().station(name) != nullptr;
}

std::string format_suggestion(const std::string& name) {
  return name.empty() ? name : "did you mean " + name + "?";
}

task::Task<std::string> suggest_from_model(Context context, services::catalog::Target target,
                                           std::string typed) {
  if (is_in_plant_file(context, target, typed)) co_return "";
  const auto plant = co_await services::scheduling::ask_model(context.process());
  co_return plant ? match_in_model(plant->model, target, typed).hint : "";
}

task::Task<Result<services::scheduling::LotLocation>> locate_typed_lot(Context context,
                                                                       const std::string& typed) {
  using services::scheduling::LotLocation;
  return services::scheduling::ask<LotLocation>(context.process(), {hyphenate_id(typed)});
}

task::Task<std::string> suggest_lot(Context context, std::string typed) {
  const auto found = co_await locate_typed_lot(context, typed);
  if (found || found.error().cause != services::catalog::cause::kLotUnknown) co_return "";
  services::scheduling::Lots::Question question;
  question.recent = true;
  const auto answer = co_await services::scheduling::ask_all_lots(context.process(), question);
  if (!answer) co_return "";
  std::vector<std::string> names;
  names.reserve(answer->lots.size());
  // If several names are equally close, prefer the newest lot.
  for (const auto& row : answer->lots | std::views::reverse) names.push_back(row.lot);
  co_return format_suggestion(find_similar_name(names, hyphenate_id(typed)));
}

/// `lots release` is the released name of `lots start`, and easily mistaken for `release-hold`.
task::Task<std::string> suggest_release_hold(Context context, std::string typed) {
  const auto found = co_await locate_typed_lot(context, typed);
  if (!found) co_return "";
  co_return fmt::format("{0} is a lot; to release its hold, use: cohort lots release-hold {0}",
                        found->lot);
}

task::Task<std::string> suggest_value(Context context, std::string command, std::string option,
                                      std::string typed) {
  using services::catalog::Target;
  namespace dispatch = services::dispatch;
  if (typed.empty()) co_return "";
  if (command == "cohort lots start") {
    if (option == "PRODUCT") co_return co_await suggest_release_hold(context, typed);
    co_return "";
  }
  if (option == "LOT" || option == "MORE_LOTS" || option == "--lot" || option == "--into")
    co_return co_await suggest_lot(context, typed);
  if (command == "cohort lots trace") co_return "";  // Its refusal has the plant's own suggestion.
  if (option == "--state" && command == "cohort lots list") {
    const std::string state = find_similar_name(words(dispatch::LotState()), typed);
    co_return state == typed ? "" : format_suggestion(state);
  }
  // The history also has the stations and recipes of imported logs, which the model lacks.
  const bool is_station = option == "STATION" || option == "--station";
  if (command.starts_with("cohort history") || command.starts_with("cohort charts")) {
    const std::string station = find_similar_name(context.plant().stations, typed);
    const bool may_be_new = command.ends_with(" import") || command.ends_with(" add");
    co_return is_station && !may_be_new && station != typed ? format_suggestion(station) : "";
  }
  if (is_station) co_return co_await suggest_from_model(context, Target::kStation, typed);
  if (option == "RECIPE" || option == "--recipe")
    co_return co_await suggest_from_model(context, Target::kRecipe, typed);
  co_return "";
}

}  // namespace

std::string resolve_name_in(const stations::PlantModel& model, const Context& context,
                            services::catalog::Target target, const std::string& typed) {
  std::string name = typed.empty() ? typed : match_in_model(model, target, typed).name;
  if (name != typed && !context.json)
    context.printer->problem(harmless(fmt::format("'{}' is read as {}", typed, name)));
  return name;
}

task::Task<void> respell(Context context, services::catalog::Target target, std::string* name) {
  if (name->empty() || is_in_plant_file(context, target, *name)) co_return;
  // If the query fails, the command itself reports why.
  const auto plant = co_await services::scheduling::ask_model(context.process());
  if (plant) *name = resolve_name_in(plant->model, context, target, *name);
}

task::Task<void> resolve_names(Context context, const services::catalog::Command* command,
                               services::catalog::Arguments* arguments) {
  namespace catalog = services::catalog;
  using enum catalog::Target;
  for (const catalog::Field& field : command->fields) {
    const auto argument = arguments->find(field.name);
    const bool is_tool = command->service == "processing" && field.target == kStation;
    if (argument == arguments->end() || (command->service != "scheduling" && !is_tool)) continue;
    std::string& value = argument->second;
    const bool is_name = field.type == catalog::FieldType::kName;
    if (is_name &&
        (field.target == kStation || field.target == kProduct || field.target == kRecipe)) {
      co_await respell(context, field.target, &value);
    } else if (field.option == "--op") {
      std::vector<std::string> labels = catalog::split_list(value);
      for (std::string& label : labels) label = respell_label(label);
      value = catalog::join_list(labels);
    } else if ((is_name && field.target == kLot) || field.name == "box" ||
               field.name == "more_lots") {
      value = hyphenate_id(value);
    }
  }
}

task::Task<std::vector<std::string>> find_spelling_hints(Context context,
                                                         const Invocation* invocation) {
  std::vector<std::string> hints;
  for (const auto& [option, typed] : invocation->typed_values) {
    std::string hint = co_await suggest_value(context, invocation->command, option, typed);
    if (!hint.empty()) hints.push_back(std::move(hint));
  }
  co_return hints;
}

std::string respell_label(const std::string& text) {
  const std::string label =
      services::sheets::to_valid_name(text, services::sheets::NameStyle::kLabel);
  return text.contains(' ') && !label.empty() ? label : text;
}

}  // namespace cohort::cli
