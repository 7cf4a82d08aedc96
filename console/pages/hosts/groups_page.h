/// The Groups page: all groups and their running jobs, and the selected group's members, views and
/// commands.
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
  DetailPane* makeDetail();
  QWidget* makeTabs();
  void makeCommands();
  void refreshDetail();
  void refreshCommands();
  void ask(CommandAction action);
  QString group() const;
  int selectedSite() const;

  RowTable groups_;
  RowTable running_;  ///< computations of all groups
  RowTable members_;
  RowTable views_;
  RowTable requests_;
  RowTable commands_;
  DataTable* groupTable_ = nullptr;
  DataTable* memberTable_ = nullptr;
  DataTable* viewTable_ = nullptr;
  DetailPane* detail_ = nullptr;
  QTabWidget* tabs_ = nullptr;
  LaneView* lanes_ = nullptr;
  Label* facts_ = nullptr;
  QList<QPushButton*> buttons_;  ///< start, stop, kill
};

}  // namespace cohort::console
