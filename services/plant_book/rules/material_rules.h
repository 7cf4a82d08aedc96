/// Blocks and expiry dates of the batches and masks that operators scan (docs/guide/recalls.md).
/// Private to this library.
#pragma once

#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Fails if the batch or mask is blocked now, or had expired at `at_ms`. A block also condemns
/// earlier uses, because a recall cannot have found a step that was not recorded yet.
Result<void> check_material_is_usable(const Book& book, const std::string& id, PlantTime at_ms);
/// Like check_material_is_usable() for the present, but only warns about a recall's block unless
/// the plant has strict::kRecallBlocks.
Result<void> enforce_material_rules(Change& change, const std::string& id);

/// Returns true if `id` is valid as the ID of a batch or mask.
bool is_batch_id(const std::string& id);

Result<void> carry_out(Change& change, const BlockMaterial& block);
Result<void> carry_out(Change& change, const UnblockMaterial& unblock);
Result<void> carry_out(Change& change, const SetMaterialExpiry& set);

}  // namespace cohort::services::dispatch
