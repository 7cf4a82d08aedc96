/// Wafers in their slots, the carriers that hold a lot's, and lots that are split, merged and
/// scrapped.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// A full carrier of new wafers.
std::vector<Wafer> new_wafers(std::uint64_t lot);

/// "C0042".
std::string carrier_name(std::uint32_t carrier);
/// "Pa-001.07": the lot in which it came into the plant, and its number there.
std::string wafer_name(const Book& book, const Wafer& wafer);

/// Returns the name that people and tools use: the fab's own ID, or else the generated name.
std::string carrier_name(const Lot& lot);
/// The same for one of the lot's wafers.
std::string wafer_name(const Book& book, const Lot& lot, const Wafer& wafer);
/// Formats the occupied slots, such as "1-4 6".
std::string format_slots(const Lot& lot);

// ---- private to this library

struct Change;
struct SplitLot;
struct MergeLot;
struct ScrapWafers;

Result<void> carry_out(Change& change, const SplitLot& split);
Result<void> carry_out(Change& change, const MergeLot& merge);
Result<void> carry_out(Change& change, const ScrapWafers& scrap);

}  // namespace cohort::services::dispatch
