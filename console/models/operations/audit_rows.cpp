#include "console/models/operations/audit_rows.h"

#include <QDateTime>
#include <algorithm>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/operations/command_text.h"
#include "console/models/state/host_names.h"
#include "console/models/state/plan_time.h"
#include "platform/base/time_text.h"
#include "sensors/export/table_writer.h"

namespace cohort::console {

namespace {

constexpr int kMaxAuditRows = 10'000;
constexpr int kChangesShown = 4;
constexpr qsizetype kMaxDurationWords = 16;

const QString& emptyCellText() {
  static const QString kNothing = QStringLiteral("–");
  return kNothing;
}

/// Returns the value of the argument `name`, or an empty string. For example, looking up "lot" in
/// "lot A-007, site 3" returns "A-007".
QString wordOf(const QString& what, const char* name) {
  const QString begin = QString::fromLatin1(name) + QLatin1Char(' ');
  for (const QString& part : what.split(QStringLiteral(", "))) {
    if (part.startsWith(begin)) return part.mid(begin.size());
  }
  return {};
}

QString programActionText(const PlantState& state, const AuditRow& row) {
  const QString program = wordOf(row.what, "service");
  const QString host = siteName(state, wordOf(row.what, "site").toInt());
  if (program.isEmpty()) return {};
  if (row.command == QLatin1String("start")) {
    return tr("Start %1 on %2").arg(program, host);
  }
  if (row.command == QLatin1String("stop")) {
    return wordOf(row.what, "drains").isEmpty() ? tr("Stop %1 on %2").arg(program, host)
                                                : tr("Drain %2: stop %1").arg(program, host);
  }
  return tr("Send %1 to %2 on %3").arg(wordOf(row.what, "signal"), program, host);
}

/// Builds a description from the command name: "release-hold" yields "Release hold: lot A-007".
QString genericActionText(const AuditRow& row) {
  // An import's arguments are its whole table. The changes name the new lots.
  if (row.service == u"scheduling" && row.command == u"import") return tr("Import lots");
  QString act = row.command;
  act.replace(QLatin1Char('-'), QLatin1Char(' '));
  if (!act.isEmpty()) act[0] = act.at(0).toUpper();
  if (act.isEmpty()) act = row.outcome;
  return row.what.isEmpty() ? act : tr("%1: %2").arg(act, row.what);
}

/// Returns true if a message with these arguments can have come from the command's form.
bool matchesArguments(const catalog::Command& command, const QString& what) {
  const auto valueOf = [&what](std::string_view name) {
    return wordOf(what, std::string(name).c_str()).toStdString();
  };
  for (const auto& [name, preset] : command.presets) {
    const std::string value = valueOf(name);
    const bool isFlag = preset == catalog::kTrue || preset == "false";
    if (isFlag ? (value == "yes") != (preset == catalog::kTrue) : value != preset) return false;
  }
  return std::ranges::all_of(command.fields, [&valueOf](const catalog::Field& field) {
    return field.type != catalog::FieldType::kChoice ||
           field.presence != catalog::Presence::kRequired ||
           std::ranges::count(field.choices, valueOf(field.name)) > 0;
  });
}

bool continuesHostAction(const AuditRow& previous, const AuditRow& row) {
  const auto isStep = [](const AuditRow& one) {
    return one.service == QLatin1String("remote-execution") &&
           one.outcome == QLatin1String("done") &&
           (one.command == QLatin1String("start") || !wordOf(one.what, "drains").isEmpty());
  };
  return isStep(previous) && isStep(row) && previous.command == row.command &&
         previous.who == row.who && previous.reason == row.reason &&
         wordOf(previous.what, "site") == wordOf(row.what, "site") &&
         wordOf(previous.what, "service") != wordOf(row.what, "service") &&
         row.atMs - previous.atMs <= kMinuteMs;
}

QString groupActionText(const PlantState& state, const QList<AuditRow>& group) {
  const AuditRow& first = group.first();
  if (group.size() == 1) return auditActionText(state, first);
  const QString text = first.command == QLatin1String("start") ? tr("Start %1 services on %2")
                                                               : tr("Drain %2: stop %1 services");
  return text.arg(group.size()).arg(siteName(state, wordOf(first.what, "site").toInt()));
}

QString groupChangesText(const QList<AuditRow>& group) {
  if (group.size() == 1) return auditChanges(group.first());
  QStringList services;
  for (const AuditRow& row : group) services += wordOf(row.what, "service");
  return services.join(QStringLiteral(", "));
}

/// Removes `words` from `text`. Returns false if they are not found.
bool takeWords(QString& text, const QString& words) {
  const qsizetype at = text.indexOf(words, 0, Qt::CaseInsensitive);
  if (at < 0) return false;
  text.remove(at, words.size());
  return true;
}

/// Parses and removes a phrase such as "last 1 h 30 min" from `text`, using the longest match.
std::optional<Duration> takeLastDuration(QString& text) {
  const QStringList words = text.simplified().split(QLatin1Char(' '));
  for (qsizetype at = 0; at < words.size(); ++at) {
    if (words.at(at).compare(QLatin1String("last"), Qt::CaseInsensitive) != 0) continue;
    for (qsizetype count = std::min(words.size() - at - 1, kMaxDurationWords); count > 0; --count) {
      const auto length =
          parse_duration(words.mid(at + 1, count).join(QLatin1Char(' ')).toStdString());
      if (!length) continue;
      text = (words.mid(0, at) + words.mid(at + 1 + count)).join(QLatin1Char(' '));
      return length;
    }
  }
  return std::nullopt;
}

}  // namespace

void AuditLog::take(const AuditPart& part) {
  if (part.last < last_) *this = {};  // The audit trail was restarted, so discard the cache.
  if (part.last == 0) return;
  if (first_ == 0) first_ = part.first;
  last_ = part.last;
  if (broken_.isEmpty()) broken_ = part.broken;
  for (const AuditRow& row : part.rows) {
    const auto place =
        std::lower_bound(rows_.begin(), rows_.end(), row.number,
                         [](const AuditRow& one, quint64 number) { return one.number < number; });
    if (place != rows_.end() && place->number == row.number) {
      *place = row;
    } else {
      rows_.insert(place, row);
    }
  }
  if (rows_.size() > kMaxAuditRows) rows_.remove(0, rows_.size() - kMaxAuditRows);
}

QString AuditLog::chainStatusText() const {
  if (last_ == 0) return tr("No records yet.");
  if (isBroken()) return tr("Hash chain broken: %1.").arg(broken_);
  return tr("Records %1 to %2: hash chain verified.").arg(first_).arg(last_);
}

QString auditActionText(const PlantState& state, const AuditRow& row) {
  // Rows from a recording already contain the description; see auditOf().
  if (row.service.isEmpty() && !row.command.isEmpty())
    return withHostNames(state.plant, row.command);
  QString act;
  if (row.service == QLatin1String("remote-execution")) act = programActionText(state, row);
  if (!act.isEmpty()) return act;
  const CommandDraft draft = draftOf(row);
  const catalog::Command& command = commandOf(draft.action);
  if (command.title.empty()) return genericActionText(row);
  act = commandTitle(command, draft.target);
  if (command.fields.empty()) return act;
  // The title already states the target and the presets. A request ID only detects repeats.
  QStringList rest = row.what.split(QStringLiteral(", "), Qt::SkipEmptyParts);
  rest.removeIf([&command, target = targetFieldOf(command)](const QString& argument) {
    const std::string name = argument.section(QLatin1Char(' '), 0, 0).toStdString();
    const auto hasName = [&name](const auto& preset) { return preset.first == name; };
    return argument.startsWith(u"request id ") || (target != nullptr && target->name == name) ||
           std::ranges::any_of(command.presets, hasName);
  });
  return rest.isEmpty() ? act : tr("%1: %2").arg(act, rest.join(QStringLiteral(", ")));
}

CommandDraft draftOf(const AuditRow& row) {
  const catalog::Command* best = nullptr;
  for (const catalog::Command& command : catalog::all_commands()) {
    if (toQString(command.service) != row.service || toQString(command.message) != row.command ||
        !matchesArguments(command, row.what)) {
      continue;
    }
    if (best == nullptr || command.presets.size() > best->presets.size()) best = &command;
  }
  const auto action = CommandAction(best != nullptr ? best->action : catalog::kNoAction);
  const catalog::Field* const target = targetFieldOf(commandOf(action));
  return draftOf(
      action, target != nullptr ? wordOf(row.what, std::string(target->name).c_str()) : QString());
}

QString auditChanges(const AuditRow& row) {
  QStringList texts;
  for (const AuditChange& change : row.changes) {
    if (texts.size() == kChangesShown) {
      texts += tr("%1 more").arg(row.changes.size() - kChangesShown);
      break;
    }
    const bool counts = change.before.isEmpty() && change.after.isEmpty();
    texts += counts
                 ? change.value
                 : QStringLiteral("%1 %2 → %3")
                       .arg(change.value, change.before.isEmpty() ? emptyCellText() : change.before,
                            change.after.isEmpty() ? emptyCellText() : change.after);
  }
  return texts.join(QStringLiteral(", "));
}

QString auditOutcome(const AuditRow& row) {
  const QString word = row.outcome == QLatin1String("asked") ? tr("under way") : row.outcome;
  return row.text.isEmpty() ? word : tr("%1: %2").arg(word, row.text);
}

QList<AuditRow> auditOf(const QList<CommandRecord>& commands) {
  QList<AuditRow> rows;
  for (const CommandRecord& command : commands) {
    AuditRow row;
    row.number = quint64(rows.size()) + 1;
    row.atMs = command.sentMs;
    row.who = command.user;
    row.reason = command.reason;
    row.text = command.answer;
    row.outcome = command.phase == CommandPhase::kReported   ? tr("done")
                  : command.phase == CommandPhase::kRejected ? tr("refused")
                  : isPending(command)                       ? tr("under way")
                                                             : tr("unknown");
    row.command = commandTitle(PlantState{}, command);
    rows.append(row);
  }
  return rows;
}

QList<Column> auditColumns() {
  return {{tr("Time"), QStringLiteral("time"), true, 24},
          {tr("User"), QStringLiteral("by"), false, 10},
          {tr("Action"), QStringLiteral("act"), false, 34},
          {tr("Reason"), QStringLiteral("reason"), false, 20},
          {tr("Before → after"), QStringLiteral("changes"), false, 24},
          {tr("Outcome"), QStringLiteral("outcome"), false, 18}};
}

QList<QList<AuditRow>> groupAuditRows(const QList<AuditRow>& rows) {
  QList<QList<AuditRow>> groups;
  for (const AuditRow& row : rows) {
    if (groups.isEmpty() || !continuesHostAction(groups.last().last(), row)) groups.emplaceBack();
    groups.last().append(row);
  }
  return groups;
}

QList<TableRow> auditTable(const PlantState& state, const QList<AuditRow>& rows, Zone zone) {
  QList<TableRow> table;
  table.reserve(rows.size());
  const QList<QList<AuditRow>> groups = groupAuditRows(rows);
  for (auto group = groups.crbegin(); group != groups.crend(); ++group) {
    const AuditRow* const row = &group->first();
    Cell time = momentCell(dateTimeText(row->atMs, zone), row->atMs);
    time.tip = tr("%1, record %2").arg(time.text).arg(row->number);
    const auto shown = [](const QString& text) {
      return cellOf(text.isEmpty() ? emptyCellText() : text);
    };
    Cell act = cellOf(groupActionText(state, *group));
    if (!row->seen.isEmpty())
      act.tip = tr("%1; state shown to the user: %2").arg(act.text, row->seen);
    table.append({QString::number(row->number),
                  {time, shown(row->who), act, shown(row->reason),
                   shown(withPlanTimes(state, groupChangesText(*group), zone)),
                   cellOf(auditOutcome(*row))}});
  }
  return table;
}

TimedFilter timedFilter(const QString& text, qint64 nowMs, Zone zone) {
  TimedFilter filter;
  filter.rest = text;
  const qint64 today = dayBegin(nowMs, zone, 0);
  if (takeWords(filter.rest, QStringLiteral("last night"))) {
    filter.fromMs = dayBegin(nowMs, zone, 1) + 20 * kHourMs;
    filter.toMs = std::min(nowMs, today + 7 * kHourMs);
  } else if (takeWords(filter.rest, QStringLiteral("yesterday"))) {
    filter.fromMs = dayBegin(nowMs, zone, 1);
    filter.toMs = today;
  } else if (takeWords(filter.rest, QStringLiteral("today"))) {
    filter.fromMs = today;
    filter.toMs = nowMs;
  } else if (takeWords(filter.rest, QStringLiteral("last hour"))) {
    filter.fromMs = nowMs - kHourMs;
    filter.toMs = nowMs;
  } else if (const auto length = takeLastDuration(filter.rest)) {
    filter.fromMs = nowMs - length->count() / kNsPerMs;
    filter.toMs = nowMs;
  }
  return filter;
}

QByteArray csvLine(const QStringList& cells, std::int64_t* guardedCells) {
  std::vector<std::string> texts;
  for (const QString& cell : cells) texts.push_back(cell.toStdString());
  return QByteArray::fromStdString(
      table::csv_line(texts, {.quote_all_text = true, .guarded_cells = guardedCells}));
}

QByteArray auditCsv(const PlantState& state, const QList<AuditRow>& rows,
                    std::int64_t* guardedCells) {
  QByteArray text =
      csvLine({QStringLiteral("number"), QStringLiteral("time"), QStringLiteral("by"),
               QStringLiteral("act"), QStringLiteral("service"), QStringLiteral("command"),
               QStringLiteral("what"), QStringLiteral("reason"), QStringLiteral("changes"),
               QStringLiteral("outcome"), QStringLiteral("seen")});
  for (const AuditRow& row : rows) {
    const QString time =
        QDateTime::fromMSecsSinceEpoch(row.atMs, Qt::UTC).toString(Qt::ISODateWithMs);
    text += csvLine(
        {QString::number(row.number), time, row.who, auditActionText(state, row), row.service,
         row.command, row.what, row.reason, auditChanges(row), auditOutcome(row), row.seen},
        guardedCells);
  }
  return text;
}

}  // namespace cohort::console
