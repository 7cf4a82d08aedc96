/// The replicated state of the tools' workload: the number and a digest of all updates, with some
/// ballast so that transfers have several blocks. It uses a coordinator-cohort entry and replicated
/// data, and is transferred at joins. All members run the same program.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "platform/client/tooling.h"
#include "platform/tools/coordinator_cohort.h"
#include "platform/tools/join_gate.h"
#include "platform/tools/replicated_data.h"
#include "platform/tools/state_transfer.h"

namespace cohort::sim {

inline constexpr const char* kLedgerGroup = "ledger";
inline constexpr std::uint8_t kLedgerRequest = 30;
inline constexpr std::uint8_t kLedgerResult = 31;
inline constexpr std::uint8_t kLedgerUpdate = 32;
inline constexpr std::uint8_t kLedgerRead = 33;
/// For questions, like reads; sometimes replied to twice.
inline constexpr std::uint8_t kLedgerAsk = 34;

class Ledger {
 public:
  /// `first_ballast`: length of the state if this member creates the group. `others`: further
  /// domains of the group. `gate`: the JoinGate to join through, if any.
  Ledger(client::Process& process, Rng rng, std::size_t first_ballast,
         std::vector<tools::Domain> others = {}, tools::JoinGate* gate = nullptr);

  /// Repeats the join until it succeeds or the session is over.
  task::Task<bool> join();
  task::Task<void> leave();

  GroupId group() const { return group_; }
  /// The number of updates of this copy, and a digest of them in order.
  std::uint64_t applied() const { return applied_; }
  std::uint64_t digest() const { return digest_; }
  /// Counts the requests whose results this copy has not applied yet.
  std::size_t pending_requests() const { return cohort_.pending(); }
  tools::ReplicatedData& data() { return data_; }

 private:
  tools::CoordinatorCohort::Options cohort_options();
  tools::ReplicatedData::Options data_options();
  std::vector<tools::Domain> domains(std::vector<tools::Domain> others);
  static task::Task<client::Message> act(Ledger* ledger, tools::Computation computation);
  void apply(const client::Message& change, GroupId group);
  std::optional<client::Message> answer(const client::Delivery& question);

  client::Process& process_;
  client::Tooling tooling_;
  Rng rng_;
  std::size_t ballast_;
  tools::JoinGate* gate_;
  std::uint64_t applied_ = 0;
  std::uint64_t digest_ = 0;
  GroupId group_;
  tools::CoordinatorCohort cohort_;
  tools::ReplicatedData data_;
  tools::StateTransfer transfer_;
};

}  // namespace cohort::sim
