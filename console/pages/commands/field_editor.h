/// Input widgets for the field types of the catalog.
#pragma once

#include <functional>
#include <memory>

#include "console/models/operations/form_fields.h"

class QWidget;

namespace cohort::console {

/// The input widget of one field. Its text is the input of parseInput(), and empty if not given.
class FieldEditor {
 public:
  virtual ~FieldEditor() = default;

  /// Returns the widget for the form's row. Its parent owns it.
  virtual QWidget* widget() const = 0;
  /// Returns the widget that takes the focus. Its object name is the field's name.
  virtual QWidget* input() const { return widget(); }
  virtual QString text() const = 0;
  virtual void setText(const QString& text) = 0;
  /// Replaces the choices. Keeps the text if it is still a valid choice or can be typed.
  virtual void setChoices(const QList<Choice>& /*choices*/) {}
};

/// Creates the editor for a field of `form`. It calls `changed` whenever its text changes.
std::unique_ptr<FieldEditor> makeFieldEditor(const catalog::Command& form,
                                             const catalog::Field& field, QWidget* parent,
                                             const std::function<void()>& changed);

}  // namespace cohort::console
