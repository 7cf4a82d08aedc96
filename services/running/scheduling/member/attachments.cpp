#include "services/running/scheduling/member/attachments.h"

#include <fmt/format.h>

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/wire/history.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"

namespace cohort::services::scheduling {

namespace {

using station_service::StationConnection;
using station_service::StationConnections;

Result<StationConnections> decode_connections(ByteView bytes) {
  constexpr std::size_t kMaxBytes = dispatch::Attachments::kMaxConnectionsBytes;
  if (bytes.size() > kMaxBytes) {
    return make_error(Errc::kLimit, fmt::format("{} bytes; allowed: {}", bytes.size(), kMaxBytes));
  }
  const Result<wire::Message> message = wire::Message::decode(bytes);
  if (!message) return std::unexpected(message.error());
  return wire::from_message<StationConnections>(*message);
}

std::map<std::string, StationConnection> applied_connections(const dispatch::Book& book) {
  std::map<std::string, StationConnection> by_name;
  const auto applied = decode_connections(book.attachments.connections);
  if (!applied) return by_name;  // no plant file has been applied
  for (const StationConnection& station : applied->stations) by_name[station.name] = station;
  return by_name;
}

bool has_connections(const wire::Message& change) {
  return change.has(dispatch::kConnectionsField) &&
         change.text("command") == dispatch::ChangeModel::kCommand;
}

}  // namespace

bool has_request(const dispatch::Book& book, const wire::Message& message) {
  const auto& ids = book.attachments.request_ids;
  return message.has(dispatch::kRequestIdField) &&
         std::ranges::find(ids, message.integer(dispatch::kRequestIdField)) != ids.end();
}

bool is_request_record(const dispatch::Book& book, const wire::Message& change) {
  return book.rules().has(feature::kRequestRecords) &&
         change.text("command") == kRecordRequestCommand;
}

std::optional<wire::Message> check_attachments(const dispatch::Book& book,
                                               const wire::Message& change) {
  if (!book.rules().has(feature::kAttachments)) return std::nullopt;
  if (has_request(book, change)) {
    return wire::Message().set("ok", true).set(dispatch::kAlreadyDoneField, true);
  }
  if (!has_connections(change)) return std::nullopt;
  const auto valid = decode_connections(change.bytes(dispatch::kConnectionsField));
  if (valid) return std::nullopt;
  return wire::Message()
      .set("ok", false)
      .set("error", "invalid station addresses: " + valid.error().text);
}

std::vector<dispatch::Command> attachment_commands(const SchedulingState& state,
                                                   const wire::Message& change) {
  const dispatch::Book& book = state.book().book();
  std::vector<dispatch::Command> commands;
  if (!book.rules().has(feature::kAttachments)) return commands;
  if (change.has(dispatch::kRequestIdField)) {
    commands.emplace_back(dispatch::RecordRequest{change.integer(dispatch::kRequestIdField)});
  }
  if (has_connections(change)) {
    commands.emplace_back(dispatch::SetConnections{change.bytes(dispatch::kConnectionsField),
                                                   state.clock().when(book.now_ms).ns});
  }
  return commands;
}

std::optional<wire::Message> answer_connections(const dispatch::Book& book,
                                                const wire::Message& question) {
  if (question.text("question") != StationConnections::kQuestion ||
      !book.rules().has(feature::kAttachments)) {
    return std::nullopt;
  }
  auto applied = applied_connections(book);
  StationConnections answer;
  for (const stations::Station& station : book.model.stations) {
    if (station.is_manual) continue;
    const stations::EquipmentKind kind = book.model.family_of(station).kind;
    StationConnection& row = answer.stations.emplace_back(std::move(applied[station.name]));
    row.name = station.name;
    row.service = station_service::owner_of(kind);
    row.is_stocker = kind == stations::EquipmentKind::kStocker;
    row.is_controller = kind == stations::EquipmentKind::kTransferController;
    row.applied = WallTime{book.attachments.applied_ns};
  }
  answer.digest =
      static_cast<std::int64_t>(wire::history_digest(wire::to_message(answer).encode()));
  if (answer.digest == question.integer("digest")) answer.stations.clear();
  return wire::to_message(answer);
}

std::map<std::string, std::uint8_t> with_applied_ports(const dispatch::Book& book,
                                                       std::map<std::string, std::uint8_t> ports) {
  for (const auto& [name, station] : applied_connections(book)) {
    ports.try_emplace(name, station.load_ports);
  }
  return ports;
}

}  // namespace cohort::services::scheduling
