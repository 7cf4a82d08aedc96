/// One member of the gateway for a MES: answers requests by asking the plant's services. It keeps
/// no state: every member answers alike, and any of them may die (docs/guide/gateways.md).
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "platform/client/process.h"
#include "services/clients/commands/client.h"
#include "services/clients/retention/api.h"
#include "services/clients/scheduling/api.h"
#include "services/running/gateways/mes/accounts.h"
#include "services/running/gateways/mes/api_document.h"
#include "services/running/gateways/mes/http_message.h"
#include "services/running/gateways/mes/plant_user.h"
#include "services/running/gateways/mes/request_rate.h"
#include "services/running/member/service_member.h"

namespace cohort::services::gateways {

inline constexpr const char* kMesGroup = "mes-gateway";

class MesGateway {
 public:
  struct Options {
    MemberOptions member;
    std::map<std::string, std::uint32_t> minimums;      ///< of every service of the plant file
    double requests_per_second = 50;                    ///< of each account
    std::function<const Accounts&()> accounts;          ///< those that count now
    std::function<std::string(std::string_view)> hash;  ///< SHA-256, in hexadecimal
    std::string user = {};      ///< the gateway's user at the plant; empty: none
    std::string password = {};  ///< of that user
    /// The plant's time zone, or the error to report for a request that contains a date.
    Result<catalog::Calendar> calendar = catalog::Calendar();
  };
  /// Requires: before process.connect(); `process` outlives the gateway.
  MesGateway(client::Process& process, Options options);

  /// Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

  /// Answers every request; errors are application/problem+json.
  task::Task<HttpResponse> answer(HttpRequest request);

  /// For each answer of a service; a change that is not done by then has an unknown outcome.
  static constexpr Duration kPatience = seconds(10);

 private:
  /// What an operation is called with.
  struct Call {
    Operation operation;
    wire::Message said;  ///< path, query and body
    std::string account;
    std::string key;
    FeatureSet features = {};  ///< Features of the plant; read only for a change with a key.
  };
  using Serve = task::Task<HttpResponse> (MesGateway::*)(Call);

  task::Task<HttpResponse> route(HttpRequest request);
  /// Refreshes the calendar's origin if that is due. Keeps the old origin if the query fails.
  task::Task<void> update_calendar();
  task::Task<HttpResponse> list_methods(HttpRequest request, std::string methods);
  /// The account; or why not, with the response's status.
  std::expected<Account, HttpResponse> admit(const Operation& operation,
                                             const HttpRequest& request);
  static const std::map<std::string, Serve, std::less<>>& operations();

  task::Task<HttpResponse> get_document(Call call);
  task::Task<HttpResponse> get_health(Call call);
  task::Task<HttpResponse> get_metrics(Call call);
  task::Task<HttpResponse> list_services(Call call);
  /// Answers with a scheduling query whose parameters are those of the request.
  template <typename Answer>
  task::Task<HttpResponse> list(Call call);
  task::Task<HttpResponse> get_lot(Call call);
  task::Task<HttpResponse> list_jobs(Call call);
  task::Task<HttpResponse> get_station(Call call);
  task::Task<HttpResponse> list_alarms(Call call);
  task::Task<HttpResponse> list_routes(Call call);
  task::Task<HttpResponse> get_route(Call call);
  task::Task<HttpResponse> list_runs(Call call);
  task::Task<HttpResponse> list_charts(Call call);
  task::Task<HttpResponse> list_sensor_limits(Call call);
  task::Task<HttpResponse> locate_lot(Call call);
  task::Task<HttpResponse> trace_wafers(Call call);
  task::Task<HttpResponse> hold_traced_lots(Call call);

  /// Executes any command of the catalog.
  task::Task<HttpResponse> change(Call call);
  /// Validates the arguments, names a new lot and adds the account. Returns an error response if
  /// the request is invalid.
  std::optional<HttpResponse> complete_request(const Call& call, commands::Request& request) const;
  /// Returns the lot name that is derived from the request's key.
  std::string lot_name_for(const Call& call) const;
  task::Task<HttpResponse> release_hold_by_reason(Call call, commands::Request request);
  task::Task<HttpResponse> change_lot(Call call, commands::Request request);
  task::Task<HttpResponse> change_other(Call call, commands::Request request);
  task::Task<Result<wire::Message>> send_once(commands::Request request);
  /// Records a successful request that scheduling did not execute, so that a repeat cannot act
  /// later. Returns `response`, or an error response if the request could not be recorded.
  task::Task<HttpResponse> record_and_confirm(Call call, commands::Request request,
                                              HttpResponse response);

  template <typename Answer>
  task::Task<Result<Answer>> ask_scheduling(typename Answer::Question question);
  task::Task<Result<scheduling::LotDetail>> ask_lot(std::string lot);
  /// Returns the response to a refusal that was caused by the login or the service's state.
  task::Task<std::optional<HttpResponse>> refused_by_plant(Error refusal,
                                                           commands::Request request);
  /// `reply` is the reply to a command for the station, or empty.
  task::Task<HttpResponse> describe_station(Call call, wire::Message reply);
  task::Task<wire::Message> service_list();
  /// Why no command would be taken now; empty: it would.
  task::Task<std::string> why_not_serving();
  /// The reason for a refused command; empty if it is the command's own fault. `known`: the gateway
  /// had logged in when it sent it.
  task::Task<std::optional<HttpResponse>> refused_as_stranger(bool known);

  client::Process& process_;
  Options options_;
  ServiceMember member_;
  PlantUser user_;
  RequestRate rate_;
  std::map<int, std::uint64_t> answered_;  ///< by status
  catalog::Calendar calendar_;
  MonotonicTime next_calendar_update_ = MonotonicTime::min();
  std::vector<retention::ClassReport> history_;  ///< Cached figures for /metrics.
  MonotonicTime next_history_query_ = MonotonicTime::min();
};

}  // namespace cohort::services::gateways
