/// Generates a line's records with real commands, and exports them through the same pages as
/// `cohort lots export`. tests/bench/lot-records runs it.
#include <fmt/format.h>
#include <sys/resource.h>

#include <CLI/CLI.hpp>
#include <ctime>
#include <fstream>
#include <random>

#include "services/programs/cli/records/period_report.h"
#include "services/programs/cli/records/record_tables.h"
#include "unit/services/record_line.h"

namespace {

using namespace cohort;
using namespace services::dispatch;
using stations::kPlantHour;

constexpr PlantTime kGeneratedTime = 365 * 24 * kPlantHour;
constexpr std::size_t kBenchWip = 8;

/// Returns a route whose every tenth step measures five sites on two wafers.
stations::PlantModel long_model(std::uint16_t steps) {
  stations::PlantModel model = test::record_model();
  stations::Route route{"route", {}, {}};
  for (std::uint16_t step = 1; step <= steps; ++step) {
    route.steps.push_back(step % 10 == 0 ? 1 : 2);
    route.operations.push_back(std::to_string(10 * step));
    if (step % 10 == 0)
      route.step_specs[step].measures = {
          {.quantity = {"thickness", "nm", 9, 11}, .wafers = 2, .sites = 5}};
  }
  model.routes = {route};
  return model;
}

class Generator {
 public:
  Generator(test::RecordLine& line, std::int64_t lots, std::uint16_t steps)
      : line_(line),
        lots_(lots),
        steps_(steps),
        pace_ms_(std::max<PlantTime>(2, kGeneratedTime / lots / steps)) {}

  void run() {
    for (std::int64_t round = 0; started_ < lots_ || line_.book().active.size() > kBenchWip / 2;
         ++round) {
      if (started_ < lots_ && line_.book().active.size() < kBenchWip) start();
      line_.now += pace_ms_ / 2;
      work(Lot(std::next(line_.book().active.begin(),
                         static_cast<std::ptrdiff_t>(random_() % line_.book().active.size()))
                   ->second));
      while (!line_.book().manual.unsent_runs.empty()) {
        const ManualRun& run = line_.book().manual.unsent_runs.front();
        line_.apply(ConfirmRun{run.id, run.is_void});
      }
      if (round % 1'000 == 0) line_.update_index(), line_.archive->is_durable();
    }
    line_.update_index();
  }

 private:
  /// Returns true about `per_lot` times in the life of a lot.
  bool happens(double per_lot) { return std::bernoulli_distribution(per_lot / steps_)(random_); }

  void start() {
    const std::string name = fmt::format("L{}", ++started_);
    const std::string product = started_ % 3 == 0 ? "Q" : "P";
    if (started_ % 20 == 0) {
      ImportLots wip;
      wip.rows.push_back(
          {.lot = name, .product = product, .step = 2, .wafer_slots = {1, 2, 3, 4, 5, 6}});
      line_.send(wip);
      return;
    }
    line_.send(ReleaseLots{.product = product,
                           .count = 1,
                           .lot = name,
                           .attributes = fmt::format("customer=C{}", started_ % 4)});
  }

  void work(const Lot& lot) {
    if (!lot.holds.empty()) {
      if (random_() % 3 == 0) line_.send(ReleaseHold{lot.id, lot.holds.front().number, "reviewed"});
      if (happens(3)) line_.send(HoldLot{lot.id, "second opinion"});
    } else if (happens(0.5)) {
      line_.send(HoldLot{lot.id, "customer request"});
    } else if (happens(0.6) && lot.wafers.size() > 4) {
      line_.send(ScrapWafers{lot.id, 1 + static_cast<std::uint32_t>(random_() % 2),
                             random_() % 2 == 0 ? "broken" : "particles"});
    } else if (happens(0.05) && lot.wafers.size() > 8) {
      line_.send(SplitLot{lot.id, 4, "", "experiment"});
    } else if (happens(0.05) && !lot.parent.empty()) {
      line_.send(MergeLot{lot.id, lot.parent, "together"});
    } else if (happens(0.2) && lot.step > 3) {
      line_.send(
          ReworkLot{lot.id, static_cast<std::uint16_t>(lot.step - 1 - (random_() % 2)), "residue"});
    } else if (happens(0.03)) {
      line_.send(CancelLot{lot.id, "no longer needed"});
    } else {
      run_step(lot);
    }
  }

  void run_step(const Lot& lot) {
    const bool measures = lot.step % 10 == 0;
    line_.send(TrackIn{
        .lot = lot.id, .station = measures ? "OVEN" : "LITHO", .steps = std::to_string(lot.step)});
    line_.now += pace_ms_ / 2;
    std::vector<std::string> values;
    for (std::size_t index = 0; measures && index < 2; ++index)
      values.push_back(fmt::format("thickness@{}=10,9.9,10.2,9.75,{}", lot.wafers[index].slot,
                                   happens(2) ? 12 : 10));
    const TrackOut track_out{
        .lot = lot.id, .step = lot.step, .values = services::catalog::join_list(values)};
    line_.send(track_out);
    if (happens(0.2) && line_.send(UndoTrackOut{lot.id, lot.step, "typo"}) == "ok")
      line_.send(track_out);
    if (lot.step < steps_) return;
    const std::string earlier = fmt::format(
        "L{}", std::max<std::int64_t>(1, started_ - 30 - static_cast<std::int64_t>(random_() % 3)));
    if (random_() % 10 == 0) line_.send(ScrapWafers{earlier, 1, "dropped"});
    line_.send(ShipLot{earlier, "customer"});
  }

  test::RecordLine& line_;
  std::int64_t lots_;
  std::uint16_t steps_;
  PlantTime pace_ms_;
  std::int64_t started_ = 0;
  std::mt19937 random_{1};  // NOLINT(cert-msc32-c,cert-msc51-cpp): the year must be reproducible.
};

void export_tables(const test::RecordLine& line, const std::filesystem::path& folder) {
  using Filter = services::scheduling::RecordFilter;
  for (std::size_t index = 0; index < cli::kRecordTableNames.size(); ++index) {
    const std::clock_t start = std::clock();
    std::ofstream out(folder / fmt::format("{}.csv", cli::kRecordTableNames[index]),
                      std::ios::binary);
    line.read({.detail = Filter::kNoHistory}, [](const auto&) {});
    cli::RecordExporter exporter(out, {.table = cli::RecordTable(index),
                                       .csv = {.byte_order_mark = true, .quote_all_text = true},
                                       .attribute_keys = {"customer"}});
    line.read({.detail = index == 0 ? Filter::kAll : Filter::kNoValues},
              [&](const auto& record) { exporter.add(record); });
    const std::int64_t rows = exporter.finish();
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    fmt::print("{}: {} rows, {:.1f} CPU s, peak memory so far {} MB\n",
               cli::kRecordTableNames[index], rows,
               static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC, usage.ru_maxrss / 1024);
  }
}

/// Writes a line of JSON for the whole time and for each 30 days, by product and by customer.
void write_reports(const test::RecordLine& line, const std::filesystem::path& path) {
  std::ofstream out(path);
  for (std::int64_t month = -1; month < 13; ++month) {
    const auto day = [](std::int64_t number) {
      return cli::from_unix_ms(test::RecordLine::kStartUtcMs + (number * 24 * kPlantHour));
    };
    const services::scheduling::RecordFilter filter{
        .from = day(month < 0 ? 0 : 30 * month),
        .to = day(month < 0 ? 3'650 : 30 * (month + 1)),
        .detail = services::scheduling::RecordFilter::kNoValues};
    for (const char* const key : {"product", "customer"}) {
      cli::PeriodReport report(cli::Period::of(filter), key);
      line.read(filter, [&](const auto& record) { report.add(record); });
      out << report.to_message()
                 .set("from_ns", filter.from->ns)
                 .set("to_ns", filter.to->ns)
                 .to_json()
          << '\n';
    }
  }
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Generates a year of a line, and measures the export of its records");
  std::filesystem::path folder;
  std::int64_t lots = 2'000;
  std::uint16_t steps = 300;
  app.add_option("FOLDER", folder, "an empty folder for the archive and the tables")
      ->required()
      ->check(CLI::ExistingDirectory);
  app.add_option("--lots", lots, "number of lots (default 2,000)")->check(CLI::Range(10, 100'000));
  app.add_option("--steps", steps, "steps per lot (default 300)")->check(CLI::Range(10, 1'000));
  CLI11_PARSE(app, argc, argv);
  test::RecordLine line(folder, {20, 32}, long_model(steps));
  Generator(line, lots, steps).run();
  export_tables(line, folder);
  write_reports(line, folder / "reports.jsonl");
}
