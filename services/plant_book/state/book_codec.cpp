#include "services/plant_book/state/book_codec.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include "platform/base/feature_table.h"
#include "platform/wire/byte_fields.h"
#include "services/plant_book/state/calendar_fields.h"
#include "services/plant_book/state/history_fields.h"
#include "services/plant_book/state/manual_fields.h"
#include "services/plant_book/state/operation_fields.h"
#include "services/plant_book/state/process_rule_fields.h"
#include "services/plant_book/state/record_fields.h"
#include "services/plant_book/state/route_version_codec.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/limits.h"

namespace cohort::services::dispatch {

namespace {

constexpr std::uint8_t kFirstBookVersion = 6;
/// Begins with the level, and has behind it what that brings: written from level 2 on.
constexpr std::uint8_t kBookVersion = 7;
/// Adds the process rules. A new plant can have them in its model before it has reached level 4.
constexpr std::uint8_t kProcessRulesVersion = 8;
/// Adds operation_fields(). Used at any level, but only if the book has such fields.
constexpr std::uint8_t kOperationsVersion = 9;
/// Adds edition_fields(). Used at any level, but only if one of them is set.
constexpr std::uint8_t kEditionVersion = 10;
/// Adds calendar_fields(). Used at any level, but only if the model has such fields.
constexpr std::uint8_t kCalendarVersion = 11;
constexpr std::uint8_t kContentVersion = 1;  ///< of an archive's entries

/// Names are limited when a command is validated, not when stored data is read: books without
/// feature::kValidation can contain longer ones.
wire::ByteReader stored_data_reader(wire::Decoder& in) {
  return wire::ByteReader(in, std::numeric_limits<std::uint32_t>::max());
}

/// What a lot has besides since level 2.
template <typename Io, typename AnyLot>
void later_fields(Io& io, AnyLot& lot) {
  io(lot.route, at_most(limits::kPassesPerLot, lot.rerouted));
}

/// What the book has besides since level 2. The lots are those that it has already, in their order.
template <typename Io, typename AnyBook>
void later_book_fields(Io& io, AnyBook& book) {
  if (!book.rules().has(feature::kLargeLines)) {
    io(wire::elements(limits::kMaxLevel5EarlierRoutes, book.earlier_routes,
                      [](auto& each, auto& entry) { each(entry.first, entry.second); }));
  }
  io(wire::elements(stations::limits::kStations, book.obstacles,
                    [](auto& each, auto& entry) { each(entry.first, entry.second); }));
  for (auto& [id, lot] : book.active) later_fields(io, lot);
  for (auto& [id, lot] : book.past) later_fields(io, lot);
  io(wire::elements(stations::limits::kFamilies, book.waits.of_families,
                    [](auto& each, auto& wait) { each(wait.sum_ms, wait.lots); }),
     book.waits.faded_ms);
}

/// What the book has besides since level 3. Tools and lots without load ports are left out.
struct PortRecords {
  std::map<std::string, LoadPorts> tools;
  std::map<std::string, LotPorts> lots;
  std::set<std::uint64_t> diverted;  ///< moves
};

void fields(auto& io, Of<PortRecords> auto& x) {
  io(wire::elements(stations::limits::kStations, x.tools, [](auto& each, auto& entry) {
    each(entry.first, entry.second.count);
    each(at_most(std::numeric_limits<std::uint8_t>::max(), entry.second.taken));
  }));
  io(wire::elements(limits::kLotsInBook, x.lots, [](auto& each, auto& entry) {
    each(entry.first, entry.second.at, entry.second.ahead, entry.second.lost);
  }));
  io(at_most(kEntries, x.diverted));
}

PortRecords port_records(const Book& book) {
  PortRecords all;
  for (const BookStation& station : book.stations) {
    if (station.ports != LoadPorts()) all.tools.emplace(station.name, station.ports);
  }
  for (const auto& [id, lot] : book.active) {
    if (lot.ports != LotPorts()) all.lots.emplace(id, lot.ports);
  }
  for (const auto& [id, order] : book.orders) {
    if (order.move.is_diverted) all.diverted.insert(id);
  }
  return all;
}

/// The invariants say whether they fit each other.
void take_port_records(wire::Decoder& in, Book& book) {
  PortRecords all;
  stored_data_reader(in)(all);
  for (auto& [name, ports] : all.tools) {
    const auto tool = book.stations.named(name);
    if (tool.empty()) return in.fail("load port record refers to an unknown tool");
    book.stations.edit(tool.front()).ports = std::move(ports);
  }
  for (auto& [id, ports] : all.lots) {
    if (!book.active.contains(id)) return in.fail("load port record refers to an unknown lot");
    book.active.at(id).ports = std::move(ports);
  }
  for (const std::uint64_t id : all.diverted) {
    if (!book.orders.contains(id)) return in.fail("diversion record refers to an unknown transfer");
    book.orders.at(id).move.is_diverted = true;
  }
}

template <typename Io, typename AnyBook>
void genealogy_fields(Io& io, AnyBook& book) {
  io(book.counters.genealogy);
  for (auto& [id, lot] : book.active) io(lot.genealogy);
  for (auto& [id, lot] : book.past) io(lot.genealogy);
}

void hold_cause_fields(auto& io, Of<Lot> auto& lot) {
  for (auto& hold : lot.holds) io(hold.cause);
}

void hold_cause_fields(auto& io, Of<Book> auto& book) {
  for (auto& [id, lot] : book.active) hold_cause_fields(io, lot);
  for (auto& [id, lot] : book.past) hold_cause_fields(io, lot);
}

void obstacle_cause_fields(auto& io, Of<Book> auto& book) {
  for (auto& [station, obstacle] : book.obstacles) io(reason(obstacle.cause));
}

/// The values of the steps that have any, keyed by position in a list of steps.
using ValuesByStep = std::map<std::uint32_t, StepValues>;

ValuesByStep collect_values(const std::vector<StepRecord>& steps) {
  ValuesByStep values;
  for (std::uint32_t i = 0; i < steps.size(); ++i) {
    if (steps[i].values != StepValues()) values.emplace(i, steps[i].values);
  }
  return values;
}

/// Returns the number of steps for which values were read.
std::size_t read_values(wire::Decoder& in, std::vector<StepRecord>& steps) {
  ValuesByStep values;
  stored_data_reader(in)(at_most(steps.size(), values));
  for (auto& [index, each] : values) {
    if (index < steps.size()) {
      steps[index].values = std::move(each);
    } else {
      in.fail("wafer values refer to an unknown step");
    }
  }
  return values.size();
}

void write_book_values(wire::ByteWriter io, const Book& book) {
  for (const auto* lots : {&book.active, &book.past}) {
    for (const auto& [name, lot] : *lots) {
      const ValuesByStep values = collect_values(lot.history);
      io(at_most(limits::kStepsDone, values));
    }
  }
}

void read_book_values(wire::Decoder& in, Book& book) {
  for (auto& [name, lot] : book.active) read_values(in, lot.history);
  for (auto& [name, lot] : book.past) read_values(in, lot.history);
}

/// Returns the steps in an archive entry, or null if this kind of entry has none.
auto* steps_in(Of<ArchiveContent> auto& content) {
  if (auto* const past = std::get_if<ArchivedLot>(&content)) return &past->lot.history;
  auto* const part = std::get_if<ArchivedSteps>(&content);
  return part == nullptr ? nullptr : &part->steps;
}

/// Returns true if the lot has anything that lot_record_fields() lists.
bool has_record_fields(const Lot& lot) {
  const auto has_station = [](const WaferScrap& scrap) { return !scrap.station.empty(); };
  return lot.facts != LotFacts() || std::ranges::any_of(lot.genealogy.scraps, has_station);
}

/// Returns true if an archive entry has anything that needs feature::kCompleteHistory.
bool has_complete_history(const ArchiveContent& content) {
  const auto has_details = [](const StepRecord& record) {
    return record.details != StepDetails() || !record.quantities.empty() ||
           !record.outcomes.empty();
  };
  if (const auto* const part = std::get_if<ArchivedSteps>(&content)) {
    return !part->notes.empty() || std::ranges::any_of(part->steps, has_details);
  }
  const auto* const past = std::get_if<ArchivedLot>(&content);
  if (past == nullptr) return false;
  const Lot& lot = past->lot;
  return !lot.notes.empty() || lot.last_hold != 0 || lot.job != StepDetails() ||
         !lot.groups.empty() || lot.ids != LotIds() || has_record_fields(lot) ||
         std::ranges::any_of(lot.history, has_details);
}

void entry_history_fields(auto& io, Of<ArchiveContent> auto& content) {
  if (auto* const past = std::get_if<ArchivedLot>(&content)) {
    history_fields(io, past->lot);
    io(past->lot.earlier.steps);
  }
  if (auto* const part = std::get_if<ArchivedSteps>(&content)) {
    history_fields(io, part->steps, part->notes);
  }
}

/// Of the lots that have some, by their names.
using Earlier = std::map<std::string, EarlierSteps>;
constexpr std::size_t kMaxEncodedLots = 2 * limits::kLotsInBook;

void write_archives(wire::ByteWriter io, const Book& book) {
  Earlier earlier;
  for (const auto* lots : {&book.active, &book.past}) {
    for (const auto& [name, lot] : *lots) {
      if (lot.earlier != EarlierSteps()) earlier.emplace(name, lot.earlier);
    }
  }
  io(book.archive, at_most(kMaxEncodedLots, earlier));
}

void read_archives(wire::Decoder& in, Book& book) {
  Earlier earlier;
  stored_data_reader(in)(book.archive, at_most(kMaxEncodedLots, earlier));
  for (auto& [name, steps] : earlier) {
    auto& lots = book.active.contains(name) ? book.active : book.past;
    const auto lot = lots.find(name);
    if (lot == lots.end()) return in.fail("archived steps refer to an unknown lot");
    lot->second.earlier = std::move(steps);
  }
}

void attachment_fields(auto& io, Of<Attachments> auto& x) {
  io(at_most(Attachments::kMaxRequestIds, x.request_ids));
  io(at_most(Attachments::kMaxConnectionsBytes, x.connections), x.applied_ns);
}

void edition_fields(auto& io, Of<Book> auto& book) {
  io(book.model.edition, book.has_release3_file);
}

void calendar_fields(auto& io, Of<Book> auto& book) {
  planning_fields(io, book.model);
  io(book.utc_origin_ms);
  if constexpr (std::is_const_v<std::remove_reference_t<decltype(book)>>) {
    for (const BookStation& tool : book.stations) io(tool.off_shift_ms);
  } else {
    for (BookStation& tool : book.stations.edit_all()) io(tool.off_shift_ms);
  }
}

void loss_fields(auto& io, Of<Book> auto& book) {
  io(wire::elements(kMaxLostPeriods, book.recovery.lost_periods, [](auto& each, auto& x) {
    each(x.number, x.cause, x.from.ns, x.until.ns, x.closed.ns, x.closed_by, reason(x.reason));
  }));
  io(book.archive.jumped_ms, book.archive.last_jump_ms);
  io(wire::elements(limits::kLotsInBook, book.recovery.earlier_doubts, [](auto& each, auto& entry) {
    each(entry.first, at_most(stations::limits::kStations, entry.second));
  }));
}

void restriction_fields(auto& io, auto& list) {
  io(wire::elements(kMaxPastRestrictions, list, [](auto& each, auto& x) {
    each(x.from_ms, x.until_ms, reason(x.text), x.subject, x.is_edit);
  }));
}

void identity_fields(auto& io, Of<Book> auto& book) {
  io(at_most(limits::kLotsActive, book.lots_with_kept_recipe));
  for (auto& [id, lot] : book.active) restriction_fields(io, lot.past_holds);
  if constexpr (std::is_const_v<std::remove_reference_t<decltype(book)>>) {
    for (const BookStation& tool : book.stations) restriction_fields(io, tool.past_restrictions);
  } else {
    for (BookStation& tool : book.stations.edit_all())
      restriction_fields(io, tool.past_restrictions);
  }
  for (auto& [id, open] : book.manual.open_steps) io(open.is_end_assumed);
  for (auto& [id, point] : book.manual.undo_points) io(point.open_step.is_end_assumed);
}

void import_fields(auto& io, Of<Book> auto& book) {
  io(book.has_own_ids, at_most(ImportLots::kMaxLotsEver, book.imported_rows));
}

/// Behind all else, and only if there is one: books without them are as they were.
template <typename Io, typename AnyBook>
void approved_bodies(Io& io, AnyBook& book) {
  io(wire::elements(stations::limits::kRecipes, book.bodies, [](auto& each, auto& entry) {
    each(entry.first, at_most(limits::kBodies, entry.second));
  }));
}

template <std::size_t... Places>
void take_content(wire::ByteReader io, std::size_t kind, ArchiveContent& content,
                  std::index_sequence<Places...>) {
  const auto take = [&]<std::size_t Place>(std::integral_constant<std::size_t, Place>) {
    if (kind == Place) io(content.emplace<Place>());
  };
  (take(std::integral_constant<std::size_t, Places>{}), ...);
}

void mark_manual_tools(Book& book) {
  for (const stations::Station& station : book.model.stations) {
    if (!station.is_manual) continue;
    for (const std::size_t index : book.stations.named(station.name)) {
      book.stations.edit(index).is_manual = true;
    }
  }
}

std::uint8_t version_of(const Book& book) {
  if (stations::has_planning_fields(book.model)) return kCalendarVersion;
  if (book.model.edition != kNoEdition || book.has_release3_file) return kEditionVersion;
  const auto has_labels = [](const auto& entry) {
    return !entry.second.route.operations.empty() || !entry.second.route.step_specs.empty();
  };
  if (stations::has_level5_fields(book.model) ||
      std::ranges::any_of(book.earlier_routes, has_labels)) {
    return kOperationsVersion;
  }
  if (book.rules().has(feature::kProcessRules) || stations::has_process_rules(book.model)) {
    return kProcessRulesVersion;
  }
  const bool has_more = book.rules().has(feature::kStoredLevel) || book.archive != ArchiveState() ||
                        !book.bodies.empty();
  return has_more ? kBookVersion : kFirstBookVersion;
}

}  // namespace

Bytes encode_book(const Book& book) {
  wire::Encoder out;
  wire::ByteWriter io(out);
  const std::uint8_t version = version_of(book);
  if (version > kFirstBookVersion) {
    io(version, book.level, book);
    start_fields(io, book);
    if (book.rules().has(feature::kAttachments)) attachment_fields(io, book.attachments);
    later_book_fields(io, book);
    if (book.rules().has(feature::kLoadPorts)) io(port_records(book));
    write_archives(io, book);
    if (book.rules().has(feature::kGenealogy)) genealogy_fields(io, book);
    if (book.rules().has(feature::kWaferValues)) write_book_values(io, book);
    if (version >= kProcessRulesVersion) process_rule_fields(io, book);
    if (version >= kOperationsVersion) operation_fields(io, book);
    if (version >= kEditionVersion) edition_fields(io, book);
    if (version >= kCalendarVersion) calendar_fields(io, book);
    if (book.rules().has(feature::kHoldKinds)) hold_cause_fields(io, book);
    if (book.rules().has(feature::kCauses)) obstacle_cause_fields(io, book);
    if (book.rules().has(feature::kLastPm)) pm_origin_fields(io, book);
    if (book.rules().has(feature::kCompleteHistory)) history_fields(io, book);
    if (book.rules().has(feature::kChartChecks)) io(at_most(limits::kMaxCharts, book.charts));
    if (book.rules().has(feature::kManualJobs)) manual_fields(io, book);
    if (book.rules().has(feature::kLotImport)) import_fields(io, book);
    if (book.rules().has(feature::kLostPeriods)) loss_fields(io, book);
    if (book.rules().has(feature::kLargeLines)) write_route_versions(out, book);
    if (book.rules().has(feature::kOperationIdentity)) identity_fields(io, book);
    if (book.rules().has(feature::kLotRecords)) record_fields(io, book);
    const bool has_usual_waits = !book.waits.usual_ms.empty();
    if (!book.bodies.empty() || has_usual_waits) approved_bodies(io, book);
    if (has_usual_waits) io(at_most(stations::limits::kFamilies, book.waits.usual_ms));
  } else {
    io(kFirstBookVersion, book);
  }
  return out.take();
}

Result<Book> decode_book(ByteView bytes) {
  wire::Decoder in(bytes);
  const std::uint8_t version = in.u8();
  if (version < kFirstBookVersion || version > kCalendarVersion) {
    return make_error(Errc::kVersion,
                      fmt::format("unsupported plant book version {}; supported: {} to {}", version,
                                  kFirstBookVersion, kCalendarVersion));
  }
  Book book;
  wire::ByteReader io = stored_data_reader(in);
  if (version > kFirstBookVersion) io(book.level);
  io(book);
  if (version > kFirstBookVersion) {
    start_fields(io, book);
    if (book.rules().has(feature::kAttachments)) attachment_fields(io, book.attachments);
    later_book_fields(io, book);
    if (book.rules().has(feature::kLoadPorts)) take_port_records(in, book);
    read_archives(in, book);
    if (book.rules().has(feature::kGenealogy)) genealogy_fields(io, book);
    if (book.rules().has(feature::kWaferValues)) read_book_values(in, book);
    if (version >= kProcessRulesVersion) process_rule_fields(io, book);
    if (version >= kOperationsVersion) operation_fields(io, book);
    if (version >= kEditionVersion) edition_fields(io, book);
    if (version >= kCalendarVersion) calendar_fields(io, book);
    if (book.rules().has(feature::kHoldKinds)) hold_cause_fields(io, book);
    if (book.rules().has(feature::kCauses)) obstacle_cause_fields(io, book);
    if (book.rules().has(feature::kLastPm)) pm_origin_fields(io, book);
    if (book.rules().has(feature::kCompleteHistory)) history_fields(io, book);
    if (book.rules().has(feature::kChartChecks)) io(at_most(limits::kMaxCharts, book.charts));
    if (book.rules().has(feature::kManualJobs)) manual_fields(io, book);
    if (book.rules().has(feature::kLotImport)) import_fields(io, book);
    if (book.rules().has(feature::kLostPeriods)) loss_fields(io, book);
    if (book.rules().has(feature::kLargeLines)) read_route_versions(in, book);
    if (book.rules().has(feature::kOperationIdentity)) identity_fields(io, book);
    if (book.rules().has(feature::kLotRecords)) record_fields(io, book);
    if (in.left() > 0) approved_bodies(io, book);
    if (in.left() > 0) io(at_most(stations::limits::kFamilies, book.waits.usual_ms));
  }
  if (auto finished = in.finish(); !finished) return std::unexpected(finished.error());
  mark_manual_tools(book);
  return book;
}

Bytes encode_basis(const RecordBasis& basis) {
  wire::Encoder out;
  wire::ByteWriter{out}(basis);
  return out.take();
}

Result<RecordBasis> decode_basis(ByteView bytes) {
  wire::Decoder in(bytes);
  RecordBasis basis;
  stored_data_reader(in)(basis);
  if (auto finished = in.finish(); !finished) return std::unexpected(finished.error());
  return basis;
}

Bytes encode_content(const ArchiveContent& content) {
  wire::Encoder out;
  out.u8(kContentVersion);
  out.u8(static_cast<std::uint8_t>(content.index()));
  wire::ByteWriter io(out);
  std::visit([&io](const auto& part) { io(part); }, content);
  const auto* const past = std::get_if<ArchivedLot>(&content);
  const auto* const steps = steps_in(content);
  const ValuesByStep values = steps == nullptr ? ValuesByStep() : collect_values(*steps);
  // Each optional part is written if it, or a later one, is not empty.
  const auto has_cause = [](const Hold& hold) { return hold.cause.has_value(); };
  const bool has_history = has_complete_history(content);
  const bool has_causes =
      past != nullptr && (has_history || std::ranges::any_of(past->lot.holds, has_cause));
  const bool has_flow = has_causes || (past != nullptr && past->lot.flow != LotFlow());
  const bool has_values = has_history || has_flow || !values.empty();
  if (past != nullptr && (has_values || !past->lot.genealogy.empty())) io(past->lot.genealogy);
  if (has_values) io(at_most(limits::kStepsDone, values));
  if (has_flow) io(past->lot.flow);
  if (has_causes) hold_cause_fields(io, past->lot);
  if (has_history) entry_history_fields(io, content);
  if (past != nullptr && has_record_fields(past->lot)) lot_record_fields(io, past->lot);
  return out.take();
}

Result<ArchiveContent> decode_content(ByteView bytes) {
  constexpr std::size_t kKinds = std::variant_size_v<ArchiveContent>;
  wire::Decoder in(bytes);
  const std::uint8_t version = in.u8();
  if (version != kContentVersion) {
    return make_error(Errc::kVersion,
                      fmt::format("unsupported archive entry version {}; supported: {}", version,
                                  kContentVersion));
  }
  const std::uint8_t kind = in.u8();
  if (kind >= kKinds) in.fail("unknown archive entry type");
  ArchiveContent content;
  wire::ByteReader io = stored_data_reader(in);
  take_content(io, kind, content, std::make_index_sequence<kKinds>{});
  auto* const past = std::get_if<ArchivedLot>(&content);
  if (past != nullptr && in.left() > 0) io(past->lot.genealogy);
  if (auto* const steps = steps_in(content); steps != nullptr && in.left() > 0) {
    if (read_values(in, *steps) == 0 && in.left() == 0) in.fail("empty list of wafer values");
  }
  if (past != nullptr && in.left() > 0) io(past->lot.flow);
  if (past != nullptr && in.left() > 0) hold_cause_fields(io, past->lot);
  if (in.left() > 0) {
    entry_history_fields(io, content);
    if (past != nullptr && in.left() > 0) {
      lot_record_fields(io, past->lot);
      if (!has_record_fields(past->lot)) in.fail("unexpected bytes after the lot");
    }
    if (!has_complete_history(content)) in.fail("unexpected bytes after the entry");
  }
  if (auto finished = in.finish(); !finished) return std::unexpected(finished.error());
  return content;
}

}  // namespace cohort::services::dispatch
