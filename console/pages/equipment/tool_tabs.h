/// The tabs of a tool's details. It polls the plant only for the tab that is shown.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/history/question_desk.h"
#include "console/pages/common/page.h"

class QPlainTextEdit;
class QStackedWidget;
class QTabBar;

namespace cohort::console {

class StationPane;

class ToolTabs : public QObject {
  Q_OBJECT

 public:
  /// Creates a button as Page::addCommandButton() does.
  using MakeButton = std::function<QPushButton*(QLayout*, const QString&, CommandAction)>;

  /// Adds the tabs to `pane`, which owns this object. The first tab is the pane's own content.
  ToolTabs(StationPane* pane, MakeButton makeButton);

  /// Shows the pane's station.
  void present(const Snapshot& snapshot);
  void take(const HistoryAnswer& answer);
  void focusTabBar();
  void openQueueTab();
  bool isLoading() const { return requests_.waiting(); }

 signals:
  void asked(const HistoryQuestion& question);
  void commandWanted(const CommandDraft& draft);
  void recallWanted(const catalog::Arguments& filter);
  void lotOpened(const QString& lot);
  /// Emitted when the "refused" property of a button may have changed.
  void buttonsChanged();

 private:
  enum Tab { kStatus, kPm, kRecipes, kMaterials, kMessages, kQueue };

  struct Button {
    QPushButton* widget;
    CommandAction action;
  };

  /// Adds a tab with a row of buttons above a table, and returns the table.
  DataTable* addTab(const QString& title, const QString& tableName, RowTable* rows,
                    const QList<std::pair<QString, CommandAction>>& buttons);
  void addRecallButton();
  void makeMessageView();
  void makeQueueView();
  void poll();
  void showData();
  void showQueue();
  void showQueueHint();
  void showMessageText();
  void updateButtons();
  /// Returns the button's command for the selected row, or the reason why it does not apply.
  MenuCommand commandFor(CommandAction action) const;
  /// Returns the text for the current tab if it has no rows.
  QString emptyText() const;
  QString toolKind() const;
  bool isManualTool() const;
  bool isLivePlant() const { return !snapshot_.past && !snapshot_.state->recorded; }

  StationPane* pane_;
  MakeButton makeButton_;
  QuestionDesk requests_;
  Snapshot snapshot_;
  QString tool_;
  qint64 polledMs_ = 0;
  std::optional<ToolDetails> details_;
  std::optional<ToolMessages> log_;
  std::optional<scheduling::StationQueue> queue_;
  QString error_;  ///< Error of the current tab's last request.
  RowTable pmRows_;
  RowTable recipeRows_;
  RowTable materialRows_;
  RowTable messageRows_;
  RowTable queueRows_;
  QTabBar* bar_;
  QStackedWidget* stack_;
  QList<DataTable*> tables_;  ///< Indexed by Tab; null for kStatus.
  QList<Button> buttons_;
  QPushButton* recall_ = nullptr;
  Label* coverage_ = nullptr;
  Label* queueHint_ = nullptr;
  QPlainTextEdit* messageText_ = nullptr;
};

}  // namespace cohort::console
