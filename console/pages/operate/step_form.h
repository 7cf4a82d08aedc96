/// The fields of a track-in, or the value grid of a track-out.
#pragma once

#include <QWidget>
#include <functional>

#include "console/models/operate/operate_session.h"

class QGridLayout;
class QVBoxLayout;

namespace cohort::console {

class TouchButton;
class TouchEdit;

class StepForm : public QWidget {
  Q_OBJECT

 public:
  /// Requires: the session outlives the form.
  StepForm(OperateSession* session, QWidget* parent);

  /// Shows the session's entries. Widgets are replaced only if other fields are needed.
  void present();
  /// Returns the value cell that has the cursor, if any.
  std::optional<ValueCell> focusedCell() const;

 signals:
  void edited();
  /// Emitted after the form has called the session, which may have set a message.
  void sessionChanged();
  /// Emitted when the scan field should have the focus again.
  void focusReleased();

 private:
  /// Returns a value that changes whenever other fields are needed.
  QStringList structure() const;
  void rebuild(bool isSameLot);
  void addRemainingLotButtons();
  void addMaskRow(const QString& mask);
  void addTrackInFields();
  void addMaterialField(const QString& material, QGridLayout* grid);
  void addPortButtons(const QString& lot);
  void addTravelerButton(const scheduling::LotStep& lot);
  void addTrackOutFields(const ValueSheet& sheet);
  void addEndTimeRow(const scheduling::LotStep& lot);
  void addSlotButtons(const ValueSheet& sheet, const scheduling::PlannedValueRow& planned);
  void addNumberCells(const ValueSheet& sheet, const scheduling::PlannedValueRow& planned);
  void addVerdictButtons(const ValueSheet& sheet, const scheduling::PlannedValueRow& planned);
  void addHeading(const QString& text);
  /// Adds a grid whose columns have equal widths.
  QGridLayout* addGrid(int columns);
  /// Creates a button that edits the entries. `isChosen` decides whether it appears checked.
  TouchButton* makeChoice(const QString& text, const QString& accessibleName, bool isFailure,
                          std::function<bool()> isChosen, std::function<void()> choose);
  /// Creates a text field that shows and edits the entries.
  TouchEdit* makeField(const QString& name, std::function<QString()> read,
                       std::function<void(const QString&)> write);
  void enterValue(const ValueCell& cell, const TouchEdit& edit);
  /// Moves the cursor to the first incomplete cell, of `quantity` unless that is empty. If there is
  /// none, releases the focus.
  void focusIncompleteCell(const QString& quantity);
  /// These functions return a dummy if the session has no such entries any more.
  TrackInEntries& trackIn();
  TrackOutEntries& trackOut();

  OperateSession* session_;
  QStringList structure_;
  QWidget* fields_ = nullptr;
  QVBoxLayout* box_ = nullptr;
  QList<std::function<void()>> updaters_;  ///< Each copies an entry to its widget.
  QList<ValueCell> valueCells_;
  QList<TouchEdit*> valueEdits_;  ///< One for each of `valueCells_`.
  TrackInEntries noTrackIn_;
  TrackOutEntries noTrackOut_;
};

}  // namespace cohort::console
