#include "platform/tools/configuration.h"

#include <fmt/format.h>

#include <optional>
#include <utility>

#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/client/tooling.h"
#include "platform/tools/described.h"
#include "platform/tools/refusal.h"
#include "platform/tools/replicated_data.h"
#include "platform/wire/codec.h"

namespace cohort::tools {

using client::Delivery;
using client::Message;
using client::Tooling;

namespace {

constexpr std::uint64_t kAnyVersion = 0xffffffffffffffff;

Message set_message(const std::string& name, Message value, std::uint64_t version) {
  Message change;
  change.set("name", name).set("value", std::move(value)).set("version", version);
  return change;
}

/// Errors that can be found before a message is sent.
Result<void> check(const std::string& name, const Message& value) {
  if (name.empty() || name.size() > limits::kNameBytes) {
    return make_error(Errc::kInvalidArgument,
                      "a configuration item name must be 1 to 64 bytes long");
  }
  if (value.encoded_size() > limits::kConfigurationBytes) {
    return make_error(Errc::kLimit, fmt::format("configuration item '{}' is longer than {} bytes",
                                                name, limits::kConfigurationBytes));
  }
  return {};
}

using Items = std::map<std::string, ConfigurationItem>;

}  // namespace

struct Configuration::Parts {
  Parts(client::Process& process, std::uint8_t entry, Configuration& owner)
      : tooling(process),
        configuration(&owner),
        data(process, data_options(entry)),
        described(process, "configuration", [this] { return describe(); }) {}

  Tooling tooling;
  Configuration* configuration;
  Items items;
  ReplicatedData data;
  Described described;
  client::Process::Subscription views;

  ReplicatedData::Options data_options(std::uint8_t entry);
  Message apply(const Delivery& change);
  Message put(const Delivery& change, const std::string& name);
  Message take_away(const std::string& name);
  void report_change(const std::string& name) const;
  Message describe() const;

  static task::Task<Result<Message>> change(std::shared_ptr<Parts> parts, Message change);
};

ReplicatedData::Options Configuration::Parts::data_options(std::uint8_t entry) {
  ReplicatedData::Options options;
  options.update_entry = entry;
  options.mode = UpdateMode::kGlobal;
  options.apply = [this](const Delivery& change) { return apply(change); };
  return options;
}

Message Configuration::Parts::apply(const Delivery& change) {
  const std::string name = change.message.text("name");
  Message answer = change.message.has("value") ? put(change, name) : take_away(name);
  // Records the place of the change in the order of the group's messages, which is the same at
  // every member.
  wire::HistoryRecord note;
  note.text = "configuration.changed";
  note.id = change.id;
  note.group = change.group;
  note.digest = wire::history_digest(configuration->encode_state());
  tooling.note(std::move(note));
  return answer;
}

Message Configuration::Parts::put(const Delivery& change, const std::string& name) {
  const Message value = change.message.message("value");
  if (const auto fits = check(name, value); !fits) return refusal(fits.error());
  const auto found = items.find(name);
  const std::uint64_t version = found == items.end() ? 0 : found->second.version;
  const auto wanted = static_cast<std::uint64_t>(change.message.integer("version"));
  if (wanted != kAnyVersion && wanted != version) {
    COHORT_PROBE("configuration.other_version");
    return refusal(Errc::kRefused, fmt::format("configuration item '{}' has version {}, not {}",
                                               name, version, wanted));
  }
  if (found == items.end() && items.size() >= limits::kConfigurationItems) {
    return refusal(Errc::kLimit,
                   fmt::format("the group has reached its limit of {} configuration items",
                               limits::kConfigurationItems));
  }
  items[name] = {value, version + 1, change.sender};
  report_change(name);
  Message answer;
  answer.set("version", version + 1);
  return answer;
}

Message Configuration::Parts::take_away(const std::string& name) {
  if (items.erase(name) == 0) {
    return refusal(Errc::kInvalidArgument, "there is no configuration item '" + name + "'");
  }
  report_change(name);
  return {};
}

void Configuration::Parts::report_change(const std::string& name) const {
  if (configuration->on_change) configuration->on_change(name, configuration->find(name));
}

Message Configuration::Parts::describe() const {
  Message::List all;
  for (const auto& [name, item] : items) {
    Message one;
    one.set("name", name).set("version", item.version).set("changed_by", item.changed_by);
    one.set("value", item.value);
    all.push_back(std::move(one));
  }
  Message description;
  description.set("items", std::move(all));
  return description;
}

task::Task<Result<Message>> Configuration::Parts::change(std::shared_ptr<Parts> parts,
                                                         Message change) {
  if (change.has("value")) {
    const auto fits = check(change.text("name"), change.message("value"));
    if (!fits) co_return std::unexpected(fits.error());
  }
  auto answer = co_await parts->data.update(std::move(change));
  co_return outcome_of(std::move(answer));
}

Configuration::Configuration(client::Process& process, std::uint8_t entry)
    : parts_(std::make_shared<Parts>(process, entry, *this)) {
  const std::weak_ptr<Parts> weak = parts_;
  parts_->views = parts_->tooling.on_any_view([weak](const client::ViewChange& change) {
    const auto parts = weak.lock();
    if (!parts || change.view.group != parts->data.group()) return;
    if (!parts->tooling.is_member(change.view.group)) parts->items.clear();
  });
}
Configuration::~Configuration() = default;

void Configuration::attach(GroupId group) {
  parts_->data.attach(group);
}

const std::map<std::string, ConfigurationItem>& Configuration::items() const {
  return parts_->items;
}

const ConfigurationItem* Configuration::find(const std::string& name) const {
  const auto found = parts_->items.find(name);
  return found == parts_->items.end() ? nullptr : &found->second;
}

namespace {

task::Task<Result<std::uint64_t>> version_of(task::Task<Result<Message>> change) {
  auto answer = outcome_of(co_await change);
  if (!answer) co_return std::unexpected(answer.error());
  co_return static_cast<std::uint64_t>(answer->integer("version"));
}

task::Task<Result<void>> await_change(task::Task<Result<Message>> change) {
  const auto answer = co_await change;
  if (!answer) co_return std::unexpected(answer.error());
  co_return Result<void>{};
}

}  // namespace

task::Task<Result<std::uint64_t>> Configuration::set(std::string name, Message value) {
  return set_if(std::move(name), kAnyVersion, std::move(value));
}

task::Task<Result<std::uint64_t>> Configuration::set_if(std::string name, std::uint64_t version,
                                                        Message value) {
  return version_of(Parts::change(parts_, set_message(name, std::move(value), version)));
}

task::Task<Result<void>> Configuration::remove(std::string name) {
  Message change;
  change.set("name", name);
  return await_change(Parts::change(parts_, std::move(change)));
}

Bytes Configuration::encode_state() const {
  wire::Encoder out;
  out.varint(parts_->items.size());
  for (const auto& [name, item] : parts_->items) {
    out.text(name);
    out.bytes(item.value.encode());
    out.varint(item.version);
    out.process(item.changed_by);
  }
  return out.take();
}

Result<void> Configuration::decode_state(ByteView state) {
  wire::Decoder in(state);
  Items items;
  const std::size_t count = in.count(limits::kConfigurationItems);
  for (std::size_t i = 0; i < count && !in.failed(); ++i) {
    const std::string name = in.text(limits::kNameBytes);
    auto value = Message::decode(in.bytes(limits::kConfigurationBytes));
    if (!value) return std::unexpected(value.error());
    ConfigurationItem item{std::move(*value), in.varint(), in.process()};
    items.emplace(name, std::move(item));
  }
  if (auto done = in.finish(); !done) return done;
  parts_->items = std::move(items);
  return {};
}

task::Task<Result<std::uint64_t>> set_configuration(client::Process& process, GroupId group,
                                                    std::uint8_t entry, std::string name,
                                                    Message value) {
  return version_of(update_data(process, group, entry,
                                set_message(name, std::move(value), kAnyVersion),
                                UpdateMode::kGlobal));
}

}  // namespace cohort::tools
