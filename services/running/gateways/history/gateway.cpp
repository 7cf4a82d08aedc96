#include "services/running/gateways/history/gateway.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <utility>

namespace cohort::services::gateways {
namespace {

using nlohmann::json;

HttpResponse refused(int status, const std::string& why) {
  return {status, "application/json", json{{"error", why}}.dump()};
}

}  // namespace

HistoryGateway::HistoryGateway(client::Process& process, Options options)
    : process_(process),
      options_(std::move(options)),
      answers_(sensors::Client(&process), options_.member.wall_now),
      member_(process, options_.member, {}),
      rate_(options_.requests_per_second) {}

task::Task<Result<void>> HistoryGateway::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  co_return Result<void>();
}

task::Task<HttpResponse> HistoryGateway::answer(HttpRequest request) {
  const std::string path = request.path.size() == 1 ? request.path.front() : "";
  if (path == "ping") co_return HttpResponse{204, "application/json", ""};
  if (path != "query") co_return refused(404, "unknown path; use /query or /ping");
  if (request.method != "GET" && request.method != "POST")
    co_return refused(405, "method not allowed; use GET or POST");
  const Account* const account =
      request.token.empty() ? nullptr : options_.accounts().find(options_.hash(request.token));
  if (account == nullptr) {
    co_return refused(401,
                      "authentication required: send the account token as \"Authorization: Bearer "
                      "TOKEN\"; create accounts "
                      "with deploy/accounts");
  }
  if (!rate_.take(account->name, process_.scheduler().now())) {
    co_return refused(429, fmt::format("too many requests from {}", account->name));
  }
  auto statements = influxql::parse(request.query["q"], options_.member.wall_now(), options_.zones);
  if (!statements) co_return refused(400, "error parsing query: " + statements.error().text);
  json results = json::array();
  for (influxql::Statement& statement : *statements) {
    WallTime horizon;
    const auto series =
        co_await answers_.answer(std::move(statement), request.query["epoch"], &horizon);
    json result{{"statement_id", results.size()}};
    if (!series) result["error"] = series.error().text;
    if (series && !series->empty()) result["series"] = *series;
    if (horizon.ns > 0) {
      const json warning{{"level", "warning"}, {"text", sensors::expiry_text("readings", horizon)}};
      result["messages"] = json::array({warning});
    }
    results.push_back(std::move(result));
  }
  const json answered{{"results", results}};
  co_return HttpResponse{200, "application/json", answered.dump()};
}

}  // namespace cohort::services::gateways
