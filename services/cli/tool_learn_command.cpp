/// tool learn: writes a first profile.
#include <memory>

#include "platform/config/files.h"
#include "services/cli/command.h"
#include "services/cli/commands.h"
#include "services/cli/tool_target.h"
#include "stations/integration/first_profile.h"

namespace cohort::cli {
namespace {

struct LearnOptions {
  ToolAddress tool;
  std::string messages;
};

/// The present values of what says more by them.
std::map<std::uint64_t, secs::Item> ask_values(stations::ToolTalk& talk,
                                               const stations::ToolLists& lists) {
  const std::vector<std::uint64_t> ids = variables_to_ask(lists);
  std::map<std::uint64_t, secs::Item> values;
  if (ids.empty()) return values;
  secs::Item::List wanted;
  for (const std::uint64_t id : ids) wanted.push_back(secs::Item::identifier(id));
  const auto reply = talk.ask({1, 3, true, secs::Item::list(std::move(wanted))});
  if (!reply || !reply->item || reply->item->size() != ids.size()) return values;
  for (std::size_t i = 0; i < reply->item->items().size(); ++i) {
    values.emplace(ids[i], reply->item->items()[i]);
  }
  return values;
}

Exit learn(const LearnOptions& options, const Invocation& asked, Printer& printer) {
  stations::KnownOfTool known;
  if (!options.messages.empty()) {
    auto text = config::open_input_file(options.messages);
    if (!text) {
      printer.problem(text.error().text);
      return kNoTool;
    }
    known.recording.read(*text);
    if (known.recording.messages == 0) {
      printer.problem(options.messages + " has no messages in SML, as '< S6F11 W <L ...>.'");
      return kNoTool;
    }
  }
  stations::LinkRules link;
  link.device = options.tool.device.value_or(0);
  const auto talk = stations::ToolTalk::open(talk_options(options.tool, link, asked, printer));
  if (!talk) {
    printer.problem(harmless(talk.error().text));
    return kNoTool;
  }
  if (const auto online = stations::bring_online(**talk, true); !online) {
    printer.problem(harmless(online.error().text));
    known.goes_online = false;
  }
  known.where = options.tool.address + " port " + std::to_string(options.tool.port);
  known.device = link.device;
  known.lists = stations::ask_lists(**talk);
  known.values = ask_values(**talk, known.lists);
  printer.line(harmless_lines(stations::first_profile(known)));
  return Exit::kOk;
}

}  // namespace

void add_tool_learn(CLI::App& tool, Invocation& invocation) {
  const auto options = std::make_shared<LearnOptions>();
  CLI::App* const command =
      tool.add_subcommand("learn", "Print a first profile, made from the tool's own lists");
  add_tool_address(*command, options->tool);
  command->get_option("--port")->required();
  command
      ->add_option("--messages", options->messages,
                   "a log of its messages in SML, which says more: secs.log of a station, or what "
                   "cohort-secs ask --listen printed")
      ->type_name("FILE");
  command->callback([&invocation, options] {
    invocation.offline = [options](const Invocation& asked, Printer& printer) {
      return learn(*options, asked, printer);
    };
  });
}

}  // namespace cohort::cli
