#include "services/clients/scheduling/records/api.h"

#include <iterator>
#include <utility>

#include "platform/task/timeout.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/types/archive.h"

namespace cohort::services::scheduling {
namespace {

/// Adds a part to `record`, which has the lot's earlier parts, if any.
Result<void> append_part(const RecordPage::Part& part, LotRecord& record) {
  Result<dispatch::ArchiveContent> content = dispatch::decode_content(part.lot);
  if (!content) return std::unexpected(content.error());
  auto* const entry = std::get_if<dispatch::ArchivedLot>(&*content);
  if (entry == nullptr) return make_error(Errc::kMalformed, "a lot record has the wrong type");
  dispatch::Lot& lot = entry->lot;
  if (lot.serial != record.lot.serial) record = {};
  lot.history.insert(lot.history.begin(), std::make_move_iterator(record.lot.history.begin()),
                     std::make_move_iterator(record.lot.history.end()));
  lot.notes.insert(lot.notes.begin(), std::make_move_iterator(record.lot.notes.begin()),
                   std::make_move_iterator(record.lot.notes.end()));
  record.lot = std::move(lot);
  for (const auto& [id, name] : part.wafers) record.wafer_names[id] = name;
  return {};
}

void apply_corrections(LotRecord& record) {
  std::vector<dispatch::StepRecord>& steps = record.lot.history;
  for (const dispatch::LotNote& note : record.lot.notes) {
    if (!note.amended.empty() && note.amended_position < steps.size())
      record.originals.try_emplace(note.amended_position, steps[note.amended_position]);
  }
  dispatch::apply_amendments(steps, record.lot.notes);
}

}  // namespace

Result<void> RecordAssembler::add(const RecordPage& page) {
  for (const RecordPage::Part& part : page.parts) {
    if (auto added = append_part(part, record_); !added) return added;
    if (part.continues) continue;
    apply_corrections(record_);
    record_.clock_factor = page.clock_factor;
    record_.read_at = page.now;
    if (auto taken = on_lot_(record_); !taken) return taken;
    record_ = {};
  }
  return {};
}

std::string LotRecord::name_of(const dispatch::Wafer& wafer) const {
  const auto found = wafer_names.find(id_of(wafer));
  return found == wafer_names.end() ? std::string() : found->second;
}

task::Task<Result<std::vector<Trace::Warning>>> read_records(client::Process& process,
                                                             RecordFilter filter,
                                                             RecordReader reader) {
  RecordPage::Question question{std::move(filter)};
  Trace gaps;
  RecordAssembler assembler(reader.on_lot);
  do {
    auto query =
        task::within(process.scheduler(), ask<RecordPage>(process, question), reader.timeout);
    auto reply = co_await query;
    if (!reply)
      co_return make_error(Errc::kTimedOut, "scheduling did not reply in time; try again");
    if (!*reply) co_return std::unexpected(reply->error());
    RecordPage& page = **reply;
    if (auto added = assembler.add(page); !added) co_return std::unexpected(added.error());
    for (Trace::Warning& warning : page.warnings) gaps.add_warning(std::move(warning));
    if (reader.on_progress) reader.on_progress(page.progress);
    question.cursor = page.next;
  } while (!question.cursor.empty());
  co_return std::move(gaps.warnings);
}

}  // namespace cohort::services::scheduling
