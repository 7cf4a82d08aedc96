/// record: list, at, check, export.
#include <algorithm>
#include <map>

#include "services/clients/recorder/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/console_recording.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/output_path.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

namespace recorder = services::recorder;
using recorder::Entry;
using recorder::FileCheck;
using recorder::Moment;
using wire::Message;

constexpr std::int64_t kTablesMost = 600;  ///< of lots, in one exported recording

struct RecordOptions {
  std::string from = {};
  std::string to = {};
  recorder::ListingQuery question = {};
  std::int64_t last = 50;
  std::string file = {};
  Result<void> complete(Invocation&, const config::PlantFile& plant) {
    const WallTime now = wall_now();
    const auto begin = parse_past(from, now);
    if (!begin) return std::unexpected(begin.error());
    const auto end = parse_past(to, now, BareDate::kEndOfDay);
    if (!end) return std::unexpected(end.error());
    question.from = begin->value_or(question.from);
    question.to = end->value_or(question.to);
    return check_output_path(file, plant);
  }
};

/// Reports why a listing may lack older entries.
void report_missing_entries(const Context& context, const RecordOptions& options,
                            const recorder::Entries& listing) {
  const bool lists_notes = options.question.subject == recorder::kShiftNote;
  report_expiry(context, lists_notes ? "handover notes" : "events", listing.expired_before);
  if (std::ssize(listing.entries) < recorder::kMaxEntries) return;
  context.printer->problem("only the last " + text_of(recorder::kMaxEntries) +
                           " events were read; use a shorter time range");
}

task::Task<Exit> list_entries(Context context, RecordOptions options) {
  const std::int64_t most = options.from.empty() ? options.last : recorder::kMaxEntries;
  const auto listing = co_await recorder::read_listing(context.process(), options.question, most);
  if (!listing) co_return failed(context, listing.error(), false);
  report_missing_entries(context, options, *listing);
  for (const Entry& entry : listing->entries) {
    if (context.json) {
      context.line(json_of(entry));
    } else {
      print_event(context, entry.at, entry.number, entry.subject, entry.body);
    }
  }
  co_return Exit::kOk;
}

// ---- a moment

Message::List rows_of(const Moment::Rows& rows, bool (*is_shown)(const Message&)) {
  Message::List shown;
  for (const auto& [name, row] : rows) {
    if (is_shown(row)) shown.push_back(row);
  }
  return shown;
}

std::string sites_of(const Context& context, const std::vector<ProcessId>& members) {
  std::vector<std::string> names;
  names.reserve(members.size());
  for (const ProcessId member : members) names.push_back(site_text(member.site(), context.plant()));
  return names.empty() ? "none" : text_of(names);
}

std::string state_of_station(const Message& station) {
  const std::string reason = station.text("state_reason");
  return station.text("state") + (reason.empty() ? "" : ": " + reason);
}

void print_moment(const Context& context, const Moment& moment) {
  context.line(moment_text(moment.at()) +
               (calendar().has_origin() ? "" : ", " + as_of_text(moment.plant_ms())) +
               ", after entry " + text_of(moment.number()));
  std::vector<std::string> sites;
  for (const SiteLife life : moment.sites()) sites.push_back(site_text(life.site, context.plant()));
  context.line("site view " + text_of(moment.site_view()) + ": " + text_of(sites));
  const recorder::Unknown& unknown = moment.unknown();
  if (unknown.services)
    context.line("service membership is incomplete at this point in the record");
  if (unknown.lots) context.line("lot and station data is incomplete at this point in the record");
  if (unknown.alarms) context.line("alarm data is incomplete at this point in the record");

  context.line("");
  using Service = std::pair<const std::string, recorder::ServiceMoment>;
  print_table(context, moment.services(),
              {{"SERVICE", &Service::first},
               {"VIEW", [](const Service& service) { return service.second.view; }},
               {"MEMBERS AT", [&](const Service& service) {
                  return sites_of(context, service.second.members);
                }}});
  context.line("");
  const auto all = [](const Message&) { return true; };
  print_table(context, rows_of(moment.stations(), all),
              {{"STATION", "station"},
               {"KIND", "kind"},
               {"AREA", "area"},
               {"STATE", state_of_station},
               {"STEP", "step", step_field},
               {"LOTS", "lots"}});
  context.line("");
  const auto is_there = [](const Message& lot) { return !recorder::is_past(lot.text("state")); };
  const Message::List lots = rows_of(moment.lots(), is_there);
  if (lots.empty()) context.line("no WIP");
  if (!lots.empty()) {
    print_table(context, lots,
                {{"LOT", "lot"},
                 {"PRODUCT", "product"},
                 {"STATE", "state"},
                 {"STEP", "step", step_field},
                 {"AREA", "area"},
                 {"STATION", "station"},
                 {"HOLD REASON", "hold_reason"}});
  }
  context.line("");
  if (moment.alarms().empty()) return context.line("no alarms");
  print_table(context, rows_of(moment.alarms(), all),
              {{"PRIORITY", "priority", Align::kRight},
               {"STATE", "state"},
               {"ALARM", "alarm"},
               {"TEXT", "text"},
               {"SINCE", "raised_ns", moment_field}});
}

task::Task<Exit> show_moment(Context context, RecordOptions options) {
  recorder::PointInTimeQuery question;
  question.at = options.question.from;
  const auto answer = co_await recorder::ask(context.process(), question);
  if (!answer) co_return failed(context, answer.error(), false);
  const Result<Moment> moment = Moment::from_message(*answer);
  if (!moment) co_return failed(context, moment.error(), false);
  co_return show(context, answer, [&](const Message&) { print_moment(context, *moment); });
}

// ---- comparing the members

/// What a member says of all its files, by the number that each begins with.
using Files = std::map<std::uint64_t, FileCheck>;

task::Task<Result<Files>> read_files(Context context, ProcessId member) {
  const auto chapters = co_await recorder::read_chapters(context.process(), member);
  if (!chapters) co_return std::unexpected(chapters.error());
  Files files;
  for (const recorder::ChapterName& chapter : *chapters) {
    const recorder::FileCheckQuery check{chapter.first};
    auto answer = co_await recorder::ask(context.process(), check, member);
    if (!answer) co_return std::unexpected(answer.error());
    if (answer->is_expired) files.clear();
    if (!answer->is_expired) files[chapter.first] = std::move(*answer);
  }
  co_return files;
}

/// Whole files of two members are equal if they begin and end alike.
bool is_equal(const FileCheck& left, const FileCheck& right) {
  return left.last != right.last ||  // one has got less of it yet
         (left.begins == right.begins && left.ends == right.ends);
}

struct MemberRow {
  std::uint16_t site = 0;
  std::size_t files = 0;
  std::uint64_t from = 0;
  std::uint64_t to = 0;
  std::int64_t holes = 0;
  std::string state = "equal";
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("files", x.files), io("from", x.from), io("to", x.to);
    io("holes", x.holes), io("state", x.state);
  }
};

/// `known`: the files of the members before.
MemberRow row_of(SiteId site, const Files& files, Files& known) {
  MemberRow row{site.value, files.size()};
  if (!files.empty()) row.from = files.begin()->first;
  if (!files.empty()) row.to = files.rbegin()->second.last;
  const FileCheck* previous = nullptr;
  for (const auto& [first, file] : files) {
    const bool follows_missing_file =
        previous != nullptr && previous->damaged.empty() && previous->last + 1 < first;
    if (follows_missing_file && file.holes == 0) ++row.holes;
    previous = &file;
    const auto same = known.emplace(first, file).first;
    row.holes += file.holes;
    if (!is_equal(same->second, file)) row.state = "differs from entry " + std::to_string(first);
    if (!file.damaged.empty()) row.state = file.damaged;
  }
  return row;
}

task::Task<Exit> check_members(Context context) {
  const auto view = co_await services::operators::find_service(context.process(), recorder::kGroup);
  if (!view) co_return failed(context, view.error(), false);
  Files known;
  std::vector<MemberRow> rows;
  for (const ProcessId member : view->members) {
    const Result<Files> files = co_await read_files(context, member);
    if (!files) co_return failed(context, files.error(), false);
    rows.push_back(row_of(member.site(), *files, known));
  }
  show_rows(
      context, rows,
      {{"SITE", [&](const MemberRow& row) { return site_text(SiteId{row.site}, context.plant()); }},
       {"FILES", &MemberRow::files},
       {"FROM", &MemberRow::from},
       {"TO", &MemberRow::to},
       {"GAPS", &MemberRow::holes},
       {"STATE", &MemberRow::state}});
  const bool all_well = std::ranges::all_of(
      rows, [](const MemberRow& row) { return row.state == "equal" && row.holes == 0; });
  co_return all_well ? Exit::kOk : Exit::kRefused;
}

// ---- a recording for the console

/// The plant as it was before the first entry that is exported.
task::Task<Result<Moment>> beginning(Context context, RecordOptions options) {
  recorder::PointInTimeQuery question;
  if (!options.from.empty()) {
    question.at = options.question.from;
  } else {
    const recorder::ChaptersQuery which{.limit = 1};
    const auto files = co_await recorder::ask(context.process(), which);
    if (!files) co_return std::unexpected(files.error());
    question.number = files->chapters.empty() ? 0 : files->chapters.front().first - 1;
  }
  const auto answer = co_await recorder::ask(context.process(), question);
  if (!answer) co_return std::unexpected(answer.error());
  co_return Moment::from_message(*answer);
}

task::Task<Exit> export_record(Context context, RecordOptions options) {
  const Result<Moment> begin = co_await beginning(context, options);
  if (!begin) co_return failed(context, begin.error(), false);
  const auto listing =
      co_await recorder::read_listing(context.process(), options.question, recorder::kMaxEntries);
  if (!listing) co_return failed(context, listing.error(), false);
  report_missing_entries(context, options, *listing);
  const std::vector<Entry>& entries = listing->entries;
  auto file = config::OutputFile::create(options.file);
  if (!file) {
    context.printer->problem(file.error().text);
    co_return Exit::kRefused;
  }
  const std::int64_t span_ns = entries.empty() ? 0 : entries.back().at.ns - entries.front().at.ns;
  ConsoleRecording recording(
      context.plant(), [&file](std::string_view line) { file->stream() << line << '\n'; },
      std::max<Duration>(seconds(1), Duration(span_ns / kTablesMost)));
  bool has_begun = false;
  for (const Entry& entry : entries) {
    if (entry.number <= begin->number()) continue;
    if (!std::exchange(has_begun, true)) recording.begin(*begin, entry.at);
    recording.add(entry);
  }
  if (!has_begun) recording.begin(*begin, begin->at());
  recording.end();
  const Result<void> closed = file->commit();
  if (!closed) {
    context.printer->problem(closed.error().text);
    co_return Exit::kRefused;
  }
  context.line(count_text(std::ssize(entries), "entry", "entries") +
               " written; to view them: " + "cohort-console --demo " + options.file);
  co_return Exit::kOk;
}

void add_times(const Command<RecordOptions>& command) {
  command
      ->add_option("--from", command.options.from,
                   "a time such as 2026-11-23T10:46:13Z, or 5m for five minutes ago")
      ->type_name("TIME");
  command
      ->add_option("--to", command.options.to,
                   "end time, in the same format; a date includes that day (default: now)")
      ->type_name("TIME");
}

}  // namespace

void add_record_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const parent =
      app.add_subcommand("record", "Show recorded events, or the plant's state at any past time");
  parent->require_subcommand(1);
  const auto list =
      add_command(*parent, invocation, "list", "List recorded events, oldest first", list_entries);
  add_times(list);
  list->add_option("--subject", list.options.question.subject,
                   "only these subjects, for example lot.finished, lot.* or *.view")
      ->type_name("PATTERN");
  list->add_option("--lot", list.options.question.lot, "only events for this lot");
  list->add_option("--station", list.options.question.station, "only events for this station");
  list->add_option("--last", list.options.last, "without --from: number of events (default 50)")
      ->type_name("N")
      ->check(CLI::Range(std::int64_t{1}, recorder::kMaxEntries));
  OptionRules(*list.app, invocation).ignored_with("--last", "--from");

  const auto at = add_command(
      *parent, invocation, "at",
      "Show the plant at a past time: sites, services, stations, lots, alarms", show_moment);
  at->add_option("TIME", at.options.from,
                 "a time such as 2026-11-23T10:46:13Z, or 5m for five minutes ago")
      ->required();

  const auto exported =
      add_command(*parent, invocation, "export",
                  "Export a recording for playback with cohort-console --demo FILE", export_record);
  exported->add_option("FILE", exported.options.file, "the file to write")->required();
  add_times(exported);
  OptionRules(*exported.app, invocation).ignored("--json");
  add_command(*parent, invocation, "check",
              "Compare the replicas of the record; exits with 1 if they differ", check_members);
}

}  // namespace cohort::cli
