#include "console/models/common/markup.h"

namespace cohort::console {

QString Html::fill(const char* markup, const QStringList& texts) {
  const QStringList parts = QString::fromUtf8(markup).split(QStringLiteral("{}"));
  QString result = parts.first();
  for (qsizetype i = 1; i < parts.size(); ++i) {
    result += texts.value(i - 1).toHtmlEscaped() + parts.at(i);
  }
  return result;
}

QString toolTipText(const QString& text) {
  // Tooltips have no plain-text mode: Qt guesses the format from these two characters.
  if (!text.contains(QLatin1Char('<')) && !text.contains(QLatin1Char('&'))) return text;
  return Html("<p style='white-space:pre-wrap'>{}</p>", {text}).markup();
}

}  // namespace cohort::console
