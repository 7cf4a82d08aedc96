/// A drop-down list that opens with a search box if it is long. All typed words must match.
#pragma once

#include <QComboBox>
#include <QPointer>

#include "console/models/operations/object_list.h"

namespace cohort::console {

class Picker : public QComboBox {
  Q_OBJECT

 public:
  /// Minimum number of items for which the list has a search box.
  static constexpr int kMinSearchItems = 11;

  /// `characters`: the width of the closed list, which does not depend on the items.
  explicit Picker(int characters, QWidget* parent = nullptr);

  /// Replaces the items, and keeps the value if it is still among them.
  void setChoices(const QList<Choice>& choices);
  /// Returns the current item's data, or an empty string if there is no current item.
  QString value() const { return currentData().toString(); }
  void setValue(const QString& value) { setCurrentIndex(findData(value)); }
  bool isOpen() const;

  void showPopup() override;

 private:
  QList<Choice> choices_;
  QPointer<QWidget> search_;
};

}  // namespace cohort::console
