/// tools: what the members of a group hold in their tools.
#include <algorithm>
#include <string>
#include <variant>
#include <vector>

#include "platform/config/workstations.h"
#include "platform/tools/described.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using tools::ToolDescription;
using tools::ToolReport;
using wire::Message;

struct ToolOptions {
  std::string group;
  std::string tool;
  bool all = false;
};

/// A list within a row is shown by its length, a message as JSON.
std::string cell_of(const Message& row, const std::string& field) {
  const Message::Value* const value = row.find(field);
  if (value == nullptr) return std::string(kNothing);
  if (const auto* list = std::get_if<Message::List>(value)) return std::to_string(list->size());
  if (const auto* inner = std::get_if<Message>(value)) return harmless(inner->to_json());
  return harmless(field_text(row, field));
}

void print_rows(const Context& context, const Message::List& rows) {
  Columns<Message> columns;
  for (const auto& [field, value] : rows.front().fields()) {
    columns.emplace_back(field, [name = field](const Message& row) { return cell_of(row, name); });
  }
  print_table(context, rows, columns);
}

/// Each list as a table, then the lists of its rows: semaphores, then the holders of each and those
/// that wait for it.
void print_lists(const Context& context, const Message& holds, const std::string& title) {
  for (const auto& [field, value] : holds.fields()) {
    const auto* const rows = std::get_if<Message::List>(&value);
    if (rows == nullptr || rows->empty()) continue;
    context.line(title + ": " + field);
    print_rows(context, *rows);
    for (const Message& row : *rows) {
      print_lists(context, row, title + " " + harmless(row.text("name", row.text("key"))));
    }
  }
}

void print_tool(const Context& context, const ToolDescription& tool) {
  if (tool.what.has("error")) {
    return context.line(tool.kind + ": " + harmless(tool.what.text("error")));
  }
  const auto holds_something = [](const auto& field) {
    const auto* const rows = std::get_if<Message::List>(&field.second);
    return rows != nullptr && !rows->empty();
  };
  const auto& fields = tool.what.fields();
  if (std::none_of(fields.begin(), fields.end(), holds_something)) {
    return context.line(tool.kind + ": empty");
  }
  print_lists(context, tool.what, tool.kind);
}

Message to_message(const std::vector<ToolReport>& reports) {
  Message::List members;
  for (const ToolReport& report : reports) {
    Message::List tools;
    for (const ToolDescription& tool : report.tools) {
      tools.emplace_back().set("tool", tool.kind).set("holds", tool.what);
    }
    members.emplace_back().set("process", report.process).set("tools", std::move(tools));
  }
  Message message;
  message.set("members", std::move(members));
  return message;
}

/// Copies are alike: one member's word is enough, unless all are asked for.
void choose(std::vector<ToolReport>& reports, const client::GroupView& view,
            const ToolOptions& options) {
  const auto age = [&](const ToolReport& report) {
    return std::find(view.members.begin(), view.members.end(), report.process);
  };
  std::sort(reports.begin(), reports.end(),
            [&](const ToolReport& a, const ToolReport& b) { return age(a) < age(b); });
  if (!options.all && reports.size() > 1) reports.resize(1);
  if (options.tool.empty()) return;
  for (ToolReport& report : reports) {
    std::erase_if(report.tools,
                  [&](const ToolDescription& tool) { return tool.kind != options.tool; });
  }
}

Exit no_such_tool(const Context& context, const ToolOptions& options) {
  context.printer->problem("the members of group '" + harmless(options.group) +
                           "' have no toolkit component '" + harmless(options.tool) +
                           "'; run cohort toolkit " + harmless(options.group) +
                           " to list the components");
  return Exit::kRefused;
}

task::Task<Exit> show_tools(Context context, ToolOptions options) {
  const auto view = co_await find_group(context, options.group);
  if (!view) co_return failed(context, view.error(), false);
  auto reports = co_await tools::describe_tools(context.process(), view->group);
  if (!reports && reports.error().code == Errc::kRefused &&
      !config::is_workstation_bundle(context.plant())) {
    context.printer->problem("the members of group '" + harmless(options.group) +
                             "' use no toolkit components that can be inspected");
    co_return Exit::kRefused;
  }
  if (!reports) co_return failed(context, reports.error(), false);
  choose(*reports, *view, options);
  const bool none = std::all_of(reports->begin(), reports->end(),
                                [](const ToolReport& report) { return report.tools.empty(); });
  if (none && !options.tool.empty()) co_return no_such_tool(context, options);
  const Result<Message> answer = to_message(*reports);
  co_return show(context, answer, [&](const Message&) {
    for (const ToolReport& report : *reports) {
      context.line("member " + to_string(report.process) + " at " +
                   site_text(report.process.site(), context.plant()));
      for (const ToolDescription& tool : report.tools) print_tool(context, tool);
    }
  });
}

}  // namespace

void add_tool_commands(CLI::App& app, Invocation& invocation) {
  const auto command = add_command(app, invocation, "toolkit",
                                   "Show the state of a group's toolkit components", show_tools);
  command->alias("tools");
  command->add_option("GROUP", command.options.group, "group name")->required();
  command->add_option("NAME", command.options.tool,
                      "only this component: semaphores, configuration, boards, schedule, actions, "
                      "requests, transactions");
  command->add_flag("--all", command.options.all, "show every member, not only the oldest");
}

}  // namespace cohort::cli
