/// What the commands of `cohort history` share: the way to the sensor store, their options, and how
/// its answers read.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sensors/api.h"
#include "services/programs/cli/history/history_chart.h"
#include "services/programs/cli/invocation.h"
#include "services/programs/cli/show.h"

namespace CLI {
class App;
}

namespace cohort::cli {

/// The plant's store; for questions about the past, the archive that the person named.
sensors::Client store_of(const Context& context);

/// Runs a query. The overloads report on standard error that a result was truncated.
template <typename Query>
task::Task<Result<typename Query::Answer>> query_store(Context context, Query query) {
  return store_of(context).ask(std::move(query));
}
task::Task<Result<sensors::IntervalAnswer>> query_store(Context context,
                                                        sensors::IntervalQuery query);
task::Task<Result<sensors::EventsAnswer>> query_store(Context context, sensors::EventsQuery query);

std::string_view quality_text(sensors::Quality quality);
/// "21.5 ± 0.1 °C".
std::string value_text(const sensors::Reading& reading, const std::string& unit);
/// "± 0.5 ms", of its time.
std::string error_text(const sensors::Reading& reading);
/// Returns "good", "uncertain, partial", "no data", "expired" or "partly expired".
std::string status_text(const aggregate::Value& value, bool is_expired = false);
wire::Message reading_row(const sensors::Reading& reading);
wire::Message event_row(const sensors::Event& event);
void print_events(const Context& context, const std::vector<sensors::Event>& events);

// ---- options

/// --from, --to and --span, as every question about a past time has them.
struct TimeOptions {
  std::string from;
  std::string to;
  std::string span = {};
  /// Nobody has said how far back to look.
  bool is_open() const { return from.empty() && span.empty(); }
};
struct TimeRange {
  WallTime from;
  WallTime to;
};
void add_time_options(CLI::App& command, Invocation& invocation, TimeOptions& options);
/// Errors: kInvalidArgument.
Result<TimeRange> range_of(const TimeOptions& options);
/// A malformed time is a wrong use, found before anything is asked.
Result<void> check_times(const TimeOptions& options);

/// Errors: kInvalidArgument, with all names.
Result<std::vector<aggregate::Function>> functions_of(const std::vector<std::string>& names);

struct HistoryOptions {
  std::string file;
  std::vector<std::string> sensors;
  TimeOptions times;
  std::string moment;
  std::vector<std::string> functions;
  std::string step;
  bool stepped = false;
  bool is_for_excel = false;
  bool raw = false;
  bool any_quality = false;
  std::size_t limit = 200;
  std::size_t last = 0;  ///< of a list of events: only these; 0: all
  ChartSize chart;
  std::string station;
  std::vector<std::string> kinds;
};
using HistoryOptionsPointer = std::shared_ptr<HistoryOptions>;

/// Adds --stepped to a command that has --function.
void add_stepped_option(CLI::App& command, Invocation& invocation,
                        const HistoryOptionsPointer& options);

/// SENSOR, or several.
enum class Sensors : bool { kOne, kSeveral };
void add_sensors(CLI::App& command, HistoryOptions& options, Sensors how_many);

// ---- commands

struct HistoryCommand {
  /// Finds a wrong use before any site is asked; may be empty.
  std::function<Result<void>()> check = nullptr;
  std::function<task::Task<Exit>(Context context)> run = nullptr;
  bool changes = false;  ///< these as in Invocation
  bool follows = false;
  bool foresees = false;
};
CLI::App* add_history_command(CLI::App& history, Invocation& invocation, const std::string& name,
                              const std::string& description, const HistoryCommand& command);

/// Says it if readings of these sensors in that time were corrected: answers have them as stored.
task::Task<void> note_corrections(Context context, std::vector<std::string> sensors,
                                  TimeRange range);

template <typename Question>
using Show = void (*)(const Context& context, const Question& question,
                      const typename Question::Answer& answer);

template <typename Question>
task::Task<Exit> ask_and_show(Context context, Result<Question> question, Show<Question> show) {
  if (!question) co_return failed(context, question.error(), false);
  const auto answer = co_await query_store(context, *question);
  if (!answer) co_return failed(context, answer.error(), false);
  show(context, *question, *answer);
  if constexpr (requires { question->sensors; }) {
    const TimeRange range{question->from, question->to};
    co_await note_corrections(context, question->sensors, range);
  }
  co_return Exit::kOk;
}

/// A command that asks one question and shows its answer.
template <typename Question>
CLI::App* add_question(CLI::App& history, Invocation& invocation,
                       const HistoryOptionsPointer& options, const std::string& name,
                       const std::string& description,
                       Result<Question> (*question_of)(const HistoryOptions& options),
                       Show<Question> show) {
  HistoryCommand command;
  command.check = [options, question_of] {
    const auto question = question_of(*options);
    return question ? Result<void>() : std::unexpected(question.error());
  };
  command.run = [options, question_of, show](Context context) {
    return ask_and_show(std::move(context), question_of(*options), show);
  };
  return add_history_command(history, invocation, name, description, command);
}

// ---- changes

/// --by: the user's name.
void add_who(CLI::App& command, std::string& who);

/// The change as of now, by the user if it names no person. Errors: those of sensors::Client.
task::Task<Result<wire::Message>> send_change(Context context, sensors::ChangeRequest change);
/// The same, and prints the outcome: `done` if it succeeds.
task::Task<Exit> change_history(Context context, sensors::ChangeRequest change, std::string done);

/// For what members of the first release do not understand. Errors: kRefused: the plant still has
/// such members (platform/base/levels.md); `what`: "readings can be taken back".
task::Task<Result<void>> check_level(Context context, std::string what);

/// Completes a change by the sensors that there are, and returns what to print once it is made.
using Complete = Result<std::string> (*)(sensors::ChangeRequest& change,
                                         const std::vector<sensors::ListedSensor>& known);
/// As the store describes the sensor. Errors: kRefused: there is none of that name.
Result<sensors::SensorInfo> find_sensor(const std::vector<sensors::ListedSensor>& known,
                                        const std::string& name);
task::Task<Exit> complete_and_change(Context context, sensors::ChangeRequest change,
                                     Complete complete);

}  // namespace cohort::cli
