/// Simulated operators and MES. They use the services' real client APIs.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "services/clients/alarms/api.h"
#include "services/running/gateways/mes/http_message.h"
#include "tests/plant_sim/commands.h"
#include "tests/plant_sim/judge.h"
#include "tests/plant_sim/users.h"

namespace cohort::plant_sim {

/// Passes the result of `work` to `done`, unless the process dies first.
template <typename T>
task::Task<void> when_done(task::Task<T> work, std::type_identity_t<std::function<void(T)>> done) {
  T result = co_await std::move(work);
  done(std::move(result));
}

class People {
 public:
  People(Context& context, Floor& floor, Cluster& cluster, Judge& judge)
      : context_(context), floor_(floor), cluster_(cluster), judge_(judge) {}

  static std::vector<std::string> event_names();
  /// Performs the action for a scenario event.
  /// Requires: the event's name is in event_names().
  void act(const Event& event);

  /// Sends a command, unless another command on the same subject is pending. Returns true if it
  /// was sent. For ResolveLot, first inspects the lot and fills in the job's actual outcome.
  bool send(GeneratedCommand generated, Random random);
  /// Requests a preview. If the plant gives one, sets the command's `seen` and `previewed`.
  void preview(const std::shared_ptr<GeneratedCommand>& generated, Random random);
  /// Returns true if a command on the same subject is pending.
  bool is_busy_with(const dispatch::Command& command) const {
    return judge_.commands().conflicts(command, cluster_.book());
  }
  void log_in(Users users) { users_ = std::move(users); }
  const services::operators::Person& engineer() const { return users_.engineer; }
  /// Refreshes alarms().
  void read_alarms();
  /// Returns the active alarms from the last call to read_alarms().
  const std::vector<services::alarms::AlarmRow>& alarms() const { return alarms_; }
  /// Returns a terminal on a running host, or null.
  Program* terminal(Random& random) const;

  /// Returns false if a command must wait, because the screen is known to be wrong about a lot.
  std::function<bool(const dispatch::Command&)> may_send;

 private:
  using OnAnswer = std::function<void(const Result<wire::Message>&)>;

  /// Has the second person approve a refused command, and then repeats the command.
  void approve(const GeneratedCommand& generated, const Error& refusal, Random random);
  bool inspect(dispatch::ResolveLot& resolve);
  void send_to_mes(const services::gateways::HttpRequest& request, Random random,
                   const OnAnswer& on_answer);
  void send_twice_to_mes(std::uint64_t id, const services::gateways::HttpRequest& request,
                         Random random, const OnAnswer& on_answer);
  void change_alarm(const std::string& change, Random random);
  void run_experiment(Random random);
  void abort_running_job(Random random, int attempts = 60);
  void send_to_tool(const Event& event, Random random);

  Context& context_;
  Floor& floor_;
  Cluster& cluster_;
  Judge& judge_;
  Users users_;
  std::optional<GeneratedCommand> last_command_;
  std::vector<services::alarms::AlarmRow> alarms_;
  std::set<std::string> unshelved_;
  int tool_messages_ = 0;
};

}  // namespace cohort::plant_sim
