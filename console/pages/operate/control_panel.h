/// Displays an Operate form as a grid of widgets.
#pragma once

#include <QWidget>

#include "console/models/operate/operate_session.h"

namespace cohort::console {

class ControlPanel : public QWidget {
  Q_OBJECT

 public:
  ControlPanel(int buttonHeight, QWidget* parent);

  /// Shows the controls. Widgets are replaced only if the layout or the subject has changed.
  void present(const std::vector<operate::Grid>& grids, const std::string& subject = {});
  /// Returns the name of the field that has the cursor, or an empty string.
  QString focusedField() const;
  /// Moves the cursor to a field. Returns false if there is no such field.
  bool focusField(const QString& name);
  /// Clicks the button that has this function key, if there is one.
  void pressKey(const std::string& key);

 signals:
  void tapped(const QString& name);
  void edited(const QString& name, const QString& text);
  /// See operate::Session::enter().
  void entered(const QString& name, const QString& keys, const QString& textBefore);
  /// Emitted when the field that had the cursor is gone.
  void focusReleased();

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  void fitFonts();
  void rebuild(const std::vector<operate::Grid>& grids);
  QWidget* makeWidget(const operate::Control& control);
  QWidget* makeField(const operate::Control& control);

  int buttonHeight_;
  std::string subject_;
  std::string structure_;  ///< Changes whenever other widgets are needed.
  QWidget* content_ = nullptr;
  QList<QWidget*> widgets_;  ///< One for each control, in order.
  std::map<std::string, QWidget*> buttonsByKey_;
};

}  // namespace cohort::console
