// The operations of MesGateway that trace wafers and hold their lots.
#include <utility>

#include "services/catalog/causes.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/mes/gateway_answers.h"

namespace cohort::services::gateways {
namespace {

/// Number of wafers after which a response ends with a cursor.
constexpr std::size_t kWafersPerResponse = 5'000;

/// Reads and checks the filter. Errors: kInvalidArgument, kMalformed.
Result<scheduling::TraceFilter> read_trace_filter(const wire::Message& request) {
  Result<scheduling::TraceFilter> filter = wire::from_message<scheduling::TraceFilter>(request);
  if (!filter) return filter;
  if (auto valid = scheduling::check_trace_filter(*filter); !valid) {
    return std::unexpected(valid.error());
  }
  return filter;
}

}  // namespace

task::Task<HttpResponse> MesGateway::trace_wafers(Call call) {
  const auto filter = read_trace_filter(call.said);
  if (!filter) co_return problem(400, "malformed", filter.error().text);
  if (!process_.serving()) co_return problem(not_serving());
  const scheduling::Trace::Question question{*filter, call.said.text("cursor")};
  const auto trace =
      co_await scheduling::trace_pages(process_, question, kWafersPerResponse, kPatience);
  if (!trace) co_return unanswered(trace.error(), 422);
  co_return described(call.operation, 200, *trace);
}

task::Task<HttpResponse> MesGateway::hold_traced_lots(Call call) {
  const auto filter = read_trace_filter(call.said);
  if (!filter) co_return problem(400, "malformed", filter.error().text);
  if (!process_.serving()) co_return problem(not_serving());
  const std::string reason =
      signed_by(call.said.text("reason", scheduling::default_recall_reason(*filter)), call.account);
  const commands::Request request{catalog::find_command("lots hold"), {}, user_.person()};
  const operators::Person person = request.person.named(call.account);
  auto recall = co_await scheduling::hold_traced(process_, *filter, reason, person, kPatience);
  if (!recall && recall.error().code == Errc::kRefused) {
    std::optional<HttpResponse> refused = co_await refused_by_plant(recall.error(), request);
    if (refused) co_return std::move(*refused);
  }
  if (!recall) co_return problem(recall.error());
  recall->trace.wafers.clear();  // GET /v1/trace lists them, in pages.
  co_return described(call.operation, 200, *recall);
}

task::Task<HttpResponse> MesGateway::locate_lot(Call call) {
  if (!call.said.has("name")) co_return problem(400, "malformed", "parameter 'name' is missing");
  const scheduling::LotLocation::Question question{call.said.text("name")};
  const auto location =
      co_await in_time(process_, scheduling::ask<scheduling::LotLocation>(process_, question));
  if (location) co_return described(call.operation, 200, *location);
  const bool is_unknown = location.error().cause == catalog::cause::kLotUnknown;
  co_return unanswered(location.error(), is_unknown ? 404 : 422);
}

}  // namespace cohort::services::gateways
