/// The folder of one member's record on disk (services/running/recorder/format.md).
#pragma once

#include <filesystem>
#include <thread>
#include <vector>

#include "platform/store/space_page.h"
#include "platform/store/sqlite/sqlite_store.h"
#include "services/running/recorder/shelf.h"

namespace cohort::services::app {

class RecordShelf final : public recorder::Shelf {
 public:
  /// Maximum number of files that are kept after being set aside.
  static constexpr std::size_t kMaxDamagedFiles = 4;
  /// `post` runs a function in the owner's loop. `space` is config::space_path().
  RecordShelf(std::filesystem::path folder, store::SqliteStore::Post post,
              std::filesystem::path space);
  /// Waits for the write in progress.
  ~RecordShelf() override;
  RecordShelf(const RecordShelf&) = delete;
  RecordShelf& operator=(const RecordShelf&) = delete;

  std::vector<recorder::ChapterName> chapters() const override;
  Result<std::unique_ptr<store::Store>> open(const recorder::ChapterName& chapter) override;
  std::int64_t bytes_of(const recorder::ChapterName& chapter) const override;
  void remove(const recorder::ChapterName& chapter) override;
  void set_aside(const recorder::ChapterName& chapter) override;

  std::map<std::string, std::int64_t> files() const override;
  Result<Bytes> read_file(const std::string& file, std::uint64_t offset,
                          std::size_t size) const override;
  void write_file(const std::string& file, std::function<Result<Bytes>()> produce,
                  std::function<void(Result<std::int64_t>)> done) override;
  void remove_file(const std::string& file) override;
  void set_file_aside(const std::string& file) override;

  std::string path_of(const std::string& file) const override { return folder_ / file; }
  bool is_short_of_room() const override;

 private:
  std::string store_path(const recorder::ChapterName& chapter) const;
  std::vector<std::string> list_folder() const;

  std::filesystem::path folder_;
  store::SqliteStore::Post post_;
  store::SpaceReader space_;
  std::thread writer_;
};

}  // namespace cohort::services::app
