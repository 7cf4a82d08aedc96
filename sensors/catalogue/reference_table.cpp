#include "sensors/catalogue/reference_table.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <tuple>

#include "platform/wire/message_fields.h"
#include "platform/wire/values.h"

namespace cohort::sensors {

namespace {

Result<void> validate_reference(const ReferenceSet& set) {
  constexpr std::size_t kMaxBytes = cohort::limits::kNameBytes;
  if (set.station.empty() || set.from.ns < 0 || set.from > set.to || set.to.ns > limits::kTimeNs) {
    return make_error(Errc::kInvalidArgument,
                      "a reference set needs a station and a period between 1970 and 2100");
  }
  if (set.excluded_runs.size() > kMaxExcludedRuns) {
    return make_error(
        Errc::kLimit,
        fmt::format("a reference set can exclude at most {} runs; choose a shorter period",
                    kMaxExcludedRuns));
  }
  std::vector<std::string> texts = set.excluded_runs;
  texts.insert(texts.end(), {set.station, set.recipe, set.first_run, set.last_run, set.pattern,
                             set.label, set.who});
  for (const std::string& text : texts) {
    if (text.size() <= kMaxBytes && !has_control_characters(text)) continue;
    return make_error(Errc::kInvalidArgument,
                      fmt::format("the names in a reference set must have at most {} bytes and no "
                                  "control characters",
                                  kMaxBytes));
  }
  return {};
}

wire::Values audited_reference(const ReferenceSet& set) {
  wire::Values values;
  values.set("first_run", set.first_run).set("last_run", set.last_run);
  values.set("run", set.pattern).set("label", set.label);
  values.set("runs", std::to_string(set.run_count));
  values.set("excluded", fmt::format("{}", fmt::join(set.excluded_runs, "; ")));
  return values;
}

}  // namespace

bool ReferenceTable::handles(const wire::Message& change) {
  const std::string name = change.text("change");
  return name == kSaveReference || name == kRemoveReference;
}

wire::Message ReferenceTable::apply(const wire::Message& change) {
  Result<wire::Message::List> changes = execute(change);
  wire::Message reply;
  reply.set("ok", changes.has_value());
  if (!changes) return reply.set("error", changes.error().text);
  return reply.set("changes", std::move(*changes));
}

Result<wire::Message::List> ReferenceTable::execute(const wire::Message& change) {
  const Result<ReferenceSet> set = wire::from_message<ReferenceSet>(change);
  if (!set) return std::unexpected(set.error());
  if (auto valid = validate_reference(*set); !valid) return std::unexpected(valid.error());
  const auto key = [](const ReferenceSet& each) { return std::tie(each.station, each.recipe); };
  const auto position = std::ranges::lower_bound(sets_, key(*set), {}, key);
  const bool exists = position != sets_.end() && key(*position) == key(*set);
  const wire::Values before = exists ? audited_reference(*position) : wire::Values();
  if (change.text("change") == kRemoveReference) {
    if (!exists) {
      return make_error(Errc::kRefused,
                        "there is no such reference set; see cohort history references");
    }
    sets_.erase(position);
    return wire::changed_values(before, {});
  }
  if (exists) {
    *position = *set;
  } else if (sets_.size() < kMaxReferenceSets) {
    sets_.insert(position, *set);
  } else {
    return make_error(Errc::kLimit, fmt::format("a plant can have at most {} reference sets; "
                                                "remove one with cohort history remove-reference",
                                                kMaxReferenceSets));
  }
  return wire::changed_values(before, audited_reference(*set));
}

ReferencesAnswer ReferenceTable::list(const std::string& station) const {
  ReferencesAnswer answer;
  for (const ReferenceSet& set : sets_) {
    if (station.empty() || set.station == station) answer.sets.push_back(set);
  }
  return answer;
}

}  // namespace cohort::sensors
