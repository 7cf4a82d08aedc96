/// The Hosts screen: all hosts, with the services and actions of the selected one.
#pragma once

#include "console/models/common/row_table.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class HostsPage : public Page {
  Q_OBJECT

 public:
  explicit HostsPage(QWidget* parent = nullptr);
  /// Selects a host by site number or name.
  void open(const QString& id) override;
  bool shows(const QString& id) const override;
  void focusMain() override;

 protected:
  void refresh() override;

 private:
  void makeDetail(DetailPane* detail);
  void makeActions(DetailPane* detail);
  void refreshDetail();
  /// Enables the commands that apply to the selection. The tables call this function, so it must
  /// not modify them.
  void refreshActionButtons();
  void ask(CommandAction action);
  /// Shows a menu of target hosts.
  void showMoveMenu();
  int site() const;

  RowTable hosts_;
  RowTable services_;
  DataTable* table_ = nullptr;
  DataTable* serviceTable_ = nullptr;
  DetailPane* detail_ = nullptr;
  Label* facts_ = nullptr;
  QList<std::pair<CommandAction, QPushButton*>> acts_;
};

}  // namespace cohort::console
