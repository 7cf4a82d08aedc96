/// The effect of a command in one line, before it is given: it is applied to a copy of the book, so
/// the line says exactly what would happen now. Pure.
#pragma once

#include <string>

#include "platform/base/result.h"
#include "services/plant_book/plant_book.h"

namespace cohort::services::dispatch {

/// "waiting at S3": where people see a lot.
std::string place_of(const Lot& lot);

/// True if a lot that a person saw at `seen` (a place_of()) is elsewhere in a way that matters:
/// at another step, or begun, held or over since.
bool has_moved_on(const Lot& lot, const std::string& seen);

/// Errors: the refusal that the command would meet.
/// `basis` is an encoded RecordBasis, if the command needs one.
Result<std::string> consequence_of(const PlantBook& book, const Command& command, PlantTime at_ms,
                                   const Bytes& basis = {});

}  // namespace cohort::services::dispatch
