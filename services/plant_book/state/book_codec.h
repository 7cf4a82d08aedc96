/// Binary encoding of the book and the plant model (services/plant_book/format.md).
#pragma once

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

Bytes encode_book(const Book& book);
/// Decodes a book without checking its invariants. Errors: kMalformed, kVersion.
Result<Book> decode_book(ByteView bytes);

Bytes encode_model(const stations::PlantModel& model);
/// Decodes a model. The caller must validate it with stations::check_model. Errors: kMalformed.
Result<stations::PlantModel> decode_model(ByteView bytes);

}  // namespace cohort::services::dispatch
