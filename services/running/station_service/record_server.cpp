#include "services/running/station_service/record_server.h"

#include <utility>

#include "platform/task/one_shot.h"
#include "platform/tools/group_rpc.h"
#include "services/clients/station_service/api.h"
#include "services/clients/transport/api.h"
#include "services/running/station_service/equipment_calls.h"
#include "services/running/station_service/persistent_links.h"

namespace cohort::services::station_service {
namespace {

void record_fields(auto io, auto& records) {
  io(records.memory_since_ns, records.jobs_started);
  io(wire::elements(stations::kMaxRecordedSteps, records.steps, [](auto& each, auto& x) {
    each(x.number, x.key, x.lot, x.product, x.step, x.pass);
  }));
  io(wire::at_most(stations::limits::kPlacesPerStocker, records.stored_lots));
}

task::Task<Result<client::Message>> call_record_server(client::Process& process,
                                                       std::string service,
                                                       client::Message request) {
  const Result<client::GroupView> view = co_await process.look_up(service);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  tools::CallOptions options;
  options.order = client::Order::kTotal;
  auto replies =
      co_await tools::call(process, std::move(to), kRecordsEntry, std::move(request), options);
  if (!replies) co_return std::unexpected(replies.error());
  co_return std::move(replies->front().message);
}

}  // namespace

RecordServer::RecordServer(client::Process& process, const OrderTable& table, const Stations& tools,
                           const Stations& stockers)
    : process_(process), table_(table), tools_(tools), stockers_(stockers) {
  process.bind_task(kRecordsEntry, {.weakest = client::Order::kTotal},
                    [this](client::Delivery request) { return serve(std::move(request)); });
}

/// Sending the reply fails only if the session has ended, which also unblocks the caller.
task::Task<void> RecordServer::serve(client::Delivery request) {
  if (request.call == 0 || request.view.members.empty()) co_return;
  const std::string station = request.message.text("station");
  if (link_owner(table_, request.view.members, station) != process_.id()) {
    static_cast<void>(tools::null_reply(process_, request));
    co_return;
  }
  auto work = request.message.has("lot") ? correct(request.message) : read(station);
  const Result<client::Message> answer = co_await std::move(work);
  static_cast<void>(answer ? tools::reply(process_, request, *answer)
                           : tools::abort_reply(process_, request, answer.error().text));
}

task::Task<Result<client::Message>> RecordServer::read(std::string name) {
  const Stations& all = tools_.contains(name) ? tools_ : stockers_;
  if (!all.contains(name)) co_return make_error(Errc::kInvalidArgument, "no link to " + name);
  task::OneShot<Result<stations::StationRecords>> reply(process_.scheduler());
  const bool was_requested = all.at(name)->read_records(
      [reply](Result<stations::StationRecords> records) mutable { reply.set(std::move(records)); });
  client::Message answer;
  if (!was_requested) co_return answer;
  const Result<stations::StationRecords> records = co_await reply.wait();
  if (!records && records.error().code == Errc::kRefused) co_return answer;
  if (!records) co_return std::unexpected(records.error());
  wire::Encoder out;
  record_fields(wire::ByteWriter(out), *records);
  co_return answer.set("records", out.take());
}

task::Task<Result<client::Message>> RecordServer::correct(client::Message request) {
  stations::Job job;
  job.key = request.text("key");
  job.station = request.text("station");
  job.step = 1;  // Stockers require a step and a product, but ignore their values.
  job.product = stations::kMixedProduct;
  job.lots.push_back(request.text("lot"));
  job.recipe = request.flag("store") ? stations::kStoreCarriers : stations::kRetrieveCarriers;
  const auto stocker = stockers_.find(job.station);
  if (stocker == stockers_.end()) {
    co_return make_error(Errc::kInvalidArgument, "no link to stocker " + job.station);
  }
  if (!process_.may_act()) co_return make_error(Errc::kRefused, "this site has no quorum");
  const auto reply = co_await start(process_.scheduler(), *stocker->second, job);
  if (!reply) co_return std::unexpected(reply.error());
  if (reply->outcome == stations::StartOutcome::kStarted) co_return client::Message();
  co_return make_error(Errc::kRefused, reply->reason);
}

task::Task<Result<std::optional<stations::StationRecords>>> fetch_records(client::Process& process,
                                                                          std::string service,
                                                                          std::string station) {
  client::Message request;
  request.set("station", station);
  const auto answer = co_await call_record_server(process, std::move(service), std::move(request));
  if (!answer) co_return std::unexpected(answer.error());
  std::optional<stations::StationRecords> records;
  if (!answer->has("records")) co_return records;
  const auto& bytes = answer->bytes("records");
  wire::Decoder in(bytes);
  record_fields(wire::ByteReader(in), records.emplace());
  if (const auto finished = in.finish(); !finished) co_return std::unexpected(finished.error());
  co_return records;
}

task::Task<Result<void>> change_inventory(client::Process& process, InventoryChange change) {
  client::Message request;
  request.set("station", change.stocker).set("key", change.key);
  request.set("lot", change.lot).set("store", change.stores);
  const auto answer = co_await call_record_server(process, transport::kGroup, std::move(request));
  if (!answer) co_return std::unexpected(answer.error());
  co_return Result<void>();
}

}  // namespace cohort::services::station_service
