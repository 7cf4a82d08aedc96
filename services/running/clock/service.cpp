#include "services/running/clock/service.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <ranges>
#include <utility>

#include "platform/base/limits.h"
#include "platform/tools/group_rpc.h"
#include "platform/wire/codec.h"
#include "services/clients/clock/api.h"
#include "services/clients/news/api.h"

namespace cohort::services::clock {

using cohort::clock::Answer;
using cohort::clock::Member;
using cohort::clock::Now;
using cohort::clock::Question;
using cohort::clock::Site;

namespace {
constexpr std::size_t kKeyBytes = 32;
constexpr std::size_t kAddressBytes = 64;
/// No program that slews a host's clock moves it so far between two looks.
constexpr std::int64_t kSetNs = 1'000'000'000;
/// A plant's time without a reference that differs so much from the host's clock is doubtful.
constexpr std::int64_t kDoubtfulNs = 60 * kSetNs;
/// Time that a restarted member has to reach its sources before it reports holdover.
constexpr Duration kStartupGracePeriod = seconds(15);

bool is_doubtful(const cohort::clock::Reckoning& known, const cohort::clock::HostTime& at,
                 WallTime wall) {
  const Now now = known.read(at);
  return known.state == cohort::clock::State::kFreeRunning && now.has_time() &&
         std::abs(now.bounds.time.midpoint() - wall.ns) > kDoubtfulNs;
}
}  // namespace

ClockService::ClockService(client::Process& process, MemberOptions options,
                           Surroundings surroundings, const cohort::clock::Reckoning& known)
    : surroundings_(std::move(surroundings)),
      clock_({}, options.site.value, Rng(surroundings_.seed)),
      member_(process, std::move(options),
              {{.name = "clock",
                .encode = [this] { return encode(); },
                .decode = [this](ByteView state) { return decode(state); }}}) {
  clock_.resume(known, is_doubtful(known, surroundings_.host_time(), member_.options().wall_now()));
  process.bind_update(kAnnounceEntry, {client::Order::kTotal},
                      [this](const client::Delivery& delivery) { return apply(delivery); });
  process.bind_update(kStateEntry, {}, [this](const client::Delivery&) { return state(); });
  take_from_members_only(process, kAnnounceEntry);
  member_.stand_by([this] { return standing(); });
  member_.on_view = [this](const client::ViewChange&) { on_view(); };
}

task::Task<Result<void>> ClockService::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  announce();
  on_view();
  co_return Result<void>{};
}

Bytes ClockService::encode() const {
  wire::Encoder out;
  out.bytes(key_);
  out.varint(places_.size());
  for (const auto& [site, place] : places_) {
    out.varint(site.value);
    out.text(place.address);
    out.varint(place.port);
    out.boolean(place.has_reference);
  }
  return out.take();
}

Result<void> ClockService::decode(ByteView state) {
  wire::Decoder in(state);
  const ByteView key = in.bytes(kKeyBytes);
  std::map<SiteId, Place> places;
  const std::size_t count = in.count(limits::kSitesPerPlant);
  for (std::size_t i = 0; i < count; ++i) {
    const SiteId site{static_cast<std::uint16_t>(in.varint())};
    Place& place = places[site];
    place.address = in.text(kAddressBytes);
    place.port = static_cast<std::uint16_t>(in.varint());
    place.has_reference = in.boolean();
  }
  if (const Result<void> done = in.finish(); !done) return done;
  key_.assign(key.begin(), key.end());
  places_ = std::move(places);
  return {};
}

std::optional<client::Message> ClockService::apply(const client::Delivery& delivery) {
  const client::Message& row = delivery.message;
  if (key_.empty()) key_ = row.bytes("key");
  places_[delivery.sender.site()] = {row.text("address"),
                                     static_cast<std::uint16_t>(row.integer("port")),
                                     row.flag("has_reference")};
  follow();
  return std::nullopt;
}

/// Once a site has had a reference it counts as one until it leaves: those that are left of it must
/// not become a majority because the others have lost theirs.
void ClockService::announce() {
  client::Message row;
  row.set("address", surroundings_.address).set("port", int{surroundings_.port});
  row.set("key", surroundings_.key).set("has_reference", has_reference_);
  client::Destinations to;
  to.groups.push_back(member_.group());
  const Result<void> sent =
      member_.process().multicast(client::Order::kTotal, to, kAnnounceEntry, row);
  has_announced_ = sent.has_value();
  if (!sent)
    member_.log(
        fmt::format("cannot announce this clock to the other sites: {}", sent.error().text));
}

void ClockService::on_view() {
  std::set<SiteId> sites;
  for (const ProcessId process : member_.view().members) sites.insert(process.site());
  std::erase_if(places_, [&sites](const auto& each) { return !sites.contains(each.first); });
  follow();
}

void ClockService::follow() {
  cohort::clock::Membership membership;
  membership.expects_reference = !surroundings_.servers.empty();
  for (const ProcessId process : member_.view().members) {
    const Site site = process.site().value;
    membership.members.push_back(site);
    const auto place = places_.find(process.site());
    if (place != places_.end() && place->second.has_reference) membership.references.insert(site);
  }
  clock_.set_membership(std::move(membership), surroundings_.host_time(),
                        member_.options().wall_now().ns);
}

void ClockService::look_at_host(const cohort::clock::HostTime& at) {
  const std::int64_t wall_ns = member_.options().wall_now().ns;
  const std::int64_t ahead_ns = wall_ns - at.local_ns - at.asleep_ns;
  const std::int64_t before_ns = std::exchange(host_ahead_ns_, ahead_ns).value_or(ahead_ns);
  if (std::abs(ahead_ns - before_ns) < kSetNs) return;
  if (clock_.defines(at)) member_.log("the host clock was changed; the plant clock follows it");
  clock_.host_was_set(at, wall_ns);
}

std::vector<ClockService::Sent> ClockService::tick() {
  if (!member_.group().valid()) return {};
  if (surroundings_.ask_reference) surroundings_.ask_reference(clock_.reference());
  const cohort::clock::HostTime at = surroundings_.host_time();
  look_at_host(at);
  const bool has_reference =
      clock_.reference().now(at).state == cohort::clock::State::kSynchronised;
  if ((has_reference && !has_reference_) || !has_announced_) {
    has_reference_ = has_reference_ || has_reference;
    announce();
  }
  std::vector<Sent> questions;
  for (const Member::Asked& asked : clock_.tick(at, member_.options().wall_now().ns)) {
    const auto place = places_.find(SiteId{static_cast<std::uint16_t>(asked.to)});
    if (place == places_.end()) continue;
    questions.push_back({place->second.address, place->second.port,
                         Packet{member_.options().site, asked.question}});
  }
  surroundings_.publish(clock_.clock().reckoning());
  tell_changes();
  return questions;
}

std::optional<Packet> ClockService::take(const Packet& packet) {
  const cohort::clock::HostTime at = surroundings_.host_time();
  if (const auto* const question = std::get_if<Question>(&packet.what)) {
    return Packet{member_.options().site, clock_.answer(packet.from.value, *question, at)};
  }
  clock_.take(packet.from.value, std::get<Answer>(packet.what), at);
  surroundings_.publish(clock_.clock().reckoning());
  return std::nullopt;
}

void ClockService::tell_changes() {
  const std::uint16_t site = member_.options().site.value;
  const cohort::clock::HostTime at = surroundings_.host_time();
  const auto state = clock_.clock().now(at).state;
  if (!first_tick_ns_) first_tick_ns_ = at.local_ns;
  // A restarted member resumes its predecessor's time, so it always begins in holdover.
  const bool is_starting = state == cohort::clock::State::kHoldover &&
                           at.local_ns - *first_tick_ns_ < kStartupGracePeriod.count();
  if (state != told_state_ && !is_starting) {
    member_.post(
        news::ClockState{site, std::string(to_string(state)), std::string(to_string(told_state_))});
    member_.log(fmt::format("clock state: {}", to_string(state)));
    told_state_ = state;
  }
  const std::set<std::string> suspects = this->suspects();
  const auto tell = [this, site](const std::string& suspect, bool is_suspected) {
    member_.post(news::ClockSuspect{site, suspect, is_suspected});
  };
  for (const std::string& suspect : suspects) {
    if (!told_suspects_.contains(suspect)) tell(suspect, true);
  }
  for (const std::string& suspect : told_suspects_) {
    if (!suspects.contains(suspect)) tell(suspect, false);
  }
  told_suspects_ = suspects;
}

std::optional<std::vector<news::Standing>> ClockService::standing() const {
  if (told_state_ == cohort::clock::State::kUnknown) return std::nullopt;
  const std::uint16_t site = member_.options().site.value;
  std::vector<news::Standing> all;
  const news::ClockState state{site, std::string(to_string(told_state_)), {}};
  all.push_back({news::ClockState::kSubject, wire::to_message(state)});
  for (const std::string& suspect : told_suspects_) {
    const news::ClockSuspect suspected{site, suspect, true};
    all.push_back({news::ClockSuspect::kSubject, wire::to_message(suspected)});
  }
  return all;
}

/// Sites, and among this site's own sources time servers.
std::set<std::string> ClockService::suspects() {
  std::set<std::string> names;
  for (const Site site : clock_.clock().suspects()) names.insert(fmt::format("site {}", site));
  for (const Site server : clock_.reference().suspects()) {
    if (server < surroundings_.servers.size()) names.insert(surroundings_.servers[server]);
  }
  return names;
}

client::Message ClockService::state() const {
  const cohort::clock::HostTime at = surroundings_.host_time();
  const Now now = clock_.clock().now(at);
  SiteClock site{member_.options().site.value, std::string(to_string(now.state)), now.epoch,
                 clock_.defines(at)};
  if (now.has_time()) {
    site.earliest = WallTime{now.bounds.time.low};
    site.latest = WallTime{now.bounds.time.high};
  }
  for (const Site source : clock_.asked()) {
    site.sources.push_back(static_cast<std::uint16_t>(source));
  }
  site.suspects.assign(told_suspects_.begin(), told_suspects_.end());
  return wire::to_message(site);
}

}  // namespace cohort::services::clock
