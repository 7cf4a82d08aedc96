/// The Overview: the plant map, or for a hand-operated line the lots by op. Beside it are what
/// needs attention, and the news or an open station.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/news/latest_news.h"
#include "console/models/stations/plant_map_model.h"
#include "console/pages/stations/station_page.h"

class QStackedWidget;

namespace cohort::console {

class ElidedLabel;
class KeyFigures;
class PlantView;
class ServicesDrawer;

class OverviewPage : public StationPage {
  Q_OBJECT

 public:
  explicit OverviewPage(QWidget* parent = nullptr);
  void focusMain() override;
  /// `id`: a station.
  void open(const QString& id) override;
  bool escape() override;
  PlantView* plant() const { return plant_; }

 protected:
  void refresh() override;
  void filterChanged(const QString& text) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  QWidget* makeMap();
  QWidget* makeOps();
  /// Returns false if the map is shown instead.
  bool showOps();
  QWidget* makeRight();
  QLayout* makeFoot();
  void openStation(const QString& station);
  void openAttention(const QString& id);
  void showStations();
  void showNews();
  void openServices(bool open);

  PlantMapModel picture_;
  RowTable stations_;  ///< Not displayed; the filter searches its rows.
  RowTable ops_;
  PlantStatePtr opsState_;  ///< The state and the area from which `ops_` was built.
  AreaFilter opsArea_;
  RowTable attention_;
  RowTable news_;
  QString filter_;
  LatestNews latest_;
  AreaFilter newsArea_;
  Zone newsZone_ = Zone::kUtc;
  KeyFigures* figures_ = nullptr;
  Label* scope_ = nullptr;
  QStackedWidget* main_ = nullptr;  ///< The map, or the lots by op.
  PlantView* plant_ = nullptr;
  QWidget* legend_ = nullptr;
  DataTable* opTable_ = nullptr;
  QPushButton* start_ = nullptr;
  QPushButton* mapButton_ = nullptr;
  ElidedLabel* servicesText_ = nullptr;
  QPushButton* servicesButton_ = nullptr;
  ServicesDrawer* services_ = nullptr;
  DataTable* attentionTable_ = nullptr;
  QStackedWidget* lower_ = nullptr;  ///< the latest news, or the station that is open
  DataTable* newsTable_ = nullptr;
};

}  // namespace cohort::console
