#include "services/clients/operators/trail_reading.h"

#include <algorithm>
#include <map>

namespace cohort::services::operators {

task::Task<Result<std::vector<TrailRow>>> read_trail(client::Process& process, std::uint64_t from) {
  std::vector<TrailRow> all;
  while (true) {
    const TrailQuery question{from};
    const auto page = co_await ask(process, question);
    if (!page) co_return std::unexpected(page.error());
    if (page->records.empty()) co_return all;
    all.insert(all.end(), page->records.begin(), page->records.end());
    from = static_cast<std::uint64_t>(all.back().fields_of.integer("number")) + 1;
  }
}

std::vector<TrailPair> pairs_of(const std::vector<wire::Message>& records, std::int64_t first) {
  std::map<std::int64_t, const wire::Message*> outcomes;
  for (const wire::Message& record : records) {
    if (record.has("of")) outcomes[record.integer("of")] = &record;
  }
  std::vector<TrailPair> pairs;
  for (const wire::Message& record : records) {
    if (record.has("of")) continue;
    const auto found = outcomes.find(record.integer("number"));
    const wire::Message* const end = found == outcomes.end() ? &record : found->second;
    if (end->integer("number") >= first) pairs.push_back({&record, end});
  }
  return pairs;
}

std::int64_t first_wanted(const std::vector<wire::Message>& records) {
  std::int64_t first = records.empty() ? 1 : records.front().integer("number");
  for (const wire::Message& record : records) {
    if (record.has("of")) first = std::min(first, record.integer("of"));
  }
  return first;
}

}  // namespace cohort::services::operators
