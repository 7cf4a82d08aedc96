#include "services/running/gateways/workstation/relay.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "platform/base/limits.h"
#include "platform/client/payload.h"
#include "platform/wire/client_limits.h"
#include "platform/wire/codec.h"
#include "platform/wire/log_question.h"
#include "platform/wire/workstation_protocol.h"

namespace cohort::services::workstation {

using cohort::limits::kPartBytes;

Relay::Relay(const std::string& workstation, RateLimiter& rate, Handlers handlers)
    : workstation_(workstation),
      rate_(rate),
      handlers_(std::move(handlers)),
      rights_(workstation) {}

void Relay::on_client_record(Bytes record) {
  if (failed_) return;
  queued_bytes_ += record.size();
  queue_.push_back(std::move(record));
  if (queue_.size() <= kMaxQueuedRequests && queued_bytes_ <= kMaxQueuedBytes) return;
  fail({Errc::kLimit, fmt::format("too many queued requests; a workstation may send {} per second",
                                  kUnitsPerSecond)});
}

template <typename Request>
void Relay::handle(Request& request) {
  const std::string reason =
      "a workstation cannot join groups or administer a daemon; run this command on a host";
  handlers_.on_refused(reason);
  reply(wire::ChangeDone{request.token, Errc::kRefused, {}, reason});
}

MonotonicTime Relay::poll(MonotonicTime now) {
  now_ = now;
  std::erase_if(pending_calls_, [now](const auto& call) { return call.second <= now; });
  while (!failed_ && !queue_.empty() && !upload_) {
    if (rate_.ready_at() > now) return rate_.ready_at();
    if (pending_calls_.size() >= kMaxPendingCalls) return pending_calls_.begin()->second;
    const Bytes record = std::move(queue_.front());
    queue_.pop_front();
    queued_bytes_ -= record.size();
    rate_.charge(1 + record.size() / kBytesPerUnit, now);
    if (auto request = wire::decode_client_request(record)) {
      std::visit([this](auto& each) { handle(each); }, *request);
    } else {
      fail({Errc::kMalformed, "malformed record: " + request.error().text});
    }
  }
  return kNever;
}

void Relay::handle(wire::Hello& hello) {
  rate_.charge(kUpdateUnits, now_);
  forward(wire::Hello{hello.version, std::string(wire::kWorkstationProgram) + workstation_, 0});
}

void Relay::handle(wire::Lookup& lookup) {
  forward(lookup);
}

void Relay::handle(wire::Inspect& inspect) {
  constexpr auto kAllowed = std::to_array<std::string_view>(
      {"sites", "groups", "links", "statistics", "why-left", wire::kRestOfAnswer});
  if (std::ranges::count(kAllowed, inspect.what) > 0) return forward(inspect);
  const std::string reason = "this daemon query is not allowed from a workstation";
  handlers_.on_refused(reason);
  reply(wire::Inspection{inspect.token, wire::Message().set("error", reason)});
}

/// Skips groups that the daemon never reported, because each would take up the daemon's memory.
void Relay::handle(wire::Monitor& monitor) {
  if (!monitor.on || rights_.is_known(monitor.group)) forward(monitor);
}

void Relay::handle(wire::Flush&) {
  fail({Errc::kRefused, "a workstation cannot request a flush"});
}

void Relay::handle(wire::Direct& direct) {
  if (direct.data.empty()) return;  // The client acknowledges the refusal below.
  const auto question = wire::decode_log_question(direct.data);
  if (!question) return fail({Errc::kRefused, "a workstation cannot send direct transfers"});
  wire::LogAnswer answer;
  answer.token = question->token;
  answer.code = Errc::kRefused;
  answer.text = "a workstation cannot access group logs; run this command on a host";
  handlers_.on_refused(answer.text);
  reply(wire::Direct{direct.peer, direct.entry, direct.data.size(), wire::encode(answer)});
}

void Relay::handle(wire::Multicast& multicast) {
  if (incomplete_) return fail({Errc::kMalformed, "the previous multicast is incomplete"});
  if (multicast.rest == 0) return submit(std::move(multicast));
  if (multicast.rest > kMaxMessageBytes - multicast.payload.size()) {
    return fail({Errc::kLimit,
                 fmt::format("a workstation's message is limited to {} bytes", kMaxMessageBytes)});
  }
  reply(wire::PartsTaken{multicast.token, multicast.payload.size()});
  incomplete_ = std::move(multicast);
}

void Relay::handle(wire::MulticastPart& part) {
  if (!incomplete_ || incomplete_->token != part.token || part.data.size() > incomplete_->rest) {
    return fail({Errc::kMalformed, "received a part that does not match a multicast in progress"});
  }
  incomplete_->payload.insert(incomplete_->payload.end(), part.data.begin(), part.data.end());
  incomplete_->rest -= part.data.size();
  reply(wire::PartsTaken{part.token, part.data.size()});
  if (incomplete_->rest == 0) submit(*std::exchange(incomplete_, std::nullopt));
}

void Relay::submit(wire::Multicast multicast) {
  const Result<Rights::Grant> grant = rights_.authorize(multicast);
  if (!grant) {
    const Error& error = grant.error();
    handlers_.on_refused(error.text);
    if (!multicast.quiet) return reply(wire::Sent{multicast.token, error.code, error.text, {}, {}});
    // A quiet message has no error reply. Like the daemon, accept one for a group that has ended.
    return error.code == Errc::kUnknownGroup ? reply(wire::Numbered{1}) : fail(error);
  }
  if (grant->is_update) rate_.charge(kUpdateUnits, now_);
  if (grant->call != 0) pending_calls_.emplace(grant->call, now_ + kCallExpiry);
  if (multicast.payload.size() > kPartBytes) {
    upload_ = Upload{multicast.token, std::move(multicast.payload), kPartBytes, 0};
    multicast.payload.assign(upload_->payload.begin(), upload_->payload.begin() + kPartBytes);
    multicast.rest = upload_->payload.size() - kPartBytes;
  }
  forward(std::move(multicast));
  continue_upload();
}

void Relay::continue_upload() {
  while (upload_ &&
         upload_->sent_bytes < upload_->acknowledged_bytes + cohort::limits::kUntakenPartsBytes) {
    const ByteView rest = ByteView(upload_->payload).subspan(upload_->sent_bytes);
    const ByteView part = rest.first(std::min(rest.size(), kPartBytes));
    forward(wire::MulticastPart{upload_->token, Bytes(part.begin(), part.end())});
    upload_->sent_bytes += part.size();
    if (part.size() == rest.size()) upload_.reset();
  }
}

void Relay::on_daemon_record(ByteView record, MonotonicTime now) {
  if (failed_) return;
  const Result<wire::ClientEvent> event = wire::decode_client_event(record);
  if (!event) return fail(event.error());
  if (const auto* taken = std::get_if<wire::PartsTaken>(&*event)) {
    if (upload_ && upload_->token == taken->token) upload_->acknowledged_bytes += taken->bytes;
    return continue_upload();
  }
  if (const auto* lookup = std::get_if<wire::LookupDone>(&*event)) {
    if (lookup->code == Errc::kOk) rights_.record_view(lookup->view);
  } else if (const auto* deliver = std::get_if<wire::Deliver>(&*event)) {
    complete_call(*deliver);
    acknowledge_delivery(record.size());
  } else if (std::holds_alternative<wire::DeliverPart>(*event)) {
    acknowledge_delivery(record.size());
  }
  rate_.charge(record.size() / kBytesPerUnit, now);
  handlers_.send_to_client(record);
}

/// Reads only the payload's header, because the rest of a large reply follows in parts.
void Relay::complete_call(const wire::Deliver& deliver) {
  wire::Decoder header(deliver.payload);
  const auto kind = static_cast<client::PayloadKind>(header.u8());
  if (kind != client::PayloadKind::kReply && kind != client::PayloadKind::kAbort) return;
  const auto call = pending_calls_.find(header.varint());
  if (call != pending_calls_.end()) pending_calls_.erase(call);
}

void Relay::acknowledge_delivery(std::size_t bytes) {
  // Well below the backlog at which the daemon considers a client slow.
  constexpr std::size_t kReportBytes = cohort::limits::kClientHighWaterBytes / 16;
  unacknowledged_bytes_ += bytes;
  if (unacknowledged_bytes_ < kReportBytes) return;
  forward(wire::Consumed{std::exchange(unacknowledged_bytes_, 0)});
}

void Relay::forward(const wire::ClientRequest& request) const {
  handlers_.send_to_daemon(wire::encode(request));
}

void Relay::reply(const wire::ClientEvent& event) const {
  handlers_.send_to_client(wire::encode(event));
}

void Relay::fail(const Error& error) {
  failed_ = true;
  handlers_.on_failed(error);
}

}  // namespace cohort::services::workstation
