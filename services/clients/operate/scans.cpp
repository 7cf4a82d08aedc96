// The Session methods that interpret scans, in whichever field they arrive.
#include <fmt/format.h>

#include <algorithm>

#include "services/clients/operate/session.h"

namespace cohort::services::operate {

namespace {

using scheduling::ScanMatch;

constexpr std::size_t kMaxQueuedScans = 32;
/// Minimum length of a number that is looked up, so that a lot named 100 cannot block that value.
constexpr std::size_t kMinNumericIdLength = 6;

bool is_tool_or_lot(const ScanMatch& match) {
  return !match.station.empty() || !match.lot.empty();
}

/// Says what a scanned text is, such as "R-12 is a batch of Resist".
std::string describe_scan(const std::string& text, const ScanMatch& match) {
  if (!match.station.empty()) return text + " is a tool";
  if (text == match.lot) return text + " is a lot";
  if (!match.lot.empty()) return text + " belongs to lot " + match.lot;
  if (match.is_mask) return text + " is a mask";
  if (match.materials.empty())
    return fmt::format("\"{}\" is not a known tool, lot, box or wafer", text);
  return text + " is a batch of " + joined(match.materials, " and ");
}

}  // namespace

void Session::scan(const std::string& text) {
  queue_scan({trimmed(text)});
}

void Session::enter_batch(const std::string& material) {
  TrackInEntries& entries = state_.track_in;
  if (!entries.typed_batches.contains(material)) return;
  const std::string text = trimmed(entries.typed_batches.at(material));
  if (!text.empty()) return queue_scan({text, ScanInput::Field::kBatch, material});
  entries.typed_batches.erase(material);
  entries.batches.erase(material);
}

void Session::enter_value(const ValueCell& cell, const std::string& keys,
                          const std::string& text_before) {
  ValueSheet& values = state_.track_outs.back().values;
  const bool is_invalid = values.status(cell) == ValueStatus::kInvalid;
  if (is_invalid) {
    set_message(
        Tone::kError,
        fmt::format("\"{}\" is not a number, so the cell was cleared. Type the value again.",
                    values.text(cell)));
    values.set_text(cell, {});
  }
  if (is_outdated() || (!is_invalid && keys.size() < kMinNumericIdLength)) return;
  queue_scan({trimmed(keys), ScanInput::Field::kValue, {}, cell, text_before, values.text(cell)});
}

void Session::queue_scan(ScanInput input) {
  if (input.text.empty()) return;
  if (scans_.size() == kMaxQueuedScans) {
    return set_message(Tone::kError,
                       fmt::format("Too many scans are waiting; \"{}\" was ignored.", input.text));
  }
  scans_.push_back(std::move(input));
}

/// Each scan waits for the command and for the data of the selection that precede it.
std::optional<std::string> Session::take_scan_request() {
  const bool is_sending = state_.pending && !state_.pending->is_outcome_unknown;
  const bool is_loading = !state_.is_data_current && fault_.empty();
  if (scans_.empty() || is_scan_requested_ || is_sending || is_loading) return std::nullopt;
  is_scan_requested_ = true;
  return scans_.front().text;
}

void Session::take_scan(const Result<ScanMatch>& match) {
  if (!std::exchange(is_scan_requested_, false)) return;
  const ScanInput input = std::move(scans_.front());
  scans_.pop_front();
  if (!match) {
    scans_.clear();
    return set_message(Tone::kError, fmt::format("Cannot look up \"{}\"; scan it again. {}",
                                                 input.text, as_sentence(match.error().text)));
  }
  if (input.field == ScanInput::Field::kBatch) return take_batch_field(input, *match);
  if (input.field != ScanInput::Field::kScan) return take_misplaced_scan(input, *match);
  take_plain_scan(input.text, *match);
}

void Session::take_plain_scan(const std::string& text, const ScanMatch& match) {
  state_.panel = {};
  if (is_tool_or_lot(match)) return take_selection_scan(text, match);
  if (is_ready_for_track_in()) return take_supply_scan(text, match);
  const LotStep* const lot = single_lot();
  if (lot != nullptr && lot->job && match.is_mask && !lot->next_step.mask.empty()) {
    return take_mask_scan(text);
  }
  const bool is_supply = match.is_mask || !match.materials.empty();
  set_message(Tone::kError,
              describe_scan(text, match) +
                  (is_supply ? ". Scan it after the lot, before the track-in." : "."));
}

void Session::take_selection_scan(const std::string& text, const ScanMatch& match) {
  if (!match.station.empty()) return select_station(match.station);
  if (!match.is_scrapped_wafer) return select_lot(match.lot);
  set_message(Tone::kError, fmt::format("Wafer {} was scrapped from lot {}.", text, match.lot));
}

/// Takes a known ID out of the value cell or comment in which it has landed.
void Session::take_misplaced_scan(const ScanInput& input, const ScanMatch& match) {
  TrackOutEntries* const entries = track_out_entries();
  const bool is_known = is_tool_or_lot(match) || match.is_mask || !match.materials.empty();
  if (entries == nullptr || !is_known) return;
  const bool is_value = input.field == ScanInput::Field::kValue;
  if (is_value && entries->values.text(input.cell) == input.text_after) {
    entries->values.set_text(input.cell, input.text_before);
  }
  if (!is_value && entries->comment == input.text_after) entries->comment = input.text_before;
  const std::string text = describe_scan(input.text, match) + ", so it was not " +
                           (is_value ? "entered as a value." : "added to the comment.");
  if (!is_tool_or_lot(match)) return set_message(Tone::kError, text);
  take_selection_scan(input.text, match);
  if (!match.is_scrapped_wafer) set_message(Tone::kPrompt, text);
}

void Session::take_mask_scan(const std::string& text) {
  const LotStep& lot = state_.lots.front();
  if (!lot.job) state_.track_in.mask = text;
  if (text == lot.next_step.mask)
    return set_message(Tone::kPrompt, fmt::format("Mask {} is correct.", text));
  if (!lot.job) return dismiss_message();  // The guidance reports it for as long as it blocks.
  set_message(Tone::kError,
              fmt::format("Wrong mask: {}. Lot {} is tracked in with {}. Do not expose it.", text,
                          lot.lot, lot.next_step.mask));
}

/// Takes a mask or a material batch before a track-in.
void Session::take_supply_scan(const std::string& text, const ScanMatch& match) {
  const TrackInEntries& entries = state_.track_in;
  const std::string& mask = state_.lots.front().next_step.mask;
  const std::string what = describe_scan(text, match);
  if (!mask.empty() && (match.is_mask || text == mask)) return take_mask_scan(text);
  if (match.is_mask) return set_message(Tone::kError, what + ", but this op uses none.");
  const std::vector<std::string> materials = materials_of(state_.lots);
  for (const std::string& material : materials) {
    if (catalog::text_of(entries.batches, material) == text) return set_batch(material, text);
  }
  for (const std::string& material : materials) {
    if (std::ranges::count(match.materials, material) > 0) return set_batch(material, text);
  }
  if (!match.materials.empty()) {
    const std::string advice =
        materials.empty() ? "" : " Scan the container of " + joined(materials, " or ") + ".";
    return set_message(Tone::kError, what + ", which this op does not use." + advice);
  }
  for (const std::string& material : materials) {
    if (!entries.batches.contains(material)) return set_batch(material, text);
  }
  // An unknown ID may be a mask that no route names, so it blocks the track-in if in doubt.
  if (!mask.empty() && entries.mask != mask) return take_mask_scan(text);
  if (const auto last = std::ranges::find(materials, entries.last_material);
      last != materials.end()) {
    return set_batch(*last, text);
  }
  if (!mask.empty()) return take_mask_scan(text);
  set_message(Tone::kError, what + ".");
}

void Session::take_batch_field(const ScanInput& input, const ScanMatch& match) {
  if (state_.track_in.typed_batches.erase(input.material) == 0 || !is_ready_for_track_in()) return;
  if (match.is_mask && !state_.lots.front().next_step.mask.empty())
    return take_mask_scan(input.text);
  const std::string what = describe_scan(input.text, match);
  if (match.is_mask || is_tool_or_lot(match)) {
    return set_message(Tone::kError, fmt::format("{}, so it was not entered as the batch of {}.",
                                                 what, input.material));
  }
  set_batch(input.material, input.text);
  // Two materials can have the same batch ID, so the field accepts what the scan field refuses.
  if (match.materials.empty() || std::ranges::count(match.materials, input.material) > 0) return;
  set_message(Tone::kWarning,
              fmt::format("{}. Track in only if the container of {} has the same ID.", what,
                          input.material));
}

void Session::set_batch(const std::string& material, const std::string& batch) {
  TrackInEntries& entries = state_.track_in;
  const std::string previous = std::exchange(entries.batches[material], batch);
  entries.typed_batches.erase(material);
  entries.last_material = material;
  const bool replaces = !previous.empty() && previous != batch;
  set_message(Tone::kPrompt,
              fmt::format("{}: {}{}.", material, batch, replaces ? " replaces " + previous : ""));
}

}  // namespace cohort::services::operate
