// Precompiled header for console sources without widgets.
#pragma once

#include <QAbstractTableModel>
#include <QCoreApplication>
#include <QDateTime>
#include <QHash>
#include <QRegularExpression>
#include <QSet>

#include "common.h"
#include "console/models/common/row_table.h"
#include "console/models/feed/plant_source.h"
#include "console/models/history/history_question.h"
#include "console/models/incidents/incident.h"
#include "console/models/state/plant_event.h"
#include "console/models/state/shell_state.h"

#ifdef __clang__
namespace cohort::precompiled {

/// Exists only to instantiate templates and is never called. See standard.h.
inline void instantiate_console() {
  instantiate_values<console::PlantEvent, console::PlantState, console::HistoryQuestion,
                     console::HistoryAnswer, console::CommandDraft, console::Incident,
                     console::TableRow, QStringList>();
}

}  // namespace cohort::precompiled
#endif
