/// Transactions over several groups (two-phase commit, presumed abort): the table in which the
/// deciding group remembers its decisions. Pure. State table: platform/tools/transactions.md.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/tools/transaction_record.h"
#include "platform/wire/codec.h"

namespace cohort::tools {

/// A group that takes part in a transaction. Others can still find it after it was restarted from
/// its logs.
struct JointGroup {
  std::string name;
  GroupId group;  ///< its address at that time; a group without a log does not survive a restart
  std::uint8_t commit_entry = 0;
  bool durable = false;
  bool operator==(const JointGroup&) const = default;
};

void write(wire::Encoder& out, const JointGroup& group);
JointGroup read_joint_group(wire::Decoder& in);
Bytes encode(const std::vector<JointGroup>& groups);
/// Errors: kMalformed, also for more than limits::kTransactionGroups.
Result<std::vector<JointGroup>> decode_joint_groups(ByteView bytes);

/// Transactions are identified by their process and by the number of their part in the deciding
/// group. A transaction that is not in the table is over and has not committed.
class DecisionTable {
 public:
  struct Decision {
    bool is_committed = false;       ///< false: open
    std::vector<JointGroup> others;  ///< groups that have to be informed of the commit
  };

  /// Allows the transaction to commit. Errors: kLimit, kInvalidArgument (it is open already).
  Result<void> open(const TransactionId& transaction);
  bool is_open(const TransactionId& transaction) const;
  /// Requires: is_open().
  void commit(const TransactionId& transaction, std::vector<JointGroup> others);
  /// Returns true if the transaction has committed. Otherwise it removes the transaction, which can
  /// no longer commit, and returns false.
  bool close(const TransactionId& transaction);
  /// All groups have been informed of the commit.
  void forget(const TransactionId& transaction);

  const std::map<TransactionId, Decision>& all() const { return all_; }

  void encode(wire::Encoder& out) const;
  /// If the bytes are not a table, marks the decoder as failed and leaves the table unchanged.
  void decode(wire::Decoder& in);

 private:
  std::map<TransactionId, Decision> all_;
};

}  // namespace cohort::tools
