#include "services/running/gateways/secrets/secret_file.h"

#include <cerrno>
#include <fstream>
#include <system_error>

namespace cohort::services::gateways {

Result<std::string> read_secret(const std::filesystem::path& file) {
  using std::filesystem::perms;
  std::string secret;
  if (file.empty()) return secret;
  std::ifstream stream(file);
  stream.peek();  // A folder can be opened; only reading it fails.
  if (!stream) {
    const std::string cause = std::generic_category().message(errno);
    return make_error(Errc::kIo, file.string() + ": cannot read: " + cause);
  }
  std::error_code missing;
  const perms open =
      std::filesystem::status(file, missing).permissions() & (perms::group_all | perms::others_all);
  if (!missing && open != perms::none) {
    return make_error(
        Errc::kRefused,
        file.string() + " is readable by other users; run chmod 600 " + file.string());
  }
  if (std::getline(stream >> std::ws, secret) && !secret.contains('\0')) return secret;
  return make_error(Errc::kIo, file.string() + ": the file is " +
                                   (secret.empty() ? "empty" : "binary") +
                                   "; put the secret on its first line");
}

}  // namespace cohort::services::gateways
