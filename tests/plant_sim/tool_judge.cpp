#include "tests/plant_sim/tool_judge.h"

#include "tests/plant_sim/tracked_wafer.h"

namespace cohort::plant_sim {

namespace {

/// Returns true if the lot may interrupt a tool's minimum run at the given time.
bool may_force_setup(const dispatch::Book& book, const dispatch::Lot& lot, PlantTime at_ms) {
  const bool has_limit =
      std::ranges::any_of(book.route_of(lot).queue_limits, [&](const stations::QueueLimit& limit) {
        return limit.from_step < lot.step && lot.step <= limit.to_step;
      });
  const int max_wait_hours = lot.priority == dispatch::Priority::kNormal ? 24 : 4;
  const PlantTime since_ms = dispatch::last_started_ms(lot);
  return has_limit || !lot.ports.at.empty() ||
         at_ms - since_ms >= max_wait_hours * stations::kPlantHour;
}

}  // namespace

void ToolJudge::reset_log(const stations::Station& station, const dispatch::Book& book) {
  ToolLog log{station_model(book.model, station), book.counters.orders_created + 1};
  for (const stations::PmPlan& plan : log.model.family.pm_plans) {
    // Staggering delays the first PM by less than one period.
    log.pm_due[plan.name] = (plan.by_wafers ? 0 : book.now_ms) + plan.first + plan.period;
  }
  logs_.insert_or_assign(station.name, std::move(log));
}

void ToolJudge::exempt(const char* reason, const std::string& tool) {
  const stations::Family& family = logs_.at(tool).model.family;
  if (!family.pm_plans.empty()) context_.exempt("pm", reason, tool);
  if (family.setup_table.min_run_lots > 0) context_.exempt("setup", reason, tool);
}

void ToolJudge::on_data_loss() {
  for (const auto& [tool, log] : logs_) exempt("data was lost", tool);
  logs_.clear();
  urgent_orders_.clear();
}

void ToolJudge::observe_orders(const dispatch::Book& book) {
  for (const auto& [id, order] : book.orders) {
    if (order.kind != dispatch::OrderKind::kStep || order.started) continue;
    for (const std::string& lot : order.lots) {
      if (may_force_setup(book, book.active.at(lot), order.created_ms)) urgent_orders_.insert(id);
    }
  }
}

/// A tool wears regardless of what its PM plans are called, and a new period counts from the last
/// PM.
bool ToolJudge::follow_edit(ToolLog& log, const stations::Station& station,
                            const dispatch::Book& book) {
  stations::StationModel edited = station_model(book.model, station);
  if (edited.family == log.model.family && edited.recipes == log.model.recipes) return true;
  const std::vector<stations::PmPlan>& plans = edited.family.pm_plans;
  stations::Family expected = log.model.family;
  if (edited.recipes != log.model.recipes || plans.size() != expected.pm_plans.size()) return false;
  std::map<std::string, std::int64_t> pm_due;
  for (std::size_t i = 0; i < plans.size(); ++i) {
    stations::PmPlan& plan = expected.pm_plans[i];
    pm_due[plans[i].name] = log.pm_due.at(plan.name) - plan.period + plans[i].period;
    const bool is_renamed = plan.name != plans[i].name;
    plan.name = plans[i].name;
    if (is_renamed || plans[i].period > plan.period) continue;
    plan.period = plans[i].period;
    plan.first = std::min(plan.first, plan.period);
  }
  if (expected != edited.family) return false;
  log.model = std::move(edited);
  log.pm_due = std::move(pm_due);
  log.first_pm_order = book.counters.orders_created + 1;
  return true;
}

void ToolJudge::observe(const dispatch::Book& book) {
  if (logs_.empty() || book.model != model_) {
    model_ = book.model;
    for (auto each = logs_.begin(); each != logs_.end();) {
      const stations::Station* const station = model_.station(each->first);
      const bool is_kept = station != nullptr && follow_edit(each->second, *station, book);
      if (station != nullptr && !is_kept) exempt("its family was edited", each->first);
      each = is_kept ? std::next(each) : logs_.erase(each);
    }
    for (const stations::Station& station : model_.stations) {
      if (!logs_.contains(station.name)) reset_log(station, book);
    }
  }
  for (const auto& [id, lot] : book.active) {
    const stations::Station* const station = model_.station(lot.question.station);
    if (station == nullptr) continue;
    exempt("a job's outcome is unknown", station->name);
    reset_log(*station, book);
  }
  for (const auto& [id, sign_off] : sign_offs_) {
    if (!logs_.contains(sign_off.station)) continue;
    ToolLog& log = logs_.at(sign_off.station);
    for (const stations::PmPlan& plan : log.model.family.pm_plans) {
      if (plan.name != sign_off.plan) continue;
      const std::int64_t due = (plan.by_wafers ? log.wafers : book.now_ms) + plan.period;
      log.pm_due[plan.name] = std::max(log.pm_due[plan.name], due);
    }
  }
}

void ToolJudge::on_command(std::uint64_t id, const dispatch::Command& command,
                           const dispatch::Book& book) {
  observe(book);
  if (const auto* sign_off = std::get_if<dispatch::CompletePm>(&command))
    sign_offs_[id] = *sign_off;
  const auto* const qualify = std::get_if<dispatch::QualifyTool>(&command);
  if (qualify != nullptr && qualify->is_qualified) qualifications_[id] = *qualify;
}

void ToolJudge::on_refusal(std::uint64_t id) {
  sign_offs_.erase(id);
  qualifications_.erase(id);
}

void ToolJudge::on_confirmation(std::uint64_t id, const dispatch::Book& book) {
  observe(book);
  sign_offs_.erase(id);
}

ToolJudge::ToolLog* ToolJudge::find_log(const PhysicalJob& job, const dispatch::Book& book) {
  if (job.is_move() || !book.orders.contains(job.order)) return nullptr;
  observe(book);
  const auto found = logs_.find(job.job.station);
  if (found == logs_.end() || job.order < found->second.first_order) return nullptr;
  return found->second.model.recipe(job.job.recipe) == nullptr ? nullptr : &found->second;
}

void ToolJudge::on_request(const PhysicalJob& job, const dispatch::Book& book) {
  const ToolLog* const log = find_log(job, book);
  if (log == nullptr) return;
  const stations::Recipe& recipe = *log->model.recipe(job.job.recipe);
  check_qualification(job.job, recipe);
  check_batch(book.orders.at(job.order), recipe);
  check_cascade(*log, job, book);
}

void ToolJudge::on_start(const PhysicalJob& job, const dispatch::Book& book) {
  ToolLog* const log = find_log(job, book);
  if (log == nullptr) return;
  const bool joins_batch =
      job.is_manual && !log->jobs.empty() && log->jobs.back()->order == job.order;
  if (!joins_batch) {
    check_setup(*log, job, book);
    check_pm(*log, book.orders.at(job.order));
  }
  for (const Carrier& carrier : job.carriers) log->wafers += std::ssize(carrier.wafers);
  if (!joins_batch && !log->jobs.empty() && log->jobs.back()->state == stations::JobState::kRunning)
    context_.count("cascaded jobs");
  log->jobs.push_back(&job);
}

/// Checks the plant file's list. The checker `start` covers tools that a person has disqualified.
void ToolJudge::check_qualification(const stations::Job& job, const stations::Recipe& recipe) {
  if (recipe.qualified_tools.empty()) return;
  context_.count("qualifications checked");
  if (contains(recipe.qualified_tools, job.station)) return;
  for (const auto& [id, qualify] : qualifications_) {
    if (qualify.station == job.station && qualify.recipe == job.recipe) return;
  }
  context_.fail("qualification", "{} receives job {}, but is not qualified for {}", job.station,
                job.key, job.recipe);
}

void ToolJudge::check_batch(const dispatch::Order& order, const stations::Recipe& recipe) {
  if (recipe.min_batch_lots == 0 && recipe.max_batch_lots == 0) return;
  context_.count("batch limits checked");
  const std::size_t size = order.lots.size();
  if (recipe.max_batch_lots != 0 && size > recipe.max_batch_lots) {
    context_.fail("batch", "{} receives {} lots; the maximum for {} is {}", order.station, size,
                  recipe.name, recipe.max_batch_lots);
  }
  if (order.track_in.is_tracked_in) return;  // The size of the batch is the operator's choice.
  if (recipe.min_batch_lots != 0 && order.short_batch != (size < recipe.min_batch_lots)) {
    context_.fail("batch", "{} lots at {} count as a {} batch; the minimum is {}", size,
                  order.station, order.short_batch ? "partial" : "full", recipe.min_batch_lots);
  }
}

void ToolJudge::check_cascade(const ToolLog& log, const PhysicalJob& job,
                              const dispatch::Book& book) {
  const auto fail = [&](const char* problem) {
    context_.fail("cascade", "{} is busy and receives job {}, {}", job.job.station, job.job.key,
                  problem);
  };
  std::vector<const PhysicalJob*> inside;
  for (const PhysicalJob* const other : log.jobs) {
    if (other->job.key == job.job.key || (job.is_manual && other->order == job.order)) return;
    if (other->state == stations::JobState::kRunning && book.orders.contains(other->order))
      inside.push_back(other);
  }
  if (inside.empty()) return;
  if (inside.size() > 1) return fail("which is its third");
  const PhysicalJob& first = *inside.front();
  const PlantTime interval_ms = log.model.recipe(first.job.recipe)->cascade_ms;
  if (interval_ms == 0) return fail("but the running recipe does not cascade");
  if (context_.now() + kClockTolerance < first.sent_at + true_duration(interval_ms))
    return fail("before the cascade interval has passed");
  if (!first.supplies.reticle.empty() || !job.supplies.reticle.empty())
    return fail("and one of the jobs uses a reticle");
  const std::string& setup = log.model.recipe(job.job.recipe)->setup;
  if (!setup.empty() && !log.setup.empty() && setup != log.setup) fail("which needs another setup");
}

void ToolJudge::check_setup(ToolLog& log, const PhysicalJob& job, const dispatch::Book& book) {
  const std::string& setup = log.model.recipe(job.job.recipe)->setup;
  if (!setup.empty() && !log.setup.empty() && setup != log.setup) {
    const dispatch::Order& order = book.orders.at(job.order);
    const auto may_force = [&](const std::string& lot) {
      return may_force_setup(book, book.active.at(lot), order.created_ms);
    };
    const bool is_forced =
        urgent_orders_.contains(order.id) || std::ranges::any_of(order.lots, may_force);
    if (log.lots_to_run > 0 && !is_forced && !order.track_in.is_tracked_in) {
      context_.fail("setup", "{} changes from {} to {}, {} lots before the end of its minimum run",
                    job.job.station, log.setup, setup, log.lots_to_run);
    }
    context_.count("setup changes");
    log.lots_to_run = log.model.family.setup_table.min_run_lots;
  }
  if (!setup.empty()) log.setup = setup;
  log.lots_to_run -= std::ssize(job.job.lots);
}

void ToolJudge::check_pm(ToolLog& log, const dispatch::Order& order) {
  Duration idle_since{0};
  for (const PhysicalJob* const job : log.jobs) {
    const bool is_running = job->state == stations::JobState::kRunning;
    idle_since = std::max(idle_since, is_running ? context_.now() : job->ended_at);
  }
  for (const stations::PmPlan& plan : log.model.family.pm_plans) {
    const std::int64_t usage = plan.by_wafers ? log.wafers : order.created_ms;
    std::int64_t& due = log.pm_due[plan.name];
    // A PM without sign-off is visible only as idle time.
    const bool was_idle =
        context_.now() + kClockTolerance >= idle_since + true_duration(plan.length_ms);
    if (!plan.needs_sign_off && was_idle) due = std::max(due, usage + plan.period);
    context_.count("PM plans checked");
    if (usage < due || order.id < log.first_pm_order) continue;
    context_.fail("pm", "{} gets order {} at {} {}, but PM {} was due by {}", order.station,
                  order.id, usage, plan.by_wafers ? "wafers" : "ms", plan.name, due);
  }
}

}  // namespace cohort::plant_sim
