/// The state of the Operate screen: the selected tool and lots, the operator's entries, and the
/// command that awaits its reply (docs/guide/operate.md).
///
/// A scan only changes the selection or fills in a field, so repeating it has no effect. Commands
/// are sent only by the functions that are named after them.
#pragma once

#include <functional>

#include "console/models/common/time_text.h"
#include "console/models/history/question_desk.h"
#include "console/models/operate/step_entries.h"
#include "console/models/state/shell_state.h"

namespace cohort::console {

/// The message at the top of the screen.
struct OperateMessage {
  enum class Tone { kPrompt, kDone, kWarning, kError };
  Tone tone = Tone::kPrompt;
  QString text;
  bool operator==(const OperateMessage&) const = default;
};

/// A text that was scanned or typed, and ended with Enter.
struct ScanInput {
  enum class Field { kScan, kBatch, kValue, kComment };
  QString text;
  Field field = Field::kScan;
  QString material = {};  ///< Set for kBatch.
  // The remaining fields serve to take a barcode out of a value cell or the comment again.
  ValueCell cell = {};
  QString textBefore = {};
  QString textAfter = {};
};

class OperateSession {
 public:
  using Submit = std::function<void(const CommandDraft& draft, const QString& reason)>;

  OperateSession(QuestionDesk::Ask ask, Submit submit);

  /// Follows the plant: polls the selection and looks for the reply to a command.
  void update(const PlantStatePtr& state, ShellState shell, qint64 nowMs, Zone zone);
  /// Takes the reply to a query. Returns false if it belongs to another screen.
  bool take(const HistoryAnswer& answer);

  // ---- selection. These functions are refused, with a message, while a command is being sent.
  void scan(const QString& text);
  /// Selects a tool, or none if the name is empty.
  void selectStation(const QString& name);
  /// Deselects the lot if it is part of a batch; otherwise works like scanning it.
  void tapLot(const QString& name);
  void clearLots();
  /// Returns the lots that were still in the tool when the selected lot left their batch.
  const QStringList& remainingBatchLots() const { return remainingBatchLots_; }

  const QString& stationName() const { return stationName_; }
  /// Returns the selected tool. Its name is empty until its data has arrived.
  const scheduling::StationQueue& station() const { return station_; }
  /// Returns the selected lots, as far as their data has arrived.
  const SelectedLots& lots() const { return lots_; }
  /// Returns the number of times that someone else has changed a selected lot.
  int externalChanges() const { return externalChanges_; }
  /// Returns true if the data may be out of date.
  bool isOutdated() const { return !connectionProblem().isEmpty(); }
  OperateMessage message() const;

  // ---- entries. Call dismissMessage() after an edit.
  /// Returns the entries for a track-in of the selected lots, or null if none is possible.
  TrackInEntries* trackInEntries();
  /// Returns the entries for a track-out of the selected lot, or null if none is possible.
  TrackOutEntries* trackOutEntries();
  void dismissMessage();
  /// Checks the text in a batch field, and accepts it unless it is another kind of ID.
  void enterBatch(const QString& material);
  /// Checks a value after Enter, and clears the cell if it is not a number. `keys` are the last
  /// keys that arrived without a pause. If they are a known ID, they count as a scan, and the cell
  /// gets `textBefore` back.
  void enterValue(const ValueCell& cell, const QString& keys, const QString& textBefore);
  /// Checks the comment for a barcode in the same way.
  void enterComment(const QString& keys, const QString& textBefore);
  /// Sets the value cell that has the cursor, so that the message names the same cell.
  void setCursor(const std::optional<ValueCell>& cell) { cursor_ = cell; }
  /// Returns true if a track-out can state when its step ended.
  bool canChooseEnd() const;
  /// Formats a plant time for the screen.
  QString formatTime(qint64 plantMs) const;

  // ---- commands
  /// Returns true if the command applies to the selection, and has all of its entries.
  bool canSend(CommandAction action) const;
  void trackIn();
  void trackOut();
  void abort(bool isNotStarted, const QString& reason);
  void undo(const QString& reason);
  /// Returns a lot to its queue after an undo or abort, because the step never ran.
  void resolveNotDone(const QString& reason);
  /// Returns true if the last command has had no reply, so that its outcome is unknown.
  bool isOutcomeUnknown() const { return pending_ && pending_->isOutcomeUnknown; }
  bool canSendAgain() const { return isOutcomeUnknown() && shell_ == ShellState::kLive; }
  /// Repeats that command with the same request ID, so that it takes effect at most once.
  void sendAgain();

 private:
  struct PendingCommand {
    CommandDraft draft;
    QString reason;
    QString confirmation;  ///< The message to show if the command succeeds.
    qint64 sentMs = 0;
    qint64 linkChangedMs = 0;  ///< Identifies the connection on which the command was sent.
    /// CommandRecord::changedMs of the previous attempt, if the command has been repeated.
    std::optional<qint64> previousAttemptMs = std::nullopt;
    bool isOutcomeUnknown = false;
    QStringList otherJobLots = {};  ///< The rest of the lot's batch when the command was sent.
  };

  // Defined in operate_session.cpp:
  bool beginSelection();
  void selectLot(const QString& name);
  void requestData();
  void takeData(scheduling::OperateView data);
  void placeNewLot(SelectedLots& lots);
  void noteExternalChanges(const SelectedLots& lots);
  void updateTrackOutEntries();
  bool isSelectionUsed() const;
  bool isReadyForTrackIn() const;
  const scheduling::LotStep* singleLot() const;
  void setMessage(OperateMessage::Tone tone, const QString& text);

  // Defined in operate_scans.cpp:
  void queueScan(const ScanInput& input);
  void processNextScan();
  void takeScan(const ScanInput& input, const scheduling::ScanMatch& result);
  void takeMisplacedScan(const ScanInput& input, const scheduling::ScanMatch& result);
  void takeSelectionScan(const QString& text, const scheduling::ScanMatch& result);
  void takeSupplyScan(const QString& text, const scheduling::ScanMatch& result);
  void takeMaskScan(const QString& text);
  void takeBatchField(const ScanInput& input, const scheduling::ScanMatch& result);
  void setBatch(const QString& material, const QString& batch);

  // Defined in operate_commands.cpp:
  void send(CommandDraft draft, const QString& reason, const QString& confirmation);
  void followCommand();
  void finishCommand(const CommandRecord& record);
  QString connectionProblem() const;
  OperateMessage guidance() const;
  OperateMessage trackInGuidance() const;
  OperateMessage trackOutGuidance(const scheduling::LotStep& lot) const;
  OperateMessage confirmation() const;
  StepEnd stepEnd(const scheduling::LotStep& lot) const;

  QuestionDesk requests_;
  Submit submit_;
  PlantStatePtr state_ = std::make_shared<const PlantState>();
  ShellState shell_ = ShellState::kOffline;
  qint64 nowMs_ = 0;
  Zone zone_ = Zone::kUtc;

  QString stationName_;
  QStringList lotNames_;
  /// A lot that has just been selected. Its data decides whether it joins or replaces `lotNames_`.
  QString newLot_;
  qint64 selectedMs_ = 0;
  bool hasSentCommand_ = false;  ///< True if a command for the selected lots has succeeded.
  QStringList remainingBatchLots_;
  QList<ScanInput> scans_;        ///< Scans that have not been processed yet, oldest first.
  bool isScanRequested_ = false;  ///< True while the first of `scans_` is being looked up.
  std::optional<ValueCell> cursor_;

  scheduling::StationQueue station_;
  SelectedLots lots_;
  bool isDataCurrent_ = true;  ///< False from a change of selection or a command to the next reply.
  bool isDataRequested_ = false;
  qint64 requestedMs_ = 0;
  QString fault_;  ///< Reason why the last request for data failed.
  int externalChanges_ = 0;

  TrackInEntries trackIn_;
  QList<std::pair<QString, TrackOutEntries>> trackOuts_;  ///< By lot; the latest one is last.
  std::optional<PendingCommand> pending_;
  OperateMessage message_;  ///< The result of the last scan or command, if there is one to show.
  qint64 messageMs_ = 0;
  std::optional<CommandAction> confirmedAction_;  ///< Set if `message_` confirms a command.
};

}  // namespace cohort::console
