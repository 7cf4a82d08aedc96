#include "services/programs/cli/derived/derived_commands.h"

#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <memory>

#include "services/catalog/causes.h"
#include "services/clients/commands/book_command.h"
#include "services/clients/commands/client.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/simulate/due_dates.h"
#include "services/programs/cli/spellings.h"
#include "services/programs/cli/words.h"
#include "stations/model/limits.h"

namespace cohort::cli {
namespace {

namespace catalog = services::catalog;
using catalog::Field;
using catalog::FieldType;
using catalog::Presence;

/// Returns the standard spelling of a field's option.
std::string option_name(const Field& field) {
  return std::string(field.option.substr(0, field.option.find(',')));
}

/// Stores an option's value. Throws CLI::ValidationError if the value is invalid.
void store_argument(Arguments& arguments, const Field& field, std::string value) {
  const auto number = field.type == FieldType::kInteger || field.type == FieldType::kStep;
  // The service cannot check a negative number, and would take a zero count for an omitted one.
  const bool is_optional_count =
      field.type == FieldType::kInteger && field.presence == Presence::kOptional;
  const bool is_unsendable =
      (number && value.starts_with('-')) || (is_optional_count && value == "0");
  if (!field.is_checked_by_service || is_unsendable) {
    const Result<void> valid = catalog::check_value(field, value);
    if (!valid) throw CLI::ValidationError(option_name(field), valid.error().text);
  }
  arguments[std::string(field.name)] = std::move(value);
}

/// Converts hours or a duration to milliseconds. Throws CLI::ValidationError if that fails.
std::string to_duration_argument(const std::string& option, const std::string& text) {
  if (const auto ms = catalog::parse_duration_ms(text)) return std::to_string(*ms);
  throw CLI::ValidationError(
      option, fmt::format("'{}' is not a valid duration, or is out of range; use a number of "
                          "hours, or units as in 90m, 2d or '2 d 4 h'",
                          harmless(text)));
}

/// Joins the values of a repeated option. Throws CLI::ValidationError if one would be lost or
/// split.
std::string to_list_argument(const std::string& option, const std::vector<std::string>& items) {
  for (const std::string& item : items) {
    if (item.empty()) throw CLI::ValidationError(option, "the value is empty");
    if (item.contains('\n')) throw CLI::ValidationError(option, "the value contains a line break");
  }
  return catalog::join_list(items);
}

CLI::Option* add_typed_option(CLI::App& app, const Field& field,
                              const std::shared_ptr<Arguments>& arguments) {
  const std::string name(field.option);
  std::string help(field.help);
  const auto store = [arguments, &field](std::string value) {
    store_argument(*arguments, field, std::move(value));
  };
  switch (field.type) {
    case FieldType::kFlag:
      return app.add_flag_callback(name, [store] { store(std::string(catalog::kTrue)); }, help);
    case FieldType::kInteger:
    case FieldType::kStep:
    case FieldType::kTime:
      if (!field.is_checked_by_service && field.max > 0 && field.max < UINT32_MAX) {
        help += fmt::format("; {} to {}", field.min, field.max);
      }
      return app.add_option_function<std::int64_t>(
          name, [store](std::int64_t value) { store(std::to_string(value)); }, help);
    case FieldType::kNumber:
      return app.add_option_function<double>(
          name, [store](double value) { store(fmt::format("{}", value)); }, help);
    case FieldType::kDuration:
      return app.add_option_function<std::string>(
          name, [store, name](const std::string& text) { store(to_duration_argument(name, text)); },
          help + "; in hours, or with units such as 2d");
    case FieldType::kList:
      // An option takes one item at a time, so that it cannot swallow the lot names after it.
      return app
          .add_option_function<std::vector<std::string>>(
              name,
              [store, name](const std::vector<std::string>& items) {
                store(to_list_argument(name, items));
              },
              help)
          ->allow_extra_args(!name.starts_with('-'));
    case FieldType::kSlots:
      return app
          .add_option_function<std::vector<int>>(
              name,
              [store](const std::vector<int>& slots) { store(CLI::detail::join(slots, ",")); },
              help)
          ->delimiter(',');
    case FieldType::kName:
    case FieldType::kNewName:
    case FieldType::kText:
    case FieldType::kChoice:
    case FieldType::kDate:
    case FieldType::kEventTime:
      break;
  }
  return app.add_option_function<std::string>(name, store, help);
}

void add_options(CLI::App& app, const catalog::Command& command,
                 const std::shared_ptr<Arguments>& arguments) {
  CLI::App* group = nullptr;
  for (const Field& field : command.fields) {
    const bool is_grouped =
        field.presence == Presence::kOneOf || field.presence == Presence::kAnyOf;
    if (is_grouped && group == nullptr) {
      group = app.add_option_group("choice");
      field.presence == Presence::kOneOf ? group->require_option(1) : group->require_option();
    }
    CLI::Option* const option = add_typed_option(is_grouped ? *group : app, field, arguments);
    const bool has_substitute = command.substitute_for(field.name) != nullptr;
    option->required(field.presence == Presence::kRequired && !has_substitute);
    if (!field.replaces.empty()) option->excludes(option_name(*command.field(field.replaces)));
    if (field.type == FieldType::kFlag) continue;
    if (field.option.starts_with('-'))
      option->type_name(std::string(catalog::placeholder_of(field)));
  }
}

/// Throws CLI::RequiredError if neither a required option nor its substitute was given.
void require_substituted_options(const catalog::Command& command, const Arguments& arguments) {
  for (const Field& field : command.fields) {
    if (field.replaces.empty() || arguments.contains(field.name)) continue;
    const Field& replaced = *command.field(field.replaces);
    if (replaced.presence != Presence::kRequired || arguments.contains(replaced.name)) continue;
    throw CLI::RequiredError(fmt::format("{} or {}", option_name(replaced), field.option));
  }
}

/// Reports a malformed date as a usage error. The plant's time zone is unknown during parsing.
Result<void> check_dates(const catalog::Command& command, const Arguments& arguments) {
  for (const Field& field : command.fields) {
    const bool is_time = field.type == FieldType::kEventTime;
    if ((!is_time && field.type != FieldType::kDate) || !arguments.contains(field.name)) continue;
    const std::string text = catalog::text_of(arguments, field.name);
    const auto check = [&field](const auto& parsed) -> Result<void> {
      if (parsed) return {};
      return make_error(Errc::kInvalidArgument,
                        fmt::format("{}: {}", field.option, parsed.error().text));
    };
    const Result<void> valid =
        is_time ? check(services::commands::parse_event_time(text, calendar(), wall_now()))
                : check(calendar().parse(text));
    if (!valid) return valid;
  }
  return {};
}

task::Task<Exit> run_derived_command(Context context, const catalog::Command* command,
                                     Arguments arguments) {
  co_await resolve_names(context, command, &arguments);
  const Refinement* const refinement = find_refinement(command->name);
  auto running = refinement != nullptr && refinement->run != nullptr
                     ? refinement->run(context, command, std::move(arguments))
                     : run_command(context, command, std::move(arguments));
  co_return co_await running;
}

void add_derived_command(CLI::App& app, Invocation& invocation, const catalog::Command& command) {
  const std::size_t space = command.name.find(' ');
  CLI::App* const subcommand = app.get_subcommand(std::string(command.name.substr(0, space)))
                                   ->add_subcommand(std::string(command.name.substr(space + 1)),
                                                    std::string(command.summary));
  if (!command.alias.empty()) subcommand->alias(std::string(command.alias));
  const auto arguments = std::make_shared<Arguments>();
  add_options(*subcommand, command, arguments);
  const Refinement* const refinement = find_refinement(command.name);
  if (refinement != nullptr && refinement->add_options != nullptr)
    refinement->add_options(*subcommand, arguments);
  subcommand->callback([&invocation, &command, arguments, refinement] {
    if (refinement != nullptr && refinement->check != nullptr) refinement->check(*arguments);
    require_substituted_options(command, *arguments);
    // A flag can be given as --flag=false, which satisfies the parser but sets nothing.
    const Result<void> complete = catalog::check_presence(command, *arguments);
    if (!complete) throw CLI::ValidationError(complete.error().text);
    invocation.changes = invocation.foresees = true;
    invocation.prepare = [&command, arguments](Invocation&, const config::PlantFile&) {
      return check_dates(command, *arguments);
    };
    invocation.run = [&command, arguments](Context context) {
      return run_derived_command(std::move(context), &command, *arguments);
    };
  });
}

/// Reports a refusal. If its step number may have been meant as an operation label, says so.
task::Task<Exit> report_refusal(Context context, services::commands::Request request, Error error,
                                bool changes) {
  Arguments& arguments = request.arguments;
  const bool has_list = arguments.contains("steps");
  const char* const step_name = has_list ? "steps" : "step";
  const char* const label_name = has_list ? "operations" : "op";
  const bool may_be_about_step = error.cause == catalog::cause::kStepInvalid ||
                                 error.cause == catalog::cause::kInvalidArgument;
  if (may_be_about_step && arguments.contains(step_name) &&
      request.command->field(label_name) != nullptr) {
    const std::string label = catalog::text_of(arguments, step_name);
    arguments.erase(step_name);
    arguments[label_name] = label;
    const bool is_too_high = catalog::integer_of(arguments, label_name).value_or(0) >
                             std::int64_t{stations::limits::kStepsPerRoute};
    const auto preview = co_await services::commands::preview(context.process(), request);
    if (preview || is_too_high) {
      error.text += fmt::format("; for an operation label, use --op {}",
                                fmt::join(catalog::split_list(label), " --op "));
    }
  }
  co_return failed(context, error, changes);
}

task::Task<Exit> print_preview(Context context, services::commands::Request request) {
  const catalog::Command& command = *request.command;
  const auto preview = co_await services::commands::preview(context.process(), request);
  if (!preview) co_return co_await report_refusal(context, request, preview.error(), false);
  std::string text = preview->consequence.empty()
                         ? catalog::fill_in(command.effect, request.arguments)
                         : preview->consequence;
  if (command.service == "scheduling" && context.previewed_state == nullptr) {
    if (preview->step != 0) request.arguments["step"] = std::to_string(preview->step);
    auto book_command = services::commands::to_book_command(command, request.arguments,
                                                            request.calendar, request.now);
    if (book_command) text += co_await effect_on_due_dates(context, std::move(*book_command));
  }
  co_return foreseen(context, text, preview->seen);
}

}  // namespace

task::Task<std::variant<Exit, client::Message>> send_command(Context context,
                                                             const catalog::Command* command,
                                                             Arguments arguments) {
  services::commands::Request request{command, std::move(arguments), context.person(), user_name(),
                                      wall_now()};
  request.calendar = calendar();
  if (context.dry_run) co_return co_await print_preview(context, std::move(request));
  auto reply = co_await services::commands::send(context.process(), request);
  if (!reply) co_return co_await report_refusal(context, std::move(request), reply.error(), true);
  if (reply->has("warning")) context.printer->problem("warning: " + reply->text("warning"));
  if (!context.json) co_return std::move(*reply);
  context.line(reply->to_json());
  co_return Exit::kOk;
}

void print_confirmation(const Context& context, const client::Message& reply, std::string done) {
  if (reply.has("lots")) done += " " + field_text(reply, "lots");
  if (reply.has("notice")) done = "accepted, but " + calendar().with_dates(reply.text("notice"));
  context.line(harmless(done));
  for (const client::Message& order : reply.list("may_start")) {
    context.line(harmless(
        fmt::format("warning: job {} ({}) was already sent to {} and may still start",
                    field_text(order, "order"), field_text(order, "lots"), order.text("station"))));
  }
}

task::Task<Exit> run_command(Context context, const catalog::Command* command, Arguments arguments,
                             std::string done) {
  if (done.empty()) done = catalog::fill_in(command->done, arguments);
  const auto outcome = co_await send_command(context, command, std::move(arguments));
  const auto* const reply = std::get_if<client::Message>(&outcome);
  if (reply == nullptr) co_return std::get<Exit>(outcome);
  print_confirmation(context, *reply, std::move(done));
  co_return Exit::kOk;
}

void add_derived_commands(CLI::App& app, Invocation& invocation) {
  for (const catalog::Command& command : catalog::all_commands()) {
    if (command.command_line == catalog::Form::kDerived)
      add_derived_command(app, invocation, command);
  }
  CLI::App* const change_route = app.get_subcommand("lots")->get_subcommand("change-route");
  change_route->description(change_route->get_description() + "; requires --expect");
  app.get_subcommand("lots")
      ->get_subcommand("start-week")
      ->add_flag("--yes", invocation.yes, "plan another week even if starts are already planned");
}

}  // namespace cohort::cli
