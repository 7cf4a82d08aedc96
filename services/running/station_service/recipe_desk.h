/// Operators' questions about the recipes that stations hold, and their decisions on carriers that
/// wait there (kRecipeEntry of protocol.h). A station serves one host at a time, so the member
/// answers that has its link. Downloads, decisions and messages to a tool (tool_access.h) come
/// through the gate; reading is open to all.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "platform/client/process.h"
#include "services/clients/authorization/gate.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/order_table.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

class RecipeDesk {
 public:
  struct Options {
    std::uint8_t entry = 0;
    const std::map<std::string, stations::Equipment*>& stations;
    const OrderTable& table;
    operators::Gate& gate;
    ServiceMember& member;
  };
  /// Requires: before process.connect(); what it is given outlives it.
  RecipeDesk(client::Process& process, Options options);

 private:
  task::Task<void> serve(client::Delivery question);
  /// The question; {ok: false, error} if this person may not ask it. The same at all members, as
  /// the next one.
  client::Message admit(const client::Message& message);
  task::Task<Result<client::Message>> carry_out(client::Message asked);
  task::Task<Result<client::Message>> decide(stations::Equipment* station, client::Message asked);
  void answer(const client::Delivery& question, const Result<client::Message>& result);

  client::Process& process_;
  Options options_;
};

}  // namespace cohort::services::station_service
