/// The services' replies as the models use them, and the conversion of their texts.
#pragma once

#include <QStringList>
#include <string>
#include <string_view>
#include <vector>

#include "services/clients/scheduling/replies/api.h"

namespace cohort::console {

namespace scheduling = services::scheduling;

inline QString toQString(std::string_view text) {
  return QString::fromUtf8(text.data(), qsizetype(text.size()));
}

inline QStringList namesFrom(const std::vector<std::string>& names) {
  QStringList list;
  for (const std::string& name : names) list += toQString(name);
  return list;
}

}  // namespace cohort::console
