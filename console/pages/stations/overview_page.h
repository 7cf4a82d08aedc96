/// The plant as a picture: is it well, and if not, where first? Beside it what needs attention, and
/// the faceplate of a station that is opened.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/history/history_question.h"
#include "console/models/stations/plant_map_model.h"
#include "console/pages/common/page.h"

class QStackedWidget;

namespace cohort::console {

class ElidedLabel;
class KeyFigures;
class PlantView;
class ServicesDrawer;
class StationPane;

class OverviewPage : public Page {
  Q_OBJECT

 public:
  explicit OverviewPage(QWidget* parent = nullptr);
  void focusMain() override;
  /// `id`: a station.
  void open(const QString& id) override;
  QString selectedId() const override;
  bool escape() override;
  /// The picture, or a table with the same facts.
  void toggleTwin();
  void take(const HistoryAnswer& answer);
  PlantView* plant() const { return plant_; }

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;
  void filterChanged(const QString& text) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  QWidget* makeLeft();
  QWidget* makeRight();
  QLayout* makeFoot();
  void makeActions();
  void addAct(const QString& text, CommandAction action);
  void openStation(const QString& station);
  void openAttention(const QString& id);
  void showStations();
  void showActs();
  void showNews();
  void openServices(bool open);

  PlantMapModel picture_;
  RowTable stations_;
  RowTable attention_;
  RowTable news_;
  QString filter_;
  NewsRow newestNews_;  ///< that the list begins with
  Zone newsZone_ = Zone::kUtc;
  KeyFigures* figures_ = nullptr;
  QStackedWidget* twins_ = nullptr;  ///< the picture and its table
  PlantView* plant_ = nullptr;
  DataTable* stationTable_ = nullptr;
  ElidedLabel* servicesText_ = nullptr;
  QPushButton* servicesButton_ = nullptr;
  ServicesDrawer* services_ = nullptr;
  DataTable* attentionTable_ = nullptr;
  QStackedWidget* lower_ = nullptr;  ///< the latest news, or the station that is open
  DataTable* newsTable_ = nullptr;
  StationPane* station_ = nullptr;
  QList<std::pair<CommandAction, QPushButton*>> acts_;
  QPushButton* operate_ = nullptr;
  QPushButton* whatIf_ = nullptr;
};

}  // namespace cohort::console
