#include "console/pages/common/bindings.h"

#include <QCoreApplication>
#include <QShortcut>
#include <QWidget>
#include <algorithm>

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
  QShortcut*& shortcut = shortcuts_[binding.keys];
  if (shortcut == nullptr) shortcut = new QShortcut(binding.keys, window);
  shortcut->setContext(Qt::WindowShortcut);
  QObject::connect(shortcut, &QShortcut::activated, window, binding.act);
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
