#include "stations/host/tool_news.h"

#include <algorithm>
#include <map>

#include "stations/gem/gem300/process_jobs.h"
#include "stations/gem/host_answer.h"

namespace cohort::stations {

using secs::Item;
using secs::Message;

namespace {

using ReportValues = std::map<std::uint64_t, Item>;

/// L of L2 RPTID, L of V; of S6F13 each V is L2 VID, V.
ReportValues values_in(const ToolProfile& profile, const Item& reports, bool is_annotated) {
  ReportValues values;
  for (const Item& row : reports.items()) {
    const Item::List* const both = gem::list_of(&row, 2);
    if (both == nullptr || !(*both)[1].is_list()) continue;
    const Item::List& all = (*both)[1].items();
    const auto id = (*both)[0].unsigned_integer();
    const auto rule = std::ranges::find_if(
        profile.reports, [id](const ReportRule& each) { return id && each.id == *id; });
    for (std::size_t place = 0; place < all.size(); ++place) {
      const Item::List* const named = is_annotated ? gem::list_of(&all[place], 2) : nullptr;
      const auto variable = named == nullptr ? std::nullopt : (*named)[0].unsigned_integer();
      if (variable) {
        values[*variable] = (*named)[1];
      } else if (rule != profile.reports.end() && place < rule->variables.size()) {
        values[rule->variables[place]] = all[place];
      }
    }
  }
  return values;
}

const Item* value_of(const ReportValues& values, const std::optional<std::uint64_t>& variable) {
  const auto found = variable ? values.find(*variable) : values.end();
  return found == values.end() ? nullptr : &found->second;
}

/// Names are texts or numbers.
std::string name_in(const Item* item) {
  const auto name = item == nullptr ? std::nullopt : item->identifier();
  return name ? secs::to_text(*name) : std::string();
}

std::optional<JobState> end_meant(const ToolEvent& event) {
  switch (event.means) {
    case Meaning::kJobStarted:
      return JobState::kRunning;
    case Meaning::kJobComplete:
      if (event.lacks_values) return JobState::kRunning;  // it may be another job, or a failure
      return event.has_failed ? JobState::kAborted : JobState::kCompleted;
    case Meaning::kJobStopped:
      return JobState::kStopped;
    case Meaning::kJobAborted:
      return JobState::kAborted;
    default:
      return std::nullopt;
  }
}

/// S16F7: L4 TIMESTAMP, PRJOBID, PRJOBMILESTONE, L2 ACKA, errors.
std::optional<JobNews> alert_in(const Item& item) {
  constexpr std::uint64_t kJobStopped = 26;  // ERRCODE
  const auto alert = gem::alert_of(item);
  if (!alert) return std::nullopt;
  JobNews news{alert->first, JobState::kRunning, {}};
  const auto outcome = gem::outcome_of(*item.at(3));
  if (alert->second != gem::Milestone::kComplete || !outcome) return news;
  news.state = JobState::kCompleted;
  if (outcome->is_done()) return news;
  const Item* const error = item.at(3)->at(1)->at(0);
  const Item* const code = error == nullptr ? nullptr : error->at(0);
  const bool was_stopped = code != nullptr && code->unsigned_integer() == kJobStopped;
  news.state = was_stopped ? JobState::kStopped : JobState::kAborted;
  news.reason = outcome->text;
  return news;
}

}  // namespace

std::optional<ToolEvent> event_in(const ToolProfile& profile, const Message& message) {
  const bool is_event =
      message.stream == 6 && (message.function == 11 || message.function == 13) && message.item;
  const Item::List* const all = is_event ? gem::list_of(&*message.item, 3) : nullptr;
  if (all == nullptr) return std::nullopt;
  const auto id = (*all)[1].unsigned_integer();
  if (!id) return std::nullopt;
  ToolEvent event;
  const auto rule = std::ranges::find(profile.events, *id, &EventRule::id);
  if (rule == profile.events.end()) return event;
  const ReportValues values = values_in(profile, (*all)[2], message.function == 13);
  event.means = rule->means;
  event.job = name_in(value_of(values, rule->job));
  event.carrier = name_in(value_of(values, rule->carrier));
  event.wafer = name_in(value_of(values, rule->wafer));
  if (const Item* const port = value_of(values, rule->port)) {
    event.port = static_cast<std::uint8_t>(port->unsigned_integer().value_or(0));
  }
  if (const Item* const value = value_of(values, rule->value)) event.value = value->real();
  if (const Item* const result = value_of(values, rule->result)) {
    event.has_failed = result->integer().value_or(1) != 0;
  }
  event.lacks_values = (rule->job && value_of(values, rule->job) == nullptr) ||
                       (rule->value && !event.value) ||
                       (rule->result && value_of(values, rule->result) == nullptr);
  return event;
}

std::optional<JobNews> job_news_in(const ToolProfile& profile, const Message& message) {
  if (message.stream == 16 && message.item) {
    if (message.function == 7) return alert_in(*message.item);
    const auto told = message.function == 9 ? gem::event_of(*message.item) : std::nullopt;
    return told ? std::optional(JobNews{told->first, JobState::kRunning, {}}) : std::nullopt;
  }
  const auto event = event_in(profile, message);
  if (!event) return std::nullopt;
  const auto state = end_meant(*event);
  // Without a profile any event may be the end of a job.
  if (!state && !profile.events.empty()) return std::nullopt;
  return JobNews{event->job, state.value_or(JobState::kRunning), {}};
}

/// L3 ALCD, ALID, ALTX.
std::optional<AlarmNews> alarm_in(const Item& row) {
  constexpr std::uint64_t kSet = 0x80;
  const Item::List* const all = gem::list_of(&row, 3);
  const auto code = all == nullptr ? std::nullopt : (*all)[0].unsigned_integer();
  const auto id = all == nullptr ? std::nullopt : (*all)[1].unsigned_integer();
  if (!code || !id) return std::nullopt;
  return AlarmNews{*id, gem::text_of((*all)[2]).value_or(""), (*code & kSet) != 0};
}

std::string fault_of_news(const ToolProfile& profile, const Message& message) {
  const auto is = [&message](int stream, int function) {
    return message.stream == stream && message.function == function;
  };
  const char* fault = nullptr;
  if (is(6, 11) || is(6, 13)) {
    const auto event = event_in(profile, message);
    if (!event) fault = "an event has another form: ";
    if (event && event->lacks_values) fault = "an event lacks a value that the profile names: ";
  }
  if (is(5, 1) && !(message.item && alarm_in(*message.item))) fault = "an alarm has another form: ";
  if (is(16, 7) && !job_news_in(profile, message)) fault = "a job's alert has another form: ";
  return fault == nullptr ? std::string() : fault + gem::quote_of(message);
}

}  // namespace cohort::stations
