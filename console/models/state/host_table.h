/// Plain data types for host status reports and maintenance periods.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>

namespace cohort::console {

/// A maintenance period during which a host is out of service at a user's request.
struct HostAbsence {
  qint64 sinceMs = 0;  ///< Start of the maintenance period; zero if the host is in service.
  qint64 untilMs = 0;  ///< Expected return time; zero if not specified.
  QString who;
  QString reason;
  bool operator==(const HostAbsence&) const = default;
};

/// The disk usage of one class of history on a host.
struct HostRetention {
  QString name;  ///< "readings", "results" or "record".
  qint64 bytes = 0;
  qint64 budgetBytes = 0;
  qint64 minDays = 0;          ///< Zero if there is no minimum.
  double daysThatFit = 0;      ///< Zero if the growth is unknown.
  qint64 expiredBeforeMs = 0;  ///< Zero if nothing has expired.
  bool operator==(const HostRetention&) const = default;
};

struct HostReport {
  int site = 0;
  QString name;
  /// True if the remote execution service replied. The next nine fields are valid only in that
  /// case.
  bool hasReplied = false;
  QString version;         ///< Program version and build; empty for release 0.1.
  double load = 0;         ///< Runnable processes per CPU.
  qint64 memoryFree = 0;   ///< Free memory, in bytes.
  qint64 memoryTotal = 0;  ///< Total memory; zero if not reported.
  qint64 diskFree = 0;
  qint64 diskTotal = 0;  ///< Disk capacity; zero if not reported.
  qint64 diskLeftS = 0;  ///< Seconds until the disk is full; zero if more than a day.
  QStringList running;   ///< Programs that are running.
  QStringList ended;     ///< Programs that have exited.
  int level = 0;         ///< Highest compatibility level supported by the host; zero if unknown.
  bool witness = false;  ///< True if the host is a voting-only witness.
  QString clock;         ///< Clock state, such as "holdover"; empty if unknown.
  qint64 clockErrorNs = -1;  ///< Half-width of the clock's uncertainty interval; -1 if unknown.
  QStringList clockSuspects;
  /// Number of the site view in which the host was most recently removed; zero if it has never been
  /// removed.
  quint64 leftView = 0;
  QString leftReason;  ///< Reason the host left, as reported by the daemon.
  HostAbsence absence;
  QList<HostRetention> retention;
  bool operator==(const HostReport&) const = default;
};

struct HostTable {
  int level = 0;   ///< Current compatibility level of the plant; zero if unknown.
  int newest = 0;  ///< Highest compatibility level that this console supports.
  QList<HostReport> hosts;
  bool operator==(const HostTable&) const = default;
};

}  // namespace cohort::console
