#include "program/paths.h"

#include <mutex>
#include <set>
#include <string>

namespace cohort::tests {
namespace {

const char* stored_path(std::string path, std::string_view relative) {
  static std::mutex mutex;
  static std::set<std::string> paths;
  if (!relative.empty()) path.append("/").append(relative);
  const std::scoped_lock lock(mutex);
  return paths.insert(std::move(path)).first->c_str();
}

}  // namespace

const char* source_path(std::string_view relative) {
  return stored_path(COHORT_SOURCE_DIR, relative);
}

const char* build_path(std::string_view relative) {
  return stored_path(COHORT_BUILD_DIR, relative);
}

}  // namespace cohort::tests
