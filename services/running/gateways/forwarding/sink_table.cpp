#include "services/running/gateways/forwarding/sink_table.h"

#include <utility>

#include "platform/base/dated.h"
#include "platform/base/limits.h"
#include "platform/base/text.h"
#include "platform/wire/codec.h"

namespace cohort::services::gateways {
namespace {

using sensors::SinkReport;

void encode_row(const SinkRow& row, wire::Encoder& out) {
  const SinkReport& report = row.report;
  out.u8(static_cast<std::uint8_t>(report.state));
  out.text(report.fault);
  for (const std::uint64_t count : {report.delivered, report.refused, report.losses}) {
    out.varint(count);
  }
  out.boolean(report.has_all);
  out.zigzag(report.newest.ns);
  out.boolean(report.mark.has_value());
  if (report.mark) {
    out.text(report.mark->sensor);
    out.zigzag(report.mark->time.ns);
  }
  out.zigzag(row.since.ns);
  out.boolean(row.is_lost);
}

SinkRow decode_row(wire::Decoder& in) {
  SinkRow row;
  SinkReport& report = row.report;
  const std::uint8_t state = in.u8();
  if (state > static_cast<std::uint8_t>(SinkReport::State::kFailing)) in.fail("unknown sink state");
  report.state = static_cast<SinkReport::State>(state);
  report.fault = in.text(SinkTable::kWords);
  for (std::uint64_t* count : {&report.delivered, &report.refused, &report.losses}) {
    *count = in.varint();
  }
  report.has_all = in.boolean();
  report.newest.ns = in.zigzag();
  if (in.boolean()) {
    report.mark.emplace();
    report.mark->sensor = in.text(limits::kNameBytes);
    report.mark->time.ns = in.zigzag();
  }
  row.since.ns = in.zigzag();
  row.is_lost = in.boolean();
  return row;
}

}  // namespace

SinkRow SinkTable::next(const std::string& sink, SinkReport report, WallTime now) const {
  const SinkRow* const before = row(sink);
  report.fault = cut_text(std::move(report.fault), kWords);
  report.rejection.clear();
  report.warning.clear();
  SinkRow next{std::move(report), now, before != nullptr && before->is_lost};
  if (before != nullptr && before->report.state == next.report.state) next.since = before->since;
  if (next.report.state == SinkReport::State::kWorking) next.is_lost = false;
  const bool fails = next.report.state == SinkReport::State::kFailing;
  if (fails && may_have_passed(kTolerance, next.since, now)) next.is_lost = true;
  return next;
}

void SinkTable::put(const std::string& sink, SinkRow row, const std::set<std::string>& known) {
  rows_[sink] = std::move(row);
  std::erase_if(rows_, [&known](const auto& each) { return !known.contains(each.first); });
}

const SinkRow* SinkTable::row(const std::string& sink) const {
  const auto found = rows_.find(sink);
  return found == rows_.end() ? nullptr : &found->second;
}

Bytes SinkTable::encode() const {
  wire::Encoder out;
  out.varint(rows_.size());
  for (const auto& [sink, row] : rows_) {
    out.text(sink);
    encode_row(row, out);
  }
  return out.take();
}

Result<void> SinkTable::decode(ByteView bytes) {
  wire::Decoder in(bytes);
  SinkTable next;
  const std::size_t count = in.count(kSinks);
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    std::string sink = in.text(limits::kNameBytes);
    SinkRow row = decode_row(in);
    if (!next.rows_.emplace(std::move(sink), std::move(row)).second) in.fail("duplicate sink");
  }
  const Result<void> finished = in.finish();
  if (finished) *this = std::move(next);
  return finished;
}

}  // namespace cohort::services::gateways
