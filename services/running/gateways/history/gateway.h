/// One member of the gateway to the plant's history: answers what Grafana's InfluxDB data source
/// asks, by asking the sensor stores. Every member answers alike, and only reads.
#pragma once

#include <functional>
#include <string>

#include "platform/client/process.h"
#include "services/running/gateways/history/answers.h"
#include "services/running/gateways/history/influxql.h"
#include "services/running/gateways/mes/accounts.h"
#include "services/running/gateways/mes/http_message.h"
#include "services/running/gateways/mes/request_rate.h"
#include "services/running/member/service_member.h"

namespace cohort::services::gateways {

/// The group has no state and no entries: it shows the members.
inline constexpr const char* kHistoryGatewayGroup = "history-gateway";

class HistoryGateway {
 public:
  struct Options {
    MemberOptions member;
    double requests_per_second = 50;                    ///< of each account
    std::function<const Accounts&()> accounts;          ///< those that count now
    std::function<std::string(std::string_view)> hash;  ///< SHA-256, in hexadecimal
    influxql::FindZone zones;
  };

  /// Requires: before process.connect(); `process` outlives the gateway.
  HistoryGateway(client::Process& process, Options options);

  /// Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

  /// GET or POST /query {q, epoch}; GET /ping. Errors are {"error": words}, as InfluxDB has them.
  task::Task<HttpResponse> answer(HttpRequest request);

 private:
  client::Process& process_;
  Options options_;
  const HistoryAnswers answers_;
  ServiceMember member_;
  RequestRate rate_;
};

}  // namespace cohort::services::gateways
