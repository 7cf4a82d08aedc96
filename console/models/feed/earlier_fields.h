/// Serialization of the lists read from the plant's record. Part of recording_fields.h.
#pragma once

#include "console/models/state/plant_event.h"

namespace cohort::console {

template <typename A>
void visit(A& a, CommandRecord& v) {
  a("id", v.id), a("action", v.action), a("phase", v.phase);
  a("target", v.target), a("site", v.site), a("user", v.user);
  a("reason", v.reason), a("view", v.viewSeen), a("sent_ms", v.sentMs);
  a("answer", v.answer);
}
template <typename A>
void visit(A& a, Member& v) {
  a("process", v.process), a("site", v.site), a("since_ms", v.sinceMs);
  a("since_view", v.sinceView);
}
template <typename A>
void visit(A& a, Departed& v) {
  a("process", v.process), a("site", v.site), a("why", v.why), a("at_ms", v.atMs);
  a("view", v.view);
}
template <typename A>
void visit(A& a, ViewRecord& v) {
  a("number", v.number), a("at_ms", v.atMs), a("members", v.members), a("joined", v.joined);
  a("departed", v.departed);
}
template <typename A>
void visit(A& a, GroupState& v) {
  a("name", v.name), a("id", v.id), a("view", v.view), a("members", v.members);
  a("missing", v.missing), a("history", v.history);
}
template <typename A>
void visit(A& a, Failure& v) {
  // Offset the kind by one. Otherwise kind 0 would be omitted from the output and read back as the
  // default, which is a different kind.
  int kind = int(v.kind) + 1;
  a("what", kind);
  v.kind = FailureKind(kind - 1);
  a("id", v.id), a("over", v.isOver), a("priority", v.priority);
  a("since_ms", v.sinceMs), a("service", v.service), a("process", v.process), a("site", v.site);
  a("view", v.view), a("members_left", v.membersLeft), a("minimum", v.minimum);
  a("detail", v.detail), a("cause", v.cause), a("consequences", v.consequences);
  a("cleared_ms", v.clearedMs), a("departure_cause", v.departureCause);
}
template <typename A>
void visit(A& a, Activity& v) {
  a("first_slot", v.firstSlot), a("counts", v.counts);
}
template <typename A>
void visit(A& a, MissedEvents& v) {
  a("from_ms", v.fromMs), a("to_ms", v.toMs), a("away", v.away), a("sites", v.sites);
  a("absent", v.absent), a("members", v.members), a("takeovers", v.takeovers);
  a("finished", v.finished), a("commands", v.commands);
}
template <typename A>
void visit(A& a, AlarmRaise& v) {
  a("alarm", v.name), a("priority", v.priority), a("at_ms", v.atMs);
}
template <typename A>
void visit(A& a, EarlierRead& v) {
  a("to_ms", v.toMs), a("groups", v.groups), a("failures", v.failures);
  a("commands", v.commands), a("news", v.news), a("activity", v.activity);
  a("missed", v.missed), a("closed_alarms", v.alarms.over), a("raised_alarms", v.alarms.raises);
  a("alarms_from_ms", v.alarms.knownFromMs);
}

}  // namespace cohort::console
