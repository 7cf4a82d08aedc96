#include "services/running/scheduling/queries/lot_lookup.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>
#include <type_traits>
#include <vector>

#include "services/catalog/causes.h"
#include "services/catalog/scanned_id.h"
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
                                                   const LotArchive* archive, const std::string& id,
                                                   bool is_exact) {
  if (!book.has_own_ids) return std::nullopt;
  const auto locate = [&id, is_exact](const dispatch::Lot& lot) -> std::optional<LotLocation> {
    const auto own = std::ranges::find_if(lot.ids.wafers, [&](const dispatch::WaferId& each) {
      return is_exact ? each.id == id : catalog::normalize_id(each.id) == id;
    });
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

/// Finds the one name in a list that is the same ID as `typed`.
class Respelling {
 public:
  explicit Respelling(const std::string& typed) : wanted_(catalog::normalize_id(typed)) {}

  void consider(const std::string& name, const std::string& result) {
    if (catalog::normalize_id(name) == wanted_) results_.insert(result);
  }
  std::string result_or(const std::string& fallback) const {
    return results_.size() == 1 ? *results_.begin() : fallback;
  }

 private:
  std::string wanted_;
  std::set<std::string> results_;
};

std::unexpected<Error> unknown_lot(const std::string& name, std::string_view detail) {
  return make_error(Errc::kInvalidArgument, fmt::format("lot '{}' is unknown{}", name, detail),
                    catalog::cause::kLotUnknown);
}

/// Returns the recorded spelling of a lot's name, or `typed`.
Result<std::string> respell_any_lot(const dispatch::Book& book, const LotArchive* archive,
                                    const std::string& typed) {
  std::string name = respell_lot(book, typed);
  if (archive == nullptr || book.lot(name) != nullptr) return name;
  const auto names = archive->find_ignoring_case(catalog::normalize_id(typed));
  if (!names) return std::unexpected(names.error());
  return names->size() == 1 ? names->front() : std::string(catalog::trim_id(typed));
}

Result<LotLocation> locate_exactly(const dispatch::Book& book, const LotArchive* archive,
                                   const std::string& name) {
  const auto serial = find_lot_serial(book, archive, name);
  if (!serial) return std::unexpected(serial.error());
  if (*serial) return LotLocation{name, "lot"};
  for (const auto& [id, lot] : book.active) {
    if (dispatch::carrier_name(lot) == name) return LotLocation{id, "carrier"};
  }
  const auto marked = locate_wafer_id(book, archive, name, true);
  if (!marked) return std::unexpected(marked.error());
  if (*marked) return **marked;
  const auto wafer = parse_wafer_name(book, archive, name);
  if (!wafer) return std::unexpected(wafer.error());
  if (!*wafer) return unknown_lot(name, "; no loaded carrier or wafer has this name either");
  const auto location = locate_wafer(book, archive, **wafer);
  if (!location) return std::unexpected(location.error());
  if (*location) return **location;
  return unknown_lot(name,
                     "; no such wafer was found either: it never existed, or its lot is purged or "
                     "not indexed yet");
}

}  // namespace

std::string respell_lot(const dispatch::Book& book, const std::string& typed) {
  if (book.lot(typed) != nullptr || dispatch::is_retired_lot_name(book, typed)) return typed;
  Respelling spelling(typed);
  for (const auto* lots : {&book.active, &book.past}) {
    for (const auto& [name, lot] : *lots) spelling.consider(name, name);
  }
  return spelling.result_or(typed);
}

std::string respell_station(const dispatch::Book& book, const std::string& typed) {
  if (book.station(typed) != nullptr) return typed;
  Respelling spelling(typed);
  for (const dispatch::BookStation& station : book.stations)
    spelling.consider(station.name, station.name);
  return spelling.result_or(typed);
}

Result<dispatch::Lot> find_lot(const dispatch::Book& book, const LotArchive* archive,
                               const std::string& name) {
  Result<std::string> spelled = name;
  auto serial = find_lot_serial(book, archive, name);
  if (serial && !*serial) {
    spelled = respell_any_lot(book, archive, name);
    serial = spelled ? find_lot_serial(book, archive, *spelled) : std::unexpected(spelled.error());
  }
  if (!serial) return std::unexpected(serial.error());
  if (!*serial) return unknown_lot(name, "");
  if (const dispatch::Lot* const lot = book.lot(*spelled)) return *lot;
  auto lot = archive->lot(**serial);
  if (!lot) return std::unexpected(lot.error());
  if (!*lot) return unknown_lot(name, "");
  return std::move(**lot);
}

Result<LotLocation> locate_lot(const dispatch::Book& book, const LotArchive* archive,
                               const std::string& name) {
  Result<LotLocation> exact = locate_exactly(book, archive, name);
  if (exact || exact.error().cause != catalog::cause::kLotUnknown) return exact;
  if (const auto lot = find_lot(book, archive, name)) return LotLocation{lot->id, "lot"};
  Respelling carrier(name);
  for (const auto& [id, lot] : book.active) carrier.consider(dispatch::carrier_name(lot), id);
  if (std::string lot = carrier.result_or(""); !lot.empty()) return LotLocation{lot, "carrier"};
  const std::string id = catalog::normalize_id(name);
  if (const auto marked = locate_wafer_id(book, archive, id, false); marked && *marked)
    return **marked;
  const std::size_t dot = id.rfind('.');
  if (dot == std::string::npos) return exact;
  const auto origin = find_lot(book, archive, id.substr(0, dot));
  const auto wafer = origin ? locate_exactly(book, archive, origin->id + id.substr(dot)) : exact;
  return wafer ? wafer : exact;
}

std::string WaferNames::of(const dispatch::Wafer& wafer) {
  if (wafer.lot == 0) return {};
  const auto [id, is_new_wafer] = own_ids_.try_emplace({wafer.lot, wafer.number});
  if (is_new_wafer) id->second = find_own_id(wafer);
  if (!id->second.empty()) return id->second;
  const auto [origin, is_new] = origins_.try_emplace(wafer.lot);
  if (is_new) origin->second = find_origin(wafer);
  return fmt::format("{}.{:02}", origin->second, wafer.number);
}

/// The ID is kept by the lot that has the wafer now, which may be archived.
std::string WaferNames::find_own_id(const dispatch::Wafer& wafer) const {
  const auto id_in = [&wafer](const dispatch::Lot& holder) -> std::optional<std::string> {
    if (!locate_wafer_in(holder, wafer)) return std::nullopt;
    return std::string(holder.ids.find(wafer));
  };
  std::optional<std::string> id = id_in(lot_);
  if (!id && book_.has_own_ids)
    id = search_holders(book_, archive_, wafer, id_in).value_or(std::nullopt);
  // A merged lot keeps the IDs that its wafers had, which serve if their holder is purged.
  return id.value_or(std::string(lot_.ids.find(wafer)));
}

std::string WaferNames::find_origin(const dispatch::Wafer& wafer) const {
  if (archive_ != nullptr) {
    const auto origin = archive_->lot(wafer.lot).value_or(std::nullopt);
    if (origin) return origin->id;
  }
  const std::string name = dispatch::wafer_name(book_, wafer);
  return name.substr(0, name.rfind('.'));
}

}  // namespace cohort::services::scheduling
