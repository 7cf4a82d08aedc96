#include "console/pages/common/picker.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLineEdit>
#include <QListView>
#include <QScreen>
#include <QStringListModel>
#include <QVBoxLayout>
#include <algorithm>
#include <functional>

#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr QSize kMinSearchPopupSize(300, 360);

/// The open list. It has a copy of the items, so that updates do not move them under the pointer.
class SearchPopup : public QFrame {
 public:
  SearchPopup(QComboBox* box, std::function<void(const QVariant&)> choose)
      : QFrame(box, Qt::Popup),
        choose_(std::move(choose)),
        search_(new QLineEdit(this)),
        list_(new QListView(this)),
        count_(new Label(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_NoMouseReplay);  // A click on the picker closes the list for good.
    setFrameShape(QFrame::StyledPanel);
    for (int item = 0; item < box->count(); ++item) {
      texts_.append(box->itemText(item));
      values_.append(box->itemData(item));
    }
    auto* const column = new QVBoxLayout(this);
    column->setContentsMargins(kGap / 2, kGap / 2, kGap / 2, kGap / 2);
    column->setSpacing(kGap / 2);
    column->addWidget(search_);
    column->addWidget(list_);
    column->addWidget(count_);
    search_->setPlaceholderText(tr("Search"));
    search_->setAccessibleName(tr("Search in %1").arg(box->accessibleName()));
    search_->setFixedHeight(kButtonHeight);
    search_->installEventFilter(this);
    count_->setForegroundRole(QPalette::PlaceholderText);
    list_->setAccessibleName(box->accessibleName());
    list_->setModel(&model_);
    list_->setUniformItemSizes(true);
    list_->setSpacing(2);
    list_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    list_->setFocusPolicy(Qt::NoFocus);
    connect(search_, &QLineEdit::textChanged, this, &SearchPopup::showMatches);
    connect(list_, &QListView::clicked, this, &SearchPopup::chooseCurrent);
    showMatches({});
    list_->setCurrentIndex(model_.index(std::max(box->currentIndex(), 0)));
  }

  void openAt(const QWidget& box) {
    const QRect room = box.screen()->availableGeometry();
    QRect place(box.mapToGlobal(QPoint(0, box.height())),
                kMinSearchPopupSize.expandedTo(box.size()));
    if (place.bottom() > room.bottom()) place.moveBottom(room.bottom());
    if (place.right() > room.right()) place.moveRight(room.right());
    setGeometry(place);
    show();
    list_->scrollTo(list_->currentIndex(), QAbstractItemView::PositionAtCenter);
    search_->setFocus();
  }

 protected:
  bool eventFilter(QObject* watched, QEvent* event) override {
    if (event->type() != QEvent::KeyPress) return QFrame::eventFilter(watched, event);
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key == Qt::Key_Return || key == Qt::Key_Enter) {
      chooseCurrent();
      return true;
    }
    const bool scrolls = key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_PageUp ||
                         key == Qt::Key_PageDown;
    if (scrolls) QApplication::sendEvent(list_, event);
    return scrolls;
  }

 private:
  void showMatches(const QString& search) {
    const QStringList words = search.split(u' ', Qt::SkipEmptyParts);
    QStringList texts;
    matches_.clear();
    for (qsizetype item = 0; item < texts_.size(); ++item) {
      const QString& text = texts_.at(item);
      const auto isInText = [&text](const QString& word) {
        return text.contains(word, Qt::CaseInsensitive);
      };
      if (!std::ranges::all_of(words, isInText)) continue;
      matches_.append(item);
      texts.append(text);
    }
    model_.setStringList(texts);
    const auto exact = std::ranges::find_if(texts, [&search](const QString& text) {
      return text.compare(search.trimmed(), Qt::CaseInsensitive) == 0;
    });
    list_->setCurrentIndex(model_.index(exact == texts.end() ? 0 : int(exact - texts.begin())));
    count_->setText(tr("%1 of %2").arg(texts.size()).arg(texts_.size()));
  }

  void chooseCurrent() {
    const QModelIndex current = list_->currentIndex();
    if (!current.isValid()) return;
    close();
    choose_(values_.at(matches_.at(current.row())));
  }

  std::function<void(const QVariant&)> choose_;
  QStringList texts_;
  QVariantList values_;
  QList<qsizetype> matches_;  ///< Index into `texts_` for each listed row.
  QStringListModel model_;
  QLineEdit* search_;
  QListView* list_;
  Label* count_;
};

}  // namespace

Picker::Picker(int characters, QWidget* parent) : QComboBox(parent) {
  setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
  setMinimumContentsLength(characters);
  setMaxVisibleItems(kMinSearchItems);
}

void Picker::setChoices(const QList<Choice>& choices) {
  if (choices == choices_) return;
  choices_ = choices;
  const QString kept = value();
  clear();
  for (const Choice& choice : choices) addItem(choice.text, choice.value);
  setValue(kept);
}

bool Picker::isOpen() const {
  return view()->isVisible() || (search_ != nullptr && search_->isVisible());
}

void Picker::showPopup() {
  if (count() < kMinSearchItems) return QComboBox::showPopup();
  auto* const popup = new SearchPopup(this, [this](const QVariant& chosen) {
    const int item = findData(chosen);
    if (item < 0) return;  // The item was removed while the list was open.
    setCurrentIndex(item);
    emit activated(item);
  });
  search_ = popup;
  popup->openAt(*this);
  QComboBox::hidePopup();  // Releases the arrow button.
}

}  // namespace cohort::console
