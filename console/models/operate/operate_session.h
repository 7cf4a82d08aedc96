/// Connects the rules of the Operate screen (services/clients/operate) to the console's plant.
#pragma once

#include <functional>

#include "console/models/common/time_text.h"
#include "console/models/history/question_desk.h"
#include "console/models/operations/command_draft.h"
#include "console/models/shell/area_filter.h"
#include "console/models/state/shell_state.h"
#include "services/clients/operate/session.h"

namespace cohort::console {

namespace operate = services::operate;

class OperateSession {
 public:
  using Submit = std::function<void(const CommandDraft& draft, const QString& reason)>;

  OperateSession(QuestionDesk::Ask ask, Submit submit);

  /// Follows the plant: polls the selection and looks for the reply to a command.
  void update(const PlantStatePtr& state, ShellState shell, qint64 nowMs, Zone zone);
  /// Takes the reply to a query. Returns false if it belongs to another screen.
  bool take(const HistoryAnswer& answer);

  /// Returns the rules, which take the operator's input. Call flush() after each input.
  operate::Session& rules() { return rules_; }
  const operate::SessionState& state() const { return rules_.state(); }
  /// Sends the queries and the command that the rules need.
  void flush();
  /// Returns the rules' screen. If no tool is selected, its list has the tools of `area`.
  operate::Screen screen(const QString& focused, const AreaFilter& area);

 private:
  void updateEnvironment();
  operate::Message connectionProblem() const;
  void requestView();
  void send(const operate::Command& command);
  void followCommand();

  QuestionDesk requests_;
  Submit submit_;
  operate::Session rules_;
  PlantStatePtr state_ = std::make_shared<const PlantState>();
  ShellState shell_ = ShellState::kOffline;
  qint64 nowMs_ = 0;
  Zone zone_ = Zone::kUtc;

  bool isViewRequested_ = false;
  qint64 requestedMs_ = 0;
  qint64 sentMs_ = 0;
  qint64 sentLinkMs_ = 0;  ///< Identifies the connection on which the command was sent.
  /// CommandRecord::changedMs of the previous attempt, if the command has been repeated.
  std::optional<qint64> previousAttemptMs_;
};

}  // namespace cohort::console
