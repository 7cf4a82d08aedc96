#include "services/running/gateways/mes/repeats.h"

#include <algorithm>
#include <ranges>

#include "platform/base/instrument.h"
#include "platform/wire/history.h"

namespace cohort::services::gateways {

std::string lot_name_of(const std::string& hash) {
  constexpr std::size_t kDigits = 16;  // of a million lots no two will share them
  return "mes-" + hash.substr(0, kDigits);
}

std::int64_t request_id_of(const std::string& account, const std::string& key,
                           const std::string& operation, const wire::Message& content) {
  wire::Message request;
  request.set("account", account)
      .set("key", key)
      .set("operation", operation)
      .set("content", content);
  return static_cast<std::int64_t>(wire::history_digest(request.encode()));
}

namespace {

struct IsSoAlready {
  const scheduling::LotDetail& lot;
  NameOwner owner;

  bool may_be_own_lot() const {
    if (COHORT_MUTANT("mes_repeat_by_name")) return true;
    return owner == NameOwner::kSameKey || (owner == NameOwner::kUnknown && !lot.finished_ms);
  }

  bool has_ids_of(const dispatch::ReleaseLots& release) const {
    const auto has_wafer = [this](const std::string& item) {
      return std::ranges::any_of(lot.wafer_slots, [&item](const auto& known) {
        return item == std::to_string(known.slot) + "=" + known.wafer;
      });
    };
    return (release.box.empty() || release.box == lot.box) &&
           std::ranges::all_of(catalog::split_list(release.wafer_ids), has_wafer);
  }

  bool operator()(const dispatch::ReleaseLots& release) const {
    // A lot may have been made hot since; that it was asked for as hot, and is not, is news.
    const bool is_as_hot = release.priority == dispatch::Priority::kNormal ||
                           lot.priority == dispatch::to_string(release.priority);
    const auto& [wafers, due_in_ms, step] = release.options;
    const bool has_options = (wafers == 0 || lot.wafers == wafers) && lot.step >= step &&
                             (due_in_ms == 0 || lot.due_ms == lot.released_ms + due_in_ms) &&
                             (release.due_ms == 0 || lot.due_ms == release.due_ms);
    return may_be_own_lot() && lot.parent.empty() && has_options &&
           lot.product == release.product && is_as_hot && has_ids_of(release);
  }
  bool operator()(const dispatch::HoldLot& hold) const {
    // A future hold that is in effect is not an immediate hold, because a rework suspends it.
    return !lot.finished_ms && std::ranges::any_of(lot.holds, [&](const auto& known) {
      return known.reason == hold.reason && known.step == hold.at_step;
    });
  }
  bool operator()(const dispatch::ReleaseHold& release) const {
    return std::ranges::find(lot.holds, std::int64_t{release.hold},
                             &scheduling::LotDetail::Hold::hold) == lot.holds.end();
  }
  bool operator()(const dispatch::CancelLot&) const { return lot.state == "cancelled"; }
  bool operator()(const dispatch::ScrapWafers&) const { return lot.state == "scrapped"; }
  bool operator()(const dispatch::MergeLot& merge) const {
    return lot.state == "merged" && lot.into == merge.into;
  }
  bool operator()(const dispatch::SplitLot& split) const {
    const bool has_same_size = lot.wafers == split.wafers || COHORT_MUTANT("mes_repeat_by_name");
    return may_be_own_lot() && lot.parent == split.lot && has_same_size;
  }
  bool operator()(const dispatch::SkipStep& skip) const {
    // After a rework to an earlier step, the skip is no longer in place.
    const auto newest_first = lot.history | std::views::reverse;
    const auto last = std::ranges::find(newest_first, skip.step, &scheduling::StepRow::step);
    return lot.step != skip.step && last != newest_first.end() &&
           last->skip_reason == skip.reason && last->pass.value_or(0) == lot.pass;
  }
  bool operator()(const dispatch::DedicateLot& dedicate) const {
    const auto known = std::ranges::find(lot.dedications, std::int64_t{dedicate.step},
                                         &scheduling::LotDetail::Dedication::step);
    if (known != lot.dedications.end()) return known->station == dedicate.station;
    return dedicate.station.empty() && !lot.finished_ms && dedicate.step <= lot.steps;
  }
  bool operator()(const auto&) const { return false; }
};

}  // namespace

bool is_so_already(const dispatch::Command& command, const scheduling::LotDetail& lot,
                   NameOwner owner) {
  return std::visit(IsSoAlready{lot, owner}, command);
}

}  // namespace cohort::services::gateways
