#include "console/bridge/history/audit_query.h"

#include <algorithm>

#include "console/bridge/convert/plant_reading.h"
#include "services/clients/authorization/chain.h"
#include "services/clients/operators/trail_reading.h"

namespace cohort::console {

namespace {

namespace operators = services::operators;
using operators::TrailRow;

AuditRow rowFrom(const operators::TrailPair& pair) {
  const wire::Message& command = *pair.command;
  const wire::Message& end = *pair.end;
  AuditRow row;
  row.number = quint64(command.integer("number"));
  row.end = quint64(end.integer("number"));
  row.atMs = command.integer("at_ns") / kNsPerMs;
  row.who = textFrom(command.text("who"));
  row.service = textFrom(command.text("service"));
  row.command = textFrom(command.text("command"));
  row.what = textFrom(command.text("what"));
  row.reason = textFrom(command.text("reason"));
  row.seen = textFrom(command.text("seen"));
  row.outcome = textFrom(end.text("event"));
  row.text = textFrom(end.text("text"));
  for (const wire::Message& change : end.list("changes")) {
    row.changes.append({textFrom(change.text("value")), textFrom(change.text("before")),
                        textFrom(change.text("after"))});
  }
  return row;
}

/// Verifies the hash chain. Returns the first error, or an empty string.
QString faultOf(const std::vector<TrailRow>& records) {
  operators::ChainCheck check;
  for (const TrailRow& record : records) {
    const Result<void> sound = check.next(record.line);
    if (!sound) return textFrom(sound.error().text);
  }
  return {};
}

}  // namespace

task::Task<Result<AuditPart>> readAudit(client::Process& process, AuditQuery question) {
  const std::uint64_t from = std::max<std::uint64_t>(question.from, 1);
  auto records = co_await operators::read_trail(process, from);
  if (!records) co_return std::unexpected(records.error());
  AuditPart part;
  if (records->empty()) co_return part;
  part.broken = faultOf(*records);
  std::vector<wire::Message> fields;
  for (const TrailRow& record : *records) fields.push_back(record.fields_of);
  part.first = quint64(fields.front().integer("number"));
  part.last = quint64(fields.back().integer("number"));
  // An outcome record may refer to a command that precedes the requested range.
  const std::int64_t wanted = operators::first_wanted(fields);
  if (wanted < fields.front().integer("number")) {
    records = co_await operators::read_trail(process, std::uint64_t(wanted));
    if (!records) co_return std::unexpected(records.error());
    fields.clear();
    for (const TrailRow& record : *records) fields.push_back(record.fields_of);
  }
  for (const auto& pair : operators::pairs_of(fields, std::int64_t(part.first))) {
    part.rows.append(rowFrom(pair));
  }
  co_return part;
}

}  // namespace cohort::console
