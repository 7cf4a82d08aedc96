#include "services/running/operators/trail.h"

#include <fmt/format.h>

#include "platform/base/limits.h"
#include "services/clients/authorization/limits.h"
#include "services/clients/authorization/seal.h"

namespace cohort::services::operators {

namespace {

constexpr std::size_t kRecordBytes = 8'192;

/// Not in the middle of a letter.
std::string cut(std::string text, std::size_t end) {
  if (text.size() <= end) return text;
  while (end > 0 && (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) --end;
  text.resize(end);
  return text;
}

}  // namespace

std::string line_of(const Record& record) {
  std::string json = record.fields.to_json();
  json.pop_back();
  return fmt::format("{}{}{}\"}}", json, kHashField, to_hex(record.hash));
}

Trail::Trail() : hash_(kHashBytes) {}

std::uint64_t Trail::append(const Event& event, WallTime at) {
  Record record;
  wire::Message& fields = record.fields;
  fields.set("number", ++last_).set("at_ns", at.ns).set("event", event.event);
  if (event.of != 0) fields.set("of", event.of);
  const std::pair<std::string_view, const std::string*> texts[] = {
      {"who", &event.who},         {"from", &event.from}, {"service", &event.service},
      {"command", &event.command}, {"what", &event.what}, {"reason", &event.reason},
      {"seen", &event.seen},       {"text", &event.text}};
  for (const auto& [name, text] : texts) {
    const bool is_long = event.in_full && (text == &event.what || text == &event.reason);
    if (!text->empty()) {
      fields.set(name, cut(*text, is_long ? limits::kWhatBytes : limits::kTextBytes));
    }
  }
  if (!event.changes.empty()) fields.set("changes", event.changes);
  record.hash = hash_ = chained(hash_, fields.to_json());
  records_.push_back(std::move(record));
  if (records_.size() > limits::kRecordsKept) records_.pop_front();
  return last_;
}

void Trail::encode_to(wire::Encoder& out) const {
  out.varint(last_);
  out.bytes(hash_);
  out.varint(records_.size());
  for (const Record& record : records_) {
    out.bytes(record.fields.encode());
    out.bytes(record.hash);
  }
}

void Trail::decode_from(wire::Decoder& in) {
  records_.clear();
  last_ = in.varint();
  const ByteView last_hash = in.bytes(kHashBytes);
  hash_.assign(last_hash.begin(), last_hash.end());
  const std::size_t count = in.count(limits::kRecordsKept);
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    auto fields = wire::Message::decode(in.bytes(kRecordBytes));
    const ByteView hash = in.bytes(kHashBytes);
    if (!fields) return in.fail("malformed audit record");
    records_.push_back({std::move(*fields), Bytes(hash.begin(), hash.end())});
  }
  if (hash_.size() != kHashBytes) in.fail("invalid audit trail hash");
}

}  // namespace cohort::services::operators
