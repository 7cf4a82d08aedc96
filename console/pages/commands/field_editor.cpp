#include "console/pages/commands/field_editor.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QCompleter>
#include <QCoreApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRadioButton>
#include <QSpinBox>
#include <QVBoxLayout>
#include <algorithm>
#include <limits>

#include "console/models/common/translate.h"
#include "console/models/operations/lot_batches.h"
#include "console/pages/common/label.h"
#include "console/pages/common/picker.h"
#include "console/pages/common/slot_map.h"

namespace cohort::console {

namespace {

using Changed = std::function<void()>;

constexpr int kMaxInputLength = 200;
constexpr int kPickerCharacters = 24;
constexpr int kMinSlotMapWidth = 460;
constexpr int kListLines = 2;

class TextEditor : public FieldEditor {
 public:
  TextEditor(const catalog::Field& field, QWidget* parent, const Changed& changed)
      : edit_(new QLineEdit(parent)) {
    edit_->setPlaceholderText(toQString(field.hint));
    // Qt counts UTF-16 units and cuts off in silence, so the plant checks a stated limit.
    if (field.max == 0) edit_->setMaxLength(kMaxInputLength);
    QObject::connect(edit_, &QLineEdit::textChanged, edit_, changed);
  }
  QWidget* widget() const override { return edit_; }
  QWidget* input() const override { return edit_; }
  QString text() const override { return edit_->text().trimmed(); }
  void setText(const QString& text) override { edit_->setText(text); }

 private:
  QLineEdit* edit_;
};

/// A text box with one item per line.
class ListEditor : public FieldEditor {
 public:
  ListEditor(const catalog::Field& field, QWidget* parent, const Changed& changed)
      : edit_(new QPlainTextEdit(parent)) {
    edit_->setPlaceholderText(field.hint.empty() ? tr("one per line") : toQString(field.hint));
    edit_->setTabChangesFocus(true);
    const int margin = int(edit_->document()->documentMargin()) + edit_->frameWidth();
    edit_->setFixedHeight(kListLines * edit_->fontMetrics().lineSpacing() + 2 * margin);
    QObject::connect(edit_, &QPlainTextEdit::textChanged, edit_, changed);
  }
  QWidget* widget() const override { return edit_; }
  QString text() const override { return edit_->toPlainText().trimmed(); }
  void setText(const QString& text) override { edit_->setPlainText(text); }

 private:
  QPlainTextEdit* edit_;
};

/// A text box for slot numbers, with a slot map that shows the same slots.
class SlotEditor : public TextEditor {
 public:
  SlotEditor(const catalog::Field& field, QWidget* parent, const Changed& changed)
      : TextEditor(field, parent, changed), panel_(new QWidget(parent)), map_(new SlotMap(panel_)) {
    auto* const box = new QVBoxLayout(panel_);
    box->setContentsMargins(0, 0, 0, 0);
    auto* const edit = static_cast<QLineEdit*>(TextEditor::input());
    box->addWidget(edit);
    box->addWidget(map_);
    map_->setMinimumWidth(kMinSlotMapWidth);
    panel_->setFocusProxy(edit);
    QObject::connect(map_, &SlotMap::picked, panel_,
                     [this] { setText(toQString(slotsArgument(map_->pickedSlots()))); });
    QObject::connect(edit, &QLineEdit::textChanged, panel_, [this] { copyTextToMap(); });
  }
  QWidget* widget() const override { return panel_; }

  void setChoices(const QList<Choice>& choices) override {
    std::vector<LotDetails::Slot> wafers;
    for (const Choice& choice : choices) {
      wafers.push_back({choice.value.toInt(), choice.text.toStdString()});
    }
    map_->setWafers(wafers);
    copyTextToMap();
  }

 private:
  void copyTextToMap() {
    QList<int> numbers;
    for (const QString& word : text().replace(u' ', u',').split(u',')) numbers += word.toInt();
    map_->setPickedSlots(numbers);
  }

  QWidget* panel_;
  SlotMap* map_;
};

/// A spin box in which the value below the field's minimum stands for "not given".
class IntegerEditor : public FieldEditor {
 public:
  IntegerEditor(const catalog::Field& field, QWidget* parent, const Changed& changed)
      : box_(new QSpinBox(parent)) {
    box_->setRange(int(field.min) - 1, int(field.max));
    box_->setValue(box_->minimum());
    const bool isOptional = field.presence == catalog::Presence::kOptional;
    const QString usual = field.hint.empty() ? tr("default") : toQString(field.hint);
    box_->setSpecialValueText(isOptional ? usual : QStringLiteral("–"));
    QObject::connect(box_, &QSpinBox::valueChanged, box_, changed);
  }
  QWidget* widget() const override { return box_; }
  QString text() const override {
    return box_->value() == box_->minimum() ? QString() : QString::number(box_->value());
  }
  void setText(const QString& text) override {
    box_->setValue(text.isEmpty() ? box_->minimum() : text.toInt());
  }

 private:
  QSpinBox* box_;
};

class FlagEditor : public FieldEditor {
 public:
  FlagEditor(const catalog::Field& field, QWidget* parent, const Changed& changed) {
    if (field.presence == catalog::Presence::kOneOf) {
      button_ = new QRadioButton(parent);
      button_->setAutoExclusive(false);  // The group may also contain fields of other types.
    } else {
      button_ = new QCheckBox(parent);
    }
    button_->setText(buttonText(toQString(field.hint.empty() ? field.help : field.hint)));
    QObject::connect(button_, &QAbstractButton::toggled, button_, changed);
  }
  QWidget* widget() const override { return button_; }
  QString text() const override {
    return button_->isChecked() ? toQString(catalog::kTrue) : QString();
  }
  void setText(const QString& text) override { button_->setChecked(!text.isEmpty()); }

 private:
  QAbstractButton* button_ = nullptr;
};

/// Passes Return from a box's suggestion list on to the dialog, which moves to the next field.
/// QCompleter alone would only close the list.
class SuggestionReturnFilter : public QObject {
 public:
  explicit SuggestionReturnFilter(QComboBox* box) : QObject(box), box_(box) {}

  bool eventFilter(QObject* list, QEvent* event) override {
    if (event->type() != QEvent::KeyPress) return false;
    const auto* const key = static_cast<QKeyEvent*>(event);
    if (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter) return false;
    // The completer first takes the highlighted suggestion, if any, and closes the list.
    QObject* const completer = box_->completer();
    completer->eventFilter(list, event);
    QKeyEvent forwarded(QEvent::KeyPress, key->key(), key->modifiers());
    QCoreApplication::sendEvent(box_->window(), &forwarded);
    return true;
  }

 private:
  QComboBox* box_;
};

/// A drop-down list. The name of an object can also be typed, which searches the list and works
/// even if the list is unavailable.
class ChoiceEditor : public FieldEditor {
 public:
  ChoiceEditor(const catalog::Field& field, bool isEditable, QWidget* parent,
               const Changed& changed)
      : box_(new Picker(kPickerCharacters, parent)) {
    box_->setEditable(isEditable);
    if (isEditable) {
      box_->setInsertPolicy(QComboBox::NoInsert);
      box_->lineEdit()->setPlaceholderText(toQString(field.hint));
      box_->lineEdit()->setAccessibleName(toQString(field.label));
      box_->completer()->setCompletionMode(QCompleter::PopupCompletion);
      box_->completer()->setFilterMode(Qt::MatchContains);
      box_->completer()->popup()->installEventFilter(new SuggestionReturnFilter(box_));
      QObject::connect(box_, &QComboBox::editTextChanged, box_, changed);
    } else {
      QObject::connect(box_, &QComboBox::currentIndexChanged, box_, changed);
    }
  }
  QWidget* widget() const override { return box_; }

  QString text() const override {
    if (!box_->isEditable()) return box_->currentData().toString();
    const auto choice = std::ranges::find(choices_, box_->currentText(), &Choice::text);
    return choice != choices_.end() ? choice->value : box_->currentText().trimmed();
  }

  void setText(const QString& text) override {
    const auto choice = std::ranges::find(std::as_const(choices_), text, &Choice::value);
    const bool isListed = choice != choices_.cend();
    box_->setCurrentIndex(isListed ? int(choice - choices_.cbegin()) : -1);
    if (box_->isEditable()) box_->setEditText(isListed ? choice->text : text);
  }

  void setChoices(const QList<Choice>& choices) override {
    if (choices == choices_) return;
    const QString value = text();
    const QString typed = box_->currentText();
    choices_ = choices;
    box_->clear();
    for (const Choice& choice : choices) box_->addItem(choice.text, choice.value);
    setText(value);
    // A list that arrives late must not complete a name that the user is still typing.
    if (box_->isEditable() && box_->hasFocus() && typed == value) box_->setEditText(typed);
  }

 private:
  QComboBox* box_;
  QList<Choice> choices_;
};

std::unique_ptr<FieldEditor> editorForType(const catalog::Command& form,
                                           const catalog::Field& field, QWidget* parent,
                                           const Changed& changed) {
  using catalog::FieldType;
  if (hasChoices(form, field)) {
    const bool isEditable = field.type == FieldType::kName || &field == targetFieldOf(form);
    return std::make_unique<ChoiceEditor>(field, isEditable, parent, changed);
  }
  if (field.type == FieldType::kFlag) return std::make_unique<FlagEditor>(field, parent, changed);
  if (field.type == FieldType::kSlots) return std::make_unique<SlotEditor>(field, parent, changed);
  if (field.type == FieldType::kList) return std::make_unique<ListEditor>(field, parent, changed);
  const bool fitsSpinBox = field.type == FieldType::kInteger && field.min == 1 &&
                           field.max <= std::numeric_limits<int>::max();
  if (fitsSpinBox) return std::make_unique<IntegerEditor>(field, parent, changed);
  return std::make_unique<TextEditor>(field, parent, changed);
}

}  // namespace

std::unique_ptr<FieldEditor> makeFieldEditor(const catalog::Command& form,
                                             const catalog::Field& field, QWidget* parent,
                                             const std::function<void()>& changed) {
  std::unique_ptr<FieldEditor> editor = editorForType(form, field, parent, changed);
  editor->input()->setObjectName(toQString(field.name));
  editor->input()->setAccessibleName(toQString(field.label));
  setTip(editor->input(), toQString(field.help));
  return editor;
}

}  // namespace cohort::console
