// Goal: Prometheus accepts the metrics, and each example rule fires for its fault and for no other.
// Method: promtool evaluates the shipped rules on the text that the gateway would serve.
#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <fstream>
#include <functional>

#include "program/paths.h"
#include "services/running/gateways/mes/metrics.h"

using namespace cohort;
using namespace cohort::services;
using gateways::PlantMetrics;

namespace {

constexpr std::int64_t kSecond_ns = 1'000'000'000;
constexpr std::int64_t kDay_ns = 86'400 * kSecond_ns;

/// Returns a plant without faults. Its time is close to zero, where promtool's clock starts.
PlantMetrics healthy_plant() {
  PlantMetrics plant;
  plant.now = {10 * kDay_ns};
  plant.report.set("in_progress", 4);
  plant.services.emplace_back().set("service", "news").set("members", 2).set("minimum", 2);
  scheduling::StationRow& station = plant.stations.emplace_back();
  station.station = "Ma";
  station.family = "wet \"bench\" \\ 1";
  station.state = "scheduled-down";
  plant.alarms = alarms::Alarms{.alarms = {{.priority = 1, .state = "shelved", .active = true},
                                           {.priority = 2, .state = "acknowledged", .active = true},
                                           {.priority = 3, .state = "returned"}}};
  remote_execution::Programs& site = plant.sites.emplace_back();
  site.site = 1;
  site.disk_free_bytes = 11;
  site.disk_total_bytes = 100;
  site.certificates.push_back({.use = "site", .expires = WallTime{31 * kDay_ns}});
  retention::ClassReport& history = plant.history.emplace_back();
  history.site = SiteId{1};
  history.name = "readings";
  history.oldest = {7 * kDay_ns};
  history.state.min_days = 30;
  history.forecast.days_that_fit = 30;
  plant.sinks.emplace_back().set("sink", "db").set("state", "working").set("has_all", true);
  plant.sinks.back().set("newest_ns", kDay_ns).set("refused", 3);
  plant.sources["alarms"] = true;
  plant.responses[200] = 1;
  return plant;
}

/// Runs promtool. Returns an empty text if it succeeds, and its output otherwise.
QByteArray promtool_errors(const QStringList& arguments, const std::string& input = {}) {
  QProcess process;
  process.setProcessChannelMode(QProcess::MergedChannels);
  process.start("promtool", arguments);
  if (!process.waitForStarted()) return "promtool is not installed; run deploy/setup";
  process.write(input.c_str());
  process.closeWriteChannel();
  const bool has_passed = process.waitForFinished(60'000) && process.exitCode() == 0;
  return has_passed ? QByteArray() : "promtool failed: " + process.readAll();
}

/// Returns the samples of a scrape, by series with the labels that Prometheus adds.
std::map<QString, QString> samples_of(const PlantMetrics& plant, bool is_up) {
  std::map<QString, QString> samples{{"up{job=\"cohort\"}", is_up ? "1" : "0"}};
  const QString text = QString::fromStdString(gateways::metrics_text(plant));
  for (const QString& line : text.split('\n', Qt::SkipEmptyParts)) {
    if (line.startsWith('#')) continue;
    const QString series = line.section(' ', 0, -2);
    const QString open = series.endsWith('}') ? series.chopped(1) + "," : series + "{";
    samples[open + "job=\"cohort\"}"] = line.section(' ', -1);
  }
  return samples;
}

/// Describes a test in which the plant changes after five minutes, and only `alert` may fire.
QJsonObject rule_test(const QString& alert, const PlantMetrics& changed) {
  const auto before = samples_of(healthy_plant(), true);
  QJsonArray input;
  for (const auto& [series, value] : samples_of(changed, alert != "CohortUnreachable")) {
    input.append(
        QJsonObject{{"series", series}, {"values", before.at(series) + " " + value + "x90"}});
  }
  QJsonArray expected;
  if (!alert.isEmpty()) {
    expected.append(QJsonObject{{"labels", "{alertname=\"" + alert + "\"}"}, {"value", 1}});
  }
  const QJsonObject query{
      {"expr", "group by (alertname) (max_over_time(ALERTS{alertstate='firing'}[7h]))"},
      {"eval_time", "7h"},
      {"exp_samples", expected}};
  return {{"name", alert},
          {"interval", "5m"},
          {"input_series", input},
          {"promql_expr_test", QJsonArray{query}}};
}

}  // namespace

class TstMetrics : public QObject {
  Q_OBJECT
 private slots:
  void text_hasTheFigures_andPassesPromtool() {
    PlantMetrics plant = healthy_plant();
    plant.sinks.emplace_back().set("sink", "slow").set("newest_ns", plant.now.ns - 90 * kSecond_ns);
    plant.sinks.emplace_back().set("sink", "dead").set("since_ns", plant.now.ns - 40 * kSecond_ns);
    plant.sites[0].certificates.push_back(
        {.use = "mes", .expires = WallTime{31 * kDay_ns}, .problem = "mes.pem: damaged"});
    const std::string text = gateways::metrics_text(plant);
    for (const char* line :
         {R"(alarms_active{priority="1"} 0)", R"(alarms_active{priority="2"} 1)",
          R"(alarms_active{priority="3"} 0)", R"(alarms_unacknowledged{priority="3"} 1)",
          ("station_state{station=\"Ma\",family=\"wet \\\"bench\\\" \\\\ "
           "1\",state=\"scheduled-down\"} 1"),
          R"(history_stored_seconds{site="1",class="readings"} 259200)",
          R"(forwarding_lag_seconds{sink="db"} 0)", R"(forwarding_lag_seconds{sink="slow"} 90)",
          R"(forwarding_lag_seconds{sink="dead"} 40)", R"(forwarding_up{sink="dead"} 0)",
          R"(certificate_expiry_timestamp_seconds{site="1",use="mes"} 0)",
          R"(certificate_expiry_timestamp_seconds{site="1",use="site"} 2678400)"}) {
      QVERIFY2(text.contains("\ncohort_" + std::string(line) + "\n"), line);
    }
    QCOMPARE(promtool_errors({"check", "metrics"}, text), QByteArray());
  }

  void eachExampleRule_firesForItsFaultAlone() {
    QCOMPARE(promtool_errors(
                 {"check", "rules", tests::source_path("deploy/config/prometheus-alerts.yml")}),
             QByteArray());
    QJsonArray tests;
    const auto add = [&tests](const char* alert, const std::function<void(PlantMetrics&)>& change) {
      PlantMetrics plant = healthy_plant();
      change(plant);
      tests.append(rule_test(alert, plant));
    };
    add("", [](auto&) {});
    add("CohortUnreachable", [](auto&) {});
    add("CohortMetricsMissing", [](auto& plant) { plant.sources["alarms"] = false; });
    add("CohortServiceShortOfMembers", [](auto& plant) { plant.services[0].set("members", 1); });
    add("CohortUrgentAlarm", [](auto& plant) { plant.alarms->alarms[0].state = "acknowledged"; });
    add("CohortAlarmsUnacknowledged", [](auto& plant) { plant.alarms->alarms[2].priority = 2; });
    add("CohortStationDown", [](auto& plant) { plant.stations[0].state = "unscheduled-down"; });
    add("CohortDiskLow", [](auto& plant) { plant.sites[0].disk_free_bytes = 9U; });
    add("CohortHistoryTooShort", [](auto& plant) { plant.history[0].forecast.days_that_fit = 29; });
    add("CohortForwardingBehind", [](auto& plant) { plant.sinks[0].set("has_all", false); });
    add("CohortForwardingRejected", [](auto& plant) { plant.sinks[0].set("refused", 4); });
    add("CohortCertificateExpiring",
        [](auto& plant) { plant.sites[0].certificates[0].expires = WallTime{29 * kDay_ns}; });
    const QJsonObject all{
        {"rule_files", QJsonArray{tests::source_path("deploy/config/prometheus-alerts.yml")}},
        {"evaluation_interval", "5m"},
        {"tests", tests}};
    const QTemporaryDir folder;
    const QString file = folder.filePath("tests.json");
    std::ofstream(file.toStdString()) << QJsonDocument(all).toJson().toStdString();
    const QByteArray errors = promtool_errors({"test", "rules", file});
    QVERIFY2(errors.isEmpty(), errors.constData());
  }
};

QTEST_GUILESS_MAIN(TstMetrics)
#include "tst_metrics.moc"
