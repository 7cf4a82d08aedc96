#include "tests/plant_sim/authorization_judge.h"

#include "tests/plant_sim/command_judge.h"

namespace cohort::plant_sim {

namespace {

/// A slower reply may come from a member whose state the judge has not observed.
constexpr Duration kMaxPromptReply = millis(200);

bool is_valid_track_in(const GeneratedCommand& generated, const dispatch::Book& book) {
  const auto* const track_in = std::get_if<dispatch::TrackIn>(&generated.command);
  if (track_in == nullptr || !generated.mistake.empty()) return false;
  if (track_in->at_ms || !track_in->more_lots.empty()) return false;
  const dispatch::BookStation* const tool = book.station(track_in->station);
  const dispatch::Lot* const lot = book.lot(track_in->lot);
  return tool != nullptr && lot != nullptr && track_in->steps == std::to_string(lot->step) &&
         track_in->passes == std::to_string(lot->pass) && is_plainly_valid(book, *tool, *lot);
}

}  // namespace

bool is_plainly_valid(const dispatch::Book& book, const dispatch::BookStation& tool,
                      const dispatch::Lot& lot) {
  if (lot.state != dispatch::LotState::kWaiting || book.is_done(lot)) return false;
  if (lot.flow.wait_until_ms != 0 || awaited_check(lot) != nullptr) return false;
  if (book.recovery.is_paused || book.recovery.unverified.contains(lot.id) ||
      book.product_of(lot).is_test_wafers)
    return false;
  if (!tool.is_manual && !book.model.has_manual_transport) return false;
  const stations::Recipe& recipe = book.recipe_of(lot);
  const auto is_used = [index = book.route_of(lot).steps[lot.step - 1U]](const auto& material) {
    return contains(material.recipes, index);
  };
  const auto dedication = lot.flow.dedications.find(lot.step);
  const auto decision = tool.qualifications.find(recipe.name);
  const bool is_qualified =
      decision != tool.qualifications.end()
          ? decision->second.is_qualified
          : recipe.qualified_tools.empty() || contains(recipe.qualified_tools, tool.name);
  return tool.family == recipe.family && tool.order == 0 && tool.is_in_service() && is_qualified &&
         !book.recipes.contains(recipe.name) &&
         (dedication == lot.flow.dedications.end() || dedication->second == tool.name) &&
         std::ranges::none_of(book.model.reticles, is_used) &&
         std::ranges::none_of(book.model.resists, is_used);
}

void AuthorizationJudge::on_command(std::uint64_t id, const GeneratedCommand& generated,
                                    const dispatch::Book& book) {
  if (is_valid_track_in(generated, book)) valid_[id] = {generated, context_.now()};
  const auto* const abort = std::get_if<dispatch::AbortStep>(&generated.command);
  if (abort == nullptr || !generated.mistake.empty()) return;
  confirmed_.erase({abort->lot, dispatch::TrackIn::kCommand,
                    std::to_string(abort->pass.value_or(0)), std::to_string(abort->step)});
}

void AuthorizationJudge::observe(const dispatch::Book& book) {
  std::erase_if(
      valid_, [&](const auto& entry) { return !is_valid_track_in(entry.second.generated, book); });
}

void AuthorizationJudge::confirm(const Key& key) {
  const auto& [lot, command, pass, step] = key;
  context_.count("authorizations checked");
  if (confirmed_.insert(key).second) return;
  context_.fail("authorization", "a second {} succeeded for step {} of lot {} on pass {}", command,
                step, lot, pass);
}

void AuthorizationJudge::on_answer(std::uint64_t id, const GeneratedCommand& generated,
                                   const Result<wire::Message>& answer,
                                   const dispatch::Book& book) {
  const auto valid = valid_.extract(id);
  if (!answer) {
    const auto* const track_in = std::get_if<dispatch::TrackIn>(&generated.command);
    if (valid.empty() || context_.now() > valid.mapped().sent_at + kMaxPromptReply) return;
    if (!is_decision(answer.error()) || !is_valid_track_in(generated, book)) return;
    return context_.fail("authorization", "the valid track-in of lot {} is refused: {}",
                         track_in->lot, answer.error().text);
  }
  if (!generated.mistake.empty()) {
    return context_.fail("authorization", "{} was confirmed despite the mistake {}",
                         format_command(generated.command), generated.mistake);
  }
  if (const auto* const out = std::get_if<dispatch::TrackOut>(&generated.command)) {
    confirm({out->lot, dispatch::TrackOut::kCommand, std::to_string(out->pass.value_or(0)),
             std::to_string(out->step)});
  }
  const auto* const in = std::get_if<dispatch::TrackIn>(&generated.command);
  // The plant can recall a connected tool's job before it starts; `route` checks those tools.
  const stations::Station* const tool = in == nullptr ? nullptr : book.model.station(in->station);
  if (tool == nullptr || !tool->is_manual) return;
  const auto lots = services::catalog::split_list(in->lot + "\n" + in->more_lots);
  const auto passes = services::catalog::split_list(in->passes);
  const auto steps = services::catalog::split_list(in->steps);
  for (std::size_t i = 0; i < lots.size(); ++i)
    confirm({lots[i], dispatch::TrackIn::kCommand, passes.at(i), steps.at(i)});
}

}  // namespace cohort::plant_sim
