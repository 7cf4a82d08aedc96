#include "services/running/recorder/record_state.h"

#include <algorithm>

#include "platform/base/dated.h"
#include "platform/wire/codec.h"
#include "platform/wire/history.h"
#include "services/clients/recorder/limits.h"

namespace cohort::services::recorder {

namespace {

/// By the posting's time, or as much later as the clocks say.
std::int64_t plant_time(const Moment& before, const wire::Message& body, WallTime at,
                        double clock_factor) {
  if (body.has("plant_time_ms")) return body.integer("plant_time_ms");
  if (before.plant_ms() == 0) return 0;
  const std::int64_t passed_ns = std::max<std::int64_t>(0, at.ns - before.at().ns);
  const double passed_ms = static_cast<double>(passed_ns) / 1e6;
  return before.plant_ms() + static_cast<std::int64_t>(passed_ms * clock_factor);
}

}  // namespace

std::uint64_t digest_after(std::uint64_t digest, ByteView entry) {
  wire::Encoder both;
  both.fixed64(digest);
  both.fixed64(wire::history_digest(entry));
  return wire::history_digest(both.view());
}

bool RecordState::was_ahead(WallTime taken) const {
  return is_dated_ahead(moment_.at(), taken);
}

Added RecordState::add(std::string subject, wire::Message body, WallTime posted, WallTime taken,
                       double clock_factor) {
  Added added;
  const bool goes_back = was_ahead(taken);
  if (goes_back) moment_.go_back(std::min(posted, taken));
  const bool is_full =
      chapter_entries_ >= limits::kChapterEntries || chapter_bytes_ >= limits::kChapterBytes;
  if (is_full || goes_back) chapter_entries_ = chapter_bytes_ = 0;
  if (chapter_entries_ == 0) added.chapter = to_item();
  Entry entry;
  entry.number = last() + 1;
  entry.at = WallTime{std::max(std::min(posted.ns, taken.ns), moment_.at().ns)};
  entry.plant_ms = plant_time(moment_, body, entry.at, clock_factor);
  entry.subject = std::move(subject);
  entry.body = std::move(body);
  moment_.apply(entry);
  added.entry = {entry.number, entry.at, wire::to_message(entry).encode()};
  digest_ = digest_after(digest_, added.entry.bytes);
  ++chapter_entries_;
  chapter_bytes_ += added.entry.bytes.size();
  return added;
}

bool RecordState::knows_news(GroupId group, std::uint64_t number) const {
  return group == news_group_ && number <= last_news_;
}

bool RecordState::is_new_news_service(GroupId group) const {
  return news_group_.valid() && group != news_group_;
}

std::optional<std::uint64_t> RecordState::take_news(GroupId group, std::uint64_t number) {
  if (knows_news(group, number)) return std::nullopt;
  const std::uint64_t before = group == news_group_ ? last_news_ : 0;
  news_group_ = group;
  last_news_ = number;
  return number - before - 1;
}

std::optional<std::uint64_t> RecordState::take_site_view(std::uint64_t view) {
  if (view <= last_site_view_) return std::nullopt;
  const std::uint64_t missed = last_site_view_ == 0 ? 0 : view - last_site_view_ - 1;
  last_site_view_ = view;
  return missed;
}

bool RecordState::register_note(const std::string& id) {
  constexpr std::size_t kMaxNoteIds = 256;
  const wire::Message row = wire::Message().set("id", id);
  if (std::ranges::find(note_ids_, row) != note_ids_.end()) return false;
  if (note_ids_.size() >= kMaxNoteIds) note_ids_.erase(note_ids_.begin());
  note_ids_.push_back(row);
  return true;
}

Item RecordState::to_item() const {
  wire::Message message;
  message.set("state", moment_.to_message()).set("digest", digest_);
  message.set("chapter_entries", chapter_entries_).set("chapter_bytes", chapter_bytes_);
  message.set("news_group", news_group_).set("last_news", last_news_);
  message.set("last_site_view", last_site_view_);
  if (!note_ids_.empty()) message.set("note_ids", note_ids_);
  return {last(), moment_.at(), message.encode()};
}

Result<RecordState> RecordState::decode(ByteView bytes) {
  const Result<wire::Message> message = wire::Message::decode(bytes);
  if (!message) return std::unexpected(message.error());
  Result<Moment> moment = Moment::from_message(message->message_ref("state"));
  if (!moment) return std::unexpected(moment.error());
  const auto number = [&message](std::string_view name) {
    return static_cast<std::uint64_t>(message->integer(name));
  };
  RecordState state;
  state.moment_ = std::move(*moment);
  state.digest_ = number("digest");
  state.chapter_entries_ = number("chapter_entries");
  state.chapter_bytes_ = number("chapter_bytes");
  state.news_group_ = message->group("news_group");
  state.last_news_ = number("last_news");
  state.last_site_view_ = number("last_site_view");
  state.note_ids_ = message->list("note_ids");
  return state;
}

}  // namespace cohort::services::recorder
