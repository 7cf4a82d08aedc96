/// The handover notes of expired chapters (services/running/recorder/README.md#handover-notes).
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "platform/base/bytes.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"

namespace cohort::services::recorder {

class NoteArchive {
 public:
  /// The range in which the archive has every note.
  struct Coverage {
    WallTime horizon = {};     ///< Notes up to this time may be missing. Zero if none are.
    std::uint64_t before = 1;  ///< Number of the first entry that is not covered.
    static void fields(auto& io, auto& x) { io("horizon_ns", x.horizon), io("before", x.before); }
  };
  struct Note {
    WallTime at;
    Bytes entry;
  };

  /// Adds a note, replacing any note with the same entry number.
  void add(const Entry& entry);
  /// Deletes the oldest notes while they are dated before `cutoff` or exceed `max_bytes` in total.
  /// Returns true if it deleted any.
  bool expire(WallTime cutoff, std::size_t max_bytes = limits::kMaxNoteBytes);

  /// Returns the notes by entry number.
  const std::map<std::uint64_t, Note>& notes() const { return notes_; }
  const Coverage& coverage() const { return coverage_; }
  void set_coverage(Coverage coverage) { coverage_ = coverage; }

 private:
  std::map<std::uint64_t, Note> notes_;
  std::size_t bytes_ = 0;
  Coverage coverage_;
};

}  // namespace cohort::services::recorder
