/// Encodes Book::earlier_routes with feature::kLargeLines (services/plant_book/format.md). A step
/// that is also in the model's route, or in a preceding version of it, is stored as a reference.
/// Private to this library.
#pragma once

#include "platform/wire/codec.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

void write_route_versions(wire::Encoder& out, const Book& book);
/// Requires: the book's model has been read completely.
void read_route_versions(wire::Decoder& in, Book& book);

}  // namespace cohort::services::dispatch
