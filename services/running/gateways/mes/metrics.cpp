#include "services/running/gateways/mes/metrics.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <string_view>
#include <utility>

namespace cohort::services::gateways {
namespace {

struct Figure {
  const char* field;  ///< of scheduling's report
  const char* metric;
  const char* type;
  const char* help;
};
constexpr std::array<Figure, 8> kFigures{{
    {"in_progress", "cohort_lots_in_progress", "gauge", "WIP, in lots"},
    {"held", "cohort_lots_held", "gauge", "Lots on hold"},
    {"released", "cohort_lots_released_total", "counter", "Lots started"},
    {"finished", "cohort_lots_finished_total", "counter", "Lots completed"},
    {"cancelled", "cohort_lots_cancelled_total", "counter", "Lots cancelled"},
    {"orders_done", "cohort_orders_done_total", "counter", "Jobs completed"},
    {"orders_failed", "cohort_orders_failed_total", "counter", "Jobs failed"},
    {"queue_limits_exceeded", "cohort_queue_limits_exceeded_total", "counter",
     "Queue-time limit violations"},
}};

std::string metric_label(const char* name, std::string_view value) {
  std::string text = fmt::format("{}=\"", name);
  for (const char c : value) {
    if (c == '\\' || c == '"' || c == '\n') text += '\\';
    text += c == '\n' ? 'n' : c;
  }
  return text + '"';
}

/// Writes the samples of one metric, after a header that is omitted if there are none.
class MetricWriter {
 public:
  MetricWriter(std::string& out, const char* name, const char* help, const char* type = "gauge")
      : out_(out),
        name_(name),
        header_(fmt::format("# HELP {0} {1}\n# TYPE {0} {2}\n", name, help, type)) {}

  void add(const std::string& labels, auto value) {
    out_ += std::exchange(header_, {});
    out_ += labels.empty() ? fmt::format("{} {}\n", name_, value)
                           : fmt::format("{}{{{}}} {}\n", name_, labels, value);
  }

 private:
  std::string& out_;
  const char* name_;
  std::string header_;
};

std::int64_t seconds_since(WallTime time, WallTime now) {
  return std::max<std::int64_t>(0, (now.ns - time.ns) / 1'000'000'000);
}

void write_production(const PlantMetrics& plant, std::string& out) {
  for (const Figure& figure : kFigures) {
    if (!plant.report.has(figure.field)) continue;
    MetricWriter(out, figure.metric, figure.help, figure.type)
        .add("", plant.report.integer(figure.field));
  }
  MetricWriter busy(out, "cohort_station_busy_seconds_total",
                    "Productive time per station, in plant seconds", "counter");
  for (const wire::Message& station : plant.report.list("stations")) {
    busy.add(metric_label("station", station.text("station")),
             fmt::format("{:.3f}", static_cast<double>(station.integer("busy_ms")) / 1000));
  }
  MetricWriter states(out, "cohort_station_state", "1 for the station's current state, else 0");
  for (const scheduling::StationRow& row : plant.stations) {
    const std::string labels =
        metric_label("station", row.station) + "," + metric_label("family", row.family) + ",";
    for (const std::string_view state : words(dispatch::EquipmentState{})) {
      states.add(labels + metric_label("state", state), int{row.state == state});
    }
  }
}

void write_alarms(const alarms::Alarms& all, std::string& out) {
  const auto write = [&](const char* name, const char* help, auto counts) {
    MetricWriter metric(out, name, help);
    for (int priority = 1; priority <= 4; ++priority) {
      metric.add(metric_label("priority", std::to_string(priority)),
                 std::ranges::count_if(all.alarms, [&](const alarms::AlarmRow& row) {
                   return row.priority == priority && counts(row);
                 }));
    }
  };
  write("cohort_alarms_active", "Active alarms that are not shelved",
        [](const alarms::AlarmRow& row) { return row.active && row.state != "shelved"; });
  write("cohort_alarms_unacknowledged", "Active or cleared alarms that await acknowledgement",
        [](const alarms::AlarmRow& row) {
          return row.state == "unacknowledged" || row.state == "returned";
        });
}

void write_sites(const std::vector<remote_execution::Programs>& sites, std::string& out) {
  using remote_execution::Programs;
  const auto site_label = [](const Programs& site) {
    return metric_label("site", std::to_string(site.site));
  };
  MetricWriter free_space(out, "cohort_disk_free_bytes", "Free space on the data directory's disk");
  for (const Programs& site : sites) {
    if (site.disk_free_bytes) free_space.add(site_label(site), *site.disk_free_bytes);
  }
  MetricWriter size(out, "cohort_disk_size_bytes", "Size of the data directory's disk");
  for (const Programs& site : sites) {
    if (site.disk_total_bytes) size.add(site_label(site), *site.disk_total_bytes);
  }
  MetricWriter backup(out, "cohort_last_backup_timestamp_seconds",
                      "Time of the last verified backup; 0 if there is none yet");
  for (const Programs& site : sites) {
    if (site.last_backup) backup.add(site_label(site), site.last_backup->ns / 1'000'000'000);
  }
  MetricWriter expiry(out, "cohort_certificate_expiry_timestamp_seconds",
                      "Earliest expiry of the certificate files; 0 if they are unusable");
  for (const Programs& site : sites) {
    for (const remote_execution::CertificateRow& row : site.certificates) {
      // After a rejected replacement, the row has the date of the files that are still in memory.
      const WallTime expires = row.problem.empty() ? row.expires.value_or(WallTime{}) : WallTime{};
      expiry.add(site_label(site) + "," + metric_label("use", row.use), expires.ns / 1'000'000'000);
    }
  }
}

void write_history(const PlantMetrics& plant, std::string& out) {
  using retention::ClassReport;
  constexpr std::int64_t kDaySeconds = 86'400;
  const auto labels = [](const ClassReport& report) {
    return metric_label("site", std::to_string(report.site.value)) + "," +
           metric_label("class", report.name);
  };
  MetricWriter stored(out, "cohort_history_stored_seconds", "Age of the oldest stored data");
  for (const ClassReport& report : plant.history) {
    // Expiry can cut into the oldest hour.
    const WallTime from = std::max(report.oldest, report.state.complete_from);
    stored.add(labels(report), report.oldest.ns == 0 ? 0 : seconds_since(from, plant.now));
  }
  MetricWriter capacity(out, "cohort_history_capacity_seconds",
                        "Period of history that fits the budget at the current growth");
  for (const ClassReport& report : plant.history) {
    const std::optional<double>& days = report.forecast.days_that_fit;
    if (days) capacity.add(labels(report), std::round(*days * kDaySeconds));
  }
  MetricWriter minimum(out, "cohort_history_minimum_seconds", "Configured minimum of history");
  for (const ClassReport& report : plant.history) {
    minimum.add(labels(report), report.state.min_days * kDaySeconds);
  }
}

std::int64_t forwarding_lag_s(const wire::Message& sink, WallTime now) {
  if (sink.flag("has_all")) return 0;
  // A member that has just taken over has not delivered any reading yet.
  return seconds_since({sink.integer("newest_ns", sink.integer("since_ns", now.ns))}, now);
}

void write_forwarding(const PlantMetrics& plant, std::string& out) {
  const auto write = [&](MetricWriter metric, auto value_of) {
    for (const wire::Message& sink : plant.sinks) {
      metric.add(metric_label("sink", sink.text("sink")), value_of(sink));
    }
  };
  write({out, "cohort_forwarding_up", "1 if the sink's last delivery or check succeeded, else 0"},
        [](const wire::Message& sink) { return int{sink.text("state") == "working"}; });
  write({out, "cohort_forwarding_lag_seconds",
         "Age of the last delivered reading while there is a backlog, else 0"},
        [&plant](const wire::Message& sink) { return forwarding_lag_s(sink, plant.now); });
  write({out, "cohort_forwarding_rejected_readings_total", "Readings that the sink rejected",
         "counter"},
        [](const wire::Message& sink) { return sink.integer("refused"); });
}

void write_services(const PlantMetrics& plant, std::string& out) {
  MetricWriter members(out, "cohort_service_members", "Current members per service");
  for (const wire::Message& row : plant.services) {
    members.add(metric_label("service", row.text("service")), row.integer("members"));
  }
  MetricWriter minimum(out, "cohort_service_minimum_members", "Required members per service");
  for (const wire::Message& row : plant.services) {
    minimum.add(metric_label("service", row.text("service")), row.integer("minimum"));
  }
  MetricWriter sources(out, "cohort_metrics_source_up",
                       "1 if the source replied; otherwise its metrics are missing");
  for (const auto& [source, is_up] : plant.sources) {
    sources.add(metric_label("source", source), int{is_up});
  }
  MetricWriter responses(out, "cohort_mes_responses_total", "HTTP responses sent by this member",
                         "counter");
  for (const auto& [status, count] : plant.responses) {
    responses.add(metric_label("status", std::to_string(status)), count);
  }
}

}  // namespace

std::string metrics_text(const PlantMetrics& plant) {
  std::string out;
  write_production(plant, out);
  if (plant.alarms) write_alarms(*plant.alarms, out);
  write_sites(plant.sites, out);
  write_history(plant, out);
  write_forwarding(plant, out);
  write_services(plant, out);
  return out;
}

}  // namespace cohort::services::gateways
