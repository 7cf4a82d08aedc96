#include "services/clients/shift/reader.h"

#include <algorithm>
#include <ranges>

#include "platform/task/timeout.h"
#include "platform/tools/news.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/scheduling/shifts/api.h"
#include "services/clients/shift/report_builder.h"

namespace cohort::services::shift {

namespace {

using recorder::ChapterName;
using recorder::Entry;
using recorder::Moment;

/// Reads the state after the given entry.
task::Task<Result<Moment>> read_snapshot(client::Process& process, std::uint64_t number) {
  const recorder::PointInTimeQuery query{.number = number};
  const auto reply = co_await recorder::ask(process, query);
  if (!reply) co_return std::unexpected(reply.error());
  co_return Moment::from_message(*reply);
}

/// Returns the number of the last entry at or before `time`.
task::Task<Result<std::uint64_t>> find_entry(client::Process& process, WallTime time) {
  const recorder::PointInTimeQuery query{.at = time};
  const auto reply = co_await recorder::ask(process, query);
  if (!reply) co_return std::unexpected(reply.error());
  co_return static_cast<std::uint64_t>(reply->integer("number"));
}

/// Reads consecutive entries. The page is empty at the end of the record or before a missing file.
task::Task<Result<std::vector<Entry>>> read_page(client::Process& process, std::uint64_t after) {
  const recorder::FetchQuery query{.after = after, .current = true};
  const auto reply = co_await recorder::ask(process, query);
  if (!reply) co_return std::unexpected(reply.error());
  std::vector<Entry> entries;
  for (const Bytes& item : reply->items) {
    const Result<wire::Message> message = wire::Message::decode(item);
    if (!message) co_return std::unexpected(message.error());
    if (message->has("state")) continue;  // The snapshot that starts a file.
    Result<Entry> entry = recorder::entry_of(*message);
    if (!entry) co_return std::unexpected(entry.error());
    if (entry->number != ++after) break;
    entries.push_back(std::move(*entry));
  }
  co_return entries;
}

/// Adds the entries in (after, last]. A gap is recorded only when it ends, so this also reads ahead
/// to the next news item, to find out whether the interval ends within a gap.
task::Task<Result<void>> add_entries(client::Process& process, std::uint64_t after,
                                     std::uint64_t last, ReportBuilder& builder) {
  while (true) {
    const auto page = co_await read_page(process, after);
    if (!page) co_return std::unexpected(page.error());
    for (const Entry& entry : *page) {
      after = entry.number;
      if (after <= last || entry.subject == recorder::kHole) builder.add(entry);
      if (after > last && is_news(entry)) co_return Result<void>{};
    }
    if (!page->empty()) continue;
    const recorder::ChaptersQuery query{.current = true, .after = after + 1, .limit = 1};
    const auto later = co_await recorder::ask(process, query);
    if (!later) co_return std::unexpected(later.error());
    const std::vector<ChapterName>& files = later->chapters;
    const auto next = std::ranges::upper_bound(files, after + 1, {}, &ChapterName::first);
    if (next == files.end() || next->first - 1 > last) {
      const auto news = co_await process.look_up(tools::kNewsGroup);
      if (!news || after < last || next != files.end()) builder.begin_gap();
      co_return Result<void>{};
    }
    after = next->first - 1;
    const Result<Moment> snapshot = co_await read_snapshot(process, after);
    if (!snapshot) co_return std::unexpected(snapshot.error());
    builder.skip_to(*snapshot);
  }
}

/// Computes the report from the record, whose oldest chapter starts at `oldest`.
task::Task<Result<Report>> read_events(client::Process& process, Request request, WallTime oldest) {
  if (request.to <= oldest) co_return ReportBuilder(request, Moment()).finish();
  const auto first = co_await find_entry(process, std::max(request.from, oldest));
  if (!first) co_return std::unexpected(first.error());
  const auto last = co_await find_entry(process, request.to);
  if (!last) co_return std::unexpected(last.error());
  // A query by time would not give the time of the last entry, which anchors the plant time.
  const Result<Moment> start = co_await read_snapshot(process, *first);
  if (!start) co_return std::unexpected(start.error());
  ReportBuilder builder(request, *start);
  const Result<void> added = co_await add_entries(process, *first, *last, builder);
  if (!added) co_return std::unexpected(added.error());
  co_return builder.finish();
}

/// Adds the notes of the expired part of the interval, and the last note before the interval.
task::Task<Result<void>> add_archived_notes(client::Process& process, Request request,
                                            Report& report) {
  const recorder::ListingQuery during{.subject = recorder::kShiftNote,
                                      .from = {request.from.ns + 1},
                                      .to = std::min(request.to, report.expired_before)};
  Result<recorder::Entries> notes =
      co_await recorder::read_listing(process, during, recorder::kMaxEntries);
  if (!notes) co_return std::unexpected(notes.error());
  const recorder::ListingQuery earlier{.subject = recorder::kShiftNote, .to = request.from};
  const auto inherited = co_await recorder::read_entries(process, earlier, 1);
  if (!inherited) co_return std::unexpected(inherited.error());
  notes->entries.insert(notes->entries.begin(), inherited->begin(), inherited->end());
  report.notes_expired_before = notes->expired_before;
  const std::vector<Note> known = report.notes;  // The first snapshot has the latest of the notes.
  for (const Entry& entry : notes->entries | std::views::reverse) {
    const wire::Message& body = entry.body;
    const Note note{{body.integer("at_ns")}, body.text("who"), body.text("text")};
    if (entry.subject == recorder::kShiftNote && std::ranges::count(known, note) == 0) {
      report.notes.push_back(note);
    }
  }
  co_return Result<void>{};
}

task::Task<Result<Report>> read_record(client::Process& process, Request request) {
  if (request.from >= request.to) {
    co_return make_error(Errc::kInvalidArgument, "the shift must start before it ends");
  }
  const recorder::ChaptersQuery query{.current = true, .limit = 1};
  const auto files = co_await recorder::ask(process, query);
  if (!files) co_return std::unexpected(files.error());
  if (files->chapters.empty()) co_return ReportBuilder(request, Moment()).finish();
  const ChapterName oldest = files->chapters.front();
  Result<Report> report = co_await read_events(process, request, oldest.from);
  if (!report || oldest.first == 1 || request.from >= oldest.from) co_return report;
  report->expired_before = oldest.from;
  const Result<void> added = co_await add_archived_notes(process, request, *report);
  if (!added) co_return std::unexpected(added.error());
  co_return report;
}

}  // namespace

task::Task<Result<Report>> read_report(client::Process& process, Request request) {
  // The record is available without scheduling, so the report must not depend on this reply.
  const scheduling::ShiftWindow::Question question{request.to};
  auto query = task::within(
      process.scheduler(), scheduling::ask<scheduling::ShiftWindow>(process, question), seconds(2));
  const auto shifts = co_await query;
  if (shifts && *shifts) {
    if (request.starts_with_shift) request.from = (*shifts)->from.value_or(request.from);
    request.outlook_ms = std::max(kOutlookMs, (*shifts)->outlook_ms.value_or(0));
  }
  Result<Report> report = co_await read_record(process, request);
  if (report) {
    auto periods = co_await scheduling::ask_lost_periods(process);
    report->lost_periods = catalog::select_periods(std::move(periods), request.from, request.to);
  }
  co_return report;
}

}  // namespace cohort::services::shift
