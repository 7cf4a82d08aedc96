#include "console/pages/common/detail_pane.h"

#include <QScrollArea>
#include <QVBoxLayout>

#include "console/pages/common/elided_label.h"
#include "console/pages/common/label.h"
#include "console/pages/common/wrap_layout.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

DetailPane::DetailPane(QWidget* parent)
    : QWidget(parent),
      title_(new ElidedLabel(this)),
      acts_(new WrapLayout),
      empty_(new Label(this)),
      area_(new QScrollArea(this)) {
  setAccessibleName(tr("Details"));
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap);
  title_->setFont(titleFont());
  title_->setFixedHeight(kButtonHeight);
  box->addWidget(title_);
  box->addLayout(acts_);
  empty_->setWordWrap(true);
  empty_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
  box->addWidget(empty_, 1);
  auto* inner = new QWidget(area_);
  content_ = new QVBoxLayout(inner);
  content_->setContentsMargins(0, 0, kGap / 2, 0);  // Keeps text clear of the scroll bar.
  content_->setSpacing(kGap);
  area_->setWidget(inner);
  area_->setWidgetResizable(true);
  area_->setFrameShape(QFrame::NoFrame);
  area_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  area_->setFocusPolicy(Qt::NoFocus);
  box->addWidget(area_, 1);
  setMinimumWidth(kSidePanelWidth - 2 * kGap);
  showEmpty(true);
}

void DetailPane::setTitle(const QString& title) {
  title_->setText(title);
}

void DetailPane::addHeader(QWidget* widget) {
  auto* const box = static_cast<QVBoxLayout*>(layout());
  box->insertWidget(box->indexOf(empty_), widget);
}

void DetailPane::setEmptyText(const QString& text) {
  empty_->setText(text);
}

void DetailPane::showEmpty(bool empty) {
  empty_->setVisible(empty);
  area_->setVisible(!empty);
}

}  // namespace cohort::console
