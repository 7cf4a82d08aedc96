/// The checker `approval`: in a plant with two-person approval, the commands that need an approval
/// have one, and nothing else changes the model (tests/plant_sim/README.md).
#pragma once

#include <set>
#include <vector>

#include "services/clients/scheduling/api.h"
#include "tests/plant_sim/context.h"

namespace cohort::plant_sim {

class ApprovalJudge {
 public:
  explicit ApprovalJudge(Context& context) : context_(context) {}

  /// Starts checking. Call it once the plant has users.
  void start(const dispatch::Book& book) { models_ = {book.model}; }

  /// Records a second person's approval before it is sent.
  void on_approval(const dispatch::Command& command) {
    approved_.insert(encode_command(command));
    if (const auto* edit = std::get_if<dispatch::ChangeModel>(&command))
      models_.push_back(edit->model);
  }

  void on_confirmation(const dispatch::Command& command) {
    const auto* const withdraw = std::get_if<dispatch::WithdrawMove>(&command);
    const bool needs_approval = std::holds_alternative<dispatch::ChangeModel>(command) ||
                                std::holds_alternative<dispatch::ResolveLot>(command) ||
                                (withdraw != nullptr && withdraw->by_force);
    if (models_.empty() || !needs_approval) return;
    context_.count("approvals checked");
    if (approved_.contains(encode_command(command))) return;
    context_.fail("approval", "{} was confirmed without an approval",
                  services::scheduling::message_of(command).text("command"));
  }

  void check(const dispatch::Book& book) {
    if (!models_.empty() && !contains(models_, book.model))
      context_.fail("approval", "the plant runs a model that nobody has approved");
  }

 private:
  Context& context_;
  std::set<Bytes> approved_;
  std::vector<stations::PlantModel> models_;  ///< The initial model and the approved ones.
};

}  // namespace cohort::plant_sim
