#include "services/running/gateways/forwarding/service.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "platform/base/text.h"
#include "sensors/api.h"
#include "services/clients/gateways/forwarding/api.h"

namespace cohort::services::gateways {
namespace {

using sensors::SinkKind;
using sensors::SinkReport;
using sensors::SinkSettings;

const char* words_of(SinkKind kind) {
  switch (kind) {
    case SinkKind::kPostgresql:
      return "postgresql";
    case SinkKind::kInfluxdb:
      return "influxdb";
    case SinkKind::kSparkplug:
      return "sparkplug";
  }
  return "";
}

const char* words_of(SinkReport::State state) {
  switch (state) {
    case SinkReport::State::kStarting:
      return "starting";
    case SinkReport::State::kWorking:
      return "working";
    case SinkReport::State::kFailing:
      return "failing";
  }
  return "";
}

client::Message describe_loss(const std::string& sink, const SinkRow& row) {
  client::Message body;
  body.set("sink", sink);
  if (row.is_lost) body.set("reason", row.report.fault);
  return body;
}

}  // namespace

HistoryForwarding::HistoryForwarding(client::Process& process, MemberOptions options,
                                     std::vector<SinkSettings> sinks, Couriers& couriers)
    : sinks_(std::move(sinks)),
      couriers_(couriers),
      wall_now_(options.wall_now),
      changes_(process, {.update_entry = kForwardingReportEntry,
                         .read_entry = kForwardingReadEntry,
                         .mode = tools::UpdateMode::kDurable,
                         .apply = [this](const client::Delivery& change) { return apply(change); },
                         .read = [this](const client::Message&) { return answer(); }}),
      logged_(process, logged()),
      member_(process, std::move(options), logged_) {
  take_from_members_only(process, kForwardingReportEntry);
  member_.stand_by([this] { return standing(); });
}

HistoryForwarding::~HistoryForwarding() {
  end();
}

tools::LoggedGroup::Options HistoryForwarding::logged() {
  tools::Domain domain;
  domain.name = "sinks";
  domain.encode = [this] { return table_.encode(); };
  domain.decode = [this](ByteView bytes) { return table_.decode(bytes); };
  tools::LoggedGroup::Options options;
  options.logged.push_back(std::move(domain));
  options.entries = {kForwardingReportEntry};
  return options;
}

task::Task<Result<void>> HistoryForwarding::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  changes_.attach(*joined);
  member_.process().scheduler().spawn(run());
  if (std::ranges::count(sinks_, SinkKind::kSparkplug, &SinkSettings::kind) > 0) {
    member_.process().scheduler().spawn(poll_links());
  }
  co_return Result<void>();
}

client::Message HistoryForwarding::apply(const client::Delivery& delivery) {
  std::set<std::string> known;
  for (const client::Message& row : delivery.message.list("known")) known.insert(row.text("sink"));
  SinkTable told;
  const Bytes bytes = delivery.message.bytes("rows");
  if (told.decode(bytes)) {
    for (const std::string& sink : known) {
      if (const SinkRow* const row = told.row(sink)) table_.put(sink, *row, known);
    }
  }
  return {};
}

client::Message HistoryForwarding::answer() const {
  client::Message::List rows;
  for (const SinkSettings& sink : sinks_) {
    const SinkRow* const known = table_.row(sink.name);
    const SinkRow row = known == nullptr ? SinkRow{} : *known;
    client::Message& told = rows.emplace_back();
    told.set("sink", sink.name).set("to", words_of(sink.kind));
    told.set("place", fmt::format("{}:{}", sink.host, sink.port));
    told.set("state", words_of(row.report.state)).set("fault", row.report.fault);
    told.set("has_all", row.report.has_all).set("delivered", row.report.delivered);
    told.set("refused", row.report.refused).set("losses", row.report.losses);
    if (row.since.ns != 0) told.set("since_ns", row.since.ns);
    if (row.report.newest.ns != 0) told.set("newest_ns", row.report.newest.ns);
  }
  client::Message answer;
  if (on_duty_) answer.set("site", int{on_duty_->site().value});
  answer.set("sinks", std::move(rows));
  return answer;
}

task::Task<void> HistoryForwarding::run() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    co_await look_for_duty();
    const bool is_mine = on_duty_ == process.id() && process.may_act();
    if (is_mine && !forwards_) begin();
    if (!is_mine && forwards_) end();
    if (forwards_) co_await write_down();
    co_await process.scheduler().sleep_for(kStep);
  }
  end();
}

task::Task<void> HistoryForwarding::look_for_duty() {
  const auto stores = co_await member_.process().look_up(sensors::protocol::kGroup);
  on_duty_.reset();
  if (!stores) co_return;
  const std::vector<ProcessId>& members = member_.view().members;
  for (const ProcessId store : stores->members) {
    const auto there = std::ranges::find(members, store.site(), &ProcessId::site);
    if (there == members.end()) continue;
    on_duty_ = *there;
    co_return;
  }
}

// Two may forward for a moment, as the views of two members change one after the other. That is
// harmless: a reading that a sink has already has no effect there.

void HistoryForwarding::begin() {
  forwards_ = true;
  reports_.clear();
  for (std::size_t i = 0; i < sinks_.size(); ++i) {
    const SinkRow* const row = table_.row(sinks_[i].name);
    const auto from = row == nullptr ? std::nullopt : row->report.mark;
    couriers_.start(i, from, [this, name = sinks_[i].name](const SinkReport& report) {
      on_report(name, report);
    });
  }
  member_.log(fmt::format("forwarding readings to {} sinks", sinks_.size()));
}

void HistoryForwarding::end() {
  if (!std::exchange(forwards_, false)) return;
  couriers_.stop();
}

void HistoryForwarding::on_report(const std::string& sink, const SinkReport& report) {
  if (std::exchange(reports_[sink], report).refused == report.refused) return;
  const MonotonicTime now = member_.process().scheduler().now();
  RejectionAlarm& alarm = rejection_alarms_[sink];
  alarm.end = now + kRejectionAlarmDuration;
  if (now < alarm.next_update) return;
  alarm.next_update = alarm.end;
  alarm.reason = cut_text(report.rejection, SinkTable::kWords);
  member_.log(
      fmt::format("sink {} rejected readings ({} so far): {}", sink, report.refused, alarm.reason));
}

task::Task<void> HistoryForwarding::poll_links() {
  client::Process& process = member_.process();
  const sensors::Client store(&process);
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(forwards_ ? kLinkPollInterval : kStep);
    if (!forwards_) continue;
    const auto listed = co_await store.sensors();
    if (!listed) continue;  // The sinks keep the last known states.
    std::set<std::string> connected;
    for (const sensors::ListedSensor& sensor : *listed) {
      if (sensor.connected) connected.insert(sensor.info.station);
    }
    couriers_.set_connected_stations(connected);
  }
}

task::Task<void> HistoryForwarding::write_down() {
  const MonotonicTime now = member_.process().scheduler().now();
  SinkTable next;
  std::set<std::string> known;
  for (const SinkSettings& sink : sinks_) known.insert(sink.name);
  bool is_urgent = false;
  bool is_new = false;
  for (const auto& [sink, report] : reports_) {
    const SinkRow* const before = table_.row(sink);
    SinkRow row = table_.next(sink, report, wall_now_());
    is_new = is_new || before == nullptr || row != *before;
    is_urgent = is_urgent || before == nullptr || row.is_lost != before->is_lost ||
                row.report.state != before->report.state;
    next.put(sink, std::move(row), known);
  }
  if (!is_new || (!is_urgent && now - written_at_ < kMarkPeriod)) co_return;
  written_at_ = now;
  const SinkTable before = table_;
  client::Message::List names;
  for (const std::string& sink : known) names.push_back(client::Message().set("sink", sink));
  client::Message change;
  change.set("rows", next.encode()).set("known", std::move(names));
  const auto written = co_await changes_.update(std::move(change));
  if (!written) co_return;  // the next step will do it
  for (const std::string& sink : known) {
    const SinkRow* const row = next.row(sink);
    const SinkRow* const old = before.row(sink);
    if (row != nullptr && row->is_lost != (old != nullptr && old->is_lost)) tell(sink, *row);
  }
}

void HistoryForwarding::tell(const std::string& sink, const SinkRow& row) {
  member_.post(row.is_lost ? kSinkLost : kSinkBack, describe_loss(sink, row));
}

std::vector<news::Standing> HistoryForwarding::standing() const {
  std::vector<news::Standing> alarms;
  for (const SinkSettings& sink : sinks_) {
    const SinkRow* const row = member_.oldest() ? table_.row(sink.name) : nullptr;
    if (row != nullptr && row->is_lost) {
      alarms.push_back({kSinkLost, describe_loss(sink.name, *row)});
    }
  }
  // The alarm service of an earlier release ignores these entries.
  for (const auto& [sink, rejection] : rejection_alarms_) {
    if (member_.process().scheduler().now() >= rejection.end) continue;
    const news::PlantAlarm alarm{fmt::format("forwarding.{}.rejected", sink), sink,
                                 "rejected readings: " + rejection.reason, 3};
    alarms.push_back({news::PlantAlarm::kSubject, wire::to_message(alarm)});
  }
  for (const auto& [sink, report] : reports_) {
    if (!forwards_ || report.warning.empty()) continue;
    const news::PlantAlarm alarm{fmt::format("forwarding.{}.degraded", sink), sink, report.warning,
                                 3};
    alarms.push_back({news::PlantAlarm::kSubject, wire::to_message(alarm)});
  }
  return alarms;
}

}  // namespace cohort::services::gateways
