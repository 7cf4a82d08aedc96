// stations messages: merges the message logs of all members of the station services.
#include "services/programs/cli/equipment/station_messages.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "platform/client/adapters/host.h"
#include "services/catalog/causes.h"
#include "services/clients/station_service/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/derived/side_query.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/show.h"
#include "services/programs/cli/spellings.h"
#include "stations/manual_request.h"

namespace cohort::cli {
namespace {

using stations::LogEntry;
using stations::LogFilter;
using stations::LogPage;

constexpr std::uint32_t kDefaultMessageCount = 100;
constexpr std::uint32_t kMaxMessageCount = 100'000;
constexpr Duration kMessagePollInterval = millis(500);

struct MessageOptions {
  LogFilter filter;
  std::string from;
  std::string to;
  bool follow = false;
  bool one_line = false;
};

struct HostEntry {
  LogEntry entry;
  std::string host;
  std::string service;
  WallTime sort_time;  ///< Never decreases within one log, even if its host's clock was set back.
};

void print_log_entry(const Context& context, const HostEntry& row, bool one_line) {
  const LogEntry& entry = row.entry;
  const bool is_note = !entry.note.empty();
  const bool lacks_body = entry.size > 0 && entry.body.empty();
  const char* const direction = is_note ? "note" : entry.is_outgoing ? "sent" : "received";
  std::string text = is_note ? entry.note : stations::sml_of(entry);
  if (!is_note && (one_line || context.json)) text = stations::sml_on_one_line(text);
  if (context.json) {
    wire::Message json;
    json.set("at_ns", entry.at.ns).set("station", entry.station).set("host", row.host);
    json.set("service", row.service).set("number", entry.number).set("direction", direction);
    if (is_note) return context.line(json.set("text", text).to_json());
    json.set("stream", int{entry.stream}).set("function", int{entry.function});
    json.set("wants_reply", entry.wants_reply).set("size", std::int64_t{entry.size});
    if (lacks_body) json.set("body_omitted", true);
    return context.line(json.set("sml", text).to_json());
  }
  if (text.ends_with('\n')) text.pop_back();
  if (lacks_body) text += fmt::format(" (body of {} bytes not logged)", entry.size);
  context.printer->paragraph(fmt::format("{}  {}  {}  {:8}  {}", moment_text(entry.at),
                                         entry.station, row.host, direction, text));
}

/// Fails only if scheduling answers that it does not know the lot.
task::Task<Result<void>> check_lot_is_known(Context context, std::string lot) {
  using services::scheduling::Why;
  const Why::Question question{std::move(lot)};
  auto query =
      task::within(context.host().scheduler(),
                   services::scheduling::ask<Why>(context.process(), question), kSideQueryTimeout);
  const auto answer = co_await query;
  if (answer && !*answer && answer->error().cause == services::catalog::cause::kLotUnknown) {
    co_return std::unexpected(answer->error());
  }
  co_return Result<void>();
}

/// Reads each member's log from where the previous call left off.
class LogMerger {
 public:
  LogMerger(Context context, MessageOptions options)
      : context_(std::move(context)), options_(std::move(options)) {}

  /// Prints the new entries, and what is known to be missing.
  task::Task<Result<void>> print_new();

 private:
  struct Gap {
    std::string kind;
    std::string host;
    WallTime until;
    std::string text;
  };

  task::Task<void> read_service(std::string service);
  task::Task<Result<void>> read_member(std::string service, ProcessId member);
  void note_gaps(const std::string& service, const std::string& host, const LogPage& page,
                 bool is_new);
  void print_gaps(WallTime from);

  Context context_;
  MessageOptions options_;
  bool is_first_round_ = true;
  bool has_answer_ = false;
  std::string owner_;                ///< The last service that has the station.
  std::set<std::string> unrelated_;  ///< Services that do not have the station.
  std::map<ProcessId, std::uint64_t> cursors_;
  std::set<std::string> silent_;  ///< Members whose failure has been reported, as SERVICE@HOST.
  std::vector<HostEntry> rows_;
  std::vector<Gap> gaps_;
};

void LogMerger::note_gaps(const std::string& service, const std::string& host, const LogPage& page,
                          bool is_new) {
  const std::string member = service + "@" + host;
  if (is_new) {
    gaps_.push_back({"started", host, page.started,
                     fmt::format("{} has no messages from before its start at {}", member,
                                 moment_text(page.started))});
  }
  if (page.dropped_until.ns != 0) {
    gaps_.push_back({"dropped", host, page.dropped_until,
                     fmt::format("{} has dropped messages up to {}, because its log is full",
                                 member, moment_text(page.dropped_until))});
  }
  if (page.failover_at.ns != 0) {
    gaps_.push_back(
        {"failover", host, page.failover_at,
         fmt::format("{} took over the job at {}; the failed member's messages are lost", member,
                     moment_text(page.failover_at))});
  }
}

task::Task<Result<void>> LogMerger::read_member(std::string service, ProcessId member) {
  const std::string host = site_text(member.site(), context_.plant());
  LogFilter filter = options_.filter;
  WallTime latest;
  for (bool has_more = true; has_more;) {
    const bool is_new = !cursors_.contains(member);
    if (!is_new) {
      filter.after = cursors_[member];
      filter.last = 0;
    }
    auto page =
        co_await services::station_service::read_messages(context_.process(), member, filter);
    if (!page) co_return std::unexpected(page.error());
    has_answer_ = true;
    if (!filter.station.empty() && !page->has_station) {
      unrelated_.insert(service);
      break;
    }
    owner_ = service;
    note_gaps(service, host, *page, is_new);
    for (LogEntry& entry : page->entries) {
      latest = std::max(latest, entry.at);
      rows_.push_back({std::move(entry), host, service, latest});
    }
    cursors_[member] = page->cursor;
    has_more = page->has_more;
  }
  co_return Result<void>();
}

task::Task<void> LogMerger::read_service(std::string service) {
  const config::Service* const settings = context_.plant().service(service);
  std::map<SiteId, std::string> failures;
  if (settings != nullptr) {
    for (const SiteId site : settings->sites) failures[site] = "not running";
  }
  const Result<client::GroupView> view = co_await context_.process().look_up(service);
  const std::vector<ProcessId> members = view ? view->members : std::vector<ProcessId>();
  const std::string other_owner = std::exchange(owner_, {});
  for (const ProcessId member : members) {
    const Result<void> read = co_await read_member(service, member);
    failures.erase(member.site());
    if (!read) failures[member.site()] = read.error().text;
    if (read) silent_.erase(service + "@" + site_text(member.site(), context_.plant()));
  }
  if (!owner_.empty()) unrelated_.erase(service);
  if (owner_.empty()) owner_ = other_owner;
  if (unrelated_.contains(service)) co_return;
  for (const auto& [site, reason] : failures) {
    const std::string host = site_text(site, context_.plant());
    if (!silent_.insert(service + "@" + host).second) continue;
    gaps_.push_back({"no-answer",
                     host,
                     {},
                     fmt::format("{}@{} did not answer ({}); its messages are missing", service,
                                 host, reason)});
  }
}

/// Prints the gaps that end after `from`.
void LogMerger::print_gaps(WallTime from) {
  for (const Gap& gap : std::exchange(gaps_, {})) {
    if (gap.until.ns != 0 && gap.until <= from) continue;
    wire::Message json;
    json.set("gap", gap.kind).set("host", gap.host).set("notice", gap.text);
    if (gap.until.ns != 0) json.set("until_ns", gap.until.ns);
    context_.json ? context_.printer->problem_json(json.to_json())
                  : context_.printer->problem(harmless(gap.text));
  }
}

task::Task<Result<void>> LogMerger::print_new() {
  const LogFilter& filter = options_.filter;
  for (const char* service :
       {services::processing::kGroup, services::emulsion::kGroup, services::transport::kGroup}) {
    const bool is_transport = std::string_view(service) == services::transport::kGroup;
    if (is_transport && filter.station.empty() && !filter.lot.empty()) continue;
    co_await read_service(service);
  }
  std::ranges::sort(rows_, {}, [](const HostEntry& row) {
    return std::tie(row.sort_time, row.host, row.service, row.entry.number);
  });
  const bool is_first = std::exchange(is_first_round_, false);
  if (is_first && rows_.empty() && !owner_.empty() && !filter.lot.empty()) {
    const Result<void> known = co_await check_lot_is_known(context_, filter.lot);
    if (!known) co_return known;
  }
  const bool is_cut = is_first && filter.last > 0 && rows_.size() >= filter.last;
  if (is_cut) rows_.erase(rows_.begin(), rows_.end() - filter.last);
  // A member that started before a lot's first message has missed nothing of that job.
  if (is_first && !filter.lot.empty() && !rows_.empty()) {
    std::erase_if(gaps_, [this](const Gap& gap) {
      return gap.kind == "started" && gap.until <= rows_.front().entry.at;
    });
  }
  const WallTime from = is_cut ? rows_.front().entry.at : filter.from;
  for (const HostEntry& row : rows_) print_log_entry(context_, row, options_.one_line);
  if (is_first && rows_.empty() && !owner_.empty() && !context_.json && !options_.follow) {
    context_.line("no messages");
  }
  rows_.clear();
  print_gaps(from);
  if (!is_first || !owner_.empty()) co_return Result<void>();
  if (!has_answer_) co_return make_error(Errc::kUnknownGroup, "no station service has answered");
  co_return make_error(Errc::kRefused,
                       fmt::format("station '{}' has no message log: it is unknown or a manual "
                                   "tool; see cohort stations",
                                   harmless(filter.station)),
                       services::catalog::cause::kStationUnknown);
}

task::Task<Exit> show_station_messages(Context context, MessageOptions options) {
  const bool follows = options.follow;
  co_await respell(context, services::catalog::Target::kStation, &options.filter.station);
  LogMerger merger(context, std::move(options));
  while (true) {
    const Result<void> printed = co_await merger.print_new();
    if (!printed) co_return failed(context, printed.error(), false);
    if (!follows) co_return Exit::kOk;
    co_await context.host().scheduler().sleep_for(kMessagePollInterval);
    if (context.host().stopping()) co_return Exit::kOk;
  }
}

Result<void> complete_message_options(MessageOptions& options) {
  const WallTime now = wall_now();
  const auto from = parse_past(options.from, now);
  if (!from) return make_error(Errc::kInvalidArgument, "--from: " + from.error().text);
  const auto to = parse_past(options.to, now, BareDate::kLastSecond);
  if (!to) return make_error(Errc::kInvalidArgument, "--to: " + to.error().text);
  LogFilter& filter = options.filter;
  filter.from = from->value_or(WallTime());
  filter.to = to->value_or(WallTime());
  if (*to && filter.to < filter.from) {
    return make_error(Errc::kInvalidArgument, "--to is earlier than --from");
  }
  if (filter.last == 0 && filter.lot.empty() && !*from) filter.last = kDefaultMessageCount;
  return {};
}

}  // namespace

void add_station_messages(CLI::App& stations, Invocation& invocation) {
  const auto options = std::make_shared<MessageOptions>();
  CLI::App* const command = stations.add_subcommand(
      "messages", "Show the SECS messages exchanged with the stations, oldest first");
  command->add_option("STATION", options->filter.station, "station name (default: all)")
      ->check(require_text);
  add_filter_option(*command, "--lot", options->filter.lot,
                    "only the messages exchanged during this lot's jobs");
  command->add_option("--from", options->from, "start time, such as 14:30 or 10m (ago)")
      ->type_name("TIME")
      ->check(require_text);
  CLI::Option* const to =
      command->add_option("--to", options->to, "end time")->type_name("TIME")->check(require_text);
  command
      ->add_option("--last", options->filter.last,
                   "only the N newest messages (default: 100, or all with --lot or --from)")
      ->type_name("N")
      ->check(CLI::Range(std::uint32_t{1}, kMaxMessageCount));
  command->add_flag("--follow", options->follow, "keep printing new messages until Ctrl-C")
      ->excludes(to);
  command->add_flag("--one-line", options->one_line,
                    "print each message on one line, as --json always does");
  command->callback([&invocation, options] {
    invocation.follows = options->follow;
    invocation.prepare = [options](Invocation&, const config::PlantFile&) {
      return complete_message_options(*options);
    };
    invocation.run = [options](Context context) {
      return show_station_messages(std::move(context), *options);
    };
  });
}

}  // namespace cohort::cli
