#include "services/running/charts/excursion.h"

#include <fmt/format.h>

#include <algorithm>

namespace cohort::services::charts {

Excursion find_excursion(const std::string& last_good_run, const spc::RunSample& run,
                         const std::optional<scheduling::ChartPassages>& log) {
  Excursion excursion{run.run, last_good_run};
  const auto add = [&lots = excursion.lots](const std::string& lot) {
    if (std::ranges::count(lots, lot) == 0) lots.push_back(lot);
  };
  if (log) {
    const auto& passages = log->passages;
    std::size_t after_good = 0;
    std::size_t end = passages.size();
    std::optional<std::int64_t> good_reached_ms;
    for (std::size_t i = 0; i < passages.size(); ++i) {
      const auto& [lot, name, reached_ms] = passages[i];
      if (name == run.run) end = i + 1;
      if (name.empty() || name != last_good_run) continue;
      after_good = i + 1;
      good_reached_ms = std::min(reached_ms, good_reached_ms.value_or(reached_ms));
    }
    for (std::size_t i = 0; i < end; ++i) {
      // An unsampled lot overtakes the lots that queue for the measurement. The good run vouches
      // only for the lots that left the previous step before its own lots did.
      const bool has_overtaken =
          passages[i].run.empty() && good_reached_ms && passages[i].reached_ms >= *good_reached_ms;
      if (i >= after_good || has_overtaken) add(passages[i].lot);
    }
    excursion.is_complete = !log->is_truncated || good_reached_ms.has_value();
  }
  std::ranges::for_each(run.lots, add);
  return excursion;
}

std::string format_lots(const Excursion& excursion, std::size_t max_bytes) {
  constexpr std::size_t kSuffixBytes = 16;
  std::string text;
  std::size_t count = 0;
  for (const std::string& lot : excursion.lots) {
    if (text.size() + lot.size() + 2 + kSuffixBytes > max_bytes) break;
    text += (count++ == 0 ? "" : ", ") + lot;
  }
  const std::size_t omitted = excursion.lots.size() - count;
  const std::string_view prefix = excursion.is_complete ? "" : "at least ";
  if (count == 0) return fmt::format("{}{}", prefix, omitted);
  return fmt::format("{}{}{}", prefix, text,
                     omitted == 0 ? "" : fmt::format(" and {} more", omitted));
}

}  // namespace cohort::services::charts
