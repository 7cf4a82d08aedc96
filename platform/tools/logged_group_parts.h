/// The parts of a LoggedGroup: its state and checkpoints (logged_group.cpp), and its restart
/// (logged_restart.cpp). Private to platform/tools.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/client/tooling.h"
#include "platform/tools/described.h"
#include "platform/tools/group_logs.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/transfer_parts.h"

namespace cohort::tools {

struct LoggedGroup::Parts : std::enable_shared_from_this<LoggedGroup::Parts> {
  Parts(client::Process& owner, Options opts)
      : process(owner),
        tooling(owner),
        logs(owner),
        options(std::move(opts)),
        transfer(owner, domains()) {
    if (!options.manual) described.emplace(owner, "log", [this] { return describe(); });
  }

  client::Process& process;
  client::Tooling tooling;
  GroupLogs logs;
  Options options;
  std::string name;
  Bytes credentials;  ///< used for each join
  GroupId group;
  std::uint64_t version = 0;
  std::vector<RestartOverride> overrides;
  std::optional<std::string> operators_word;  ///< for the current join
  std::size_t bytes_since = 0;                ///< bytes of updates since the last checkpoint
  std::size_t checkpoint_bytes = 0;
  bool by_operator = false;  ///< the last restart plan follows an operator's decision
  bool logs_already = false;
  bool checkpointing = false;
  bool counts = false;  ///< the filter that counts updates is installed
  std::function<void(const RestartStep&)> report;
  StateTransfer transfer;
  std::optional<Described> described;

  std::vector<Domain> domains();
  Domain own_domain();
  Bytes encode_own() const;
  Result<void> decode_own(ByteView bytes);
  client::Message describe() const;
  bool is_logged(std::uint8_t entry) const;
  void begin_to_count();
  void count(const client::Delivery& update);
  void note_update(std::size_t bytes);
  void say(RestartStep::Kind kind, std::string why, std::vector<SiteId> missing = {}) const;
  void record_override(const wire::RestartPlan& plan);

  // ---- coroutines; each keeps the parts alive while it runs
  using Pointer = std::shared_ptr<Parts>;
  static task::Task<Result<client::GroupView>> join(Pointer parts, std::string group, Bytes shown);
  static task::Task<Result<client::GroupView>> enter(Pointer parts);
  static task::Task<Result<void>> until_logs_are_here(Pointer parts);
  static task::Task<Result<wire::RestartPlan>> examine_logs(Pointer parts, GroupId founded);
  static task::Task<Result<void>> spread(Pointer parts, std::vector<wire::GroupLogSummary> present,
                                         wire::RestartPlan plan);
  static task::Task<Result<void>> found(Pointer parts, client::GroupView view);
  static task::Task<Result<void>> restore(Pointer parts, client::GroupView view, SiteId from);
  static task::Task<Result<void>> checkpoint(Pointer parts);
  static task::Task<Result<LoggedVersion>> as_of(Pointer parts, std::uint64_t version);
  static task::Task<void> checkpoint_beside(Pointer parts);
};

/// The sites in order, without duplicates.
std::vector<SiteId> distinct(const std::vector<SiteId>& sites);
/// For example "1, 3".
std::string names_of(const std::vector<SiteId>& sites);
/// The logged update as a delivery for its entry. It expects no answer. `view` names the sender if
/// it was a member when the update was sent. Errors: kMalformed.
Result<client::Delivery> delivery_of(const wire::GroupLogRecord& update,
                                     const client::GroupView& view);

}  // namespace cohort::tools
