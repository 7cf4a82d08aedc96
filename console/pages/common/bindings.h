/// Every key of the console, in one register: what is bound is what the sheet shows.
#pragma once

#include <QHash>
#include <QKeySequence>
#include <QList>
#include <QString>
#include <functional>

#include "console/models/common/markup.h"

class QWidget;

namespace cohort::console {

class ScanGuard;

struct Binding {
  QString group;
  QKeySequence keys;
  QString what;
  std::function<void()> act;  ///< empty: a key that a widget handles itself
};

class Bindings {
 public:
  /// Screens may share keys: each acts only while it is seen. Requires: no binding of the group has
  /// these keys already (asserted); all have the same window.
  void add(QWidget* window, Binding binding);
  const QList<Binding>& all() const { return bindings_; }

 private:
  void addShortcut(QWidget* window, const QKeySequence& keys);

  QList<Binding> bindings_;
  QHash<QKeySequence, QList<std::function<void()>>> actions_;
  ScanGuard* guard_ = nullptr;
};

/// The sheet of all keys as rich text, made from the register.
Html shortcutSheet(const Bindings& bindings);

}  // namespace cohort::console
