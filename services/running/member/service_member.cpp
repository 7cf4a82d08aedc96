#include "services/running/member/service_member.h"

#include <fmt/format.h>

#include <optional>

#include "platform/client/tooling.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/news.h"
#include "services/clients/news/api.h"
#include "services/clients/restart/api.h"
#include "services/running/member/heartbeat.h"
#include "services/running/restart/restart_rule.h"

namespace cohort::services {

namespace {

constexpr Duration kJoinPause = millis(200);
constexpr int kJoinAttempts = 50;
/// One in this many lost postings is logged.
constexpr std::uint64_t kLostPerLog = 1000;

news::Place place_of(ProcessId process) {
  return {process, process.site().value};
}

news::ServiceView describe(const std::string& service, const client::ViewChange& change) {
  const client::GroupView& now = change.view;
  news::ServiceView view{service, now.group, now.number, now.members.size()};
  for (const ProcessId process : now.members) view.processes.push_back(place_of(process));
  for (const ProcessId process : change.joined) view.joined.push_back(place_of(process));
  for (const auto& [process, why] : change.departed) {
    view.departed.push_back(place_of(process));
    view.reason = to_string(why);
  }
  return view;
}

}  // namespace

struct ServiceMember::Parts {
  client::Process& process;
  MemberOptions options;
  std::optional<tools::StateTransfer> transfer;  ///< or:
  tools::LoggedGroup* logged = nullptr;
  std::optional<RestartRule> restart;
  std::shared_ptr<void> heartbeats;
  GroupId group;
  client::GroupView view;
  client::Process::Subscription views;
  std::uint64_t lost = 0;  ///< postings

  Parts(client::Process& the_process, MemberOptions the_options)
      : process(the_process), options(std::move(the_options)) {}

  bool oldest() const { return !view.members.empty() && view.members.front() == process.id(); }
  task::Task<Result<client::GroupView>> join_once() {
    if (logged != nullptr) return logged->join(options.service, options.credentials);
    return transfer->join(options.service, true, options.credentials);
  }
};

ServiceMember::ServiceMember(client::Process& process, MemberOptions options,
                             std::vector<tools::Domain> domains)
    : parts_(std::make_shared<Parts>(process, std::move(options))) {
  parts_->transfer.emplace(process, std::move(domains));
}

ServiceMember::ServiceMember(client::Process& process, MemberOptions options,
                             tools::LoggedGroup& logged)
    : parts_(std::make_shared<Parts>(process, std::move(options))) {
  parts_->logged = &logged;
}

ServiceMember::~ServiceMember() = default;

task::Task<Result<GroupId>> ServiceMember::join() {
  Parts& parts = *parts_;
  if (!parts.heartbeats && parts.options.service != restart::kGroup) {
    parts.heartbeats = start_heartbeats(*this);
  }
  Result<client::GroupView> joined = make_error(Errc::kTimedOut, "join not attempted");
  // Others can join while the first member reads the logs. Their views arrive before join returns.
  const auto early = std::make_shared<std::vector<client::ViewChange>>();
  const auto collecting =
      client::Tooling(parts.process).on_any_view([early](const client::ViewChange& change) {
        early->push_back(change);
      });
  for (int attempt = 0; attempt < kJoinAttempts; ++attempt) {
    joined = co_await parts.join_once();
    if (joined) break;
    const Errc why = joined.error().code;
    if (!retryable(why) && why != Errc::kTotalFailure) break;
    log(fmt::format("cannot join '{}', retrying: {}", parts.options.service, joined.error().text));
    co_await parts.process.scheduler().sleep_for(kJoinPause);
  }
  if (!joined) co_return std::unexpected(joined.error());
  parts.group = joined->group;
  const client::GroupView* const current = parts.process.view_of(parts.group);
  parts.view = current != nullptr ? *current : *joined;
  parts.views = parts.process.on_view(parts.group, [this](const client::ViewChange& change) {
    parts_->view = change.view;
    if (oldest()) post(describe(parts_->options.service, change));
    if (parts_->restart) parts_->restart->on_view(change.view);
    if (on_view) on_view(change);
  });
  for (const client::ViewChange& change : *early) {
    if (change.view.group != parts.group || change.view.number >= parts.view.number) continue;
    if (oldest()) post(describe(parts.options.service, change));
  }
  client::ViewChange first;
  first.view = parts.view;
  first.joined.push_back(parts.process.id());
  if (oldest()) post(describe(parts.options.service, first));
  RestartRule::Options rule;
  rule.service = parts.options.service;
  rule.sites = parts.options.sites;
  rule.post = [this](std::string subject, client::Message body) {
    post(std::move(subject), std::move(body));
  };
  parts.restart.emplace(parts.process, std::move(rule));
  parts.restart->attach(parts.view);
  log(fmt::format("joined '{}' in view {} as rank {}", parts.options.service, parts.view.number,
                  parts.view.members.size() - 1));
  co_return parts.group;
}

void ServiceMember::post(std::string subject, client::Message body) {
  const Result<void> posted = tools::post_news(
      parts_->process, subject, news::fitting(std::move(body)), parts_->options.wall_now());
  if (posted || ++parts_->lost % kLostPerLog != 1) return;
  log(fmt::format("news '{}' not posted: {} ({} so far)", subject, posted.error().text,
                  parts_->lost));
}

void ServiceMember::stand_by(Standing standing) {
  const std::weak_ptr<Parts> weak = parts_;
  const auto answer = [weak, standing = std::move(standing)](const client::Delivery& question) {
    const auto parts = weak.lock();
    const auto all = parts ? standing() : std::nullopt;
    if (!all) return parts ? tools::decline(parts->process, question) : std::nullopt;
    return std::optional(
        news::statement_of(parts->process.id(), parts->oldest(), *all, question.message));
  };
  parts_->process.bind_update(news::kStandingEntry, {}, answer);
}

void ServiceMember::log(std::string_view text) const {
  if (parts_->options.log) parts_->options.log(text);
}

client::Process& ServiceMember::process() const {
  return parts_->process;
}
const MemberOptions& ServiceMember::options() const {
  return parts_->options;
}
GroupId ServiceMember::group() const {
  return parts_->group;
}
const client::GroupView& ServiceMember::view() const {
  return parts_->view;
}

bool ServiceMember::oldest() const {
  return parts_->oldest();
}

void take_from_members_only(client::Process& process, std::uint8_t entry) {
  process.validate_senders([entry](const client::Delivery& delivery, const std::string&) {
    if (delivery.entry != entry) return Result<void>{};
    return Result<void>(make_error(Errc::kRefused, "only group members may send this message"));
  });
}

}  // namespace cohort::services
