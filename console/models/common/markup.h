/// Keeps Qt from interpreting text as markup. Names and reasons come from users, and may contain
/// anything.
#pragma once

#include <QStringList>

namespace cohort::console {

/// Rich text whose markup comes only from string literals.
class Html {
 public:
  Html() = default;
  /// Replaces each "{}" in `markup` with the next of `texts`, which is escaped.
  template <std::size_t kSize>
  explicit Html(const char (&markup)[kSize], const QStringList& texts = {})
      : markup_(fill(static_cast<const char*>(markup), texts)) {}

  Html& operator+=(const Html& other) {
    markup_ += other.markup_;
    return *this;
  }
  const QString& markup() const { return markup_; }

 private:
  static QString fill(const char* markup, const QStringList& texts);

  QString markup_;
};

/// Returns a tooltip that shows `text` literally.
QString toolTipText(const QString& text);

}  // namespace cohort::console
