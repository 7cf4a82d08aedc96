#include "console/pages/shell/key_sheet.h"

#include <QDialog>
#include <QScrollArea>
#include <QScrollBar>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/pages/common/bindings.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

void showKeySheet(const Bindings& bindings, QWidget* window) {
  auto* sheet = new QDialog(window);
  sheet->setAttribute(Qt::WA_DeleteOnClose);
  sheet->setWindowTitle(tr("Keyboard shortcuts"));
  auto* box = new QVBoxLayout(sheet);
  auto* area = new QScrollArea(sheet);
  auto* text = new Label(area);
  text->setRichText(shortcutSheet(bindings));
  text->setMargin(kGap);
  area->setWidget(text);
  area->setFrameShape(QFrame::NoFrame);
  area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  box->addWidget(area);
  const QMargins margins = box->contentsMargins();
  const int bar = area->verticalScrollBar()->sizeHint().width();
  sheet->resize(text->sizeHint().width() + bar + margins.left() + margins.right() + 2,
                std::min(text->sizeHint().height() + 4 * kGap, window->height() - 4 * kGap));
  area->setFocus();  // Take focus so that the arrow keys scroll the list.
  sheet->open();
}

}  // namespace cohort::console
