/// Nested transactions on the named items of a group (paper section 3.11), with begin, commit and
/// abort, and two-phase locks. If the group keeps a log, committed data is on stable storage.
///
/// Every member has all items and locks; add the tool to the StateTransfer as a domain. A
/// transaction's writes stay in its own process until it commits. Then one ordered multicast sends
/// all of them to the members, which all decide alike. So no second phase is needed within a group.
/// State tables: platform/tools/transactions.md.
///
/// Cost: begin is free; the first use of an item 1 ABCAST, to which all members reply if a client
/// asks; further uses are free; commit of an outermost transaction 1 ABCAST; commit of an inner
/// one, and abort, 1 asynchronous ABCAST. A transaction without locks costs no messages.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/lock_table.h"
#include "platform/tools/state_transfer.h"
#include "platform/tools/transaction_store.h"

namespace cohort::tools {

/// The entries of the tool in its group, and the durability of its commits: the same at all members
/// and clients.
struct TransactionEntries {
  std::uint8_t lock = 0;    ///< ABCASTs
  std::uint8_t commit = 0;  ///< ABCASTs, safe or durable
  /// If set, commits are durable: they survive a total failure. Requires: members keep the group's
  /// log (Process::keep_log, with a state that includes encode_state()). Otherwise data survives
  /// only as long as one member does.
  bool durable = false;
};

struct TransactionOptions {
  /// How long the transaction waits for a lock before it is aborted. 0: no limit.
  Duration lock_timeout{0};
};

/// A transaction of this process. If it is destroyed before commit(), it is aborted. An error of
/// read(), write() or erase() also aborts it, except kInvalidArgument, and kLimit because of its
/// own size: these have no effect. While an inner transaction is open, it cannot be used itself
/// (kInvalidArgument).
class [[nodiscard]] Transaction {
 public:
  struct Scope;  ///< private to platform/tools
  explicit Transaction(std::shared_ptr<Scope> scope);
  Transaction(Transaction&& other) noexcept;
  Transaction& operator=(Transaction&& other) noexcept;
  ~Transaction();

  /// The item's value as this transaction sees it; no value if the item does not exist. Use
  /// kExclusive for items that will be written later: it excludes other readers, so two
  /// transactions cannot block each other by reading first.
  /// Errors: kDeadlock (the text names all agents of the cycle; start a new transaction),
  /// kTimedOut, kLimit, kRefused (it has ended), kOutcomeUnknown (this member left), kClosed, and
  /// those of call().
  task::Task<Result<std::optional<Bytes>>> read(std::string item,
                                                LockMode mode = LockMode::kShared);
  /// Errors: as read(); kLimit: the value with its name is longer than limits::kTransactionBytes.
  task::Task<Result<void>> write(std::string item, Bytes value);
  task::Task<Result<void>> erase(std::string item);

  /// Starts an inner transaction. It sees the writes of this one, and its own writes become part of
  /// this one when it commits. Several inner transactions may run concurrently. Errors: kRefused
  /// (it has ended), kLimit (depth).
  Result<Transaction> begin();

  /// Commits. An inner transaction does so without waiting. For an outermost one, a successful
  /// return ensures guarantees Q1, Q2 and Q3. Errors: kRefused, kLimit (its own size, or the
  /// group's items): it is aborted; kOutcomeUnknown: it may or may not have committed, or it has
  /// and may not survive a total failure; kInvalidArgument (an inner transaction or a call of its
  /// own has not ended): no change.
  task::Task<Result<void>> commit();
  /// Undoes the transaction and all inside it. Blocks: never.
  void abort();

  /// The process's number for it, as shown in deadlocks and by `cohort tools`.
  std::uint64_t number() const;

 private:
  friend task::Task<Result<void>> commit_together(std::vector<Transaction> transactions);
  std::shared_ptr<Scope> scope_;
};

class Transactions {
 public:
  struct Parts;  ///< private to platform/tools
  Transactions(client::Process& process, TransactionEntries entries);
  ~Transactions();
  /// Sets the group. Call it before the first transaction; if the state is transferred, use it as
  /// the domain's attach.
  void attach(GroupId group);

  /// Starts an outermost transaction. Requires: attach().
  Transaction begin(TransactionOptions options = {});

  /// True if no transaction over several groups is unfinished here: no group or process has to be
  /// informed or to decide.
  bool is_settled() const;

  /// This member's copies: the committed items, and the locks with their holders and queues. Free.
  const TransactionStore& store() const;
  const LockTable& locks() const;

  /// Encodes and decodes items and locks, for a state transfer domain.
  Bytes encode_state() const;
  Result<void> decode_state(ByteView state);
  /// For a LoggedGroup: the domain for its logged state, to be used with the commit entry, and the
  /// one for its `others`. After a total failure, only the locks of prepared transactions are
  /// restored.
  Domain logged_domain();
  Domain locks_domain();

 private:
  std::shared_ptr<Parts> parts_;
};

/// The same for processes that are not members.
Transaction begin_transaction(client::Process& process, GroupId group, TransactionEntries entries,
                              TransactionOptions options = {});

/// Commits several outermost transactions of this process, each of another group, as one: in all
/// groups or in none (two-phase commit, presumed abort). One group decides; if possible, one that
/// keeps a log. If the process fails, the groups end the transaction by themselves. Returns when
/// the outcome is decided; items stay locked until their groups have been informed.
///
/// Ensures: guarantees Q1, Q2, Q3 and Q5. A deadlock across groups is not detected, because each
/// group sees only its own part: set TransactionOptions::lock_timeout. Errors: those of commit().
/// After an error no part is committed, except after kOutcomeUnknown: the deciding group kept no
/// log and is lost, or the session is over.
/// Blocks: while a group that keeps a log is down. Costs: 2 ABCASTs for each group that was written
/// to, and 1 more; 1 for each group that was only read.
task::Task<Result<void>> commit_together(std::vector<Transaction> transactions);

/// An operator's decision on a transaction in doubt (Transactions::store().in_doubt()). It ends the
/// transaction in this group only. For use if the deciding group kept no log and is lost, because
/// then its outcome is not known anywhere. The reason is kept in the group's log. Errors: those of
/// update_data(). Costs: 1 ABCAST.
task::Task<Result<void>> end_in_doubt(client::Process& process, client::GroupView group,
                                      TransactionEntries entries, TransactionId transaction,
                                      bool commits, std::string reason);

}  // namespace cohort::tools
