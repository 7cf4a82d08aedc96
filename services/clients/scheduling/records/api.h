/// Client API for reading whole lot records (docs/rules/lots.md). All of it needs
/// feature::kLotRecords.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "services/catalog/text_list.h"
#include "services/clients/scheduling/trace/api.h"
#include "services/plant_book/types/lot.h"

namespace cohort::services::scheduling {

/// The archived data that a command needs. send_message() asks for it and attaches it.
struct CommandBasis {
  static constexpr const char* kQuestion = "basis";
  static constexpr const char* kField = "basis";  ///< The command's field for `basis`.
  struct Question {
    client::Message change;
    static void fields(auto& io, auto& x) { io("change", x.change); }
  };
  Bytes basis;      ///< An encoded dispatch::RecordBasis; empty if the command needs none.
  std::string lot;  ///< The lot's name as it is recorded; set together with `basis`.

  static void fields(auto& io, auto& x) { io("basis", x.basis), io("lot", x.lot); }
};

/// Selects lots. A lot must meet all conditions that are set.
struct RecordFilter {
  /// Values of `detail`. Without histories, some lots outside the period match too.
  static constexpr std::int64_t kAll = 0, kNoValues = 1, kNoHistory = 2;

  /// The period [from, to). A lot matches if it was in the plant, or got an entry, in the period.
  std::optional<WallTime> from = {};
  std::optional<WallTime> to = {};
  std::string product = {};
  catalog::TextList lots = {};
  catalog::TextList attributes = {};  ///< Items of the form "KEY=VALUE".
  std::int64_t detail = kAll;

  static void fields(auto& io, auto& x) {
    io("from_ns", x.from), io("to_ns", x.to), io.unless_default("product", x.product);
    io.unless_default("lots", x.lots), io.unless_default("attributes", x.attributes);
    io.unless_default("detail", x.detail);
  }
};

/// One page of lot records, in the order of their serial numbers.
struct RecordPage {
  static constexpr const char* kQuestion = "records";
  struct Question {
    RecordFilter filter;
    std::string cursor = {};  ///< The previous page's `next`; empty for the first page.
    static void fields(auto& io, auto& x) {
      RecordFilter::fields(io, x.filter), io.unless_default("cursor", x.cursor);
    }
  };
  struct WaferName {
    std::uint64_t id = 0;  ///< As in Trace::Wafer.
    std::string name;
    static void fields(auto& io, auto& x) { io("id", x.id), io("name", x.name); }
  };
  /// A lot, with as many of its steps and notes as fit.
  struct Part {
    Bytes lot;  ///< An encoded dispatch::ArchivedLot.
    std::vector<WaferName> wafers;
    bool continues = false;  ///< True if the next page has more steps or notes of the lot.
    static void fields(auto& io, auto& x) {
      io("lot", x.lot), io("wafers", x.wafers), io.unless_default("continues", x.continues);
    }
  };
  std::vector<Part> parts;
  std::vector<Trace::Warning> warnings;
  std::string next;     ///< Empty on the last page.
  double progress = 0;  ///< The share of all lots that has been searched.
  double clock_factor = 1;
  WallTime now;

  static void fields(auto& io, auto& x) {
    io("parts", x.parts), io("warnings", x.warnings), io.unless_default("next", x.next);
    io("progress", x.progress), io("clock_factor", x.clock_factor), io("now_ns", x.now);
  }
};

/// A lot with its whole history. All of its UTC times are set, by estimate if necessary.
struct LotRecord {
  dispatch::Lot lot;  ///< The steps include their corrections.
  /// The first version of each corrected step, by its position in the history.
  std::map<std::uint32_t, dispatch::StepRecord> originals = {};
  std::map<std::uint64_t, std::string> wafer_names = {};  ///< By Trace::Wafer::id.
  double clock_factor = 1;                                ///< Plant time per unit of real time.
  WallTime read_at = {};

  /// Returns an empty string for a wafer that was not identified.
  std::string name_of(const dispatch::Wafer& wafer) const;
};

/// Returns Trace::Wafer::id.
inline std::uint64_t id_of(const dispatch::Wafer& wafer) {
  return (100 * wafer.lot) + wafer.number;
}

/// Joins the parts of consecutive pages to whole records.
class RecordAssembler {
 public:
  explicit RecordAssembler(std::function<Result<void>(LotRecord&)> on_lot)
      : on_lot_(std::move(on_lot)) {}
  /// Errors: kMalformed, and those of `on_lot`.
  Result<void> add(const RecordPage& page);

 private:
  std::function<Result<void>(LotRecord&)> on_lot_;
  LotRecord record_;
};

struct RecordReader {
  std::function<Result<void>(LotRecord&)> on_lot;
  std::function<void(double)> on_progress = nullptr;  ///< Takes RecordPage::progress.
  Duration timeout = seconds(30);                     ///< For each page.
};

/// Passes each matching lot to the reader, parents before their children. Returns the reasons why
/// lots may be missing. Errors: kInvalidArgument, kTimedOut, those of read() and of `on_lot`.
task::Task<Result<std::vector<Trace::Warning>>> read_records(client::Process& process,
                                                             RecordFilter filter,
                                                             RecordReader reader);

}  // namespace cohort::services::scheduling
