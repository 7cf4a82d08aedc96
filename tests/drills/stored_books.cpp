#include "tests/drills/stored_books.h"

#include <algorithm>
#include <map>
#include <utility>

#include "platform/client/payload.h"
#include "platform/store/sqlite/sqlite_store.h"
#include "platform/tools/transfer_image.h"
#include "platform/wire/byte_fields.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/state/book_codec.h"
#include "services/running/scheduling/state/journal.h"
#include "services/running/scheduling/state/log_records.h"
#include "stations/config/fab_file.h"

namespace cohort::drills {

namespace {

using services::scheduling::SchedulingState;

constexpr const char* kLog = services::scheduling::kGroup;
constexpr const char* kBookDomain = "plant book";

/// Returns a snapshot of `state` with its plant book replaced by `book`.
Bytes with_book(const SchedulingState& state, ByteView book) {
  const Bytes snapshot = state.encode_snapshot();
  wire::Decoder in(snapshot);
  services::scheduling::LogPosition position;
  std::map<std::uint64_t, std::uint64_t> lives;
  wire::ByteReader{in}(position, wire::at_most(SchedulingState::kLives, lives));
  wire::Encoder out;
  wire::ByteWriter{out}(position, wire::at_most(SchedulingState::kLives, lives));
  out.bytes(book);
  if (const auto& info = state.restart_info()) wire::ByteWriter{out}(*info);
  return out.take();
}

/// Replays the site's group log into `state`. Returns the last member that began a checkpoint.
Result<ProcessId> load_state(store::Store& store, SchedulingState& state) {
  const auto records = store.read_log(kLog);
  if (!records) return std::unexpected(records.error());
  const auto log = wire::replay(*records);
  if (!log) return std::unexpected(log.error());
  const auto image = tools::TransferContents::decode(log->state, {kBookDomain});
  if (!image) return std::unexpected(image.error());
  Result<void> done = state.decode(image->domains.front().second);
  for (const wire::GroupLogRecord& update : log->updates) {
    if (!done || update.entry != services::scheduling::kLogBatchEntry) continue;
    const auto payload = client::decode_payload(update.bytes);
    if (!payload) return std::unexpected(payload.error());
    done = services::scheduling::apply_batch(payload->message, state);
  }
  if (!done) return std::unexpected(done.error());
  ProcessId member;
  for (const Bytes& bytes : *records) {
    const auto record = wire::decode_group_log_record(bytes);
    if (record && record->kind == wire::GroupLogRecord::Kind::kBegin) member = record->sender;
  }
  return member;
}

void append_checkpoint(store::Store& store, ProcessId member, const SchedulingState& state) {
  const auto ignore = [](const Result<void>&) {};
  wire::GroupLogRecord record;
  record.kind = wire::GroupLogRecord::Kind::kBegin;
  record.sender = member;
  store.append_to(kLog, wire::encode(record), ignore);
  tools::SlicedImage image({}, 1);
  image.add(kBookDomain, state.encode());
  record.kind = wire::GroupLogRecord::Kind::kCheckpoint;
  for (std::uint64_t at = 0; at < image.size(); at += record.bytes.size()) {
    record.bytes = image.read(at, std::min<std::size_t>(limits::kPartBytes, image.size() - at));
    record.flag = at + record.bytes.size() < image.size();
    store.append_to(kLog, wire::encode(record), ignore);
  }
  store.shorten(kLog, ignore);
}

Result<void> change_one(const std::filesystem::path& path, const stations::PlantModel& model,
                        void (*change)(services::dispatch::Book& book)) {
  namespace dispatch = services::dispatch;
  const auto drop = [](const std::function<void()>&) {};  // The destructor flushes the writes.
  const auto store = store::SqliteStore::open(path, drop);
  if (!store) return std::unexpected(store.error());
  SchedulingState state(dispatch::PlantBook(model, dispatch::Policy::kFifo));
  const Result<ProcessId> member = load_state(**store, state);
  if (!member) return std::unexpected(member.error());
  dispatch::Book book = state.book().book();
  change(book);
  const Bytes changed = with_book(state, dispatch::encode_book(book));
  if (const auto taken = state.decode_snapshot(changed); !taken) return taken;
  append_checkpoint(**store, *member, state);
  return {};
}

}  // namespace

Result<void> change_stored_books(const config::PlantFile& plant,
                                 void (*change)(services::dispatch::Book& book)) {
  const auto model = stations::read_plant_model(plant.path);
  if (!model) return std::unexpected(model.error());
  for (const config::Site& site : plant.sites) {
    const auto path = config::site_directory(plant, site.number) / "cohortd.db";
    if (!std::filesystem::exists(path)) continue;
    if (const auto changed = change_one(path, *model, change); !changed) return changed;
  }
  return {};
}

}  // namespace cohort::drills
