/// The contents of a command's form: its fields, their initial values and the choices for them.
/// Commands with Form::kCustom refine what is derived from the catalog.
#pragma once

#include <map>
#include <optional>

#include "console/models/common/time_text.h"
#include "console/models/operations/command_draft.h"
#include "console/models/operations/object_list.h"
#include "console/models/state/lot_details.h"

namespace cohort::console {

/// The replies to a form's requests.
struct FormData {
  LotDetails lot;
  std::map<catalog::Target, QList<Choice>> objects;
};

/// Returns the command's description as the form uses it. The reason is not among its fields.
catalog::Command formOf(const PlantState& state, CommandAction action);
/// Adds the values that a form preselects. None of them is an irreversible choice.
void addInitialValues(const PlantState& state, CommandDraft& draft);
/// Returns true if the user must enter a reason.
bool needsReason(CommandAction action);
/// Returns the reason to send if the user enters none; may be empty.
QString defaultReason(CommandAction action);

/// Returns true if the field's value is picked from a list.
bool hasChoices(const catalog::Command& form, const catalog::Field& field);
/// Returns the request that provides the field's choices, if the state does not contain them.
std::optional<ObjectListQuery> objectQueryFor(const catalog::Command& form,
                                              const catalog::Field& field,
                                              const CommandDraft& draft);
/// Returns true if the choices depend on FormData::lot.
bool needsLotDetails(const catalog::Command& form);
/// Lists the field's choices, or the occupied slots for a field of type kSlots.
QList<Choice> choicesFor(const catalog::Command& form, const catalog::Field& field,
                         const PlantState& state, const CommandDraft& draft, const FormData& data);

/// Converts a user's input to an argument. Durations are entered in hours, and times in `zone`.
/// Errors: kInvalidArgument, without the field's label.
Result<std::string> parseInput(const catalog::Field& field, const QString& input, qint64 nowMs,
                               Zone zone);
/// Converts an argument to the text that parseInput() accepts.
QString formatInput(const catalog::Field& field, const std::string& value, Zone zone);

}  // namespace cohort::console
