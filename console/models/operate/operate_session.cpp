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
QString batchObstacle(const SelectedLots& batch, const scheduling::LotStep& lot) {
  if (batch.front().recipe != lot.recipe) return tr("the recipes differ");
  if (std::ssize(batch) < lot.max_batch_lots) return {};
  return lot.max_batch_lots == 1 ? tr("the tool takes one lot at a time")
                                 : tr("the tool takes %1 lots at a time").arg(lot.max_batch_lots);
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
  const auto* const result = std::get_if<scheduling::ScanMatch>(&answer.body);
  const auto* const data = std::get_if<scheduling::OperateView>(&answer.body);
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
  station_ = {};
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
  std::erase_if(lots_, [&name](const scheduling::LotStep& lot) { return nameOf(lot) == name; });
  dismissMessage();
  requestData();
}

void OperateSession::clearLots() {
  if (!beginSelection()) return;
  pending_.reset();
  lotNames_.clear();
  newLot_.clear();
  remainingBatchLots_.clear();
  lots_.clear();
  trackIn_ = {};
  dismissMessage();
  requestData();
}

void OperateSession::takeData(scheduling::OperateView data) {
  if (isDataCurrent_ && !pending_) noteExternalChanges(data.lots);
  if (!newLot_.isEmpty() && !data.lots.empty()) placeNewLot(data.lots);
  station_ = std::move(data.station).value_or(scheduling::StationQueue());
  lots_ = std::move(data.lots);
  isDataCurrent_ = true;
  updateTrackOutEntries();
}

/// Adds the last of `lots` to the batch that the others form, or selects it instead of them.
void OperateSession::placeNewLot(SelectedLots& lots) {
  const scheduling::LotStep lot = std::move(lots.back());
  lots.pop_back();
  const bool mayJoin = !lots.empty() && !isSelectionUsed() && lot.can_track_in &&
                       std::ranges::all_of(lots, &scheduling::LotStep::can_track_in);
  const QString obstacle = mayJoin ? batchObstacle(lots, lot) : QString();
  if (!obstacle.isEmpty()) {
    setMessage(Tone::kPrompt,
               tr("%1 replaces %2, because %3.")
                   .arg(nameOf(lot), lotNames_.join(QStringLiteral(", ")), obstacle));
  }
  if (!mayJoin || !obstacle.isEmpty()) {
    lots.clear();
    lotNames_.clear();
    trackIn_ = {};
  }
  lots.push_back(lot);
  lotNames_.append(std::exchange(newLot_, QString()));
  hasSentCommand_ = false;
  selectedMs_ = nowMs_;
}

void OperateSession::noteExternalChanges(const SelectedLots& lots) {
  for (std::size_t index = 0; index < std::min(lots.size(), lots_.size()); ++index) {
    const scheduling::LotStep& before = lots_.at(index);
    const scheduling::LotStep& lot = lots.at(index);
    const bool isSameJob = before.job.has_value() == lot.job.has_value();
    if (positionOf(before) == positionOf(lot) && isSameJob) continue;
    ++externalChanges_;
    trackIn_ = {};
    hasSentCommand_ = true;
    setMessage(Tone::kWarning, tr("Status changed: %1.").arg(lotStatusText(lot)));
  }
}

void OperateSession::updateTrackOutEntries() {
  const scheduling::LotStep* const lot = singleLot();
  if (lot == nullptr || !lot->next_step.awaits_track_out) return;
  TrackOutEntries entries;
  const auto isThisLot = [lot](const auto& each) { return each.first == nameOf(*lot); };
  const auto known = std::find_if(trackOuts_.cbegin(), trackOuts_.cend(), isThisLot);
  const bool isKnown = known != trackOuts_.cend() && known->second.position == positionOf(*lot);
  if (isKnown) entries = known->second;
  entries.position = positionOf(*lot);
  entries.values.setPlan(lot->next_step.values, lot->wafer_slots);
  if (!isKnown) entries.values.restore(lot->void_values);
  trackOuts_.removeIf(isThisLot);
  trackOuts_.append({nameOf(*lot), entries});
  keepLast(trackOuts_, kMaxOpenSheets);
}

const scheduling::LotStep* OperateSession::singleLot() const {
  return lots_.size() == 1 ? &lots_.front() : nullptr;
}

/// Returns true if the selected lots wait for a track-in, even if it would be refused at the
/// moment.
bool OperateSession::isReadyForTrackIn() const {
  const auto isWaiting = [](const scheduling::LotStep& lot) {
    return !lot.recipe.empty() && !lot.job && !lot.next_step.awaits_track_out;
  };
  return !lots_.empty() && std::ranges::all_of(lots_, isWaiting);
}

TrackInEntries* OperateSession::trackInEntries() {
  return isReadyForTrackIn() ? &trackIn_ : nullptr;
}

TrackOutEntries* OperateSession::trackOutEntries() {
  const scheduling::LotStep* const lot = singleLot();
  const bool hasEntries = lot != nullptr && lot->next_step.awaits_track_out &&
                          !trackOuts_.isEmpty() && trackOuts_.last().first == nameOf(*lot);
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
