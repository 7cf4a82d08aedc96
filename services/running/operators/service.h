/// One member of operators: the replicated state, kept over the death of all members; for the
/// requests that it coordinates, the way to the services and back
/// (services/running/operators/README.md).
#pragma once

#include <cstdint>
#include <functional>

#include "platform/client/process.h"
#include "platform/tools/coordinator_cohort.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/operators/api.h"
#include "services/running/member/service_member.h"
#include "services/running/operators/command_routing.h"
#include "services/running/operators/state.h"

namespace cohort::services::operators {

class OperatorsService {
 public:
  struct Options {
    MemberOptions member;
    std::int64_t session_minutes = 480;
    bool second_person = false;  ///< dangerous commands need one
    /// Called where records have been added, and once the state has come: to keep them at the site.
    std::function<Result<void>(const Trail&)> keep_trail = nullptr;
    /// Reads the records that this site has kept, starting at a given number.
    std::function<StoredLines(std::uint64_t from)> read_trail = nullptr;
    /// Asked each second: whether the plant is to be opened again, which needs write access at this
    /// site. Then its users are forgotten, and `forgotten` is called.
    std::function<bool()> is_to_forget = nullptr;
    std::function<void()> forgotten = nullptr;
  };
  /// Requires: before process.connect(); `process` outlives the service.
  OperatorsService(client::Process& process, Options options);

  /// Joins with the state, from the other members or from the logs. Errors: those of
  /// ServiceMember::join.
  task::Task<Result<void>> start();

  const OperatorsState& state() const { return state_; }

 private:
  tools::LoggedGroup::Options logged();
  void on_step(const tools::RestartStep& step);
  client::Message apply(const client::Delivery& delivery);
  void keep_trail();
  std::vector<news::Standing> standing() const;
  task::Task<void> forget_people_when_asked();
  task::Task<client::Message> act(tools::Computation computation);
  task::Task<Result<client::Message>> ask(client::Delivery request, client::Message body);
  task::Task<client::Message> pass_on(client::Message verdict, client::Message body, bool again);

  Options options_;
  Seal seal_;
  OperatorsState state_;
  tools::CoordinatorCohort requests_;
  tools::ReplicatedData changes_;
  tools::LoggedGroup logged_;
  ServiceMember member_;
  bool trail_is_kept_ = true;
  std::string why_not_kept_;
  std::uint32_t level_ = 1;  ///< the plant's when it was last asked for; it never goes down
};

}  // namespace cohort::services::operators
