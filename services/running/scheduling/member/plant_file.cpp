// Decides at startup whether a changed plant file is applied
// (services/running/scheduling/README.md).
#include <fmt/format.h>

#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/operators/service_call.h"
#include "services/plant_book/rules/routes.h"
#include "services/running/scheduling/member/service.h"
#include "services/running/scheduling/member/values.h"

namespace cohort::services::scheduling {

namespace {

constexpr Duration kAuditRetryDelay = seconds(1);

}  // namespace

void SchedulingService::note_file(std::string refusal) {
  file_waits_ = false;
  if (file_refusal_ == refusal) return;
  file_refusal_ = std::move(refusal);
  if (!reports_plant_file()) return;
  NewsItem item = file_refusal_news(file_refusal_);
  member_.post(std::move(item.subject), std::move(item.body));
}

void SchedulingService::compare_plant_file() {
  const stations::CalendarDates& applied = state_.book().book().model.calendar.dates;
  // A host's tz database is not part of its plant file. `cohort plant apply` updates the rules.
  if (stations::CalendarDates& own = options_.model.calendar.dates;
      own.time_zone == applied.time_zone) {
    own.clock_changes = applied.clock_changes;
  }
  if (state_.book().book().model == options_.model) return;
  const std::optional<RestartInfo>& info = state_.restart_info();
  if (info && info->is_outdated(options_.file_modified)) {
    note_file(
        fmt::format("the file at site {} is older than the applied model. Copy the correct file to "
                    "all hosts, then run: cohort plant apply",
                    options_.member.site.value));
    member_.log("plant file ignored: " + file_refusal_);
    return;
  }
  if (options_.needs_approval && !COHORT_MUTANT("unapproved_file_applied")) {
    note_file(
        fmt::format("the file at site {} differs from the applied model, and changes need "
                    "two-person approval. Restore the file, or run: cohort plant apply",
                    options_.member.site.value));
    member_.log("plant file ignored: " + file_refusal_);
    return;
  }
  if (options_.requires_apply) {
    note_file(
        fmt::format("the file at site {} differs from the applied model, which stays in effect. "
                    "Restore the file, or run: cohort plant apply",
                    options_.member.site.value));
    member_.log("plant file ignored: " + file_refusal_);
    return;
  }
  if (!member_.oldest()) {
    member_.log("this site's plant file differs from the active model");
    return;
  }
  const Result<void> safe = dispatch::check_model_supported(state_.book().book(), options_.model);
  if (!safe) {
    member_.log("cannot apply the changed plant file yet: " + safe.error().text);
    note_file(safe.error().text);
    file_waits_ = true;
    return;
  }
  member_.log("applying the changed plant file");
  client::Message change = internal_change(dispatch::ChangeModel{options_.model}, plant_now());
  member_.process().scheduler().spawn(notify_members(std::move(change)));
}

client::Message SchedulingService::apply_plant_file(const dispatch::Command& command,
                                                    dispatch::PlantTime at_ms) {
  const wire::Values before = values_of(state_.book().book(), command);
  client::Message answer = execute(command, at_ms, true);
  if (answer.has("warning")) member_.log("the plant file was applied; " + answer.text("warning"));
  const dispatch::Book& book = state_.book().book();
  const bool is_audited = options_.member.closed && book.rules().has(feature::kChangeControl);
  if (!is_audited || !answer.flag("ok")) return answer;
  // Every member sends the record, in case the others fail. The request ID makes it count once.
  const LogPosition position = state_.position();
  client::Message record;
  record.set("change", "record")
      .set("service", kGroup)
      .set("command", dispatch::ChangeModel::kCommand);
  record.set("request", fmt::format("file {} {} {}", position.life, position.position, at_ms));
  record.set("text", "the changed plant file was applied at startup");
  record.set("changes", changes_of(before, book, command, client::Message()));
  member_.process().scheduler().spawn(send_audit_record(std::move(record)));
  return answer;
}

task::Task<void> SchedulingService::send_audit_record(client::Message record) {
  client::Process& process = member_.process();
  const operators::Seal seal = operators::Seal::hashed(options_.member.credentials);
  for (bool is_first = true; !process.closed(); is_first = false) {
    record.set("at_ns", options_.member.wall_now().ns);
    const Result<client::Message> stored =
        co_await operators::change_service(process, operators::kGroup, operators::kUpdateEntry,
                                           seal.close(record), tools::UpdateMode::kDurable);
    if (stored) co_return;
    if (is_first) member_.log("cannot audit the plant file change yet: " + stored.error().text);
    co_await process.scheduler().sleep_for(kAuditRetryDelay);
  }
}

}  // namespace cohort::services::scheduling
