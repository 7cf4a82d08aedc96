#include "services/programs/cli/history/stay_search.h"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "services/clients/news/api.h"
#include "services/programs/cli/history/run_selection.h"

namespace cohort::cli {

namespace {

namespace news = services::news;
namespace recorder = services::recorder;
using recorder::Stay;
using services::run_review::Lineage;
using services::run_review::NameReuse;

/// Allowance for the difference between a job's times and those of its news postings.
constexpr std::int64_t kMaxPostingDelayNs = 60'000'000'000;

struct RecordedStays {
  std::vector<Stay> stays;
  WallTime expired_before = {};
};

WallTime start_of(const Stay& stay) {
  return stay.from.value_or(stay.to.value_or(WallTime()));
}

bool is_asked_for(const Stay& stay, const StayOptions& options) {
  const auto has = [](const std::vector<std::string>& all, const std::string& one) {
    return one.empty() || std::ranges::find(all, one) != all.end();
  };
  return has(stay.lots, options.lot) && has(stay.carriers, options.carrier) &&
         (options.step == 0 || options.step == stay.step) &&
         (options.operation.empty() || options.operation == stay.operation) &&
         (options.station.empty() || options.station == stay.station);
}

/// Returns the query for the given time range, or for a lot's whole life if there is none.
Result<recorder::ListingQuery> question_of(const StayOptions& options) {
  recorder::ListingQuery question;
  question.subject = recorder::kStaySubjects;
  question.lot = options.lot;
  const bool is_whole_way =
      !options.lot.empty() && options.times.from.empty() && options.times.to.empty();
  if (is_whole_way) return question;
  const auto range = range_of(options.times);
  if (!range) return std::unexpected(range.error());
  question.from = range->from;
  question.to = range->to;
  return question;
}

/// Reads the recent news, for plants in which no recorder is running.
task::Task<Result<recorder::Entries>> recent_entries(Context context,
                                                     recorder::ListingQuery question) {
  const auto items = co_await news::read(context.process(), question.subject, news::kMaxItems);
  if (!items) co_return std::unexpected(items.error());
  context.printer->problem("the recorder is not running: only the latest " +
                           std::to_string(news::kMaxItems) + " news items are searched");
  recorder::Entries listing;
  for (const auto& [number, subject, posted, poster, body] : *items) {
    if (posted < question.from || posted > question.to) continue;
    listing.entries.push_back({number, posted, 0, subject, body});
  }
  co_return listing;
}

/// Reads the stays recorded under one name; with `orders`, only the stays of those orders.
task::Task<Result<RecordedStays>> read_stays(Context context, StayOptions options,
                                             recorder::ListingQuery query,
                                             const std::set<std::int64_t>* orders) {
  auto listing = co_await recorder::read_listing(context.process(), query, recorder::kMaxEntries);
  if (!listing && listing.error().code == Errc::kUnknownGroup) {
    listing = co_await recent_entries(context, query);
  }
  if (!listing) co_return std::unexpected(listing.error());
  std::vector<recorder::Entry>& entries = listing->entries;
  if (std::ssize(entries) >= recorder::kMaxEntries) {
    context.printer->problem("only the last " + text_of(recorder::kMaxEntries) +
                             " recorded events were searched; use a shorter time range");
  }
  std::erase_if(entries, [orders](const recorder::Entry& entry) {
    return orders != nullptr && !orders->contains(entry.body.integer("order"));
  });
  std::vector<Stay> stays = recorder::stays_of(entries);
  std::erase_if(stays, [&options](const Stay& stay) { return !is_asked_for(stay, options); });
  co_return RecordedStays{std::move(stays), listing->expired_before};
}

/// Inserts the stay in time order, unless it is a batch already found under another lot's name.
void insert_stay(std::vector<Stay>& stays, const Stay& stay) {
  const auto key = [](const Stay& each) { return std::pair(start_of(each).ns, each.station); };
  if (std::ranges::find(stays, key(stay), key) != stays.end()) return;
  const auto is_later = [&](const Stay& each) { return key(each) > key(stay); };
  stays.insert(std::ranges::find_if(stays, is_later), stay);
}

/// Reads the stays of the lot, and those that its wafers had in other lots.
task::Task<Result<RecordedStays>> read_all_stays(Context context, StayOptions options,
                                                 recorder::ListingQuery query, Lineage lineage) {
  auto all = co_await read_stays(context, options, query, nullptr);
  if (!all) co_return all;
  for (const std::string& lot : lineage.lots) {
    options.lot = query.lot = lot;
    auto inherited = co_await read_stays(context, options, query, &lineage.orders);
    if (!inherited) co_return inherited;
    for (const Stay& stay : inherited->stays) insert_stay(all->stays, stay);
  }
  co_return all;
}

// ---- runs

/// Returns the plant's own runs that match the options. Imported runs have no route step.
task::Task<sensors::RunsAnswer> read_matching_runs(Context context, StayOptions options,
                                                   recorder::ListingQuery range, Lineage lineage) {
  context.archive = nullptr;  // An archive has readings, but no runs.
  const Result<void> supported = co_await sensors::check_runs_supported(context.process());
  if (!supported) co_return sensors::RunsAnswer();
  const sensors::RunsQuery query{.station = options.station,
                                 .lot = options.lot,
                                 .route_step = static_cast<std::uint32_t>(options.step),
                                 .after = range.from,
                                 .to = {std::min(range.to.ns, sensors::limits::kTimeNs)}};
  auto answer = co_await services::run_review::find_runs(store_of(context), query, lineage);
  if (!answer) {
    context.printer->problem("cannot read the stored runs: " + answer.error().text);
    co_return sensors::RunsAnswer();
  }
  answer->total -=
      std::erase_if(answer->runs, [](const sensors::Run& run) { return run.route_step == 0; });
  co_return std::move(*answer);
}

/// Returns the recorded runs that the stays may correspond to.
task::Task<std::vector<sensors::Run>> read_stay_runs(Context context, std::vector<Stay> stays) {
  std::vector<sensors::Run> runs;
  context.archive = nullptr;  // An archive has readings, but no runs.
  const Result<void> supported = co_await sensors::check_runs_supported(context.process());
  if (!supported) co_return runs;
  std::map<std::pair<std::string, int>, sensors::RunsQuery> queries;
  for (const Stay& stay : stays) {
    if (!stay.to) continue;
    const sensors::RunsQuery first{.station = stay.station,
                                   .route_step = static_cast<std::uint32_t>(stay.step),
                                   .after = {stay.from.value_or(*stay.to).ns - kMaxPostingDelayNs}};
    queries.try_emplace({stay.station, stay.step}, first).first->second.to.ns =
        stay.to->ns + kMaxPostingDelayNs;
  }
  std::optional<sensors::RunLoss> loss;
  for (const auto& entry : queries) {
    const auto answer = co_await store_of(context).ask(entry.second);
    if (!answer) {
      context.printer->problem("cannot show the recipes: " + answer.error().text);
      break;
    }
    runs.insert(runs.end(), answer->runs.begin(), answer->runs.end());
    loss = sensors::combine(loss, answer->loss);
  }
  report_loss(context, loss);
  co_return runs;
}

bool can_be_run_of(const sensors::Run& run, const Stay& stay) {
  return std::cmp_equal(run.route_step, stay.step) && run.station == stay.station &&
         !stay.lots.empty() && run.has_lot(stay.lots.front());
}

/// Moves each stay's run out of `runs`. After a rework or an abort, several stays have the same
/// lots and step, so the order number decides first, and then the time of the track-out.
std::vector<FoundStay> attach_runs(std::vector<Stay> stays, std::vector<sensors::Run>& runs) {
  std::vector<FoundStay> found;
  found.reserve(stays.size());
  for (Stay& stay : stays) found.push_back({std::move(stay)});
  for (const bool by_order : {true, false}) {
    for (FoundStay& each : found) {
      if (each.run) continue;
      Stay& stay = each.stay;
      auto nearest = runs.end();
      std::int64_t min_distance =
          by_order ? std::numeric_limits<std::int64_t>::max() : kMaxPostingDelayNs;
      for (auto run = runs.begin(); run != runs.end(); ++run) {
        if (!can_be_run_of(*run, stay)) continue;
        if (by_order && services::run_review::order_number(*run) != stay.order) continue;
        // An earlier lot with this name may have had the same order number.
        if (!stay.to && run->to.ns < start_of(stay).ns - kMaxPostingDelayNs) continue;
        const std::int64_t distance = std::abs(run->to.ns - stay.to.value_or(WallTime()).ns);
        if (distance > min_distance) continue;
        min_distance = distance;
        nearest = run;
      }
      if (nearest == runs.end()) continue;
      if (!stay.from) stay.from = nearest->from;
      if (!stay.to) stay.to = nearest->to;
      each.run = std::move(*nearest);
      runs.erase(nearest);
    }
  }
  // A correction replaces a run under a later order number. A late entry's stay has another time.
  for (auto each = found.rbegin(); each != found.rend(); ++each) {
    const auto run = std::ranges::find_if(runs, [&](const sensors::Run& other) {
      return !each->run && each->stay.to && other.to < *each->stay.to &&
             can_be_run_of(other, each->stay) &&
             services::run_review::order_number(other) > each->stay.order;
    });
    if (run == runs.end()) continue;
    each->run = std::move(*run);
    runs.erase(run);
  }
  return found;
}

void add_unrecorded_runs(std::vector<FoundStay>& found, std::vector<sensors::Run> runs) {
  if (runs.empty()) return;
  for (sensors::Run& run : runs) {
    Stay stay{run.station, static_cast<int>(run.route_step), {}, {}, run.from, run.to};
    stay.lots.reserve(run.lots.size());
    for (const sensors::RunLot& lot : run.lots) stay.lots.push_back(lot.name);
    found.push_back({std::move(stay), std::move(run), false});
  }
  std::ranges::sort(found, {}, [](const FoundStay& each) {
    return std::pair(start_of(each.stay).ns, each.stay.step);
  });
}

/// Returns the time from which the record is needed to show the last `count` steps.
WallTime start_of_last(const std::vector<sensors::Run>& runs, std::size_t count) {
  if (runs.size() <= count) return {};
  WallTime start = runs.back().from;
  for (const sensors::Run& run : std::span(runs).last(count)) start = std::min(start, run.from);
  return {start.ns - kMaxPostingDelayNs};
}

/// Reports the horizons, unless they cannot have cut the list.
void report_expired_steps(const Context& context, const StayOptions& options,
                          const std::vector<FoundStay>& shown, WallTime events, WallTime runs) {
  const bool wants_no_older =
      !shown.empty() &&
      (shown.size() == options.last || (!options.lot.empty() && shown.front().stay.step == 1));
  const auto has_cut = [&](WallTime horizon) {
    return !wants_no_older || start_of(shown.front().stay) <= horizon;
  };
  if (has_cut(events)) report_expiry(context, "recorded events", events);
  if (has_cut(runs)) report_expiry(context, "runs", runs);
}

void mark_earlier_lot(std::vector<FoundStay>& found, const std::optional<NameReuse>& reuse) {
  if (!reuse || !reuse->is_confirmed) return;
  for (FoundStay& each : found) {
    each.is_earlier_lot =
        each.run ? each.run->to <= reuse->until : start_of(each.stay) < reuse->until;
  }
}

}  // namespace

task::Task<Result<std::vector<FoundStay>>> find_stays(Context context, StayOptions options) {
  Result<recorder::ListingQuery> query = question_of(options);
  if (!query) co_return std::unexpected(query.error());
  const Lineage lineage = co_await read_lineage(context, options.lot);
  // Only the record knows carriers and operation labels.
  const bool selects_runs = options.carrier.empty() && options.operation.empty();
  sensors::RunsAnswer runs;
  if (selects_runs) runs = co_await read_matching_runs(context, options, *query, lineage);
  report_loss(context, runs.loss);
  const std::optional<NameReuse> reuse =
      options.lot.empty() ? std::nullopt
                          : services::run_review::find_name_reuse(runs.runs, lineage);
  report_name_reuse(context, options.lot, reuse);
  const std::size_t unread = runs.total - runs.runs.size();
  query->from = std::max(query->from, start_of_last(runs.runs, options.last));
  auto recorded = co_await read_all_stays(context, options, *query, lineage);
  if (!recorded) co_return std::unexpected(recorded.error());
  // The history may know lots that scheduling has forgotten.
  if (lineage.is_unknown && recorded->stays.empty() && runs.runs.empty()) {
    co_return make_error(Errc::kRefused,
                         "there is no lot '" + options.lot +
                             "'; see 'cohort lots', or 'cohort history runs' for imported lots");
  }
  std::size_t omitted = 0;
  const auto keep_last = [&omitted, &options](auto& all) {
    const std::size_t excess = all.size() - std::min(all.size(), options.last);
    all.erase(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(excess));
    omitted += excess;
  };
  if (!selects_runs) {
    keep_last(recorded->stays);
    runs.runs = co_await read_stay_runs(context, recorded->stays);
  }
  std::vector<FoundStay> found = attach_runs(std::move(recorded->stays), runs.runs);
  if (selects_runs) add_unrecorded_runs(found, std::move(runs.runs));
  keep_last(found);
  mark_earlier_lot(found, reuse);
  if (omitted + unread > 0) {
    context.printer->problem("showing the last " + text_of(found.size()) + " of " +
                             (runs.is_total_partial ? "at least " : "") +
                             text_of(found.size() + omitted + unread) +
                             " steps; raise --last to see more");
  }
  report_expired_steps(context, options, found, recorded->expired_before, runs.expired_before);
  co_return found;
}

}  // namespace cohort::cli
