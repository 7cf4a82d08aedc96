#include "services/running/gateways/mes/gateway.h"

#include <fmt/format.h>

#include <algorithm>
#include <concepts>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/catalog/causes.h"
#include "services/clients/alarms/api.h"
#include "services/clients/commands/plant_origin.h"
#include "services/clients/operators/local_reads.h"
#include "services/clients/scheduling/api.h"
#include "services/running/gateways/mes/command_routes.h"
#include "services/running/gateways/mes/gateway_answers.h"
#include "services/running/gateways/mes/problem.h"

namespace cohort::services::gateways {

using wire::Message;

MesGateway::MesGateway(client::Process& process, Options options)
    : process_(process),
      options_(std::move(options)),
      member_(process, options_.member, {}),
      user_(process,
            {options_.user, options_.password, options_.member.wall_now, options_.member.log}),
      rate_(options_.requests_per_second),
      calendar_(options_.calendar.value_or(catalog::Calendar())) {}

task::Task<Result<void>> MesGateway::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  operators::prefer_local_reads(process_);
  process_.scheduler().spawn(user_.stay_logged_in());
  co_return Result<void>();
}

const std::map<std::string, MesGateway::Serve, std::less<>>& MesGateway::operations() {
  static const std::map<std::string, Serve, std::less<>> kOperations{
      {"getDocument", &MesGateway::get_document},
      {"getHealth", &MesGateway::get_health},
      {"getMetrics", &MesGateway::get_metrics},
      {"listServices", &MesGateway::list_services},
      {"listLots", &MesGateway::list<scheduling::Lots>},
      {"getLot", &MesGateway::get_lot},
      {"locateLot", &MesGateway::locate_lot},
      {"traceWafers", &MesGateway::trace_wafers},
      {"holdTracedLots", &MesGateway::hold_traced_lots},
      {"listStations", &MesGateway::list<scheduling::Stations>},
      {"getStation", &MesGateway::get_station},
      {"listJobs", &MesGateway::list_jobs},
      {"getTransport", &MesGateway::list<scheduling::Transport>},
      {"listWaitingLots", &MesGateway::list<scheduling::WaitingLots>},
      {"listMaterials", &MesGateway::list<scheduling::Materials>},
      {"listRecipes", &MesGateway::list<scheduling::Recipes>},
      {"listRoutes", &MesGateway::list_routes},
      {"getRoute", &MesGateway::get_route},
      {"listRuns", &MesGateway::list_runs},
      {"listCharts", &MesGateway::list_charts},
      {"listSensorLimits", &MesGateway::list_sensor_limits},
      {"listAlarms", &MesGateway::list_alarms}};
  return kOperations;
}

task::Task<HttpResponse> MesGateway::answer(HttpRequest request) {
  HttpResponse response = co_await route(std::move(request));
  ++answered_[response.status];
  co_return response;
}

task::Task<HttpResponse> MesGateway::route(HttpRequest request) {
  const ApiDocument& document = ApiDocument::get();
  const bool asks_for_methods = request.method == "OPTIONS";
  const std::string methods = document.methods_of(request.path);
  if (asks_for_methods && !methods.empty()) co_return co_await list_methods(request, methods);
  const Result<Operation> operation = document.find(request.method, request.path);
  if (!operation) {
    const bool other_method = operation.error().code == Errc::kInvalidArgument;
    HttpResponse refused =
        problem(other_method ? 405 : 404, other_method ? "no-such-method" : "not-found",
                operation.error().text);
    if (other_method) refused.headers["Allow"] = methods;
    co_return refused;
  }
  const auto account = admit(*operation, request);
  if (!account) co_return account.error();
  Result<Message> said = document.read(*operation, request);
  if (!said) co_return problem(400, "malformed", said.error().text);
  Call call{*operation, std::move(*said), account->name, request.key};
  const bool is_command = find_operation(operation->id) != nullptr;
  const Serve serve = is_command ? &MesGateway::change : operations().at(operation->id);
  HttpResponse response = co_await (this->*serve)(std::move(call));
  // Only scheduling's replies contain plant times, so no other request waits for that service.
  if (operation->role && response.status < 300 && response.body.contains("_ms\":")) {
    co_await update_calendar();
    response.body = calendar_.with_utc_fields(response.body);
  }
  co_return response;
}

task::Task<void> MesGateway::update_calendar() {
  constexpr Duration kUpdateInterval = seconds(5);
  if (process_.scheduler().now() < next_calendar_update_) co_return;
  const auto origin =
      co_await in_time(process_, commands::ask_origin(process_, options_.member.wall_now()));
  if (!origin) co_return;
  calendar_.set_origin(*origin);
  next_calendar_update_ = process_.scheduler().now() + kUpdateInterval;
}

/// Load balancers ask for the health in this way too, so the answer is as true as that to GET.
task::Task<HttpResponse> MesGateway::list_methods(HttpRequest request, std::string methods) {
  HttpResponse response{204, "", ""};
  const Result<Operation> get = ApiDocument::get().find("GET", request.path);
  if (get && get->id == "getHealth") {
    const std::string why_not = co_await why_not_serving();
    if (!why_not.empty()) response = problem(503, "unavailable", why_not);
  }
  response.headers["Allow"] = std::move(methods);
  co_return response;
}

std::expected<Account, HttpResponse> MesGateway::admit(const Operation& operation,
                                                       const HttpRequest& request) {
  if (!operation.role) return Account{};
  const Account* const known =
      request.token.empty() ? nullptr : options_.accounts().find(options_.hash(request.token));
  if (known == nullptr) {
    return std::unexpected(problem(
        401, "no-account",
        "authentication required: send the account token as \"Authorization: Bearer TOKEN\"; "
        "create accounts with deploy/accounts"));
  }
  if (*operation.role == Role::kOperator && known->role != Role::kOperator) {
    return std::unexpected(problem(
        403, "not-allowed",
        fmt::format("account {} has the reader role and cannot make changes", known->name)));
  }
  if (!rate_.take(known->name, process_.scheduler().now())) {
    return std::unexpected(problem(429, "too-many-requests",
                                   fmt::format("account {} is limited to {} requests per second",
                                               known->name, options_.requests_per_second)));
  }
  return *known;
}

// ---- questions

template <typename Answer>
task::Task<Result<Answer>> MesGateway::ask_scheduling(typename Answer::Question question) {
  auto answer = co_await in_time(process_, scheduling::ask<Answer>(process_, std::move(question)));
  if constexpr (std::same_as<Answer, scheduling::LotDetail>) {
    if (!answer) co_return answer;
    co_await update_calendar();
    answer->why = calendar_.with_dates(answer->why, answer->user_texts);
  }
  co_return answer;
}

task::Task<Result<scheduling::LotDetail>> MesGateway::ask_lot(std::string lot) {
  scheduling::LotDetail::Question question;
  question.lot = std::move(lot);
  co_return co_await ask_scheduling<scheduling::LotDetail>(std::move(question));
}

task::Task<std::string> MesGateway::why_not_serving() {
  const scheduling::NoParameters question;
  const auto state = co_await ask_scheduling<scheduling::State>(question);
  if (!state) co_return state.error().text;
  if (state->open) co_return std::string();
  const std::string known = "scheduling is starting (comparing logs); try again in a moment";
  co_return state->starting.empty() ? known : state->starting;
}

/// In a plant with users a client that has not logged in is refused, whatever the command. The
/// client cannot mend that: it waits for the gateway's next log-in, or people name the gateway's
/// user.
task::Task<std::optional<HttpResponse>> MesGateway::refused_as_stranger(bool known) {
  if (known) co_return std::nullopt;
  const operators::SessionQuery question;
  const auto plant = co_await in_time(process_, operators::ask(process_, question));
  if (!plant || plant->open) co_return std::nullopt;
  if (options_.user.empty()) {
    co_return problem(403, "not-allowed",
                      "this plant requires a login: set gateways.mes.user in the plant file "
                      "(docs/guide/gateways.md)",
                      catalog::cause::kLoginRequired);
  }
  co_return problem(503, "unavailable",
                    options_.user + " has not logged in to the plant yet; try again in a moment");
}

task::Task<Message> MesGateway::service_list() {
  Message::List rows;
  for (const auto& [service, minimum] : options_.minimums) {
    const Result<client::GroupView> view = co_await process_.look_up(service);
    Message row;
    row.set("service", service).set("minimum", minimum);
    row.set("members", view ? static_cast<std::uint64_t>(view->members.size()) : 0);
    rows.push_back(std::move(row));
  }
  Message answer;
  answer.set("services", std::move(rows));
  co_return answer;
}

task::Task<HttpResponse> MesGateway::get_document(Call) {
  co_return HttpResponse{200, "application/json", std::string(ApiDocument::get().text())};
}

task::Task<HttpResponse> MesGateway::get_health(Call call) {
  const std::string why_not = co_await why_not_serving();
  if (!why_not.empty()) co_return problem(503, "unavailable", why_not);
  Message health;
  health.set("serving", true);
  co_return described(call.operation, 200, health);
}

task::Task<HttpResponse> MesGateway::list_services(Call call) {
  const Message services = co_await service_list();
  co_return described(call.operation, 200, services);
}

template <typename Answer>
task::Task<HttpResponse> MesGateway::list(Call call) {
  const auto question = wire::from_message<typename Answer::Question>(call.said);
  if (!question) co_return problem(400, "malformed", question.error().text);
  const auto page = co_await ask_scheduling<Answer>(*question);
  if (!page) co_return unanswered(page.error(), 422);
  co_return described(call.operation, 200, *page);
}

task::Task<HttpResponse> MesGateway::list_jobs(Call call) {
  // Without a limit, older members would answer with the first page and no total.
  if (!call.said.has("limit")) call.said.set("limit", scheduling::Page::kDefaultLimit);
  return list<scheduling::Orders>(std::move(call));
}

task::Task<HttpResponse> MesGateway::get_lot(Call call) {
  const auto question = wire::from_message<scheduling::LotDetail::Question>(call.said);
  if (!question) co_return problem(400, "malformed", question.error().text);
  const auto lot = co_await ask_scheduling<scheduling::LotDetail>(*question);
  if (!lot) {
    const bool is_too_old = lot.error().cause == catalog::cause::kUpgradeRequired;
    co_return unanswered(lot.error(), is_too_old ? 422 : 404);
  }
  co_return described(call.operation, 200, *lot);
}

task::Task<HttpResponse> MesGateway::get_station(Call call) {
  return describe_station(std::move(call), {});
}

task::Task<HttpResponse> MesGateway::describe_station(Call call, Message reply) {
  scheduling::StationDetail::Question question;
  question.station = call.said.text("station");
  const auto station = co_await ask_scheduling<scheduling::StationDetail>(std::move(question));
  if (station) {
    Message body = wire::to_message(*station);
    if (reply.has("may_start")) body.set("may_start", reply.list("may_start"));
    if (reply.has("notice")) body.set("notice", reply.text("notice"));
    co_return described(call.operation, 200, body);
  }
  const FeatureSet features = co_await tools::plant_features(process_);
  co_return unanswered(station.error(), features.has(feature::kProcessRules) ? 404 : 422);
}

task::Task<HttpResponse> MesGateway::list_alarms(Call call) {
  const auto all = co_await in_time(process_, alarms::ask(process_));
  if (!all) co_return problem(all.error());
  co_return described(call.operation, 200, wire::to_message(*all));
}

}  // namespace cohort::services::gateways
