/// The fields of a recording's values, each named once for both directions: `visit(archive, value)`
/// hands every field to the archive, which reads or writes it.
#pragma once

#include "console/models/feed/earlier_fields.h"

namespace cohort::console {

template <typename A>
void visit(A& a, SiteInfo& v) {
  a("number", v.number), a("name", v.name), a("address", v.address);
}
template <typename A>
void visit(A& a, ServiceInfo& v) {
  a("name", v.name), a("sites", v.sites), a("minimum", v.minimum);
}
template <typename A>
void visit(A& a, FabStation& v) {
  a("station", v.name), a("family", v.family), a("kind", v.kind), a("area", v.area);
  a("manual", v.isManual);
}
template <typename A>
void visit(A& a, StepQuantity& v) {
  a("name", v.name), a("unit", v.unit), a("has_low", v.hasLow), a("has_high", v.hasHigh);
  a("low", v.low), a("high", v.high);
}
template <typename A>
void visit(A& a, RouteStep& v) {
  a("recipe", v.recipe), a("family", v.family), a("area", v.area), a("work_ms", v.workMs);
  a("measures", v.measures), a("unit", v.unit), a("low", v.low), a("high", v.high);
  a("skip_share", v.skipShare), a("rework_only", v.isReworkOnly), a("wait_after_ms", v.waitAfterMs);
  a("operation", v.operation), a("quantities", v.quantities);
}
template <typename A>
void visit(A& a, FabRoute& v) {
  a("route", v.name), a("steps", v.steps);
}
template <typename A>
void visit(A& a, EarlierFabRoute& v) {
  a("version", v.version), a("description", v.description), a("route", v.route);
}
template <typename A>
void visit(A& a, FabProduct& v) {
  a("product", v.name), a("route", v.route), a("weekly_lots", v.weeklyLots);
}
template <typename A>
void visit(A& a, FabInfo& v) {
  a("areas", v.areas), a("stations", v.stations), a("routes", v.routes);
  a("products", v.products), a("earlier_routes", v.earlierRoutes), a("error", v.error);
  a("manual_transport", v.hasManualTransport);
}
template <typename A>
void visit(A& a, PlantInfo& v) {
  a("name", v.name), a("clock_factor", v.clockFactor);
  a("period_ms", v.periodMs), a("sites", v.sites), a("services", v.services);
  a("fab", v.fab);
}
template <typename A>
void visit(A& a, LinkChange& v) {
  a("linked", v.linked), a("site", v.atSite), a("reason", v.reason), a("first", v.firstSite);
}
template <typename A>
void visit(A& a, ServingChange& v) {
  a("serving", v.serving), a("suspects", v.suspects);
}
template <typename A>
void visit(A& a, SitesChange& v) {
  a("view", v.view), a("members", v.members), a("departed", v.departed);
}
template <typename A>
void visit(A& a, PastDeparture& v) {
  a("site", v.site), a("incarnation", v.incarnation), a("view", v.view), a("reason", v.reason);
  a("cause", v.cause);
}
template <typename A>
void visit(A& a, PastDepartures& v) {
  a("departures", v.departures);
}
template <typename A>
void visit(A& a, GroupChange& v) {
  a("group", v.group), a("id", v.id), a("view", v.view);
  a("members", v.members), a("departed", v.departed);
}
template <typename A>
void visit(A& a, NewsRow& v) {
  a("number", v.number), a("posted", v.atMs), a("subject", v.subject);
  a("poster", v.poster), a("fields", v.fields), a("alarms", v.alarms);
}
template <typename A>
void visit(A& a, NewsItem& v) {
  visit(a, v.row);
}
template <typename A>
void visit(A& a, Lot& v) {
  a("lot", v.name), a("product", v.product), a("step", v.step), a("done", v.stepsDone);
  a("stage", v.stage), a("station", v.station), a("area", v.area);
  a("released_ms", v.releasedMs), a("finished_ms", v.finishedMs), a("held", v.holdReason);
  a("state", v.word), a("priority", v.priority), a("due_ms", v.dueMs);
  a("deadline_ms", v.deadlineMs), a("since_ms", v.sinceMs), a("steps", v.steps), a("pass", v.pass);
  a("wafers", v.wafers), a("carrier", v.carrier), a("parent", v.parent), a("into", v.into);
  a("route", v.route), a("out", v.isLeaving), a("outcome_unknown", v.outcomeUnknown);
  a("wait_until_ms", v.waitUntilMs), a("route_version", v.routeVersion);
}
template <typename A>
void visit(A& a, LotEta& v) {
  a("lot", v.lot), a("mean_ms", v.meanMs), a("first_ms", v.firstMs), a("last_ms", v.lastMs);
}
template <typename A>
void visit(A& a, PlannedJob& v) {
  a("station", v.station), a("lots", v.lots), a("step", v.step);
  a("begin_ms", v.beginMs), a("end_ms", v.endMs);
}
template <typename A>
void visit(A& a, Forecast& v) {
  a("plant_ms", v.plantMs), a("runs", v.runs), a("lots", v.lots), a("jobs", v.jobs);
  a("past_lots", v.backTestLots), a("past_held", v.backTestHitRate), a("missing", v.missing);
  a("omissions", v.omissions);
}
template <typename A>
void visit(A& a, LotTable& v) {
  a("lots", v.lots), a("unknown", v.unknown);
}
template <typename A>
void visit(A& a, StationState& v) {
  a("station", v.name), a("kind", v.kind), a("area", v.area), a("state", v.state);
  a("step", v.step), a("lots", v.lots), a("product", v.product), a("since_ms", v.sinceMs);
  a("waiting", v.waiting), a("jobs", v.jobs), a("utilisation", v.utilisation);
  a("places", v.places), a("coming", v.coming), a("from", v.from), a("to", v.to);
  a("late", v.late), a("stranded", v.stranded), a("state_since_ms", v.stateSinceMs);
  a("reason", v.reason), a("remark", v.remark), a("level", v.level), a("failures", v.failures);
  a("down_share", v.downShare), a("second_lots", v.secondLots), a("family", v.family);
  a("pm_due", v.pmDue), a("awaits_sign_off", v.awaitsSignOff), a("next_pm", v.nextPm);
  a("next_pm_ms", v.nextPmMs), a("next_wafer_pm", v.nextWaferPm);
  a("next_pm_wafers", v.nextPmWafers), a("disqualified", v.disqualified);
  a("next_state", v.nextState);
  a("queue_head", v.queueHead);
}
template <typename A>
void visit(A& a, FamilyFigures& v) {
  a("family", v.name), a("kind", v.kind), a("area", v.area), a("tools", v.tools);
  a("tools_up", v.toolsUp), a("wip", v.wip), a("queued", v.queued), a("in_process", v.inProcess);
  a("held", v.held), a("has_moves", v.hasMoves), a("moves", v.moves);
  a("utilization", v.utilization), a("longest_wait_ms", v.longestWaitMs);
  a("longest_wait_lot", v.longestWaitLot);
}
template <typename A>
void visit(A& a, QueuePlace& v) {
  a("lot", v.lot), a("step", v.step), a("position", v.position), a("status", v.status);
}
template <typename A>
void visit(A& a, Figures& v) {
  a("plant_ms", v.plantMs), a("released", v.released), a("finished", v.finished);
  a("cancelled", v.cancelled), a("held", v.held), a("planned", v.planned);
  a("mean_cycle_ms", v.meanCycleMs), a("short_batches", v.shortBatches);
  a("refused", v.refused), a("takeovers", v.takeovers), a("stations", v.stations);
  a("totals_unknown", v.totalsUnknown), a("origin_ms", v.originMs);
  a("families", v.families), a("queue_places", v.queuePlaces), a("split", v.split);
}
template <typename A>
void visit(A& a, Request& v) {
  a("service", v.service), a("order", v.order), a("kind", v.kind), a("station", v.station);
  a("step", v.step), a("lots", v.lots), a("coordinator", v.coordinator);
  a("takeovers", v.takeovers);
}
template <typename A>
void visit(A& a, RequestTable& v) {
  a("requests", v.requests);
}
template <typename A>
void visit(A& a, SensorInfo& v) {
  a("name", v.name), a("station", v.station), a("quantity", v.quantity), a("unit", v.unit);
  a("low", v.low), a("high", v.high), a("newest", v.newest);
}
template <typename A>
void visit(A& a, SensorCatalogue& v) {
  a("sensors", v.sensors);
}
template <typename A>
void visit(A& a, SampleBlock& v) {
  a("sensor", v.sensor), a("samples", v.samples);
}
template <typename A>
void visit(A& a, CommandChange& v) {
  visit(a, v.record);
}
template <typename A>
void visit(A& a, Acknowledgement& v) {
  a("failure", v.failure), a("user", v.user);
}
template <typename A>
void visit(A& a, ApprovalRequest& v) {
  a("number", v.number), a("user", v.user), a("action", v.action), a("target", v.target);
  a("command", v.command), a("reason", v.reason), a("preview", v.preview);
  a("approver", v.approver);
}
template <typename A>
void visit(A& a, PersonInfo& v) {
  a("known", v.known), a("has_users", v.hasUsers), a("user", v.user), a("roles", v.roles);
  a("until_ms", v.untilMs), a("refusals", v.refusals), a("approvals", v.approvals);
}
template <typename A>
void visit(A& a, LogInAnswer& v) {
  a("fault", v.fault);
}
template <typename A>
void visit(A& a, Foresight& v) {
  a("act", v.act), a("consequence", v.consequence), a("seen", v.seen);
  a("changed", v.changed), a("refusal", v.refusal);
}
template <typename A>
void visit(A& a, PlantAlarm& v) {
  a("alarm", v.name), a("source", v.source), a("text", v.text), a("priority", v.priority);
  a("state", v.state), a("first", v.first), a("times", v.times), a("raised_ms", v.raisedMs);
  a("cleared_ms", v.clearedMs);
  a("acknowledged_by", v.acknowledgedBy), a("shelved_until_ms", v.shelvedUntilMs);
  a("shelved_by", v.shelvedBy);
  auto& [kind, origin, station, lots, holds, recommended] = v.facts;
  a("alarm_kind", kind), a("origin", origin), a("station", station), a("lots", lots);
  a("holds", holds), a("command", recommended.command), a("arguments", recommended.arguments);
}
template <typename A>
void visit(A& a, AlarmTable& v) {
  a("known", v.known), a("flood", v.flood), a("alarms", v.alarms);
}
template <typename A>
void visit(A& a, HostAbsence& v) {
  a("since_ms", v.sinceMs), a("until_ms", v.untilMs), a("who", v.who), a("reason", v.reason);
}
template <typename A>
void visit(A& a, HostRetention& v) {
  a("class", v.name), a("bytes", v.bytes), a("budget_bytes", v.budgetBytes);
  a("min_days", v.minDays), a("days_that_fit", v.daysThatFit);
  a("expired_before_ms", v.expiredBeforeMs);
}
template <typename A>
void visit(A& a, HostReport& v) {
  a("site", v.site), a("name", v.name), a("heard", v.hasReplied), a("version", v.version);
  a("load", v.load), a("memory_free", v.memoryFree), a("memory_total", v.memoryTotal);
  a("disk_free", v.diskFree), a("disk_total", v.diskTotal), a("disk_left_s", v.diskLeftS);
  a("running", v.running), a("ended", v.ended), a("level", v.level), a("witness", v.witness);
  a("clock", v.clock), a("clock_error_ns", v.clockErrorNs), a("suspects", v.clockSuspects);
  a("left_view", v.leftView), a("left_reason", v.leftReason), a("absence", v.absence);
  a("retention", v.retention);
}
template <typename A>
void visit(A& a, HostTable& v) {
  a("level", v.level), a("newest", v.newest), a("hosts", v.hosts);
}
template <typename A>
void visit(A& a, ClockAccuracy& v) {
  a("known", v.known), a("error_ns", v.errorNs);
}
template <typename A>
void visit(A& a, EventGap& v) {
  a("count", v.count);
}
template <typename A>
void visit(A& a, Mark& v) {
  a("name", v.name);
}
template <typename A>
void visit(A&, Heard&) {}

}  // namespace cohort::console
