/// The window of a console that was started without a plant, a recording or a log.
#pragma once

#include <QDialog>

#include "console/app/local_line.h"
#include "console/models/common/row_table.h"

class QLayout;

namespace cohort::console {

class DataTable;
class Preferences;

/// What the user wants to see. With neither a plant file nor logs, it is the demo.
struct StartChoice {
  QString plantFile;
  bool isNewLine = false;
  QStringList logs;
};

class StartWindow : public QDialog {
  Q_OBJECT

 public:
  /// Requires: `preferences` outlives the window.
  explicit StartWindow(Preferences* preferences);

  /// Requires: the window was accepted. A stopped line has been started by then.
  const StartChoice& choice() const { return choice_; }

 private:
  QPushButton* addButton(QLayout* layout, const QString& text, const std::function<void()>& action);
  void addRecentLines(QLayout* layout);
  void refresh();
  void openPlant(const QString& plantFile);
  /// Offers to stop a recent line that uses the port of `plant`, and then to start `plant`.
  /// Returns false if there is no such line.
  bool offerToSwitch(const config::PlantFile& plant, const QString& plantFile);
  bool stop(const config::PlantFile& plant);
  void stopSelected();
  void createLine(const QString& sheets);
  void createExample();

  Preferences* preferences_;
  RowTable lines_;
  DataTable* table_;
  QPushButton* open_ = nullptr;
  QPushButton* stop_ = nullptr;
  StartChoice choice_;
  QString createdFile_;  ///< The plant file that this window has created, if any.
};

}  // namespace cohort::console
