/// news: what the services have posted.
#include <algorithm>

#include "platform/client/adapters/host.h"
#include "platform/tools/described.h"
#include "platform/tools/news.h"
#include "services/clients/news/api.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

namespace news = services::news;
using wire::Message;

struct NewsOptions {
  std::string pattern = "*";
  std::int64_t last = 20;
  bool follow = false;
};

void print_item(const Context& context, const news::Item& item) {
  if (context.json) return context.line(json_of(item));
  print_event(context, item.posted, std::nullopt, item.subject, item.body);
}

task::Task<Exit> show_news(Context context, NewsOptions options) {
  if (!options.follow) {
    const auto items = co_await news::read(context.process(), options.pattern, options.last);
    if (!items) co_return failed(context, items.error(), false);
    for (const news::Item& item : *items) print_item(context, item);
    co_return Exit::kOk;
  }
  tools::NewsSubscription subscription(
      context.process(), options.pattern, static_cast<std::uint32_t>(options.last),
      [context](const tools::NewsItem& item) {
        print_item(context, {item.number, item.subject, item.posted, item.poster, item.body});
      });
  const auto enrolled = co_await subscription.enrol();
  if (!enrolled) co_return failed(context, enrolled.error(), false);
  co_await context.host().until_stopped();
  co_return Exit::kOk;
}

task::Task<Exit> show_subjects(Context context) {
  const auto view =
      co_await services::operators::find_service(context.process(), tools::kNewsGroup);
  if (!view) co_return failed(context, view.error(), false);
  const auto reports = co_await tools::describe_tools(context.process(), view->group);
  if (!reports) co_return failed(context, reports.error(), false);
  Message::List subjects;  // the same at each member
  for (const tools::ToolDescription& tool : reports->front().tools) {
    if (tool.kind == "news") subjects = tool.what.list("subjects");
  }
  show_rows(context, subjects,
            {{"SUBJECT", "subject"},
             {"STORED", "postings", Align::kRight},
             {"LAST", "last", Align::kRight},
             {"POSTED", "posted_ns", moment_field}});
  co_return Exit::kOk;
}

}  // namespace

void print_event(const Context& context, WallTime at, std::optional<std::uint64_t> number,
                 std::string subject, const wire::Message& body) {
  constexpr std::size_t kSubjectWidth = 24;
  if (subject.size() < kSubjectWidth) subject.resize(kSubjectWidth, ' ');
  std::string fields = text_of(services::news::for_people(body));
  std::ranges::replace(fields, '\n', ' ');  // Lists and comments may have several lines.
  context.line(moment_text(at) + "  " + (number ? text_of(*number) + "  " : "") +
               harmless(subject + "  " + fields));
}

void add_news_command(CLI::App& app, Invocation& invocation) {
  const auto options = std::make_shared<NewsOptions>();
  CLI::App* command =
      app.add_subcommand("news", "List the news posted by the services, oldest first");
  command->add_option("--last", options->last, "number of past items (default 20)")
      ->type_name("N")
      ->check(CLI::Range(std::int64_t{0}, news::kMaxItems));
  command
      ->add_option("--subject", options->pattern,
                   "only these subjects, for example lot.finished, lot.* or *.held")
      ->type_name("PATTERN");
  command->add_flag("--follow", options->follow, "keep printing new items until Ctrl-C");
  command->require_subcommand(0, 1);
  const CLI::App* const subjects = add_command(
      *command, invocation, "subjects", "List the subjects of the stored news", show_subjects);
  OptionRules(*subjects, invocation).ignored("--last").ignored("--subject").ignored("--follow");
  command->callback([&invocation, options] {
    if (invocation.run) return;  // another word followed
    invocation.follows = options->follow;
    invocation.run = [options](Context context) { return show_news(context, *options); };
  });
}

}  // namespace cohort::cli
