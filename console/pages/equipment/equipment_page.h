/// The Equipment screen: tool families, their tools, and the details of one tool.
#pragma once

#include "console/models/common/row_table.h"
#include "console/pages/stations/station_page.h"

namespace cohort::console {

class ToolTabs;

class EquipmentPage : public StationPage {
  Q_OBJECT

 public:
  explicit EquipmentPage(QWidget* parent = nullptr);

  /// Selects the tool or the family with this name. A tool's name may end in kQueueLinkSuffix.
  void open(const QString& id) override;
  bool shows(const QString& id) const override;
  void focusMain() override;
  bool escape() override;
  void take(const HistoryAnswer& answer) override;

 protected:
  void refresh() override;
  void filterChanged(const QString& text) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  QWidget* makeLists();
  /// Limits the tools to a family; an empty name shows all tools.
  void setFamily(const QString& family);
  void showAllFamilies();
  void setTool(const QString& tool);
  bool areRowsCurrent() const;
  void assignTools();
  void fitLists();

  RowTable families_;
  RowTable tools_;
  QString family_;
  Snapshot drawn_;  ///< The snapshot from which the rows were built.
  QWidget* lists_ = nullptr;
  DataTable* familyTable_ = nullptr;
  ElidedLabel* toolsHeading_ = nullptr;
  QPushButton* allFamilies_ = nullptr;
  DataTable* toolTable_ = nullptr;
  ToolTabs* tabs_ = nullptr;
};

}  // namespace cohort::console
