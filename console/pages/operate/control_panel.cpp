#include "console/pages/operate/control_panel.h"

#include <QGridLayout>
#include <QVBoxLayout>
#include <utility>

#include "console/pages/common/label.h"
#include "console/pages/operate/touch_widgets.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

using operate::Control;

/// Far above the plant's limits, so that a text that is too long is refused instead of cut off.
constexpr int kMaxControlTextLength = 32'767;

std::string structureOf(const std::vector<operate::Grid>& grids) {
  std::string structure;
  for (const operate::Grid& grid : grids) {
    structure += '\n';
    for (const Control& control : grid.controls) {
      structure += std::to_string((int(control.kind) * 100) + control.span) + ' ';
      if (control.is_field()) structure += control.name;
    }
  }
  return structure;
}

/// Sets a button's font. A narrow window gets a smaller one, so that the row of actions fits.
void fitButtonFont(TouchButton* button, int panelWidth) {
  constexpr int kMinFullWidth = 760;
  const bool isPrimary = button->font().bold();
  const QFont font =
      touchFont((isPrimary ? 22 : 18) - (panelWidth < kMinFullWidth ? 5 : 0), isPrimary);
  if (button->font().pixelSize() != font.pixelSize()) button->setFont(font);
}

void showControl(const Control& control, QWidget* widget) {
  const QString text = toQString(control.text);
  widget->setAccessibleName(toQString(control.name));
  if (control.is_button()) {
    auto* const button = static_cast<TouchButton*>(widget);
    button->setText(buttonText(text));
    button->setEnabled(control.is_enabled);
    button->setCheckable(control.is_chosen.has_value());
    button->setChecked(control.is_chosen.value_or(false));
    setTip(button, toQString(control.hint));
  } else if (control.is_field()) {
    auto* const field = static_cast<TouchEdit*>(widget);
    if (field->text() != text) field->setText(text);
    field->setPlaceholderText(toQString(control.hint));
    field->setStatus(control.status);
  } else {
    static_cast<Label*>(widget)->setText(text);
  }
}

}  // namespace

ControlPanel::ControlPanel(int buttonHeight, QWidget* parent)
    : QWidget(parent), buttonHeight_(buttonHeight) {
  (new QVBoxLayout(this))->setContentsMargins(0, 0, 0, 0);
}

void ControlPanel::present(const std::vector<operate::Grid>& grids, const std::string& subject) {
  const QString focused = focusedField();
  const std::string structure = structureOf(grids);
  const bool isSameSubject = std::exchange(subject_, subject) == subject;
  const bool isRebuilt = std::exchange(structure_, structure) != structure || !isSameSubject;
  QWidget* const old = isRebuilt ? content_ : nullptr;
  if (isRebuilt) rebuild(grids);
  buttonsByKey_.clear();
  qsizetype index = 0;
  for (const operate::Grid& grid : grids) {
    for (const Control& control : grid.controls) {
      QWidget* const widget = widgets_.at(index++);
      showControl(control, widget);
      if (!control.key.empty()) buttonsByKey_[control.key] = widget;
    }
  }
  if (old == nullptr) return;
  // Keep the focus in a value that is being typed while the grid grows.
  if (!focused.isEmpty() && !(isSameSubject && focusField(focused))) emit focusReleased();
  old->hide();
  old->deleteLater();  // One of its widgets may be handling an event.
}

void ControlPanel::rebuild(const std::vector<operate::Grid>& grids) {
  content_ = new QWidget(this);
  widgets_.clear();
  auto* const box = new QVBoxLayout(content_);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap);
  for (const operate::Grid& grid : grids) {
    auto* const cells = new QGridLayout;
    cells->setSpacing(kTouchGap);
    for (int column = 0; column < grid.columns; ++column) cells->setColumnStretch(column, 1);
    box->addLayout(cells);
    int row = 0;
    int column = 0;
    for (const Control& control : grid.controls) {
      if (column > 0 && (control.starts_line || column + control.span > grid.columns)) {
        ++row;
        column = 0;
      }
      widgets_.append(makeWidget(control));
      cells->addWidget(widgets_.last(), row, column, 1, control.span);
      column += control.span;
    }
  }
  fitFonts();
  layout()->addWidget(content_);
  content_->show();
}

void ControlPanel::resizeEvent(QResizeEvent*) {
  fitFonts();
}

void ControlPanel::fitFonts() {
  for (QWidget* const widget : std::as_const(widgets_)) {
    if (auto* const button = dynamic_cast<TouchButton*>(widget)) fitButtonFont(button, width());
  }
}

QWidget* ControlPanel::makeWidget(const Control& control) {
  if (control.is_field()) return makeField(control);
  if (!control.is_button()) {
    const bool isHeading = control.kind == Control::Kind::kHeading;
    return makeTouchLabel(isHeading ? touchFont(20, true) : touchFont(16), content_);
  }
  auto kind = TouchButton::Kind::kPlain;
  if (control.kind == Control::Kind::kPrimaryButton) kind = TouchButton::Kind::kPrimary;
  if (control.kind == Control::Kind::kFailureButton) kind = TouchButton::Kind::kFailure;
  auto* const button = new TouchButton({}, content_, kind);
  button->setFixedHeight(buttonHeight_);
  connect(button, &QPushButton::clicked, this,
          [this, button] { emit tapped(button->accessibleName()); });
  return button;
}

QWidget* ControlPanel::makeField(const Control& control) {
  const QString name = toQString(control.name);
  auto* const field = new TouchEdit(name, content_);
  field->setMaxLength(kMaxControlTextLength);
  if (control.kind != Control::Kind::kTextField) field->selectOnTap();
  if (control.kind == Control::Kind::kNumberField)
    field->setInputMethodHints(Qt::ImhFormattedNumbersOnly);
  connect(field, &QLineEdit::textEdited, this,
          [this, name](const QString& text) { emit edited(name, text); });
  connect(field, &QLineEdit::returnPressed, this,
          [this, name, field] { emit entered(name, field->burst(), field->textBeforeBurst()); });
  return field;
}

QString ControlPanel::focusedField() const {
  QWidget* const focused = window()->focusWidget();
  return widgets_.contains(focused) ? focused->accessibleName() : QString();
}

bool ControlPanel::focusField(const QString& name) {
  for (QWidget* const widget : std::as_const(widgets_)) {
    if (widget->accessibleName() != name || qobject_cast<QLineEdit*>(widget) == nullptr) continue;
    // The tab reason selects the text, which only a move to another cell should do.
    widget->setFocus(isAncestorOf(window()->focusWidget()) && focusedField().isEmpty()
                         ? Qt::OtherFocusReason
                         : Qt::TabFocusReason);
    return true;
  }
  return false;
}

void ControlPanel::pressKey(const std::string& key) {
  if (buttonsByKey_.contains(key)) static_cast<TouchButton*>(buttonsByKey_.at(key))->click();
}

}  // namespace cohort::console
