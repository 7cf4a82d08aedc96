/// Finds a lot by its name, its carrier or one of its wafers, including the fab's own IDs.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "services/clients/scheduling/trace/api.h"
#include "services/plant_book/state/book.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// Searches the book, and the archive unless it is null. Blocks on disk I/O.
/// Errors: kInvalidArgument if nothing has this name, and those of the archive.
Result<LotLocation> locate_lot(const dispatch::Book& book, const LotArchive* archive,
                               const std::string& name);

/// Returns the lot with this name, or the only one whose name differs in spelling alone (see
/// catalog::normalize_id()). Errors: cause::kLotUnknown, and those of the archive.
Result<dispatch::Lot> find_lot(const dispatch::Book& book, const LotArchive* archive,
                               const std::string& name);

/// Return the name as the book spells it, or `typed` if none or several match.
std::string respell_lot(const dispatch::Book& book, const std::string& typed);
std::string respell_station(const dispatch::Book& book, const std::string& typed);

/// Names the wafers that are or were in a lot. Blocks on disk I/O.
class WaferNames {
 public:
  /// Requires: the arguments outlive this object.
  WaferNames(const dispatch::Book& book, const LotArchive* archive, const dispatch::Lot& lot)
      : book_(book), archive_(archive), lot_(lot), origins_{{lot.serial, lot.id}} {}

  /// Returns the wafer's own ID, or else the name that is derived from its original lot. Returns an
  /// empty string for a wafer that was not identified.
  std::string of(const dispatch::Wafer& wafer);

 private:
  std::string find_own_id(const dispatch::Wafer& wafer) const;
  std::string find_origin(const dispatch::Wafer& wafer) const;

  const dispatch::Book& book_;
  const LotArchive* archive_;
  const dispatch::Lot& lot_;
  std::map<std::pair<std::uint64_t, std::uint8_t>, std::string> own_ids_;  ///< Keyed by wafer.
  std::map<std::uint64_t, std::string> origins_;  ///< Lot names, keyed by serial number.
};

}  // namespace cohort::services::scheduling
