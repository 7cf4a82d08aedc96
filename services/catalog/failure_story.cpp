#include "services/catalog/failure_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>

#include "services/catalog/hold_kind.h"

namespace cohort::services::catalog {

namespace {

constexpr std::string_view kUnknownStory = "Unknown: the news of that time is incomplete";

std::int64_t leading_number(std::string_view text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

std::string story_duration(std::int64_t ms) {
  if (ms < 1'000) return fmt::format("{} ms", std::max<std::int64_t>(ms, 1));
  if (ms < 120'000) return fmt::format("{:.1f} s", static_cast<double>(ms) / 1'000);
  return fmt::format("{} min", ms / 60'000);
}

std::string story_count(std::size_t count, std::string_view noun) {
  return fmt::format("{} {}{}", count, noun, count == 1 ? "" : "s");
}

std::string story_list(std::vector<std::string> items, std::string_view separator) {
  if (items.size() > FailureStory::kMaxNamed) {
    const std::size_t more = items.size() - FailureStory::kMaxNamed;
    items.resize(FailureStory::kMaxNamed);
    items.push_back(fmt::format("and {} more", more));
  }
  return fmt::format("{}", fmt::join(items, separator));
}

/// Returns an empty string if the evidence does not say when the site was last heard.
std::string detection_text(const FailureFacts& facts) {
  if (facts.is_process_exit) return "At once, when its process ended";
  constexpr std::string_view kLastHeard = "; last heard ";
  const std::size_t at = facts.evidence.find(kLastHeard);
  if (at == std::string::npos) return {};
  return "Within " + story_duration(leading_number(facts.evidence.substr(at + kLastHeard.size())));
}

bool names_lot(const std::string& lots, const std::string& lot) {
  std::string words = ' ' + lots + ' ';
  std::ranges::replace(words, ',', ' ');
  return words.contains(' ' + lot + ' ');
}

}  // namespace

bool FailureStory::is_in_aftermath(std::int64_t at_ms) const {
  return facts_.restored_ms == 0 || at_ms <= facts_.restored_ms + kAftermathMs;
}

bool FailureStory::needs_news_at(std::int64_t at_ms) const {
  return is_in_aftermath(at_ms) || !std::ranges::all_of(jobs_, &Job::is_over);
}

void FailureStory::add(std::int64_t at_ms, std::string_view subject, const FieldReader& field) {
  if (at_ms < facts_.failed_ms - kClockSkewMs) return;
  if (subject == "service.takeover") {
    const std::string from = field("from");
    const bool is_site = facts_.process.ends_with('/');
    if (is_site ? !from.starts_with(facts_.process) : from != facts_.process) return;
    jobs_.push_back({field("order"), field("lots"), field("station"),
                     static_cast<int>(leading_number(field("to_site"))), at_ms});
  } else if (subject == "lot.held") {
    add_hold(at_ms, field);
  } else if (subject == "lot.step-finished" || subject == "lot.move-finished") {
    const auto job = std::ranges::find(jobs_, field("order"), &Job::order);
    if (job != jobs_.end()) job->is_over = job->is_completed = true;
  }
}

/// Counts the holds that a failure can cause. Releases before 0.4 post no kind, so theirs count.
void FailureStory::add_hold(std::int64_t at_ms, const FieldReader& field) {
  const std::string kind = field("hold_kind");
  if (!kind.empty() && kind != name_of(HoldKind::kOutcomeUnknown) &&
      kind != name_of(HoldKind::kRecordsLost) && kind != name_of(HoldKind::kQueueTime)) {
    return;
  }
  const std::string lot = field("lot");
  // A queue-time limit expires because of the failure only if production has stopped.
  const bool may_be_caused = kind != name_of(HoldKind::kQueueTime) || !facts_.stopped.empty();
  bool is_related = may_be_caused && is_in_aftermath(at_ms);
  for (Job& job : jobs_) {
    if (job.is_over || !names_lot(job.lots, lot)) continue;
    job.is_over = true;
    is_related = true;
  }
  if (is_related) holds_.try_emplace(lot, field("reason"));
}

std::string FailureStory::failover_text(const HostNamer& host) const {
  if (jobs_.empty()) {
    return std::string(facts_.has_all_news ? "No job needed a failover" : kUnknownStory);
  }
  std::vector<std::string> texts;
  for (const Job& job : jobs_) {
    const char* const outcome = job.is_completed ? "; the job has completed"
                                : job.is_over    ? "; the lot was held"
                                                 : "";
    texts.push_back(fmt::format("Host {} took over the job for lot {} on tool {}, after {}{}",
                                host(job.successor), job.lots, job.station,
                                story_duration(job.at_ms - facts_.failed_ms), outcome));
  }
  return story_list(std::move(texts), "\n");
}

std::string FailureStory::cost_text() const {
  std::vector<std::string> texts;
  texts.reserve(holds_.size() + 1);
  for (const auto& [lot, reason] : holds_) texts.push_back(fmt::format("{} held: {}", lot, reason));
  if (!facts_.has_all_news) texts.emplace_back(kUnknownStory);
  if (texts.empty()) texts.emplace_back("No lot harmed: no job was lost or repeated");
  if (!facts_.stopped.empty()) {
    texts.insert(texts.begin(),
                 "Stopped, with no member left: " + story_list(facts_.stopped, ", "));
  }
  return story_list(std::move(texts), "\n");
}

std::vector<std::pair<std::string, std::string>> FailureStory::lines(
    const HostNamer& host, const TimeFormatter& time) const {
  std::vector<std::pair<std::string, std::string>> story{
      {"What failed", fmt::format("{}, at {}", facts_.what, time(facts_.failed_ms))}};
  if (std::string text = detection_text(facts_); !text.empty()) {
    story.emplace_back("Noticed", std::move(text));
  }
  story.emplace_back("Failover", failover_text(host));
  story.emplace_back("Cost", cost_text());
  std::string strength = "Not yet";
  if (facts_.restored_ms != 0) {
    strength = fmt::format("Since {}, after {}", time(facts_.restored_ms),
                           story_duration(facts_.restored_ms - facts_.failed_ms));
  } else if (!facts_.missing.empty()) {
    strength += "; one member short: " + story_list(facts_.missing, ", ");
  }
  story.emplace_back("Full strength", std::move(strength));
  return story;
}

std::string FailureStory::summary() const {
  std::vector<std::string> parts;
  if (!jobs_.empty()) parts.push_back(story_count(jobs_.size(), "job") + " taken over");
  if (!holds_.empty()) parts.push_back(story_count(holds_.size(), "lot") + " held");
  if (holds_.empty() && facts_.has_all_news) parts.emplace_back("no lot harmed");
  return story_list(std::move(parts), ", ");
}

}  // namespace cohort::services::catalog
