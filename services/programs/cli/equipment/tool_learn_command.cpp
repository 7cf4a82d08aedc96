/// `cohort tool learn`: generates a draft profile.
#include <memory>

#include "platform/config/files.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/equipment/tool_target.h"
#include "services/programs/cli/option_rules.h"
#include "stations/config/profile_keywords.h"
#include "stations/integration/draft_profile.h"
#include "stations/secs/text_encoding.h"

namespace cohort::cli {
namespace {

struct LearnOptions {
  ToolAddress tool;
  std::string messages;
  bool listen = false;
  std::string greeting = "S1F13";
  std::string encoding;
  std::string protocol;
};

/// Reads the current value of each variable for which the value helps to identify the variable's
/// purpose.
std::map<stations::ToolId, secs::Item> read_variable_values(stations::ToolSession& tool_session,
                                                            const stations::ToolLists& lists) {
  const std::vector<stations::ToolId> ids = variables_to_query(lists);
  std::map<stations::ToolId, secs::Item> values;
  if (ids.empty()) return values;
  const auto id_format =
      lists.id_format(stations::ToolList::kVariables).value_or(secs::Format::kU4);
  const auto reply = tool_session.ask({1, 3, true, stations::id_list(ids, id_format)});
  if (!reply || !reply->item || reply->item->size() != ids.size()) return values;
  for (std::size_t i = 0; i < reply->item->items().size(); ++i) {
    values.emplace(ids[i], reply->item->items()[i]);
  }
  return values;
}

/// Requests one event report (S6F15), because no list shows the formats of DATAID and RPTID.
void sample_event_report(stations::ToolSession& tool_session, stations::ToolDescription& known) {
  const auto id_format = known.lists.id_format(stations::ToolList::kEvents);
  if (!id_format) return;
  const stations::ToolId& event = known.lists.rows(stations::ToolList::kEvents).front().id;
  if (const auto reply = tool_session.ask({6, 15, true, event.to_item(*id_format)}))
    known.recording.take(*reply);
}

Exit learn(const LearnOptions& options, const Invocation& parsed, Printer& printer) {
  const bool is_serial = !options.tool.serial.empty();
  stations::ToolDescription known;
  for (const auto& [name, function] : stations::kGreetings) {
    if (name == options.greeting) known.greeting = function;
  }
  known.encoding = options.encoding;
  if (!options.messages.empty()) {
    auto text = config::open_input_file(options.messages);
    if (!text) {
      printer.problem(text.error().text);
      return kExitToolUnavailable;
    }
    known.recording.read(*text, known.encoding);
    if (known.recording.messages == 0) {
      printer.problem(options.messages +
                      " contains no SML messages; expected lines such as '< S6F11 W <L ...>.'");
      return kExitToolUnavailable;
    }
  }
  ToolTarget target;
  target.tool = options.tool;
  target.profile.profile.requests_online = false;  // An off-line tool still gets a draft.
  stations::LinkRules& link = target.profile.profile.link;
  link.tool_connects = options.listen;
  link.greeting = known.greeting;
  link.encoding = known.encoding;
  if (options.protocol.empty() ? is_serial : options.protocol == "secs-1") link.secs1.emplace();
  apply_link_options(options.tool, link);
  const auto tool_session =
      stations::ToolSession::open(make_session_options(target, parsed, printer));
  if (!tool_session) {
    printer.problem(harmless(tool_session.error().text));
    return kExitToolUnavailable;
  }
  if (const auto online = stations::bring_online(**tool_session, true); !online) {
    printer.problem(harmless(online.error().text));
    known.goes_online = false;
  }
  known.where = is_serial ? options.tool.serial
                          : options.tool.address + " port " + std::to_string(options.tool.port);
  known.device = link.device;
  if (link.secs1) known.secs1_baud = link.secs1->baud;
  known.tool_connects = options.listen;
  known.needs_host_name = (*tool_session)->has_sent_name();
  known.lists = stations::fetch_tool_lists(**tool_session);
  known.values = read_variable_values(**tool_session, known.lists);
  sample_event_report(**tool_session, known);
  printer.line(sanitize_lines(stations::draft_profile(known)));
  return Exit::kOk;
}

}  // namespace

void add_tool_learn(CLI::App& tool, Invocation& invocation) {
  const auto options = std::make_shared<LearnOptions>();
  CLI::App* const command = tool.add_subcommand(
      "learn", "Print a draft profile based on the variables and events that the tool reports");
  add_tool_address(*command, options->tool);
  command
      ->add_option("--protocol", options->protocol,
                   "secs-1 for a tool behind a terminal server (default: hsms, or secs-1 with "
                   "--serial)")
      ->check(CLI::IsMember({"hsms", "secs-1"}));
  command
      ->add_option("--messages", options->messages,
                   "SML log used to refine the draft: a station's secs.log, or the output of "
                   "cohort-secs ask --listen")
      ->type_name("FILE");
  command
      ->add_flag("--listen", options->listen,
                 "listen on --port for a tool that connects from --address")
      ->excludes("--serial");
  command->add_option("--greeting", options->greeting, "message that establishes communication")
      ->check(CLI::IsMember({"S1F13", "S1F1", "S1F65"}))
      ->type_name("NAME");
  command
      ->add_option("--encoding", options->encoding,
                   "encoding of the tool's texts, such as Shift_JIS")
      ->transform(CLI::Validator(
          [](std::string& name) {
            const auto found = secs::find_encoding(name);
            if (found) name = *found;
            return found ? std::string() : found.error().text + "; see 'iconv --list'";
          },
          ""))
      ->type_name("NAME");
  OptionRules(*command, invocation).ignored("--json");
  command->callback([&invocation, options] {
    if (options->tool.port == 0 && options->tool.serial.empty())
      throw CLI::RequiredError("--port or --serial");
    invocation.offline = [options](const Invocation& parsed, Printer& printer) {
      return learn(*options, parsed, printer);
    };
  });
}

}  // namespace cohort::cli
