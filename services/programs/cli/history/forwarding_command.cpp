/// history forwarding: the systems that readings are forwarded to.
#include "services/clients/gateways/forwarding/api.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using wire::Message;

task::Task<Exit> show_forwarding(Context context) {
  const auto answer = co_await services::gateways::ask_forwarding(context.process());
  co_return show(context, answer, [&](const Message& all) {
    const Message::List sinks = all.list("sinks");
    print_table(
        context, sinks,
        {{"SINK", "sink"},
         {"DESTINATION",
          [](const Message& sink) { return sink.text("to") + " " + field_text(sink, "place"); }},
         {"STATE", "state"},
         {"SINCE", "since_ns", moment_field},
         {"NEWEST READING", "newest_ns", moment_field},
         {"BACKLOG",
          [](const Message& sink) { return std::string(sink.flag("has_all") ? "no" : "yes"); }},
         {"SENT", "delivered", Align::kRight},
         {"REJECTED", "refused", Align::kRight},
         {"ERROR", "fault"}});
    for (const Message& sink : sinks) {
      if (sink.integer("losses") == 0) continue;
      context.line(harmless("readings were deleted before " + sink.text("sink") +
                            " received them, because the store was full"));
    }
    context.line(
        all.has("site")
            ? "site " + std::to_string(all.integer("site")) + " is forwarding"
            : "forwarding is stopped: no site runs both a forwarding member and a sensor store");
  });
}

}  // namespace

void add_forwarding_command(CLI::App& sensors, Invocation& invocation) {
  add_command(sensors, invocation, "forwarding",
              "Show the forwarding destinations and their progress", show_forwarding);
}

}  // namespace cohort::cli
