#include "stations/gem/adapters/equipment_link.h"

#include <list>
#include <utility>

#include "stations/gem/adapters/kept_items.h"
#include "stations/gem/numbering.h"

namespace cohort::gem {

struct EquipmentLink::State : std::enable_shared_from_this<State> {
  State(net::Runtime& loop, Equipment& what, EquipmentLinkOptions how)
      : equipment(what),
        options(std::move(how)),
        timer(loop, [this] { carry_out(equipment.on_time(net::Runtime::now()), nullptr); }) {}

  Result<void> open(net::Runtime& runtime);
  hsms::LinkHandlers handlers();
  void on_link(bool is_selected, const std::string& why);
  void on_message(const hsms::Request& request, const secs::Message& message);
  /// `request`: the message at hand, if there is one.
  void carry_out(Effects effects, const hsms::Request* request);
  void send_next();
  void send(Send effect);
  void save(Keep effect) const;

  struct Outgoing {
    Effect effect;
    hsms::Request request;  ///< The request that a Reply or Refuse answers.
  };

  Equipment& equipment;
  EquipmentLinkOptions options;
  net::Alarm timer;
  std::shared_ptr<KeptItems> kept;
  std::list<Outgoing> unsent;  ///< Messages that are waiting for the disk.
  std::uint64_t lost_links = 0;
  std::unique_ptr<hsms::Link> link;
};

Result<void> EquipmentLink::State::open(net::Runtime& runtime) {
  if (!options.commits)
    options.commits = std::make_shared<CommitQueue>(runtime, options.on_failure);
  kept = std::make_shared<KeptItems>(options.kept);
  const auto all = kept->read();
  if (!all) return std::unexpected(all.error());
  for (const auto& [name, value] : *all) {
    if (auto done = equipment.restore(name, value); !done) return done;
  }
  options.link.session.is_equipment = true;
  auto opened = hsms::Link::open(runtime, options.link, handlers());
  if (!opened) return std::unexpected(opened.error());
  link = std::move(*opened);
  return {};
}

hsms::LinkHandlers EquipmentLink::State::handlers() {
  hsms::LinkHandlers handlers;
  handlers.on_link = [this](bool is_selected, const Error& why) { on_link(is_selected, why.text); };
  handlers.on_message = [this](const hsms::Request& request, const secs::Message& message) {
    on_message(request, message);
  };
  handlers.on_remark = [this](const hsms::Remark& remark) {
    if (options.on_remark) options.on_remark(remark.text);
  };
  handlers.on_traffic = options.on_traffic;
  return handlers;
}

void EquipmentLink::State::on_link(bool is_selected, const std::string& why) {
  if (options.on_remark) {
    options.on_remark(is_selected ? "host connected (link selected)" : "no host: " + why);
  }
  if (is_selected) return carry_out(equipment.on_selected(), nullptr);
  ++lost_links;
  const std::list<Outgoing> failed = std::exchange(unsent, {});
  carry_out(equipment.on_link_lost(), nullptr);
  // Treat unsent messages like unanswered ones, so that they are spooled for the next host.
  for (const Outgoing& each : failed) {
    const auto* const message = std::get_if<Send>(&each.effect);
    if (message == nullptr) continue;
    carry_out(equipment.on_reply(*message, make_error(Errc::kClosed, why), net::Runtime::now()),
              nullptr);
  }
  timer.cancel();
}

void EquipmentLink::State::on_message(const hsms::Request& request, const secs::Message& message) {
  const secs::Message own = from_host_ids(message, options.ids_above);
  carry_out(equipment.on_message(own, net::Runtime::now()), &request);
  if (options.after_message) options.after_message();
}

void EquipmentLink::State::carry_out(Effects effects, const hsms::Request* request) {
  // Queue the writes first, because a reply confirms that its changes are on disk.
  for (Effect& effect : effects) {
    if (auto* const keep = std::get_if<Keep>(&effect)) save(std::move(*keep));
  }
  for (Effect& effect : effects) {
    if (std::holds_alternative<Keep>(effect)) continue;
    if (request == nullptr && !std::holds_alternative<Send>(effect)) continue;
    unsent.push_back({std::move(effect), request == nullptr ? hsms::Request() : *request});
    options.commits->after_commit([weak = weak_from_this(), lost_before = lost_links] {
      const auto self = weak.lock();
      if (self && self->lost_links == lost_before) self->send_next();
    });
  }
  timer.set(equipment.deadline());
}

void EquipmentLink::State::send_next() {
  Outgoing next = std::move(unsent.front());
  unsent.pop_front();
  if (auto* const reply = std::get_if<Reply>(&next.effect)) {
    link->answer(next.request, to_host_ids(std::move(reply->message), options.ids_above));
  } else if (const auto* const refuse = std::get_if<Refuse>(&next.effect)) {
    link->refuse(next.request, refuse->function);
  } else {
    send(std::get<Send>(std::move(next.effect)));
  }
}

void EquipmentLink::State::send(Send effect) {
  const secs::Message message = to_host_ids(effect.message, options.ids_above);
  auto on_reply = [weak = weak_from_this(),
                   sent = std::move(effect)](const Result<secs::Message>& reply) {
    const auto self = weak.lock();
    if (!self) return;
    if (!reply && self->options.on_remark) self->options.on_remark(reply.error().text);
    self->carry_out(self->equipment.on_reply(sent, reply, net::Runtime::now()), nullptr);
  };
  link->ask(message, std::move(on_reply));
}

void EquipmentLink::State::save(Keep effect) const {
  options.commits->write(
      kept, [file = kept, item = std::move(effect)] { return file->keep(item.name, item.value); });
}

EquipmentLink::EquipmentLink(std::shared_ptr<State> state) : state_(std::move(state)) {}
EquipmentLink::~EquipmentLink() {
  state_->link.reset();
  state_->timer.cancel();
}

Result<std::unique_ptr<EquipmentLink>> EquipmentLink::open(net::Runtime& runtime,
                                                           Equipment& equipment,
                                                           EquipmentLinkOptions options) {
  const auto state = std::make_shared<State>(runtime, equipment, std::move(options));
  if (auto done = state->open(runtime); !done) return std::unexpected(done.error());
  return std::unique_ptr<EquipmentLink>(new EquipmentLink(state));
}

void EquipmentLink::carry_out(Effects effects) {
  state_->carry_out(std::move(effects), nullptr);
}

bool EquipmentLink::is_selected() const {
  return state_->link->is_selected();
}

std::uint16_t EquipmentLink::port() const {
  return state_->link->port();
}

}  // namespace cohort::gem
