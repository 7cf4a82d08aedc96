/// The command palette's search over lots, carriers, stations, hosts, services, sensors, alarms,
/// commands, screens and times.
#pragma once

#include <optional>

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/operations/command_text.h"
#include "console/models/state/shell_state.h"

namespace cohort::console {

struct PaletteEntry {
  QString kind;    ///< Object kind, such as "lot".
  QString name;    ///< Object name, such as "A-061".
  QString act;     ///< Action label, such as "hold…".
  QString status;  ///< Current status of the object.
  // Selecting an entry opens a confirmation dialog, jumps to a past time or opens a screen.
  std::optional<CommandDraft> draft = {};
  qint64 momentMs = 0;
  QString screen = {};
  QString target = {};   ///< Row to select on the screen.
  QString refused = {};  ///< Reason why the action is unavailable; empty if it is available.
  int rank = 0;          ///< Match quality; zero is best.
  QString id() const { return kind + QLatin1Char(' ') + name + QLatin1Char(' ') + act; }
};

/// Prefix of the IDs under which set-up tasks are listed and opened like screens.
inline constexpr QLatin1String kSetupPrefix("setup-");

struct PaletteScreen {
  QString id;
  QString title;
  QString keys;  ///< Shortcut, such as "g l".
};

/// A recently used entry. It is looked up again by name to get its current status.
struct PaletteChoice {
  QString id;
  QString name;
};

/// The context of a search.
struct PaletteContext {
  PlantStatePtr state;
  ShellState shell = ShellState::kOffline;
  qint64 nowMs = 0;
  Zone zone = Zone::kUtc;
  QList<PaletteScreen> screens;
  QList<PaletteChoice> recent;  ///< Recently used entries, most recent first.
};

/// Returns up to 40 matches, best first; recently used entries win ties. For an empty `text`,
/// returns the recently used entries followed by the screens.
QList<PaletteEntry> findInPlant(const PaletteContext& view, const QString& text);

QList<Column> paletteColumns();
/// Returns one row per entry. The row id is the entry's id.
QList<TableRow> paletteRows(const QList<PaletteEntry>& entries);

}  // namespace cohort::console
