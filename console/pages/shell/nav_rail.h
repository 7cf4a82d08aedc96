/// The screens, always at the same place, each with how things stand there; icons alone if the
/// window is narrow.
#pragma once

#include <QWidget>

class QButtonGroup;
class QVBoxLayout;

namespace cohort::console {

class RailButton;
struct Snapshot;

class NavRail : public QWidget {
  Q_OBJECT

 public:
  explicit NavRail(QWidget* parent = nullptr);
  /// `keys` is what is shown of its shortcut; `low` entries stand at the bottom.
  void addScreen(const QString& id, const QString& title, const QString& keys, bool low);
  void setCurrent(const QString& id);
  void present(const Snapshot& snapshot);
  void setNarrow(bool narrow);
  /// Draws the icons anew in the theme in force.
  void refreshIcons();

 signals:
  void chosen(const QString& id);

 private:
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
