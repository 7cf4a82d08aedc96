#include "services/running/scheduling/news/chart_wait_watch.h"

#include <algorithm>

#include "platform/base/text.h"
#include "platform/wire/message_fields.h"
#include "services/clients/alarms/api.h"

namespace cohort::services::scheduling {
namespace {

/// Adds a lot to its chart's alarm. The text recommends a command for the first lot.
void add_waiting_lot(std::map<std::string, news::PlantAlarm>& by_chart, const std::string& lot,
                     const dispatch::PendingCheck& check) {
  const auto [entry, is_new] = by_chart.try_emplace(check.chart);
  news::PlantAlarm& alarm = entry->second;
  if (is_new) {
    const catalog::Recommendation waive{"lots waive-check", {{"lot", lot}}};
    alarm = {"plant.chart." + check.chart, "chart " + check.chart,
             cut_text("blocks lots: its result is overdue; check the charts and sensors services, "
                      "or run: " +
                          format_command_line(waive),
                      alarms::kMaxTextBytes)};
    alarm.facts.station = check.station;
    alarm.facts.recommended = waive;
  }
  std::vector<std::string>& lots = alarm.facts.lots;
  if (lots.size() < catalog::AlarmFacts::kMaxLots && std::ranges::count(lots, lot) == 0) {
    lots.push_back(lot);
  }
}

}  // namespace

void ChartWaitWatch::update(const dispatch::PlantBook& plant, MonotonicTime now,
                            std::vector<NewsItem>& items) {
  const auto known_waits = std::exchange(waiting_since_, {});
  std::map<std::string, news::PlantAlarm> previous = std::exchange(raised_, {});
  delayed_.clear();
  for (const std::string& lot : plant.queues().with_pending_checks()) {
    for (const dispatch::WaferGroup& group : plant.book().active.at(lot).groups) {
      for (const dispatch::PendingCheck& check : group.past.pending_checks) {
        if (check.is_waived) continue;
        const auto known = known_waits.find({check.chart, check.order});
        const MonotonicTime since = known == known_waits.end() ? now : known->second;
        waiting_since_.try_emplace({check.chart, check.order}, since);
        add_waiting_lot(now - since >= kAlarmDelay ? raised_ : delayed_, lot, check);
      }
    }
  }
  for (const auto& [chart, alarm] : raised_) {
    delayed_.erase(chart);
    const auto before = previous.extract(chart);
    if (before && before.mapped() == alarm) continue;
    items.push_back({news::PlantAlarm::kSubject, wire::to_message(alarm)});
  }
  for (auto& [chart, alarm] : previous) {
    alarm.set = false;
    items.push_back({news::PlantAlarm::kSubject, wire::to_message(alarm)});
  }
}

std::vector<news::Standing> ChartWaitWatch::standing() const {
  std::vector<news::Standing> all;
  for (const auto* const by_chart : {&raised_, &delayed_}) {
    for (const auto& [chart, alarm] : *by_chart) {
      all.push_back({news::PlantAlarm::kSubject, wire::to_message(alarm), by_chart == &delayed_});
    }
  }
  return all;
}

}  // namespace cohort::services::scheduling
