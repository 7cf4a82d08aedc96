/// `cohort shift` and `cohort shift sign`.
#include <fmt/format.h>

#include <algorithm>

#include "services/clients/recorder/api.h"
#include "services/clients/shift/reader.h"
#include "services/clients/shift/sheet.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/output_path.h"
#include "services/programs/cli/sheet_output.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

namespace shift = services::shift;
using services::recorder::ShiftNote;

struct ShiftOptions {
  std::string from = {};
  std::string to = {};
  std::string html = {};
  shift::Request request = {};

  Result<void> complete(Invocation& invocation, const config::PlantFile& plant) {
    const WallTime now = wall_now();
    const auto start = parse_past(from, now);
    if (!start) return std::unexpected(start.error());
    const auto end = parse_past(to, now, BareDate::kEndOfDay);
    if (!end) return std::unexpected(end.error());
    request.to = end->value_or(now);
    request.from = start->value_or(WallTime{request.to.ns - shift::kDefaultLength.count()});
    if (request.to > now) {
      invocation.warnings.emplace_back("--to is in the future; the report ends now");
      request.to = now;
      if (!*start && request.from >= now) request.from.ns = now.ns - shift::kDefaultLength.count();
    }
    if (request.from >= request.to) {
      return make_error(Errc::kInvalidArgument, "--from must be in the past and earlier than --to");
    }
    request.starts_with_shift = !*start;
    request.set_plant(plant);
    return check_output_path(html, plant);
  }
};

std::string format_shift_time(WallTime time) {
  return calendar().format(time, /*with_seconds=*/true);
}

task::Task<Exit> show_shift(Context context, ShiftOptions options) {
  const auto report = co_await shift::read_report(context.process(), options.request);
  if (!report) co_return failed(context, report.error(), false);
  if (auto allowed = warn_about(context, report->lost_periods); !allowed)
    co_return failed(context, allowed.error(), false);
  const shift::Sheet sheet = shift::make_sheet(*report, format_shift_time);
  if (options.html.empty()) {
    co_return show(context, report, [&](const auto&) { print_sheet(context, sheet); });
  }
  if (const Result<void> saved = save_sheet(sheet, options.html); !saved) {
    context.printer->problem(saved.error().text);
    co_return Exit::kRefused;
  }
  co_return show(context, report, [&](const auto&) { context.line("saved to " + options.html); });
}

task::Task<Exit> sign_shift_note(Context context, ShiftNote note) {
  if (note.who.empty()) note.who = user_name();
  const auto reply =
      co_await services::recorder::sign_note(context.process(), note, context.person());
  co_return changed(context, reply, "note signed and stored");
}

}  // namespace

void add_shift_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const parent =
      app.add_subcommand("shift", "Show or export a shift report, or sign a handover note");
  parent->require_subcommand(0, 1);
  const auto options = std::make_shared<ShiftOptions>();
  parent
      ->add_option("--from", options->from,
                   "a date, a time such as 2026-11-23T06:00:00+08:00, or 12h for twelve hours ago "
                   "(default: the start of the latest shift, or without working hours 8 hours "
                   "before the end)")
      ->type_name("TIME");
  parent
      ->add_option("--to", options->to,
                   "end time, in the same format; a date includes that day (default: now)")
      ->type_name("TIME");
  parent
      ->add_option("--area", options->request.area, "list only the stations and lots of this area")
      ->type_name("NAME");
  parent->add_option("--html", options->html, "save the report as a printable page")
      ->type_name("FILE");
  parent->callback([&invocation, options] {
    if (invocation.run) return;
    invocation.prepare = [options](Invocation& prepared, const config::PlantFile& plant) {
      return options->complete(prepared, plant);
    };
    invocation.run = [options](Context context) {
      return show_shift(std::move(context), *options);
    };
  });

  const auto sign = add_command(*parent, invocation, "sign", "Sign a note for the next shift",
                                sign_shift_note, {.changes = true});
  sign->add_option(
          "NOTE", sign.options.text,
          fmt::format("the text, up to {} characters", services::recorder::kMaxNoteCharacters))
      ->required();
  sign->add_option("--by", sign.options.who,
                   "name to record if you are not logged in (default: the current OS user)")
      ->type_name("NAME");
  OptionRules(*sign.app, invocation)
      .ignored("--from")
      .ignored("--to")
      .ignored("--area")
      .ignored("--html");
}

}  // namespace cohort::cli
