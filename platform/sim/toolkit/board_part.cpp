/// Uses bulletin boards: workers post, take and wait.
#include "platform/sim/decide.h"
#include "platform/sim/toolkit/tool_part.h"
#include "platform/sim/toolkit/under_way.h"
#include "platform/tools/bulletin_boards.h"

namespace cohort::sim {

namespace {

constexpr tools::BulletinBoards::Entries kBoardEntries{kFirstPartEntry + 4, kFirstPartEntry + 5};
constexpr std::uint64_t kKinds = 3;
constexpr Duration kPatience = millis(400);

class BoardPart final : public ToolPart {
 public:
  BoardPart(client::Process& process, Rng rng)
      : process_(process), rng_(rng), boards_(process, kBoardEntries) {}

  const char* name() const override { return "boards"; }
  std::optional<tools::Domain> domain() override {
    tools::Domain domain{"boards", [this] { return boards_.encode_state(); },
                         [this](ByteView bytes) { return boards_.decode_state(bytes); }};
    domain.attach = [this](GroupId group) { boards_.attach(group); };
    return domain;
  }
  void attach(GroupId group) override { boards_.attach(group); }
  void act() override {
    const std::uint64_t dice = rng_.below(10);
    if (dice < 5) {
      process_.scheduler().spawn(post());
    } else if (dice < 9) {
      process_.scheduler().spawn(take());
    } else {
      process_.scheduler().spawn(wait());
    }
  }
  void say_goodbye() override { process_.scheduler().spawn(post()); }
  bool idle() const override { return under_way_.count() == 0; }

 private:
  /// Draws a random board. Call it in a separate statement, because argument evaluation order is
  /// unspecified.
  std::string board() { return rng_.chance(0.5) ? "jobs" : "results"; }
  client::Message thing() {
    client::Message message;
    message.set("kind", rng_.below(kKinds)).set("by", process_.id()).set("number", next_++);
    return message;
  }
  tools::BoardPattern pattern() {
    tools::BoardPattern pattern;
    if (rng_.chance(0.7)) pattern.equal.set("kind", rng_.below(kKinds));
    return pattern;
  }
  task::Task<void> post() {
    const UnderWay::Guard guard = under_way_.enter();
    const std::string name = board();
    const auto result = co_await boards_.post(name, thing());
    static_cast<void>(result);  // fails if this member leaves
  }
  task::Task<void> take() {
    const UnderWay::Guard guard = under_way_.enter();
    const Duration timeout = exponential(rng_.next(), kPatience) + Duration(1);
    const std::string name = board();
    const auto result = co_await boards_.take(name, pattern(), timeout);
    static_cast<void>(result);  // no post arrived, or this member leaves
  }
  task::Task<void> wait() {
    const UnderWay::Guard guard = under_way_.enter();
    const Duration timeout = exponential(rng_.next(), kPatience) + Duration(1);
    const std::string name = board();
    const auto result = co_await boards_.wait(name, pattern(), timeout);
    static_cast<void>(result);  // no post arrived
  }

  client::Process& process_;
  Rng rng_;
  tools::BulletinBoards boards_;
  UnderWay under_way_;
  std::uint64_t next_ = 1;
};

}  // namespace

std::unique_ptr<ToolPart> make_board_part(client::Process& process, Rng rng) {
  return std::make_unique<BoardPart>(process, rng);
}

}  // namespace cohort::sim
