#include "services/running/scheduling/queries/lot_lookup.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <type_traits>
#include <vector>

#include "services/catalog/causes.h"
#include "services/plant_book/rules/wafers.h"

namespace cohort::services::scheduling {
namespace {

Result<std::optional<std::uint64_t>> find_lot_serial(const dispatch::Book& book,
                                                     const LotArchive* archive,
                                                     const std::string& name) {
  if (const dispatch::Lot* const lot = book.lot(name)) return lot->serial;
  if (archive == nullptr) return std::nullopt;
  return archive->find(name);
}

/// Parses a name such as "L1.07". Returns no value unless its lot is known.
Result<std::optional<dispatch::Wafer>> parse_wafer_name(const dispatch::Book& book,
                                                        const LotArchive* archive,
                                                        const std::string& name) {
  const std::size_t dot = name.rfind('.');
  if (dot == std::string::npos) return std::nullopt;
  std::uint8_t number = 0;
  const char* const end = name.data() + name.size();
  const auto parsed = std::from_chars(name.data() + dot + 1, end, number);
  if (parsed.ec != std::errc() || parsed.ptr != end) return std::nullopt;
  const std::string origin = name.substr(0, dot);
  const auto serial = find_lot_serial(book, archive, origin);
  if (!serial) return std::unexpected(serial.error());
  if (*serial) return dispatch::Wafer{**serial, number};
  for (const auto& [purged, purged_name] : book.archive.origins) {
    if (purged_name == origin) return dispatch::Wafer{purged, number};
  }
  return std::nullopt;
}

std::optional<LotLocation> locate_wafer_in(const dispatch::Lot& lot, const dispatch::Wafer& wafer) {
  for (const dispatch::Wafer& own : lot.wafers) {
    if (own.is_same(wafer)) return LotLocation{lot.id, "wafer", own.slot};
  }
  for (const dispatch::WaferScrap& scrap : lot.genealogy.scraps) {
    if (scrap.wafer.is_same(wafer)) return LotLocation{lot.id, "wafer", scrap.wafer.slot, true};
  }
  return std::nullopt;
}

/// Returns the first match of `locate` in the archived lots with these serial numbers.
template <typename Locate>
Result<std::invoke_result_t<Locate, const dispatch::Lot&>> search_archived_lots(
    const LotArchive& archive, const std::vector<std::uint64_t>& serials, Locate locate) {
  for (const std::uint64_t serial : serials) {
    const auto lot = archive.lot(serial);
    if (!lot) return std::unexpected(lot.error());
    if (!*lot) continue;
    if (auto match = locate(**lot)) return match;
  }
  return std::nullopt;
}

/// Returns the first match of `locate` in the lots that may have the wafer.
template <typename Locate>
Result<std::invoke_result_t<Locate, const dispatch::Lot&>> search_holders(
    const dispatch::Book& book, const LotArchive* archive, const dispatch::Wafer& wafer,
    Locate locate) {
  for (const auto* lots : {&book.active, &book.past}) {
    for (const auto& [name, lot] : *lots) {
      if (auto match = locate(lot)) return match;
    }
  }
  if (archive == nullptr) return std::nullopt;
  auto serials = archive->possible_holders(wafer.lot);
  if (!serials) return std::unexpected(serials.error());
  serials->insert(serials->begin(), wafer.lot);
  return search_archived_lots(*archive, *serials, locate);
}

Result<std::optional<LotLocation>> locate_wafer(const dispatch::Book& book,
                                                const LotArchive* archive,
                                                const dispatch::Wafer& wafer) {
  return search_holders(book, archive, wafer,
                        [&wafer](const dispatch::Lot& lot) { return locate_wafer_in(lot, wafer); });
}

/// Finds a wafer by the fab's own ID. A closed lot frees its IDs, so the newest use wins.
Result<std::optional<LotLocation>> locate_wafer_id(const dispatch::Book& book,
                                                   const LotArchive* archive,
                                                   const std::string& id) {
  if (!book.has_own_ids) return std::nullopt;
  const auto locate = [&id](const dispatch::Lot& lot) -> std::optional<LotLocation> {
    const auto own = std::ranges::find(lot.ids.wafers, id, &dispatch::WaferId::id);
    if (own == lot.ids.wafers.end()) return std::nullopt;
    return locate_wafer_in(lot, {own->lot, own->number});
  };
  for (const auto* lots : {&book.active, &book.past}) {
    const dispatch::Lot* newest = nullptr;
    for (const auto& [name, lot] : *lots) {
      if ((newest == nullptr || lot.serial > newest->serial) && locate(lot)) newest = &lot;
    }
    if (newest != nullptr) return locate(*newest);
  }
  if (archive == nullptr) return std::nullopt;
  const auto serials = archive->possible_holders_of_id(id);
  if (!serials) return std::unexpected(serials.error());
  return search_archived_lots(*archive, *serials, locate);
}

}  // namespace

Result<LotLocation> locate_lot(const dispatch::Book& book, const LotArchive* archive,
                               const std::string& name) {
  const auto serial = find_lot_serial(book, archive, name);
  if (!serial) return std::unexpected(serial.error());
  if (*serial) return LotLocation{name, "lot"};
  for (const auto& [id, lot] : book.active) {
    if (dispatch::carrier_name(lot) == name) return LotLocation{id, "carrier"};
  }
  const auto marked = locate_wafer_id(book, archive, name);
  if (!marked) return std::unexpected(marked.error());
  if (*marked) return **marked;
  const auto wafer = parse_wafer_name(book, archive, name);
  if (!wafer) return std::unexpected(wafer.error());
  std::string detail = "no loaded carrier or wafer has this name either";
  if (*wafer) {
    const auto location = locate_wafer(book, archive, **wafer);
    if (!location) return std::unexpected(location.error());
    if (*location) return **location;
    detail =
        "no such wafer was found either: it never existed, or its lot is purged or not indexed yet";
  }
  return make_error(Errc::kInvalidArgument, fmt::format("lot '{}' is unknown; {}", name, detail),
                    catalog::cause::kLotUnknown);
}

std::string find_wafer_id(const dispatch::Book& book, const LotArchive* archive,
                          const dispatch::Lot& lot, const dispatch::Wafer& wafer) {
  const auto id_in = [&wafer](const dispatch::Lot& holder) -> std::optional<std::string> {
    if (!locate_wafer_in(holder, wafer)) return std::nullopt;
    return std::string(holder.ids.find(wafer));
  };
  std::optional<std::string> id = id_in(lot);
  if (!id && book.has_own_ids)
    id = search_holders(book, archive, wafer, id_in).value_or(std::nullopt);
  // A merged lot keeps the IDs that its wafers had, which serve if their holder is purged.
  return id.value_or(std::string(lot.ids.find(wafer)));
}

}  // namespace cohort::services::scheduling
