#include "console/models/shell/palette_query.h"

#include <QRegularExpression>
#include <algorithm>

namespace cohort::console {

namespace {

/// Minimum number of letters that the first word needs in order to match an action. Shorter words
/// are treated as part of a name.
constexpr int kMinActionLetters = 3;

bool begins(const QStringList& words, const QString& typed, bool isFirst) {
  return (!isFirst || typed.size() >= kMinActionLetters) &&
         std::any_of(words.cbegin(), words.cend(),
                     [&typed](const QString& one) { return one.startsWith(typed); });
}

bool hasWord(const QString& text, const QString& prefix) {
  return text.startsWith(prefix, Qt::CaseInsensitive) ||
         text.contains(QLatin1Char(' ') + prefix, Qt::CaseInsensitive);
}

}  // namespace

PaletteQuery::PaletteQuery(const QString& text, const QStringList& kinds, const QStringList& acts) {
  static const QRegularExpression kBetween(QStringLiteral("[\\s:?]+"));
  const QStringList typed = text.toLower().split(kBetween, Qt::SkipEmptyParts);
  QStringList names;
  for (const QString& word : typed) {
    const bool isFirst = names.isEmpty() && acts_.isEmpty();
    // "a" is an article inside a command's title, and otherwise the beginning of a name.
    if (word == u"a" && !acts_.isEmpty() && &word != &typed.last()) continue;
    if (word != u"a" && begins(acts, word, isFirst)) {
      acts_ += word;
    } else if (!begins(kinds, word, isFirst)) {
      names += word;
    }
  }
  if (names.isEmpty()) {
    names = typed;
    acts_.clear();
  }
  first_ = names.join(QLatin1Char(' '));
  for (const QString& name : std::as_const(names)) {
    inName_.append(QStringMatcher(name, Qt::CaseInsensitive));
  }
}

int PaletteQuery::rank(const QString& name) const {
  for (const QStringMatcher& word : inName_) {
    if (word.indexIn(name) < 0) return -1;
  }
  if (!name.startsWith(first_, Qt::CaseInsensitive)) return 2;
  return name.size() == first_.size() ? 0 : 1;
}

bool PaletteQuery::wants(const QString& act) const {
  return acts_.isEmpty() ||
         std::ranges::any_of(acts_, [&act](const QString& typed) { return hasWord(act, typed); });
}

bool PaletteQuery::specifies(const QString& act) const {
  return !acts_.isEmpty() &&
         std::ranges::all_of(acts_, [&act](const QString& typed) { return hasWord(act, typed); });
}

}  // namespace cohort::console
