#include "console/models/operate/operate_session.h"

#include <QHash>
#include <QRandomGenerator>
#include <algorithm>
#include <cstdlib>
#include <limits>
#include <utility>

#include "console/models/common/moment_input.h"
#include "console/models/common/sample.h"
#include "console/models/common/translate.h"
#include "console/models/operations/approval_text.h"
#include "console/models/operations/command_text.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

/// First request number. Each screen uses its own range.
constexpr quint64 kFirstOperateQueryId = 68'000'000'000;
constexpr qint64 kOperatePollMs = 900;
/// Time without a reply after which a command's outcome is shown as unknown.
constexpr qint64 kReplyTimeoutMs = 10'000;
/// Time without a reply after which the data is shown as outdated.
constexpr qint64 kDataTimeoutMs = 3'000;
constexpr std::size_t kMaxToolRows = 200;

QString viewKey() {
  return QStringLiteral("view");
}

QString scanKey() {
  return QStringLiteral("scan");
}

template <typename Reply>
Result<Reply> operateReply(const HistoryAnswer& answer) {
  if (const auto* const reply = std::get_if<Reply>(&answer.body)) return *reply;
  return make_error(Errc::kRefused, answer.fault.toStdString());
}

/// Lists the tools that need a track-in, starting with those that have lots. If `only` is not
/// empty, lists only those tools.
std::vector<operate::Row> operatedTools(const PlantState& state, const QStringList& only,
                                        const AreaFilter& area) {
  QHash<QString, const StationState*> states;
  for (const StationState& station : state.figures.stations) states.insert(station.name, &station);
  std::vector<operate::Row> withLots;
  std::vector<operate::Row> empty;
  for (const FabStation& tool : state.plant.fab.stations) {
    if (!needsTrackIn(state.plant.fab, tool)) continue;
    if (only.isEmpty() ? !area.hasStation(tool.name) : !only.contains(tool.name)) continue;
    operate::Row row{.name = tool.name.toStdString(), .is_station = true};
    QStringList lots;
    if (const StationState* const station = states.value(tool.name)) {
      row.status = stationStateName(*station).toStdString();
      lots = station->lots;
      if (station->waiting > 0) lots += tr("%1 queued").arg(station->waiting);
    }
    row.detail = (lots.isEmpty() ? tool.area : lots.join(QStringLiteral(", "))).toStdString();
    (lots.isEmpty() ? empty : withLots).push_back(row);
  }
  withLots.insert(withLots.end(), empty.begin(), empty.end());
  withLots.resize(std::min(withLots.size(), kMaxToolRows));
  return withLots;
}

/// Says why the list of tools is empty or incomplete.
QString toolListNote(const FabInfo& fab, std::size_t rows) {
  if (rows == kMaxToolRows) return tr("To select another tool, scan or type its name.");
  if (rows > 0 || fab.stations.isEmpty()) return {};
  const auto isOperated = [&fab](const FabStation& tool) { return needsTrackIn(fab, tool); };
  if (std::ranges::any_of(fab.stations, isOperated))
    return tr("No matching tool needs a track-in.");
  return tr("No tool needs a track-in: jobs are dispatched automatically.");
}

}  // namespace

OperateSession::OperateSession(QuestionDesk::Ask ask, Submit submit)
    : requests_(std::move(ask), kFirstOperateQueryId), submit_(std::move(submit)) {
  updateEnvironment();
}

void OperateSession::update(const PlantStatePtr& state, ShellState shell, qint64 nowMs, Zone zone) {
  state_ = state;
  shell_ = shell;
  zone_ = zone;
  const bool isLive = shell != ShellState::kPast && !state->recorded;
  if (isLive) nowMs_ = nowMs;
  updateEnvironment();
  if (!isLive) return;
  followCommand();
  flush();
  if (!isViewRequested_ && std::abs(nowMs - requestedMs_) >= kOperatePollMs) requestView();
}

void OperateSession::updateEnvironment() {
  operate::Environment environment;
  environment.clock.now_ms = nowMs_;
  if (hasDates(*state_)) environment.clock.origin_ms = utcOfPlant(*state_, 0);
  environment.clock.format = [this](std::int64_t plantMs) {
    return planTimeText(*state_, plantMs, zone_).toStdString();
  };
  environment.clock.parse = [this](const std::string& text) -> std::optional<std::int64_t> {
    const std::optional<qint64> ns = momentFrom(toQString(text), nowMs_ * kNsPerMs, zone_);
    return ns ? std::optional(*ns / kNsPerMs) : std::nullopt;
  };
  environment.refusal = [this](const catalog::Command& command) {
    return commandRefused(*state_, shell_, actionOf(command)).toStdString();
  };
  environment.request_id = [](const operate::Command&) {
    return QRandomGenerator::system()->bounded(qint64{1}, std::numeric_limits<qint64>::max());
  };
  environment.problem = connectionProblem();
  environment.is_connected = shell_ == ShellState::kLive;
  environment.needs_login = state_->person.hasUsers && state_->person.user.isEmpty();
  rules_.update(std::move(environment));
}

operate::Message OperateSession::connectionProblem() const {
  using operate::Tone;
  if (shell_ == ShellState::kPast) {
    return {Tone::kPrompt, "This screen shows no past data. Press Esc to return to live data."};
  }
  if (shell_ != ShellState::kLive || state_->recorded) {
    return {state_->recorded ? Tone::kPrompt : Tone::kError,
            commandRefused(*state_, shell_, CommandAction::kTrackIn).toStdString()};
  }
  if (!isViewRequested_ || nowMs_ - requestedMs_ <= kDataTimeoutMs) return {};
  return {Tone::kError, "Cannot update this screen: the scheduling service is not responding."};
}

void OperateSession::flush() {
  if (rules_.take_view_request()) requestView();
  if (const std::optional<operate::Command> command = rules_.take_command_request()) send(*command);
  if (const std::optional<std::string> text = rules_.take_scan_request()) {
    requests_.forget(scanKey());
    requests_.want(scanKey(), ScanQuery{toQString(*text)});
  }
}

void OperateSession::requestView() {
  requests_.forget(viewKey());  // A reply that is still on its way describes an earlier state.
  const auto query = rules_.view_query();
  isViewRequested_ = query.has_value();
  requestedMs_ = nowMs_;
  updateEnvironment();
  if (query)
    requests_.want(viewKey(), OperateQuery{toQString(query->station), namesFrom(query->lots)});
}

bool OperateSession::take(const HistoryAnswer& answer) {
  const QString key = requests_.take(answer).first;
  if (key.isEmpty()) return false;
  if (key == scanKey()) {
    rules_.take_scan(operateReply<scheduling::ScanMatch>(answer));
  } else {
    isViewRequested_ = false;
    updateEnvironment();
    rules_.take_view(operateReply<scheduling::OperateView>(answer));
  }
  flush();
  return true;
}

void OperateSession::send(const operate::Command& command) {
  CommandDraft draft = draftOf(command.description(), command.arguments);
  draft.requestId = command.request_id;
  const QString reason = toQString(catalog::text_of(draft.arguments, "reason"));
  draft.arguments.erase("reason");
  const auto record =
      std::ranges::find(state_->commands, QString::number(draft.requestId), &CommandRecord::id);
  previousAttemptMs_.reset();
  if (record != state_->commands.cend()) previousAttemptMs_ = record->changedMs;
  sentMs_ = nowMs_;
  sentLinkMs_ = state_->linkChangedMs;
  submit_(draft, reason);
}

void OperateSession::followCommand() {
  using Outcome = operate::CommandReply::Outcome;
  const std::optional<operate::PendingCommand>& pending = state().pending;
  if (!pending) return;
  const QString id = QString::number(pending->command.request_id);
  const auto record = std::ranges::find(state_->commands, id, &CommandRecord::id);
  const bool hasReply = record != state_->commands.cend() && !isPending(*record) &&
                        record->changedMs != previousAttemptMs_;
  if (hasReply && record->needsApproval) {
    const QString advice =
        tr("%1: %2").arg(commandTitle(*state_, *record), approvalAdvice(*state_, *record));
    return rules_.take_reply({Outcome::kAwaitsApproval, advice.toStdString()});
  }
  if (hasReply && record->phase != CommandPhase::kOutcomeUnknown) {
    const Outcome outcome =
        record->phase == CommandPhase::kRejected ? Outcome::kRefused : Outcome::kDone;
    return rules_.take_reply({outcome, record->answer.toStdString(), record->changedMs});
  }
  // A reply cannot arrive over another connection.
  const bool isLost =
      hasReply || state_->linkChangedMs != sentLinkMs_ || nowMs_ - sentMs_ > kReplyTimeoutMs;
  if (isLost && !pending->is_outcome_unknown) rules_.take_reply({Outcome::kUnknown});
}

operate::Screen OperateSession::screen(const QString& focused, const AreaFilter& area) {
  operate::Screen shown = rules_.screen(focused.toStdString());
  if (!state().station_name.empty()) return shown;
  const operate::SelectedLots& lots = state().lots;
  const QStringList allowed =
      lots.empty() ? QStringList() : namesFrom(lots.front().next_step.stations);
  shown.rows = operatedTools(*state_, allowed, area);
  shown.list_note = toolListNote(state_->plant.fab, shown.rows.size()).toStdString();
  return shown;
}

}  // namespace cohort::console
