#include "console/pages/common/bindings.h"

#include <QCoreApplication>
#include <QShortcut>
#include <QWidget>
#include <algorithm>

#include "console/pages/common/scan_guard.h"
#include "platform/base/assert.h"

namespace cohort::console {

void Bindings::add(QWidget* window, Binding binding) {
  COHORT_ASSERT(std::none_of(bindings_.cbegin(), bindings_.cend(),
                             [&](const Binding& one) {
                               return one.keys == binding.keys && one.group == binding.group;
                             }),
                "duplicate key binding");
  bindings_.append(binding);
  if (!binding.act) return;
  // Two shortcuts with the same keys would block each other.
  if (!actions_.contains(binding.keys)) addShortcut(window, binding.keys);
  actions_[binding.keys] += binding.act;
}

void Bindings::addShortcut(QWidget* window, const QKeySequence& keys) {
  if (guard_ == nullptr) guard_ = new ScanGuard(window);
  const auto runAll = [this, keys] {
    for (const std::function<void()>& action : actions_.value(keys)) action();
  };
  const bool isScannable =
      keys[0].key() < Qt::Key_Escape && !keys[0].keyboardModifiers().testFlag(Qt::ControlModifier);
  QObject::connect(new QShortcut(keys, window), &QShortcut::activated, window,
                   [this, runAll, isScannable] { isScannable ? guard_->run(runAll) : runAll(); });
}

Html shortcutSheet(const Bindings& bindings) {
  Html sheet("<table cellpadding='3'>");
  QString group;
  for (const Binding& one : bindings.all()) {
    if (one.group != group) {
      group = one.group;
      sheet += Html("<tr><td colspan='2'><b>{}</b></td></tr>", {group});
    }
    const QString keys = one.keys.toString(QKeySequence::NativeText)
                             .replace(QStringLiteral(", "), QStringLiteral(" "));
    sheet += Html("<tr><td><tt>{}</tt></td><td>{}</td></tr>", {keys, one.what});
  }
  return sheet += Html("</table>");
}

}  // namespace cohort::console
