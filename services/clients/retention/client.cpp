#include "services/clients/retention/api.h"

#include <algorithm>
#include <iterator>

#include "sensors/api.h"
#include "services/clients/recorder/api.h"

namespace cohort::services::retention {

namespace {

/// Covers the period that sensors::daily_growth() examines.
constexpr std::int64_t kRecentHours = std::int64_t{15} * 24;

ClassReport make_report(SiteId site, std::string name, std::int64_t bytes, WallTime oldest,
                        sensors::RetentionState state, WallTime now) {
  const sensors::RetentionForecast forecast = sensors::forecast_retention(state, now);
  return {site, std::move(name), bytes, oldest, std::move(state), forecast};
}

sensors::ClassUsage legacy_usage(const sensors::MemberDigest& member) {
  sensors::ClassUsage usage;
  usage.limits.max_items = member.room.readings_kept;
  usage.bytes = member.room.bytes;
  usage.items = static_cast<std::int64_t>(sensors::total(member.hours).readings);
  if (!member.hours.empty()) usage.oldest = {member.hours.begin()->first * sensors::kHourNs};
  usage.complete_from = member.kept_from;
  return usage;
}

}  // namespace

std::vector<ClassReport> report_store(const sensors::MemberDigest& member, WallTime now) {
  using sensors::DataClass;
  const auto report = [&](DataClass which, const sensors::ClassUsage& usage,
                          const sensors::HourDigests& hours) {
    return make_report(member.member.site(), sensors::class_name(which), usage.bytes, usage.oldest,
                       sensors::retention_state(which, usage, hours, now), now);
  };
  if (!member.classes) return {report(DataClass::kReadings, legacy_usage(member), member.hours)};
  const auto& usage = member.classes->usage;
  return {report(DataClass::kReadings, usage.readings, member.hours_of(DataClass::kReadings)),
          report(DataClass::kResults, usage.results, member.hours_of(DataClass::kResults))};
}

task::Task<RecordReports> report_records(client::Process& process, WallTime now) {
  RecordReports result;
  const Result<client::GroupView> view = co_await process.look_up(recorder::kGroup);
  if (!view) co_return result;
  const recorder::UsageQuery query;
  for (const ProcessId member : view->members) {
    const auto usage = co_await recorder::ask(process, query, member);
    if (!usage) {
      result.unavailable.push_back(member.site());
      continue;
    }
    sensors::RetentionState state{.budget_bytes = usage->max_bytes,
                                  .min_days = usage->min_days,
                                  .max_days = usage->max_days,
                                  .bytes = usage->bytes,
                                  .bytes_per_day = static_cast<double>(usage->bytes_per_day),
                                  .complete_from = usage->complete_from};
    result.reports.push_back(
        make_report(member.site(), "record", usage->bytes, usage->oldest, std::move(state), now));
  }
  co_return result;
}

task::Task<std::vector<ClassReport>> report_all(client::Process& process, WallTime now) {
  std::vector<ClassReport> all;
  const Result<client::GroupView> view = co_await process.look_up(sensors::protocol::kGroup);
  if (view) {
    const auto members =
        co_await sensors::ask_digests(process, view->group, sensors::hour_of(now) - kRecentHours);
    for (const sensors::MemberDigest& member :
         members.value_or(std::vector<sensors::MemberDigest>())) {
      // The figures of a member of release 0.3 would need all of its hours.
      if (member.classes) std::ranges::move(report_store(member, now), std::back_inserter(all));
    }
  }
  RecordReports records = co_await report_records(process, now);
  std::ranges::move(records.reports, std::back_inserter(all));
  co_return all;
}

}  // namespace cohort::services::retention
