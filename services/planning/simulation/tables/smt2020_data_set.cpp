#include "services/planning/simulation/tables/smt2020_data_set.h"

#include <fmt/format.h>

namespace cohort::services::simulation {
namespace {

constexpr std::string_view kWipFile = "WIP.txt";

}  // namespace

SmtDataSet::SmtDataSet(const Files& files, InputLog& log) : files_(&files), log_(&log) {
  if (!has("options.def")) return;
  // The file has no header, so the row that the reader takes for one is the first option.
  const ModelTable options(open_table_file(files, "options.def", log), {.separator = '\t'},
                           "an option and its value", log);
  if (!options.is_open()) return;
  const table::Row& first = options.source().layout().header;
  std::string_view option = first.text(0);
  read_option(option, first);
  for (const table::Row& row : options.rows()) {
    if (row.text(0) == "~") continue;
    if (!row.text(0).empty()) option = row.text(0);
    read_option(option, row);
  }
  log.note("options.def: only the start time and the lists of model files are used");
}

void SmtDataSet::read_option(std::string_view option, const table::Row& row) {
  const std::string_view value = row.text(1);
  const auto unsupported = [&](std::string_view what) {
    log_->warn_about_cell(fmt::format("options.def:{}: {}: '{}' is not supported and has no effect",
                                      row.line, option, what));
  };
  if (option == "SIM_START") {
    start_ = parse_smt2020_date(value);
    if (!start_) unsupported(value);
  }
  if ((option == "COMMENT_CHARACTER" && value != "~") ||
      (option == "SEQ_ADDS_SETUP_DELAYS" && value != "N") ||
      (table::is_one_of(option, {"USE_CALENDARS(Y/N)", "USE_PREV_MAIN_FILE(Y/N)"}) &&
       value != "Y")) {
    unsupported(value);
  }
  if (!option.ends_with("_FILES")) return;
  std::vector<std::string>& names = listed_[std::string(option)];
  const std::string_view name = row.text(2);
  if (name.empty() || name.starts_with('~') || value.starts_with('~') || value == "none") return;
  if (std::ranges::find(names, name) == names.end()) names.emplace_back(name);
  if (table::is_one_of(option, {"PMORDER_FILES", "OPERATOR_FILES", "BOM_FILES", "PROCESS_FILES"}))
    unsupported(name);
}

std::vector<std::string> SmtDataSet::select(std::string_view option, std::string_view standard,
                                            Need need) const {
  const auto listed = listed_.find(option);
  if (listed == listed_.end() || (listed->second.empty() && need == Need::kRequired)) {
    if (need == Need::kOptional && !has(standard)) return {};
    return {std::string(standard)};
  }
  std::vector<std::string> found;
  std::vector<std::string> missing;
  for (const std::string& name : listed->second) (has(name) ? found : missing).push_back(name);
  if (missing.empty()) return found;
  const std::string problem =
      fmt::format("options.def: {}: {} not found", option, fmt::join(missing, ", "));
  // Initial WIP is listed among the order files, but cannot replace them.
  const bool has_none = found.empty() || (found.size() == 1 && found.front() == kWipFile);
  if (has_none && has(standard)) {
    found.emplace(found.begin(), standard);
    log_->warn(fmt::format("{}; using {} instead", problem, standard));
  } else if (has_none && need == Need::kRequired) {
    log_->error(problem);
  } else {
    log_->warn(problem + "; the model is incomplete");
  }
  return found;
}

std::vector<std::string> SmtDataSet::select_orders() const {
  std::vector<std::string> names = select("ORDER_FILES", "order.txt", Need::kRequired);
  if (!listed_.contains("ORDER_FILES") && has(kWipFile)) names.emplace_back(kWipFile);
  return names;
}

std::vector<SmtRow> SmtDataSet::read(const std::vector<std::string>& names,
                                     const SmtColumns& columns) {
  std::vector<SmtRow> rows;
  for (const std::string& name : names) {
    const SmtTable& added = tables_.emplace_back(*files_, name, columns, *log_);
    rows.insert(rows.end(), added.rows().begin(), added.rows().end());
  }
  return rows;
}

void SmtDataSet::report_unread_files() const {
  std::vector<std::string_view> unread;
  for (const auto& [name, content] : *files_) {
    if (log_->was_read(name)) continue;
    unread.push_back(name);
    if (!listed_.contains("ORDER_FILES") && name.contains("order") && name.ends_with(".txt")) {
      log_->warn(name +
                 " is not used; to start its lots, list it under ORDER_FILES in options.def");
    }
  }
  if (!unread.empty()) log_->note(fmt::format("files not used: {}", fmt::join(unread, ", ")));
}

}  // namespace cohort::services::simulation
