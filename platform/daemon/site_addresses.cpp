#include "platform/daemon/site_addresses.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <future>
#include <utility>

#include "platform/store/sqlite/sqlite_store.h"
#include "platform/wire/view_records.h"

namespace cohort::daemon {

namespace {

/// Leaves versions and ballots unchanged, so values that were equal at two sites remain equal.
Result<std::vector<Bytes>> replace_addresses(std::vector<Bytes> log,
                                             const config::PlantFile& plant) {
  const std::vector<wire::Host> listed = hosts_of(plant);
  for (Bytes& bytes : log) {
    auto record = wire::decode_view_log_record(bytes);
    if (!record)
      return make_error(Errc::kCorrupt, "the view log is corrupt: " + record.error().text);
    for (wire::Host& host : record->value.plant.hosts) {
      const auto found = std::ranges::find(listed, host.site, &wire::Host::site);
      if (found == listed.end()) {
        return make_error(
            Errc::kInvalidArgument,
            fmt::format(
                "site {} belongs to the plant but is missing from {}; add it with its new address",
                host.site.value, plant.path.string()));
      }
      host.endpoints = found->endpoints;
    }
    bytes = wire::encode(*record);
  }
  return log;
}

}  // namespace

std::vector<wire::Host> hosts_of(const config::PlantFile& plant) {
  std::vector<wire::Host> hosts;
  for (const config::Site& site : plant.sites) {
    wire::Host host{site.number, site.name, {{site.address, site.port}}, site.witness};
    if (!site.second_address.empty()) {
      host.endpoints.push_back({site.second_address, site.second_port});
    }
    hosts.push_back(std::move(host));
  }
  return hosts;
}

Result<bool> adopt_addresses(const config::PlantFile& plant, SiteId site) {
  std::promise<Result<void>> written;  // Must outlive the store's thread.
  auto outcome = written.get_future();
  const auto store = store::SqliteStore::open(config::database_path(plant, site),
                                              [](const std::function<void()>& done) { done(); });
  if (!store) return std::unexpected(store.error());
  const auto log = (*store)->read_all();
  if (!log) return std::unexpected(log.error());
  auto replaced = replace_addresses(*log, plant);
  if (!replaced) return std::unexpected(replaced.error());
  if (*replaced == *log) return false;
  (*store)->replace_all(std::move(*replaced),
                        [&written](const Result<void>& result) { written.set_value(result); });
  if (const auto result = outcome.get(); !result) return std::unexpected(result.error());
  return true;
}

}  // namespace cohort::daemon
