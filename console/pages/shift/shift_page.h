/// The Shift screen: the report for an interval, and the editor for the handover note.
#pragma once

#include "console/models/history/question_desk.h"
#include "console/pages/common/page.h"

class QPlainTextEdit;
class QTextBrowser;

namespace cohort::console {

class ShiftPage : public Page {
  Q_OBJECT

 public:
  explicit ShiftPage(QWidget* parent = nullptr);
  void focusMain() override;
  bool escape() override;
  bool usesAreaFilter() const override { return true; }
  QList<Binding> keys() override;
  void take(const HistoryAnswer& answer);
  bool isLoading() const { return requests_.waiting(); }
  /// Saves the displayed report. Returns an error message, or an empty string on success.
  QString exportTo(const QString& path) const;

 signals:
  void asked(const HistoryQuestion& question);

 protected:
  void refresh() override;
  void showEvent(QShowEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  /// The settings that select a report. A change to any of them discards the displayed report.
  struct Selection {
    QString from;
    QString to;
    qint64 replayMs = 0;  ///< Zero while live data is shown.
    Zone zone = Zone::kUtc;
    QString area;
    bool operator==(const Selection&) const = default;
  };

  QLineEdit* addTimeField(const QString& label, const QString& placeholder);
  void addNoteEditor();
  void applyTimeFields();
  void requestReport();
  void showMessage(const QString& text);
  void updateView();
  void sign();
  void followSigning();
  void updateSignButton();
  const CommandRecord* lastNoteCommand() const;
  void exportAs();

  QuestionDesk requests_;
  Selection selection_;
  Selection requested_;
  qint64 requestedMs_ = 0;  ///< Time of the last request; zero forces a new one.
  qint64 intervalMs_ = 0;   ///< Time between requests.
  ShiftReport report_;
  QString rendered_;           ///< Style sheet and body that view_ displays.
  QString submittedNote_;      ///< Empty unless a note awaits the plant's reply.
  QString previousCommandId_;  ///< ID of the last note command before submittedNote_ was sent.
  QLineEdit* from_ = nullptr;
  QLineEdit* to_ = nullptr;
  QTextBrowser* view_ = nullptr;
  QPlainTextEdit* note_ = nullptr;
  Label* signer_ = nullptr;
  QPushButton* sign_ = nullptr;
  QPushButton* export_ = nullptr;
};

}  // namespace cohort::console
