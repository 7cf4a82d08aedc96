#include "services/running/gateways/terminal/command_form.h"

#include <algorithm>

#include "services/clients/operate/text.h"
#include "services/clients/traveler/traveler_page.h"

namespace cohort::services::terminal {

namespace {

using catalog::Field;
using catalog::FieldType;

/// The options of a list, as pairs of a value and its label.
using Options = std::vector<std::pair<std::string, std::string>>;

std::string text_in(const FormTexts& texts, std::string_view name) {
  const auto found = texts.find(std::string(name));
  return found == texts.end() ? std::string() : found->second;
}

bool is_offered(const catalog::Command& command, const Field& field, const FormSubject& subject) {
  const bool names_target = subject.lot != nullptr && &field == &command.fields.front();
  // A new lot has no route yet, so its first step is given by its label.
  if (subject.lot == nullptr && command.substitute_for(field.name) != nullptr) return false;
  return !names_target && (field.replaces.empty() || subject.lot == nullptr);
}

Options step_options(const catalog::Command& command, const scheduling::LotDetail& lot,
                     const scheduling::ModelVersions& models) {
  std::map<std::int64_t, std::string> steps;
  const stations::Route* const route =
      lot.finished_ms ? nullptr : traveler::find_lot_route(lot, models);
  // A correction names a step by its number in the history, which the route may no longer have.
  if (route == nullptr || command.name == "lots correct") {
    for (const scheduling::StepRow& row : lot.history) {
      steps[row.step] =
          operate::position_text({row.step, 0, row.details.operation, row.details.recipe});
    }
  } else {
    for (std::uint16_t step = 1; step < stations::step_out(*route); ++step) {
      steps[step] =
          operate::position_text({step, 0, std::string(route->operation_at(step)),
                                  stations::recorded_recipe(models.model, *route, step)}) +
          (step == lot.step ? " (current)" : "");
    }
  }
  Options options;
  for (const auto& [step, label] : steps) options.emplace_back(std::to_string(step), label);
  return options;
}

/// Returns the values that a field may have, or none if the user types the value.
Options options_for(const catalog::Command& command, const Field& field,
                    const FormSubject& subject) {
  Options options;
  const auto add = [&options](std::string_view value) { options.emplace_back(value, value); };
  const stations::PlantModel& model = subject.models.model;
  std::ranges::for_each(field.choices, add);
  if (field.type == FieldType::kName && field.target == catalog::Target::kProduct) {
    std::ranges::for_each(model.products, add, &stations::Product::name);
  }
  if (field.type == FieldType::kName && field.target == catalog::Target::kStation) {
    std::ranges::for_each(model.stations, add, &stations::Station::name);
  }
  if (subject.lot == nullptr) return options;
  if (field.type == FieldType::kStep) return step_options(command, *subject.lot, subject.models);
  if (field.name == "hold") {
    for (const auto& hold : subject.lot->holds)
      options.emplace_back(std::to_string(hold.hold), hold.reason);
  }
  return options;
}

Html draw_slots(const Field& field, const scheduling::LotDetail& lot, const FormTexts& texts) {
  Html boxes;
  for (const auto& [slot, wafer] : lot.wafer_slots) {
    const std::string name = fmt::format("{}:{}", field.name, slot);
    boxes += markup(
        R"(<label class="check"><input type="checkbox" name="f:{}" aria-label="Slot {}"{}>{} <small>{}</small></label>)",
        name, slot, markup_if(!text_in(texts, name).empty(), " checked"), slot, wafer);
  }
  return markup(
      R"(<fieldset><legend>{} <small>{}</small></legend><div class="buttons">{}</div></fieldset>)",
      field.label, field.hint, boxes);
}

Html draw_field(const catalog::Command& command, const Field& field, const FormSubject& subject,
                const FormTexts& texts) {
  const std::string text = text_in(texts, field.name);
  if (field.type == FieldType::kSlots && subject.lot != nullptr)
    return draw_slots(field, *subject.lot, texts);
  if (field.type == FieldType::kFlag) {
    return markup(
        R"(<label class="check"><input type="checkbox" name="f:{}" aria-label="{}"{}>{}</label>)",
        field.name, field.label, markup_if(!text.empty(), " checked"), field.label);
  }
  const bool is_required = field.presence == catalog::Presence::kRequired;
  const Html identity = markup(R"(id="field-{}" name="f:{}" aria-label="{}"{})", field.name,
                               field.name, field.label, markup_if(is_required, " required"));
  Html input;
  if (const Options options = options_for(command, field, subject); !options.empty()) {
    const bool has_no_choice = options.size() == 1 && (is_required || field.name == "hold");
    Html items = markup_if(!has_no_choice, R"(<option value=""></option>)");
    for (const auto& [value, label] : options) {
      items += markup(R"(<option value="{}"{}>{}</option>)", value,
                      markup_if(value == text, " selected"), label);
    }
    input = markup("<select {}>{}</select>", identity, items);
  } else if (field.type == FieldType::kList || (field.type == FieldType::kText && field.max > 0)) {
    input = markup(R"(<textarea {} rows="3">&#10;{}</textarea>)", identity, text);
  } else {
    input = markup(R"(<input {} value="{}" autocomplete="off"{}>)", identity, text,
                   markup_if(field.type == FieldType::kInteger, R"( inputmode="numeric")"));
  }
  return markup(R"(<label class="field"><span>{} <small>{}</small></span>{}</label>)", field.label,
                field.hint.empty() && field.presence == catalog::Presence::kOptional ? "optional"
                                                                                     : field.hint,
                input);
}

}  // namespace

Html draw_form(const catalog::Command& command, const FormSubject& subject,
               const FormTexts& texts) {
  Html usual;
  Html advanced;
  bool has_advanced_text = false;
  for (const Field& field : command.fields) {
    if (!is_offered(command, field, subject)) continue;
    const bool is_advanced = field.is_advanced || !field.replaces.empty();
    (is_advanced ? advanced : usual) += draw_field(command, field, subject, texts);
    has_advanced_text = has_advanced_text || (is_advanced && !text_in(texts, field.name).empty());
  }
  return usual +=
         markup_if(!advanced.empty(),
                   R"(<details id="advanced"{}><summary>More options</summary>{}</details>)",
                   markup_if(has_advanced_text, " open"), advanced);
}

std::string describe_argument(const catalog::Command& command, const Field& field,
                              const FormSubject& subject, const catalog::Arguments& arguments) {
  if (field.type == FieldType::kFlag) return "yes";
  if (field.type == FieldType::kDuration) {
    const std::int64_t ms = catalog::integer_of(arguments, field.name).value_or(0);
    return fmt::format("{:.4g} h", static_cast<double>(ms) / catalog::kMsPerHour);
  }
  std::string text = catalog::text_of(arguments, field.name);
  const Options options = options_for(command, field, subject);
  const auto chosen = std::ranges::find(options, text, &Options::value_type::first);
  return chosen == options.end() ? text : chosen->second;
}

Result<catalog::Arguments> read_form(const catalog::Command& command, const FormSubject& subject,
                                     const FormTexts& texts) {
  catalog::Arguments arguments;
  if (subject.lot != nullptr)
    arguments[std::string(command.fields.front().name)] = subject.lot->lot;
  for (const Field& field : command.fields) {
    if (!is_offered(command, field, subject)) continue;
    std::string text = operate::trimmed(text_in(texts, field.name));
    if (field.type == FieldType::kSlots) {
      std::vector<std::string> slots;
      const std::string prefix = std::string(field.name) + ":";
      // A slot that has left the lot must be refused. Without it, a scrap would take all wafers.
      for (const auto& [name, value] : texts) {
        if (name.starts_with(prefix) && !value.empty()) slots.push_back(name.substr(prefix.size()));
      }
      text = operate::joined(slots, ",");
    }
    if (text.empty()) continue;
    if (field.type == FieldType::kFlag) text = catalog::kTrue;
    if (field.type == FieldType::kDuration) {
      const std::optional<std::int64_t> ms = catalog::parse_duration_ms(text);
      if (!ms)
        return make_error(
            Errc::kInvalidArgument,
            fmt::format("{}: '{}' is not a duration such as 36h or 5d", field.label, text));
      text = std::to_string(*ms);
    }
    arguments[std::string(field.name)] = text;
  }
  if (auto valid = catalog::check_arguments(command, arguments); !valid)
    return std::unexpected(valid.error());
  return arguments;
}

}  // namespace cohort::services::terminal
