/// Measures the CPU time to index a lot archive and to trace wafers in it.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <ctime>
#include <filesystem>
#include <thread>
#include <utility>

#include "platform/wire/message_fields.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/queries/trace_answers.h"

namespace {

using namespace cohort;
using namespace cohort::services::dispatch;
namespace scheduling = services::scheduling;

constexpr std::uint64_t kSteps = 300;
constexpr std::uint64_t kStepsPerEntry = 4;
constexpr std::uint64_t kStepsPerLayer = 15;  ///< Each layer begins with a coat and an exposure.
constexpr std::uint64_t kLotsPerBottle = 80;
/// Lots that start while one lot runs the steps of an entry. This gives a WIP of 2,025 lots.
constexpr std::uint64_t kLotsPerRound = 27;
constexpr PlantTime kStepMs = 4 * stations::kPlantHour;
constexpr std::int64_t kStartUtcMs = 1'800'000'000'000;

double cpu_seconds() {
  return static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
}

/// Returns a step of a lot. Both are counted from zero.
StepRecord make_step(std::uint64_t lot, std::uint64_t step) {
  StepRecord record;
  record.step = static_cast<std::uint16_t>(step + 1);
  record.order = (lot * kSteps) + step + 1;
  record.station = fmt::format("TOOL{}-{}", step % 100, (lot + (step / 100)) % 10);
  record.started_ms =
      static_cast<PlantTime>((lot / kLotsPerRound * kStepsPerEntry) + step) * kStepMs;
  record.completed_ms = record.started_ms + stations::kPlantHour;
  record.details = {.operation = std::to_string(1000 + (10 * step)),
                    .recipe = fmt::format("recipe-{}", step),
                    .recipe_version = "5f3a9c01",
                    .user = {},
                    .started_utc_ms = kStartUtcMs + record.started_ms,
                    .completed_utc_ms = kStartUtcMs + record.completed_ms,
                    .materials = {}};
  const std::uint64_t layer = step / kStepsPerLayer;
  auto& materials = record.details.materials;
  if (step % kStepsPerLayer == 0) {
    materials.push_back(
        {MaterialKind::kBottle, fmt::format("PR{}-{}", layer, lot / kLotsPerBottle)});
  } else if (step % kStepsPerLayer == 1) {
    materials.push_back({MaterialKind::kReticle, fmt::format("MASK{}", layer)});
  }
  return record;
}

/// Returns a lot's entry number `part`. The last part closes the lot.
ArchiveContent make_entry(std::uint64_t lot, std::uint64_t part) {
  std::vector<StepRecord> steps;
  steps.reserve(kStepsPerEntry);
  for (std::uint64_t i = 0; i < kStepsPerEntry; ++i) {
    steps.push_back(make_step(lot, (part * kStepsPerEntry) + i));
  }
  if (steps.back().step < kSteps) return ArchivedSteps{lot + 1, std::move(steps)};
  ArchivedLot closed;
  closed.lot.id = fmt::format("L{}", lot + 1);
  closed.lot.serial = lot + 1;
  closed.lot.wafers = new_wafers(lot + 1);
  closed.lot.state = LotState::kFinished;
  closed.lot.finished_ms = steps.back().completed_ms;
  closed.lot.history = std::move(steps);
  return closed;
}

/// Archives the lots with their entries interleaved, as a plant does. Returns the matching book.
Book fill_archive(scheduling::LotArchive& archive, std::uint64_t lots) {
  constexpr std::uint64_t kParts = kSteps / kStepsPerEntry;
  Book book;
  double write_s = 0;
  double index_s = 0;
  for (std::uint64_t round = 0; round < (lots / kLotsPerRound) + kParts; ++round) {
    std::vector<ArchiveEntry> entries;
    for (std::uint64_t lot = 0; lot < lots; ++lot) {
      const std::uint64_t first_round = lot / kLotsPerRound;
      if (round < first_round || round >= first_round + kParts) continue;
      Bytes content = encode_content(make_entry(lot, round - first_round));
      book.archive.digest = next_digest(book.archive.digest, content);
      entries.push_back({++book.archive.entries, book.archive.digest, std::move(content)});
    }
    const double start = cpu_seconds();
    archive.add(entries).value();
    const double written = cpu_seconds();
    while (archive.update_index().value()) continue;
    write_s += written - start;
    index_s += cpu_seconds() - written;
    while (!archive.is_durable()) std::this_thread::sleep_for(millis(1));
  }
  const double us_per_step = 1e6 / static_cast<double>(lots * kSteps);
  fmt::print("per step: {:.1f} us to write, {:.1f} us to index\n", write_s * us_per_step,
             index_s * us_per_step);
  book.counters.lots_released = book.archive.past.finished = lots;
  return book;
}

/// Fetches, encodes and decodes all pages of a trace. Returns the number of wafers.
std::size_t measure(const char* title, const Book& book, const scheduling::LotArchive& archive,
                    scheduling::TraceFilter filter) {
  const stations::PlantClock clock(WallTime{kStartUtcMs * 1'000'000}, 0, 1);
  scheduling::Trace::Question question{std::move(filter)};
  std::size_t wafers = 0;
  std::size_t pages = 0;
  double longest_s = 0;
  const double start = cpu_seconds();
  do {
    const double page_start = cpu_seconds();
    const Bytes reply =
        wire::to_message(scheduling::trace_page(book, &archive, clock, question).value()).encode();
    longest_s = std::max(longest_s, cpu_seconds() - page_start);
    const auto page =
        wire::from_message<scheduling::Trace>(wire::Message::decode(reply).value()).value();
    wafers += page.wafers.size();
    ++pages;
    question.cursor = page.next;
  } while (!question.cursor.empty());
  fmt::print("{}: {:.3f} CPU s; {} wafers in {} pages, the longest {:.0f} ms\n", title,
             cpu_seconds() - start, wafers, pages, longest_s * 1e3);
  return wafers;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Measures the CPU time to trace wafers among archived lots of 300 steps");
  std::filesystem::path folder;
  std::uint64_t lots = 20'000;
  app.add_option("FOLDER", folder, "a folder for the archive, which is removed afterwards")
      ->required()
      ->check(CLI::ExistingDirectory);
  app.add_option("--lots", lots, "number of lots (default 20,000)")
      ->check(CLI::Range(2 * kLotsPerBottle, std::uint64_t{1'000'000}));
  CLI11_PARSE(app, argc, argv);
  const std::filesystem::path path = folder / "trace-bench.db";
  std::filesystem::remove(path);
  auto archive = scheduling::LotArchiveFile::open(path).value();
  const Book book = fill_archive(*archive, lots);
  archive.reset();
  fmt::print("archive: {} MB\n", std::filesystem::file_size(path) / 1'000'000);
  archive = scheduling::LotArchiveFile::open(path).value();

  const StepRecord middle = make_step(lots / 2, kSteps / 2);
  const std::size_t wafers =
      measure("one bottle", book, *archive, {.material = middle.details.materials.at(0).name});
  const WallTime from{middle.details.started_utc_ms * 1'000'000};
  const WallTime to{from.ns + Duration(std::chrono::days(1)).count()};
  measure("one station for a day", book, *archive,
          {.station = middle.station, .from = from, .to = to});
  archive.reset();
  std::filesystem::remove(path);
  return wafers == kLotsPerBottle * services::dispatch::limits::kWafersPerLot ? 0 : 1;
}
