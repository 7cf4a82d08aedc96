/// Groups: all groups and what they did; of the selected one the members by rank, the
/// history of its views, running computations, and the commands for members. On a wide window also
/// what each group did last, and what all of them compute.
#pragma once

#include "console/models/common/row_table.h"
#include "console/pages/common/page.h"

class QTabWidget;

namespace cohort::console {

class LaneView;

class GroupsPage : public Page {
  Q_OBJECT

 public:
  explicit GroupsPage(QWidget* parent = nullptr);
  /// The id is a group's name.
  void open(const QString& id) override;
  void focusMain() override;

 protected:
  void refresh() override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  QWidget* makeList();
  /// A table under a heading that says the same as its name.
  QWidget* titled(DataTable* table);
  DetailPane* makeDetail();
  QWidget* makeTabs();
  void makeCommands();
  void refreshDetail();
  void refreshCommands();
  void openActivity(const QString& id);
  void ask(CommandAction action);
  QString group() const;
  int selectedSite() const;

  RowTable groups_;
  RowTable activity_;
  RowTable running_;      ///< computations of all groups
  RowTable ownActivity_;  ///< of the selected group
  RowTable members_;
  RowTable views_;
  RowTable requests_;
  RowTable commands_;
  DataTable* groupTable_ = nullptr;
  QWidget* runningPane_ = nullptr;
  DataTable* memberTable_ = nullptr;
  DataTable* viewTable_ = nullptr;
  DetailPane* detail_ = nullptr;
  QTabWidget* tabs_ = nullptr;
  LaneView* lanes_ = nullptr;
  Label* facts_ = nullptr;
  QList<QPushButton*> buttons_;  ///< start, stop, kill
};

}  // namespace cohort::console
