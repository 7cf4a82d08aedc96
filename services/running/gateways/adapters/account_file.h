/// The file of machine accounts, which may change while the gateway runs.
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

#include "platform/base/time.h"
#include "services/running/gateways/mes/accounts.h"

namespace cohort::services::gateways {

/// SHA-256 in hexadecimal.
std::string hash_of(std::string_view text);

class AccountFile {
 public:
  /// `log` is called once for each fault of the file.
  AccountFile(std::filesystem::path path, std::function<void(std::string_view)> log)
      : path_(std::move(path)), log_(std::move(log)) {}

  /// The file's content, at most a second old; empty without a file. If it has a fault, its former
  /// content stays valid. Blocks: for a small file that has changed.
  const Accounts& current();

 private:
  void read();

  std::filesystem::path path_;
  std::function<void(std::string_view)> log_;
  Accounts accounts_;
  MonotonicTime next_look_{};
  std::string stamp_;  ///< the time and size of what was read last
};

}  // namespace cohort::services::gateways
