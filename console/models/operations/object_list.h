/// Lists of objects that the console requests only when a form needs them. Part of
/// history_question.h.
#pragma once

#include <QList>
#include <QString>

#include "services/catalog/command.h"

namespace cohort::console {

/// An item of a drop-down list.
struct Choice {
  QString value;  ///< Value of the argument; empty to omit the argument.
  QString text;
  bool operator==(const Choice&) const = default;
};

/// A request for all transfers, recipes, PM plans, reticles, resists, bottles or saved charts.
struct ObjectListQuery {
  services::catalog::Target kind = services::catalog::Target::kNone;
  QString station;  ///< Required for PM plans; an optional filter for recipes.
  bool operator==(const ObjectListQuery&) const = default;
};

struct ObjectList {
  QList<Choice> objects;
};

}  // namespace cohort::console
