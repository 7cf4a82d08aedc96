// The OperateSession methods that interpret scans, in whichever field they arrive.
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/operate/operate_session.h"
#include "console/models/operate/operate_text.h"

namespace cohort::console {

namespace {

using Tone = OperateMessage::Tone;
using InputField = ScanInput::Field;

constexpr qsizetype kMaxQueuedScans = 32;
/// Minimum length of a number that is looked up, so that a lot named 100 cannot block that value.
constexpr qsizetype kMinNumericIdLength = 6;

QString scanKey() {
  return QStringLiteral("scan");
}

bool isToolOrLot(const scheduling::ScanMatch& result) {
  return !result.station.empty() || !result.lot.empty();
}

/// Says what a scanned text is, such as "R-12 is a batch of Resist".
QString describeScan(const QString& text, const scheduling::ScanMatch& result) {
  if (!result.station.empty()) return tr("%1 is a tool").arg(text);
  if (text == toQString(result.lot)) return tr("%1 is a lot").arg(text);
  if (!result.lot.empty()) return tr("%1 belongs to lot %2").arg(text, toQString(result.lot));
  if (result.is_mask) return tr("%1 is a mask").arg(text);
  if (result.materials.empty())
    return tr("\"%1\" is not a known tool, lot, box or wafer").arg(text);
  return tr("%1 is a batch of %2").arg(text, namesFrom(result.materials).join(tr(" and ")));
}

}  // namespace

void OperateSession::scan(const QString& text) {
  queueScan({text.trimmed()});
}

void OperateSession::enterBatch(const QString& material) {
  if (!trackIn_.typedBatches.contains(material)) return;
  const QString text = trackIn_.typedBatches.value(material).trimmed();
  if (!text.isEmpty()) return queueScan({text, InputField::kBatch, material});
  trackIn_.typedBatches.remove(material);
  trackIn_.batches.remove(material);
}

void OperateSession::enterValue(const ValueCell& cell, const QString& keys,
                                const QString& textBefore) {
  TrackOutEntries* const entries = trackOutEntries();
  if (entries == nullptr) return;
  ValueSheet& values = entries->values;
  const bool isInvalid = values.status(cell) == ValueStatus::kInvalid;
  if (isInvalid) {
    setMessage(Tone::kError,
               tr("\"%1\" is not a number, so the cell was cleared. Type the value again.")
                   .arg(values.text(cell)));
    values.setText(cell, {});
  }
  if (isOutdated() || (!isInvalid && keys.size() < kMinNumericIdLength)) return;
  queueScan({keys.trimmed(), InputField::kValue, {}, cell, textBefore, values.text(cell)});
}

void OperateSession::enterComment(const QString& keys, const QString& textBefore) {
  const TrackOutEntries* const entries = trackOutEntries();
  if (entries == nullptr || isOutdated()) return;
  queueScan({keys.trimmed(), InputField::kComment, {}, {}, textBefore, entries->comment});
}

void OperateSession::queueScan(const ScanInput& input) {
  if (input.text.isEmpty() || shell_ == ShellState::kPast || state_->recorded) return;
  if (!beginSelection()) return;
  if (scans_.size() == kMaxQueuedScans) {
    return setMessage(Tone::kError,
                      tr("Too many scans are waiting; \"%1\" was ignored.").arg(input.text));
  }
  scans_.append(input);
  processNextScan();
}

/// Each scan is interpreted with the data of the selection that the previous one has made.
void OperateSession::processNextScan() {
  if (scans_.isEmpty() || isScanRequested_ || (!isDataCurrent_ && fault_.isEmpty())) return;
  isScanRequested_ = true;
  requests_.forget(scanKey());
  requests_.want(scanKey(), ScanQuery{scans_.constFirst().text});
}

void OperateSession::takeScan(const ScanInput& input, const scheduling::ScanMatch& result) {
  if (input.field == InputField::kBatch) return takeBatchField(input, result);
  if (input.field != InputField::kScan) return takeMisplacedScan(input, result);
  if (isToolOrLot(result)) return takeSelectionScan(input.text, result);
  if (isReadyForTrackIn()) return takeSupplyScan(input.text, result);
  const scheduling::LotStep* const lot = singleLot();
  if (lot != nullptr && lot->job && result.is_mask && !lot->next_step.mask.empty()) {
    return takeMaskScan(input.text);
  }
  const bool isSupply = result.is_mask || !result.materials.empty();
  const QString text = isSupply ? tr("%1. Scan it after the lot, before the track-in.") : tr("%1.");
  setMessage(Tone::kError, text.arg(describeScan(input.text, result)));
}

void OperateSession::takeSelectionScan(const QString& text, const scheduling::ScanMatch& result) {
  if (!result.station.empty()) return selectStation(toQString(result.station));
  if (!result.is_scrapped_wafer) return selectLot(toQString(result.lot));
  setMessage(Tone::kError,
             tr("Wafer %1 was scrapped from lot %2.").arg(text, toQString(result.lot)));
}

/// Takes a known ID out of the value cell or comment in which it has landed.
void OperateSession::takeMisplacedScan(const ScanInput& input,
                                       const scheduling::ScanMatch& result) {
  TrackOutEntries* const entries = trackOutEntries();
  const bool isKnown = isToolOrLot(result) || result.is_mask || !result.materials.empty();
  if (entries == nullptr || !isKnown) return;
  const bool isValue = input.field == InputField::kValue;
  if (isValue && entries->values.text(input.cell) == input.textAfter) {
    entries->values.setText(input.cell, input.textBefore);
  }
  if (!isValue && entries->comment == input.textAfter) entries->comment = input.textBefore;
  const QString text = (isValue ? tr("%1, so it was not entered as a value.")
                                : tr("%1, so it was not added to the comment."))
                           .arg(describeScan(input.text, result));
  if (!isToolOrLot(result)) return setMessage(Tone::kError, text);
  takeSelectionScan(input.text, result);
  if (!result.is_scrapped_wafer) setMessage(Tone::kPrompt, text);
}

void OperateSession::takeMaskScan(const QString& text) {
  const scheduling::LotStep& lot = lots_.front();
  if (!lot.job) trackIn_.mask = text;
  if (text == maskOf(lot)) return setMessage(Tone::kPrompt, tr("Mask %1 is correct.").arg(text));
  if (!lot.job) return dismissMessage();  // The guidance reports it for as long as it blocks.
  setMessage(Tone::kError, tr("Wrong mask: %1. Lot %2 is tracked in with %3. Do not expose it.")
                               .arg(text, nameOf(lot), maskOf(lot)));
}

/// Takes a mask or a material batch before a track-in.
void OperateSession::takeSupplyScan(const QString& text, const scheduling::ScanMatch& result) {
  const QString mask = maskOf(lots_.front());
  const QString what = describeScan(text, result);
  if (!mask.isEmpty() && (result.is_mask || text == mask)) return takeMaskScan(text);
  if (result.is_mask) return setMessage(Tone::kError, tr("%1, but this step uses none.").arg(what));
  const QStringList materials = materialsOf(lots_);
  for (const QString& material : materials) {
    if (trackIn_.batches.value(material) == text) return setBatch(material, text);
  }
  for (const QString& material : materials) {
    if (namesFrom(result.materials).contains(material)) return setBatch(material, text);
  }
  if (!result.materials.empty()) {
    const QString advice = materials.isEmpty()
                               ? QString()
                               : tr(" Scan the container of %1.").arg(materials.join(tr(" or ")));
    return setMessage(Tone::kError, tr("%1, which this step does not use.").arg(what) + advice);
  }
  for (const QString& material : materials) {
    if (!trackIn_.batches.contains(material)) return setBatch(material, text);
  }
  // An unknown ID may be a mask that no route names, so it blocks the track-in if in doubt.
  if (!mask.isEmpty() && trackIn_.mask != mask) return takeMaskScan(text);
  if (materials.contains(trackIn_.lastMaterial)) return setBatch(trackIn_.lastMaterial, text);
  if (!mask.isEmpty()) return takeMaskScan(text);
  setMessage(Tone::kError, tr("%1.").arg(what));
}

void OperateSession::takeBatchField(const ScanInput& input, const scheduling::ScanMatch& result) {
  if (!trackIn_.typedBatches.remove(input.material) || !isReadyForTrackIn()) return;
  if (result.is_mask && !maskOf(lots_.front()).isEmpty()) return takeMaskScan(input.text);
  const QString what = describeScan(input.text, result);
  if (result.is_mask || isToolOrLot(result)) {
    return setMessage(
        Tone::kError,
        tr("%1, so it was not entered as the batch of %2.").arg(what, input.material));
  }
  setBatch(input.material, input.text);
  // Two materials can have the same batch ID, so the field accepts what the scan field refuses.
  if (result.materials.empty() || namesFrom(result.materials).contains(input.material)) return;
  setMessage(
      Tone::kWarning,
      tr("%1. Track in only if the container of %2 has the same ID.").arg(what, input.material));
}

void OperateSession::setBatch(const QString& material, const QString& batch) {
  const QString previous = trackIn_.batches.value(material, batch);
  trackIn_.batches[material] = batch;
  trackIn_.typedBatches.remove(material);
  trackIn_.lastMaterial = material;
  setMessage(Tone::kPrompt, previous == batch
                                ? tr("%1: %2.").arg(material, batch)
                                : tr("%1: %2 replaces %3.").arg(material, batch, previous));
}

}  // namespace cohort::console
