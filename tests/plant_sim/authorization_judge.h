/// The checker `authorization`: each step is tracked in and out at most once per pass, a mistaken
/// command is refused, and a plainly valid track-in is not (tests/plant_sim/README.md).
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>

#include "tests/plant_sim/commands.h"

namespace cohort::plant_sim {

/// Returns true if no rule can forbid the lot's next step at the tool. Unlike the plant's own
/// check, it also returns false if the answer depends on materials, test wafers or a recovery.
bool is_plainly_valid(const dispatch::Book& book, const dispatch::BookStation& tool,
                      const dispatch::Lot& lot);

class AuthorizationJudge {
 public:
  explicit AuthorizationJudge(Context& context) : context_(context) {}

  /// Records a command before it is sent.
  void on_command(std::uint64_t id, const GeneratedCommand& generated, const dispatch::Book& book);
  void on_answer(std::uint64_t id, const GeneratedCommand& generated,
                 const Result<wire::Message>& answer, const dispatch::Book& book);
  /// Stops expecting success for each pending track-in that is not plainly valid in `book`.
  void observe(const dispatch::Book& book);
  void on_data_loss() { confirmed_.clear(); }

 private:
  /// The lot, command name, pass and step.
  using Key = std::tuple<std::string, std::string, std::string, std::string>;

  struct ValidTrackIn {
    GeneratedCommand generated;
    Duration sent_at;
  };

  void confirm(const Key& key);

  Context& context_;
  std::set<Key> confirmed_;
  /// The pending track-ins that have been plainly valid since they were sent, keyed by command ID.
  std::map<std::uint64_t, ValidTrackIn> valid_;
};

}  // namespace cohort::plant_sim
