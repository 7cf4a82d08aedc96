/// Requests for the details of one tool. Part of history_question.h.
#pragma once

#include <QList>
#include <QString>

#include "console/models/common/replies.h"

namespace cohort::console {

struct ToolDetailsQuery {
  QString station;
  bool operator==(const ToolDetailsQuery&) const = default;
};

struct ToolDetails {
  scheduling::StationDetail station = {};
  /// All of the plant's reticles if the tool is a scanner, or all of its bottles if it is a track.
  scheduling::Materials materials = {};
};

struct ToolMessagesQuery {
  static constexpr int kMaxMessages = 200;

  QString station;
  bool operator==(const ToolMessagesQuery&) const = default;
};

/// A SECS message, or a note about the link.
struct ToolMessage {
  enum class Direction { kSent, kReceived, kNote };

  QString id;
  qint64 atMs = 0;  ///< UTC, by the clock of the host that logged the message.
  int site = 0;
  Direction direction = Direction::kNote;
  QString summary;  ///< The start of `text`, on one line.
  QString text;
};

struct ToolMessages {
  QList<ToolMessage> messages = {};  ///< Newest first.
  qint64 completeFromMs = 0;         ///< Earlier messages may be missing from the members' logs.
  QList<int> silentSites = {};       ///< Sites whose member is not running or did not answer.
};

}  // namespace cohort::console
