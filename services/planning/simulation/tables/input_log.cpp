#include "services/planning/simulation/tables/input_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

namespace cohort::services::simulation {

void InputLog::CappedList::add(std::string text) {
  constexpr std::size_t kMaxListed = 50;
  // Skip duplicates, since a cell may be read twice.
  if (std::ranges::find(listed, text) != listed.end()) return;
  if (listed.size() < kMaxListed) {
    listed.push_back(std::move(text));
  } else {
    ++omitted;
  }
}

std::vector<std::string> InputLog::CappedList::lines() const {
  std::vector<std::string> all = listed;
  if (omitted > 0) all.push_back(fmt::format("and {} more", omitted));
  return all;
}

Result<Fab> InputLog::finish(Fab fab, InputReport* report) const {
  if (report != nullptr) {
    *report = report_;
    // Invalid cells read as empty, which would cause misleading warnings about their rows.
    if (!has_errors()) {
      std::ranges::move(cell_warnings_.lines(), std::back_inserter(report->warnings));
    }
  }
  if (has_errors()) {
    return make_error(Errc::kInvalidArgument, fmt::format("{}", fmt::join(errors_.lines(), "\n")));
  }
  if (auto valid = check(fab); !valid) return std::unexpected(valid.error());
  return fab;
}

}  // namespace cohort::services::simulation
