/// history lot, carrier, step: what the stations' sensors read while something was on them.
#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "services/cli/command.h"
#include "services/cli/commands.h"
#include "services/cli/history/history_client.h"
#include "services/cli/history/run_selection.h"
#include "services/cli/option_rules.h"
#include "services/cli/show.h"
#include "services/news/api.h"
#include "services/recorder/api.h"

namespace cohort::cli {

namespace {

namespace news = services::news;
namespace recorder = services::recorder;
using aggregate::Function;
using recorder::Stay;
using sensors::ListedSensor;
using wire::Message;

/// Allowance for the difference between a job's times and those of its news postings.
constexpr std::int64_t kMaxPostingDelayNs = 60'000'000'000;

struct StayOptions {
  Result<void> complete(Invocation&, const config::PlantFile&) const {
    if (needs_step && step == 0 && operation.empty()) {
      return make_error(Errc::kInvalidArgument, "STEP or --op is required");
    }
    return check_times(times);
  }

  std::string lot;
  std::string carrier;
  int step = 0;
  std::string operation;
  bool needs_step = false;  ///< True if `step` or `operation` must be set.
  std::string station;
  std::string quantity;
  TimeOptions times;
  std::size_t last = 20;
};

const std::vector<Function> kFunctions{Function::kMinimum2, Function::kTimeAverage2,
                                       Function::kMaximum2, Function::kCount};

/// What was read at the station during one stay.
struct Review {
  Stay stay;
  std::optional<sensors::Run> run;
  sensors::AggregateAnswer readings;
  std::vector<sensors::Event> events;
};

bool is_asked_for(const Stay& stay, const StayOptions& options) {
  const auto has = [](const std::vector<std::string>& all, const std::string& one) {
    return one.empty() || std::ranges::find(all, one) != all.end();
  };
  return has(stay.lots, options.lot) && has(stay.carriers, options.carrier) &&
         (options.step == 0 || options.step == stay.step) &&
         (options.operation.empty() || options.operation == stay.operation) &&
         (options.station.empty() || options.station == stay.station);
}

/// A lot's whole way, or what matches in the asked time.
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

/// Where no recorder runs: what the news service still has, which does not reach far back.
task::Task<Result<std::vector<recorder::Entry>>> recent_entries(Context context,
                                                                recorder::ListingQuery question) {
  const auto items = co_await news::read(context.process(), question.subject, news::kMaxItems);
  if (!items) co_return std::unexpected(items.error());
  context.printer->problem("the recorder is not running: only the latest " +
                           std::to_string(news::kMaxItems) + " news items are searched");
  std::vector<recorder::Entry> entries;
  for (const auto& [number, subject, posted, poster, body] : *items) {
    if (posted < question.from || posted > question.to) continue;
    entries.push_back({number, posted, 0, subject, body});
  }
  co_return entries;
}

/// Reads the stays recorded under one name; with `orders`, only the stays of those orders.
task::Task<Result<std::vector<Stay>>> read_stays(Context context, StayOptions options,
                                                 const std::set<std::int64_t>* orders) {
  const auto question = question_of(options);
  if (!question) co_return std::unexpected(question.error());
  auto entries =
      co_await recorder::read_entries(context.process(), *question, recorder::kMaxEntries);
  if (!entries && entries.error().code == Errc::kUnknownGroup) {
    entries = co_await recent_entries(context, *question);
  }
  if (!entries) co_return std::unexpected(entries.error());
  if (std::ssize(*entries) == recorder::kMaxEntries) {
    context.printer->problem("only the last " + text_of(recorder::kMaxEntries) +
                             " recorded events were searched; use a shorter time range");
  }
  std::erase_if(*entries, [orders](const recorder::Entry& entry) {
    return orders != nullptr && !orders->contains(entry.body.integer("order"));
  });
  std::vector<Stay> stays = recorder::stays_of(*entries);
  std::erase_if(stays, [&options](const Stay& stay) { return !is_asked_for(stay, options); });
  co_return stays;
}

/// Inserts the stay in time order, unless it is a batch already found under another lot's name.
void insert_stay(std::vector<Stay>& stays, const Stay& stay) {
  const auto key = [](const Stay& each) {
    return std::pair(each.from.value_or(each.to.value_or(WallTime())).ns, each.station);
  };
  if (std::ranges::find(stays, key(stay), key) != stays.end()) return;
  const auto is_later = [&](const Stay& each) { return key(each) > key(stay); };
  stays.insert(std::ranges::find_if(stays, is_later), stay);
}

task::Task<Result<std::vector<Stay>>> find_stays(Context context, StayOptions options) {
  auto own = co_await read_stays(context, options, nullptr);
  if (!own) co_return own;
  std::vector<Stay> stays = std::move(*own);
  const auto lineage = co_await read_lineage(context, options.lot);
  // The record may know lots that scheduling has forgotten.
  if (lineage.is_unknown && stays.empty()) {
    co_return make_error(Errc::kRefused,
                         "there is no lot '" + options.lot +
                             "'; see 'cohort lots', or 'cohort history runs' for imported lots");
  }
  for (const std::string& lot : lineage.lots) {
    options.lot = lot;
    auto inherited = co_await read_stays(context, options, &lineage.orders);
    if (!inherited) co_return inherited;
    for (const Stay& stay : *inherited) insert_stay(stays, stay);
  }
  const std::size_t many = stays.size() - std::min(stays.size(), options.last);
  if (many > 0) {
    context.printer->problem("showing the last " + text_of(options.last) + " of " +
                             text_of(stays.size()) + " steps; raise --last to see more");
  }
  stays.erase(stays.begin(), stays.begin() + static_cast<std::ptrdiff_t>(many));
  co_return stays;
}

/// What another one read while its unit was this one: asked about that time, that one answers.
bool is_former(const ListedSensor& sensor) {
  return sensor.is_over && sensor.info.name.ends_with(" [" + sensor.info.unit + "]");
}

std::vector<std::string> sensors_at(const std::vector<ListedSensor>& all, const Stay& stay,
                                    const std::string& quantity) {
  std::vector<std::string> names;
  for (const ListedSensor& sensor : all) {
    const bool is_wanted = quantity.empty() || quantity == sensor.info.quantity;
    if (is_former(sensor)) continue;
    if (sensor.info.station == stay.station && is_wanted) names.push_back(sensor.info.name);
  }
  return names;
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
  for (const auto& entry : queries) {
    const auto answer = co_await store_of(context).ask(entry.second);
    if (!answer) {
      context.printer->problem("cannot show the recipes: " + answer.error().text);
      break;
    }
    runs.insert(runs.end(), answer->runs.begin(), answer->runs.end());
  }
  co_return runs;
}

/// Finds a stay's run. After a rework, several runs have the same lots and step.
std::optional<sensors::Run> match_run(const std::vector<sensors::Run>& runs, const Stay& stay) {
  std::optional<sensors::Run> nearest;
  if (!stay.to || stay.lots.empty()) return nearest;
  const auto distance = [&stay](const sensors::Run& run) {
    return std::abs(run.to.ns - stay.to->ns);
  };
  for (const sensors::Run& run : runs) {
    const bool matches = run.station == stay.station && std::cmp_equal(run.route_step, stay.step) &&
                         run.has_lot(stay.lots.front());
    if (matches && (!nearest || distance(run) < distance(*nearest))) nearest = run;
  }
  return nearest;
}

task::Task<Result<Review>> review_of(Context context, Stay stay, std::vector<std::string> sensors) {
  Review review;
  review.stay = std::move(stay);
  const WallTime to = review.stay.to.value_or(client::Loop::wall_now());
  const bool has_time = review.stay.from && *review.stay.from < to;
  if (!has_time) co_return review;
  sensors::EventsQuery about;
  about.from = *review.stay.from;
  about.to = to;
  about.filter.station = review.stay.station;
  auto events = co_await query_store(context, about);
  if (!events) co_return std::unexpected(events.error());
  review.events = std::move(events->events);
  if (sensors.empty()) co_return review;
  sensors::AggregateQuery question;
  question.sensors = std::move(sensors);
  question.functions = kFunctions;
  question.from = *review.stay.from;
  question.to = to;
  question.step_ns = to.ns - question.from.ns;
  auto readings = co_await query_store(context, question);
  if (!readings) co_return std::unexpected(readings.error());
  review.readings = std::move(*readings);
  co_return review;
}

void print_review(const Context& context, const Review& review) {
  const Stay& stay = review.stay;
  std::string head = text_of(stay.lots) + " at " + stay.station + ", step S" +
                     std::to_string(stay.step) +
                     (stay.operation.empty() ? "" : " (" + stay.operation + ")") + ", ";
  head += stay.from ? moment_text(*stay.from) : "from before recording began";
  head += " to " + (stay.to ? moment_text(*stay.to) : std::string("now"));
  if (stay.from && stay.to) {
    head += " (" + length_text((stay.to->ns - stay.from->ns) / 1'000'000) + ")";
  }
  if (review.run) head += ", recipe " + review.run->recipe;
  context.line(harmless(head));
  struct Row {
    std::string sensor;
    std::string unit;
    std::span<const aggregate::Value> values;  ///< of kFunctions
  };
  std::vector<Row> rows;
  for (const auto& sensor : review.readings.sensors) {
    const std::size_t at = rows.size() * kFunctions.size();
    rows.push_back({sensor.name, sensor.unit,
                    std::span(review.readings.values).subspan(at, kFunctions.size())});
  }
  const auto value = [](std::size_t which) {
    return [which](const Row& row) { return text_of(row.values[which].value); };
  };
  if (!rows.empty()) {
    print_table(context, rows,
                {{"SENSOR", &Row::sensor},
                 {"MINIMUM", value(0), Align::kRight},
                 {"AVERAGE", value(1), Align::kRight},
                 {"MAXIMUM", value(2), Align::kRight},
                 {"UNIT", &Row::unit},
                 {"READINGS", value(3), Align::kRight},
                 {"QUALITY", [](const Row& row) { return status_text(row.values[1]); }}});
  }
  print_events(context, review.events);
}

Message row_of(const Review& review) {
  Message row;
  row.set("station", review.stay.station).set("step", review.stay.step);
  if (!review.stay.operation.empty()) row.set("operation", review.stay.operation);
  if (review.stay.from) row.set("from_ns", review.stay.from->ns);
  if (review.stay.to) row.set("to_ns", review.stay.to->ns);
  if (review.run) row.set("run", review.run->name).set("recipe", review.run->recipe);
  Message::List lots;
  for (const std::string& name : review.stay.lots) lots.emplace_back().set("name", name);
  Message::List sensors;
  for (std::size_t i = 0; i < review.readings.sensors.size(); ++i) {
    Message& sensor = sensors.emplace_back();
    sensor.set("sensor", review.readings.sensors[i].name);
    sensor.set("unit", review.readings.sensors[i].unit);
    for (std::size_t at = 0; at < kFunctions.size(); ++at) {
      const auto& value = review.readings.values.at(i * kFunctions.size() + at).value;
      if (value) sensor.set(aggregate::name_of(kFunctions[at]), *value);
    }
  }
  Message::List events;
  for (const sensors::Event& event : review.events) events.push_back(event_row(event));
  row.set("lots", std::move(lots)).set("sensors", std::move(sensors));
  row.set("events", std::move(events));
  return row;
}

task::Task<Exit> show_stays(Context context, StayOptions options) {
  const auto stays = co_await find_stays(context, options);
  if (!stays) co_return failed(context, stays.error(), false);
  const auto sensors = co_await store_of(context).sensors();
  if (!sensors) co_return failed(context, sensors.error(), false);
  const std::vector<sensors::Run> runs = co_await read_stay_runs(context, *stays);
  bool is_first = true;
  for (const Stay& stay : *stays) {
    auto review = co_await review_of(context, stay, sensors_at(*sensors, stay, options.quantity));
    if (!review) co_return failed(context, review.error(), false);
    review->run = match_run(runs, stay);
    if (context.json) {
      context.line(row_of(*review).to_json());
      continue;
    }
    if (!std::exchange(is_first, false)) context.line("");
    print_review(context, *review);
  }
  if (stays->empty() && !context.json) context.line("no matching steps in this time range");
  co_return Exit::kOk;
}

Command<StayOptions> add(CLI::App& parent, Invocation& invocation, const std::string& name,
                         const std::string& description) {
  const auto command = add_command(parent, invocation, name, description, show_stays);
  command->add_option("--quantity", command.options.quantity,
                      "only sensors that measure this quantity, for example temperature");
  command
      ->add_option("--last", command.options.last, "maximum number of steps to show (default 20)")
      ->type_name("N")
      ->check(CLI::Range(1, 1'000));
  return command;
}

}  // namespace

void add_stay_commands(CLI::App& history, Invocation& invocation) {
  const auto lot =
      add(history, invocation, "lot", "Show the stations' readings during each step of a lot");
  lot->add_option("LOT", lot.options.lot, "lot name, for example Pa-1")->required();
  add_time_options(*lot.app, invocation, lot.options.times);
  OptionRules(*lot.app, invocation).needs("--span", "--to");

  const auto carrier =
      add(history, invocation, "carrier", "Show the stations' readings for all lots in a carrier");
  carrier->add_option("CARRIER", carrier.options.carrier, "carrier ID, as shown by cohort lots")
      ->required();
  add_time_options(*carrier.app, invocation, carrier.options.times);

  const auto step =
      add(history, invocation, "step", "Show the stations' readings for all lots at a step");
  CLI::Option* const number =
      step->add_option("STEP", step.options.step, "step number in the route")
          ->check(CLI::Range(1, 1'000));
  step->add_option("--op", step.options.operation, "operation label of the step, instead of STEP")
      ->type_name("LABEL")
      ->excludes(number);
  step.options.needs_step = true;
  step->add_option("--station", step.options.station, "only steps run at this station");
  add_time_options(*step.app, invocation, step.options.times);
}

}  // namespace cohort::cli
