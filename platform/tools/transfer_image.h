/// A state on its way to a joiner: the encoded domains in one byte string, which is cut into blocks
/// and joined again (platform/tools/transfer.md). Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/wire/message.h"

namespace cohort::tools {

/// The size of a block. Other traffic can be sent between blocks.
inline constexpr std::size_t kTransferBlockBytes = 32 * 1024;
/// The maximum size of a whole state.
inline constexpr std::size_t kTransferStateBytes = std::size_t{2} * 1024 * 1024 * 1024;

/// A part of a state, frozen at one moment. Later changes of the state do not affect it.
struct Snapshot {
  std::uint64_t bytes = 0;
  /// Requires: offset + length <= bytes. A plain function that takes no longer than its length
  /// requires.
  std::function<Bytes(std::uint64_t offset, std::size_t length)> read;
};

struct TransferImage {
  std::set<ProcessId> complete;  ///< the members that had the state at that point
  std::vector<std::pair<std::string, Bytes>> domains;

  Bytes encode() const;
};

/// The contents of an image. The states point into the image's bytes.
struct TransferContents {
  std::set<ProcessId> complete;
  std::vector<std::pair<std::string, ByteView>> domains;

  /// Errors: kMalformed, also if the domains' names and order differ from `expected`.
  static Result<TransferContents> decode(ByteView bytes, const std::vector<std::string>& expected);
};

/// An image that is produced while it is sent. Small parts are in memory; large ones are read from
/// the domains' snapshots, block by block.
class SlicedImage {
 public:
  /// Writes the start of the image, as TransferImage::encode does. The domains follow in order.
  SlicedImage(const std::set<ProcessId>& complete, std::size_t domains);
  void add(const std::string& name, const Bytes& state);
  void add(const std::string& name, Snapshot snapshot);

  std::uint64_t size() const { return size_; }
  /// True if the whole image is in memory, so that its digest is cheap.
  bool at_hand() const { return at_hand_; }
  /// Requires: offset + length <= size().
  Bytes read(std::uint64_t offset, std::size_t length) const;

 private:
  void add_part(Snapshot part);

  std::vector<Snapshot> parts_;
  std::uint64_t size_ = 0;
  bool at_hand_ = true;
};

struct TransferBlock {
  std::uint64_t view = 0;   ///< number of the view at which the state was encoded
  std::uint32_t index = 0;  ///< from 0
  std::uint32_t count = 1;  ///< total number of blocks
  Bytes data;

  wire::Message to_message() const;
  static TransferBlock from_message(const wire::Message& message);
};

/// The number of blocks for a state of that length; at least one.
std::uint32_t block_count(std::uint64_t bytes);
/// Requires: index < block_count(state.size()).
TransferBlock cut_block(ByteView state, std::uint64_t view, std::uint32_t index);

TransferBlock cut_block(const SlicedImage& image, std::uint64_t view, std::uint32_t index);

/// Joins the blocks that a joiner receives. The blocks of each donor are kept apart, because a new
/// donor starts again with block 0.
class BlockCollector {
 public:
  /// Returns the whole state when all blocks of one donor have arrived. Invalid blocks are ignored.
  std::optional<Bytes> add(ProcessId donor, TransferBlock block);
  std::uint32_t received(ProcessId donor) const;
  /// The donor is gone: drops its blocks.
  void forget(ProcessId donor) { donors_.erase(donor); }

 private:
  struct Donor {
    std::uint32_t count = 0;
    std::uint32_t came = 0;
    std::vector<bool> has;
    Bytes state;
  };
  std::map<ProcessId, Donor> donors_;
};

}  // namespace cohort::tools
