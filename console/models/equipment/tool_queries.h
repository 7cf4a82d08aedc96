/// Requests for the details of one tool. Part of history_question.h.
#pragma once

#include <QList>
#include <QString>
#include <optional>

namespace cohort::console {

struct ToolDetailsQuery {
  QString station;
  bool operator==(const ToolDetailsQuery&) const = default;
};

/// A PM plan of a tool. It counts either plant time or wafers.
struct ToolPm {
  QString plan;
  qint64 periodMs = 0;
  qint64 periodWafers = 0;
  std::optional<qint64> dueMs = {};
  std::optional<qint64> wafersLeft = {};
  std::optional<qint64> startedMs = {};
  bool needsSignOff = false;
};

struct ToolQualification {
  QString recipe;
  bool isQualified = false;
  std::optional<qint64> changedMs = {};  ///< Set if a user has overridden the plant file.
  QString reason = {};
};

struct ToolReticle {
  QString name;
  QString state;
  QString station = {};
  qint64 lots = 0;  ///< Lots exposed since the last inspection.
  QString reason = {};
};

struct ToolBottle {
  QString name;
  QString resist;
  QString station = {};
  double leftMl = 0;
  std::optional<qint64> readyMs = {};  ///< Unset if the bottle has warmed up.
  std::optional<qint64> expiresMs = {};
};

/// All times are plant times.
struct ToolDetails {
  QList<ToolPm> pmPlans = {};
  QList<ToolQualification> qualifications = {};
  QList<ToolReticle> reticles = {};  ///< All of the plant's reticles, if the tool is a scanner.
  QList<ToolBottle> bottles = {};    ///< All of the plant's bottles, if the tool is a track.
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
