// The Session methods that keep the selection and its data.
#include "services/clients/operate/session.h"

#include <fmt/format.h>

#include <algorithm>

namespace cohort::services::operate {

namespace {

/// Time after which a selection may be another operator's, and is no longer extended.
constexpr std::int64_t kSelectionTimeoutMs = 5 * kMsPerMinute;
/// Time within which a second scan of the selected lot leaves the message in place.
constexpr std::int64_t kDoubleScanMs = 10'000;
constexpr std::int64_t kConfirmationMs = kMsPerMinute;
/// Number of lots whose typed values are kept until their track-out.
constexpr std::size_t kMaxOpenSheets = 200;

/// Explains why a lot cannot join a batch, or returns an empty string if it can.
std::string batch_obstacle(const SelectedLots& batch, const LotStep& lot) {
  const LotStep& first = batch.front();
  if (!lot.recipe.empty() && lot.recipe != first.recipe) {
    return fmt::format("its recipe is {}, not {}", lot.recipe, first.recipe);
  }
  if (!lot.can_track_in) {
    return lot.hold.empty() && !lot.refusal.empty() ? lot.refusal : lot_status_text(lot);
  }
  if (std::ssize(batch) < first.max_batch_lots) return {};
  return fmt::format("the tool takes {} lots at a time", first.max_batch_lots);
}

}  // namespace

Session::Session(SessionState state)
    : state_(std::move(state)), needs_view_(!state_.is_data_current) {
  update_track_out_entries();
}

void Session::update(Environment environment) {
  environment_ = std::move(environment);
  const bool is_expired = environment_.clock.now_ms - state_.message_ms > kConfirmationMs;
  if (!state_.confirmed_command.empty() && is_expired) dismiss_message();
}

std::optional<scheduling::OperateView::Question> Session::view_query() const {
  scheduling::OperateView::Question query;
  query.station = state_.station_name;
  query.lots = state_.lot_names;
  if (!state_.new_lot.empty()) query.lots.push_back(state_.new_lot);
  if (query.station.empty() && query.lots.empty()) return std::nullopt;
  return query;
}

void Session::request_view() {
  needs_view_ = true;
  state_.is_data_current = !view_query();
  if (state_.is_data_current) fault_.clear();
}

bool Session::begin_selection() {
  if (!state_.pending || state_.pending->is_outcome_unknown) return true;
  set_message(Tone::kPrompt, "Scan again after the reply.");
  return false;
}

bool Session::is_selection_stale() const {
  return environment_.clock.now_ms - state_.selected_ms > kSelectionTimeoutMs;
}

void Session::select_station(const std::string& name) {
  if (!begin_selection()) return;
  state_.panel = {};
  if (name == state_.station_name) {
    if (state_.confirmed_command.empty()) dismiss_message();
    return;
  }
  state_.station_name = name;
  state_.station = {};
  if (state_.has_sent_command || is_selection_stale()) return clear_lots();
  state_.pending.reset();
  state_.track_in.ports.clear();
  dismiss_message();
  request_view();
}

void Session::select_lot(const std::string& name) {
  if (!begin_selection()) return;
  state_.panel = {};
  if (std::ranges::count(state_.lot_names, name) > 0) {
    const bool is_double_scan = !state_.confirmed_command.empty() &&
                                environment_.clock.now_ms - state_.message_ms < kDoubleScanMs;
    if (!is_double_scan) dismiss_message();
    state_.has_sent_command = false;
    state_.selected_ms = environment_.clock.now_ms;
    return;
  }
  state_.pending.reset();
  dismiss_message();
  state_.new_lot = name;
  state_.remaining_batch_lots.clear();
  request_view();
}

void Session::tap_lot(const std::string& name) {
  const bool is_in_batch =
      state_.lot_names.size() > 1 && std::ranges::count(state_.lot_names, name) > 0;
  if (!is_in_batch) return select_lot(name);
  if (!begin_selection()) return;
  state_.pending.reset();
  std::erase(state_.lot_names, name);
  std::erase_if(state_.lots, [&name](const LotStep& lot) { return lot.lot == name; });
  dismiss_message();
  request_view();
}

void Session::clear_lots() {
  if (!begin_selection()) return;
  state_.pending.reset();
  state_.lot_names.clear();
  state_.new_lot.clear();
  state_.remaining_batch_lots.clear();
  state_.lots.clear();
  state_.track_in = {};
  dismiss_message();
  request_view();
}

bool Session::go_back() {
  if (std::exchange(state_.panel, {}).kind != Panel::Kind::kNone) return true;
  if (state_.lot_names.empty()) return false;
  clear_lots();
  return true;
}

void Session::take_view(Result<scheduling::OperateView> view) {
  fault_ = view ? std::string() : view.error().text;
  if (!view) return;
  if (state_.is_data_current && !state_.pending) note_external_changes(view->lots);
  if (!state_.new_lot.empty() && !view->lots.empty()) place_new_lot(view->lots);
  state_.station = std::move(view->station).value_or(scheduling::StationQueue());
  state_.lots = std::move(view->lots);
  state_.plant_ms = view->plant_time_ms;
  state_.is_data_current = true;
  update_track_out_entries();
}

/// Adds the last of `lots` to the batch that the others form, refuses it, or selects it instead.
///
/// A batch is never replaced. An operator who loads every scanned lot would record only the last.
void Session::place_new_lot(SelectedLots& lots) {
  const LotStep lot = std::move(lots.back());
  lots.pop_back();
  const std::string name = std::exchange(state_.new_lot, {});
  const std::string selected = joined(state_.lot_names);
  const bool is_waiting = !lots.empty() && !state_.has_sent_command &&
                          std::ranges::all_of(lots, &LotStep::can_track_in);
  const bool is_batch =
      is_waiting && (lots.size() > 1 || (lots.front().max_batch_lots > 1 && !is_selection_stale()));
  if (is_batch && is_selection_stale()) {
    return set_message(Tone::kError,
                       fmt::format("{} was not added: {} were scanned over 5 minutes ago. Scan one "
                                   "of them to continue that batch, or tap Deselect.",
                                   name, selected));
  }
  if (const std::string obstacle = is_batch ? batch_obstacle(lots, lot) : ""; !obstacle.empty()) {
    return set_message(Tone::kError,
                       fmt::format("Do not load {}: {}. Track in {} without it, or tap Deselect.",
                                   name, obstacle, selected));
  }
  if (!is_batch) {
    if (is_waiting && lot.can_track_in) {
      set_message(Tone::kPrompt,
                  fmt::format("{} replaces {}, which is not tracked in.", name, selected));
    }
    lots.clear();
    state_.lot_names.clear();
    state_.track_in = {};
  }
  lots.push_back(lot);
  state_.lot_names.push_back(name);
  state_.has_sent_command = false;
  state_.selected_ms = environment_.clock.now_ms;
}

void Session::note_external_changes(const SelectedLots& lots) {
  for (std::size_t index = 0; index < std::min(lots.size(), state_.lots.size()); ++index) {
    const LotStep& before = state_.lots[index];
    const LotStep& lot = lots[index];
    const bool is_same_job =
        before.job.has_value() == lot.job.has_value() && before.is_unresolved == lot.is_unresolved;
    if (position_of(before) == position_of(lot) && is_same_job) continue;
    ++state_.external_changes;
    state_.track_in = {};
    state_.panel = {};
    state_.has_sent_command = true;
    set_message(Tone::kWarning, fmt::format("Status changed: {}.", lot_status_text(lot)));
  }
}

void Session::update_track_out_entries() {
  const LotStep* const lot = single_lot();
  if (lot == nullptr || !lot->next_step.awaits_track_out) return;
  std::vector<TrackOutEntries>& sheets = state_.track_outs;
  const auto known = std::ranges::find(sheets, lot->lot, &TrackOutEntries::lot);
  const bool is_known = known != sheets.end() && known->position == position_of(*lot);
  TrackOutEntries entries = is_known ? *known : TrackOutEntries{lot->lot, position_of(*lot)};
  entries.values.set_plan(lot->next_step.values, lot->wafer_slots);
  if (!is_known) entries.values.restore(lot->void_values);
  std::erase_if(sheets, [lot](const TrackOutEntries& other) {
    const bool is_blank = other.values.is_empty() && other.comment.empty() &&
                          other.typed_time.empty() && !other.minutes_ago;
    return other.lot == lot->lot || is_blank || other.position == StepPosition();
  });
  sheets.push_back(std::move(entries));
  if (sheets.size() > kMaxOpenSheets) sheets.erase(sheets.begin());
}

const LotStep* Session::single_lot() const {
  return state_.lots.size() == 1 ? &state_.lots.front() : nullptr;
}

bool Session::is_ready_for_track_in() const {
  const auto is_waiting = [](const LotStep& lot) {
    return !lot.recipe.empty() && !lot.job && !lot.next_step.awaits_track_out;
  };
  return !state_.lots.empty() && std::ranges::all_of(state_.lots, is_waiting);
}

const TrackOutEntries* Session::track_out_entries() const {
  const LotStep* const lot = single_lot();
  const bool has_entries = lot != nullptr && lot->next_step.awaits_track_out &&
                           !state_.track_outs.empty() && state_.track_outs.back().lot == lot->lot;
  return has_entries ? &state_.track_outs.back() : nullptr;
}

TrackOutEntries* Session::track_out_entries() {
  return std::as_const(*this).track_out_entries() == nullptr ? nullptr : &state_.track_outs.back();
}

void Session::load_results(const Result<std::vector<WaferValues>>& results,
                           const std::string& source) {
  TrackOutEntries* const entries = track_out_entries();
  if (entries == nullptr)
    return set_message(Tone::kError, "The file was not read: no lot is tracked in.");
  const Result<void> loaded =
      results ? entries->values.load(*results) : std::unexpected(results.error());
  if (!loaded)
    return set_message(Tone::kError, as_sentence("The file was not read: " + loaded.error().text));
  entries->source = source;
  set_message(Tone::kPrompt, "Check the values from the file.");
}

void Session::set_message(Tone tone, std::string text) {
  state_.message = {tone, std::move(text)};
  state_.message_ms = environment_.clock.now_ms;
  state_.confirmed_command.clear();
}

}  // namespace cohort::services::operate
