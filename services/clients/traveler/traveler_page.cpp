#include "services/clients/traveler/traveler_page.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "services/catalog/causes.h"
#include "services/clients/html/escape.h"
#include "services/clients/traveler/printed_page.h"
#include "services/plant_book/rules/routes.h"

namespace cohort::services::traveler {
namespace {

using services::dispatch::step_name;
using services::html::escape;
using services::scheduling::LotDetail;
using services::scheduling::NoteRow;
using services::scheduling::QuantityRow;
using services::scheduling::StepRow;

/// Maximum number of empty boxes for one quantity. A larger sample needs a sheet of its own.
constexpr std::size_t kMaxValueBoxes = 250;

/// Formats the length of a rule's time without rounding it.
std::string length_text(std::int64_t ms) {
  const std::int64_t minutes = ms / 60'000;
  if (ms % 60'000 != 0) return fmt::format("{} min {} s", minutes, ms / 1000 % 60);
  return minutes < 60 ? fmt::format("{} min", minutes)
                      : fmt::format("{} h {:02} min", minutes / 60, minutes % 60);
}

std::string html_line(std::string_view html) {
  return html.empty() ? std::string() : fmt::format("<div>{}</div>", html);
}

std::string empty_box(std::string_view kind = {}) {
  return fmt::format(R"(<span class="box {}"></span>)", kind);
}

/// Formats a number with all the digits that a person may have entered.
std::string exact_number(double value) {
  return fmt::format("{:.12g}", value);
}

/// Formats a quantity's heading, such as "<b>Thickness</b> (nm): 9 to 11".
std::string quantity_heading(const std::string& name, const std::string& unit,
                             std::optional<double> low, std::optional<double> high) {
  std::string html = "<b>" + escape(name) + "</b>";
  if (unit == stations::kPassFailUnit) return html;
  if (!unit.empty()) html += " (" + escape(unit) + ")";
  if (low && high)
    return fmt::format("{}: {} to {}", html, exact_number(*low), exact_number(*high));
  if (low) return html + ": at least " + exact_number(*low);
  return high ? html + ": at most " + exact_number(*high) : html;
}

std::string recorded_quantity(const QuantityRow& quantity) {
  std::string values;
  std::optional<std::int64_t> slot;
  for (const auto& value : quantity.values) {
    if (std::exchange(slot, value.slot) == value.slot) {
      values += ", ";
    } else {
      values += fmt::format("{}slot {}: ", values.empty() ? "" : "<br>",
                            value.slot == 0 ? "unknown" : std::to_string(value.slot));
    }
    const bool is_within = value.value >= quantity.low.value_or(value.value) &&
                           value.value <= quantity.high.value_or(value.value);
    if (quantity.unit == stations::kPassFailUnit) {
      values += is_within ? "pass" : "<b>FAIL</b>";
    } else {
      values += is_within ? exact_number(value.value)
                          : "<b>" + exact_number(value.value) + " (out of limits)</b>";
    }
  }
  std::string html =
      html_line(quantity_heading(quantity.name, quantity.unit, quantity.low, quantity.high)) +
      html_line(values);
  if (quantity.omitted_values > 0) {
    html +=
        html_line(fmt::format("{} values, not listed: mean {}, out of limits {}", quantity.count,
                              exact_number(quantity.mean.value_or(0)), quantity.out_of_limits));
  }
  if (quantity.missing > 0) html += html_line(fmt::format("<b>missing: {}</b>", quantity.missing));
  return html;
}

std::string recorded_values(const StepRow& step) {
  if (step.is_skipped()) return "Skipped: " + escape_multiline(step.skip_reason);
  std::string html;
  for (const auto& material : step.details.materials) {
    html += html_line(fmt::format("{} {} <b>{}</b>", escape(material.substance),
                                  escape(material.kind), escape(material.name)));
  }
  for (const QuantityRow& quantity : step.quantities) html += recorded_quantity(quantity);
  if (step.quantities.empty() && step.measured) {
    html += html_line("mean " + exact_number(*step.measured));
  }
  if (step.details_omitted) {
    html += html_line(fmt::format("for details, see cohort lots show --job {}", step.order));
  }
  return html;
}

/// Writes one traveler. All functions return or append HTML.
class TravelerWriter {
 public:
  /// `route` is null for a closed lot, whose route version is no longer known.
  TravelerWriter(const LotDetail& lot, const stations::PlantModel& model,
                 const stations::Route* route, const services::catalog::Calendar& calendar)
      : lot_(lot), model_(model), route_(route), calendar_(calendar) {}

  std::string summary() const {
    std::string facts;
    const auto add = [&facts](std::string_view label, const std::string& value) {
      if (!value.empty()) facts += fmt::format("<span>{}: <b>{}</b></span>", label, escape(value));
    };
    add("Product", lot_.product);
    add("Route",
        lot_.route.empty() && route_ != nullptr ? route_->name : calendar_.with_dates(lot_.route));
    add("State", lot_.state);
    add("Priority", lot_.priority);
    add("Due", calendar_.format_plant(lot_.due_ms));
    add("Split from", lot_.parent);
    add("Merged into", lot_.into);
    add("Last box", lot_.carrier.empty() ? lot_.box : std::string());
    add("Printed", calendar_.format_plant(lot_.plant_time_ms));
    std::string html = "<p class=\"facts\">" + std::exchange(facts, {}) + "</p>\n";
    for (const auto& wafer : lot_.wafer_slots) add(fmt::format("Slot {}", wafer.slot), wafer.wafer);
    return html + "<p class=\"facts\">" + facts + "</p>\n" + alerts() + wafer_remarks();
  }

  std::string steps() {
    add_history();
    if (route_ != nullptr) {
      const std::uint16_t end = stations::step_out(*route_);
      for (auto step = static_cast<std::uint16_t>(lot_.step); step < end; ++step)
        add_open_step(step);
    }
    // The heading is repeated on every sheet, so it identifies the lot.
    return fmt::format(
        "<table><colgroup><col><col><col><col><col><col></colgroup>"
        "\n<thead><tr><th colspan=\"6\">Lot {}, printed {}</th></tr>\n"
        "<tr><th>Op</th><th>Tool, recipe</th><th>Instructions</th><th>Materials and values</th>"
        "<th>Track-in: name, time</th><th>Track-out: name, time</th></tr></thead>\n"
        "<tbody>\n{}</tbody></table>\n",
        escape(lot_.lot), calendar_.format_plant(lot_.plant_time_ms), rows_);
  }

 private:
  std::string alerts() const {
    std::string html;
    const auto add = [&html](const std::string& text) {
      html += "<p class=\"alert\">" + escape_multiline(text) + "</p>\n";
    };
    for (const auto& period : lot_.lost_periods) add("INCOMPLETE: " + period.describe());
    if (route_ == nullptr) return html;
    for (const LotDetail::Hold& hold : lot_.holds) {
      if (hold.step <= lot_.step) add("ON HOLD: " + hold.reason);
    }
    if (lot_.deadline_ms) add("Queue time ends at " + calendar_.format_plant(*lot_.deadline_ms));
    if (lot_.wait_until_ms > lot_.plant_time_ms) {
      add("Do not start before " + calendar_.format_plant(lot_.wait_until_ms));
    }
    return html;
  }

  std::string wafer_remarks() const {
    std::string html;
    const auto add = [&html](const std::string& text) { html += "<p>" + escape(text) + "</p>\n"; };
    for (const LotDetail::Scrap& scrap : lot_.scraps) {
      add(fmt::format("Scrapped at {}: {} (slot {}): {}", calendar_.format_plant(scrap.at_ms),
                      scrap.wafer, scrap.slot, scrap.reason));
    }
    for (const LotDetail::WaferGroup& group : lot_.wafer_groups) {
      add(fmt::format("Merged in: {}. For their earlier steps, see the traveler of {}.",
                      fmt::join(group.wafers, ", "), fmt::join(group.lots, ", ")));
    }
    if (route_ == nullptr && !lot_.hold_reason.empty()) add("Closed: " + lot_.hold_reason);
    return html;
  }

  std::string signature(const std::string& user, std::int64_t utc_ms, std::int64_t plant_ms) const {
    return html_line(escape(user)) + html_line(utc_ms > 0
                                                   ? calendar_.format(WallTime{utc_ms * 1'000'000})
                                                   : calendar_.format_plant(plant_ms));
  }

  void add_row(std::string_view kind, const std::vector<std::string>& cells) {
    rows_ +=
        fmt::format("<tr class=\"{}\"><td>{}</td></tr>\n", kind, fmt::join(cells, "</td><td>"));
  }

  void add_remark(const std::string& html) {
    rows_ += "<tr class=\"note\"><td colspan=\"6\">" + html + "</td></tr>\n";
  }

  void begin_module(const std::string& module) {
    if (module.empty() || std::exchange(module_, module) == module) return;
    rows_ += "<tr class=\"module\"><th colspan=\"6\">" + escape(module) + "</th></tr>\n";
  }

  void add_note(const NoteRow& note) {
    add_remark(
        fmt::format("{}{}{} &ndash; {}: {}{}",
                    note.at_utc_ms > 0 ? calendar_.format(WallTime{note.at_utc_ms * 1'000'000})
                                       : calendar_.format_plant(note.at_ms),
                    note.details.user.empty() ? "" : ", " + escape(note.details.user),
                    note.details.operation.empty() ? "" : ", op " + escape(note.details.operation),
                    escape(note.kind), escape_multiline(note_text(note, calendar_)),
                    note.reason.empty() ? "" : " (reason: " + escape_multiline(note.reason) + ")"));
  }

  /// Returns the step of the lot's route that a record belongs to, or zero if the route has
  /// changed.
  std::uint16_t route_step_of(const StepRow& record) const {
    if (route_ == nullptr) return 0;
    const std::string& label = record.details.operation;
    const auto step =
        label.empty() ? static_cast<std::uint16_t>(record.step) : route_->find_operation(label);
    if (step == 0 || step > route_->steps.size()) return 0;
    return stations::recorded_recipe(model_, *route_, step) == record.details.recipe
               ? step
               : std::uint16_t{0};
  }

  void add_completed_step(const StepRow& record) {
    const std::uint16_t step = route_step_of(record);
    const stations::StepSpec spec = step == 0 ? stations::StepSpec() : route_->spec_at(step);
    begin_module(spec.module);
    const auto& details = record.details;
    std::vector<std::string> cells{
        details.operation.empty() ? fmt::format("S{}", record.step) : escape(details.operation),
        html_line("<b>" + escape(record.station) + "</b>") + html_line(escape(details.recipe)),
        escape_multiline(spec.instructions),
        recorded_values(record),
        record.is_skipped()
            ? std::string()
            : signature(details.started_by, record.started_utc_ms, record.started_ms),
        signature(details.user, record.completed_utc_ms, record.completed_ms)};
    if (record.is_void) {
      for (std::string& cell : cells) cell = fmt::format("<del>{}</del>", cell);
      cells.front() += html_line("<b>VOID</b>");
    }
    add_row("done", cells);
  }

  void add_history() {
    if (lot_.omitted_notes > 0) {
      add_remark(
          fmt::format("Older notes not shown: {}; see cohort lots show", lot_.omitted_notes));
    }
    auto note = lot_.notes.begin();
    for (std::int64_t position = 0; const StepRow& record : lot_.history) {
      for (; note != lot_.notes.end() && note->history_size <= position; ++note) add_note(*note);
      add_completed_step(record);
      ++position;
    }
    for (; note != lot_.notes.end(); ++note) add_note(*note);
  }

  /// Lists the tools that may run a step, with a tick box each if there is a choice.
  std::string tools_for(std::uint16_t step) const {
    const stations::Recipe& recipe = model_.recipe_at(*route_, step);
    const auto dedicated = std::ranges::find(lot_.dedications, step, &LotDetail::Dedication::step);
    if (step == lot_.step && lot_.state == "processing") {
      return html_line("<b>" + escape(lot_.station) + "</b>");
    }
    if (dedicated != lot_.dedications.end()) {
      return html_line("<b>" + escape(dedicated->station) + "</b> only");
    }
    std::vector<std::string> tools;
    for (const stations::Station& station : model_.stations) {
      const bool is_qualified = recipe.qualified_tools.empty() ||
                                std::ranges::count(recipe.qualified_tools, station.name) > 0;
      const bool can_run = station.is_manual || route_->spec_at(step).variant.empty();
      if (station.family == recipe.family && is_qualified && can_run) tools.push_back(station.name);
    }
    std::string html;
    for (const std::string& tool : tools) {
      html +=
          html_line((tools.size() > 1 ? empty_box("tick") : "") + "<b>" + escape(tool) + "</b>");
    }
    return html;
  }

  /// Lists the rules that an operator must follow while Cohort cannot enforce them.
  std::string rules_for(std::uint16_t step) const {
    std::string html;
    const auto add = [&html](const std::string& text) {
      html += html_line("<b>" + escape(text) + "</b>");
    };
    for (const LotDetail::Hold& hold : lot_.holds) {
      if (hold.step == step && step > lot_.step) add("HOLD before this step: " + hold.reason);
    }
    if (const std::uint16_t inspection = route_->rework_origin(step); inspection != 0) {
      add("Only for rework after " + step_name(*route_, inspection) + ".");
    }
    for (const stations::QueueLimit& limit : route_->queue_limits) {
      if (limit.to_step != step) continue;
      add(fmt::format("Start within {} of {}.", length_text(limit.limit_ms),
                      step_name(*route_, limit.from_step)));
    }
    const stations::StepRule& rule = route_->rule_at(step);
    if (rule.same_tool_as != 0) add("Same tool as " + step_name(*route_, rule.same_tool_as) + ".");
    if (rule.sampling_ppm != stations::kAlwaysPpm) add("Sampled: not every lot runs this step.");
    if (rule.wait_after_ms > 0) add("Then wait " + length_text(rule.wait_after_ms) + ".");
    return html;
  }

  std::string value_boxes(const stations::PlannedMeasurement& plan) const {
    const stations::Measurement& quantity = plan.quantity;
    std::string html =
        quantity_heading(quantity.name, quantity.unit, quantity.low_limit(), quantity.high_limit());
    if (plan.target) html += ", target " + exact_number(*plan.target);
    html = html_line(html);
    const std::size_t in_lot = lot_.wafer_slots.size();
    const std::size_t wafers = plan.wafers == stations::PlannedMeasurement::kAllWafers
                                   ? in_lot
                                   : std::min<std::size_t>(plan.wafers, in_lot);
    if (wafers * plan.sites > kMaxValueBoxes) {
      return html +
             html_line(fmt::format("{} wafers, {} sites each: attach a sheet", wafers, plan.sites));
    }
    std::string boxes =
        plan.sites == stations::PlannedMeasurement::kAnySites ? empty_box("wide") : "";
    for (std::size_t site = 0; site < plan.sites; ++site) {
      boxes += quantity.is_pass_fail() ? fmt::format("{0}pass {0}fail ", empty_box("tick"))
                                       : empty_box();
    }
    for (std::size_t i = 0; i < wafers; ++i) {
      html += html_line(fmt::format(
          "slot {} {}",
          wafers == in_lot ? std::to_string(lot_.wafer_slots[i].slot) : empty_box("slot"), boxes));
    }
    return html;
  }

  void add_open_step(std::uint16_t step) {
    const stations::StepSpec& spec = route_->spec_at(step);
    const stations::Recipe& recipe = model_.recipe_at(*route_, step);
    begin_module(spec.module);
    std::string instructions = html_line(escape_multiline(spec.instructions));
    for (const stations::RecipeParameter& parameter : recipe.parameters) {
      if (!spec.variant.empty()) break;  // The instructions replace the recipe's settings.
      instructions += html_line(escape(parameter.name) + " = " + exact_number(parameter.value));
    }
    const bool is_next = step == lot_.step;
    const bool is_running = is_next && lot_.state == "processing";
    std::string entries;
    if (!spec.mask.empty()) entries += html_line("Mask <b>" + escape(spec.mask) + "</b>");
    for (const std::string& material : spec.materials) {
      entries += html_line("<b>" + escape(material) + "</b> batch " +
                           (is_running ? "recorded at track-in" : empty_box("wide")));
    }
    for (const auto& plan : stations::measurement_plan(model_, *route_, step)) {
      entries += value_boxes(plan);
    }
    const std::string_view label = route_->operation_at(step);
    add_row(is_next ? "open next" : "open",
            {"<b>" + (label.empty() ? fmt::format("S{}", step) : escape(label)) + "</b>",
             tools_for(step) + html_line(escape(stations::recorded_recipe(recipe, spec.variant))),
             instructions + rules_for(step), entries,
             is_running ? signature("", 0, lot_.since_ms) : "", ""});
  }

  const LotDetail& lot_;
  const stations::PlantModel& model_;
  const stations::Route* route_;
  const services::catalog::Calendar& calendar_;
  std::string rows_;
  std::string module_;  ///< Module of the most recent row that has one.
};

}  // namespace

std::string note_text(const NoteRow& note, const catalog::Calendar& calendar) {
  // Only texts that the plant has written can contain plant times.
  const bool is_plant_text = note.kind == "waiver" || note.kind == "correction" ||
                             note.kind == "amendment" ||
                             (note.kind == "hold" && note.details.user.empty());
  return is_plant_text ? calendar.with_dates(note.text) : note.text;
}

const stations::Route* find_lot_route(const scheduling::LotRow& lot,
                                      const scheduling::ModelVersions& models) {
  if (lot.route_version == 0) {
    const stations::Product* const product = models.model.product(lot.product);
    return product == nullptr ? nullptr : &models.model.route_of(*product);
  }
  for (const auto& earlier : models.earlier_routes) {
    if (earlier.version == lot.route_version) return &earlier.route;
  }
  return nullptr;
}

Result<std::string> traveler_sheet(const LotDetail& lot,
                                   const services::scheduling::ModelVersions& models,
                                   const services::catalog::Calendar& calendar) {
  const bool is_closed = lot.finished_ms.has_value();
  const stations::Route* const route = is_closed ? nullptr : find_lot_route(lot, models);
  if (!is_closed && (route == nullptr || lot.step < 1 || lot.steps != std::ssize(route->steps))) {
    return make_error(Errc::kRefused,
                      fmt::format("the route of lot {} has just changed; try again", lot.lot),
                      services::catalog::cause::kTargetChanged);
  }
  auto codes = barcode_figure("Lot", lot.lot);
  if (!codes) return codes;
  // A closed lot has no carrier, and its last box may hold another lot by now.
  if (!lot.carrier.empty()) {
    auto box = barcode_figure(lot.box.empty() ? "Carrier" : "Box", lot.carrier);
    if (!box) return box;
    *codes += *box;
  }
  TravelerWriter writer(lot, models.model, route, calendar);
  return fmt::format(
      "<div class=\"printed traveler\">\n<h1>Traveler for lot {}</h1>\n<div "
      "class=\"codes\">{}</div>\n{}{}</div>\n",
      escape(lot.lot), *codes, writer.summary(), writer.steps());
}

}  // namespace cohort::services::traveler
