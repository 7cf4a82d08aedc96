/// `cohort history references`: lists the saved reference sets.
#include <CLI/CLI.hpp>

#include "sensors/runs/reference_set.h"
#include "services/programs/cli/history/run_selection.h"

namespace cohort::cli {

namespace {

task::Task<Exit> list_references(Context context) {
  using Row = sensors::ReferenceSet;
  const sensors::ReferencesQuery query;
  const auto answer = co_await query_store(context, query);
  if (!answer) co_return failed(context, answer.error(), false);
  if (answer->sets.empty() && !context.json) {
    context.line("no reference sets; create one with cohort history save-reference");
    co_return Exit::kOk;
  }
  show_rows(context, answer->sets,
            {{"STATION", &Row::station},
             {"RECIPE", &Row::recipe},
             {"RUNS", &Row::run_count},
             {"FIRST RUN", &Row::first_run},
             {"LAST RUN", &Row::last_run},
             {"NAMES", &Row::pattern},
             {"LABEL", &Row::label},
             {"SAVED", [](const Row& row) { return moment_text(row.saved); }},
             {"BY", &Row::who},
             {"EXCLUDED", [](const Row& row) { return text_of(row.excluded_runs); }}});
  co_return Exit::kOk;
}

}  // namespace

void add_references_command(CLI::App& history, Invocation& invocation) {
  add_history_command(history, invocation, "references",
                      "List the saved reference sets for run comparisons",
                      {.run = list_references});
}

}  // namespace cohort::cli
