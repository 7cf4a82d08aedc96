#include "platform/tools/bulletin_boards.h"

#include <algorithm>
#include <list>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/client/tooling.h"
#include "platform/task/one_shot.h"
#include "platform/tools/departures.h"
#include "platform/tools/described.h"
#include "platform/tools/refusal.h"
#include "platform/tools/replicated_data.h"

namespace cohort::tools {

using client::Delivery;
using client::Message;
using client::Tooling;

namespace {

/// After its time-out a taker waits this long for the confirmation that it has taken no post.
constexpr Duration kGrace = seconds(5);

Message post_message(const std::string& board, const Message& message) {
  Message change;
  change.set("board", board).set("post", message);
  return change;
}

Message post_answer(const BoardPost& post) {
  Message answer;
  answer.set("number", post.number).set("poster", post.poster).set("post", post.message);
  return answer;
}

/// Identifies a post of a board in histories.
std::uint64_t digest_of(const std::string& board, const BoardPost& post) {
  Message whole;
  whole.set("board", board).set("post", post.message);
  return wire::history_digest(whole.encode());
}

BoardPost post_of(const Message& answer) {
  return {static_cast<std::uint64_t>(answer.integer("number")), answer.process("poster"),
          answer.message("post")};
}

/// A task that waits at this copy until a matching post is on the board.
struct Watcher {
  std::string board;
  BoardPattern pattern;
  task::OneShot<Result<BoardPost>> found;
};

}  // namespace

struct BulletinBoards::Parts {
  Parts(client::Process& process, Entries numbers)
      : tooling(process),
        entries(numbers),
        posts(process, post_options()),
        takes(process, take_options()),
        described(process, "boards", [this] { return describe(); }) {}

  Tooling tooling;
  Entries entries;
  BoardTable table;
  ReplicatedData posts;
  ReplicatedData takes;
  Described described;
  std::list<Watcher> watchers;
  client::Process::Subscription closed;
  client::Process::Subscription gone;
  client::Process::Subscription views;

  ReplicatedData::Options post_options();
  ReplicatedData::Options take_options();
  Message on_post(const Delivery& delivery);
  std::optional<Message> on_take(const Delivery& delivery);
  void on_give_up(const Delivery& delivery);
  void on_view(const client::ViewChange& change);
  void on_closed(const std::string& reason);
  void wake_watchers(const std::string& board, const BoardPost& post);
  void note(const char* what, const std::string& board, const BoardPost& post) const;
  Message describe() const;

  static task::Task<Result<BoardPost>> take(std::shared_ptr<Parts> parts, std::string board,
                                            BoardPattern pattern, Duration timeout);
  static task::Task<Result<BoardPost>> wait(std::shared_ptr<Parts> parts, std::string board,
                                            BoardPattern pattern, Duration timeout);
};

ReplicatedData::Options BulletinBoards::Parts::post_options() {
  ReplicatedData::Options options;
  options.update_entry = entries.post;
  options.apply = [this](const Delivery& delivery) { return on_post(delivery); };
  return options;
}

ReplicatedData::Options BulletinBoards::Parts::take_options() {
  ReplicatedData::Options options;
  options.update_entry = entries.take;
  options.apply = [this](const Delivery& delivery) { return on_take(delivery); };
  return options;
}

/// Adds to the history of the board, which has to be the same at every copy (guarantee B1).
void BulletinBoards::Parts::note(const char* what, const std::string& board,
                                 const BoardPost& post) const {
  wire::HistoryRecord record;
  record.text = what;
  record.group = posts.group();
  record.token = post.number;
  record.digest = digest_of(board, post);
  tooling.note(std::move(record));
}

Message BulletinBoards::Parts::on_post(const Delivery& delivery) {
  const std::string board = delivery.message.text("board");
  auto posted = table.post(board, delivery.sender, delivery.message.message("post"));
  if (!posted) return refusal(posted.error());
  note("board.post", board, posted->post);
  wake_watchers(board, posted->post);
  if (posted->take) {
    note("board.take", board, posted->post);
    takes.answer(posted->take->taker, post_answer(posted->post));
  }
  Message answer;
  answer.set("number", posted->post.number);
  return answer;
}

std::optional<Message> BulletinBoards::Parts::on_take(const Delivery& delivery) {
  if (!delivery.message.has("board")) {
    on_give_up(delivery);
    return Message{};
  }
  const auto& members = delivery.view.members;
  const bool is_member =
      std::find(members.begin(), members.end(), delivery.sender) != members.end();
  if (delivery.tag != 0 && !is_member) {
    COHORT_PROBE("board.taker_left");
    return std::nullopt;
  }
  const std::string board = delivery.message.text("board");
  auto taken = table.take(board, asker_of(delivery), read_pattern(delivery.message));
  if (!taken) return refusal(taken.error());
  if (!*taken) return std::nullopt;
  note("board.take", board, **taken);
  return post_answer(**taken);
}

void BulletinBoards::Parts::on_give_up(const Delivery& delivery) {
  const Asker asker{{},
                    delivery.sender,
                    static_cast<std::uint64_t>(delivery.message.integer("call")),
                    static_cast<std::uint64_t>(delivery.message.integer("tag"))};
  const auto waited = table.give_up(asker);
  if (!waited) {
    COHORT_PROBE("board.given_up_too_late");
    return;
  }
  COHORT_PROBE("board.given_up");
  takes.answer(*waited, refusal(Errc::kTimedOut, "timed out waiting for a matching post"));
}

void BulletinBoards::Parts::wake_watchers(const std::string& board, const BoardPost& post) {
  for (auto watcher = watchers.begin(); watcher != watchers.end();) {
    const bool fits = watcher->board == board && watcher->pattern.matches(post.message);
    if (fits) watcher->found.set(post);
    watcher = fits ? watchers.erase(watcher) : std::next(watcher);
  }
}

void BulletinBoards::Parts::on_view(const client::ViewChange& change) {
  if (change.view.group != posts.group()) return;
  for (const auto& [member, why] : change.departed) table.depart(member);
  if (tooling.is_member(change.view.group)) return;
  for (const auto& [name, board] : table.boards()) {
    for (const BoardTable::Taker& taker : board.takers) takes.decline(taker.asker);
  }
  table = {};
}

void BulletinBoards::Parts::on_closed(const std::string& reason) {
  for (Watcher& watcher : watchers) watcher.found.set(make_error(Errc::kClosed, reason));
  watchers.clear();
}

Message BulletinBoards::Parts::describe() const {
  Message::List all;
  for (const auto& [name, board] : table.boards()) {
    Message one;
    one.set("name", name).set("posts", std::uint64_t{board.posts.size()});
    one.set("bytes", std::uint64_t{board.bytes}).set("last", board.last_number);
    one.set("takers", std::uint64_t{board.takers.size()});
    all.push_back(std::move(one));
  }
  Message description;
  description.set("boards", std::move(all));
  return description;
}

BulletinBoards::BulletinBoards(client::Process& process, Entries entries)
    : parts_(std::make_shared<Parts>(process, entries)) {
  const std::weak_ptr<Parts> weak = parts_;
  parts_->closed = process.on_closed([weak](const std::string& reason) {
    if (const auto parts = weak.lock()) parts->on_closed(reason);
  });
  parts_->gone = on_departures(
      process,
      [weak] {
        const auto parts = weak.lock();
        return parts ? parts->table.processes() : std::vector<ProcessId>{};
      },
      [weak](ProcessId gone) {
        if (const auto parts = weak.lock()) parts->table.depart(gone);
      });
  parts_->views = parts_->tooling.on_any_view([weak](const client::ViewChange& change) {
    if (const auto parts = weak.lock()) parts->on_view(change);
  });
}

BulletinBoards::~BulletinBoards() = default;

void BulletinBoards::attach(GroupId group) {
  parts_->posts.attach(group);
  parts_->takes.attach(group);
}

namespace {

task::Task<Result<std::uint64_t>> await_post_number(task::Task<Result<Message>> update) {
  auto answer = outcome_of(co_await update);
  if (!answer) co_return std::unexpected(answer.error());
  co_return static_cast<std::uint64_t>(answer->integer("number"));
}

}  // namespace

task::Task<Result<std::uint64_t>> BulletinBoards::post(std::string board, Message message) {
  return await_post_number(parts_->posts.update(post_message(board, message)));
}

Result<void> BulletinBoards::post_and_go_on(const std::string& board, const Message& message) {
  if (!parts_->tooling.is_member(parts_->posts.group())) {
    return make_error(Errc::kNotMember, "only group members can post to the group's boards");
  }
  Tooling::Outgoing outgoing;
  outgoing.order = client::Order::kTotal;
  outgoing.to.groups.push_back(parts_->posts.group());
  outgoing.entry = parts_->entries.post;
  return parts_->tooling.send(outgoing, post_message(board, message));
}

task::Task<Result<BoardPost>> BulletinBoards::Parts::take(std::shared_ptr<Parts> parts,
                                                          std::string board, BoardPattern pattern,
                                                          Duration timeout) {
  Message question;
  question.set("board", board);
  write_pattern(question, pattern);
  UpdateOptions options;
  options.timeout = timeout;
  options.grace = kGrace;
  options.on_timed_out = [parts](const Asker& asker) {
    Tooling::Outgoing outgoing;
    outgoing.order = client::Order::kTotal;
    outgoing.to.groups.push_back(parts->takes.group());
    outgoing.entry = parts->entries.take;
    Message message;
    message.set("call", asker.call).set("tag", asker.tag);
    parts->tooling.send_owed(outgoing, message);
  };
  auto answer = outcome_of(co_await parts->takes.update(std::move(question), std::move(options)));
  if (!answer) co_return std::unexpected(answer.error());
  BoardPost post = post_of(*answer);
  parts->note("board.got", board, post);
  co_return post;
}

task::Task<Result<BoardPost>> BulletinBoards::take(std::string board, BoardPattern pattern,
                                                   Duration timeout) {
  return Parts::take(parts_, std::move(board), std::move(pattern), timeout);
}

std::vector<BoardPost> BulletinBoards::read(const std::string& board,
                                            const BoardPattern& pattern) const {
  std::vector<BoardPost> posts;
  for (const BoardPost* const post : parts_->table.find_all(board, pattern)) posts.push_back(*post);
  return posts;
}

task::Task<Result<BoardPost>> BulletinBoards::Parts::wait(std::shared_ptr<Parts> parts,
                                                          std::string board, BoardPattern pattern,
                                                          Duration timeout) {
  if (parts->tooling.closed()) co_return make_error(Errc::kClosed, "the session is closed");
  if (const BoardPost* const post = parts->table.find(board, pattern)) co_return *post;
  task::Scheduler& scheduler = parts->tooling.scheduler();
  const task::OneShot<Result<BoardPost>> found(scheduler);
  const auto place = parts->watchers.insert(parts->watchers.end(), {board, pattern, found});
  const MonotonicTime deadline = timeout == Duration{0} ? kNever : scheduler.now() + timeout;
  auto result = co_await found.wait_until(deadline);
  if (result) co_return std::move(*result);
  parts->watchers.erase(place);
  co_return make_error(Errc::kTimedOut, "timed out waiting for a matching post");
}

task::Task<Result<BoardPost>> BulletinBoards::wait(std::string board, BoardPattern pattern,
                                                   Duration timeout) {
  return Parts::wait(parts_, std::move(board), std::move(pattern), timeout);
}

const BoardTable& BulletinBoards::table() const {
  return parts_->table;
}

Bytes BulletinBoards::encode_state() const {
  return parts_->table.encode();
}

Result<void> BulletinBoards::decode_state(ByteView state) {
  return parts_->table.decode(state);
}

}  // namespace cohort::tools
