/// A recorder's files in memory. They outlive the process that owns them.
#pragma once

#include <map>
#include <memory>
#include <utility>

#include "platform/store/memory_store.h"
#include "services/running/recorder/memory_files.h"
#include "services/running/recorder/record_files.h"

namespace cohort::test {

class MemoryShelf final : public services::recorder::MemoryFiles {
 public:
  using ChapterName = services::recorder::ChapterName;
  /// Reports completed writes. By default, it does so at once.
  store::MemoryStore::Post post = [](const std::function<void()>& function) { function(); };

  std::vector<ChapterName> chapters() const override {
    std::vector<ChapterName> names;
    for (const auto& [name, disk] : disks_) names.push_back(name);
    return names;
  }
  Result<std::unique_ptr<store::Store>> open(const ChapterName& name) override {
    auto& disk = disks_[name];
    if (!disk) disk = std::make_shared<store::MemoryStore::Disk>();
    return std::make_unique<store::MemoryStore>(disk, post);
  }
  std::int64_t bytes_of(const ChapterName& name) const override {
    std::int64_t bytes = 0;
    for (const Bytes& record : disks_.at(name)->records) bytes += std::ssize(record);
    return bytes;
  }
  void remove(const ChapterName& name) override { disks_.erase(name); }
  void set_aside(const ChapterName& name) override {
    remove(name);
    remove_file(services::recorder::packed_file_name(name));
  }
  Contents& contents() const override { return contents_; }
  bool is_short_of_room() const override { return is_short; }

  bool is_short = false;
  bool rejects_files = false;  ///< True to fail every write_file().

  void damage(const ChapterName& name) {
    const auto packed = contents_.find(services::recorder::packed_file_name(name));
    if (packed != contents_.end()) {
      packed->second.back() ^= 1U;
    } else {
      disks_.at(name)->records.front() = {1, 2, 3};
    }
  }
  void wipe() {
    disks_.clear();
    contents_.clear();
  }
  /// Returns a copy that shares no data with this shelf.
  MemoryShelf backup() const {
    MemoryShelf copy = *this;
    for (auto& [name, disk] : copy.disks_) disk = std::make_shared<store::MemoryStore::Disk>(*disk);
    return copy;
  }

 private:
  void defer(std::function<void()> function) override { post(std::move(function)); }
  bool is_full() const override { return rejects_files; }

  std::map<ChapterName, std::shared_ptr<store::MemoryStore::Disk>> disks_;
  mutable Contents contents_;
};

}  // namespace cohort::test
