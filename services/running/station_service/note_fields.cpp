#include "services/running/station_service/note_fields.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "platform/wire/message_fields.h"

namespace cohort::services::station_service {

namespace {

stations::JobState parse_job_end(std::string_view word) {
  using enum stations::JobState;
  for (const stations::JobState end : {kCompleted, kWithdrawn, kStopped, kAborted, kUnknown}) {
    if (stations::to_string(end) == word) return end;
  }
  return kRunning;
}

wire::Message details_message(const stations::JobDetails& details) {
  wire::Message message;
  message.set("started", details.has_started).set("tool_job", details.tool_job);
  message.set("ended_lots", std::uint64_t{details.ended_lots});
  if (details.old_entries) {
    wire::Message::List entries;
    for (const std::uint64_t each : *details.old_entries)
      entries.emplace_back().set("digest", each);
    message.set("old_entries", std::move(entries));
  }
  if (details.old_results) {
    wire::FieldWriter{message}.packed("old_results", [&details](auto& io) {
      io.list(stations::kMaxOldResults, *details.old_results);
    });
  }
  wire::Message::List values;
  for (const stations::JobValue& each : details.values) {
    wire::Message& row = values.emplace_back();
    row.set("lot", int{each.lot}).set("slot", int{each.slot}).set("wafer", each.wafer);
    row.set("event", each.event).set("value", each.value);
    if (!each.quantity.empty()) row.set("quantity", each.quantity);
    if (each.site) row.set("site", int{*each.site});
    if (each.outcome) row.set("outcome", static_cast<int>(*each.outcome));
    if (each.source != 0) row.set("source", int{each.source});
  }
  message.set("first_value", details.first_value).set("values", std::move(values));
  return message;
}

stations::JobDetails parse_details(const wire::Message& message) {
  stations::JobDetails details{message.flag("started"), message.text("tool_job"),
                               static_cast<std::uint32_t>(message.integer("ended_lots"))};
  if (message.has("old_entries")) {
    auto& entries = details.old_entries.emplace();
    for (const wire::Message& row : message.list("old_entries")) {
      entries.push_back(static_cast<std::uint64_t>(row.integer("digest")));
    }
  }
  if (message.has("old_results")) {
    wire::FieldReader{message}.packed("old_results", [&details](auto& io) {
      io.list(stations::kMaxOldResults, details.old_results.emplace());
    });
  }
  details.first_value = static_cast<std::size_t>(message.integer("first_value"));
  for (const wire::Message& row : message.list("values")) {
    details.values.push_back({static_cast<std::uint8_t>(row.integer("lot")),
                              static_cast<std::uint8_t>(row.integer("slot")),
                              static_cast<std::uint64_t>(row.integer("wafer")),
                              static_cast<std::uint64_t>(row.integer("event")), row.real("value"),
                              row.text("quantity")});
    if (row.has("site"))
      details.values.back().site = static_cast<std::uint16_t>(row.integer("site"));
    if (row.has("outcome")) {
      details.values.back().outcome = static_cast<stations::WaferOutcome>(std::clamp<std::int64_t>(
          row.integer("outcome"), 0, static_cast<int>(stations::WaferOutcome::kSkipped)));
    }
    details.values.back().source = static_cast<std::uint8_t>(row.integer("source"));
  }
  return details;
}

}  // namespace

wire::Message to_message(const stations::ToolNotes& notes) {
  wire::Message::List jobs;
  for (const stations::JobNote& each : notes.jobs()) {
    wire::Message& row = jobs.emplace_back();
    row.set("key", each.key).set("end", stations::to_string(each.end)).set("reason", each.reason);
    row.set("mean", each.mean).set("values", each.values);
    if (each.details) row.set("details", wire::Message::List{details_message(*each.details)});
  }
  wire::Message::List events;
  for (const stations::CountedEvent& each : notes.events()) {
    events.emplace_back().set("number", each.number).set("digest", each.digest);
  }
  wire::Message message;
  message.set("jobs", std::move(jobs)).set("events", std::move(events));
  if (notes.reports_digest) message.set("reports_digest", *notes.reports_digest);
  if (!notes.pending_events) return message;
  wire::Message::List pending;
  for (const stations::PendingEvent& each : *notes.pending_events) {
    pending.emplace_back().set("function", int{each.function}).set("body", each.body);
  }
  message.set("pending", std::move(pending));
  return message;
}

stations::ToolNotes parse_notes(const wire::Message& message) {
  stations::ToolNotes notes;
  for (const wire::Message& row : message.list("jobs")) {
    stations::JobNote note{row.text("key"), parse_job_end(row.text("end")), row.text("reason"),
                           row.real("mean"), static_cast<std::uint64_t>(row.integer("values"))};
    for (const wire::Message& each : row.list("details")) note.details = parse_details(each);
    notes.add(note);
  }
  for (const wire::Message& row : message.list("events")) {
    notes.add(stations::CountedEvent{static_cast<std::uint64_t>(row.integer("number")),
                                     static_cast<std::uint64_t>(row.integer("digest"))});
  }
  if (message.has("reports_digest"))
    notes.reports_digest = static_cast<std::uint64_t>(message.integer("reports_digest"));
  if (!message.has("pending")) return notes;
  auto& pending = notes.pending_events.emplace();
  for (const wire::Message& row : message.list("pending")) {
    pending.push_back({static_cast<std::uint8_t>(row.integer("function")), row.bytes("body")});
  }
  return notes;
}

}  // namespace cohort::services::station_service
