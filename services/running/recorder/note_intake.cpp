#include "services/running/recorder/note_intake.h"

#include <fmt/format.h>

#include "platform/tools/plant_level.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/authorization/seal.h"
#include "services/clients/recorder/api.h"

namespace cohort::services::recorder {

namespace {

/// Authenticates and validates a request, and converts it to an update item.
Result<client::Message> make_note_item(const MemberOptions& options,
                                       const client::Delivery& request, std::uint32_t level) {
  client::Message change = request.message;
  std::string id = tools::to_text(request.id);
  if (change.has("seal")) {
    const auto command =
        operators::open_seal(change, operators::Seal::hashed(options.credentials).key());
    if (!command) return std::unexpected(command.error());
    change = command->message("change");
    // The operators service reuses the number if it resends the command after a failover.
    id = fmt::format("{}#{}", to_string(command->process("series")), command->integer("number"));
  } else if (options.closed) {
    return std::unexpected(operators::refusal_of(operators::come_through_operators()));
  }
  const ShiftNote note{change.text("who"), change.text("text")};
  if (const auto valid = validate_note(note, level); !valid) return std::unexpected(valid.error());
  const WallTime now = options.wall_now();
  client::Message item;
  item.set("kind", kNoteItem).set("id", id).set("posted_ns", now.ns);
  return item.set("body", wire::to_message(note).set("at_ns", now.ns));
}

}  // namespace

task::Task<void> accept_note(ServiceMember& member, tools::ReplicatedData& changes,
                             double clock_factor, client::Delivery request) {
  client::Process& process = member.process();
  const std::uint32_t level = co_await tools::plant_level(process);
  const Result<client::Message> item = make_note_item(member.options(), request, level);
  client::Message reply;
  reply.set("ok", item.has_value());
  if (item) {
    client::Message change;
    change.set("taken_ns", item->integer("posted_ns")).set("clock_factor", clock_factor);
    change.set("items", client::Message::List{*item});
    const Result<client::Message> stored = co_await changes.update(std::move(change));
    if (!stored) {  // Another member may succeed, so leave the reply to the others.
      member.log("cannot store a handover note: " + stored.error().text);
      tools::decline(process, request);
      co_return;
    }
  } else {
    reply.set("error", item.error().text).set("not_yet", item.error().code == Errc::kNotServing);
  }
  const Result<void> sent = tools::reply(process, request, reply);
  if (!sent) member.log("reply not sent: " + sent.error().text);
}

}  // namespace cohort::services::recorder
