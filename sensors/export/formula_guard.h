/// Prevents spreadsheets from evaluating text cells in CSV files as formulas.
#pragma once

#include <string>
#include <string_view>

namespace cohort::table {

/// Prepends an apostrophe if `text` starts with =, +, -, @, a tab or a carriage return. A lone sign
/// is not a formula and is returned unchanged. Text that already looks guarded gets a further
/// apostrophe, so that unguard_formula(guard_formula(text)) == text for any text.
std::string guard_formula(std::string_view text);

/// Removes the apostrophe that guard_formula() added, if any. Returns a view into `cell`.
std::string_view unguard_formula(std::string_view cell);

}  // namespace cohort::table
