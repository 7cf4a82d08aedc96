/// Tracks past withdrawals and the imports that can still be withdrawn (sensors/README.md).
/// This is logged group state, identical on all members.
#pragma once

#include <string>
#include <vector>

#include "platform/base/result.h"
#include "sensors/store/event.h"
#include "sensors/store/withdrawal.h"

namespace cohort::sensors {

struct KnownImport {
  std::int64_t number = 0;  ///< Import number, starting at 1.
  WallTime at;              ///< time of the import
  std::string who;
  std::string text;
  /// Imported time ranges, identified by the sensor's storage name. A sensor has several ranges if
  /// its imported readings are interleaved with other readings.
  std::vector<ReadingRange> stretches;
  bool is_withdrawn = false;
  bool operator==(const KnownImport&) const = default;

  static void pack(auto& io, auto& x) {
    io(x.number, x.at), io.text(cohort::limits::kNameBytes, x.who);
    io.text(limits::kEventTextBytes, x.text), io.list(limits::kStretches, x.stretches);
    io(x.is_withdrawn);
  }
};

class Withdrawals {
 public:
  /// Records an import and returns its number. If limits::kImports or limits::kStretchesKept is
  /// exceeded, the oldest imports can no longer be withdrawn.
  /// Requires: the import has at most limits::kStretches ranges.
  std::int64_t remember(KnownImport import);

  /// Errors: kInvalidArgument if the import is unknown or already withdrawn.
  Result<const KnownImport*> find(std::int64_t import) const;
  /// Requires: find() succeeds for `import`.
  Withdrawal withdraw_import(std::int64_t import, WallTime at);
  Withdrawal withdraw(std::vector<ReadingRange> stretches, WallTime at);

  const std::vector<KnownImport>& imports() const { return imports_; }
  /// Returns the recent withdrawals, oldest first. Members that missed a withdrawal use this list
  /// to catch up.
  const std::vector<Withdrawal>& made() const { return made_; }
  /// Returns the number of the latest withdrawal, or 0 if there is none.
  std::int64_t newest() const { return made_.empty() ? 0 : made_.back().number; }
  /// Returns true if the list is so long that older withdrawals may have been dropped from it.
  bool is_full() const;

  bool empty() const { return next_import_ == 1 && made_.empty(); }
  static void pack(auto& io, auto& x) {
    io(x.next_import_), io.list(limits::kImports, x.imports_),
        io.list(limits::kWithdrawals, x.made_);
  }

 private:
  std::int64_t next_import_ = 1;
  std::vector<KnownImport> imports_;
  std::vector<Withdrawal> made_;
};

}  // namespace cohort::sensors
