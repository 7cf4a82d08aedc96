/// A lot's free attributes, such as its customer (docs/guide/lot-records.md#attributes). Keys and
/// filter values are compared like IDs.
#pragma once

#include <map>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

using Attributes = std::map<std::string, std::string>;

/// Returns the value of an attribute, or an empty string.
std::string find_attribute(const Attributes& attributes, const std::string& key);
/// Returns true if all items "KEY=VALUE" match. An item "KEY=" matches if the key is not set.
bool has_attributes(const Attributes& attributes, const catalog::TextList& items);
/// Returns `attributes` with the items applied. Errors: kInvalidArgument, kLimit.
Result<Attributes> with_attributes(Attributes attributes, const catalog::TextList& items);

// ---- private to this library

/// Gives `into` the attributes that only `from` has, and warns about the others that differ.
void merge_attributes(Change& change, Lot& into, const Lot& from);

Result<void> carry_out(Change& change, const SetAttributes& set);

}  // namespace cohort::services::dispatch
