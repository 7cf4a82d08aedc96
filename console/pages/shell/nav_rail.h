/// The navigation rail: the screens by name, in a wide window also with their status.
#pragma once

#include <QWidget>

class QButtonGroup;
class QMenu;
class QVBoxLayout;

namespace cohort::console {

class RailButton;
struct Snapshot;

class NavRail : public QWidget {
  Q_OBJECT

 public:
  explicit NavRail(QWidget* parent = nullptr);
  /// `keys` is the shortcut, as the tooltip shows it.
  void addScreen(const QString& id, const QString& title, const QString& keys);
  /// Adds a button at the bottom, and returns its empty menu.
  QMenu* addMenu(const QString& id, const QString& title);
  void setCurrent(const QString& id);
  void present(const Snapshot& snapshot);
  void setNarrow(bool narrow);
  /// Draws the icons anew in the theme in force.
  void refreshIcons();

 signals:
  void chosen(const QString& id);

 private:
  RailButton* addButton(const QString& id, const QString& title, const QString& keys,
                        QVBoxLayout* box);
  void updateTexts();
  /// The count beside a screen's name; 0: none.
  void setBadge(const QString& id, int count);

  struct Entry {
    QString id;
    QString title;
    QString keys;
    int badge = 0;
    RailButton* button = nullptr;
  };
  QList<Entry> entries_;
  QButtonGroup* group_;
  QVBoxLayout* top_;
  QVBoxLayout* bottom_;
  bool narrow_ = false;
  std::pair<int, int> notedCounts_;  ///< Open and unacknowledged incidents at the last update.
  qint64 notedMs_ = 0;               ///< when it was said last how things stand
};

}  // namespace cohort::console
