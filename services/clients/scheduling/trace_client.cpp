#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "platform/task/timeout.h"
#include "services/catalog/causes.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::scheduling {
namespace {

/// Maximum number of times that a recall holds lots and traces again.
constexpr int kMaxHoldRounds = 5;

template <typename Answer>
task::Task<Result<Answer>> with_timeout(client::Process& process, task::Task<Result<Answer>> work,
                                        Duration timeout) {
  auto answer = co_await task::within(process.scheduler(), std::move(work), timeout);
  if (answer) co_return std::move(*answer);
  co_return make_error(Errc::kTimedOut, "scheduling did not reply in time; try again");
}

/// Combines pages. A later row for a wafer replaces the earlier one.
class PageCollector {
 public:
  void add(Trace page) {
    for (Trace::Wafer& wafer : page.wafers) {
      const auto [row, is_new] = rows_.try_emplace(wafer.id, trace_.wafers.size());
      if (is_new) trace_.wafers.emplace_back();
      trace_.wafers[row->second] = std::move(wafer);
    }
    for (Trace::Warning& warning : page.warnings) trace_.add_warning(std::move(warning));
    for (const std::string& id : page.near_matches) trace_.add_near_match(id);
    trace_.next = std::move(page.next);
  }
  Trace& trace() { return trace_; }

 private:
  Trace trace_;
  std::map<std::uint64_t, std::size_t> rows_;  ///< Index into trace_.wafers, by wafer ID.
};

task::Task<Result<Trace>> trace_to_end(client::Process& process, Trace::Question question,
                                       Duration timeout) {
  Result<Trace> trace =
      co_await trace_pages(process, std::move(question), kMaxTraceWafers + 1, timeout);
  if (!trace || trace->wafers.size() <= kMaxTraceWafers) co_return trace;
  co_return make_error(
      Errc::kLimit,
      fmt::format("the trace matches more than {} wafers; use a shorter period", kMaxTraceWafers),
      catalog::cause::kLimitExceeded);
}

/// Returns true if the error would also occur for every other lot.
bool affects_all_holds(const Error& error) {
  return error.code != Errc::kRefused || error.cause == catalog::cause::kLoginRequired ||
         error.cause == catalog::cause::kRoleRequired ||
         error.cause == catalog::cause::kReasonInvalid;
}

Recall::Hold describe_hold(const std::string& lot, const Result<client::Message>& reply) {
  if (reply) {
    Recall::Hold hold{lot, "held", reply->text("notice")};
    for (const client::Message& job : reply->list("may_start")) {
      hold.detail = fmt::format("job {} was already sent to {} and may still start",
                                job.integer("order"), job.text("station"));
    }
    return hold;
  }
  const Error& error = reply.error();
  if (error.cause == catalog::cause::kHoldExists) return {lot, "already-held"};
  const bool is_closed = error.cause == catalog::cause::kLotClosed;
  return {lot, std::string(is_closed ? "closed" : Recall::kFailed), error.text};
}

/// Returns the lots with traced, unshipped wafers that are not in `known`, and adds them to it.
std::vector<std::string> take_new_lots(const Trace& trace, std::set<std::string>& known) {
  std::vector<std::string> lots;
  for (const Trace::Wafer& wafer : trace.wafers) {
    if (wafer.can_be_held() && known.insert(wafer.lot).second) lots.push_back(wafer.lot);
  }
  return lots;
}

/// Blocks the recalled material, so that no lot can use it after the trace has passed that lot. A
/// filter with other conditions does not condemn the whole batch.
task::Task<Result<void>> block_recalled(client::Process& process, TraceFilter filter,
                                        std::string reason, operators::Person person,
                                        Duration timeout, Recall& recall) {
  if (auto valid = check_trace_filter(filter); !valid) co_return valid;
  if (!filter.station.empty() || !filter.recipe.empty() || filter.to) co_return Result<void>();
  const dispatch::BlockMaterial block{filter.material, std::move(reason), true};
  const auto reply =
      co_await with_timeout(process, command(process, block, std::move(person)), timeout);
  if (reply) {
    recall.blocked = filter.material;
  } else if (reply.error().cause != catalog::cause::kUpgradeRequired) {
    if (affects_all_holds(reply.error())) co_return std::unexpected(reply.error());
    recall.holds.push_back(
        {"", std::string(Recall::kFailed), "cannot block the material: " + reply.error().text});
  }
  co_return Result<void>();
}

}  // namespace

Result<void> check_trace_filter(const TraceFilter& filter) {
  if (filter.material.empty() && filter.station.empty() && filter.recipe.empty()) {
    return make_error(Errc::kInvalidArgument, "specify a material, station or recipe to trace");
  }
  if (std::max({filter.material.size(), filter.station.size(), filter.recipe.size()}) >
      dispatch::limits::kNameBytes) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("a material, station or recipe name has at most {} bytes",
                                  dispatch::limits::kNameBytes));
  }
  if (filter.from && filter.to && *filter.from >= *filter.to) {
    return make_error(Errc::kInvalidArgument, "the period is empty: 'from' must be before 'to'");
  }
  return {};
}

void Trace::add_warning(Warning warning) {
  const auto known = std::ranges::find(warnings, warning.kind, &Warning::kind);
  if (known == warnings.end()) {
    warnings.push_back(std::move(warning));
  } else if (known->until < warning.until) {
    *known = std::move(warning);
  }
}

void Trace::add_near_match(const std::string& id) {
  if (std::ranges::count(near_matches, id) == 0) near_matches.push_back(id);
  std::erase_if(warnings, [](const Warning& warning) { return warning.kind == kNearMatch; });
  warnings.push_back({std::string(kNearMatch),
                      fmt::format("some steps have a similar ID and are not listed: '{}'; trace it "
                                  "too, or fix the record with cohort lots correct",
                                  fmt::join(near_matches, "', '"))});
}

task::Task<Result<Trace>> trace_pages(client::Process& process, Trace::Question question,
                                      std::size_t enough, Duration timeout) {
  if (auto valid = check_trace_filter(question.filter); !valid) {
    co_return std::unexpected(valid.error());
  }
  PageCollector pages;
  do {
    Result<Trace> page = co_await with_timeout(process, ask<Trace>(process, question), timeout);
    if (!page) co_return page;
    question.cursor = page->next;
    pages.add(std::move(*page));
  } while (!question.cursor.empty() && pages.trace().wafers.size() < enough);
  // A name that jobs have recorded is no typo, even if the plant has no list that contains it.
  if (!pages.trace().wafers.empty()) {
    std::erase_if(pages.trace().warnings, [](const Trace::Warning& warning) {
      return warning.kind == Trace::kNameUnknown;
    });
  }
  co_return std::move(pages.trace());
}

task::Task<Result<Trace>> trace_all(client::Process& process, TraceFilter filter,
                                    Duration timeout) {
  return trace_to_end(process, {std::move(filter)}, timeout);
}

std::string default_recall_reason(const TraceFilter& filter) {
  std::string reason;
  const auto add = [&reason](std::string_view label, const std::string& name) {
    if (name.empty()) return;
    reason += fmt::format("{} {} {}", reason.empty() ? "recall:" : ",", label, name);
  };
  add("material", filter.material);
  add("station", filter.station);
  add("recipe", filter.recipe);
  return reason;
}

task::Task<Result<Recall>> hold_traced(client::Process& process, TraceFilter filter,
                                       std::string reason, operators::Person person,
                                       Duration timeout) {
  Trace::Question question{std::move(filter)};
  dispatch::HoldLot hold;
  hold.reason = reason;
  if (auto valid = check_reason(hold); !valid) co_return std::unexpected(valid.error());
  person = person.because(std::move(reason));
  Recall recall;
  const Result<void> blocked =
      co_await block_recalled(process, question.filter, hold.reason, person, timeout, recall);
  if (!blocked) co_return std::unexpected(blocked.error());
  PageCollector pages;
  std::set<std::string> known;
  std::string stop_reason;  // Why the remaining lots are not attempted.
  for (int round = 0; stop_reason.empty(); ++round) {
    Result<Trace> trace = co_await trace_to_end(process, question, timeout);
    if (!trace && round == 0) co_return std::unexpected(trace.error());
    if (!trace) {
      // The holds that were placed must still be reported.
      recall.holds.push_back({"", std::string(Recall::kFailed),
                              "cannot check for later splits and merges: " + trace.error().text});
      break;
    }
    const std::vector<std::string> lots = take_new_lots(*trace, known);
    pages.add(std::move(*trace));
    if (lots.empty()) break;
    if (round == kMaxHoldRounds) stop_reason = "more lots keep matching; repeat the recall";
    for (const std::string& lot : lots) {
      if (!stop_reason.empty()) {
        recall.holds.push_back({lot, std::string(Recall::kFailed), "not sent: " + stop_reason});
        continue;
      }
      hold.lot = lot;
      auto sending = send_message(
          process, message_of(hold).set(dispatch::HoldLot::kRecallField, true), person, {});
      const auto reply = co_await with_timeout(process, std::move(sending), timeout);
      if (!reply && affects_all_holds(reply.error())) {
        if (recall.holds.empty()) co_return std::unexpected(reply.error());
        stop_reason = reply.error().text;
      }
      recall.holds.push_back(describe_hold(lot, reply));
    }
    question.recent = true;
  }
  recall.trace = std::move(pages.trace());
  co_return recall;
}

}  // namespace cohort::services::scheduling
