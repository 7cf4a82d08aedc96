#include "services/running/recorder/packed_chapter.h"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>
#include <utility>

#include "platform/tools/news_protocol.h"
#include "platform/wire/history.h"
#include "services/clients/news/api.h"

namespace cohort::services::recorder {

namespace {

/// Uncompressed size at which a block ends.
constexpr std::size_t kBlockBytes = 128 * 1024;
constexpr std::size_t kMaxListedSubjects = 256;
// These filter parameters give about one false match in 1,700. They are part of the file format.
constexpr std::size_t kFilterBytesPerKey = 2;
constexpr std::size_t kMinFilterBytes = 32;
constexpr std::uint64_t kFilterProbes = 8;

enum class KeyKind : std::uint8_t { kLot = 'l', kStation = 's', kSubject = 'j' };

/// A block's row in the index.
struct BlockRow {
  std::uint64_t offset = 0;  ///< Position after the end of the index.
  std::uint64_t first = 0;
  WallTime oldest = {};
  WallTime newest = {};
  Bytes filter = {};  ///< Bloom filter of the lots, stations and subjects.
  static void fields(auto& io, auto& x) {
    io("offset", x.offset), io("first", x.first), io("oldest_ns", x.oldest);
    io("newest_ns", x.newest), io("filter", x.filter);
  }
};

std::uint64_t hash_key(KeyKind kind, const std::string& name) {
  Bytes key(name.begin(), name.end());
  key.push_back(static_cast<std::uint8_t>(kind));
  return wire::history_digest(key);
}

/// Returns the position of a key's bit, using the SplitMix64 sequence that starts at the key.
std::size_t filter_bit(const Bytes& filter, std::uint64_t key, std::uint64_t probe) {
  std::uint64_t mixed = key + (probe + 1) * 0x9e3779b97f4a7c15ULL;
  mixed = (mixed ^ (mixed >> 30U)) * 0xbf58476d1ce4e5b9ULL;
  mixed = (mixed ^ (mixed >> 27U)) * 0x94d049bb133111ebULL;
  return (mixed ^ (mixed >> 31U)) % (filter.size() * 8);
}

Bytes make_filter(const std::set<std::uint64_t>& keys) {
  Bytes filter(std::max(kMinFilterBytes, kFilterBytesPerKey * keys.size()));
  for (const std::uint64_t key : keys) {
    for (std::uint64_t probe = 0; probe < kFilterProbes; ++probe) {
      const std::size_t bit = filter_bit(filter, key, probe);
      filter[bit / 8] |= static_cast<std::uint8_t>(1U << (bit % 8));
    }
  }
  return filter;
}

/// Tests a filter. An empty name or filter matches everything.
bool may_contain(const Bytes& filter, KeyKind kind, const std::string& name) {
  if (name.empty() || filter.empty()) return true;
  const std::uint64_t key = hash_key(kind, name);
  for (std::uint64_t probe = 0; probe < kFilterProbes; ++probe) {
    const std::size_t bit = filter_bit(filter, key, probe);
    if ((filter[bit / 8] & (1U << (bit % 8))) == 0) return false;
  }
  return true;
}

bool may_contain_names(const Bytes& filter, const ListingQuery& query) {
  return may_contain(filter, KeyKind::kLot, query.lot) &&
         may_contain(filter, KeyKind::kStation, query.station);
}

/// Returns the stored subjects that can match the query. An empty name stands for any subject.
std::vector<std::string> matching_subjects(const std::vector<std::string>& stored,
                                           const ListingQuery& query) {
  const auto matches = [&query](const std::string& subject) {
    return tools::news_protocol::matches(query.subject, subject);
  };
  // A query by lot or station returns some entries of other subjects as lot.changed.
  const bool is_narrowed = !query.lot.empty() || !query.station.empty();
  if (stored.empty() || (is_narrowed && matches(news::kLotChanged))) return {std::string()};
  std::vector<std::string> subjects;
  std::ranges::copy_if(stored, std::back_inserter(subjects), matches);
  return subjects;
}

/// Indexes one block, and adds its names and subjects to those of the chapter.
BlockRow index_block(std::span<const Bytes> entries, std::set<std::uint64_t>& all_names,
                     std::set<std::string>& all_subjects) {
  BlockRow row;
  std::set<std::uint64_t> names;
  std::set<std::uint64_t> subjects;
  for (const Bytes& bytes : entries) {
    const Result<Entry> entry = decode_entry(bytes);
    if (!entry) continue;
    row.oldest = row.first == 0 ? entry->at : std::min(row.oldest, entry->at);
    row.newest = std::max(row.newest, entry->at);
    if (row.first == 0) row.first = entry->number;
    for (const std::string& lot : lots_in(*entry)) names.insert(hash_key(KeyKind::kLot, lot));
    for (const std::string& station : stations_in(*entry)) {
      names.insert(hash_key(KeyKind::kStation, station));
    }
    subjects.insert(hash_key(KeyKind::kSubject, entry->subject));
    all_subjects.insert(entry->subject);
  }
  all_names.insert(names.begin(), names.end());
  names.merge(subjects);
  row.filter = make_filter(names);
  return row;
}

template <typename T>
Result<T> decode_item(ByteView item) {
  const Result<wire::Message> message = wire::Message::decode(item);
  Result<T> value = message ? wire::from_message<T>(*message) : std::unexpected(message.error());
  if (!value) return make_error(Errc::kCorrupt, "the index is invalid: " + value.error().text);
  return value;
}

}  // namespace

Result<Bytes> pack_chapter(const Chapter& chapter) {
  Bytes body;
  Result<void> done = append_section(body, std::vector<Bytes>{chapter.begins.encode()});
  std::vector<Bytes> index;
  std::set<std::uint64_t> names;
  std::set<std::string> subjects;
  for (std::span<const Bytes> rest = chapter.entries; done && !rest.empty();) {
    std::size_t count = 0;
    for (std::size_t bytes = 0; count < rest.size() && bytes < kBlockBytes; ++count) {
      bytes += rest[count].size();
    }
    BlockRow row = index_block(rest.first(count), names, subjects);
    row.offset = body.size();
    index.push_back(wire::to_message(row).encode());
    done = append_section(body, rest.first(count));
    rest = rest.subspan(count);
  }
  PackedChapter::Summary summary{{chapter.begins.last() + 1, chapter.begins.moment().at()},
                                 extent_of(chapter),
                                 index.size(),
                                 make_filter(names)};
  if (subjects.size() <= kMaxListedSubjects) {
    summary.subjects.assign(subjects.begin(), subjects.end());
  }
  Bytes file;
  if (done) done = append_section(file, std::vector<Bytes>{wire::to_message(summary).encode()});
  if (done) done = append_section(file, index);
  if (!done) return std::unexpected(done.error());
  file.insert(file.end(), body.begin(), body.end());

  const Result<PackedChapter> packed = PackedChapter::open(memory_reader(file));
  const Result<Chapter> copy = packed ? packed->unpack() : std::unexpected(packed.error());
  if (!copy) return std::unexpected(copy.error());
  if (copy->entries != chapter.entries || copy->begins.encode() != chapter.begins.encode()) {
    return make_error(Errc::kCorrupt, "the packed copy differs from the original");
  }
  return file;
}

Result<PackedChapter> PackedChapter::open(ReadAt read) {
  PackedChapter packed;
  packed.read_ = std::move(read);
  const auto items = read_section(packed.read_, packed.index_offset_);
  if (!items) return std::unexpected(items.error());
  if (items->size() != 1) return make_error(Errc::kCorrupt, "the summary is missing");
  Result<Summary> summary = decode_item<Summary>(items->front());
  if (!summary) return std::unexpected(summary.error());
  packed.summary_ = std::move(*summary);
  return packed;
}

Result<void> PackedChapter::scan(const ListingQuery& query, const BlockVisitor& visit) const {
  if (!may_contain_names(summary_.filter, query)) return {};
  const std::vector<std::string> subjects = matching_subjects(summary_.subjects, query);
  if (subjects.empty()) return {};
  std::uint64_t index_end = index_offset_;
  const auto index = read_section(read_, index_end);
  if (!index) return std::unexpected(index.error());
  for (const Bytes& item : *index | std::views::reverse) {
    const Result<BlockRow> row = decode_item<BlockRow>(item);
    if (!row) return std::unexpected(row.error());
    if (query.before != 0 && row->first >= query.before) continue;
    if (row->newest < query.from || row->oldest > query.to) continue;
    const auto is_in_block = [&row](const std::string& subject) {
      return may_contain(row->filter, KeyKind::kSubject, subject);
    };
    if (!may_contain_names(row->filter, query) || std::ranges::none_of(subjects, is_in_block)) {
      continue;
    }
    std::uint64_t offset = index_end + row->offset;
    const auto entries = read_section(read_, offset);
    if (!entries) return std::unexpected(entries.error());
    if (!visit(*entries)) break;
  }
  return {};
}

Result<Chapter> PackedChapter::unpack() const {
  std::uint64_t offset = index_offset_;
  if (auto index = verify_section(read_, offset); !index) return std::unexpected(index.error());
  const auto snapshot = read_section(read_, offset);
  if (!snapshot) return std::unexpected(snapshot.error());
  Result<RecordState> begins =
      RecordState::decode(snapshot->empty() ? ByteView() : ByteView(snapshot->front()));
  if (!begins || begins->last() + 1 != summary_.name.first) {
    return make_error(Errc::kCorrupt, "does not start with a matching plant snapshot");
  }
  Chapter chapter{std::move(*begins), {}};
  for (std::size_t block = 0; block < summary_.blocks; ++block) {
    Result<std::vector<Bytes>> entries = read_section(read_, offset);
    if (!entries) return std::unexpected(entries.error());
    std::ranges::move(*entries, std::back_inserter(chapter.entries));
  }
  return chapter;
}

Result<void> PackedChapter::verify() const {
  std::uint64_t offset = index_offset_;
  Result<void> valid = verify_section(read_, offset);  // The index.
  if (valid) valid = verify_section(read_, offset);    // The snapshot.
  for (std::size_t block = 0; valid && block < summary_.blocks; ++block) {
    valid = verify_section(read_, offset);
  }
  return valid;
}

}  // namespace cohort::services::recorder
