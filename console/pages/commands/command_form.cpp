#include "console/pages/commands/command_form.h"

#include <QFormLayout>
#include <QPushButton>
#include <QScopedValueRollback>
#include <algorithm>

#include "console/pages/common/label.h"

namespace cohort::console {

namespace {

bool isInGroup(const catalog::Field& field) {
  return field.presence == catalog::Presence::kOneOf || field.presence == catalog::Presence::kAnyOf;
}

}  // namespace

quint64 nextDialogQueryRange() {
  static quint64 first = 40'000'000'000'000ULL;
  return first += 1'000'000;
}

CommandForm::CommandForm(const PlantStatePtr& state, Zone zone, CommandDraft* draft,
                         QFormLayout* layout, QWidget* parent)
    : CommandForm(state, zone, formOf(*state, draft->action), draft, layout, parent) {}

CommandForm::CommandForm(PlantStatePtr state, Zone zone, catalog::Command form, CommandDraft* draft,
                         QFormLayout* layout, QWidget* parent)
    : QObject(parent),
      state_(std::move(state)),
      zone_(zone),
      draft_(draft),
      form_(std::move(form)) {
  const QScopedValueRollback updating(isUpdating_, true);
  const bool hasTarget = !draft->target.isEmpty();
  addInitialValues(*state_, *draft);
  std::vector<const catalog::Field*> folded;
  for (const catalog::Field& field : form_.fields) {
    if (hasTarget && &field == targetFieldOf(form_)) continue;
    // A chart's values repeat what its screen shows. Any other value must be seen.
    const bool mayFold = catalog::text_of(draft->arguments, field.name).empty() ||
                         draft->action == CommandAction::kSaveChart;
    if (field.is_advanced && mayFold) {
      folded.push_back(&field);
    } else {
      addEditor(field, layout, parent);
    }
  }
  if (!folded.empty()) addFolded(folded, layout, parent);
}

void CommandForm::addFolded(const std::vector<const catalog::Field*>& fields, QFormLayout* layout,
                            QWidget* parent) {
  auto* const more = new QPushButton(tr("More options"), parent);
  more->setAutoDefault(false);
  more->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
  addFormRow(layout, {}, more);
  const std::size_t first = rows_.size();
  for (const catalog::Field* const field : fields) {
    addEditor(*field, layout, parent);
    layout->setRowVisible(rows_.back().editor->widget(), false);
    rows_.back().isFolded = true;
  }
  connect(more, &QPushButton::clicked, this, [this, layout, more, first] {
    for (const Row& row : rows_) layout->setRowVisible(row.editor->widget(), true);
    rows_.at(first).editor->input()->setFocus();
    layout->setRowVisible(more, false);
    emit changed();
  });
}

void CommandForm::addEditor(const catalog::Field& field, QFormLayout* layout, QWidget* parent) {
  auto editor = makeFieldEditor(form_, field, parent, [this, index = rows_.size()] {
    if (!isUpdating_) edited(rows_.at(index));
  });
  const QString value =
      formatInput(field, catalog::text_of(argumentsOf(*draft_), field.name), zone_);
  QList<Choice> choices = choicesFor(form_, field, *state_, *draft_, data_);
  // The draft's value must be visible even if the list lacks it, or has not arrived yet.
  if (hasChoices(form_, field) && !value.isEmpty() &&
      std::ranges::count(choices, value, &Choice::value) == 0) {
    choices.append({value, value});
  }
  editor->setChoices(choices);
  editor->setText(value);
  QString label = toQString(field.label);
  if (field.type == catalog::FieldType::kDuration) {
    label = (state_->plant.clockFactor == 1 ? tr("%1 (hours)") : tr("%1 (plant hours)")).arg(label);
  }
  if (field.type == catalog::FieldType::kTime || field.type == catalog::FieldType::kDate ||
      field.type == catalog::FieldType::kEventTime) {
    label = tr("%1 (%2)").arg(label, zoneText(state_->heardMs, zone_));
  }
  addFormRow(layout, label, editor->widget());
  rows_.push_back({&field, std::move(editor), {}});
}

void CommandForm::edited(Row& row) {
  const QString target = draft_->target;
  const std::string destination(catalog::text_of(draft_->arguments, "into"));
  store(row);
  // The expected state of a merge also describes its destination.
  if (catalog::text_of(draft_->arguments, "into") != destination) draft_->seen.clear();
  if (row.field->presence == catalog::Presence::kOneOf && !row.editor->text().isEmpty()) {
    const QScopedValueRollback updating(isUpdating_, true);
    for (Row& other : rows_) {
      if (&other == &row || other.field->presence != catalog::Presence::kOneOf) continue;
      other.editor->setText({});
      store(other);
    }
  }
  if (draft_->target != target) {
    draft_->seen.clear();
    data_.lot = {};
    updateChoices();
    requestData();
  }
  emit changed();
}

void CommandForm::store(Row& row) {
  const QString input = row.editor->text();
  const Result<std::string> value =
      input.isEmpty() ? std::string() : parseInput(*row.field, input, state_->heardMs, zone_);
  row.error = value ? QString() : toQString(value.error().text);
  const std::string name(row.field->name);
  if (row.field == targetFieldOf(form_)) {
    draft_->target = toQString(value.value_or(std::string()));
  } else if (value && !value->empty()) {
    draft_->arguments[name] = *value;
  } else {
    draft_->arguments.erase(name);
  }
}

void CommandForm::updateChoices() {
  const QScopedValueRollback updating(isUpdating_, true);
  for (Row& row : rows_) {
    // The list of targets does not depend on the target, and the user may be typing in it.
    const bool isTarget = row.field == targetFieldOf(form_);
    if (isTarget && !objectQueryFor(form_, *row.field, *draft_)) continue;
    const QString before = row.editor->text();
    row.editor->setChoices(choicesFor(form_, *row.field, *state_, *draft_, data_));
    if (row.editor->text() != before) store(row);
  }
}

void CommandForm::startQueries(PlantSource* source) {
  requests_.emplace([source](const HistoryQuestion& question) { source->ask(question); },
                    nextDialogQueryRange());
  connect(source, &PlantSource::answered, this, &CommandForm::take);
  requestData();
}

void CommandForm::requestData() {
  if (!requests_) return;
  if (needsLotDetails(form_) && findLot(*state_, draft_->target) != nullptr) {
    requests_->want(QStringLiteral("lot details"), LotDetailsQuery{draft_->target});
  }
  for (const Row& row : rows_) {
    const std::optional<ObjectListQuery> query = objectQueryFor(form_, *row.field, *draft_);
    if (query) requests_->want(toQString(row.field->name), *query);
  }
}

void CommandForm::take(const HistoryAnswer& answer) {
  const auto [key, question] = requests_->take(answer);
  if (key.isEmpty()) return;
  const auto* const details = std::get_if<LotDetails>(&answer.body);
  if (details != nullptr && details->name() == draft_->target) data_.lot = *details;
  if (const auto* const query = std::get_if<ObjectListQuery>(&question)) {
    const auto* const list = std::get_if<ObjectList>(&answer.body);
    data_.objects[query->kind] = list != nullptr ? list->objects : QList<Choice>();
  }
  updateChoices();
  emit changed();
}

QList<QWidget*> CommandForm::mainInputs() const {
  const bool groupHasValue = std::ranges::any_of(
      rows_, [](const Row& row) { return isInGroup(*row.field) && !row.editor->text().isEmpty(); });
  QList<QWidget*> widgets;
  for (const Row& row : rows_) {
    const bool needsValue = row.field->presence == catalog::Presence::kRequired ||
                            (isInGroup(*row.field) && !groupHasValue);
    if (!row.isFolded && (needsValue || !row.editor->text().isEmpty()))
      widgets += row.editor->input();
  }
  return widgets;
}

bool CommandForm::isUnusedAlternative(const QWidget* input) const {
  const auto isChoice = [](const Row& row) {
    return row.field->presence == catalog::Presence::kOneOf;
  };
  const auto isChosen = [&](const Row& row) {
    return isChoice(row) && !row.editor->text().isEmpty();
  };
  const auto isUnused = [&](const Row& row) {
    return row.editor->input() == input && isChoice(row) && !isChosen(row);
  };
  return std::ranges::any_of(rows_, isUnused) && std::ranges::any_of(rows_, isChosen);
}

QString CommandForm::missing() const {
  for (const Row& row : rows_) {
    if (!row.error.isEmpty()) return tr("%1: %2.").arg(toQString(row.field->label), row.error);
  }
  const Result<void> complete = catalog::check_presence(form_, argumentsOf(*draft_));
  if (complete) return {};
  const QString text = toQString(complete.error().text);
  return tr("%1%2.").arg(text.left(1).toUpper(), text.mid(1));
}

}  // namespace cohort::console
