// The part of SensorService that lets other members compare and copy its store.
#include "platform/tools/group_rpc.h"
#include "sensors/app/legacy_pages.h"
#include "sensors/app/sensor_service.h"
#include "sensors/runs/run_pages.h"

namespace cohort::sensors {

namespace {

void answer(client::Process& process, const client::Delivery& request,
            const Result<client::Message>& answered) {
  // What a reply returns says only whether the asker is still there.
  if (answered) {
    static_cast<void>(tools::reply(process, request, *answered));
  } else {
    static_cast<void>(tools::abort_reply(process, request, answered.error().text));
  }
}

Error withdrawal_in_progress() {
  return {Errc::kRefused, "readings are being withdrawn; try again"};
}

/// Adds the size and the capacity as clients of release 0.3 expect them.
StoreUsage legacy_usage(StoreUsage room, const PerClass<ClassUsage>& usage) {
  constexpr double kTypicalReadingBytes = 4;
  constexpr std::int64_t kMinReadingsForAverage = 1'000'000;
  const ClassUsage& readings = usage.readings;
  const double reading_bytes =
      readings.items >= kMinReadingsForAverage && readings.bytes >= readings.items / 10
          ? static_cast<double>(readings.bytes) / static_cast<double>(readings.items)
          : kTypicalReadingBytes;
  room.bytes += readings.bytes + usage.results.bytes;
  room.readings_kept =
      static_cast<std::int64_t>(static_cast<double>(readings.limits.max_bytes) / reading_bytes);
  const std::int64_t max_items = readings.limits.max_items;
  if (max_items > 0 && (room.readings_kept == 0 || max_items < room.readings_kept)) {
    room.readings_kept = max_items;
  }
  return room;
}

}  // namespace

task::Task<void> SensorService::answer_digest(client::Delivery request) {
  if (request.call == 0) co_return;
  const auto asked = wire::from_message<DigestQuery>(request.message);
  // No suspension point above this line, so the digest reflects the state at this question's place
  // in the order.
  MemberDigest digest;
  digest.member = process_.id();
  digest.is_whole = is_whole_;
  digest.stations = {own_.begin(), own_.end()};
  const SensorRemoval position = position_;
  const HourPage page{asked.value_or(DigestQuery()).after, limits::kHoursPerAnswer};
  Result<StoreDigest> all = co_await digest_of(process_, store_, page);
  if (!all) co_return answer(process_, request, std::unexpected(all.error()));
  co_await remove_unused_sensors(position);
  digest.kept_from = std::max(all->usage.readings.complete_from, all->usage.results.complete_from);
  digest.room = legacy_usage(options_.room ? options_.room() : StoreUsage(), all->usage);
  digest.hours = std::move(all->hours);
  digest.more = all->has_more_hours;
  if (!digest.hours.empty()) digest.recent = std::move(all->recent);
  digest.classes = ClassDigests{all->usage, std::move(all->result_hours), all->damaged_from};
  answer(process_, request, wire::to_message(digest));
}

task::Task<void> SensorService::answer_copy(client::Delivery request) {
  if (request.call == 0) co_return;
  const auto asked = wire::from_message<CopyQuery>(request.message);
  if (!asked) co_return answer(process_, request, std::unexpected(asked.error()));
  if (store_.is_withdrawing())
    co_return answer(process_, request, std::unexpected(withdrawal_in_progress()));
  Result<CopyPage> page = read_copy_page(store_, *asked);
  if (!page) co_return answer(process_, request, std::unexpected(page.error()));
  page->withdrawn = book_.withdrawn();
  answer(process_, request, wire::to_message(*page));
}

task::Task<void> SensorService::answer_page(client::Delivery request) {
  if (request.call == 0) co_return;
  const auto asked = wire::from_message<PageQuery>(request.message);
  if (!asked || asked->hour < 0 || asked->hour > limits::kTimeNs / kHourNs) {
    const Error refused{Errc::kInvalidArgument, "the requested hour must be between 1970 and 2100"};
    co_return answer(process_, request, std::unexpected(refused));
  }
  if (store_.is_withdrawing())
    co_return answer(process_, request, std::unexpected(withdrawal_in_progress()));
  Result<PageAnswer> page = read_page(store_, *asked);
  if (!page) co_return answer(process_, request, std::unexpected(page.error()));
  page->withdrawn = book_.withdrawn();
  client::Message reply = wire::to_message(*page);
  if (!page->next) {
    const auto runs = execute(store_, RunPageQuery{asked->hour, 0, asked->event_slices});
    if (!runs) co_return answer(process_, request, std::unexpected(runs.error()));
    if (!runs->records.empty()) reply.set(RunPage::kAvailableFlag, true);
  }
  answer(process_, request, reply);
}

}  // namespace cohort::sensors
