#include "services/recorder/record_files.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/assert.h"
#include "services/recorder/api.h"
#include "services/recorder/limits.h"

namespace cohort::services::recorder {

namespace {

ChapterName name_of(const Item& state) {
  return {state.number + 1, state.at};
}

}  // namespace

std::uint64_t number_of(ByteView entry) {
  const Result<wire::Message> message = wire::Message::decode(entry);
  return message ? static_cast<std::uint64_t>(message->integer("number")) : 0;
}

RecordFiles::RecordFiles(Shelf& shelf, Log log, std::function<void(const Error&)> on_failure)
    : shelf_(shelf),
      log_(std::move(log)),
      on_failure_(std::make_shared<std::function<void(const Error&)>>(std::move(on_failure))) {}

void RecordFiles::load() {
  store_.reset();
  newest_ = {};
  last_ = digest_ = 0;
  std::vector<ChapterName> names = shelf_.chapters();
  while (!names.empty() && !store_) {
    const Result<void> opened = open(names.back());
    if (!opened) {
      log_(fmt::format(
          "{}; moving the file aside and fetching a copy from another member if available",
          opened.error().text));
      shelf_.set_aside(names.back());
    }
    names.pop_back();
  }
}

Result<void> RecordFiles::open(const ChapterName& name) {
  Result<Chapter> chapter = read_file(name);
  if (!chapter) return std::unexpected(chapter.error());
  Result<std::unique_ptr<store::Store>> store = shelf_.open(name);
  if (!store) return std::unexpected(store.error());
  name_ = name;
  store_ = std::move(*store);
  newest_ = std::move(*chapter);
  measure();
  return {};
}

/// Entries that lie before the chapter's state belong to a hole, and do not count.
void RecordFiles::measure() {
  last_ = newest_.begins.last();
  digest_ = newest_.begins.digest();
  for (const Bytes& entry : newest_.entries) {
    if (number_of(entry) != last_ + 1) continue;
    ++last_;
    digest_ = digest_after(digest_, entry);
  }
}

Result<Chapter> RecordFiles::read_file(const ChapterName& name) {
  const std::string path = shelf_.path_of(name);
  const Result<std::unique_ptr<store::Store>> store = shelf_.open(name);
  if (!store) return std::unexpected(store.error());
  Result<std::vector<Bytes>> items = (*store)->read_all();
  if (!items) return std::unexpected(items.error());
  if (items->empty()) return make_error(Errc::kCorrupt, path + ": is empty");
  Result<RecordState> begins = RecordState::decode(items->front());
  if (!begins || begins->last() + 1 != name.first) {
    return make_error(Errc::kCorrupt, path + ": does not start with a matching plant snapshot");
  }
  items->erase(items->begin());
  return Chapter{std::move(*begins), std::move(*items)};
}

void RecordFiles::begin(const Item& state) {
  COHORT_ASSERT(state.number >= last_, "a new record file must not start before the last entry");
  const std::uint64_t missing_from = last_ + 1;
  const ChapterName name = name_of(state);
  Result<RecordState> begins = RecordState::decode(state.bytes);
  COHORT_ASSERT(begins.has_value(), "a record file must begin with a snapshot");
  commit();
  store_.reset();  // what it was given is written before it goes
  Result<std::unique_ptr<store::Store>> store = shelf_.open(name);
  if (!store) return (*on_failure_)(store.error());
  name_ = name;
  store_ = std::move(*store);
  newest_ = {std::move(*begins), {}};
  // What came before the first entry that a member ever had is no hole of its own.
  if (state.number >= missing_from && missing_from > 1) {
    Entry hole;
    hole.number = missing_from;
    hole.at = state.at;
    hole.subject = kHole;
    hole.body.set("reason", "this member was offline, and no other member still has these entries");
    hole.body.set("from", missing_from).set("to", state.number);
    newest_.entries.push_back(wire::to_message(hole).encode());
    log_(fmt::format("entries {} to {} are permanently missing on this member", missing_from,
                     state.number));
  }
  replace();
  drop_oldest();
}

void RecordFiles::add(const Item& entry) {
  COHORT_ASSERT(store_ && entry.number == last_ + 1, "entries must be consecutive");
  uncommitted_.push_back(entry.bytes);
  if (!defers_commit_) commit();
  newest_.entries.push_back(entry.bytes);
  ++last_;
  digest_ = digest_after(digest_, entry.bytes);
}

void RecordFiles::commit_together(const std::function<void()>& calls) {
  defers_commit_ = true;
  calls();
  defers_commit_ = false;
  commit();
}

void RecordFiles::commit() {
  if (!uncommitted_.empty()) store_->append_all(std::exchange(uncommitted_, {}), done());
}

void RecordFiles::drop_oldest() {
  std::vector<ChapterName> names = shelf_.chapters();
  // On a disk that is short of room the record gives up more than it begins to take.
  constexpr std::size_t kForRoom = 2;
  const std::size_t most = shelf_.is_short_of_room() && names.size() > kForRoom
                               ? names.size() - kForRoom
                               : shelf_.chapters_most();
  while (names.size() > most) {
    shelf_.remove(names.front());
    names.erase(names.begin());
  }
}

void RecordFiles::cut_after(std::uint64_t number) {
  while (store_ && name_.first > number + 1) {
    log_(fmt::format("moved {} aside: the other members never received its entries",
                     shelf_.path_of(name_)));
    store_.reset();
    shelf_.set_aside(name_);
    load();
  }
  if (!store_ || last_ <= number) return;
  log_(fmt::format("dropped entries {} to {}: the other members never received them", number + 1,
                   last_));
  std::erase_if(newest_.entries,
                [number](const Bytes& entry) { return number_of(entry) > number; });
  replace();
}

/// The file is as the newest chapter is.
void RecordFiles::replace() {
  std::vector<Bytes> items = newest_.entries;
  items.insert(items.begin(), newest_.begins.encode());
  store_->replace_all(std::move(items), done());
  measure();
}

store::Store::Done RecordFiles::done() const {
  return [failure = on_failure_](const Result<void>& done) {
    if (!done) (*failure)(done.error());
  };
}

Result<const Chapter*> RecordFiles::read(const ChapterName& name) {
  if (store_ && name == name_) return &newest_;
  if (name == read_name_) return &read_;
  Result<Chapter> chapter = read_file(name);
  if (!chapter) {
    if (chapter.error().code == Errc::kCorrupt) {
      log_(chapter.error().text + "; moving the file aside");
      shelf_.set_aside(name);
    }
    return std::unexpected(chapter.error());
  }
  read_name_ = name;
  read_ = std::move(*chapter);
  return &read_;
}

}  // namespace cohort::services::recorder
