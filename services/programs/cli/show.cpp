#include "services/programs/cli/show.h"

namespace cohort::cli {

void Context::line(std::string_view text) const {
  if (!adds_utc_fields) return printer->line(text);
  printer->line(calendar().with_utc_fields(text));
}

Exit failed(const Context& context, const Error& error, bool changes) {
  const Exit exit = exit_of(error.code, changes);
  std::string text = error.text.empty() ? std::string(to_string(error.code)) : error.text;
  if (exit == Exit::kUnknown) {
    text += "; the change may or may not have been made: check before retrying";
  }
  context.printer->problem(harmless(calendar().with_dates(text)));
  if (context.json) {
    wire::Message json;
    json.set("ok", false).set("error", text).set("cause", cause_of(error));
    context.printer->problem_json(json.to_json());
  }
  return exit;
}

Exit foreseen(const Context& context, const std::string& consequence, const std::string& seen) {
  if (context.previewed_state != nullptr) {
    context.printer->line(harmless(calendar().with_dates(consequence)));
    *context.previewed_state = seen;
    return Exit::kOk;
  }
  wire::Message answer;
  answer.set("consequence", consequence).set("seen", seen);
  return show(context, Result<wire::Message>(answer), [&](const wire::Message&) {
    context.line(harmless(calendar().with_dates(consequence)));
    if (seen.empty()) return;
    context.line(
        harmless("to apply only if the state is unchanged, add: --expect \"" + seen + "\""));
  });
}

std::string expiry_notice(std::string_view what, WallTime horizon) {
  return std::string(what) + " before " + moment_text(horizon) + " have expired";
}

void report_expiry(const Context& context, std::string_view what, WallTime horizon) {
  if (horizon.ns == 0) return;
  const std::string text = expiry_notice(what, horizon);
  if (!context.json) return context.printer->problem(text);
  wire::Message notice;
  set_horizon(notice, horizon);
  context.printer->problem_json(notice.set("notice", text).to_json());
}

void set_horizon(wire::Message& row, WallTime horizon) {
  if (horizon.ns > 0) row.set("expired_before_ns", horizon.ns);
}

}  // namespace cohort::cli
