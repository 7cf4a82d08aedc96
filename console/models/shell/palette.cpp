#include "console/models/shell/palette.h"

#include <QHash>
#include <algorithm>
#include <tuple>

#include "console/models/common/moment_input.h"
#include "console/models/common/translate.h"
#include "console/models/lots/lot_actions.h"
#include "console/models/lots/lot_status.h"
#include "console/models/operations/host_rows.h"
#include "console/models/shell/palette_commands.h"
#include "console/models/shell/palette_query.h"
#include "console/models/state/plant_plan.h"

namespace cohort::console {

namespace {

constexpr int kMaxEntries = 40;
constexpr int kMaxMatchesPerKind = 6;
constexpr qsizetype kMaxQueryLength = 100;
constexpr qsizetype kMinCommandLetters = 3;

/// Returns additional search keywords for a screen.
QString screenKeywords(const QString& screen) {
  static const QHash<QString, const char*> kWords = {
      {QStringLiteral("overview"), "plant picture map home"},
      {QStringLiteral("equipment"), "machines tools stations families pm qualifications secs"},
      {QStringLiteral("operate"), "scan barcode operator terminal dispatch queue"},
      {QStringLiteral("incidents"), "alarms failures problems errors faults"},
      {QStringLiteral("lots"), "batches wafers orders wip work late overdue risk due recall trace"},
      {QStringLiteral("charts"), "control spc drift capability cpk ppk violation disposition"},
      {QStringLiteral("groups"), "services members views processes"},
      {QStringLiteral("hosts"), "computers servers machines maintenance disk clock load sites"},
      {QStringLiteral("audit"), "who did commands trail log records"},
      {QStringLiteral("shift"), "handover passdown report note summary"},
      {QStringLiteral("news"), "messages events log postings"},
      {QStringLiteral("history"), "trends sensors readings curves plots charts"},
      {QStringLiteral("settings"), "theme dark light time zone sound preferences options"},
      {QStringLiteral("setup-backup"), "backup"},
      {QStringLiteral("about"), "version help information"}};
  return QString::fromLatin1(kWords.value(screen, ""));
}

PaletteEntry screenEntry(const PaletteScreen& screen) {
  const bool isTask = screen.id.startsWith(kSetupPrefix);
  return {isTask ? tr("set-up") : tr("screen"), screen.title, tr("open"), screen.keys};
}

/// Collects the best matches of each kind.
class Finder {
 public:
  Finder(const PaletteContext& view, const QString& text)
      : view_(view), state_(*view.state), text_(text) {}

  QList<PaletteEntry> find() {
    addTime();
    addScreens();
    addLots();
    addStations();
    addHosts();
    addServices();
    addSensors();
    addAlarms();
    addCommandsWithoutTarget();
    return std::move(found_);
  }

 private:
  template <typename Thing>
  using Fit = std::pair<int, const Thing*>;

  /// Returns a limited number of items whose names match the query, best match first.
  template <typename List, typename Name>
  auto best(const List& things, const PaletteQuery& words, Name name) const {
    return best(things, words, name, [](const auto&) { return QString(); });
  }
  /// Overload that also matches an alternative name, such as a lot's carrier id.
  template <typename List, typename Name, typename Other>
  auto best(const List& things, const PaletteQuery& words, Name name, Other other) const {
    using Thing = typename List::value_type;
    std::array<QList<const Thing*>, 3> byRank;
    for (const Thing& thing : things) {
      int rank = words.rank(name(thing));
      if (rank < 0) rank = words.rank(other(thing));
      if (rank >= 0 && byRank.at(std::size_t(rank)).size() < kMaxMatchesPerKind) {
        byRank.at(std::size_t(rank)).append(&thing);
      }
    }
    QList<Fit<Thing>> fits;
    for (int rank = 0; rank < int(byRank.size()); ++rank) {
      for (const Thing* thing : byRank.at(std::size_t(rank))) {
        if (fits.size() < kMaxMatchesPerKind) fits.append({rank, thing});
      }
    }
    return fits;
  }

  void add(const PaletteQuery& words, PaletteEntry entry) {
    if (words.wants(entry.act)) found_.append(std::move(entry));
  }

  void addCommand(const PaletteQuery& words, PaletteEntry entry, const CommandDraft& draft,
                  const QString& refused = {}) {
    entry.refused = commandRefused(state_, view_.shell, draft.action);
    if (entry.refused.isEmpty()) entry.refused = refused;
    entry.draft = draft;
    add(words, std::move(entry));
  }

  /// Adds the object's commands that the query specifies, unless they are listed already.
  void addCatalogCommands(const PaletteQuery& words, PaletteEntry entry, catalog::Target kind) {
    const Lot* const lot = kind == catalog::Target::kLot ? findLot(state_, entry.target) : nullptr;
    for (const catalog::Command* command : commandsFor(kind)) {
      const CommandAction action = actionOf(*command);
      if (!words.specifies(commandKeywords(*command).join(QLatin1Char(' ')))) continue;
      if (lot != nullptr && !lotActionRefusal(action, lot, {}).isEmpty()) continue;
      const auto isSame = [&](const PaletteEntry& one) {
        return one.draft && one.draft->action == action && one.draft->target == entry.target;
      };
      if (std::ranges::any_of(found_, isSame)) continue;
      const QString label = commandLabel(*command);
      entry.act = tr("%1%2…").arg(label.left(1).toLower(), label.mid(1));
      entry.draft = draftOf(action, entry.target);
      entry.refused = commandRefused(state_, view_.shell, action);
      found_.append(entry);
    }
  }

  void addCommandsWithoutTarget() {
    if (text_.size() < kMinCommandLetters) return;
    const PaletteQuery words(text_, {tr("command")}, {});
    for (const catalog::Command& command : catalog::all_commands()) {
      if (command.console == catalog::Form::kNone) continue;
      const QString name = toQString(command.name);
      const QString label = command.title.empty() ? name : commandLabel(command);
      // A partial match never outranks an object.
      const bool isExact = words.rank(name) == 0 || words.rank(label) == 0;
      if (!isExact && words.rank(label + QLatin1Char(' ') + name) < 0) continue;
      PaletteEntry entry{tr("command"), label, tr("run…"), toQString(command.summary)};
      entry.rank = isExact ? 0 : 2;
      entry.screen = screenOffering(command);
      if (entry.screen.isEmpty()) {
        entry.draft = draftOf(command);
        entry.refused = commandRefused(state_, view_.shell, actionOf(command));
      } else {
        entry.act = tr("open its screen");
      }
      found_.append(entry);
    }
  }

  void addTime() {
    const auto moment = momentFrom(text_, view_.nowMs * kNsPerMs, view_.zone);
    if (!moment || *moment > view_.nowMs * kNsPerMs) return;
    PaletteEntry entry{tr("time"), dateTimeText(*moment / kNsPerMs, view_.zone),
                       tr("go to this time"),
                       tr("%1 ago").arg(ageText(view_.nowMs - *moment / kNsPerMs))};
    entry.momentMs = *moment / kNsPerMs;
    found_.append(entry);
  }

  void addScreens() {
    const PaletteQuery words(text_, {tr("screen")}, {});
    for (const PaletteScreen& screen : view_.screens) {
      const int rank = words.rank(screen.title);
      const bool byWord =
          rank < 0 && words.rank(screen.title + QLatin1Char(' ') + screenKeywords(screen.id)) >= 0;
      if (rank < 0 && !byWord) continue;
      PaletteEntry entry = screenEntry(screen);
      entry.screen = screen.id;
      entry.rank = byWord ? 2 : rank;
      found_.append(entry);
    }
  }

  void addLots() {
    const PaletteQuery words(text_, {tr("lot"), tr("box"), tr("carrier")},
                             withCommandKeywords({QStringLiteral("open"), QStringLiteral("why")},
                                                 catalog::Target::kLot));
    const auto name = [](const Lot& one) { return one.name; };
    const auto carrier = [](const Lot& one) { return one.carrier; };
    for (const auto& [rank, lot] : best(state_.lots, words, name, carrier)) {
      PaletteEntry entry{tr("lot"), lot->name, tr("open"),
                         isOver(*lot) ? finalStatusText(*lot) : stageName(lot->stage)};
      if (!lot->station.isEmpty()) entry.status += tr(" at %1").arg(lot->station);
      if (!lot->carrier.isEmpty()) entry.status += tr(", box %1").arg(lot->carrier);
      entry.rank = rank;
      entry.screen = QStringLiteral("lots");
      entry.target = lot->name;
      add(words, entry);
      const bool held = lot->stage == LotStage::kHeld;
      const CommandDraft draft =
          draftOf(held ? CommandAction::kResumeLot : CommandAction::kHoldLot, lot->name);
      entry.act = held ? tr("release…") : tr("hold…");
      addCommand(words, entry, draft, lotActionRefusal(draft.action, lot, {}));
      addCatalogCommands(words, entry, catalog::Target::kLot);
      entry.act = tr("why?");
      entry.status = tr("reason for waiting");
      add(words, entry);
    }
  }

  void addStations() {
    using catalog::Target;
    const QStringList acts = withCommandKeywords({QStringLiteral("open")}, Target::kStation);
    const PaletteQuery words(text_, {tr("tool"), tr("station")},
                             withCommandKeywords(acts, Target::kVehicle));
    const auto name = [](const StationState& one) { return one.name; };
    for (const auto& [rank, station] : best(state_.figures.stations, words, name)) {
      PaletteEntry entry{isVehicle(station->kind) ? tr("vehicle") : tr("tool"), station->name,
                         tr("open"), station->state};
      entry.rank = rank;
      entry.screen = QStringLiteral("equipment");
      entry.target = station->name;
      add(words, entry);
      const bool down = station->state.contains(QLatin1String("down"));
      const CommandDraft draft = draftOf(
          down ? CommandAction::kSetStationStandby : CommandAction::kSetStationDown, station->name);
      entry.act = down ? tr("return to production…") : tr("log down…");
      if (station->places == 0 && !isVehicle(station->kind)) {
        addCommand(words, entry, draft);
      }
      addCatalogCommands(words, entry,
                         isVehicle(station->kind) ? Target::kVehicle : Target::kStation);
    }
  }

  void addHosts() {
    const PaletteQuery words(text_, {tr("host")},
                             {QStringLiteral("open"), QStringLiteral("take"), QStringLiteral("out"),
                              QStringLiteral("return")});
    const auto name = [this](const SiteState& one) { return siteName(state_, one.site); };
    for (const auto& [rank, place] : best(state_.sites, words, name)) {
      const int site = place->site;
      PaletteEntry entry{tr("host"), siteName(state_, site), tr("open"),
                         hostStatusText(state_, site, view_.zone)};
      entry.rank = rank;
      entry.screen = QStringLiteral("hosts");
      entry.target = QString::number(site);
      add(words, entry);
      const bool isOut = hostCondition(state_, site) == HostCondition::kOut;
      const CommandAction act = isOut ? CommandAction::kBringHostBack : CommandAction::kTakeHostOut;
      entry.act = isOut ? tr("return to service…") : tr("take out for maintenance…");
      addCommand(words, entry, hostDraft(state_, act, site, {}, kDefaultMaintenanceMinutes),
                 hostActionRefusal(state_, act, site, {}, view_.zone));
    }
  }

  void addServices() {
    const PaletteQuery words(text_, {tr("service")},
                             {QStringLiteral("open"), QStringLiteral("run")});
    const auto name = [](const ServiceInfo& one) { return one.name; };
    for (const auto& [rank, service] : best(state_.plant.services, words, name)) {
      const GroupState* group = findGroup(state_, service->name);
      PaletteEntry entry{tr("service"), service->name, tr("open"),
                         tr("%1 of %2 members")
                             .arg(group == nullptr ? 0 : group->members.size())
                             .arg(service->sites.size())};
      entry.rank = rank;
      entry.screen = QStringLiteral("groups");
      entry.target = service->name;
      add(words, entry);
      const CommandDraft draft = hostDraft(state_, CommandAction::kSpreadService, 0, service->name);
      entry.act = tr("run on one more host…");
      const QString full = availableHosts(state_, service->name).isEmpty()
                               ? tr("The service is already running on every available host.")
                               : QString();
      addCommand(words, entry, draft, full);
    }
  }

  void addSensors() {
    const PaletteQuery words(
        text_, {tr("sensor")},
        withCommandKeywords({QStringLiteral("trend")}, catalog::Target::kSensor));
    const auto name = [](const SensorInfo& one) {
      return one.name + QLatin1Char(' ') + one.quantity + QLatin1Char(' ') + one.station;
    };
    for (const auto& [rank, sensor] : best(state_.sensors, words, name)) {
      PaletteEntry entry{tr("sensor"), sensor->name, tr("trend"), sensor->unit};
      entry.rank = rank;
      entry.screen = QStringLiteral("history");
      entry.target = sensor->name;
      add(words, entry);
      addCatalogCommands(words, entry, catalog::Target::kSensor);
    }
  }

  void addAlarms() {
    const PaletteQuery words(
        text_, {tr("alarm")},
        withCommandKeywords({QStringLiteral("open")}, catalog::Target::kAlarm));
    const auto name = [](const PlantAlarm& one) {
      return one.source + QLatin1Char(' ') + one.text + QLatin1Char(' ') + one.name;
    };
    for (const auto& [rank, alarm] : best(state_.alarms.alarms, words, name)) {
      PaletteEntry entry{tr("alarm"), tr("%1: %2").arg(alarm->source, alarm->text), tr("open"),
                         timeText(alarm->raisedMs, view_.zone)};
      entry.rank = rank;
      entry.screen = QStringLiteral("incidents");
      entry.target = alarm->name;
      add(words, entry);
      addCatalogCommands(words, entry, catalog::Target::kAlarm);
    }
  }

  static constexpr int kDefaultMaintenanceMinutes = 120;

  const PaletteContext& view_;
  const PlantState& state_;
  QString text_;
  QList<PaletteEntry> found_;
};

/// Looks up the recently used entries in the current state.
QList<PaletteEntry> recentEntries(const PaletteContext& view) {
  QList<PaletteEntry> entries;
  for (const auto& [id, name] : view.recent) {
    // Most commands of an object are listed only on request.
    const QList<PaletteEntry> found =
        Finder(view, name).find() + Finder(view, name + QStringLiteral(" commands")).find();
    for (const PaletteEntry& entry : found) {
      if (entry.id() != id) continue;
      entries.append(entry);
      break;
    }
  }
  return entries;
}

}  // namespace

QList<PaletteEntry> findInPlant(const PaletteContext& view, const QString& text) {
  const QString typed = text.simplified().left(kMaxQueryLength);
  if (typed.isEmpty()) {
    QList<PaletteEntry> entries = recentEntries(view);
    for (const PaletteScreen& screen : view.screens) {
      PaletteEntry entry = screenEntry(screen);
      entry.screen = screen.id;
      const bool isAlreadyListed =
          std::any_of(entries.cbegin(), entries.cend(),
                      [&](const auto& one) { return one.id() == entry.id(); });
      if (!isAlreadyListed) entries.append(entry);
    }
    return entries.mid(0, kMaxEntries);
  }
  const QList<PaletteEntry> found = Finder(view, typed).find();
  // Each tuple holds the match rank, the recency and the entry index.
  QList<std::tuple<int, qsizetype, qsizetype>> order;
  for (qsizetype at = 0; at < found.size(); ++at) {
    // Recency applies to the whole object, so that "open" stays ahead of its commands.
    const auto known = std::ranges::find(view.recent, found.at(at).name, &PaletteChoice::name);
    order.append({found.at(at).rank, known - view.recent.cbegin(), at});
  }
  std::sort(order.begin(), order.end());
  QList<PaletteEntry> entries;
  for (const auto& [rank, chosen, at] : order.mid(0, kMaxEntries)) entries.append(found.at(at));
  return entries;
}

QList<Column> paletteColumns() {
  return {{tr("Name"), QStringLiteral("what"), false, 20},
          {tr("Action"), QStringLiteral("do"), false, 22},
          {tr("Status"), QStringLiteral("now"), false, 34},
          {tr("Type"), QStringLiteral("kind"), false, 8}};
}

QList<TableRow> paletteRows(const QList<PaletteEntry>& entries) {
  QList<TableRow> rows;
  for (const PaletteEntry& entry : entries) {
    Cell act = cellOf(entry.act);
    Cell status = cellOf(entry.status);
    if (!entry.refused.isEmpty()) {
      act.text = tr("%1 (unavailable)").arg(entry.act);
      status.text = entry.refused;
    }
    rows.append({entry.id(), {cellOf(entry.name), act, status, cellOf(entry.kind)}});
  }
  return rows;
}

}  // namespace cohort::console
