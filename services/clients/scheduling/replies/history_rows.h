/// The rows of a lot's history in scheduling's replies (docs/rules/lots.md). Part of api.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace cohort::services::scheduling {

/// Selects parts of a history that do not fit in the usual reply. Needs feature::kCompleteHistory.
struct HistoryPage {
  std::int64_t job = 0;          ///< If set, only this job's record is listed, with all its values.
  std::int64_t note_offset = 0;  ///< Number of newest notes to skip.
  bool operator==(const HistoryPage&) const = default;
  static void fields(auto& io, auto& x) {
    io.unless_default("job", x.job), io.unless_default("note_offset", x.note_offset);
  }
};

struct ValueRow {
  std::string wafer;      ///< Empty if the wafer was not identified.
  std::int64_t slot = 0;  ///< Slot at the time of the measurement; zero if unknown.
  double value = 0;
  std::int64_t site = 0;     ///< Zero if the value is not for one site.
  std::string verdict = {};  ///< "pass" or "fail" if the quantity is a verdict; otherwise empty.
  bool operator==(const ValueRow&) const = default;
  static void fields(auto& io, auto& x) {
    io.unless_default("wafer", x.wafer), io.unless_default("slot", x.slot), io("value", x.value);
    io.unless_default("site", x.site), io.unless_default("verdict", x.verdict);
  }
};

/// One quantity that a step measured. The statistics cover all values, even omitted ones.
struct QuantityRow {
  std::string name = {};
  std::string unit = {};
  std::optional<double> low = {};  ///< The limits at the time of the measurement.
  std::optional<double> high = {};
  std::int64_t count = 0;
  std::optional<double> mean = {};
  std::optional<double> min = {};
  std::optional<double> max = {};
  std::int64_t out_of_limits = 0;
  std::int64_t missing = 0;  ///< Number of expected wafers whose values are incomplete.
  std::vector<ValueRow> values = {};
  std::int64_t omitted_values = 0;  ///< Number of values that need HistoryPage::job.
  /// For a pass/fail quantity with values: "fail" if any value fails, else "pass". Otherwise empty.
  std::string verdict = {};
  std::optional<double> mean_low = {};  ///< The limits of each wafer's mean and range.
  std::optional<double> mean_high = {};
  std::optional<double> max_range = {};
  bool operator==(const QuantityRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("name", x.name), io.unless_default("unit", x.unit), io("low", x.low), io("high", x.high);
    io("count", x.count), io("mean", x.mean), io("min", x.min), io("max", x.max);
    io.unless_default("out_of_limits", x.out_of_limits), io.unless_default("missing", x.missing);
    io.unless_default("values", x.values), io.unless_default("omitted_values", x.omitted_values);
    io.unless_default("verdict", x.verdict);
    io("mean_low", x.mean_low), io("mean_high", x.mean_high), io("max_range", x.max_range);
  }
};

/// What a job did to one wafer, according to its tool.
struct OutcomeRow {
  std::string wafer = {};
  std::int64_t slot = 0;     ///< Slot at the time of the job.
  std::string outcome = {};  ///< Name of a stations::WaferOutcome.
  bool operator==(const OutcomeRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("wafer", x.wafer), io("slot", x.slot), io("outcome", x.outcome);
  }
};

/// What was done, with what, and by whom. Empty in records from below feature::kCompleteHistory.
struct DetailsRow {
  struct Material {
    std::string kind;            ///< Name of a dispatch::MaterialKind.
    std::string name;            ///< ID of the reticle, mask, bottle or batch.
    std::string substance = {};  ///< The material that a batch consists of, such as "HPR504".
    bool operator==(const Material&) const = default;
    static void fields(auto& io, auto& x) {
      io("kind", x.kind), io("name", x.name), io.unless_default("substance", x.substance);
    }
  };
  std::string operation = {};
  std::string recipe = {};
  std::string recipe_version = {};
  std::string user = {};  ///< The user who tracked out, skipped or resolved, or wrote the note.
  std::vector<Material> materials = {};
  std::string started_by = {};       ///< The user who tracked the lot in.
  std::string content_version = {};  ///< Checksum of the recipe, variant and instructions.
  bool operator==(const DetailsRow&) const = default;
  static void fields(auto& io, auto& x) {
    io.unless_default("operation", x.operation), io.unless_default("recipe", x.recipe);
    io.unless_default("recipe_version", x.recipe_version), io.unless_default("user", x.user);
    io.unless_default("materials", x.materials), io.unless_default("started_by", x.started_by);
    io.unless_default("content_version", x.content_version);
  }
};

struct StepRow {
  std::int64_t step = 0;
  std::string station;
  std::int64_t order = 0;
  std::string key;
  std::int64_t started_ms = 0;
  std::int64_t completed_ms = 0;
  bool short_batch = false;
  std::optional<std::int64_t> pass;  ///< Rework pass, if the lot was reworked.
  std::optional<double> measured;
  std::vector<ValueRow> wafer_values = {};  ///< Each wafer's mean of the first quantity.
  std::int64_t missing_values = 0;          ///< Number of expected values that did not arrive.
  std::int64_t omitted_values = 0;          ///< Number of values left out because of a size limit.
  std::string skip_reason = {};
  DetailsRow details = {};
  std::int64_t started_utc_ms = 0;  ///< Recorded Unix time; zero if unknown.
  std::int64_t completed_utc_ms = 0;
  std::vector<QuantityRow> quantities = {};
  /// True if the reply had no room for the details, UTC times and values; see HistoryPage::job.
  bool details_omitted = false;
  bool is_void = false;  ///< True if an undone track-out has voided the record.
  std::vector<OutcomeRow> wafer_outcomes = {};
  /// Number of processed wafers that are left out of `wafer_outcomes`; see HistoryPage::job.
  std::int64_t omitted_outcomes = 0;
  bool operator==(const StepRow&) const = default;

  /// Returns true if no tool ran the step. `order` is then zero, and `key` is empty.
  bool is_skipped() const { return station.empty(); }

  static void fields(auto& io, auto& x) {
    io("step", x.step), io("station", x.station), io("order", x.order), io("key", x.key);
    io("started_ms", x.started_ms), io("completed_ms", x.completed_ms);
    io("short_batch", x.short_batch), io("pass", x.pass);
    io("measured", x.measured), io.unless_default("wafer_values", x.wafer_values);
    io.unless_default("missing_values", x.missing_values);
    io.unless_default("omitted_values", x.omitted_values);
    io.unless_default("skip_reason", x.skip_reason), DetailsRow::fields(io, x.details);
    io.unless_default("started_utc_ms", x.started_utc_ms);
    io.unless_default("completed_utc_ms", x.completed_utc_ms);
    io.unless_default("quantities", x.quantities);
    io.unless_default("details_omitted", x.details_omitted), io.unless_default("void", x.is_void);
    io.unless_default("wafer_outcomes", x.wafer_outcomes);
    io.unless_default("omitted_outcomes", x.omitted_outcomes);
  }
};

/// An entry of the history other than a step, such as a comment or a hold.
struct NoteRow {
  std::string kind = {};          ///< Name of a dispatch::NoteKind.
  std::int64_t history_size = 0;  ///< Number of step rows before the note.
  std::int64_t step = 0;          ///< The lot's next step at the time.
  std::int64_t at_ms = 0;
  std::int64_t at_utc_ms = 0;  ///< Recorded Unix time; zero if unknown.
  std::int64_t hold = 0;       ///< Number of the hold that was placed or released, if any.
  std::string station = {};
  std::string text = {};
  std::string reason = {};
  DetailsRow details = {};
  bool operator==(const NoteRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("kind", x.kind), io("history_size", x.history_size), io("step", x.step);
    io("at_ms", x.at_ms), io.unless_default("at_utc_ms", x.at_utc_ms);
    io.unless_default("hold", x.hold), io.unless_default("station", x.station), io("text", x.text);
    io.unless_default("reason", x.reason), DetailsRow::fields(io, x.details);
  }
};

/// A measurement that the track-out of a step must supply.
struct PlannedValueRow {
  std::string name = {};
  std::string unit = {};  ///< stations::kPassFailUnit for a verdict, which has no limits here.
  std::optional<double> low = {};
  std::optional<double> high = {};
  std::optional<double> target = {};
  std::int64_t wafers = 0;  ///< Minimum number of wafers.
  std::int64_t sites = 0;   ///< Number of values per wafer; zero for any number.
  bool operator==(const PlannedValueRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("name", x.name), io.unless_default("unit", x.unit), io("low", x.low), io("high", x.high);
    io("target", x.target), io("wafers", x.wafers), io.unless_default("sites", x.sites);
  }
};

/// The step that a lot is running or must run next, as its operator needs to know it.
struct NextStepRow {
  std::string recipe = {};
  std::string module = {};
  std::string instructions = {};
  std::vector<std::string> stations = {};   ///< The tools that may run the step.
  std::vector<std::string> materials = {};  ///< Materials whose batch ID a track-in must give.
  std::string mask = {};
  std::vector<PlannedValueRow> values = {};
  bool needs_track_in = false;    ///< True if any of `stations` starts its jobs with a track-in.
  bool awaits_track_out = false;  ///< True if a track-out would complete the step now.
  bool operator==(const NextStepRow&) const = default;
  static void fields(auto& io, auto& x) {
    io("recipe", x.recipe), io.unless_default("module", x.module);
    io.unless_default("instructions", x.instructions), io.each("stations", "name", x.stations);
    io.each("materials", "name", x.materials), io.unless_default("mask", x.mask);
    io("values", x.values), io.unless_default("needs_track_in", x.needs_track_in);
    io.unless_default("awaits_track_out", x.awaits_track_out);
  }
};

}  // namespace cohort::services::scheduling
