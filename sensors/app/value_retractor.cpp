#include "sensors/app/value_retractor.h"

#include <bit>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "sensors/runs/retraction.h"

namespace cohort::sensors {
namespace {

constexpr Duration kRetractionPollInterval = millis(500);
constexpr std::uint64_t kMaxPollsBetweenSearches = 8'192;
constexpr std::size_t kMaxRetractionsPerSearch = 100;

}  // namespace

task::Task<void> ValueRetractor::run() {
  if (!co_await tools::until_plant_has(process_, feature::kLotRecords)) co_return;
  while (!process_.closed()) {
    co_await process_.scheduler().sleep_for(kRetractionPollInterval);
    polls_ = handlers_.is_in_charge() ? polls_ + 1 : 0;
    // The searches become rarer. A mark may not be readable yet, or may precede its run.
    if (polls_ == 0 || (!std::has_single_bit(polls_) && polls_ % kMaxPollsBetweenSearches != 0))
      continue;
    const Result<void> done = co_await retract();
    if (!done) handlers_.log("cannot mark void values as bad; will retry: " + done.error().text);
  }
}

task::Task<Result<void>> ValueRetractor::retract() {
  const auto requests = find_retractions(store_, kMaxRetractionsPerSearch);
  if (!requests) co_return std::unexpected(requests.error());
  for (const ChangeRequest& request : *requests) {
    auto sending =
        handlers_.send_change(wire::to_message(request).set("level", feature::kLotRecords.level));
    const Result<client::Message> reply = co_await sending;
    if (!reply) co_return std::unexpected(reply.error());
    if (!reply->flag("ok")) co_return make_error(Errc::kRefused, reply->text("error"));
  }
  if (requests->size() >= kMaxRetractionsPerSearch) notify();
  co_return Result<void>();
}

}  // namespace cohort::sensors
