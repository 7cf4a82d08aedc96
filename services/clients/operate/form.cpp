// The fields of a track-in and a track-out, and the Session methods that use the form.
#include "services/clients/operate/form.h"

#include <fmt/format.h>

#include <algorithm>

namespace cohort::services::operate {

namespace {

std::string cell_name(const ValueCell& cell) {
  return fmt::format("{}, slot {}, site {}", cell.quantity, cell.slot, cell.site);
}

std::string wafer_label(const LotStep::Wafer& wafer, const std::string& suffix = {}) {
  return fmt::format("Slot {}{}\n{}", wafer.slot, suffix, wafer.id);
}

}  // namespace

Screen Session::screen(const std::string& focused) {
  Form form(*this);
  const auto field = form.fields.find(focused);
  const bool has_panel = state_.panel.kind != Panel::Kind::kNone;
  const TrackOutEntries* const entries = track_out_entries();
  Screen shown;
  shown.message = message(field == form.fields.end() ? std::nullopt : field->second.cell);
  shown.subject = fmt::format("{}\n{}\n{}", lots_title(state_.lots), state_.external_changes,
                              static_cast<int>(state_.panel.kind));
  if (!has_panel) {
    shown.title = lots_title(state_.lots);
    shown.facts = facts_text(state_.lots, state_.plant_ms, environment_.clock);
    shown.instructions = instructions_text(state_.lots);
    shown.accepts_result_file = entries != nullptr && !entries->values.plan().empty();
  }
  shown.form = std::move(form.grids);
  shown.actions = std::move(form.actions);
  shown.rows = queue_rows(state_.station, environment_.clock);
  for (Row& row : shown.rows)
    row.is_selected = std::ranges::count(state_.lots, row.name, &LotStep::lot) > 0;
  shown.list_note = queue_note(state_.station);
  return shown;
}

void Session::tap(const std::string& name) {
  const Form form(*this);
  const auto button = form.enabled_buttons.find(name);
  if (button == form.enabled_buttons.end()) return;
  focus_.emplace();
  button->second();
}

void Session::edit(const std::map<std::string, std::string>& texts) {
  const Form form(*this);
  for (const auto& [name, text] : texts) {
    const auto field = form.fields.find(name);
    if (field == form.fields.end() || field->second.text == text) continue;
    field->second.edit(text);
    dismiss_message();
  }
}

void Session::enter(const std::string& name, const std::string& keys,
                    const std::string& text_before) {
  const Form form(*this);
  const auto field = form.fields.find(name);
  focus_.emplace();
  if (field != form.fields.end() && field->second.enter) field->second.enter(keys, text_before);
}

Form::Form(Session& session) : session_(session), state_(session.state_) {
  add_actions();
  actions = std::move(grids.back());
  grids.clear();
  if (state_.panel.kind != Panel::Kind::kNone) {
    add_panel();
    return;
  }
  add_remaining_lots();
  if (session.is_ready_for_track_in()) add_track_in_fields();
  if (TrackOutEntries* const entries = session.track_out_entries()) add_track_out_fields(*entries);
}

Control& Form::add(Control control) {
  return grids.back().controls.emplace_back(std::move(control));
}

Control& Form::add_button(Control control, std::function<void()> press) {
  if (control.text.empty()) control.text = control.name;
  if (control.is_enabled) enabled_buttons[control.name] = std::move(press);
  return add(std::move(control));
}

Control& Form::add_choice(const std::string& name, const std::string& text, bool is_chosen,
                          std::function<void()> choose) {
  return add_button({.kind = Kind::kButton, .name = name, .text = text, .is_chosen = is_chosen},
                    [this, edit = std::move(choose)] {
                      edit();
                      session_.dismiss_message();
                    });
}

Control& Form::add_field(Control control, Edit edit, Enter enter) {
  fields[control.name] = {control.text, std::move(edit), std::move(enter)};
  return add(std::move(control));
}

void Form::add_heading(const std::string& text) {
  add_grid(1);
  add({.kind = Kind::kHeading, .text = text});
}

void Form::add_remaining_lots() {
  if (state_.remaining_batch_lots.empty()) return;
  add_heading("Still in the tool");
  add_grid(3);
  for (const std::string& lot : state_.remaining_batch_lots) {
    add_button({Kind::kPrimaryButton, "Select " + lot}, [this, lot] { session_.tap_lot(lot); });
  }
}

void Form::add_track_in_fields() {
  add_grid(kColumns);
  if (const std::string& mask = state_.lots.front().next_step.mask; !mask.empty()) {
    const std::string& scanned = state_.track_in.mask;
    std::string check = scanned == mask ? " ✓" : "   ✗ scanned " + scanned;
    if (scanned.empty()) check = " (not scanned)";
    add({.kind = Kind::kHeading, .text = "Mask: " + mask + check, .span = kColumns - 1});
    add_button({.kind = Kind::kButton,
                .name = "Clear mask",
                .text = "Clear",
                .is_enabled = !scanned.empty()},
               [this] {
                 state_.track_in.mask.clear();
                 session_.dismiss_message();
               });
  }
  for (const std::string& material : materials_of(state_.lots)) add_material_field(material);
  for (const LotStep& lot : state_.lots) add_port_and_traveler_buttons(lot);
}

void Form::add_material_field(const std::string& material) {
  TrackInEntries& entries = state_.track_in;
  const std::string name = "Batch of " + material;
  const std::string last = last_batch_of(state_.lots, material);
  const bool is_typed = entries.typed_batches.contains(material);
  add({.text = last.empty() ? name : name + "\nLast used: " + last, .span = 2});
  add_field(
      {.kind = Kind::kIdField,
       .name = name,
       .text = catalog::text_of(is_typed ? entries.typed_batches : entries.batches, material),
       .span = 3,
       .hint = "Scan the container"},
      [&entries, material](const std::string& text) { entries.typed_batches[material] = text; },
      [this, material](const std::string&, const std::string&) { session_.enter_batch(material); });
  add_button({Kind::kButton, "Clear " + material, "Clear"}, [this, &entries, material] {
    entries.batches.erase(material);
    entries.typed_batches.erase(material);
    session_.dismiss_message();
  });
}

void Form::add_port_and_traveler_buttons(const LotStep& lot) {
  TrackInEntries& entries = state_.track_in;
  if (state_.station.load_ports > 0) {
    add_heading("Load port of " + lot.lot);
    add_grid(kColumns);
  }
  for (std::int64_t number = 1; number <= state_.station.load_ports; ++number) {
    const std::string port = std::to_string(number);
    add_choice(lot.lot + " on port " + port, "Port " + port,
               catalog::text_of(entries.ports, lot.lot) == port,
               [&entries, &lot, port] { entries.ports[lot.lot] = port; });
  }
  if (!lot.needs_traveler_check) return;
  add_grid(1);
  add_choice(fmt::format("Traveler of {} checked", lot.lot),
             fmt::format("The traveler of {} shows {} as the first op not yet done", lot.lot,
                         step_name(position_of(lot))),
             std::ranges::count(entries.checked_travelers, lot.lot) > 0, [&entries, &lot] {
               if (std::erase(entries.checked_travelers, lot.lot) == 0)
                 entries.checked_travelers.push_back(lot.lot);
             });
}

void Form::add_track_out_fields(TrackOutEntries& entries) {
  if (const std::string& mask = state_.lots.front().next_step.mask; !mask.empty())
    add_heading("Mask: " + mask);
  for (const PlannedValueRow& planned : entries.values.plan()) {
    add_heading(planned_value_text(planned));
    if (entries.values.is_sampled(planned)) add_slot_buttons(entries.values, planned);
    add_grid(kColumns);
    if (is_pass_fail(planned)) {
      add_verdict_buttons(entries.values, planned);
    } else {
      add_number_cells(entries.values, planned);
    }
  }
  if (session_.environment_.clock.origin_ms) add_end_time(entries);
  add_grid(1);
  add_field(
      {.kind = Kind::kTextField,
       .name = "Comment",
       .text = entries.comment,
       .hint = "Comment (optional)"},
      [&entries](const std::string& text) { entries.comment = text; },
      [this, &entries](const std::string& keys, const std::string& text_before) {
        if (session_.is_outdated()) return;
        session_.queue_scan({trimmed(keys),
                             Session::ScanInput::Field::kComment,
                             {},
                             {},
                             text_before,
                             entries.comment});
      });
}

void Form::add_slot_buttons(ValueSheet& sheet, const PlannedValueRow& planned) {
  add_grid(2 * kColumns);
  add({.text = fmt::format("Measured slots\n(choose {})", planned.wafers), .span = 2});
  const WaferSlots measured = sheet.measured_wafers(planned);
  for (const LotStep::Wafer& wafer : sheet.wafers()) {
    add_choice(fmt::format("{} on slot {}", planned.name, wafer.slot), std::to_string(wafer.slot),
               std::ranges::count(measured, wafer) > 0, [this, &sheet, &planned, &wafer] {
                 sheet.toggle_wafer(planned.name, wafer.slot);
                 state_.track_outs.back().source.clear();
                 if (!is_pass_fail(planned)) focus_incomplete_cell(planned.name);
               });
  }
}

void Form::add_number_cells(ValueSheet& sheet, const PlannedValueRow& planned) {
  for (const LotStep::Wafer& wafer : sheet.measured_wafers(planned)) {
    const std::int64_t sites = sheet.site_count(planned, wafer.slot);
    for (std::int64_t site = 1; site <= sites; ++site) {
      if ((site - 1) % ValueSheet::kSitesPerLine == 0) {
        add({.text = site == 1 ? wafer_label(wafer) : "", .starts_line = true});
      }
      const ValueCell cell{planned.name, wafer.slot, site};
      const Control& control = add_field(
          {.kind = Kind::kNumberField,
           .name = cell_name(cell),
           .text = sheet.text(cell),
           .hint = sites > 1 ? fmt::format("site {}", site) : planned.unit,
           .status = sheet.status(cell)},
          [this, &sheet, cell](const std::string& text) {
            sheet.set_text(cell, text);
            state_.track_outs.back().source.clear();
          },
          [this, cell](const std::string& keys, const std::string& text_before) {
            focus_after(cell);
            session_.enter_value(cell, keys, text_before);
          });
      fields[control.name].cell = cell;
    }
  }
}

void Form::focus_after(const ValueCell& cell) {
  const std::string name = cell_name(cell);
  if (state_.track_outs.back().values.status(cell) == ValueStatus::kInvalid) {
    session_.focus_ = name;
    return;
  }
  bool is_next = false;
  for (const Grid& grid : grids) {
    for (const Control& control : grid.controls) {
      if (control.kind != Kind::kNumberField) continue;
      if (is_next) {
        session_.focus_ = control.name;
        return;
      }
      is_next = control.name == name;
    }
  }
  focus_incomplete_cell({});
}

void Form::focus_incomplete_cell(const std::string& quantity) {
  for (const ValueCell& cell : state_.track_outs.back().values.incomplete_cells()) {
    // The cells of a wafer that has just been chosen are not in this form yet.
    if (quantity.empty() ? !fields.contains(cell_name(cell)) : cell.quantity != quantity) continue;
    session_.focus_ = cell_name(cell);
    return;
  }
}

void Form::add_verdict_buttons(ValueSheet& sheet, const PlannedValueRow& planned) {
  const WaferSlots wafers = sheet.measured_wafers(planned);
  if (wafers.size() > 1) {
    add_button(
        {Kind::kButton, planned.name + ": pass all", "Pass all that are not marked", kColumns / 2},
        [this, &sheet, &planned] {
          sheet.pass_remaining(planned.name);
          session_.dismiss_message();
        });
    add_grid(kColumns);
  }
  for (const LotStep::Wafer& wafer : wafers) {
    const std::int64_t sites = sheet.site_count(planned, wafer.slot);
    for (std::int64_t site = 1; site <= sites; ++site) {
      const ValueCell cell{planned.name, wafer.slot, site};
      add({.text = wafer_label(wafer, sites > 1 ? fmt::format(", site {}", site) : "")});
      for (const bool passes : {true, false}) {
        const std::string verdict = passes ? "Pass" : "Fail";
        const ValueStatus chosen = passes ? ValueStatus::kWithinLimits : ValueStatus::kFailed;
        add_choice(cell_name(cell) + ": " + verdict, verdict, sheet.status(cell) == chosen,
                   [this, &sheet, cell, passes] {
                     sheet.set_verdict(cell, passes);
                     state_.track_outs.back().source.clear();
                   })
            .kind = passes ? Kind::kButton : Kind::kFailureButton;
      }
    }
  }
}

void Form::add_end_time(TrackOutEntries& entries) {
  const LotStep& lot = state_.lots.front();
  const bool ends_now_by_default = lot.job && !lot.ended_ms && !lot.missed_plan_ms;
  const auto add_time = [&](const std::string& name,
                            std::optional<std::int64_t> minutes) -> Control& {
    const bool is_default = ends_now_by_default && minutes == 0 && !entries.minutes_ago;
    const bool is_chosen =
        entries.typed_time.empty() && (is_default || entries.minutes_ago == minutes);
    return add_choice(name, name, is_chosen, [&entries, minutes] {
      entries.minutes_ago = minutes;
      entries.typed_time.clear();
    });
  };
  add_grid(kColumns);
  add({.kind = Kind::kHeading, .text = "Op ended"});
  if (lot.ended_ms) {
    const std::string time = session_.environment_.clock.format(*lot.ended_ms);
    add_time("As recorded", std::nullopt).text += "\n" + time;
  }
  add_time("Now", 0);
  add_time("15 min ago", 15);
  add_time("1 h ago", 60);
  add_field({.kind = Kind::kIdField,
             .name = "End time",
             .text = entries.typed_time,
             .span = lot.ended_ms ? 1 : 2,
             .hint = "at hh:mm"},
            [&entries](const std::string& text) {
              entries.typed_time = text;
              entries.minutes_ago.reset();
            });
}

}  // namespace cohort::services::operate
