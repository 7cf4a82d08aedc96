#include "services/plant_book/report.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "services/plant_book/dispatch_list.h"
#include "services/plant_book/rules/rules.h"
#include "services/plant_book/rules/tool_usage.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/state/stockers.h"

namespace cohort::services::dispatch {
namespace {

void count_lots(const Book& book, PlantReport& report) {
  const ArchiveStats& gone = book.archive.past;
  report.finished = gone.finished;
  report.cancelled = gone.cancelled;
  report.longest_cycle_ms = gone.longest_cycle_ms;
  PlantTime cycles = gone.cycles_ms;
  for (const auto& [id, lot] : book.past) {
    if (lot.state != LotState::kFinished) {
      ++report.cancelled;
      continue;
    }
    ++report.finished;
    const PlantTime cycle = lot.finished_ms - lot.released_ms;
    cycles += cycle;
    report.longest_cycle_ms = std::max(report.longest_cycle_ms, cycle);
  }
  if (report.finished > 0) {
    report.mean_cycle_ms = cycles / static_cast<PlantTime>(report.finished);
  }
  const GenealogyCounters& counters = book.counters.genealogy;
  report.split = counters.lots_split;
  report.merged = counters.lots_merged;
  report.scrapped = counters.lots_scrapped;
  report.wafers_scrapped = counters.wafers_scrapped;
  report.started = report.released - report.split;
  report.cancelled_only = report.cancelled - report.merged - report.scrapped;
  report.in_progress = book.active.size();
}

void set_window(const Book& book, const Queues& queues, PlantReport& report) {
  PlantTime first = book.now_ms;
  PlantTime last = book.archive.past.last_closed_ms;
  const bool has_past = book.archive.past.finished + book.archive.past.cancelled > 0;
  if (has_past) first = book.archive.past.first_released_ms;
  if (!book.active.empty()) first = std::min(first, *queues.start_times().begin());
  for (const auto& [id, lot] : book.past) {
    first = std::min(first, lot.released_ms);
    last = std::max(last, lot.finished_ms);
  }
  report.from_ms = first;
  const bool empty = book.plan.empty() && book.active.empty() && (has_past || !book.past.empty());
  report.to_ms = empty ? last : book.now_ms;
}

/// Returns the time that the station has spent on its current job. BookStation::busy_ms gains this
/// time when the job ends.
PlantTime running_time(const Book& book, const BookStation& station) {
  const auto found = book.orders.find(station.order);
  return found == book.orders.end() ? 0 : elapsed_job_time(book, found->second);
}

}  // namespace

PlantReport totals_of(const PlantBook& plant) {
  const Book& book = plant.book();
  PlantReport report;
  report.now_ms = book.now_ms;
  report.planned = book.plan.size();
  report.released = book.counters.lots_released;
  report.short_batches = book.counters.short_batches;
  report.queue_limits_exceeded = book.counters.queue_limits_exceeded;
  report.duplicates_refused = book.counters.duplicates_refused;
  report.results_repeated = book.counters.results_repeated;
  report.orders_done = book.counters.orders_done;
  report.orders_failed = book.counters.orders_failed;
  count_lots(book, report);
  report.held = plant.queues().held().size();
  set_window(book, plant.queues(), report);
  return report;
}

double UtilizationMeter::of(const BookStation& station) {
  if (stations::WorkingHours hours = hours_of(book_, station); hours != hours_) {
    hours_ = std::move(hours);
    period_ms_ = calendar_of(book_, hours_).worked(totals_.from_ms, totals_.to_ms);
  }
  const PlantTime running_ms = running_time(book_, station);
  PlantTime busy_ms = station.busy_ms + running_ms;
  if (!hours_.is_continuous()) {
    busy_ms -= station.off_shift_ms +
               off_shift_time(book_, station, book_.now_ms - running_ms, book_.now_ms);
  }
  return std::min(
      1.0, static_cast<double>(busy_ms) / static_cast<double>(std::max<PlantTime>(1, period_ms_)));
}

PlantReport report_of(const PlantBook& plant) {
  const Book& book = plant.book();
  PlantReport report = totals_of(plant);
  UtilizationMeter utilization(book, report);
  for (const BookStation& station : book.stations) {
    StationReport& row = report.stations.emplace_back();
    row.station = station.name;
    row.family = book.family_of(station).name;
    row.jobs = station.jobs;
    row.busy_ms = station.busy_ms;
    row.running_ms = running_time(book, station);
    row.utilisation = utilization.of(station);
    const auto times = station.log.times(book.now_ms);
    for (std::size_t state = 0; state < times.size(); ++state) {
      row.times.push_back({std::string(words(EquipmentState{})[state]), times[state]});
    }
    row.failures = station.log.failures;
    row.reliability = reliability_of(station.log, book.now_ms);
  }
  return report;
}

PlantTime busy_between(const Book& book, std::string_view station, PlantTime from_ms,
                       PlantTime to_ms) {
  PlantTime busy = 0;
  std::set<std::uint64_t> counted;  // a batch is one job
  for (const auto* lots : {&book.active, &book.past}) {
    for (const auto& [id, lot] : *lots) {
      for (const StepRecord& record : lot.history) {
        if (record.station != station || !counted.insert(record.order).second) continue;
        busy += std::max<PlantTime>(
            0, std::min(record.completed_ms, to_ms) - std::max(record.started_ms, from_ms));
      }
    }
  }
  return busy;
}

const std::string& reported_area(const Book& book, const Lot& lot) {
  const bool is_carried = book.model.has_manual_transport && !is_over(lot.state);
  return is_carried && !book.is_done(lot) ? book.next_area(lot) : lot.area;
}

std::optional<PlantTime> open_deadline(const Lot& lot) {
  std::optional<PlantTime> first;
  for (const QueueTimer& timer : lot.timers) {
    if (timer.to_step == lot.step && lot.state == LotState::kProcessing) continue;
    first = std::min(timer.until_ms, first.value_or(timer.until_ms));
  }
  return first;
}

std::uint8_t confirmed_port(const Book& book, const Lot& lot) {
  const auto found = book.orders.find(lot.order);
  if (found == book.orders.end()) return 0;
  const Order& order = found->second;
  const auto index =
      static_cast<std::size_t>(std::ranges::find(order.lots, lot.id) - order.lots.begin());
  return index < order.track_in.ports.size() ? order.track_in.ports[index] : std::uint8_t{0};
}

std::vector<std::size_t> queue_lengths(const PlantBook& plant) {
  const Book& book = plant.book();
  const Queues& queues = plant.queues();
  std::size_t awaiting_move = 0;
  for (const auto& [family, lots] : queues.awaiting_move()) awaiting_move += lots->size();
  std::vector<std::size_t> lengths(book.stations.size());
  for (std::size_t number = 0; number < book.model.families.size(); ++number) {
    const stations::Family& family = book.model.families[number];
    const auto entries = book.stations.of_family(number);
    if (stations::moves_carriers(family.kind)) {
      for (const std::size_t index : entries) lengths[index] = awaiting_move;
    } else if (family.kind == stations::EquipmentKind::kStocker) {
      const std::string& area = book.model.layout.areas[family.area];
      for (const std::size_t index : entries) lengths[index] = queues.places().stocker(area)->taken;
    } else {
      count_tool_queues(book, queues, number, lengths);
    }
  }
  return lengths;
}

}  // namespace cohort::services::dispatch
