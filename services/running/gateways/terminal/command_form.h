/// Draws and reads the form of any command in the catalog. Private to this folder.
#pragma once

#include "services/running/gateways/terminal/page.h"

namespace cohort::services::terminal {

/// The texts of a form by field name. The check box of slot 3 is named "FIELD:3".
using FormTexts = std::map<std::string, std::string>;

/// The objects whose names, steps and slots a form offers.
struct FormSubject {
  const scheduling::ModelVersions& models;
  const scheduling::LotDetail* lot;  ///< Null if the command is not for an existing lot.
};

/// Draws the fields that most users need, followed by the others in a closed section.
Html draw_form(const catalog::Command& command, const FormSubject& subject, const FormTexts& texts);

/// Returns an argument as the form has shown it, such as "op 30, OXIDE" for a step.
std::string describe_argument(const catalog::Command& command, const catalog::Field& field,
                              const FormSubject& subject, const catalog::Arguments& arguments);

/// Converts the texts to arguments. Errors: kInvalidArgument, with the field's label.
Result<catalog::Arguments> read_form(const catalog::Command& command, const FormSubject& subject,
                                     const FormTexts& texts);

}  // namespace cohort::services::terminal
