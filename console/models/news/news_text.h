/// Formats postings for display, such as "TRK1: track-in of B-036 at S1".
#pragma once

#include "console/models/state/plant_state.h"

namespace cohort::console {

/// Formats a posting. Returns an empty string if the posting reports no change, as when a station
/// reports "no alarm" at startup. For unknown subjects, the raw fields are shown.
QString newsSentence(const PlantInfo& plant, const NewsRow& row);

/// Returns false if newsSentence() would be empty. Fast enough for thousands of rows.
bool isDisplayable(const NewsRow& row);
/// Returns true for a successful tracking command, whose effect has a posting of its own.
bool isTrackingCommand(const NewsRow& row);
/// Returns the stations that a `lot.changed` posting reports as neither productive nor in standby.
QStringList stoppedStationsOf(const NewsRow& row);
/// Returns the displayable postings and the gap markers.
QList<NewsRow> displayableNews(const QList<NewsRow>& news);
/// Accounts for the posting numbers that displayableNews() lacks, such as "Not listed: 375
/// internal, 20 earlier". Returns an empty string if all postings are listed.
QString unlistedNewsText(const QList<NewsRow>& news);

/// Returns the value of a field, or an empty string if the field is missing.
QString fieldOf(const NewsRow& row, const char* name);

/// Returns the description and the new state of each alarm in an `alarm.changed` posting, except
/// those that were removed from the table.
QList<std::pair<QString, QString>> changedAlarmsOf(const NewsRow& row);

/// Returns the subjects that have a formatter.
QStringList formattedSubjects();

/// Returns true if the posting names the lot.
bool isAboutLot(const NewsRow& row, const QString& lot);
/// Returns true if the row reports that earlier postings are missing.
bool isNewsGap(const NewsRow& row);

}  // namespace cohort::console
