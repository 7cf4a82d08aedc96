#include "services/programs/cli/derived/values_option.h"

#include <fmt/ranges.h>

#include <filesystem>

#include "platform/config/files.h"
#include "platform/config/output_file.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/result_file/result_file.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/output_path.h"

namespace cohort::cli {
namespace {

namespace catalog = services::catalog;
namespace scheduling = services::scheduling;
using services::results::FileResults;
using services::results::read_result_file;
using services::results::result_layout_options;

constexpr std::size_t kMaxResultFileBytes = std::size_t{64} << 20U;

/// Removes an option that is no field of the command from the arguments, and returns its value.
std::string take_option(Arguments& arguments, std::string_view name) {
  const auto node = arguments.extract(fmt::format("--{}", name));
  return node ? node.mapped() : std::string();
}

Result<sensors::Layout> take_layout(Arguments& arguments) {
  Result<sensors::Layout> layout;
  if (const std::string path = take_option(arguments, "layout"); !path.empty()) {
    const Result<std::string> text = config::read_text_file(path);
    if (!text) return std::unexpected(text.error());
    layout = sensors::parse_layout_file(*text, path, result_layout_options());
  }
  for (const sensors::LayoutOption& option : result_layout_options()) {
    const std::string given = take_option(arguments, option.name);
    if (layout && !given.empty()) (*layout)[std::string(option.name)] = catalog::split_list(given);
  }
  return layout;
}

Result<std::string> read_result_bytes(const std::string& path) {
  auto in = config::open_input_file(path);
  if (!in) return std::unexpected(in.error());
  std::string bytes;
  for (char letter = 0; bytes.size() <= kMaxResultFileBytes && in->get(letter);) bytes += letter;
  if (in->bad()) return make_error(Errc::kIo, "cannot read " + path);
  if (bytes.size() > kMaxResultFileBytes)
    return make_error(Errc::kLimit, path + " is larger than 64 MiB");
  return bytes;
}

void print_file_results(const Context& context, const FileResults& results,
                        const scheduling::LotDetail& lot) {
  context.line(harmless(fmt::format("read {}", fmt::join(results.remarks, "; "))));
  Table table("QUANTITY|>SLOT|WAFER|VALUES");
  for (const auto& [quantity, slot, values] : results.entries) {
    const auto wafer = std::ranges::find(lot.wafer_slots, slot, &scheduling::LotDetail::Slot::slot);
    const bool is_named = wafer != lot.wafer_slots.end();
    table.row({quantity, is_named ? cell(slot) : cell(""), cell(is_named ? wafer->wafer : ""),
               fmt::format("{}", fmt::join(values, ", "))});
  }
  context.printer->table(table);
}

/// The files that the options name. They are opened first, so that a wrong path is the first error.
struct ValueFiles {
  sensors::Layout layout;
  std::string source;
  table::TableFile results;
  std::optional<config::OutputFile> saved_layout;
};

Result<ValueFiles> open_value_files(const Context& context, const std::string& path,
                                    Arguments& arguments) {
  const Result<sensors::Layout> layout = take_layout(arguments);
  if (!layout) return std::unexpected(layout.error());
  const Result<std::string> bytes = read_result_bytes(path);
  const auto file =
      bytes ? table::TableFile::from_bytes(*bytes, path) : std::unexpected(bytes.error());
  if (!file) return std::unexpected(file.error());
  const Bytes digest = services::operators::sha256(Bytes(bytes->begin(), bytes->end()));
  ValueFiles files{
      *layout,
      fmt::format("{} (SHA-256 {})", harmless(std::filesystem::path(path).filename().native()),
                  services::operators::to_hex(digest)),
      *file, std::nullopt};
  const std::string saved = take_option(arguments, "save-layout");
  if (saved.empty()) return files;
  if (auto allowed = config::check_not_an_input(saved, {path, context.plant().path}); !allowed)
    return std::unexpected(allowed.error());
  auto output = config::OutputFile::create(saved);
  if (!output) return std::unexpected(output.error());
  files.saved_layout = std::move(*output);
  return files;
}

Result<void> apply_result_file(const Context& context, ValueFiles& files,
                               const scheduling::LotDetail& lot, Arguments& arguments) {
  const auto results = read_result_file(files.results, files.layout, lot);
  if (!results) return std::unexpected(results.error());
  if (!context.json) print_file_results(context, *results, lot);
  arguments["values"] = catalog::join_list(results->items());
  arguments["source"] = files.source;
  if (!files.saved_layout) return {};
  files.saved_layout->stream() << sensors::format_layout_file(files.layout, result_layout_options(),
                                                              "lots track-out");
  return files.saved_layout->commit();
}

/// Makes the step that a correction names look like the lot's current one, with its slots of then.
Result<void> plan_recorded_step(scheduling::LotDetail& lot, const Arguments& arguments) {
  const auto step = std::ranges::find_if(
      lot.history.rbegin(), lot.history.rend(), [&](const scheduling::StepRow& row) {
        const std::int64_t pass = row.pass.value_or(0);
        return !row.is_void && !row.is_skipped() &&
               catalog::integer_of(arguments, "pass").value_or(pass) == pass &&
               (arguments.contains("op")
                    ? row.details.operation == catalog::text_of(arguments, "op")
                    : row.step == catalog::integer_of(arguments, "step"));
      });
  if (step == lot.history.rend() || step->quantities.empty())
    return make_error(Errc::kRefused,
                      fmt::format("lot {} has no recorded values for this step", lot.lot));
  lot.next_step = {.awaits_track_out = true};
  for (const scheduling::QuantityRow& quantity : step->quantities) {
    lot.next_step->values.push_back({quantity.name, quantity.unit});
    for (const scheduling::ValueRow& value : quantity.values) {
      std::erase_if(lot.wafer_slots, [&](const auto& now) {
        return now.slot == value.slot || now.wafer == value.wafer;
      });
      if (value.slot != 0) lot.wafer_slots.push_back({value.slot, value.wafer});
    }
  }
  return {};
}

}  // namespace

void add_values_options(CLI::App& command, const std::shared_ptr<Arguments>& arguments) {
  CLI::Option* file = nullptr;
  const auto add = [&](const sensors::LayoutOption& option) {
    const std::string name = fmt::format("--{}", option.name);
    const std::string help(option.help);
    const auto store = [arguments, name](const std::vector<std::string>& items) {
      (*arguments)[name] = catalog::join_list(items);
    };
    CLI::Option* added = nullptr;
    if (option.kind == sensors::LayoutOption::Kind::kFlag) {
      added = command.add_flag_callback(name, [store] { store({"true"}); }, help);
    } else {
      added = command.add_option_function<std::vector<std::string>>(name, store, help)
                  ->allow_extra_args(false)
                  ->check(require_text)
                  ->type_name(std::string(option.type));
      if (option.kind == sensors::LayoutOption::Kind::kText) added->expected(1);
    }
    if (file != nullptr) added->needs(file);
    return added->group("Results from a file");
  };
  using Kind = sensors::LayoutOption::Kind;
  file = add({"values", Kind::kText, "FILE", "read the values from a tool's result table"})
             ->excludes("--value")
             ->excludes("--source");
  add({"layout", Kind::kText, "FILE", "read the options below from a saved layout"});
  add({"save-layout", Kind::kText, "FILE", "save the options below for the tool's next file"});
  for (const sensors::LayoutOption& option : result_layout_options()) add(option);
}

task::Task<Result<void>> read_values_option(Context context, const catalog::Command* command,
                                            Arguments* arguments) {
  const std::string path = take_option(*arguments, "values");
  if (path.empty()) co_return Result<void>();
  Result<ValueFiles> files = open_value_files(context, path, *arguments);
  // A local I/O error must not be mistaken for an unreachable plant.
  if (!files) co_return make_error(Errc::kRefused, files.error().text);
  const scheduling::LotDetail::Question question{catalog::text_of(*arguments, "lot")};
  auto lot = co_await scheduling::ask<scheduling::LotDetail>(context.process(), question);
  if (!lot) co_return std::unexpected(lot.error());
  Result<void> done;
  if (command->name == "lots correct") done = plan_recorded_step(*lot, *arguments);
  if (done) done = apply_result_file(context, *files, *lot, *arguments);
  if (!done) done.error().code = Errc::kRefused;
  co_return done;
}

}  // namespace cohort::cli
