/// A manual line with a real lot archive, for tests and benchmarks of lot records.
#pragma once

#include <filesystem>
#include <functional>

#include "platform/base/editions.h"
#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/queries/command_basis.h"
#include "services/running/scheduling/queries/record_answers.h"
#include "services/running/scheduling/queries/trace_answers.h"
#include "unit/dispatch/manual_line.h"

namespace cohort::test {

namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;

/// The manual line in the latest edition, without its queue-time limit.
inline stations::PlantModel record_model() {
  stations::PlantModel model = dispatch::manual_line::manual_model();
  model.edition = kLatestEdition;
  model.routes.front().queue_limits.clear();
  model.products.push_back({"Q"});
  return model;
}

class RecordLine {
 public:
  static constexpr std::int64_t kStartUtcMs = 1'798'761'600'000;  // 2027-01-01

  RecordLine(const std::filesystem::path& folder, dispatch::ArchiveRules rules,
             const stations::PlantModel& model = record_model())
      : plant(model, dispatch::Policy::kFifo),
        archive(scheduling::LotArchiveFile::open(folder / "lots.db").value()) {
    apply(dispatch::UseLevel{kNewestLevel});
    rules.kept_ms = dispatch::kKeptForEver;
    apply(dispatch::KeepArchive{rules});
  }

  const dispatch::Book& book() const { return plant.book(); }

  /// Applies a command without a basis. Returns "ok", or the cause of its refusal.
  std::string apply(const dispatch::Command& command) {
    last = plant.apply(dispatch::decode_command(dispatch::encode_command(command)).value(), now,
                       {"day", clock});
    if (!last.archived.empty()) archive->add(last.archived).value();
    return last.refused ? std::string(last.refused->cause) : "ok";
  }
  Result<scheduling::CommandBasis> basis_of(const dispatch::Command& command) const {
    return scheduling::read_basis(book(), archive.get(), scheduling::message_of(command));
  }
  /// Applies a command as a client would, with its basis.
  std::string send(const dispatch::Command& command) {
    std::string outcome = "record-not-loaded";
    // A lot can be archived between the query and the command.
    for (int attempt = 0; attempt < 2 && outcome == "record-not-loaded"; ++attempt) {
      const auto basis = basis_of(command);
      if (!basis) return std::string(basis.error().cause);
      if (!basis->basis.empty()) apply(dispatch::LoadRecords{basis->basis});
      outcome = apply(command);
    }
    return outcome;
  }
  void update_index() const {
    while (archive->update_index().value()) continue;
  }

  /// Reads records through encoded pages, as a client does.
  void read(const scheduling::RecordFilter& filter,
            const std::function<void(scheduling::LotRecord&)>& on_lot,
            std::size_t page_bytes = scheduling::kRecordPageBytes) const {
    scheduling::RecordPage::Question question{filter};
    scheduling::RecordAssembler assembler([&on_lot](scheduling::LotRecord& record) {
      on_lot(record);
      return Result<void>();
    });
    do {
      const Bytes reply =
          wire::to_message(
              read_record_page(book(), archive.get(), clock, question, page_bytes).value())
              .encode();
      const auto page =
          wire::from_message<scheduling::RecordPage>(wire::Message::decode(reply).value()).value();
      assembler.add(page).value();
      question.cursor = page.next;
    } while (!question.cursor.empty());
  }
  scheduling::Trace trace(const std::string& material) const {
    return scheduling::trace_page(book(), archive.get(), clock, {{material}}).value();
  }

  stations::PlantClock clock{WallTime{kStartUtcMs * 1'000'000}, 0, 1};
  dispatch::PlantBook plant;
  std::unique_ptr<scheduling::LotArchiveFile> archive;
  dispatch::PlantTime now = 0;
  dispatch::Applied last;
};

}  // namespace cohort::test
