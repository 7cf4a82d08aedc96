#include "sensors/export/formula_guard.h"

namespace cohort::table {

namespace {

bool needs_formula_guard(std::string_view text) {
  constexpr std::string_view kFormulaPrefixes = "=+-@\t\r";
  while (text.starts_with('\'')) text.remove_prefix(1);
  return !text.empty() && text != "-" && text != "+" && kFormulaPrefixes.contains(text.front());
}

}  // namespace

std::string guard_formula(std::string_view text) {
  return needs_formula_guard(text) ? std::string("'").append(text) : std::string(text);
}

std::string_view unguard_formula(std::string_view cell) {
  return cell.starts_with('\'') && needs_formula_guard(cell) ? cell.substr(1) : cell;
}

}  // namespace cohort::table
