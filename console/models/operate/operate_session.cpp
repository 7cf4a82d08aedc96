#include "console/models/operate/operate_session.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "console/models/common/keep_last.h"
#include "console/models/common/translate.h"
#include "console/models/operate/operate_text.h"

namespace cohort::console {

namespace {

using Tone = OperateMessage::Tone;

/// First request number. Each screen uses its own range.
constexpr quint64 kFirstOperateQueryId = 68'000'000'000;
constexpr qint64 kOperatePollMs = 900;
/// Time after which a selection is taken to be another operator's, and is no longer extended.
constexpr qint64 kSelectionTimeoutMs = 5 * kMinuteMs;
/// Time within which a second scan of the selected lot leaves the message in place.
constexpr qint64 kDoubleScanMs = 10'000;
constexpr qint64 kConfirmationMs = kMinuteMs;
/// Number of lots whose typed values are kept until their track-out.
constexpr int kMaxOpenSheets = 200;

QString dataKey() {
  return QStringLiteral("data");
}

/// Explains why a lot cannot join a batch, or returns an empty string if it can.
QString batchObstacle(const QList<OperateLot>& batch, const OperateLot& lot) {
  if (batch.first().position.recipe != lot.position.recipe) return tr("the recipes differ");
  if (batch.size() < lot.maxBatchLots) return {};
  return lot.maxBatchLots == 1 ? tr("the tool takes one lot at a time")
                               : tr("the tool takes %1 lots at a time").arg(lot.maxBatchLots);
}

}  // namespace

OperateSession::OperateSession(QuestionDesk::Ask ask, Submit submit)
    : requests_(std::move(ask), kFirstOperateQueryId), submit_(std::move(submit)) {}

void OperateSession::update(const PlantStatePtr& state, ShellState shell, qint64 nowMs, Zone zone) {
  state_ = state;
  shell_ = shell;
  zone_ = zone;
  if (shell == ShellState::kPast || state->recorded) return;
  nowMs_ = nowMs;
  followCommand();
  if (confirmedAction_ && nowMs - messageMs_ > kConfirmationMs) dismissMessage();
  const bool hasSelection = !stationName_.isEmpty() || !lotNames_.isEmpty() || !newLot_.isEmpty();
  if (!hasSelection || isDataRequested_ || std::abs(nowMs - requestedMs_) < kOperatePollMs) return;
  const bool isCurrent = isDataCurrent_;
  requestData();
  isDataCurrent_ = isCurrent;  // A poll does not invalidate what is shown.
}

void OperateSession::requestData() {
  requests_.forget(dataKey());  // A reply that is still on its way describes an earlier state.
  QStringList names = lotNames_;
  if (!newLot_.isEmpty()) names += newLot_;
  isDataRequested_ = !stationName_.isEmpty() || !names.isEmpty();
  isDataCurrent_ = !isDataRequested_;
  requestedMs_ = nowMs_;
  if (isDataRequested_) return requests_.want(dataKey(), OperateQuery{stationName_, names});
  fault_.clear();
}

bool OperateSession::take(const HistoryAnswer& answer) {
  const auto [key, query] = requests_.take(answer);
  if (key.isEmpty()) return false;
  const auto* const result = std::get_if<ScanResult>(&answer.body);
  const auto* const data = std::get_if<OperateData>(&answer.body);
  if (const auto* const scanned = std::get_if<ScanQuery>(&query)) {
    isScanRequested_ = false;
    if (result != nullptr && !scans_.isEmpty()) takeScan(scans_.takeFirst(), *result);
    if (result == nullptr) {
      scans_.clear();
      setMessage(Tone::kError,
                 tr("Cannot look up \"%1\"; scan it again. %2").arg(scanned->text, answer.fault));
    }
  } else {
    isDataRequested_ = false;
    fault_ = answer.fault;
    if (data != nullptr) takeData(*data);
  }
  processNextScan();
  return true;
}

bool OperateSession::beginSelection() {
  if (!pending_ || pending_->isOutcomeUnknown) return true;
  setMessage(Tone::kPrompt, tr("Scan again after the reply."));
  return false;
}

bool OperateSession::isSelectionUsed() const {
  return hasSentCommand_ || nowMs_ - selectedMs_ > kSelectionTimeoutMs;
}

void OperateSession::selectStation(const QString& name) {
  if (!beginSelection()) return;
  if (name == stationName_) {
    if (!confirmedAction_) dismissMessage();
    return;
  }
  stationName_ = name;
  data_.station = {};
  if (isSelectionUsed()) return clearLots();
  pending_.reset();
  trackIn_.ports.clear();
  dismissMessage();
  requestData();
}

void OperateSession::selectLot(const QString& name) {
  if (!beginSelection()) return;
  if (lotNames_.contains(name)) {
    const bool isDoubleScan = confirmedAction_ && nowMs_ - messageMs_ < kDoubleScanMs;
    if (!isDoubleScan) dismissMessage();
    hasSentCommand_ = false;
    selectedMs_ = nowMs_;
    return;
  }
  pending_.reset();
  dismissMessage();
  newLot_ = name;
  remainingBatchLots_.clear();
  requestData();
}

void OperateSession::tapLot(const QString& name) {
  if (lotNames_.size() < 2 || !lotNames_.contains(name)) return selectLot(name);
  if (!beginSelection()) return;
  pending_.reset();
  lotNames_.removeAll(name);
  data_.lots.removeIf([&name](const OperateLot& lot) { return lot.name == name; });
  dismissMessage();
  requestData();
}

void OperateSession::clearLots() {
  if (!beginSelection()) return;
  pending_.reset();
  lotNames_.clear();
  newLot_.clear();
  remainingBatchLots_.clear();
  data_.lots.clear();
  trackIn_ = {};
  dismissMessage();
  requestData();
}

void OperateSession::takeData(OperateData data) {
  if (isDataCurrent_ && !pending_) noteExternalChanges(data.lots);
  if (!newLot_.isEmpty() && !data.lots.isEmpty()) placeNewLot(data.lots);
  data_ = std::move(data);
  isDataCurrent_ = true;
  updateTrackOutEntries();
}

/// Adds the last of `lots` to the batch that the others form, or selects it instead of them.
void OperateSession::placeNewLot(QList<OperateLot>& lots) {
  const OperateLot lot = lots.takeLast();
  const bool mayJoin = !lots.isEmpty() && !isSelectionUsed() && lot.canTrackIn &&
                       std::ranges::all_of(lots, &OperateLot::canTrackIn);
  const QString obstacle = mayJoin ? batchObstacle(lots, lot) : QString();
  if (!obstacle.isEmpty()) {
    setMessage(Tone::kPrompt, tr("%1 replaces %2, because %3.")
                                  .arg(lot.name, lotNames_.join(QStringLiteral(", ")), obstacle));
  }
  if (!mayJoin || !obstacle.isEmpty()) {
    lots.clear();
    lotNames_.clear();
    trackIn_ = {};
  }
  lots.append(lot);
  lotNames_.append(std::exchange(newLot_, QString()));
  hasSentCommand_ = false;
  selectedMs_ = nowMs_;
}

void OperateSession::noteExternalChanges(const QList<OperateLot>& lots) {
  for (qsizetype index = 0; index < std::min(lots.size(), data_.lots.size()); ++index) {
    const OperateLot& before = data_.lots.at(index);
    const OperateLot& lot = lots.at(index);
    const bool isSameJob = before.job.has_value() == lot.job.has_value();
    if (before.position == lot.position && isSameJob) continue;
    ++externalChanges_;
    trackIn_ = {};
    hasSentCommand_ = true;
    setMessage(Tone::kWarning, tr("Status changed: %1.").arg(lotStatusText(lot)));
  }
}

void OperateSession::updateTrackOutEntries() {
  const OperateLot* const lot = singleLot();
  if (lot == nullptr || !lot->canTrackOut) return;
  TrackOutEntries entries;
  const auto isThisLot = [lot](const auto& each) { return each.first == lot->name; };
  const auto known = std::find_if(trackOuts_.cbegin(), trackOuts_.cend(), isThisLot);
  const bool isKnown = known != trackOuts_.cend() && known->second.position == lot->position;
  if (isKnown) entries = known->second;
  entries.position = lot->position;
  entries.values.setPlan(lot->values, lot->waferSlots);
  if (!isKnown) entries.values.restore(lot->voidValues);
  trackOuts_.removeIf(isThisLot);
  trackOuts_.append({lot->name, entries});
  keepLast(trackOuts_, kMaxOpenSheets);
}

const OperateLot* OperateSession::singleLot() const {
  return data_.lots.size() == 1 ? &data_.lots.first() : nullptr;
}

/// Returns true if the selected lots wait for a track-in, even if it would be refused at the
/// moment.
bool OperateSession::isReadyForTrackIn() const {
  const auto isWaiting = [](const OperateLot& lot) {
    return !lot.position.recipe.isEmpty() && !lot.job && !lot.canTrackOut;
  };
  return !data_.lots.isEmpty() && std::ranges::all_of(data_.lots, isWaiting);
}

TrackInEntries* OperateSession::trackInEntries() {
  return isReadyForTrackIn() ? &trackIn_ : nullptr;
}

TrackOutEntries* OperateSession::trackOutEntries() {
  const OperateLot* const lot = singleLot();
  const bool hasEntries = lot != nullptr && lot->canTrackOut && !trackOuts_.isEmpty() &&
                          trackOuts_.last().first == lot->name;
  return hasEntries ? &trackOuts_.last().second : nullptr;
}

void OperateSession::setMessage(Tone tone, const QString& text) {
  message_ = {tone, text};
  messageMs_ = nowMs_;
  confirmedAction_.reset();
}

void OperateSession::dismissMessage() {
  setMessage(Tone::kPrompt, {});
}

}  // namespace cohort::console
