/// Uses the configuration tool: all workers change it at the same time.
#include "platform/sim/toolkit/tool_part.h"
#include "platform/sim/toolkit/under_way.h"
#include "platform/tools/configuration.h"

namespace cohort::sim {

namespace {

constexpr std::uint8_t kConfigurationEntry = kFirstPartEntry + 3;
constexpr std::uint64_t kItems = 6;

class ConfigurationPart final : public ToolPart {
 public:
  ConfigurationPart(client::Process& process, Rng rng)
      : process_(process), rng_(rng), configuration_(process, kConfigurationEntry) {}

  const char* name() const override { return "configuration"; }
  std::optional<tools::Domain> domain() override {
    tools::Domain domain{"configuration", [this] { return configuration_.encode_state(); },
                         [this](ByteView bytes) { return configuration_.decode_state(bytes); }};
    domain.attach = [this](GroupId group) { configuration_.attach(group); };
    return domain;
  }
  void attach(GroupId group) override { configuration_.attach(group); }
  void act() override {
    const std::string item = "item " + std::to_string(rng_.below(kItems));
    const std::uint64_t dice = rng_.below(10);
    if (dice < 6) {
      process_.scheduler().spawn(set(item));
    } else if (dice < 9) {
      process_.scheduler().spawn(set_if(item));
    } else {
      process_.scheduler().spawn(remove(item));
    }
  }
  bool idle() const override { return under_way_.count() == 0; }

 private:
  client::Message value() {
    client::Message message;
    message.set("number", rng_.below(1000));
    return message;
  }
  task::Task<void> set(std::string item) {
    const UnderWay::Guard guard = under_way_.enter();
    const auto result = co_await configuration_.set(std::move(item), value());
    static_cast<void>(result);  // fails if this member leaves
  }
  task::Task<void> set_if(std::string item) {
    const UnderWay::Guard guard = under_way_.enter();
    const auto* const now = configuration_.find(item);
    const std::uint64_t version = now == nullptr ? 0 : now->version;
    const auto result = co_await configuration_.set_if(std::move(item), version, value());
    static_cast<void>(result);  // refused if another worker was faster
  }
  task::Task<void> remove(std::string item) {
    const UnderWay::Guard guard = under_way_.enter();
    const auto result = co_await configuration_.remove(std::move(item));
    static_cast<void>(result);  // refused if the item does not exist
  }

  client::Process& process_;
  Rng rng_;
  tools::Configuration configuration_;
  UnderWay under_way_;
};

}  // namespace

std::unique_ptr<ToolPart> make_configuration_part(client::Process& process, Rng rng) {
  return std::make_unique<ConfigurationPart>(process, rng);
}

}  // namespace cohort::sim
