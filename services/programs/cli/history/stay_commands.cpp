/// history lot, carrier, step: what the stations' sensors read while something was on them.
#include <algorithm>
#include <optional>
#include <span>
#include <utility>

#include "sensors/run_client.h"
#include "services/clients/recorder/api.h"
#include "services/programs/cli/arguments.h"
#include "services/programs/cli/command.h"
#include "services/programs/cli/commands.h"
#include "services/programs/cli/history/history_client.h"
#include "services/programs/cli/history/stay_search.h"
#include "services/programs/cli/option_rules.h"
#include "services/programs/cli/show.h"

namespace cohort::cli {

namespace {

using aggregate::Function;
using sensors::ListedSensor;
using services::recorder::Stay;
using wire::Message;

const std::vector<Function> kFunctions{Function::kMinimum2, Function::kTimeAverage2,
                                       Function::kMaximum2, Function::kCount};

/// What was read at the station during one stay.
struct Review {
  Stay stay;
  std::optional<sensors::Run> run;
  sensors::AggregateAnswer readings;
  /// The run's statistics for each sensor whose readings have expired, by position in `readings`.
  std::vector<std::optional<sensors::RunSummary>> summaries;
  std::vector<sensors::Event> events;
  bool is_earlier_lot = false;

  bool is_expired(std::size_t sensor) const {
    return readings.is_expired(readings.sensors[sensor], stay.from.value_or(WallTime()));
  }
};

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

/// Replaces the aggregates of expired readings with the run's stored statistics. Does the same for
/// measured values, which are dated by their entry or correction and not by the step.
task::Task<Result<void>> use_run_statistics(Context context, Review& review) {
  review.summaries.resize(review.readings.sensors.size());
  if (!review.run || context.archive != nullptr) co_return Result<void>{};
  sensors::RunSummaryQuery query;
  query.runs.push_back(*review.run);
  for (std::size_t index = 0; index < review.summaries.size(); ++index) {
    query.sensor = review.readings.sensors[index].name;
    const bool is_measured = review.run->measured_to.ns != 0 &&
                             query.sensor.starts_with(review.run->station + ".measured_");
    if (!review.is_expired(index) && !is_measured) continue;
    const auto answer = co_await sensors::summarize_runs(store_of(context), query);
    if (!answer) co_return std::unexpected(answer.error());
    const sensors::RunStatistics& overall = answer->summaries.front().overall;
    if (overall.count == 0) {
      for (std::size_t at = 0; is_measured && at < kFunctions.size(); ++at)
        review.readings.values.at((index * kFunctions.size()) + at) = {};
      continue;
    }
    review.summaries[index] = answer->summaries.front();
    std::size_t position = index * kFunctions.size();
    for (const double value :
         {overall.min, overall.mean, overall.max, static_cast<double>(overall.count)}) {
      review.readings.values.at(position++).value = value;
    }
  }
  co_return Result<void>{};
}

task::Task<Result<Review>> review_of(Context context, FoundStay found,
                                     std::vector<std::string> sensors) {
  Review review;
  review.stay = std::move(found.stay);
  review.run = std::move(found.run);
  review.is_earlier_lot = found.is_earlier_lot;
  WallTime to = review.stay.to.value_or(wall_now());
  // A run includes the readings at its track-out, and its wafer values.
  if (review.run && !found.is_recorded) to.ns = std::max(to, review.run->measured_to).ns + 1;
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
  const Result<void> summarized = co_await use_run_statistics(context, review);
  if (!summarized) co_return std::unexpected(summarized.error());
  co_return review;
}

std::string describe_quality(const Review& review, std::size_t sensor) {
  if (const auto& summary = review.summaries[sensor]) {
    if (!review.is_expired(sensor)) return summary->has_gap ? "incomplete" : "good";
    return summary->has_gap ? "trace expired, incomplete" : "trace expired";
  }
  return status_text(review.readings.values[sensor * kFunctions.size() + 1],
                     review.is_expired(sensor));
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
  if (review.is_earlier_lot) head += " (not in the current lot's history)";
  context.line(harmless(head));
  struct Row {
    std::string sensor;
    std::string unit;
    std::span<const aggregate::Value> values;  ///< of kFunctions
    std::string quality;
  };
  std::vector<Row> rows;
  for (const auto& sensor : review.readings.sensors) {
    const std::size_t at = rows.size() * kFunctions.size();
    rows.push_back({sensor.name, sensor.unit,
                    std::span(review.readings.values).subspan(at, kFunctions.size()),
                    describe_quality(review, rows.size())});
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
                 {"QUALITY", &Row::quality}});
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
  if (review.is_earlier_lot) row.set("earlier_lot", true);
  Message::List lots;
  for (const std::string& name : review.stay.lots) lots.emplace_back().set("name", name);
  Message::List sensors;
  for (std::size_t i = 0; i < review.readings.sensors.size(); ++i) {
    Message& sensor = sensors.emplace_back();
    sensor.set("sensor", review.readings.sensors[i].name);
    sensor.set("unit", review.readings.sensors[i].unit);
    if (review.is_expired(i)) sensor.set("expired", true);
    if (const auto& summary = review.summaries[i]) {
      sensor.set("from_run", true).set("has_gap", summary->has_gap);
    }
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
  bool is_first = true;
  WallTime expired_before;
  for (const FoundStay& found : *stays) {
    const auto review =
        co_await review_of(context, found, sensors_at(*sensors, found.stay, options.quantity));
    if (!review) co_return failed(context, review.error(), false);
    expired_before = std::max(expired_before, review->readings.expired_before.readings);
    if (context.json) {
      context.line(row_of(*review).to_json());
      continue;
    }
    if (!std::exchange(is_first, false)) context.line("");
    print_review(context, *review);
  }
  report_expiry(context, "readings", expired_before);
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
