#include "services/clients/shift/report_builder.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "platform/tools/news.h"
#include "services/clients/news/api.h"

namespace cohort::services::shift {

bool is_news(const recorder::Entry& entry) {
  const auto own = {recorder::kSiteView, recorder::kServicesSnapshot, recorder::kHole,
                    recorder::kClockSet, recorder::kShiftNote};
  return std::ranges::none_of(own, [&](const char* subject) { return entry.subject == subject; });
}

ReportBuilder::ReportBuilder(Request request, const recorder::Moment& start)
    : request_(std::move(request)),
      report_{request_.plant, request_.from, request_.to},
      lots_(start),
      stations_(start),
      tools_(start),
      hosts_(start, request_.hosts),
      awaits_record_start_(start.number() == 0),
      last_news_(start.at()),
      last_lot_news_(start.at()),
      last_news_ms_(start.plant_ms()) {
  report_.area = request_.area;
  report_.outlook_ms = request_.outlook_ms;
  report_.is_real_time = request_.clock_factor == 1;
  report_.is_shortened = start.at() > request_.from;
  report_.from = std::max(start.at(), request_.from);
  report_.wip_start = lots_.wip();
  if (report_.wip_start) {
    report_.from_ms = plant_ms_at(report_.from);
  } else {
    gap_from_ = report_.from;
  }
  add_note(start.last_note());
}

void ReportBuilder::add(const recorder::Entry& entry) {
  if (entry.subject == recorder::kHole) return begin_gap();
  if (entry.subject == recorder::kShiftNote) add_note(entry.body);
  if (entry.subject == tools::kNewsLost) stations_.note_loss(plant_ms_at(last_lot_news_));
  hosts_.apply(entry);
  stations_.apply(entry);
  tools_.apply(entry);
  const bool is_complete = lots_.apply(entry);
  if (!gap_from_ && (!is_complete || entry.subject == tools::kNewsLost)) {
    add_gap(last_lot_news_, entry.at, report_);
  }
  if (!is_news(entry)) return;
  has_news_ = true;
  last_news_ = entry.at;
  last_news_ms_ = entry.plant_ms;
  if (entry.subject.starts_with("lot.")) last_lot_news_ = entry.at;
  if (!gap_from_ || !lots_.wip()) return;
  if (std::exchange(awaits_record_start_, false)) {
    report_.is_shortened = true;
    report_.from = std::min(entry.at, report_.to);
    report_.from_ms = entry.plant_ms;
    report_.wip_start = lots_.wip();
    lots_.reset_totals();
  } else {
    add_gap(*gap_from_, entry.at, report_);
  }
  gap_from_.reset();
  if (!first_known_ms_) first_known_ms_ = entry.plant_ms;
}

void ReportBuilder::begin_gap() {
  if (!has_news_) {  // The interval starts within the gap, so its first snapshot is outdated.
    report_.wip_start.reset();
    report_.from_ms.reset();
  }
  if (!gap_from_) gap_from_ = last_news_;
  lots_.invalidate();
  stations_.invalidate(last_news_ms_);
}

void ReportBuilder::skip_to(const recorder::Moment& snapshot) {
  begin_gap();
  const wire::Message state = snapshot.to_message();
  const auto replay = [&](const char* subject, const wire::Message& body) {
    add({snapshot.number(), snapshot.at(), snapshot.plant_ms(), subject, body});
  };
  replay(recorder::kSiteView, wire::Message().set("members", state.list("sites")));
  const WallTime note_at{snapshot.last_note().integer("at_ns")};
  if (report_.notes.empty() || report_.notes.back().at != note_at) add_note(snapshot.last_note());
  if (snapshot.unknown().lots) return;
  wire::Message rows;
  rows.set("first", true).set("changed", state.list("lots"));
  replay(news::kLotsSnapshot, rows.set("changed_stations", state.list("stations")));
}

Report ReportBuilder::finish() const {
  Report report = report_;
  if (gap_from_) {
    add_gap(*gap_from_, report.to, report);
  } else {
    report.to_ms = plant_ms_at(report.to);
  }
  const std::int64_t end_ms = report.to_ms.value_or(last_news_ms_);
  lots_.finish(end_ms, report);
  const std::int64_t start_ms = report.from_ms.value_or(first_known_ms_.value_or(end_ms));
  report.downtime = stations_.downtime(start_ms, end_ms);
  tools_.finish(end_ms, report);
  report.hosts = hosts_.outages(report.from);
  std::ranges::reverse(report.notes);
  return report;
}

std::int64_t ReportBuilder::plant_ms_at(WallTime time) const {
  const double elapsed_ms = static_cast<double>(time.ns - last_news_.ns) / 1e6;
  return last_news_ms_ + static_cast<std::int64_t>(elapsed_ms * request_.clock_factor);
}

void ReportBuilder::add_gap(WallTime from, WallTime to, Report& report) {
  to = std::clamp(to, report.from, report.to);
  from = std::clamp(from, report.from, to);
  if (!report.gaps.empty() && from <= report.gaps.back().to) {
    report.gaps.back().to = to;
  } else {
    report.gaps.push_back({from, to});
  }
}

void ReportBuilder::add_note(const wire::Message& note) {
  if (!note.has("text")) return;
  report_.notes.push_back({WallTime{note.integer("at_ns")}, note.text("who"), note.text("text")});
}

}  // namespace cohort::services::shift
