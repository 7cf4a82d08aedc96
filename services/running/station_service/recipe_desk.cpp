#include "services/running/station_service/recipe_desk.h"

#include <algorithm>

#include "platform/base/instrument.h"
#include "platform/task/one_shot.h"
#include "platform/tools/group_rpc.h"
#include "platform/wire/values.h"
#include "services/clients/recipes/api.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/running/station_service/approved_recipe.h"
#include "services/running/station_service/persistent_links.h"
#include "services/running/station_service/tool_access.h"
#include "stations/model/recipe_text.h"

namespace cohort::services::station_service {

namespace {

/// By its digest: the whole body may be long.
wire::Values values_of(const StationBody& held) {
  const auto facts = held && *held ? recipes::facts_of(**held) : make_error(Errc::kRefused, "");
  if (!facts) return {};
  const bool is_text = facts->format == stations::BodyFormat::kText;
  return wire::Values().set(is_text ? "text" : "body", dispatch::to_text(*facts));
}

/// `is_brief`: without the body itself.
client::Message describe(const StationBody& held, bool is_brief) {
  client::Message answer;
  const bool is_there = !held || held->has_value();
  answer.set("held", is_there);
  if (!is_there) return answer.set("text", "");
  const auto facts = held ? recipes::facts_of(**held) : std::unexpected(held.error());
  if (!facts) return answer.set("fault", facts.error().text);
  answer.set("format", dispatch::to_string(facts->format));
  answer.set("size", facts->size).set("sha256", facts->sha256);
  const bool is_text = facts->format == stations::BodyFormat::kText;
  if (is_text) answer.set("version", stations::recipe_version(**held));
  if (is_brief) return answer;
  if (is_text) return answer.set("text", **held);
  return answer.set("body", Bytes((*held)->begin(), (*held)->end()));
}

Error at(const std::string& station, const Error& why) {
  return {why.code, "station " + station + ": " + why.text};
}

}  // namespace

RecipeDesk::RecipeDesk(client::Process& process, Options options)
    : process_(process), options_(options) {
  process.bind_task(options_.entry, {.weakest = client::Order::kTotal},
                    [this](client::Delivery question) { return serve(std::move(question)); });
}

client::Message RecipeDesk::admit(const client::Message& message) {
  const bool is_question =
      !message.has("text") && !message.has("carrier") && !is_tool_message(message);
  if (!message.has("seal") && is_question) return message;
  client::Message asked;
  const client::Message said = options_.gate.pass(message, [&asked](const client::Message& change) {
    asked = change;
    client::Message known;  // a repeated request gets the station's present text
    known.set("ok", true).set("station", change.text("station"));
    if (is_tool_message(change)) {
      if (COHORT_MUTANT("tool_message_repeated")) return change;
      known.set("ok", false).set("unknown", true);
      return known.set("error",
                       "outcome unknown after a failover; check cohort stations messages before "
                       "you send the message again");
    }
    if (change.has("carrier")) return known.set("carrier", change.text("carrier"));
    return known.set("recipe", change.text("recipe"));
  });
  return asked.has("station") ? asked : said;
}

task::Task<void> RecipeDesk::serve(client::Delivery question) {
  const client::Message asked = admit(question.message);
  if (question.call == 0) co_return;
  if (link_owner(options_.table, question.view.members, asked.text("station")) != process_.id()) {
    static_cast<void>(tools::null_reply(process_, question));  // the caller has gone, or waits
    co_return;
  }
  if (asked.has("error")) {
    const Errc code = asked.flag("unknown") ? Errc::kOutcomeUnknown : Errc::kRefused;
    answer(question, make_error(code, asked.text("error")));
    co_return;
  }
  const Result<client::Message> result = co_await carry_out(asked);
  answer(question, result);
}

task::Task<Result<client::Message>> RecipeDesk::carry_out(client::Message asked) {
  const std::string station = asked.text("station");
  const std::string recipe = asked.text("recipe");
  const auto found = options_.stations.find(station);
  if (found == options_.stations.end()) {
    co_return make_error(Errc::kInvalidArgument,
                         "this service does not control station '" + station + "'");
  }
  stations::Equipment& tool = *found->second;
  if (is_tool_message(asked)) {
    co_return co_await execute_tool_message(&options_.member, &tool, std::move(asked));
  }
  if (asked.has("carrier")) co_return co_await decide(&tool, std::move(asked));
  const bool is_given = asked.has("text");
  // Also makes the link, if there is none: then the station has said what it is.
  StationBody held = co_await read_recipe(process_.scheduler(), tool, recipe);
  const wire::Values before = values_of(held);
  if (is_given) {
    auto approved = bodies_of(asked);
    if (!approved) co_return std::unexpected(approved.error());
    RecipeRequirement wanted{station, recipe, asked.text("text"), std::move(*approved)};
    const Result<void> given = co_await send_recipe(process_, tool, std::move(wanted));
    if (!given) co_return std::unexpected(at(station, given.error()));
    held = co_await read_recipe(process_.scheduler(), tool, recipe);
  }
  const bool is_answered = held || held.error().code == Errc::kMalformed;
  if (!is_answered) co_return std::unexpected(at(station, held.error()));
  client::Message answer = describe(held, asked.flag("brief"));
  answer.set("tool", tool_kind(tool, station)).set("given", uses_recipe_download(tool));
  if (is_given) answer.set("changes", wire::changed_values(before, values_of(held)));
  co_return answer;
}

/// A repeated request is answered without a second word to the station.
task::Task<Result<client::Message>> RecipeDesk::decide(stations::Equipment* station,
                                                       client::Message asked) {
  const std::string carrier = asked.text("carrier");
  client::Message answer;
  answer.set("station", asked.text("station")).set("carrier", carrier);
  if (!asked.has("accept")) co_return answer;
  const bool is_accepted = asked.flag("accept");
  task::OneShot<Result<void>> decided(process_.scheduler());
  station->decide(carrier, is_accepted,
                  [decided](Result<void> done) mutable { decided.set(std::move(done)); });
  const Result<void> done = co_await decided.wait();
  if (!done) co_return std::unexpected(at(asked.text("station"), done.error()));
  wire::Values before;
  before.set(carrier, "waits for a decision");
  wire::Values after;
  after.set(carrier, is_accepted ? "accepted" : "refused");
  co_return answer.set("changes", wire::changed_values(before, after));
}

/// What comes through operators is answered as a change: {ok, error, ...}.
void RecipeDesk::answer(const client::Delivery& question, const Result<client::Message>& result) {
  const bool is_change = question.message.has("seal") || is_tool_message(question.message);
  if (!result && !is_change) {
    static_cast<void>(tools::abort_reply(process_, question, result.error().text));
    return;
  }
  client::Message said = result ? *result : client::Message();
  if (is_change) said.set("ok", result.has_value());
  if (!is_change) said.erase("changes");
  if (!result) said.set("error", result.error().text);
  if (!result && result.error().code == Errc::kOutcomeUnknown) said.set("unknown", true);
  static_cast<void>(tools::reply(process_, question, said));
}

}  // namespace cohort::services::station_service
