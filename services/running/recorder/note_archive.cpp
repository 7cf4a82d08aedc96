#include "services/running/recorder/note_archive.h"

#include <algorithm>

namespace cohort::services::recorder {

void NoteArchive::add(const Entry& entry) {
  Note& note = notes_[entry.number];
  bytes_ -= note.entry.size();
  note = {entry.at, wire::to_message(entry).encode()};
  bytes_ += note.entry.size();
}

bool NoteArchive::expire(WallTime cutoff, std::size_t max_bytes) {
  const std::size_t count = notes_.size();
  while (!notes_.empty() && (bytes_ > max_bytes || notes_.begin()->second.at < cutoff)) {
    const Note& oldest = notes_.begin()->second;
    coverage_.horizon = std::max(coverage_.horizon, oldest.at);
    bytes_ -= oldest.entry.size();
    notes_.erase(notes_.begin());
  }
  return notes_.size() < count;
}

}  // namespace cohort::services::recorder
