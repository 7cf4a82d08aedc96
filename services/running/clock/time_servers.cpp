#include "services/running/clock/time_servers.h"

#include <algorithm>

namespace cohort::services::clock {

using cohort::clock::ClusterClock;
using cohort::clock::HostTime;

namespace {
constexpr double kDrift = 50e-6;
/// A question without an answer is repeated so soon, but not often: a server may refuse in silence.
constexpr Duration kSecondTry = seconds(4);
constexpr int kTries = 3;
constexpr Duration kSilentPeriod = seconds(32);
/// What a server said counts until it should have answered twice.
constexpr int kPeriodsHeard = 2;
}  // namespace

TimeServers::TimeServers(std::vector<std::uint32_t> addresses, Rng random) : random_(random) {
  for (const std::uint32_t address : addresses) servers_.emplace_back().address = address;
}

/// Until the next question, if this one is not answered.
Duration TimeServers::patience(const Server& server) {
  if (server.burst > 0) return kBurstPause;
  const bool is_tried_again = server.period == kPeriod && server.unanswered + 1 < kTries;
  return is_tried_again ? kSecondTry : std::max(server.period, kSilentPeriod);
}

std::vector<TimeServers::Asked> TimeServers::tick(const HostTime& at) {
  const bool has_slept = last_tick_ && cohort::clock::has_slept(*last_tick_, at);
  last_tick_ = at;
  std::vector<Asked> questions;
  for (std::size_t i = 0; i < servers_.size(); ++i) {
    Server& server = servers_[i];
    if (has_slept && server.period == kPeriod) {  // what is known is void
      server.burst = kBurst;
      server.due_ns = at.local_ns;
    }
    if (server.refuses || at.local_ns < server.due_ns) continue;
    if (server.number != 0) ++server.unanswered;
    server.number = random_.next() | 1U;
    server.asked = at;
    server.burst = std::max(0, server.burst - 1);
    server.due_ns = at.local_ns + patience(server).count();
    questions.push_back({i, encode_ntp_question(server.number)});
  }
  return questions;
}

/// Servers that take their time from the same place are one source, the first of them: they are
/// wrong together. One that has said nothing for long stands for nobody but itself.
std::size_t TimeServers::source_of(std::size_t server, std::int64_t local_ns) const {
  const auto& known = servers_[server].last;
  if (!known || known->stratum == 1) return server;
  for (std::size_t i = 0; i < servers_.size(); ++i) {
    const Server& other = servers_[i];
    const std::int64_t heard_for = (kPeriodsHeard * other.period).count();
    if (i == server || !other.last || local_ns - other.heard_ns > heard_for) continue;
    const bool follows_it = other.address != 0 && other.address == known->follows;
    const bool is_sibling =
        i < server && other.last->stratum > 1 && other.last->follows == known->follows;
    if (follows_it || is_sibling) return i;
  }
  return server;
}

/// So often at least more than half of the servers are asked.
Duration TimeServers::period_of_most() const {
  std::vector<Duration> periods;
  periods.reserve(servers_.size());
  for (const Server& server : servers_) periods.push_back(server.period);
  const auto most = periods.begin() + static_cast<std::ptrdiff_t>(periods.size() / 2);
  std::ranges::nth_element(periods, most);
  return *most;
}

std::string TimeServers::take_refusal(Server& from, const NtpRefusal& refusal) {
  from.number = 0;
  from.unanswered = 0;
  from.burst = 0;
  if (refusal.code == "DENY" || refusal.code == "RSTR") {
    from.refuses = true;
    return "denied access (" + refusal.code + "); polling stopped";
  }
  if (refusal.code != "RATE") return {};
  const bool is_first = from.period == kPeriod;
  from.period = std::min(2 * from.period, kLongestPeriod);
  from.due_ns = from.asked.local_ns + from.period.count();
  return is_first ? "is rate-limiting requests (RATE); polling less often" : std::string();
}

std::string TimeServers::take(std::size_t server, ByteView packet, const HostTime& back,
                              ClusterClock& reference) {
  Server& from = servers_.at(server);
  if (from.number == 0) return {};
  const auto refusal = decode_ntp_refusal(packet);
  if (refusal && refusal->number == from.number) return take_refusal(from, *refusal);
  const Result<NtpAnswer> answer = decode_ntp_answer(packet);
  if (!answer || answer->number != from.number) return {};
  from.number = 0;
  from.unanswered = 0;
  if (from.burst == 0) from.due_ns = from.asked.local_ns + from.period.count();
  from.last = *answer;
  from.heard_ns = back.local_ns;
  std::set<ClusterClock::Source> sources;
  Duration longest = kPeriod;
  for (std::size_t i = 0; i < servers_.size(); ++i) {
    if (source_of(i, back.local_ns) == i) sources.insert(static_cast<ClusterClock::Source>(i));
    longest = std::max(longest, servers_[i].period);
  }
  reference.be_patient(period_of_most() + kTries * kSecondTry, kPeriodsHeard * longest + kPeriod);
  reference.set_sources(std::move(sources), false);
  const auto time = cohort::clock::carried_over(answer->time, from.asked, back, 0, kDrift);
  if (time) reference.hear(static_cast<ClusterClock::Source>(server), *time, back);
  return {};
}

}  // namespace cohort::services::clock
