/// Converts sheets in memory, for the tests of the converter.
#pragma once

#include <QtTest>
#include <string>
#include <vector>

#include "services/planning/plant_sheets/converter.h"

namespace cohort::test_sheets {

using services::sheets::SheetFiles;
using services::sheets::SheetOptions;
using Texts = std::vector<std::string>;

struct SheetOutcome {
  bool is_ok = false;
  std::string text;
  stations::PlantModel model;
  Texts changes;
  QString notes;
  QString warnings;
  QString errors;
  QString inferences;
  QString limits;

  const stations::Route& route() const { return model.routes.at(0); }
  const stations::Recipe& recipe(std::uint16_t step) const {
    return model.recipe_at(route(), step);
  }
  const stations::StepSpec& spec(std::uint16_t step) const { return route().spec_at(step); }
};

inline QString join_messages(const Texts& messages) {
  std::string text;
  for (const std::string& message : messages) text += message + "\n";
  return QString::fromStdString(text);
}

inline SheetOutcome convert_files(const SheetFiles& files, const SheetOptions& options = {},
                                  const std::string& old_text = {}, bool prunes = false) {
  services::sheets::ConversionLog log;
  const auto plant = convert_sheets(
      files, options,
      {.path = "/line.toml", .plant_name = "line", .old_text = old_text, .prunes = prunes}, log);
  SheetOutcome outcome;
  outcome.notes = join_messages(log.notes());
  outcome.warnings = join_messages(log.warnings());
  outcome.errors = join_messages(log.errors());
  outcome.inferences = join_messages(log.inferences());
  outcome.limits = join_messages(log.limits());
  if (!plant) return outcome;
  outcome.is_ok = true;
  outcome.text = plant->text;
  outcome.model = plant->model;
  outcome.changes = plant->changes;
  return outcome;
}

/// Returns the plant file as release 0.4 would have started it.
inline std::string without_edition(std::string text) {
  const std::size_t edition = text.find("edition =");
  return text.erase(edition, text.find('\n', edition) - edition);
}

}  // namespace cohort::test_sheets

#define VERIFY_CONVERTED(outcome) QVERIFY2((outcome).is_ok, qPrintable((outcome).errors))
#define VERIFY_MENTIONS(messages, text) QVERIFY2((messages).contains(text), qPrintable(messages))
