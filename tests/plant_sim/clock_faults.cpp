// Faults of the hosts' clocks, and the checks of due dates and lost periods.
#include "platform/base/feature_table.h"
#include "services/clients/operators/service_call.h"
#include "services/clients/scheduling/api.h"
#include "tests/plant_sim/faults.h"

namespace cohort::plant_sim {

namespace {

constexpr Duration kClockYear = std::chrono::days(365);
/// The plant notices a step of its clock from this size on.
constexpr Duration kDateTolerance = seconds(2);

DueDates due_dates(const scheduling::SchedulingState& state) {
  DueDates dates;
  for (const auto& [name, lot] : state.book().book().active)
    dates[name] = {state.restart_info()->wall_at(lot.due_ms), lot.wafers};
  return dates;
}

/// Follows a lot through its merges. If it has been archived, searches for its wafers instead.
const dispatch::Lot* find_successor(const dispatch::Book& book, const std::string& name,
                                    const std::vector<dispatch::Wafer>& wafers) {
  const dispatch::Lot* lot = book.lot(name);
  while (lot != nullptr && !lot->into.empty()) lot = book.lot(lot->into);
  if (lot != nullptr) return lot;
  for (const auto& [unused, active] : book.active) {
    if (std::ranges::find_first_of(active.wafers, wafers, &dispatch::Wafer::is_same) !=
        active.wafers.end())
      return &active;
  }
  return nullptr;
}

task::Task<void> send_clock_confirmation(Program* terminal) {
  client::Message command = scheduling::message_of(dispatch::ConfirmClock{"the clock is right"});
  static_cast<void>(co_await services::operators::command_service(
      *terminal->process, scheduling::kGroup, scheduling::kUpdateEntry, std::move(command),
      services::operators::Person()));
}

}  // namespace

void Faults::restart_with_clock_error(Duration error) {
  for (const auto& [site, unused] : context_.world.sites()) {
    cluster_.power_off(site);
    later(millis(500), [this, site] { cluster_.power_on(site); });
  }
  context_.clock_error = error;
  context_.unmeasured_outages.push_back(context_.now());
  judge_.end_expired_shelves();
}

void Faults::check_due_dates(const DueDates& before) {
  // A merge gives a lot the earliest due date of its parts.
  DueDates expected = before;
  for (const auto& [name, due] : before) {
    const dispatch::Lot* const lot = find_successor(cluster_.book(), name, due.wafers);
    if (lot != nullptr && expected.contains(lot->id))
      expected[lot->id].date = std::min(expected[lot->id].date, due.date);
  }
  for (const auto& [name, due] : due_dates(cluster_.state())) {
    const auto known = expected.find(name);
    if (known == expected.end()) continue;
    if (std::chrono::abs(Duration(due.date.ns - known->second.date.ns)) > kDateTolerance)
      context_.fail("dates", "the due date of lot {} has moved with the clock", name);
  }
}

void Faults::end_clock_fault(const DueDates& before) {
  const auto check = [=, this] {
    check_due_dates(before);
    end_data_fault();
  };
  when([this] { return cluster_.is_complete(); }, check);
}

/// The clocks jump years ahead. They are corrected while the plant runs, or while it is down.
bool Faults::set_clocks_ahead(Random& random) {
  if (!cluster_.book().rules().has(feature::kClockChecks)) return false;
  is_recovering_ = true;
  const Duration error = random.between(2, 30) * kClockYear;
  const bool restarts = random.chance(0.5);
  const Duration length = random.duration_ms(1'000, 6'000);
  // Commands that are under way may still change due dates.
  later(seconds(2), [=, this] {
    const auto before = due_dates(cluster_.state());
    context_.clock_error = error;
    judge_.end_expired_shelves();
    later(length, [=, this] {
      judge_.end_expired_shelves();
      if (cluster_.live_state() != nullptr) check_due_dates(before);
      if (restarts) restart_with_clock_error({});
      context_.clock_error = {};
      expect_lost_period(services::catalog::loss::kClock, {});
      end_clock_fault(before);
      if (!restarts) return;
      const auto is_confirmed = [this] {
        for (Program* const terminal : cluster_.find(kTerminal))
          terminal->scheduler.spawn(send_clock_confirmation(terminal));
        return cluster_.live_state() != nullptr;
      };
      when(is_confirmed, [] {});
    });
  });
  return true;
}

/// All hosts start with a date long ago, until a time server corrects it.
bool Faults::boot_with_dead_battery(Random& random) {
  if (!cluster_.book().rules().has(feature::kClockChecks)) return false;
  is_recovering_ = true;
  const Duration error = -random.pick<Duration>({std::chrono::days(2), 27 * kClockYear});
  const Duration length = random.duration_ms(3'000, 12'000);
  later(seconds(2), [=, this] {
    const auto before = due_dates(cluster_.state());
    restart_with_clock_error(error);
    later(length, [=, this] {
      if (cluster_.live_state() != nullptr)
        context_.fail("dates", "the plant has started before the date of its last entry");
      context_.clock_error = {};
      end_clock_fault(before);
    });
  });
  return true;
}

void Faults::expect_lost_period(std::string_view cause, WallTime since) {
  const auto check = [=, this, now = context_.wall_now()] {
    const dispatch::Book& book = cluster_.book();
    if (!book.rules().has(feature::kLostPeriods) || context_.scenario.has("upgrade")) return;
    const bool is_recorded = std::ranges::any_of(book.recovery.lost_periods, [&](const auto& each) {
      const bool spans_loss =
          each.from.ns <= since.ns + kDateTolerance.count() && each.until >= now;
      return each.cause == cause && each.is_open() && (since.ns == 0 || spans_loss);
    });
    if (!is_recorded) context_.fail("lost-period", "no open period covers the {}", cause);
  };
  when([this] { return cluster_.is_complete(); }, check);
}

}  // namespace cohort::plant_sim
