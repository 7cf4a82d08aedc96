/// Shared by the posters and subscriptions of one process: the address of the news group, postings
/// that wait for it, and the entry that receives postings. Private to platform/tools.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "platform/client/tooling.h"
#include "platform/tools/news.h"
#include "platform/tools/posting_queue.h"

namespace cohort::tools {

class NewsHub : public std::enable_shared_from_this<NewsHub> {
 public:
  /// The process's hub. The first call creates it.
  static std::shared_ptr<NewsHub> of(client::Process& process);

  explicit NewsHub(client::Process& process) : process_(process), tooling_(process) {}

  /// Errors: kLimit, kClosed.
  Result<void> post(client::Message posting);
  std::size_t queued() const { return postings_.size(); }
  /// One that cannot be posted at all.
  void note_lost(const client::Message& posting);

  using Take = std::function<void(const client::Message& item)>;
  std::uint64_t add(Take take);
  void remove(std::uint64_t subscription);

  /// The group's address. Waits until the group exists. Errors: kClosed.
  static task::Task<Result<GroupId>> find_group(std::shared_ptr<NewsHub> hub);
  /// Forgets an outdated address, so that the next use looks it up again.
  void forget_group() { group_ = {}; }
  bool knows(GroupId group) const { return group_ == group; }
  void use_group_of(std::string name) { name_ = std::move(name); }

  client::Process& process() { return process_; }
  const client::Tooling& tooling() const { return tooling_; }

 private:
  void bind();
  void send();
  static task::Task<void> send_postings(std::shared_ptr<NewsHub> hub);
  /// How many postings one message may have: the first release reads one.
  static task::Task<std::size_t> postings_per_message(std::shared_ptr<NewsHub> hub);

  client::Process& process_;
  client::Tooling tooling_;
  std::string name_ = kNewsGroup;
  GroupId group_;
  PostingQueue postings_;
  bool sending_ = false;
  std::map<std::uint64_t, Take> subscriptions_;
  std::uint64_t next_subscription_ = 1;
};

}  // namespace cohort::tools
