/// recipes: list, approve, compare, download, upload: what people have released and approved,
/// and what stations hold.
#include <fmt/format.h>

#include <algorithm>

#include "platform/config/files.h"
#include "services/clients/recipes/api.h"
#include "services/clients/station_service/api.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/derived/derived_commands.h"
#include "services/programs/cli/equipment/recipe_comparison.h"
#include "services/programs/cli/lots/scheduling_calls.h"
#include "services/programs/cli/output_path.h"
#include "services/programs/cli/spellings.h"
#include "stations/model/recipe_text.h"

namespace cohort::cli {

namespace {

namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;
using scheduling::Recipes;
using wire::Message;

struct RecipeOptions {
  std::string station;
  std::string recipe;
  std::string file;    ///< of upload; empty: none
  std::string reason;  ///< of approve
  bool withdraws = false;
};

/// All pages. `station`: empty: of all stations.
task::Task<Result<Recipes>> read_approved(Context context, std::string station) {
  Recipes approved;
  Recipes::Question question;
  question.station = std::move(station);
  do {
    question.offset = static_cast<std::int64_t>(approved.recipes.size());
    Result<Recipes> page = co_await scheduling::ask<Recipes>(context.process(), question);
    if (!page) co_return page;
    approved.service = page->service;
    approved.total = page->recipes.empty() ? 0 : page->total;
    std::ranges::move(page->recipes, std::back_inserter(approved.recipes));
  } while (static_cast<std::int64_t>(approved.recipes.size()) < approved.total);
  co_return approved;
}

task::Task<Exit> list_recipes(Context context) {
  const auto approved = co_await read_approved(context, std::string());
  if (!approved) co_return failed_at(context, scheduling::kGroup, approved.error(), false);
  if (context.json) {
    context.line(Message().set("recipes", wire::to_message(*approved).list("recipes")).to_json());
    co_return Exit::kOk;
  }
  Table table("RECIPE|FAMILY|VERSION|>TIME|STATE|APPROVED FOR|REASON");
  for (const Recipes::Row& recipe : approved->recipes) {
    std::vector<std::string> tools;
    tools.reserve(recipe.bodies.size());
    for (const Recipes::Body& body : recipe.bodies) tools.push_back(body.tool);
    table.row({recipe.recipe, recipe.family, recipe.version, length_text(recipe.time_ms),
               recipe.state, cell(tools), cell(recipe.reason)});
  }
  context.printer->table(table);
  co_return Exit::kOk;
}

/// One row of the comparison, and for people what differs.
task::Task<Result<Message>> compare_one(Context context, StationRecipe about, Recipes::Row recipe) {
  const auto held = co_await fetch_station_recipe(context, about, true);
  if (!held) co_return std::unexpected(held.error());
  const ExpectedRecipe expected = expected_recipe(&recipe, *held);
  const std::string state = state_of(*held, expected);
  Message row;
  row.set("recipe", recipe.recipe).set("approved", expected.version);
  row.set("held", version_of(*held, expected)).set("state", state);
  std::string difference = held->text("fault");
  if (state == "differs") {
    difference = co_await describe_difference(context, std::move(about), *held, expected);
  }
  if (!difference.empty()) row.set("difference", difference);
  co_return row;
}

void print_comparison(const Context& context, const std::string& station,
                      const Message::List& rows) {
  Table table({{"RECIPE"}, {"APPROVED"}, {"AT " + harmless(station)}, {"STATE"}});
  for (const Message& row : rows) {
    table.row({row.text("recipe"), cell(row.text("approved")), cell(row.text("held")),
               row.text("state")});
  }
  context.printer->table(table);
  for (const Message& row : rows) {
    if (row.has("difference")) context.line(harmless(row.text("difference")));
  }
}

task::Task<Exit> compare(Context context, std::string station) {
  co_await respell(context, services::catalog::Target::kStation, &station);
  const auto approved = co_await read_approved(context, station);
  if (!approved) co_return failed_at(context, scheduling::kGroup, approved.error(), false);
  Message::List rows;
  bool is_same = true;
  for (const Recipes::Row& recipe : approved->recipes) {
    StationRecipe about{approved->service, station, recipe.recipe};
    auto row = co_await compare_one(context, std::move(about), recipe);
    if (!row) co_return failed_at(context, approved->service, row.error(), false);
    const std::string state = row->text("state");
    is_same = is_same && (state == "same" || state == "not approved");
    rows.push_back(std::move(*row));
  }
  if (context.json) {
    Message all;
    all.set("station", station).set("recipes", std::move(rows));
    context.line(all.to_json());
  } else {
    print_comparison(context, station, rows);
  }
  co_return is_same ? Exit::kOk : Exit::kRefused;
}

void print_lines(const Context& context, std::string_view text) {
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    context.line(harmless(text.substr(0, end)));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
}

void print_upload(const Context& context, const Message& held, const ExpectedRecipe& expected,
                  const std::string& approved) {
  const bool is_text = held.has("text");
  if (is_text) print_lines(context, held.text("text"));
  if (!is_text) {
    context.line(fmt::format("{}, {} bytes with SHA-256 {}", held.text("format"),
                             held.integer("size"), held.text("sha256")));
  }
  context.line("");
  const std::string state = state_of(held, expected);
  if (state == "not approved") {
    return context.line("this recipe is not approved for this station");
  }
  if (state == "same") return context.line("identical to the approved recipe");
  context.line(approved.empty() ? "differs from the approved recipe"
                                : "differs from the approved recipe (-):");
  if (is_text) print_lines(context, stations::recipe_difference(approved, held.text("text")));
}

std::string body_in(const Message& held) {
  const Bytes encoded = held.bytes("body");
  return held.has("text") ? held.text("text") : std::string(encoded.begin(), encoded.end());
}

/// As the maker's own programs have it.
Result<void> write_body(const std::string& path, const Message& held) {
  const auto content = stations::content_of(body_in(held));
  if (!content) return std::unexpected(content.error());
  const std::string body(content->bytes.begin(), content->bytes.end());
  const Result<void> written = config::write_file(path, body);
  return written ? written : make_error(Errc::kRefused, written.error().text);
}

/// Null: there is none of that name for the station.
const Recipes::Row* find_recipe(const Recipes& approved, const std::string& name) {
  const auto found = std::ranges::find(approved.recipes, name, &Recipes::Row::recipe);
  return found == approved.recipes.end() ? nullptr : &*found;
}

/// Errors: kInvalidArgument.
Result<Recipes::Row> known_recipe(const Recipes& approved, const RecipeOptions& options) {
  const Recipes::Row* const recipe = find_recipe(approved, options.recipe);
  if (recipe != nullptr) return *recipe;
  return make_error(Errc::kInvalidArgument, "no recipe '" + options.recipe + "' for station " +
                                                options.station + "; see cohort recipes list");
}

task::Task<Exit> download(Context context, RecipeOptions options) {
  co_await respell(context, services::catalog::Target::kStation, &options.station);
  const auto approved = co_await read_approved(context, options.station);
  if (!approved) co_return failed_at(context, scheduling::kGroup, approved.error(), false);
  const auto recipe = known_recipe(*approved, options);
  if (!recipe) co_return failed(context, recipe.error(), false);
  if (recipe->state != dispatch::to_string(dispatch::RecipeState::kReleased)) {
    const Error error{Errc::kRefused, "recipe " + options.recipe + " is " + recipe->state +
                                          ", not released: " + recipe->reason};
    co_return failed(context, error, true);
  }
  const services::station_service::RecipeDownload request{options.station, options.recipe,
                                                          recipe->text, recipe->bodies};
  const auto held = co_await services::station_service::download_recipe(
      context.process(), approved->service, request, context.person());
  if (!held) co_return failed_at(context, approved->service, held.error(), true);
  const std::string version = version_of(*held, expected_recipe(&*recipe, *held));
  context.line(context.json ? held->to_json()
                            : harmless("station " + options.station + " now has version " +
                                       version + " of recipe " + options.recipe));
  co_return Exit::kOk;
}

task::Task<Exit> upload(Context context, RecipeOptions options) {
  co_await respell(context, services::catalog::Target::kStation, &options.station);
  const auto approved = co_await read_approved(context, options.station);
  if (!approved) co_return failed_at(context, scheduling::kGroup, approved.error(), false);
  StationRecipe about{approved->service, options.station, options.recipe};
  auto held = co_await fetch_station_recipe(context, std::move(about), false);
  if (held && held->has("fault")) held = make_error(Errc::kRefused, held->text("fault"));
  if (!held) co_return failed_at(context, approved->service, held.error(), false);
  const ExpectedRecipe expected = expected_recipe(find_recipe(*approved, options.recipe), *held);
  const std::string text = co_await expected_text(context, expected);
  const bool is_there = held->flag("held");
  if (is_there && !options.file.empty()) {
    const Result<void> written = write_body(options.file, *held);
    if (!written) co_return failed(context, written.error(), false);
    held->erase("body");
  } else if (!options.file.empty()) {
    context.printer->warning(
        "--output has no effect, because the station does not have the recipe");
  }
  if (const auto allowed = context.printer->check_strict(); !allowed) {
    context.printer->problem(allowed.error().text);
    co_return Exit::kUsage;
  }
  if (context.json) {
    context.line(held->set("approved", text).to_json());
  } else if (is_there) {
    print_upload(context, *held, expected, text);
  } else {
    context.line(harmless("station " + options.station + " has no recipe " + options.recipe));
  }
  co_return Exit::kOk;
}

/// Why the station's body cannot be approved; empty: it can.
std::string approval_obstacle(const RecipeOptions& options, const Recipes::Row& recipe,
                              const Message& held) {
  if (options.withdraws) return {};
  if (held.has("fault")) return held.text("fault");
  if (!held.flag("held")) {
    return "station " + options.station + " has no recipe " + options.recipe;
  }
  if (!held.has("sha256")) return "the station's service runs an older release; upgrade it first";
  const bool is_the_plants = held.text("text") == recipe.text;
  return is_the_plants
             ? "station " + options.station +
                   " uses the recipe from the plant file, which needs no separate approval"
             : "";
}

Arguments approval_of(const RecipeOptions& options, const Message& held) {
  Arguments arguments{{"recipe", options.recipe},
                      {"tool", held.text("tool")},
                      {"reason", options.reason},
                      {"format", std::string(dispatch::to_string(stations::BodyFormat::kText))}};
  if (options.withdraws) return arguments;
  if (dispatch::parse<stations::BodyFormat>(held.text("format")))
    arguments["format"] = held.text("format");
  arguments["size"] = std::to_string(held.integer("size"));
  arguments["sha256"] = held.text("sha256");
  return arguments;
}

task::Task<Exit> approve(Context context, RecipeOptions options) {
  co_await respell(context, services::catalog::Target::kStation, &options.station);
  const auto approved = co_await read_approved(context, options.station);
  if (!approved) co_return failed_at(context, scheduling::kGroup, approved.error(), false);
  const auto recipe = known_recipe(*approved, options);
  if (!recipe) co_return failed(context, recipe.error(), false);
  StationRecipe about{approved->service, options.station, options.recipe};
  const auto held = co_await fetch_station_recipe(context, std::move(about), options.withdraws);
  if (!held) co_return failed_at(context, approved->service, held.error(), false);
  const std::string obstacle = approval_obstacle(options, *recipe, *held);
  if (!obstacle.empty()) co_return failed(context, {Errc::kRefused, obstacle}, true);
  const Arguments arguments = approval_of(options, *held);
  const std::string done = services::catalog::fill_in(
      options.withdraws
          ? "approval of recipe {recipe} withdrawn for {tool}"
          : "recipe {recipe} is approved for {tool}: {size} bytes with SHA-256 {sha256}",
      arguments);
  const auto* const command = services::catalog::find_command("recipes approve");
  const Exit given = co_await run_command(context, command, arguments, done);
  if (given != Exit::kOk || context.dry_run || options.withdraws) co_return given;
  std::string body = body_in(*held);
  const Result<void> kept =
      co_await services::recipes::keep_body(context.process(), std::move(body));
  if (kept) co_return Exit::kOk;
  const Error error{
      kept.error().code,
      "the recipe is approved and will be checked, but its body is not stored on all members: " +
          kept.error().text + "; approve it again"};
  co_return failed(context, error, true);
}

void add_compare(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<RecipeOptions>();
  CLI::App* const command = parent.add_subcommand(
      "compare", "Compare a station's recipes with the approved ones; exits with 1 if they differ");
  command->add_option("STATION", options->station, "station name")->required();
  command->callback([&invocation, options] {
    invocation.run = [options](Context context) { return compare(context, options->station); };
  });
}

/// A command about one recipe at one station.
CLI::App* add_command(CLI::App& parent, const char* name, const char* about,
                      const std::shared_ptr<RecipeOptions>& options) {
  CLI::App* const command = parent.add_subcommand(name, about);
  command->add_option("STATION", options->station, "station name")->required();
  command->add_option("RECIPE", options->recipe, "recipe name")->required();
  return command;
}

void add_download(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<RecipeOptions>();
  add_command(parent, "download", "Send the approved recipe to a station", options)
      ->callback([&invocation, options] {
        invocation.changes = true;
        invocation.run = [options](Context context) { return download(context, *options); };
      });
}

void add_upload(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<RecipeOptions>();
  CLI::App* const command =
      add_command(parent, "upload",
                  "Show a station's recipe and its differences from the approved one", options);
  command->add_option("--output,--file", options->file, "write the recipe's body to this file")
      ->type_name("FILE");
  command->callback([&invocation, options] {
    invocation.prepare = [options](Invocation&, const config::PlantFile& plant) {
      return check_output_path(options->file, plant);
    };
    invocation.run = [options](Context context) { return upload(context, *options); };
  });
}

void add_approve(CLI::App& parent, Invocation& invocation) {
  const auto options = std::make_shared<RecipeOptions>();
  CLI::App* const command =
      add_command(parent, "approve",
                  "Approve a station's current recipe for all tools of the same kind", options);
  command->add_option("--reason", options->reason, "reason, for the audit trail")
      ->type_name("TEXT")
      ->required();
  command->add_flag("--withdraw", options->withdraws,
                    "withdraw the approval; these tools then use their own recipes");
  command->callback([&invocation, options] {
    invocation.changes = invocation.foresees = true;
    invocation.run = [options](Context context) { return approve(context, *options); };
  });
}

}  // namespace

void add_recipe_commands(CLI::App& app, Invocation& invocation) {
  CLI::App* const parent = app.add_subcommand(
      "recipes", "Manage approved recipes and compare them with the stations' copies");
  parent->require_subcommand(0, 1);
  parent->callback([&invocation] {
    if (!invocation.run) invocation.run = list_recipes;
  });
  parent->add_subcommand("list", "List the approved recipes (default)")->callback([&invocation] {
    invocation.run = list_recipes;
  });
  add_compare(*parent, invocation);
  add_approve(*parent, invocation);
  add_download(*parent, invocation);
  add_upload(*parent, invocation);
}

}  // namespace cohort::cli
