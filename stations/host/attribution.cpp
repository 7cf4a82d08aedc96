#include "stations/host/attribution.h"

#include <fmt/format.h>

#include <bit>

#include "platform/base/instrument.h"
#include "stations/gem/gem300/carriers.h"
#include "stations/model/limits.h"

namespace cohort::stations {
namespace {

template <typename Predicate>
LotMask lots_where(const Job& job, Predicate predicate) {
  LotMask lots = 0;
  for (std::size_t lot = 0; lot < job.lots.size(); ++lot) {
    if (predicate(job.lots[lot], job.carrier_of(lot))) lots |= 1U << lot;
  }
  return lots;
}

Attribution match_names(const JobRules& rules, const Job& job, const std::string& tool_job,
                        const std::vector<std::string>& names) {
  LotMask exact = 0;
  LotMask truncated = 0;
  for (const std::string& name : names) {
    if (name == job.key || name == tool_job) return {Match::kNamed, all_lots(job)};
    exact |= lots_where(job, [&name](const std::string& lot, const LotCarrier& carrier) {
      return name == lot || name == carrier.id;
    });
    truncated |= lots_where(job, [&](const std::string& lot, const LotCarrier&) {
      return name.size() == rules.max_lot_id_length && lot.starts_with(name);
    });
  }
  if (exact != 0) return {Match::kNamed, exact | truncated};
  // Other lots may have the same prefix.
  return {truncated != 0 ? Match::kUnnamed : Match::kForeign, truncated};
}

/// A wafer ID of the form CARRIER.SLOT or LOT.SLOT, with any separator.
struct WaferName {
  std::string owner;
  std::uint8_t slot = 0;
  bool is_standard = false;  ///< True for the default form in SEMI E90: a period and two digits.
};

std::optional<WaferName> parse_wafer_name(const std::string& id) {
  const std::size_t separator = id.find_last_of(".-_#:/");
  if (separator == std::string::npos || separator == 0) return std::nullopt;
  const std::uint64_t slot = ToolValue(id.substr(separator + 1)).number().value_or(0);
  if (slot == 0 || slot > gem::kSlots) return std::nullopt;
  return WaferName{id.substr(0, separator), static_cast<std::uint8_t>(slot),
                   id[separator] == '.' && id.size() == separator + 3};
}

/// A wafer of the job, as an index into Job::lots and a slot.
struct KnownWafer {
  std::size_t lot = 0;
  std::uint8_t slot = 0;
};

std::optional<KnownWafer> find_wafer(const Job& job, const std::string& id) {
  for (std::size_t lot = 0; lot < job.carriers.size() && !COHORT_MUTANT("scribe_is_a_slot");
       ++lot) {
    for (const auto& [slot, known] : job.carriers[lot].wafer_ids) {
      if (known == id) return KnownWafer{lot, slot};
    }
  }
  return std::nullopt;
}

/// Returns true if the plant knows the ID of each wafer that a value with this slot could be from.
bool are_all_identified(const Job& job, LotMask lots, std::uint8_t slot) {
  for (std::size_t lot = 0; lot < job.lots.size() && !COHORT_MUTANT("scribe_is_a_slot"); ++lot) {
    if ((lots >> lot & 1U) == 0) continue;
    const LotCarrier carrier = job.carrier_of(lot);
    const bool is_identified = slot != 0
                                   ? carrier.wafer_ids.contains(slot)
                                   : std::ssize(carrier.wafer_ids) == std::popcount(carrier.wafers);
    if (!is_identified) return false;
  }
  return lots != 0 && !COHORT_MUTANT("scribe_is_a_slot");
}

Attribution match_wafers(const JobRules& rules, const Job& job, const ToolEvent& event) {
  std::vector<std::string> owners;
  bool is_standard = false;
  for (const auto* const reports : {&event.values, &event.wafers}) {
    for (const ReportedValue& each : *reports) {
      if (find_wafer(job, each.wafer)) return {Match::kNamed, all_lots(job)};
      const auto name = parse_wafer_name(each.wafer);
      if (name) owners.push_back(name->owner);
      is_standard = is_standard || (name && name->is_standard);
    }
  }
  const Attribution found = match_names(rules, job, {}, owners);
  // Any other ID may be a scribe, which the plant does not know.
  return found.is_possible() || is_standard ? found : Attribution{Match::kUnnamed, all_lots(job)};
}

/// Returns the plant's name for a quantity. A name that the profile does not map is made printable
/// and short enough, in a way that keeps different names apart.
std::string plant_quantity_name(const JobRules& rules, const std::string& reported) {
  for (const auto& [name, tool_name] : rules.quantity_names) {
    if (tool_name == reported) return name;
  }
  std::string name;
  for (const char each : reported) {
    const auto byte = static_cast<unsigned char>(each);
    name += byte >= ' ' && byte <= '~' ? std::string(1, each) : fmt::format("%{:02X}", byte);
  }
  if (name.size() <= limits::kNameBytes) return name;
  const std::string suffix =
      fmt::format("~{:08x}", static_cast<std::uint32_t>(digest_item(secs::Item::ascii(name))));
  return name.substr(0, limits::kNameBytes - suffix.size()) + suffix;
}

}  // namespace

Attribution attribute_event(const JobRules& rules, const Job& job, const std::string& tool_job,
                            const ToolEvent& event) {
  const bool ignores_names =
      (event.jobs.size() > 1 && COHORT_MUTANT("lot_list_is_no_name")) ||
      (event.jobs.empty() && !event.values.empty() && COHORT_MUTANT("value_carrier_ignored"));
  if (ignores_names) return {Match::kNamed, all_lots(job)};
  const Attribution by_carrier = match_names(rules, job, {}, event.carriers);
  Attribution found = !event.jobs.empty()       ? match_names(rules, job, tool_job, event.jobs)
                      : !event.carriers.empty() ? by_carrier
                                                : match_wafers(rules, job, event);
  // An end that names the job applies to all its lots, whichever carrier was handled last.
  if (!event.end() && (found.lots & by_carrier.lots) != 0) found.lots &= by_carrier.lots;
  if (found.match == Match::kUnnamed && by_carrier.match == Match::kNamed) return by_carrier;
  if (found.match == Match::kNamed || event.port == 0 || job.lots.empty()) return found;
  const LotMask at_port = lots_where(job, [&event](const std::string&, const LotCarrier& carrier) {
    return carrier.port == 0 || carrier.port == event.port;
  });
  return {at_port == 0 ? Match::kOtherPort : found.match, found.lots & at_port};
}

std::optional<JobValue> attribute_value(const JobRules& rules, const Job& job,
                                        const std::string& tool_job, LotMask lots,
                                        const ReportedValue& value) {
  JobValue result{.slot = value.slot,
                  .value = value.value,
                  .site = value.site,
                  .outcome = value.outcome,
                  .source = value.source};
  result.quantity = plant_quantity_name(rules, value.quantity);
  if (!value.owner.empty()) lots &= match_names(rules, job, tool_job, {value.owner}).lots;
  if (const auto known = find_wafer(job, value.wafer)) {
    if (lots == 0) return std::nullopt;
    const bool is_misplaced =
        (lots >> known->lot & 1U) == 0 || (value.slot != 0 && value.slot != known->slot);
    if (is_misplaced) result.wafer = digest_wafer_id(value.wafer);
    result.lot = static_cast<std::uint8_t>(known->lot);
    result.slot = known->slot;
    return result;
  }
  const auto name = parse_wafer_name(value.wafer);
  const LotMask by_name = name ? match_names(rules, job, {}, {name->owner}).lots : 0;
  // A tool without a reader names wafers after their places. Any other ID is a scribe.
  const auto is_carrier = [&name](const std::string&, const LotCarrier& carrier) {
    return carrier.id == name->owner;
  };
  const bool is_place = by_name != 0 && (name->is_standard || lots_where(job, is_carrier) != 0 ||
                                         !are_all_identified(job, by_name, name->slot));
  if (name && is_place) {
    lots &= by_name;
    if (result.slot == 0) result.slot = name->slot;
  }
  if (result.slot > gem::kSlots) return std::nullopt;
  if (result.slot != 0) {
    lots &= lots_where(job, [&result](const std::string&, const LotCarrier& carrier) {
      return (carrier.wafers >> (result.slot - 1) & 1U) != 0;
    });
  }
  const bool is_scribe = !is_place && ToolValue(value.wafer).number() != result.slot;
  if (!value.wafer.empty() &&
      (result.slot == 0 || (is_scribe && are_all_identified(job, lots, result.slot))))
    result.wafer = digest_wafer_id(value.wafer);
  if (lots == 0 && !job.lots.empty()) return std::nullopt;
  if (std::has_single_bit(lots)) result.lot = static_cast<std::uint8_t>(std::countr_zero(lots));
  return result;
}

bool is_stray(const Job& job, const JobValue& value) {
  const LotMask lots = value.lot == JobValue::kUnknownLot ? all_lots(job) : 1U << value.lot;
  return value.wafer != 0 && (value.slot != 0 || are_all_identified(job, lots, 0));
}

}  // namespace cohort::stations
