#include "services/plant_book/rules/strict_rules.h"

#include <fmt/format.h>

#include "platform/base/feature_table.h"

namespace cohort::services::dispatch {

void warn_about_edition(Change& change, StrictRule rule, const Result<void>& check) {
  const ActiveRules rules = change.book.rules();
  if (check || rules.has(rule) || !rules.has(feature::kEditions)) return;
  std::string& warning = change.applied.warning;
  warning += fmt::format("{}plant.edition = {} would refuse this: {}", warning.empty() ? "" : "; ",
                         rule.edition, check.error().text);
}

Result<void> enforce(Change& change, StrictRule rule, Result<void> check) {
  if (change.book.rules().has(rule)) return check;
  warn_about_edition(change, rule, check);
  return {};
}

Result<void> check_needs_no_approval(Change& change, const Lot& lot, std::string_view remedy) {
  if (!change.book.origin.has_two_person_rule) return {};
  return enforce(change, strict::kNoSideDoors,
                 refused(cause::kResolveRequired,
                         "this would resolve the last job of lot {}, which needs a second "
                         "person's approval; {}",
                         lot.id, remedy));
}

Result<void> enforce_lifting_check(Change& change, Result<void> check) {
  const Book& book = change.book;
  // The model may have gained keys of release 0.4 since the file was read at startup.
  if (check || book.rules().has(strict::kConfirmedLifting) || !book.has_release3_file ||
      stations::has_level5_fields(book.model)) {
    return check;
  }
  warn_about_edition(change, strict::kConfirmedLifting, check);
  return {};
}

}  // namespace cohort::services::dispatch
