/// groups, views, members, why-left: what the platform itself knows.
#include <algorithm>
#include <vector>

#include "platform/client/adapters/host.h"
#include "services/clients/news/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/show.h"
#include "services/programs/cli/sites/departure_story.h"

namespace cohort::cli {

namespace {

namespace news = services::news;
using client::GroupView;
using client::ViewChange;
using wire::Message;

struct GroupOptions {
  std::string group;
  bool follow = false;
  Result<void> complete(Invocation& invocation, const config::PlantFile&) const {
    invocation.follows = follow;
    return {};
  }
};

/// The sites of the processes that the group's field lists.
std::string sites_of(const Message& group, std::string_view field, const config::PlantFile& plant) {
  std::string text;
  for (const Message& member : group.list(field)) {
    if (!text.empty()) text += ", ";
    text += site_text(member.process("process").site(), plant);
  }
  return text.empty() ? std::string(kNothing) : text;
}

task::Task<Exit> show_groups(Context context) {
  const auto answer = co_await context.process().inspect("groups");
  co_return show(context, answer, [&](const Message& plant) {
    print_table(context, plant.list("groups"),
                {{"GROUP", "name"},
                 {"VIEW", "view", Align::kRight},
                 {"MEMBERS", [](const Message& group) { return group.list("members").size(); }},
                 {"SITES, OLDEST MEMBER FIRST", [&](const Message& group) {
                    return sites_of(group, "members", context.plant());
                  }}});
  });
}

Message to_message(const GroupView& view, const config::PlantFile& plant) {
  Message::List members;
  for (std::size_t rank = 0; rank < view.members.size(); ++rank) {
    const ProcessId process = view.members[rank];
    Message member;
    member.set("rank", static_cast<std::uint64_t>(rank)).set("process", process);
    member.set("site", int{process.site().value});
    member.set("site_name", site_text(process.site(), plant));
    member.set("incarnation", int{process.life().incarnation.value});
    members.push_back(std::move(member));
  }
  Message message;
  message.set("group", view.name).set("view", view.number).set("members", std::move(members));
  return message;
}

task::Task<Exit> show_members(Context context, GroupOptions options) {
  const auto view = co_await find_group(context, options.group);
  if (!view) co_return failed(context, view.error(), false);
  const Result<Message> members = to_message(*view, context.plant());
  co_return show(context, members, [&](const Message& group) {
    context.line("group " + view->name + ", view " + std::to_string(view->number));
    print_table(context, group.list("members"),
                {{"RANK", "rank", Align::kRight},
                 {"PROCESS", "process"},
                 {"SITE", "site_name"},
                 {"INCARNATION", "incarnation", Align::kRight}});
  });
}

std::string_view departure_text(client::Departure reason) {
  switch (reason) {
    case client::Departure::kLeft:
      return "left";
    case client::Departure::kProcessFailed:
      return "failed";
    case client::Departure::kSiteFailed:
      return "its site failed";
    case client::Departure::kKilled:
      return "was killed with its group";
    case client::Departure::kSlow:
      return "made no progress";
  }
  return "gone";
}

std::string name_of(ProcessId process, const config::PlantFile& plant) {
  return to_string(process) + " at " + site_text(process.site(), plant);
}

std::string change_text(const ViewChange& change, const config::PlantFile& plant) {
  std::string text =
      "view " + std::to_string(change.view.number) + ", " +
      count_text(static_cast<std::int64_t>(change.view.members.size()), "member", "members");
  for (const ProcessId joined : change.joined) text += "; " + name_of(joined, plant) + " joined";
  for (const auto& [process, reason] : change.departed) {
    text +=
        "; " + name_of(process, plant) + " departed (" + std::string(departure_text(reason)) + ")";
  }
  return text;
}

Message to_message(const ViewChange& change, const config::PlantFile& plant) {
  Message message = to_message(change.view, plant);
  Message::List joined;
  for (const ProcessId process : change.joined) joined.emplace_back().set("process", process);
  Message::List departed;
  for (const auto& [process, reason] : change.departed) {
    departed.emplace_back().set("process", process).set("reason", departure_text(reason));
  }
  message.set("joined", std::move(joined)).set("departed", std::move(departed));
  return message;
}

/// Prints each view as it comes, the present one first.
task::Task<Exit> follow_views(Context context, GroupView view) {
  const auto subscription =
      context.process().on_view(view.group, [context](const ViewChange& change) {
        const WallTime now = wall_now();
        if (context.json) {
          Message message = to_message(change, context.plant());
          message.set("seen_ns", now.ns);
          context.line(message.to_json());
        } else {
          context.line(moment_text(now) + "  " + harmless(change_text(change, context.plant())));
        }
      });
  context.process().monitor(view.group);
  co_await context.host().until_stopped();
  co_return Exit::kOk;
}

/// The views that the news keep of a group, oldest first.
Message::List views_of(const std::vector<news::Item>& items, const std::string& group) {
  Message::List views;
  for (const news::Item& item : items) {
    if (item.body.text("service") == group) views.push_back(wire::to_message(item));
  }
  return views;
}

std::string in_body(const Message& item, std::string_view field) {
  return field_text(item.message("body"), field);
}

task::Task<Exit> show_views(Context context, GroupOptions options) {
  const auto view = co_await find_group(context, options.group);
  if (!view) co_return failed(context, view.error(), false);
  if (options.follow) {
    const Exit exit = co_await follow_views(context, *view);
    co_return exit;
  }
  const auto items = co_await news::read(context.process(), news::kServiceView, news::kMaxItems);
  if (!items) context.printer->problem("no history: " + harmless(items.error().text));
  Result<Message> history = to_message(*view, context.plant());
  history->set("history", items ? views_of(*items, options.group) : Message::List{});
  co_return show(context, history, [&](const Message& group) {
    const Message::List views = group.list("history");
    if (!views.empty()) {
      print_table(context, views,
                  {{"POSTED", "posted_ns", moment_field},
                   {"VIEW", "view", in_body, Align::kRight},
                   {"MEMBERS", "members", in_body},
                   {"JOINED", "joined", in_body},
                   {"DEPARTED", "departed", in_body},
                   {"REASON", "reason", in_body}});
    }
    context.line("current view " + std::to_string(view->number) + ", " +
                 count_text(std::ssize(view->members), "member", "members"));
  });
}

/// Formats the cause of a departure. JSON keeps the released name "exited", but the only evidence
/// is a refused connection.
std::string format_cause(const Message& departure) {
  const std::string cause = departure.text("cause");
  return cause == "exited" ? "refused" : cause;
}

task::Task<Exit> show_why_left(Context context, SiteOption left) {
  const std::string name = site_text(left.site, context.plant());
  const auto answer =
      co_await context.process().inspect("why-left", std::to_string(left.site.value));
  if (answer && !context.json && !answer->list("departures").empty()) {
    const Message::List departures = answer->list("departures");
    const Message latest =
        std::ranges::max(departures, {}, [](const Message& each) { return each.integer("view"); });
    co_await print_departure_story(context, left.site, latest);
  }
  co_return show(context, answer, [&](const Message& site) {
    const Message::List departures = site.list("departures");
    if (departures.empty()) {
      return context.line("site " + name + " has not left the plant since site " +
                          context.host().site().name + " joined");
    }
    print_table(context, departures,
                {{"SITE", [&](const Message&) { return name; }},
                 {"INCARNATION", "incarnation", Align::kRight},
                 {"LEFT IN VIEW", "view", Align::kRight},
                 {"CAUSE", format_cause},
                 {"EVIDENCE", "reason"}});
  });
}

}  // namespace

void add_plant_commands(CLI::App& app, Invocation& invocation) {
  add_command(app, invocation, "groups", "List the process groups", show_groups);
  add_log_commands(app, invocation);

  const auto views =
      add_command(app, invocation, "views", "Show a group's membership history", show_views);
  views->add_option("GROUP", views.options.group, "the group's name, for example emulsion")
      ->required();
  views->add_flag("--follow", views.options.follow, "print each new view until Ctrl-C");

  const auto members =
      add_command(app, invocation, "members", "List a group's members, oldest first", show_members);
  members->add_option("GROUP", members.options.group, "group name")->required();

  const auto left =
      add_command(app, invocation, "why-left", "Show why a site left the plant, with the evidence",
                  show_why_left, {.unserved = true});
  add_site(*left.app, left.options);
}

}  // namespace cohort::cli
