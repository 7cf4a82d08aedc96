#include "stations/host/transfers.h"

#include <algorithm>
#include <utility>

#include "stations/gem/commands.h"
#include "stations/gem/objects.h"
#include "stations/transfer_ids.h"

namespace cohort::stations {

using gem::CommandCode;
using secs::Format;
using secs::Item;

namespace {

constexpr std::size_t kRowFields = 6;
/// Maximum nesting depth of an entry in a third-party controller's transfer list.
constexpr std::size_t kRowDepth = 4;

Item named_item(const char* name, Item value) {
  return Item::list({Item::ascii(name), std::move(value)});
}

Item two_byte_item(std::uint16_t value) {
  return Item::integers(Format::kU2, {value});
}

/// Returns the controller's name for a load port, falling back to its name for the area.
std::string port_name(const TransferRules& rules, const std::string& load_port,
                      const std::string& area) {
  const auto named = rules.ports.find(load_port);
  if (named != rules.ports.end()) return named->second;
  const auto found = rules.ports.find(area);
  return found == rules.ports.end() ? area : found->second;
}

/// Searches `row` recursively, because controllers nest COMMANDID in different ways.
bool names_command(const Item& row, const std::string& key, std::size_t depth) {
  if (row.text() == key) return true;
  const auto names_it = [&](const Item& each) { return names_command(each, key, depth - 1); };
  return depth > 0 && std::ranges::any_of(row.items(), names_it);
}

}  // namespace

TransferRules cohort_transfers() {
  TransferRules rules;
  rules.list = kTransfers;
  rules.state = kControllerState;
  return rules;
}

secs::Message transfer_command(const Job& job, const TransferRules& rules) {
  const std::string carrier = job.lots.empty() ? std::string() : job.carrier_of(0).id;
  Item::List command{named_item("COMMANDID", Item::ascii(job.key)),
                     named_item("PRIORITY", two_byte_item(rules.priority))};
  if (rules.has_replace) command.push_back(named_item("REPLACE", two_byte_item(0)));
  const std::string source = port_name(rules, job.from_port, job.from);
  const std::string destination = port_name(rules, job.to_port, job.to);
  Item transfer = Item::list({named_item("CARRIERID", Item::ascii(carrier)),
                              named_item("SOURCEPORT", Item::ascii(source)),
                              named_item("DESTPORT", Item::ascii(destination))});
  Item parameters = Item::list({named_item("COMMANDINFO", Item::list(std::move(command))),
                                named_item("TRANSFERINFO", std::move(transfer))});
  return {2, 49, true,
          Item::list({Item::identifier(std::uint64_t{1}), Item::ascii(""), Item::ascii("TRANSFER"),
                      std::move(parameters)})};
}

secs::Message cancel_command(const std::string& key) {
  return {
      2, 41, true,
      Item::list({Item::ascii("CANCEL"), Item::list({named_item("COMMANDID", Item::ascii(key))})})};
}

std::optional<StartOutcome> transfer_outcome(const Item& answer) {
  const Item* const code = answer.at(0);
  const auto value = code == nullptr ? std::nullopt : code->integer();
  if (!value) return std::nullopt;
  switch (static_cast<CommandCode>(*value)) {
    case CommandCode::kDone:
    case CommandCode::kWillFinishLater:
      return StartOutcome::kStarted;
    case CommandCode::kNotNow:
      return StartOutcome::kRefusedBusy;
    case CommandCode::kAlreadySo:
      return StartOutcome::kRefusedDuplicate;
    case CommandCode::kNoSuchCommand:
    case CommandCode::kBadParameter:
    case CommandCode::kNoSuchObject:
      break;
  }
  return StartOutcome::kRefusedInvalid;
}

std::optional<JobStatus> transfer_status(const Item& transfers, const std::string& key) {
  if (!transfers.is_list()) return std::nullopt;
  JobStatus status;
  status.key = key;
  for (const Item& row : transfers.items()) {
    const bool is_cohort_format = row.is_list() && row.size() == kRowFields && row.at(0)->text();
    if (!is_cohort_format) {
      if (names_command(row, key, kRowDepth)) status.state = JobState::kRunning;
      continue;
    }
    const Item::List& fields = row.items();
    if (fields[0].text() != key) continue;
    const auto state = fields[1].integer();
    const auto started = fields[4].integer();
    const auto completed = fields[5].integer();
    if (!state || !started || !completed) return std::nullopt;
    status.state = JobState::kRunning;
    if (*state == static_cast<int>(TransferState::kCompleted)) status.state = JobState::kCompleted;
    if (*state == static_cast<int>(TransferState::kCanceled)) status.state = JobState::kWithdrawn;
    status.started_ms = *started;
    status.completed_ms = *completed;
  }
  return status;
}

secs::Message transfer_query(const std::string& key) {
  return {14, 1, true, gem::question_of(kTransferType, key)};
}

/// The report has the ID of its only variable.
std::vector<secs::Message> transfer_report_requests() {
  const auto request = [](std::uint8_t function, std::uint64_t id) {
    const Item row = Item::list({Item::identifier(id), Item::list({Item::identifier(kCommandId)})});
    return secs::Message{2, function, true, Item::list({Item::u1(0), Item::list({row})})};
  };
  // Linking a report disables its event, so the events must be enabled afterwards.
  const Item events = Item::list(
      {Item::identifier(kTransferCompleted), Item::identifier(kTransferCancelCompleted)});
  return {request(33, kCommandId), request(35, kTransferCompleted),
          request(35, kTransferCancelCompleted),
          secs::Message{2, 37, true, Item::list({Item::boolean(true), events})}};
}

std::string reported_transfer(const secs::Message& event) {
  const Item* const reports = event.item ? event.item->at(2) : nullptr;
  if (reports == nullptr) return {};
  for (const Item& report : reports->items()) {
    const Item* const value = report.at(1) == nullptr ? nullptr : report.at(1)->at(0);
    if (value != nullptr && report.at(0)->unsigned_integer() == kCommandId) {
      return std::string(value->text().value_or(""));
    }
  }
  return {};
}

}  // namespace cohort::stations
