/// The plain files of a recorder's shelf, in memory, for the simulator and tests.
#pragma once

#include <map>
#include <string>
#include <utility>

#include "services/running/recorder/packed_file.h"
#include "services/running/recorder/shelf.h"

namespace cohort::services::recorder {

class MemoryFiles : public Shelf {
 public:
  using Contents = std::map<std::string, Bytes>;

  std::map<std::string, std::int64_t> files() const override {
    std::map<std::string, std::int64_t> sizes;
    for (const auto& [name, bytes] : contents()) sizes[name] = std::ssize(bytes);
    return sizes;
  }
  Result<Bytes> read_file(const std::string& file, std::uint64_t offset,
                          std::size_t size) const override {
    const auto found = contents().find(file);
    if (found == contents().end()) return Bytes();
    return memory_reader(found->second)(offset, size);
  }
  void write_file(const std::string& file, std::function<Result<Bytes>()> produce,
                  std::function<void(Result<std::int64_t>)> done) override {
    defer([this, file, produce = std::move(produce), done = std::move(done)] {
      if (is_full()) return done(make_error(Errc::kIo, "the disk is full"));
      const Result<Bytes> bytes = produce();
      if (!bytes) return done(std::unexpected(bytes.error()));
      contents()[file] = *bytes;
      done(std::ssize(*bytes));
    });
  }
  void remove_file(const std::string& file) override { contents().erase(file); }
  void set_file_aside(const std::string& file) override { remove_file(file); }

  virtual Contents& contents() const = 0;

 private:
  /// Runs the function later in the owner's loop, unless the process ends first.
  virtual void defer(std::function<void()> function) = 0;
  virtual bool is_full() const = 0;
};

}  // namespace cohort::services::recorder
