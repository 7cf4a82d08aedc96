#include "console/bridge/history/batch_answers.h"

#include <QObject>
#include <map>
#include <tuple>

#include "console/bridge/commands/service_command.h"
#include "console/bridge/convert/plant_reading.h"
#include "console/models/common/sample.h"
#include "console/models/common/time_text.h"
#include "console/models/state/op_text.h"
#include "services/clients/scheduling/trace/api.h"

namespace cohort::console {

namespace {

constexpr Duration kRecallRequestTimeout = seconds(30);

scheduling::TraceFilter toTraceFilter(const catalog::Arguments& arguments) {
  scheduling::TraceFilter filter{catalog::text_of(arguments, "material"),
                                 catalog::text_of(arguments, "station"),
                                 catalog::text_of(arguments, "recipe")};
  if (const auto from = catalog::integer_of(arguments, "from_ns")) filter.from = WallTime{*from};
  if (const auto to = catalog::integer_of(arguments, "to_ns")) filter.to = WallTime{*to};
  return filter;
}

Result<RecallResult> toRecallResult(const scheduling::Recall& recall) {
  RecallResult result;
  for (const auto& [kind, text, until] : recall.trace.warnings) {
    // A misspelled name must not pass for an all-clear.
    if (kind == scheduling::Trace::kNameUnknown) {
      return make_error(Errc::kRefused,
                        recall.blocked.empty() ? text : text + "; it is blocked now");
    }
    result.warnings +=
        until ? QObject::tr("up to %1: %2")
                    .arg(dateTimeText(until->ns / kNsPerMs, Zone::kUtc), textFrom(text))
              : textFrom(text);
  }
  // The key's first element sorts the lots that can be held first.
  std::map<std::tuple<bool, std::string, std::string>, RecallResult::Row> rows;
  for (const scheduling::Trace::Wafer& wafer : recall.trace.wafers) {
    RecallResult::Row& row =
        rows[{!wafer.can_be_held(), wafer.lot, wafer.can_be_held() ? "" : wafer.status}];
    if (row.wafers++ > 0) continue;
    row.lot = textFrom(wafer.lot);
    row.status = textFrom(wafer.status);
    const scheduling::Trace::Job& job = wafer.first_job;
    RouteStep labelled;
    labelled.operation = textFrom(job.operation);
    row.firstJob =
        QObject::tr("%1 %2 on %3")
            .arg(opText(int(job.step), &labelled), textFrom(job.recipe), textFrom(job.station))
            .simplified();
    row.firstJobMs = job.started.ns / kNsPerMs;
  }
  for (const scheduling::Recall::Hold& hold : recall.holds) {
    if (hold.lot.empty()) {
      result.warnings += textFrom(hold.detail);
      continue;
    }
    RecallResult::Row& row = rows[{false, hold.lot, ""}];
    row.lot = textFrom(hold.lot);
    if (row.status.isEmpty()) row.status = toQString(scheduling::Trace::kWip);
    row.holdResult = textFrom(hold.result);
    row.holdDetail = textFrom(hold.detail);
  }
  for (const auto& [key, row] : rows) result.rows.append(row);
  return result;
}

}  // namespace

task::Task<Result<Previews>> readPreviews(client::Process& process, PreviewQuery query) {
  Previews reply;
  for (const CommandDraft& draft : std::as_const(query.drafts)) {
    const Foresight preview = co_await foresee(process, draft);
    reply.previews.append(preview);
  }
  co_return reply;
}

task::Task<Result<RecallResult>> runRecall(client::Process& process, RecallQuery query,
                                           services::operators::Person person) {
  const scheduling::TraceFilter filter = toTraceFilter(query.filter);
  if (!query.holdsLots) {
    auto trace = co_await scheduling::trace_all(process, filter, kRecallRequestTimeout);
    if (!trace) co_return std::unexpected(trace.error());
    co_return toRecallResult({std::move(*trace), {}});
  }
  const std::string reason = query.reason.isEmpty() ? scheduling::default_recall_reason(filter)
                                                    : query.reason.toStdString();
  person = person.named(query.user.toStdString());
  const auto recall =
      co_await scheduling::hold_traced(process, filter, reason, person, kRecallRequestTimeout);
  if (!recall) co_return std::unexpected(recall.error());
  co_return toRecallResult(*recall);
}

}  // namespace cohort::console
