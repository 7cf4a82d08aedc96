/// audit: list, export, verify.
#include <fmt/format.h>

#include <limits>
#include <sstream>

#include "platform/config/files.h"
#include "services/clients/authorization/chain.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/operators/trail_reading.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"
#include "services/programs/cli/users/audit_rows.h"

namespace cohort::cli {

namespace {

namespace operators = services::operators;
using operators::TrailRow;
using wire::Message;
using Records = std::vector<TrailRow>;

struct AuditOptions {
  std::uint64_t count = 50;
};

std::vector<Message> fields_of(const Records& records) {
  std::vector<Message> fields;
  for (const TrailRow& record : records) fields.push_back(record.fields_of);
  return fields;
}

void print_records(const Context& context, const Records& records, std::uint64_t first) {
  print_table(context, audit_rows(fields_of(records), static_cast<std::int64_t>(first)),
              {{"RECORDS", "numbers"},
               {"TIME", "at_ns", moment_field},
               {"USER", "who"},
               {"SERVICE", "service"},
               {"COMMAND", "command"},
               {"DETAILS", "what"},
               {"REASON", "reason"},
               {"CHANGES", "changes"},
               {"OUTCOME", "outcome"}});
}

task::Task<Exit> list_records(Context context, AuditOptions options) {
  constexpr std::uint64_t kNone = std::numeric_limits<std::int64_t>::max();
  const operators::TrailQuery end{kNone};
  const auto known = co_await operators::ask(context.process(), end);
  if (!known) co_return failed(context, known.error(), false);
  const std::uint64_t first = known->last > options.count ? known->last - options.count + 1 : 1;
  auto records = co_await operators::read_trail(context.process(), first);
  if (!records) co_return failed(context, records.error(), false);
  if (context.json) {
    for (const TrailRow& record : *records) context.line(record.line);
    co_return Exit::kOk;
  }
  // An outcome stands on the row of its command, which may be older than the records asked for.
  const auto wanted = static_cast<std::uint64_t>(operators::first_wanted(fields_of(*records)));
  if (wanted < first) records = co_await operators::read_trail(context.process(), wanted);
  if (!records) co_return failed(context, records.error(), false);
  print_records(context, *records, first);
  co_return Exit::kOk;
}

/// Checks the lines of the whole trail in order, and prints them if asked to.
struct TrailReader {
  const Context& context;
  bool prints;
  operators::ChainCheck check = {};
  Result<void> sound = {};  ///< The first fault.
  std::uint64_t next = 1;

  void take(std::uint64_t number, std::string_view line) {
    if (number < next) return;
    if (number > next && next == 1) {
      context.printer->warning(fmt::format(
          "records 1 to {} are not stored at this site; use another --site, or the archived files",
          number - 1));
    }
    next = number + 1;
    if (sound) sound = check.next(line);
    // An export ends before the first record that cannot be trusted.
    if (sound && prints) context.line(line);
  }
};

/// Reads the site's audit files up to the records that the service itself keeps, and then those.
task::Task<Result<void>> read_whole_trail(Context context, TrailReader* reader) {
  operators::prefer_local_reads(context.process());
  while (reader->sound) {
    const operators::TrailQuery recent{reader->next};
    const auto page = co_await operators::ask(context.process(), recent);
    if (!page) co_return std::unexpected(page.error());
    if (page->records.empty()) break;
    const auto kept = static_cast<std::uint64_t>(page->records.front().fields_of.integer("number"));
    for (std::uint64_t before = 0; reader->next < kept && reader->next != before;) {
      const operators::StoredLinesQuery older{before = reader->next};
      const auto stored = co_await operators::ask(context.process(), older);
      if (!stored && stored.error().code != Errc::kRefused)
        co_return std::unexpected(stored.error());
      if (!stored) break;
      std::istringstream lines(std::string(stored->lines.begin(), stored->lines.end()));
      std::string line;
      for (auto number = stored->first; number < kept && std::getline(lines, line); ++number)
        reader->take(number, line);
    }
    std::uint64_t number = kept;
    for (const TrailRow& record : page->records) reader->take(number++, record.line);
  }
  co_return context.printer->check_strict();
}

task::Task<Exit> export_records(Context context) {
  TrailReader reader{context, /*prints=*/true};
  const Result<void> read = co_await read_whole_trail(context, &reader);
  if (!read) co_return failed(context, read.error(), false);
  if (reader.sound) co_return Exit::kOk;
  context.printer->problem(fmt::format(
      "the export is incomplete: {}. Use another --site, or the audit files of a backup",
      harmless(reader.sound.error().text)));
  co_return Exit::kRefused;
}

Exit verdict(Printer& printer, bool json, const operators::ChainCheck& check,
             const Result<void>& sound) {
  const std::uint64_t first = check.records() == 0 ? 0 : check.last() - check.records() + 1;
  if (json) {
    Message answer;
    answer.set("sound", sound.has_value()).set("records", check.records());
    answer.set("first", first).set("last", check.last());
    if (!sound) answer.set("error", sound.error().text);
    printer.line(answer.to_json());
  }
  // The JSON output keeps its released wording.
  const char* const finding = json ? "each follows from the one before" : "hash chain intact";
  const std::string verdict =
      check.records() == 0 ? "no records"
                           : fmt::format("records {} to {}: {}", first, check.last(), finding);
  if (!sound) {
    printer.problem("audit trail verification failed: " + harmless(sound.error().text));
    return Exit::kRefused;
  }
  // Programs that were written for 27fe7dc look for the sentence.
  printer.line(json ? "\"" + verdict + "\"" : verdict);
  return Exit::kOk;
}

task::Task<Exit> verify_plant(Context context) {
  TrailReader reader{context, /*prints=*/false};
  const Result<void> read = co_await read_whole_trail(context, &reader);
  if (!read) co_return failed(context, read.error(), false);
  co_return verdict(*context.printer, context.json, reader.check, reader.sound);
}

Exit verify_files(const std::vector<std::string>& files, bool json, Printer& printer) {
  operators::ChainCheck check;
  for (const std::string& name : files) {
    auto file = config::open_input_file(name);
    if (!file) {
      printer.problem(file.error().text);
      return Exit::kUsage;
    }
    if (file->peek() == EOF) printer.warning(name + ": the file is empty");
    if (const auto allowed = printer.check_strict(); !allowed) {
      printer.problem(allowed.error().text);
      return Exit::kUsage;
    }
    for (std::string line; std::getline(*file, line);) {
      const Result<void> sound = check.next(line);
      if (!sound)
        return verdict(printer, json, check,
                       make_error(sound.error().code, name + ": " + sound.error().text));
    }
  }
  return verdict(printer, json, check, {});
}

}  // namespace

void add_audit_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const audit =
      app.add_subcommand("audit", "Show, export and verify the audit trail of commands");
  audit->require_subcommand(0, 1);
  const auto shown =
      add_command(*audit, invocation, "list",
                  "List the latest commands and their outcomes (default)", list_records);
  shown->add_option("--last", shown.options.count, "number of records (default 50)")
      ->type_name("N");
  // A long trail takes longer than --timeout.
  audit->add_subcommand("export", "Print the whole trail, one JSON object per line")
      ->callback([&invocation] {
        invocation.run = export_records;
        invocation.follows = true;
      });
  const auto files = std::make_shared<std::vector<std::string>>();
  CLI::App* const verify = audit->add_subcommand(
      "verify",
      "Check that no record was changed, removed or inserted; reports the first bad record");
  verify->add_option(
      "FILES", *files,
      "files from a site's audit folder, in order (default: the running plant's whole trail)");
  verify->callback([&invocation, files] {
    if (files->empty()) {
      invocation.run = verify_plant;
      invocation.follows = true;
      return;
    }
    invocation.offline = [files](const Invocation& asked, Printer& printer) {
      return verify_files(*files, asked.json, printer);
    };
  });
}

}  // namespace cohort::cli
