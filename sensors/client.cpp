#include <algorithm>
#include <limits>
#include <span>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/plant_level.h"
#include "platform/wire/replicated_text.h"
#include "sensors/api.h"
#include "sensors/runs/queries.h"
#include "sensors/runs/reference_set.h"
#include "sensors/unit_support.h"

namespace cohort::sensors {

namespace {

task::Task<Result<GroupId>> group_of(client::Process& process) {
  const Result<client::GroupView> view = co_await process.look_up(protocol::kGroup);
  if (view) co_return view->group;
  if (view.error().code != Errc::kUnknownGroup) co_return std::unexpected(view.error());
  co_return make_error(Errc::kUnknownGroup,
                       "the sensor store is not running or is waiting for its logs; check 'cohort "
                       "services' and 'cohort logs', or run 'cohort services start sensors@SITE'");
}

task::Task<Result<std::vector<tools::Reply>>> call(client::Process& process, std::uint8_t entry,
                                                   wire::Message message,
                                                   tools::CallOptions options) {
  const Result<GroupId> group = co_await group_of(process);
  if (!group) co_return std::unexpected(group.error());
  client::Destinations to;
  to.groups.push_back(*group);
  co_return co_await tools::call(process, std::move(to), entry, std::move(message), options);
}

task::Task<Result<wire::Message>> first_of(task::Task<Result<std::vector<tools::Reply>>> replies) {
  Result<std::vector<tools::Reply>> all = co_await replies;
  if (!all) co_return std::unexpected(all.error());
  co_return std::move(all->front().message);
}

task::Task<Result<std::vector<ListedSensor>>> all_pages(Client client) {
  std::vector<ListedSensor> all;
  ListingQuery question;
  for (bool more = true; more;) {
    const Result<ListAnswer> page = co_await client.ask(question);
    if (!page) co_return std::unexpected(page.error());
    all.insert(all.end(), page->sensors.begin(), page->sensors.end());
    more = question.go_on(*page);
  }
  co_return all;
}

task::Task<Result<std::vector<MemberDigest>>> all_hours(client::Process& process,
                                                        std::int64_t after_hour) {
  const Result<GroupId> group = co_await group_of(process);
  if (!group) co_return std::unexpected(group.error());
  auto all = co_await ask_digests(process, *group, after_hour);
  while (all && std::ranges::any_of(*all, &MemberDigest::more)) {
    std::int64_t after = std::numeric_limits<std::int64_t>::max();
    for (const MemberDigest& each : *all) {
      if (each.more) after = std::min(after, each.hours.rbegin()->first);
    }
    auto next = co_await ask_digests(process, *group, after);
    if (!next) co_return next;
    for (MemberDigest& each : *next) {
      const auto known = std::ranges::find(*all, each.member, &MemberDigest::member);
      if (known == all->end()) continue;
      // Pages of different members end at different hours, so they can overlap.
      known->hours.erase(known->hours.upper_bound(after), known->hours.end());
      each.hours.merge(known->hours);
      if (!each.classes || !known->classes) continue;
      HourDigests& results = known->classes->result_hours;
      results.erase(results.upper_bound(after), results.end());
      each.classes->result_hours.merge(results);
    }
    all = std::move(next);
  }
  co_return all;
}

task::Task<Result<WallTime>> horizon_of(task::Task<Result<ReadingsAnswer>> reply) {
  const Result<ReadingsAnswer> answer = co_await reply;
  if (!answer) co_return std::unexpected(answer.error());
  co_return answer->expired_before;
}

task::Task<Result<void>> accepted(task::Task<Result<wire::Message>> reply) {
  const Result<wire::Message> answer = co_await reply;
  if (!answer) co_return std::unexpected(answer.error());
  if (answer->flag("ok")) co_return Result<void>{};
  co_return make_error(Errc::kRefused, answer->text("error"));
}

task::Task<Result<wire::Message>> refused(Error error) {
  co_return std::unexpected(std::move(error));
}

template <typename Query>
task::Task<Result<wire::Message>> execute_locally(std::shared_ptr<const StoreView> store,
                                                  wire::Message request) {
  const Result<Query> query = wire::from_message<Query>(request);
  if (!query) co_return std::unexpected(query.error());
  const auto reply = execute(*store, *query);
  if (!reply) co_return std::unexpected(reply.error());
  co_return wire::to_message(*reply);
}

task::Task<Result<void>> all_answered(client::Process& process) {
  const Result<GroupId> group = co_await group_of(process);
  if (!group) co_return std::unexpected(group.error());
  const auto digests = co_await ask_digests(process, *group, limits::kTimeNs);
  co_return digests ? Result<void>() : std::unexpected(digests.error());
}

/// Sends a change tagged with the plant's compatibility level, so that the same wording is used on
/// all members and during log replay.
task::Task<Result<wire::Message>> send_with_level(client::Process& process, ClientOptions options,
                                                  wire::Message change) {
  const std::int64_t level = co_await tools::plant_level(process);
  if (FeatureSet(level).has(feature::kRevisedTexts)) change.set("level", level);
  co_return co_await options.send_change(protocol::kChange, std::move(change));
}

task::Task<Result<void>> send_import(client::Process& process, std::vector<SensorInfo> sensors,
                                     Bytes batch) {
  const Result<void> supported = co_await check_units_supported(process, std::move(sensors));
  if (!supported) co_return supported;
  wire::Message message;
  message.set("batch", std::move(batch));
  tools::CallOptions options;
  options.order = client::Order::kTotal;
  co_return co_await accepted(
      first_of(call(process, protocol::kImport, std::move(message), options)));
}

}  // namespace

task::Task<Result<void>> check_units_supported(client::Process& process,
                                               std::vector<SensorInfo> sensors) {
  const auto unitless = std::ranges::find(sensors, std::string(), &SensorInfo::unit);
  if (unitless == sensors.end()) co_return Result<void>{};
  const FeatureSet features = co_await tools::plant_features(process);
  if (features.has(feature::kOptionalUnits)) co_return Result<void>{};
  co_return make_error(
      Errc::kRefused,
      "sensor '" + unitless->name +
          "' has no unit, which older releases cannot store; specify a unit or upgrade all hosts");
}

task::Task<Result<std::vector<MemberDigest>>> ask_digests(client::Process& process, GroupId group,
                                                          std::int64_t after) {
  client::Destinations to;
  to.groups.push_back(group);
  wire::Message question = wire::to_message(DigestQuery{after});
  tools::CallOptions options;
  options.want = tools::kAll;
  options.order = client::Order::kTotal;
  const auto replies =
      co_await tools::call(process, std::move(to), protocol::kDigest, std::move(question), options);
  if (!replies) co_return std::unexpected(replies.error());
  std::vector<MemberDigest> all;
  for (const tools::Reply& reply : *replies) {
    auto digest = wire::from_message<MemberDigest>(reply.message);
    if (!digest) co_return std::unexpected(digest.error());
    all.push_back(std::move(*digest));
  }
  std::ranges::sort(all, {}, &MemberDigest::member);
  co_return all;
}

/// Control characters are rejected here, in the client. The members cannot reject them, because all
/// members must make the same decision and those running the first release accept them.
task::Task<Result<wire::Message>> Client::change(const ChangeRequest& request) const {
  const bool names_it = request.change == "add-sensor" || request.change == "derive-sensor";
  std::vector<const std::string*> given{&request.name, &request.unit};
  if (names_it) {
    const SensorInfo& sensor = request.described;
    given.insert(given.end(), {&request.sensor, &sensor.station, &sensor.quantity, &sensor.unit});
  }
  for (const std::string* text : given) {
    if (!has_control_characters(*text)) continue;
    return refused({Errc::kInvalidArgument,
                    "names and units must not contain line breaks or other control characters"});
  }
  return send_with_level(*process_, options_, wire::to_message(request));
}

task::Task<Result<wire::Message>> Client::send(std::uint8_t entry, wire::Message question) const {
  if (process_ == nullptr) {
    if (entry == RunsQuery::kEntry)
      return execute_locally<RunsQuery>(options_.store, std::move(question));
    if (entry == RunSummaryQuery::kEntry) {
      return execute_locally<RunSummaryQuery>(options_.store, std::move(question));
    }
    if (question.text("question") == ReferencesQuery{}.question) {
      return known<wire::Message>(wire::to_message(ReferencesAnswer{}));
    }
    return refused({Errc::kRefused, "this query needs a running plant"});
  }
  tools::CallOptions options;
  options.timeout = options_.patience;
  return first_of(call(*process_, entry, std::move(question), options));
}

task::Task<Result<WindowAnswer>> Client::ask(WindowQuery query) const {
  query.page_readings = options_.page_readings;
  return ask_in_pages(*this, std::move(query));
}

task::Task<Result<AggregateAnswer>> Client::ask(AggregateQuery query) const {
  query.page_readings = options_.page_readings;
  return ask_in_pages(*this, std::move(query));
}

task::Task<Result<WindowAnswer>> Client::ask_in_pages(Client client, WindowQuery query) {
  Result<WindowAnswer> all = co_await client.ask_once(query);
  while (all && all->resume_from > query.resume_from) {
    query.to = all->to;
    query.resume_from = all->resume_from;
    Result<WindowAnswer> page = co_await client.ask_once(query);
    if (!page) co_return page;
    // A member of release 0.3 that takes over sends the whole window.
    std::erase_if(page->points, [&query](const WindowPoint& point) {
      return point.first_time < query.resume_from;
    });
    page->points.insert(page->points.begin(), all->points.begin(), all->points.end());
    page->expired_before = std::max(page->expired_before, all->expired_before);
    all = std::move(page);
  }
  co_return all;
}

task::Task<Result<AggregateAnswer>> Client::ask_in_pages(Client client, AggregateQuery query) {
  const std::vector<std::string> names = std::exchange(query.sensors, {});
  AggregateAnswer all;
  std::size_t sensor = 0;  // The next page starts with this bucket of this sensor.
  std::size_t bucket = 0;
  do {
    AggregateQuery part = query;
    const std::size_t count =
        bucket > 0 ? 1 : std::min(names.size() - sensor, limits::kSensorsPerInterval);
    const auto selected = std::span(names).subspan(sensor, count);
    part.sensors.assign(selected.begin(), selected.end());
    part.from.ns += static_cast<std::int64_t>(bucket) * query.step_ns;
    const Result<AggregateAnswer> page = co_await client.ask_once(std::move(part));
    if (!page) co_return page;
    if (page->sensors.empty() || page->values.size() < query.functions.size()) {
      co_return make_error(Errc::kMalformed, "the sensor store sent an empty page of aggregates");
    }
    if (bucket == 0)
      all.sensors.insert(all.sensors.end(), page->sensors.begin(), page->sensors.end());
    all.values.insert(all.values.end(), page->values.begin(), page->values.end());
    for (const DataClass which : kDataClasses) {
      all.expired_before[which] = std::max(all.expired_before[which], page->expired_before[which]);
    }
    const std::size_t rows = all.values.size() / query.functions.size();
    sensor = rows / query.stretches();
    bucket = rows % query.stretches();
  } while (sensor < names.size());
  co_return all;
}

task::Task<Result<WallTime>> Client::horizon(std::string sensor) const {
  return horizon_of(ask_once(ReadingsQuery{std::move(sensor), {}, {}, 1}));
}

task::Task<Result<std::vector<ListedSensor>>> Client::sensors() const {
  return all_pages(*this);
}

task::Task<Result<std::vector<MemberDigest>>> Client::members(std::int64_t after_hour) const {
  return all_hours(*process_, after_hour);
}

task::Task<Result<void>> Client::import(const Batch& batch) const {
  return send_import(*process_, batch.sensors, wire::pack(batch));
}

task::Task<Result<void>> Client::until_stored() const {
  return all_answered(*process_);
}

}  // namespace cohort::sensors
