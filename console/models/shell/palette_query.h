/// A parsed search text, matched against names, kinds and actions. Private to the palette.
#pragma once

#include <QList>
#include <QString>
#include <QStringList>
#include <QStringMatcher>

namespace cohort::console {

class PaletteQuery {
 public:
  /// Parses `text`. Words that are a prefix of a kind or action do not have to match the object's
  /// name, unless the query contains only such words.
  /// Requires: the kinds and actions are in lower case.
  PaletteQuery(const QString& text, const QStringList& kinds, const QStringList& acts);

  /// Returns 0 for an exact match, 1 for a prefix, 2 if `name` contains all words, otherwise -1.
  int rank(const QString& name) const;
  /// Returns true if the query specifies `act` or does not specify any action.
  bool wants(const QString& act) const;
  /// Returns true if the query specifies an action, and each of its action words is in `act`.
  bool specifies(const QString& act) const;

 private:
  QString first_;
  QList<QStringMatcher> inName_;
  QStringList acts_;  ///< Action words found in the query.
};

}  // namespace cohort::console
