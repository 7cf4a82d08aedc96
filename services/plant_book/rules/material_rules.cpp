#include "services/plant_book/rules/material_rules.h"

#include <algorithm>

#include "platform/base/instrument.h"
#include "platform/base/text.h"
#include "services/catalog/scanned_id.h"
#include "services/plant_book/rules/strict_rules.h"
#include "services/plant_book/state/book_time.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

const MaterialRule* find_material_rule(const Book& book, const std::string& id) {
  if (book.records.materials.empty()) return nullptr;
  const auto found = book.records.materials.find(catalog::normalize_id(id));
  return found == book.records.materials.end() ? nullptr : &found->second;
}

bool has_expired_at(const MaterialRule& rule, PlantTime at_ms) {
  return rule.expires_ms && *rule.expires_ms < at_ms;
}

/// Returns the material's rule, which is empty if it is new.
Result<MaterialRule*> edit_material_rule(Change& change, const std::string& text) {
  Book& book = change.book;
  const std::string id(catalog::trim_id(text));
  if (!is_batch_id(id)) {
    return invalid(cause::kMaterialInvalid,
                   "'{}' is not the ID of a batch or mask; allowed: 1 to {} bytes",
                   cut_text(id, limits::kNameBytes), limits::kNameBytes);
  }
  if (find_material_rule(book, id) == nullptr &&
      book.records.materials.size() >= limits::kMaxMaterialRules) {
    return limit_exceeded(cause::kLimitExceeded,
                          "{} batches and masks are blocked or have an expiry date; clear those "
                          "that are used up",
                          limits::kMaxMaterialRules);
  }
  const bool is_stocked =
      book.bottles.contains(id) || std::ranges::count(book.reticles, id, &BookReticle::name) > 0;
  if (is_stocked && !book.model.has_manual_transport) {
    change.applied.warning = fmt::format(
        "only track-ins are refused; to keep {} from automatic dispatch, quarantine or discard it "
        "with cohort materials",
        id);
  }
  MaterialRule& rule = book.records.materials[catalog::normalize_id(id)];
  if (rule.id.empty()) rule.id = id;
  return &rule;
}

void drop_if_unrestricted(Book& book, const MaterialRule& rule) {
  if (rule.reason.empty() && !rule.expires_ms)
    book.records.materials.erase(catalog::normalize_id(rule.id));
}

}  // namespace

bool is_batch_id(const std::string& id) {
  const auto is_control = [](char letter) { return static_cast<unsigned char>(letter) < ' '; };
  return !id.empty() && id.size() <= limits::kNameBytes && std::ranges::none_of(id, is_control);
}

Result<void> check_material_is_usable(const Book& book, const std::string& id, PlantTime at_ms) {
  const MaterialRule* const rule = find_material_rule(book, id);
  if (rule == nullptr || COHORT_MUTANT("blocked_batch_accepted")) return {};
  if (has_expired_at(*rule, at_ms)) {
    return refused(cause::kMaterialUnavailable, "{} expired at {}", rule->id,
                   format_book_time(book, rule->expires_ms.value_or(0)));
  }
  if (rule->reason.empty()) return {};
  return refused(cause::kMaterialUnavailable, "{} is blocked{}: {}", rule->id,
                 rule->is_recall ? " by a recall" : "", rule->reason);
}

Result<void> enforce_material_rules(Change& change, const std::string& id) {
  const Book& book = change.book;
  Result<void> usable = check_material_is_usable(book, id, book.now_ms);
  if (usable) return usable;
  const MaterialRule& rule = *find_material_rule(book, id);
  if (!rule.is_recall || has_expired_at(rule, book.now_ms)) return usable;
  return enforce(change, strict::kRecallBlocks, std::move(usable));
}

Result<void> carry_out(Change& change, const BlockMaterial& block) {
  if (auto valid = check_reason(change.book, block.reason); !valid) return valid;
  const auto found = edit_material_rule(change, block.material);
  if (!found) return std::unexpected(found.error());
  MaterialRule& rule = **found;
  if (block.is_recall && !rule.reason.empty()) return {};
  if (rule.reason.empty()) rule.blocked_ms = change.book.now_ms;
  rule.reason = block.reason;
  rule.is_recall = block.is_recall;
  return {};
}

Result<void> carry_out(Change& change, const UnblockMaterial& unblock) {
  Book& book = change.book;
  if (auto valid = check_reason(book, unblock.reason); !valid) return valid;
  const MaterialRule* const known = find_material_rule(book, unblock.material);
  if (known == nullptr || known->reason.empty()) {
    return invalid(cause::kMaterialInvalid, "'{}' is not blocked; see cohort materials",
                   cut_text(unblock.material, limits::kNameBytes));
  }
  MaterialRule& rule = book.records.materials.at(catalog::normalize_id(unblock.material));
  rule = {.id = rule.id, .reason = {}, .expires_ms = rule.expires_ms};
  drop_if_unrestricted(book, rule);
  return {};
}

Result<void> carry_out(Change& change, const SetMaterialExpiry& set) {
  Book& book = change.book;
  if (!set.reason.empty()) {
    if (auto valid = check_reason(book, set.reason); !valid) return valid;
  }
  const PlantTime expires_ms = set.expires_ms.value_or(0);
  if (set.clears == set.expires_ms.has_value() || expires_ms < -limits::kMaxDuration ||
      expires_ms > limits::kMaxDuration) {
    return invalid(cause::kTimeInvalid, "give either an expiry date within 100 years, or --clear");
  }
  const auto rule = edit_material_rule(change, set.material);
  if (!rule) return std::unexpected(rule.error());
  (*rule)->expires_ms = set.expires_ms;
  if (has_expired_at(**rule, book.now_ms)) {
    change.applied.warning = fmt::format(
        "{0} has already expired; to find the lots that used it, run: cohort lots trace --material "
        "{0}",
        (*rule)->id);
  }
  drop_if_unrestricted(book, **rule);
  return {};
}

}  // namespace cohort::services::dispatch
