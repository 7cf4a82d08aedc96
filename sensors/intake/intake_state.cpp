// How members share the stations out, and what those that join are given of the intake.
#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/wire/replicated_text.h"
#include "sensors/intake/intake.h"

namespace cohort::sensors {

namespace {

struct PackedMember {
  ProcessId id;
  bool is_whole = false;
  static void pack(auto& io, auto& x) { io(x.id, x.is_whole); }
};

struct PackByName {
  void operator()(auto& io, auto& name, auto& value) const {
    io.text(cohort::limits::kNameBytes, name), io(value);
  }
};

}  // namespace

void share_out(Shares& shares, const std::vector<ProcessId>& members) {
  if (members.empty()) return;
  std::vector<std::size_t> counts(members.size(), 0);
  const auto count_of = [&](ProcessId member) {
    const auto found = std::ranges::find(members, member);
    return found == members.end() ? counts.end() : counts.begin() + (found - members.begin());
  };
  for (const auto& [station, collector] : shares) {
    if (const auto count = count_of(collector); count != counts.end()) ++*count;
  }
  const auto give = [&](ProcessId& collector) {
    const auto least = std::ranges::min_element(counts);
    ++*least;
    collector = members.at(static_cast<std::size_t>(least - counts.begin()));
  };
  for (auto& [station, collector] : shares) {
    if (count_of(collector) == counts.end()) give(collector);
  }
  while (true) {
    const auto most = std::ranges::max_element(counts);
    if (*most <= *std::ranges::min_element(counts) + 1) return;
    const ProcessId from = members.at(static_cast<std::size_t>(most - counts.begin()));
    --*most;
    give(std::ranges::find(shares, from, &Shares::value_type::second)->second);
  }
}

void Intake::pack(auto& io, auto& x) {
  io.list(limits::kStations, x.shares_, PackByName{});
  io.list(limits::kStations, x.stations_, PackByName{});
  io.list(limits::kSensors, x.streams_, [](auto& each, auto& sensor, auto& stream) {
    each(stream.info), each.set(sensor, stream.info.name), each.padded(stream.newest);
    each.text(limits::kReasonBytes, stream.interrupted), each(stream.heard, stream.period_ns);
    for (const std::int64_t ns :
         {stream.newest.value_or(WallTime{}).ns, stream.heard.ns, stream.period_ns}) {
      // Arithmetic with them does not overflow.
      each.check(ns >= 0 && ns <= limits::kTimeNs, "time out of range (1970 to 2100)");
    }
  });
  io.list(limits::kBatchEvents, x.views_), io(x.newest_batch_, x.limits_);
  io.list(limits::kSensors, x.fresh_, [](auto& each, auto& derived, auto& parts) {
    each.text(cohort::limits::kNameBytes, derived);
    each.list(limits::kParts, parts, PackByName{});
  });
}

Bytes Intake::encode_state() const {
  std::vector<PackedMember> members;
  members.reserve(members_.size());
  for (const ProcessId member : members_) members.push_back({member, whole_.contains(member)});
  wire::Encoder out;
  wire::Packer io(out);
  io.list(cohort::limits::kMembersPerGroup, members), pack(io, *this);
  if (level_ != 0) io(level_);  // Releases 0.1 and 0.2 do not accept this field.
  return out.take();
}

Result<void> Intake::decode_state(ByteView state) {
  std::vector<PackedMember> members;
  Intake read(store_);
  wire::Decoder in(state);
  wire::Unpacker io(in);
  io.list(cohort::limits::kMembersPerGroup, members), pack(io, read);
  if (in.left() > 0) {
    io(read.level_);
    io.check(read.level_ == feature::kRevisedTexts.level, "invalid text level");
  }
  if (auto ok = in.finish(); !ok) return ok;
  for (const auto& [member, is_whole] : members) {
    read.members_.push_back(member);
    if (is_whole) read.whole_.insert(member);
  }
  return adopt(std::move(read));
}

Result<void> Intake::adopt(Intake read) {
  entries_.clear();
  shares_ = std::move(read.shares_);
  stations_ = std::move(read.stations_);
  members_ = std::move(read.members_);
  whole_ = std::move(read.whole_);
  views_ = std::move(read.views_);
  newest_batch_ = read.newest_batch_;
  level_ = read.level_;
  limits_ = std::move(read.limits_);
  fresh_ = std::move(read.fresh_);
  streams_ = std::move(read.streams_);
  for (const auto& [name, stream] : std::map(streams_)) {
    sensors_by_station_[stream.info.station].insert(name);  // Even if this store rejects it.
    if (auto ok = declare(stream.info); is_broken(ok)) return ok;
  }
  return store_progress();
}

}  // namespace cohort::sensors
